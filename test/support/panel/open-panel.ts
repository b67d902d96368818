/** Builds a panel without a network: the real routes and rules, with in-memory dependencies. */
import { generateKeyPairSync } from 'node:crypto';
import type { RpcParams } from '#cluster/base/local-rpc.js';
import type { AuditPort } from '#cluster/audit/audit-port.js';
import { FakeClock } from '#cluster/base/clock.js';
import { createIdSource } from '#cluster/base/ids.js';
import { openLog } from '#cluster/base/log.js';
import { seededRng } from '#cluster/base/rng.js';
import { Store } from '#cluster/store/store.js';
import type { IdentityProviders } from '#web-admin/auth/enterprise-port.js';
import { commandsOver } from '#web-admin/site-state/local-commands.js';
import type { CommandsPort } from '#web-admin/site-state/commands-port.js';
import type { CallFilter, CallHistory, Cdr, CdrReadPort } from '#cluster/store/cdr/cdr-read-port.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { storageFolders } from '#firmware-config/paths/data-folders.js';
import { getNode, type Site } from '#firmware-config/derive/site-nodes.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { PackFolder } from '#ops/speech/pack-folder.js';
import { backupHostOf } from '#ops/backup/backup-host.js';
import { IdentityCache } from '#web-admin/auth/identity-cache.js';
import type { IdentityOptions } from '#web-admin/auth/identity-options.js';
import { Identity } from '#web-admin/auth/identity.js';
import type { PasskeysPort } from '#web-admin/auth/passkeys.js';
import type { PasswordsPort } from '#web-admin/auth/passwords.js';
import { SessionTokens } from '#web-admin/auth/session-tokens.js';
import { PEER_LIMITS } from '#web-admin/site-state/peer-commands.js';
import { LiveMonitor, type PeersPort } from '#web-admin/site-state/live-monitor.js';
import type { NodeSnapshot } from '#web-admin/site-state/node-snapshot.js';
import { AlertService } from '#web-admin/features/platform/alerts/alert-service.js';
import { sendMessage } from '#web-admin/features/platform/alerts/send-message.js';
import { Operations } from '#web-admin/features/platform/operations/operations.js';
import type { PromptsPort } from '#web-admin/features/telephony/prompts/prompt-port.js';
import { PublicKeys } from '#web-admin/auth/panel-keys.js';
import { buildServer, type PanelOptions } from '#web-admin/server.js';
import type { NodeStatus, StatusSourcePort } from '#web-admin/site-state/status-source.js';
import type { KeyVaultContract } from '#cluster/contracts/key-vault.js';
import type { ArchiveContract } from '#cluster/contracts/recorder.js';
import type { Job } from '#cluster/jobs/job.js';
import type { DataKeyPort } from '#cluster/store/data-key-port.js';
import type { StorePort } from '#cluster/store/store-port.js';
import type { Seals } from '#cluster/store/seals/seals.js';
import { watchedServices } from '#web-admin/site-state/service-alarms.js';
import {
  watchArchives,
  watchVaults,
  type Archives,
  type ServiceHost,
  type Vaults,
} from '#web-admin/site-state/service-group.js';
import type { Credentials } from '#cluster/pki/credentials.js';
import { connector } from '../loopback-connector.js';
import { createTestCa } from '../pki/test-credentials.js';
import { FakeStore } from '../fakes/fake-store.js';
import { createFakeAudit } from './fake-audit.js';
import { FakeIdentityStore } from './fake-identity-store.js';
import { dataKey } from '../store/test-data-key.js';
import { CONFIRMED } from '#cluster/store/identity/account-trust.js';
import { createSeals } from '../store/test-seals.js';
import { describeRotation } from '#ops/membership/rotate-keys.js';
import { MESSAGES, APPROVAL_ACTIONS } from '#web-admin/manifests.js';
import { Archive } from '#cluster/archive/archive.js';
import { exampleMembers } from '../store/example-members.js';
import { archiveOptionsOf } from '../store/archive-nodes.js';

export const NODE = { id: 'a', location: 'site', address: '10.77.0.1', serviceAddress: '10.77.0.11' };
export const FRESH: NodeStatus = {
  state: 'fresh',
  reportedAtMs: 1000,
  report: {
    daemons: [{ name: 'keepalived', state: 'Up' }],
    serviceAddresses: [
      { address: '10.77.0.11', isHeld: true },
      { address: '10.77.0.12', isHeld: false },
    ],
  },
};
export const FIRST_CODE = 'ABCD-EFGH-2345-6723-AAAA';
export const WALL_MS = 1_800_000_000_000;

/** Even root cannot create it. */
const NO_FOLDER = '/dev/null/wardline';

/** Stores passwords in plain text, because argon2 would take half a second per hash. */
const plainPasswords: PasswordsPort = {
  hash: async (password) => `plain ${password}`,
  verify: async (stored, password) => stored === `plain ${password}`,
};

const noPasskeys: PasskeysPort = {
  registrationOptions: async () => ({ challenge: 'c' }),
  loginOptions: async () => ({ challenge: 'c' }),
  findRegistered: async () => undefined,
  isLogin: async () => false,
};

type KnownCall = Cdr & Partial<Pick<CallHistory, 'steps'>>;

export interface RecordedCommand {
  readonly service: string;
  readonly method: string;
  readonly params: Readonly<Record<string, unknown>>;
}

export interface OpenedPanel {
  readonly server: ReturnType<typeof buildServer>;
  /** What the server was built from. */
  readonly parts: Parameters<typeof buildServer>[0];
  readonly settings: PanelOptions['settings'];
  readonly operations: Operations;
  readonly seals: Seals;
  readonly alerts: AlertService;
  readonly identity: Identity;
  readonly live: LiveMonitor;
  readonly store: FakeIdentityStore;
  readonly clock: FakeClock;
  readonly vaults: Vaults;
  readonly archives: Archives;
  /** The tasks that the features have scheduled. Tests run them by hand. */
  readonly tasks: readonly Job[];
  readonly logged: string[];
  readonly commands: RecordedCommand[];
  /**
   * RPC results, keyed by method or by node and method (`b routingDryRun`). For the local node, a function is called to
   * produce the result.
   */
  readonly answers: Map<string, unknown>;
  /** The filters of all CDR queries so far. */
  readonly filters: CallFilter[];
  readonly records: KnownCall[];
  /** Logs in a new user with these roles and returns the session cookie. */
  readonly logIn: (
    roles: readonly string[],
    departments?: readonly string[],
    displayName?: string,
  ) => Promise<string>;
  readonly headers: (cookie?: string) => Record<string, string>;
}

export interface PanelSetup {
  readonly providers?: IdentityProviders;
  readonly hasDemoLogin?: boolean;
  readonly status?: StatusSourcePort;
  readonly nodeId?: string;
  readonly store?: FakeIdentityStore;
  /** Replaces the in-memory accounts with stored ones. */
  readonly accounts?: Partial<Pick<IdentityOptions, 'store' | 'dataKey' | 'passwords'>>;
  /** Replaces the in-memory CDRs. */
  readonly cdrs?: CdrReadPort;
  /** For the features' own tables. By default, writes succeed and queries return no rows. */
  readonly database?: StorePort;
  /** By default, every replica is `database`. */
  readonly replicaOf?: (nodeId: string) => StorePort;
  /** By default, the sealed rows of `database`. */
  readonly seals?: Seals;
  /** Their status is read once, and again on `refresh`. */
  readonly vaults?: readonly ServiceHost<KeyVaultContract>[];
  readonly archives?: readonly ServiceHost<ArchiveContract>[];
  readonly credentials?: Credentials;
  readonly clock?: FakeClock;
  /** By default, an unsigned list of the entries in `store`. */
  readonly audit?: AuditPort;
  readonly prompts?: PromptsPort;
  readonly passkeys?: PasskeysPort;
  readonly peer?: (nodeId: string) => Promise<NodeSnapshot>;
  /** Answers the commands that only panels send to each other. By default, they fail. */
  readonly peerCommand?: (nodeId: string, method: string, params: RpcParams) => Promise<unknown>;
  /** Answers the requests to the processes of all nodes, in place of `answers`. */
  readonly serve?: (
    ...request: [...Parameters<CommandsPort['forward']>, peerId?: string]
  ) => Promise<unknown>;
  readonly attachmentFolder?: string;
  readonly speechPacks?: PackFolder;
  readonly archiveFolder?: string;
  /** The partner API also needs `tls`. */
  readonly partnerPort?: number;
  readonly dataFolder?: string;
  readonly configFolder?: string;
  /** For the features only. Default: the key that all tests share. */
  readonly dataKey?: DataKeyPort;
  readonly tls?: NonNullable<PanelOptions['tls']>;
  readonly pages?: NonNullable<PanelOptions['pages']>;
  readonly manualFolder?: string;
}

export const NO_PROMPTS: PromptsPort = {
  list: async () => [],
  find: async () => undefined,
  speak: async () => ({ wav: undefined, readings: [] }),
  readCharacters: async () => ({}),
  replace: async () => undefined,
  reset: async () => undefined,
  useNaturalVoice: async () => ({ ready: 0, waiting: 0, total: 0, problem: null }),
  findRecording: async () => undefined,
  awaited: [],
};

export const EMPTY_CONTROL: Readonly<Record<string, unknown>> = {
  status: { calls: 0, opened: 0, waiting: 0, seatsReady: 0, isMediaReachable: true, isEngineConnected: true },
  calls: [],
  seats: [],
  trunks: [],
  queue: [],
  routingDryRun: null,
  takeRefusals: { refusals: [] },
  directory: {
    departments: [{ id: 'reception', names: { zh: '总机', en: 'Reception' } }],
    seats: [],
    agents: [],
    trunks: [],
    reasons: [],
    dispositions: [],
    enquiries: [],
  },
};

/** The parts of a node's snapshot that are empty on an idle panel. */
export const IDLE_PANEL = {
  approvals: [],
  revocations: [],
  promptsAwaited: [],
  machine: { disk: null, certificates: [] },
  helpRequests: [],
  workspaceAgentIds: [],
  alarms: [],
} as const;

/** The fields of a seat that most tests do not care about. */
export const SEAT_DEFAULTS = { stateSinceWallMs: 1, isLeaving: false, hasCallToNote: false } as const;

function auditOf(setup: PanelSetup, store: FakeIdentityStore): AuditPort {
  return setup.audit ?? createFakeAudit(store);
}

function makeIdentity(
  setup: PanelSetup,
  clock: FakeClock,
  store: FakeIdentityStore,
  log: ReturnType<typeof openLog>,
) {
  const { nodeId = NODE.id } = setup;
  const rng = seededRng(`panel ${nodeId}`);
  const { privateKey, publicKey } = generateKeyPairSync('ed25519');
  const publicKeys = new PublicKeys();
  const tokenKey = publicKey.export({ type: 'spki', format: 'pem' });
  store.nodes.set(nodeId, { nodeId, tokenKey, certificate: '' });
  const file = { read: async () => undefined, write: async () => undefined };
  const cache = new IdentityCache({ store: setup.accounts?.store ?? store, file, clock, log });
  const tokens = new SessionTokens({
    clock,
    keys: {
      nodeId,
      privateKey,
      publicKeyOf: (id) => {
        const pem = id === nodeId ? tokenKey : cache.findNode(id)?.tokenKey;
        return pem === undefined ? undefined : publicKeys.read(pem);
      },
    },
  });
  const firstCode = { matches: (given: string) => given === FIRST_CODE };
  return new Identity({
    approvalRules: APPROVAL_ACTIONS,
    node: nodeId,
    siteId: 'box',
    cache,
    store,
    dataKey,
    totpCipher: setup.seals ?? setup.accounts?.dataKey ?? dataKey,
    journal: store,
    auditLog: auditOf(setup, store),
    tokens,
    firstCode,
    clock,
    rng,
    passwords: plainPasswords,
    passkeys: setup.passkeys ?? noPasskeys,
    providers: setup.providers ?? { settings: {} },
    hasDemoLogin: setup.hasDemoLogin ?? false,
    nextId: createIdSource({ node: nodeId, clock, rng }),
    ...setup.accounts,
  });
}

function makeCommands(
  asked: RecordedCommand[],
  answers: ReadonlyMap<string, unknown>,
  { serve }: PanelSetup,
): CommandsPort {
  return commandsOver(async (service, method, params) => {
    asked.push({ service, method, params });
    if (method === 'snapshot') return Object.fromEntries(answers);
    if (serve !== undefined) return serve(service, method, params);
    const answer = answers.get(method);
    return typeof answer === 'function' ? (answer as (params: unknown) => unknown)(params) : answer;
  });
}

function makePeers(
  asked: RecordedCommand[],
  answers: ReadonlyMap<string, unknown>,
  setup: PanelSetup,
): PeersPort {
  const { peerCommand = () => Promise.reject(new Error('this panel has no peer')) } = setup;
  return {
    snapshot: setup.peer ?? (() => Promise.reject(new Error('this panel has no peer'))),
    command: (node, ...request) =>
      commandsOver(async (service, method, params) => {
        if (service === 'admin' && PEER_LIMITS.has(method)) return peerCommand(node, method, params);
        asked.push({ service: `${node} ${service}`, method, params });
        if (setup.serve !== undefined) return setup.serve(service, method, params, node);
        return answers.get(`${node} ${method}`) ?? { ok: true };
      }).ask(...request),
  };
}

function makeRecords(records: readonly KnownCall[], filters: CallFilter[]): CdrReadPort {
  return {
    findCalls: async (filter) => {
      filters.push(filter);
      return records.filter(({ department, steps = [] }) => {
        const all = [department, ...steps.map(({ detail }) => detail['department'])];
        return filter.department === undefined || all.includes(filter.department);
      });
    },
    findCall: async (callId) => {
      const call = records.find((one) => one.callId === callId);
      return call === undefined ? undefined : { call, steps: call.steps ?? [], triggers: [] };
    },
    findTriggers: async () => [],
  };
}

/**
 * Creates an account and a session for it.
 * @returns The session cookie.
 */
async function logInAs(
  identity: Identity,
  roles: readonly string[],
  departments: readonly string[],
  displayName = 'Someone',
): Promise<string> {
  const { store, cache, tokens, clock } = identity.options;
  const account: AccountRecord = {
    ...identity.newRecord({
      name: `someone-${String(cache.accounts.length)}`,
      displayName,
      roles,
      departments,
      passwordHash: 'plain a long password',
      by: 'test',
    }),
    trust: CONFIRMED,
    totpKey: identity.options.totpCipher.encrypt('accounts.totpKey', 'GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ'),
  };
  await store.add(account);
  await cache.refresh();
  const { accountId, revision } = account;
  const subject = { accountId, revision, sessionId: `s ${accountId}`, startedWallMs: clock.wallMs() };
  const token = await tokens.issue('session', subject);
  return `__Host-wardline=${token}`;
}

function optionsOf(site: Site, nodeId: string): PanelOptions {
  return {
    node: NODE,
    homeNodeIds: new Map([['127.0.0.1', 'a']]),
    settings: {
      siteId: 'box',
      layout: 'pair+dr',
      zone: 'Asia/Shanghai',
      node: nodeId,
      version: '0.0.0',
      ports: site.ports,
      advertIntervalMs: 30,
    },
  };
}

/**
 * Returns an `openPanel` that adds only the routes below `/api/<resource>`, and those outside the API. Adding the other routes
 * takes ten times as long as a typical test. A request for one of them fails the test.
 */
export function panelWith(...resources: readonly string[]): typeof openPanel {
  const isLeftOut = (url: string): boolean => {
    const [, resource] = /^\/api\/([^/?]+)/.exec(url) ?? [];
    return resource !== undefined && !resources.includes(resource);
  };
  return async (setup) => {
    const panel = await openPanel(setup);
    const { server } = panel;
    const whole = { ...server };
    // A plugin's scope inherits this method, and has its own prefix.
    server.route = function (route) {
      return isLeftOut(route.url) ? this : whole.route.bind(this)(route);
    };
    server.addHook('onSend', ({ url }, _reply, _payload, done) => {
      // Thrown here, the error would become a response that the test might take for a refusal.
      if (isLeftOut(url)) void Promise.reject(new Error(`add the resource of ${url} to panelWith`));
      done();
    });
    return panel;
  };
}

/** Sends a command to a panel's route, as the panel `from` would. Rejects with the body of a refusal. */
export async function sendAsPeer(
  { server, identity }: OpenedPanel,
  method: string,
  params: object,
  from = identity,
): Promise<unknown> {
  const answer = await server.inject({
    method: 'POST',
    url: '/api/peer/command',
    headers: { authorization: `Bearer ${await from.options.tokens.issuePeer()}`, 'x-wardline': '1' },
    payload: { service: 'admin', method, params },
  });
  if (answer.statusCode !== 200) throw new Error(answer.body);
  return answer.json<{ result: unknown }>().result;
}

export async function openPanel(setup: PanelSetup = {}): Promise<OpenedPanel> {
  const { status = { read: () => Promise.resolve(FRESH) }, nodeId = NODE.id } = setup;
  const logged: string[] = [];
  const log = openLog({ name: 'admin', destination: { write: (line) => logged.push(line) } });
  const clock = setup.clock ?? new FakeClock({ wallMs: WALL_MS });
  const store = setup.store ?? new FakeIdentityStore();
  const audit = auditOf(setup, store);
  const database = setup.database ?? new FakeStore();
  const seals =
    setup.seals ?? createSeals(database, { node: nodeId, dataKey: setup.dataKey ?? dataKey, clock });
  const identity = makeIdentity(setup, clock, store, log);
  const { cache } = identity.options;
  await cache.refresh();

  const example = parseSite(exampleSite());
  const site = {
    ...example,
    ports: { ...example.ports, partner: setup.partnerPort ?? example.ports.partner },
  };
  const asked: RecordedCommand[] = [];
  const answers = new Map<string, unknown>(Object.entries(EMPTY_CONTROL));
  answers.set('contactChanges', { changes: [] });
  answers.set('callLists', { lists: [], task: null });
  answers.set('followUpCall', { task: null });
  answers.set('loadedFiles', { files: [] });
  answers.set('rotationStatus', describeRotation(undefined));
  for (const node of ['', 'a ', 'b ', 'd ']) answers.set(`${node}blockedAudio`, []);
  answers.set('storeMembers', exampleMembers({ a: {} }));
  answers.set('routing', { config: exampleRouting, version: 1, refused: null });
  answers.set('membership', { isManaged: false, hosts: [], needsServiceAddress: [], invitations: [] });
  answers.set('reviewSettings', { made: {}, failingHostIds: [] });
  answers.set('readSettings', { isManaged: false, shown: {}, revisions: {}, waiting: [] });
  const [commands, peers] = [makeCommands(asked, answers, setup), makePeers(asked, answers, setup)];
  const prompts = setup.prompts ?? NO_PROMPTS;
  const machine = { facts: { disk: null, certificates: [] } };
  const vaults = watchVaults(setup.vaults ?? [], clock);
  const archives = watchArchives(setup.archives ?? [], clock);
  await Promise.all([vaults.refresh(), archives.refresh()]);
  const tasks: Job[] = [];
  let { credentials } = setup;
  const live = new LiveMonitor({
    site,
    node: nodeId,
    commands,
    peers,
    status,
    cache,
    prompts,
    machine,
    services: () => watchedServices(archives, vaults),
    clock,
    log,
  });
  const [filters, records]: [CallFilter[], KnownCall[]] = [[], []];
  const file = { read: async () => undefined, write: async () => undefined };
  const operations = new Operations({ file, seals, identity, audit, peers, clock, log });
  const alerts = new AlertService({
    messages: MESSAGES,
    site,
    node: nodeId,
    live,
    peers,
    store: new Store(database, clock),
    seals,
    dataKey: setup.dataKey ?? dataKey,
    file,
    send: (...message) => sendMessage(connector, ...message),
    commands,
    clock,
    log,
  });
  const parts: OpenedPanel['parts'] = {
    status,
    identity,
    auditLog: audit,
    operations,
    live,
    commands,
    peers,
    clock,
    log,
    dataKey: setup.dataKey ?? dataKey,
    records: setup.cdrs ?? makeRecords(records, filters),
    recordArchive: new Archive(archiveOptionsOf(database, setup.archiveFolder ?? NO_FOLDER)),
    prompts,
    promptFiles: { list: async () => new Set(), find: async () => undefined, put: async () => undefined },
    backupHost: backupHostOf({
      site,
      node: parseNode({
        version: 1,
        nodeId,
        paths: { config: setup.configFolder ?? NO_FOLDER, data: setup.dataFolder ?? NO_FOLDER },
      }),
      own: getNode(site, nodeId),
    }),
    storageFolders: storageFolders({ data: setup.dataFolder ?? NO_FOLDER }),
    speechPacks:
      setup.speechPacks ??
      new PackFolder({ folder: NO_FOLDER, bundled: NO_FOLDER, config: NO_FOLDER, wardline: NO_FOLDER }),
    attachmentFolder: setup.attachmentFolder ?? NO_FOLDER,
    store: new Store(database, clock),
    seals,
    alerts,
    replicaOf: (id) => new Store(setup.replicaOf?.(id) ?? database, clock),
    vaults,
    archives,
    credentials: async () => (credentials ??= createTestCa()(`admin.${nodeId}`)),
    schedule: (task) => tasks.push(task),
    isTaskRunner: () => true,
    connector,
  };
  const options = optionsOf(site, nodeId);
  const server = buildServer(parts, {
    ...options,
    ...(setup.tls === undefined ? {} : { tls: setup.tls }),
    ...(setup.pages === undefined ? {} : { pages: setup.pages }),
    manualFolder: setup.manualFolder,
  });
  return {
    server,
    parts,
    settings: options.settings,
    seals,
    operations,
    identity,
    live,
    alerts,
    store,
    clock,
    vaults,
    archives,
    tasks,
    logged,
    commands: asked,
    answers,
    filters,
    records,
    logIn: (roles, departments = [], displayName) => logInAs(identity, roles, departments, displayName),
    headers: (cookie) => ({
      'x-wardline': '1',
      'x-wardline-revision': '*',
      ...(cookie === undefined ? {} : { cookie }),
    }),
  };
}
