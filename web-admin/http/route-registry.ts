/** Puts the routes of the contract on the server: each with its schemas, its access and one handler. */
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import Type from 'typebox';
import type { Clock } from '../../cluster/base/clock.js';
import type { CallRecordReadPort } from '../../cluster/store/cdr/cdr-read-port.js';
import { securityOf } from './access.js';
import { CONTRACT, type Answer, type Body, type ContractKey, type Params, type Query } from './contract.js';
import { ErrorAnswer, type Access, type Endpoint } from './endpoint.js';
import type { SettingsView } from '../features/settings/api.js';
import { panelErrors } from '../errors.js';
import type { Identity, Session } from '../auth/identity.js';
import type { LiveWatch, OrdersPort, PeersPort } from '../site-state/live-monitor.js';
import type { PanelStatus } from '../site-state/panel-status.js';
import type { PromptsPort } from '../features/prompts/prompt-port.js';

/** What handlers work with. */
export interface RouteParts {
  readonly identity: Identity;
  readonly live: LiveWatch;
  readonly orders: OrdersPort;
  readonly peers: PeersPort;
  readonly records: CallRecordReadPort;
  readonly prompts: PromptsPort;
  readonly settings: SettingsView;
  readonly clock: Clock;
  readonly readStatus: (request: FastifyRequest) => Promise<PanelStatus>;
}

export interface Asked<K extends ContractKey> {
  readonly params: Params<K>;
  readonly query: Query<K>;
  readonly body: Body<K>;
  readonly request: FastifyRequest;
  readonly reply: FastifyReply;
  /** Who asks. @throws TypeError on a public route, where nobody need be logged in */
  readonly session: Session;
}

declare module 'fastify' {
  interface FastifyContextConfig {
    access?: Access;
  }
  interface FastifyRequest {
    session: Session | undefined;
    /** The other node that asks. */
    peer: string | undefined;
  }
}

/** `guardRoutes` looks at it before anything else; here it is told to programs. */
const changeHeaders = Type.Object({
  'x-wardline': Type.Literal('1', { description: 'No other site can make a browser send it.' }),
});

function schemaOf(method: string, endpoint: Endpoint): Record<string, unknown> {
  const { params, query, body, response, summary, access, consumes, produces } = endpoint;
  const who = typeof access === 'string' ? access : access.join(', ');
  return {
    summary,
    description: `For: ${who}.`,
    security: securityOf(access),
    ...(method === 'GET' ? {} : { headers: changeHeaders }),
    ...(params === undefined ? {} : { params }),
    ...(query === undefined ? {} : { querystring: query }),
    ...(body === undefined ? {} : { body }),
    ...(consumes === undefined ? {} : { consumes: [consumes] }),
    response: {
      // Not by "produces", which would say it of the errors as well.
      200: produces === undefined ? response : { content: { [produces]: { schema: response } } },
      '4xx': ErrorAnswer,
      '5xx': ErrorAnswer,
    },
  };
}

/** Everything in an address is text. What is no whole number stays as it is, and is refused. */
function readNumbers(part: unknown, schema: Endpoint['query']): void {
  const { properties = {} } = (schema ?? {}) as { properties?: Record<string, { type?: string }> };
  const texts = part as Record<string, unknown>;
  for (const [name, { type }] of Object.entries(properties)) {
    const value = texts[name];
    if (type === 'integer' && typeof value === 'string' && /^\d+$/.test(value)) texts[name] = Number(value);
  }
}

export class RouteBook {
  readonly #server: FastifyInstance;
  readonly #missing = new Set(Object.keys(CONTRACT));

  constructor(server: FastifyInstance) {
    this.#server = server;
  }

  add<K extends ContractKey>(
    key: K,
    handle: (asked: Asked<K>) => Promise<Answer<K> | FastifyReply> | Answer<K> | FastifyReply,
  ): void {
    const [method = '', url = ''] = key.split(' ');
    const endpoint: Endpoint = CONTRACT[key];
    this.#missing.delete(key);
    this.#server.route({
      method,
      url,
      schema: schemaOf(method, endpoint),
      config: { access: endpoint.access },
      ...(endpoint.isPassedOn === true ? { serializerCompiler: () => JSON.stringify } : {}),
      ...(endpoint.bodyBytesMax === undefined ? {} : { bodyLimit: endpoint.bodyBytesMax }),
      preValidation: (request, _reply, done) => {
        readNumbers(request.params, endpoint.params);
        readNumbers(request.query, endpoint.query);
        if (Buffer.isBuffer(request.body) && endpoint.consumes === undefined) {
          // To the validator each of its bytes is a field that is unknown.
          done(panelErrors.PANEL_BAD_REQUEST({ problem: 'its body is no JSON' }));
          return;
        }
        done();
      },
      handler: (request, reply) =>
        handle({
          params: request.params as Params<K>,
          query: request.query as Query<K>,
          body: request.body as Body<K>,
          request,
          reply,
          get session(): Session {
            if (request.session === undefined) throw new TypeError(`${key} asks who asks`);
            return request.session;
          },
        }),
    });
  }

  /** @throws TypeError when a route of the contract has no handler */
  close(): void {
    if (this.#missing.size > 0)
      throw new TypeError(`routes without a handler: ${[...this.#missing].join(', ')}`);
  }
}
