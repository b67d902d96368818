/** Registers the features' routes on the server, each with its schemas, access rule and handler. */
import type { FastifyInstance, FastifyReply, FastifyRequest, RouteOptions } from 'fastify';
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
import type { PackFolder } from '#ops/speech/pack-folder.js';
import { securityOf } from './access.js';
import { handleWrite } from './apply-approved.js';
import { deriveBodyLimit } from './body-limit.js';
import { findShapeProblem } from './body-shape.js';
import { findEditedRevision } from './edited-revision.js';
import { ErrorResponse, type Access, type Endpoint, type Priority } from './endpoint.js';
import { priorityOf, type Overload } from './overload.js';
import { saveUnlessChanged } from './save-unless-changed.js';
import { addWebhook } from './webhook.js';
import type { SettingsView } from '../site-state/settings-view.js';
import type { Identity, Session } from '../auth/identity.js';
import type { PendingChanges } from '../auth/pending-changes.js';
import type { CommandsPort } from '../site-state/commands-port.js';
import type { LiveMonitor, PeersPort } from '../site-state/live-monitor.js';
import type { PanelStatus } from '../site-state/panel-status.js';
import type { Archives, Vaults } from '../site-state/service-group.js';
import type { StatusSourcePort } from '../site-state/status-source.js';
import type { DataKeyPort } from '#cluster/store/data-key-port.js';
import type { Route, RouteRequest } from './route.js';
import type { BoundAction, Hooks, Metric } from '../feature.js';
import type { UserJobs } from '../jobs/user-jobs.js';
import type { Workers } from '../jobs/workers.js';
import type { Translations } from '../ui/messages.js';

/** What main.ts provides to the features. A feature whose own service is among them adds it by declaration merging. */
export interface PanelDependencies {
  readonly status: StatusSourcePort;
  readonly identity: Identity;
  /** For searching and proving entries. A handler writes one with `audit`. */
  readonly auditLog: AuditPort;
  readonly live: LiveMonitor;
  readonly commands: CommandsPort;
  readonly peers: PeersPort;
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
  readonly speechPacks: PackFolder;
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
  /** Adds a scheduled task. Call it in `setUp`. */
  readonly schedule: (job: Job) => void;
  /** True on the one node that currently runs the site's singleton tasks. */
  readonly isTaskRunner: () => boolean;
  readonly connector: Connector;
  readonly clock: Clock;
  readonly log: Log;
}

/** Everything that a feature can ask for in its manifest. */
export interface RouteParts extends PanelDependencies {
  /** For the services in appliance/business. */
  readonly context: ServiceContext;
  /** For any computation that would keep other requests waiting. */
  readonly workers: Workers;
  readonly userJobs: UserJobs;
  readonly overload: Overload;
  readonly pendingChanges: PendingChanges;
  readonly settings: SettingsView;
  readonly listenAddress?: string | undefined;
  readonly tls?: { readonly key: string; readonly cert: string } | undefined;
  /** Through these a feature calls the features above it. */
  readonly hooks: readonly Hooks[];
  /** The two-person actions of all features by kind. Each runs with the parts of its own feature. */
  readonly approvalActions: ReadonlyMap<string, BoundAction>;
  /** Calls `stop` when the server closes. */
  readonly onClose: (stop: () => void) => void;
  /** The texts of all features. */
  readonly messages: Translations;
  /** A feature adds its Prometheus metrics here. A source must only read memory. */
  readonly metricSources: Set<() => readonly Metric[]>;
  readonly readStatus: (request: FastifyRequest) => Promise<PanelStatus>;
}

declare module 'fastify' {
  interface FastifyContextConfig {
    access?: Access;
    isWebhook?: boolean;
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

const revisionHeaders = Type.Object({
  ...changeHeaders.properties,
  'x-wardline-revision': Type.Optional(
    Type.String({
      description:
        'The `revision` that was read, or `*` for any. If the settings have changed since, nothing is saved. Without it the status is 428.',
    }),
  ),
});

function headersOf(method: string, endpoint: Endpoint): { readonly headers?: object } {
  const { isJob, isWebhook } = endpoint;
  if (isWebhook) return {};
  if ('revision' in endpoint) return { headers: revisionHeaders };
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

type RegistryParts = Pick<
  RouteParts,
  'clock' | 'identity' | 'overload' | 'pendingChanges' | 'store' | 'userJobs'
>;

export class RouteRegistry {
  readonly #server: FastifyInstance;
  readonly #parts: RegistryParts;

  constructor(server: FastifyInstance, parts: RegistryParts) {
    this.#parts = parts;
    this.#server = server;
  }

  /**
   * @param key The method and path, such as `GET /api/tickets/:ticketId`.
   * @param parts What the route's feature has declared.
   * @param state What the feature's `setUp` has returned.
   */
  add<Parts, State>(key: string, endpoint: Route<Parts, State>, parts: Parts, state: State): void {
    const [method = '', url = ''] = key.split(' ');
    const priority = priorityOf(endpoint);
    const given = { ...state, ...parts, parts };
    const options: RouteOptions = {
      method,
      url,
      schema: schemaOf(method, endpoint),
      config: { access: endpoint.access, isWebhook: endpoint.isWebhook === true },
      ...(endpoint.isPassThrough === true ? { serializerCompiler: () => JSON.stringify } : {}),
      bodyLimit:
        endpoint.bodyBytesMax ??
        deriveBodyLimit(typeof endpoint.access === 'string' ? undefined : endpoint.body),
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
      handler: ({ session }, reply) => {
        const handle = () => this.#handle(url, endpoint, this.#requestOf(key, endpoint, reply, given));
        const work = () =>
          method === 'GET' || session === undefined
            ? handle()
            : handleWrite(this.#parts.pendingChanges, session.account.accountId, reply, handle);
        return priority === 'essential' ? work() : this.#inTurn(priority, reply, work);
      },
    };
    if (endpoint.isWebhook) addWebhook(this.#server, options);
    else this.#server.route(options);
  }

  #handle<Parts, State>(
    url: string,
    { handle, revision }: Route<Parts, State>,
    given: Parameters<typeof handle>[0],
  ): unknown {
    const edited = revision && findEditedRevision(given.request);
    if (revision === undefined || edited === undefined) return handle(given);
    const params = Object.values(given.params ?? {}).map((value) => encodeURIComponent(String(value)));
    return saveUnlessChanged(this.#parts, {
      form: [url, ...params].join('/'),
      edited,
      readRevision: () => revision(given),
      save: () => handle(given),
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

  #requestOf<Given>(
    key: string,
    { isJob }: Endpoint,
    reply: FastifyReply,
    given: Given,
  ): Given & RouteRequest {
    const { identity, userJobs, store } = this.#parts;
    const { request } = reply;
    const { session, headers } = request;
    const job =
      isJob && session && userJobs.start(key, session, reply.raw, headers['x-wardline-job']?.toString());
    const getSession = (): Session => {
      if (session === undefined) throw new TypeError(`${key} reads the session but does not require one`);
      return session;
    };
    const audit: RouteRequest['audit'] = (action, subject = '', detail = {}, outcome = 'done') => {
      identity.audit(getSession().account.accountId, action, String(subject), outcome, detail);
    };
    return {
      ...given,
      params: request.params,
      query: request.query,
      body: request.body,
      request,
      reply,
      audit,
      get session() {
        return getSession();
      },
      get account() {
        return getSession().account;
      },
      get job() {
        if (job === undefined) throw new TypeError(`${key} is not declared as a job`);
        return job;
      },
      get pageStore() {
        return headers['x-wardline-read'] === 'replica' ? store.toleratingLag() : store;
      },
    };
  }
}
