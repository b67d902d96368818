/** Registers the contract's routes on the server, each with its schemas, access rule and handler. */
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import Type from 'typebox';
import type { ServiceContext } from '#appliance/business/base/context.js';
import type { Archive } from '#cluster/archive/archive.js';
import type { AuditPort } from '#cluster/audit/audit-port.js';
import type { Clock } from '#cluster/base/clock.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import type { Connector } from '#cluster/outbound/connector.js';
import type { CdrReadPort } from '#cluster/store/cdr/cdr-read-port.js';
import type { Log } from '#cluster/base/log.js';
import type { Job } from '#cluster/jobs/job.js';
import type { Credentials } from '#cluster/pki/credentials.js';
import type { Seals } from '#cluster/store/seals/seals.js';
import type { Store } from '#cluster/store/store.js';
import type { PromptFiles } from '#ops/backup/backup-file.js';
import type { BackupHost } from '#ops/backup/backup-host.js';
import { securityOf } from './access.js';
import { findShapeProblem } from './body-shape.js';
import type { ApiResponse, Body, ContractKey, Params, Query, Contract } from './contract.js';
import { ErrorResponse, type Access, type Endpoint, type Priority } from './endpoint.js';
import { priorityOf, type Overload } from './overload.js';
import type { SettingsView } from '../site-state/settings-view.js';
import type { Identity, Session } from '../auth/identity.js';
import type { CommandsPort } from '../site-state/commands-port.js';
import type { PeerRequests } from '../site-state/https-peers.js';
import type { LiveMonitor, PeersPort } from '../site-state/live-monitor.js';
import type { PanelStatus } from '../site-state/panel-status.js';
import type { Archives, Vaults } from '../site-state/service-group.js';
import type { StatusSourcePort } from '../site-state/status-source.js';
import type { DataKeyPort } from '#cluster/store/data-key-port.js';
import type { Feature, Metric } from '../feature.js';
import type { UserJob, UserJobs } from '../jobs/user-jobs.js';
import type { Workers } from '../jobs/workers.js';
import type { Translations } from '../ui/messages.js';

/** What main.ts provides to the features. A feature whose own service is among them adds it by declaration merging. */
export interface PanelDependencies {
  readonly status: StatusSourcePort;
  readonly identity: Identity;
  readonly audit: AuditPort;
  readonly live: LiveMonitor;
  readonly commands: CommandsPort;
  readonly peers: PeersPort & PeerRequests;
  readonly records: CdrReadPort;
  /** The files of closed records. `store.history` reads them. */
  readonly recordArchive: Archive;
  /** The audio of the custom prompts, which backups include. */
  readonly promptFiles: PromptFiles;
  readonly backupHost: BackupHost;
  /** The data folder, and the folders in it that grow. */
  readonly storageFolders: Readonly<
    Record<'data' | 'recordings' | 'archive' | 'attachments' | 'backups' | 'audit', string>
  >;
  /** Holds the encrypted attachments of tickets. It is created on first use. */
  readonly attachmentFolder: string;
  /** For a feature's own tables (cluster/store/tables). */
  readonly store: Store;
  /** For patient data in those tables. */
  readonly dataKey: DataKeyPort;
  /** For the tables whose rows grant authority. */
  readonly seals: Seals;
  /** Returns the store of one node, without failover to another. */
  readonly replicaOf: (nodeId: string) => Store;
  readonly vaults: Vaults;
  /** The recorders of all nodes. */
  readonly archives: Archives;
  /**
   * Returns the panel's cluster certificate.
   * @throws PKI_UNREADABLE
   */
  readonly credentials: () => Promise<Credentials>;
  /** Adds a scheduled task. Call it while the routes are being added. */
  readonly schedule: (job: Job) => void;
  /** True on the one node that currently runs the site's singleton tasks. */
  readonly isTaskRunner: () => boolean;
  readonly connector: Connector;
  readonly clock: Clock;
  readonly log: Log;
}

/** The dependencies of route handlers. */
export interface RouteParts extends PanelDependencies {
  /** For the services in appliance/business. */
  readonly context: ServiceContext;
  /** For any computation that would keep other requests waiting. */
  readonly workers: Workers;
  readonly userJobs: UserJobs;
  readonly overload: Overload;
  readonly settings: SettingsView;
  readonly listenAddress?: string | undefined;
  readonly tls?: { readonly key: string; readonly cert: string } | undefined;
  /** The manifests, through which a feature calls the hooks of the features above it. */
  readonly features: readonly Feature[];
  /** The texts of all features. */
  readonly messages: Translations;
  /** A feature adds its Prometheus metrics here. A source must only read memory. */
  readonly metricSources: Set<() => readonly Metric[]>;
  readonly readStatus: (request: FastifyRequest) => Promise<PanelStatus>;
}

export interface RequestContext<K extends ContractKey> {
  readonly params: Params<K>;
  readonly query: Query<K>;
  readonly body: Body<K>;
  readonly request: FastifyRequest;
  readonly reply: FastifyReply;
  /**
   * The authenticated session.
   * @throws TypeError on a public route, which has no session.
   */
  readonly session: Session;
  /** @throws TypeError unless the endpoint has `isJob`. */
  readonly job: UserJob;
  /**
   * The store for a page that tolerates a second of lag. Its `readLatest` uses the local replica if the client has said
   * that it is not waiting for a change of its own.
   */
  readonly pageStore: Store;
}

declare module 'fastify' {
  interface FastifyContextConfig {
    access?: Access;
  }
  interface FastifyRequest {
    session: Session | undefined;
    /** ID of the requesting node, on peer routes. */
    peer: string | undefined;
  }
}

/** `guardRoutes` enforces this header first. The schema only documents it for API clients. */
const changeHeaders = Type.Object({
  'x-wardline': Type.Literal('1', {
    description: 'CSRF protection: another site cannot make a browser send this header.',
  }),
});

const jobHeaders = Type.Object({
  'x-wardline-job': Type.Optional(Type.String({ pattern: '^[A-Za-z0-9_-]{1,64}$' })),
});

function headersOf(method: string, { isJob }: Endpoint): { readonly headers?: object } {
  if (isJob !== true) return method === 'GET' ? {} : { headers: changeHeaders };
  return {
    headers:
      method === 'GET' ? jobHeaders : Type.Object({ ...changeHeaders.properties, ...jobHeaders.properties }),
  };
}

/** A parameter with a default is always set for the handler, but a client may omit it. */
function withOptionalDefaults(query: object): object {
  const { properties = {}, required = [] } = query as {
    readonly properties?: Readonly<Record<string, object>>;
    readonly required?: readonly string[];
  };
  return { ...query, required: required.filter((name) => !('default' in (properties[name] ?? {}))) };
}

function schemaOf(method: string, endpoint: Endpoint): Record<string, unknown> {
  const { params, query, body, response, summary, access, consumes, produces } = endpoint;
  const who = typeof access === 'string' ? access : access.join(', ');
  return {
    summary,
    description: `For: ${who}. Priority in an overload: ${priorityOf(endpoint)}.`,
    security: securityOf(access),
    ...headersOf(method, endpoint),
    ...(params === undefined ? {} : { params }),
    ...(query === undefined ? {} : { querystring: withOptionalDefaults(query) }),
    ...(body === undefined ? {} : { body }),
    ...(consumes === undefined ? {} : { consumes: [consumes] }),
    response: {
      // Fastify's `produces` is not used because it would also apply to error responses.
      200: produces === undefined ? response : { content: { [produces]: { schema: response } } },
      '4xx': ErrorResponse,
      '5xx': ErrorResponse,
    },
  };
}

/** Converts integer parameters in the path or query from text. Other values are left for validation to reject. */
function readNumbers(part: unknown, schema: Endpoint['query']): void {
  const { properties = {} } = (schema ?? {}) as { properties?: Record<string, { type?: string }> };
  const texts = part as Record<string, unknown>;
  for (const [name, { type }] of Object.entries(properties)) {
    const value = texts[name];
    if (
      type === 'integer' &&
      typeof value === 'string' &&
      /^\d+$/.test(value) &&
      Number.isSafeInteger(Number(value))
    )
      texts[name] = Number(value);
  }
}

export class RouteRegistry {
  readonly #server: FastifyInstance;
  readonly #contract: Contract;
  readonly #parts: RouteParts;
  readonly #missing: Set<string>;

  constructor(server: FastifyInstance, contract: Contract, parts: RouteParts) {
    this.#parts = parts;
    this.#server = server;
    this.#contract = contract;
    this.#missing = new Set(Object.keys(contract));
  }

  /** Calls `stop` when the server closes. */
  onClose(stop: () => void): void {
    this.#server.addHook('onClose', stop);
  }

  add<K extends ContractKey>(
    key: K,
    handle: (
      context: RequestContext<K>,
    ) => Promise<ApiResponse<K> | FastifyReply> | ApiResponse<K> | FastifyReply,
  ): void {
    const [method = '', url = ''] = key.split(' ');
    const endpoint: Endpoint = this.#contract[key];
    const priority = priorityOf(endpoint);
    this.#missing.delete(key);
    this.#server.route({
      method,
      url,
      schema: schemaOf(method, endpoint),
      config: { access: endpoint.access },
      ...(endpoint.isPassThrough === true ? { serializerCompiler: () => JSON.stringify } : {}),
      ...(endpoint.bodyBytesMax === undefined ? {} : { bodyLimit: endpoint.bodyBytesMax }),
      preValidation: (request, _reply, done) => {
        readNumbers(request.params, endpoint.params);
        readNumbers(request.query, endpoint.query);
        if (Buffer.isBuffer(request.body) && endpoint.consumes === undefined) {
          // Reject this early: the validator would report every byte as an unknown field.
          done(requestErrors.PANEL_BAD_REQUEST({ problem: 'the body is not valid JSON' }));
          return;
        }
        const isChecked = endpoint.access !== 'peer' && !Buffer.isBuffer(request.body);
        const problem = isChecked ? findShapeProblem(request.body) : undefined;
        done(problem === undefined ? undefined : requestErrors.PANEL_BAD_REQUEST({ problem }));
      },
      handler: (request, reply) => {
        const work = () => handle(this.#contextOf(key, request, reply));
        return priority === 'essential' ? work() : this.#inTurn(priority, reply, work);
      },
    });
  }

  /** Only the handler holds a slot, so a client gains none by sending or reading slowly. */
  async #inTurn(
    priority: Exclude<Priority, 'essential'>,
    reply: FastifyReply,
    work: () => unknown,
  ): Promise<unknown> {
    const { session, params } = reply.request;
    const release = await this.#parts.overload.admit(
      priority,
      session?.account.accountId ?? '',
      params ?? {},
    );
    try {
      return await work();
    } finally {
      release?.();
    }
  }

  #contextOf<K extends ContractKey>(key: K, request: FastifyRequest, reply: FastifyReply): RequestContext<K> {
    const { userJobs, store } = this.#parts;
    const { isJob }: Endpoint = this.#contract[key];
    const { session, headers } = request;
    const job =
      isJob && session && userJobs.start(key, session, reply.raw, headers['x-wardline-job']?.toString());
    return {
      params: request.params as Params<K>,
      query: request.query as Query<K>,
      body: request.body as Body<K>,
      request,
      reply,
      get session(): Session {
        if (session === undefined) throw new TypeError(`${key} reads the session but does not require one`);
        return session;
      },
      get job(): UserJob {
        if (job === undefined) throw new TypeError(`${key} is not declared as a job`);
        return job;
      },
      get pageStore(): Store {
        return headers['x-wardline-read'] === 'replica' ? store.toleratingLag() : store;
      },
    };
  }

  /**
   * Checks that the contract is fully implemented.
   * @throws TypeError if a route has no handler.
   */
  close(): void {
    if (this.#missing.size > 0)
      throw new TypeError(`routes without a handler: ${[...this.#missing].join(', ')}`);
  }
}
