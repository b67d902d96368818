/**
 * Entry point of a node's admin panel.
 *
 *     node dist/web-admin/main.js --site <site config> --node <node config> [--demo-login]
 *
 * Invariant: no call depends on the panel, and it can start, log users in and show this node without the store or any
 * other node.
 */
import '#cluster/base/start-progress-first.js';
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { Archive, type ArchiveOptions } from '#cluster/archive/archive.js';
import { FileWorker } from '#cluster/archive/file-worker.js';
import { AuditLog } from '#cluster/audit/audit-log.js';
import { LocalLog } from '#cluster/audit/local-log.js';
import type { AuditPeerContract } from '#cluster/audit/peer-contract.js';
import { RealClock, type Clock } from '#cluster/base/clock.js';
import { createClient, type Client, type Contract } from '#cluster/base/contract.js';
import { findFileText, replaceFile } from '#cluster/base/durable-file.js';
import { every } from '#cluster/base/every.js';
import { exitOnError } from '#cluster/base/exit-on-error.js';
import { createIdSource } from '#cluster/base/ids.js';
import { serveRpc } from '#cluster/base/local-rpc.js';
import { openLog, type Log } from '#cluster/base/log.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import { systemRng, type Rng } from '#cluster/base/rng.js';
import { openServiceNotify } from '#cluster/base/service-notify.js';
import { DEMO_LOGIN_FLAG } from '#cluster/contracts/demo-login.js';
import { JobRunner, type Job } from '#cluster/jobs/job.js';
import { Scheduler } from '#cluster/jobs/scheduler.js';
import type { Connector } from '#cluster/outbound/connector.js';
import { openConnector } from '#cluster/outbound/open-connector.js';
import { readCredentials, type Credentials } from '#cluster/pki/credentials.js';
import { mtlsClient } from '#cluster/pki/mtls-rpc.js';
import { isStoreClosed } from '#cluster/site-role/site-role-monitor.js';
import { BatchingWriter } from '#cluster/store/batching-writer.js';
import { RqliteRecordUpkeep } from '#cluster/store/cdr/rqlite-cdr-upkeep.js';
import { RqliteCdrs } from '#cluster/store/cdr/rqlite-cdrs.js';
import { ChangeFeed } from '#cluster/store/changes.js';
import { findExpiryWallMs } from '#cluster/store/clock-guard.js';
import { RqliteConfigVersions } from '#cluster/store/config/rqlite-config-versions.js';
import { DataKey } from '#cluster/store/data-key.js';
import { downloadDatabase } from '#cluster/store/database-file.js';
import type { FailoverStore } from '#cluster/store/failover-store.js';
import { FieldUpkeep } from '#cluster/store/field-upkeep.js';
import { OutboxIdentity } from '#cluster/store/identity/outbox-identity.js';
import { planPanelStatements } from '#cluster/store/identity/plan-panel-statements.js';
import { publishNode } from '#cluster/store/identity/publish-node.js';
import { RqliteIdentity } from '#cluster/store/identity/rqlite-identity.js';
import { DiskJournalFiles } from '#cluster/store/journal-files.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import { openStore, openStoreNode, readStoreEndpoint } from '#cluster/store/open-store.js';
import { Outbox } from '#cluster/store/outbox.js';
import { RefusedFile } from '#cluster/store/refused-file.js';
import { SealKey } from '#cluster/store/seals/seal-key.js';
import type { Seals } from '#cluster/store/seals/seals.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { Store } from '#cluster/store/store.js';
import { vaultsOf } from '#firmware-config/derive/vaults.js';
import { readConfigs, type Configs } from '#firmware-config/load/read-config.js';
import { dataPath, storageFolders } from '#firmware-config/paths/data-folders.js';
import { panelFiles } from '#firmware-config/paths/panel-files.js';
import { pkiFiles } from '#firmware-config/paths/recording-files.js';
import { shadowFiles } from '#firmware-config/paths/shadow-files.js';
import { siteRoleFile } from '#firmware-config/paths/site-role-file.js';
import { BUNDLED_PACK, speechFiles } from '#firmware-config/paths/speech-files.js';
import { dataKeyFile, sealKeyFile, storeLogin, storeMemberFile } from '#firmware-config/paths/store-files.js';
import { backupHostOf } from '#ops/backup/backup-host.js';
import { PackFolder } from '#ops/speech/pack-folder.js';
import { callRecordsTask } from './jobs/cdr-upkeep.js';
import { findTaskRunner } from './jobs/choose-runner.js';
import { testCallsTask, type TestCallsTaskOptions } from './jobs/test-calls.js';
import { serveGateway } from '#ops/shadow/gateway.js';
import type { IdentityProviders } from './auth/enterprise-port.js';
import { FirstCode } from './auth/first-code.js';
import { IdentityCacheFile } from './auth/identity-cache-file.js';
import { IdentityCache } from './auth/identity-cache.js';
import { Identity } from './auth/identity.js';
import { LdapDirectory } from './auth/ldap-directory.js';
import { OidcSignIn } from './auth/oidc-sign-in.js';
import { RefreshTokens } from './auth/refresh-tokens.js';
import { openSeals } from './auth/open-seals.js';
import { openPanelKeys, PublicKeys } from './auth/panel-keys.js';
import { PanelNodes } from './auth/panel-nodes.js';
import { webAuthnPasskeys } from './auth/passkeys.js';
import { argon2Passwords } from './auth/passwords.js';
import { SessionTokens } from './auth/session-tokens.js';
import { readSignIn } from './auth/sign-in-settings.js';
import { panelErrors } from './errors.js';
import { AlertService } from './features/platform/alerts/alert-service.js';
import { sendMessage } from './features/platform/alerts/send-message.js';
import { archivePeersOf, archiveTierOf } from './features/platform/archive/remote-copies.js';
import { Operations } from './features/platform/operations/operations.js';
import { NaturalPrompts } from './features/telephony/prompts/natural-prompts.js';
import { PromptFolder } from './features/telephony/prompts/prompt-folder.js';
import { PromptStore } from './features/telephony/prompts/prompt-store.js';
import { RecordingFolder } from './features/telephony/prompts/recording-folder.js';
import { speakText } from './features/telephony/prompts/speak-text.js';
import { answersHealthz, createLivenessCheck } from './http/answers-healthz.js';
import { MESSAGES, APPROVAL_ACTIONS } from './manifests.js';
import { buildServer, type PanelOptions } from './server.js';
import { ClusterCertificate } from './site-state/cluster-certificate.js';
import { decideDataKeyAlarms } from './site-state/data-key-alarms.js';
import { FileStatusSource } from './site-state/file-status-source.js';
import { followRings } from './site-state/follow-rings.js';
import { MachineMonitor } from './site-state/host-facts.js';
import { HostMonitor } from './site-state/host-monitor.js';
import { HttpsPeers } from './site-state/https-peers.js';
import { readPeerFile } from './site-state/peer-commands.js';
import { LiveMonitor } from './site-state/live-monitor.js';
import { openLocalCommands } from './site-state/local-commands.js';
import { mayTestEmergencyNumbers, taskAddressesOf } from './site-state/model/serving-site.js';
import { watchedServices } from './site-state/service-alarms.js';
import {
  watchArchives,
  watchVaults,
  type Archives,
  type ServiceHost,
  type Vaults,
} from './site-state/service-group.js';

/** Listen on all addresses, so that a service address is served as soon as it moves to this node. */
const EVERY_ADDRESS = '0.0.0.0';
const STOP_TIMEOUT_MS = 2000;
const STORE_TIMEOUT_MS = 3000;
const RECORDS_TIMEOUT_MS = 5000;
/** A playback begins with `parts` and `status`, so their deadline is how long a user waits for a host that has just failed. */
const SERVICE_DEADLINES = { deadlineMs: 10_000, methodDeadlinesMs: { parts: 3000, status: 3000 } };
const GATHER_MS = 200;
const PUBLISH_INTERVAL_MS = 10_000;
const PUBLISH_RETRY_MS = 2000;

interface Parts extends Configs {
  readonly clock: Clock;
  readonly rng: Rng;
  readonly log: Log;
  readonly dataKey: DataKey;
  readonly connector: Connector;
  readonly hasDemoLogin: boolean;
}

async function openJournal({ node, clock, rng, log }: Parts, seals: Seals): Promise<Outbox> {
  const { store } = seals.options;
  const files = new DiskJournalFiles(dataPath(node.paths, 'admin/journal'));
  const outbox = await Outbox.open({ files, clock, log });
  const writer = new BatchingWriter({
    outbox,
    store,
    clock,
    rng,
    log,
    plan: (entry) => planPanelStatements(entry, seals),
    gatherMs: GATHER_MS,
    migrate: async () => {
      await applyMigrations(store, { nowWallMs: clock.wallMs(), deadlineMs: RECORDS_TIMEOUT_MS });
    },
    refused: new RefusedFile(files),
  });
  writer.start();
  return outbox;
}

async function openIdentityProviders(
  { site, node, own, dataKey, connector, clock, log }: Parts,
  store: FailoverStore,
): Promise<IdentityProviders> {
  const settings = await readSignIn(panelFiles(node).signIn, site.signIn ?? {}, log);
  const { ldap, oidc } = settings;
  const refreshTokens = new RefreshTokens({ node: own.id, store: new Store(store, clock), dataKey, clock });
  return {
    settings,
    ...(ldap === undefined
      ? {}
      : { directory: new LdapDirectory({ settings: ldap, connector, clock, log }) }),
    ...(oidc === undefined
      ? {}
      : { signIn: new OidcSignIn({ settings: oidc, refreshTokens, connector, clock, log }) }),
  };
}

interface OpenedIdentity {
  readonly identity: Identity;
  readonly tls: { readonly key: string; readonly cert: string };
  readonly firstCode: FirstCode;
}

async function openIdentity(
  parts: Parts,
  store: FailoverStore,
  seals: Seals,
  auditLog: LocalLog,
  stop: AbortSignal,
): Promise<OpenedIdentity> {
  const { site, node, own, clock, rng, log } = parts;
  const files = panelFiles(node);
  const [keys, key, cert, firstCodeKey] = await Promise.all([
    openPanelKeys(files.tokenKey),
    readFile(files.tlsKey, 'utf8'),
    readFile(files.tlsCertificate, 'utf8'),
    readFile(files.firstCodeKey, 'utf8'),
  ]);
  const panelNodes = new PanelNodes({
    memberIds: site.nodes.filter(({ role }) => role === 'full').map(({ id }) => id),
    readCredentials: () => readCredentials(pkiFiles(node, 'admin')),
  });
  const selectTrusted = panelNodes.selectTrusted.bind(panelNodes);
  const accounts = new RqliteIdentity({ seals, selectTrusted });
  const cache = new IdentityCache({
    store: accounts,
    file: new IdentityCacheFile(files.accountsCache),
    selectTrusted,
    clock,
    log,
  });
  await cache.open();
  const publicKeys = new PublicKeys();
  const tokens = new SessionTokens({
    clock,
    keys: {
      nodeId: own.id,
      privateKey: keys.privateKey,
      publicKeyOf: (id) => {
        const pem = id === own.id ? keys.publicKey : cache.findNode(id)?.tokenKey;
        return pem === undefined ? undefined : publicKeys.read(pem);
      },
    },
  });
  const ownRecord = { nodeId: own.id, tokenKey: keys.publicKey, certificate: cert };
  const putNode: typeof accounts.putNode = (record) => publishNode(seals, store, record);
  const publisher = new JobRunner(parts, {
    name: 'panel-keys',
    pauseMs: PUBLISH_RETRY_MS,
    run: () => panelNodes.publish({ putNode }, ownRecord, cache.findNode(own.id)),
  });
  every(PUBLISH_INTERVAL_MS, { clock, signal: stop, startsNow: true }, () => publisher.run());
  const firstCode = new FirstCode(firstCodeKey);
  const identity = new Identity({
    approvalRules: APPROVAL_ACTIONS,
    node: own.id,
    siteId: site.siteId,
    cache,
    store: accounts,
    dataKey: parts.dataKey,
    totpCipher: seals,
    tokens,
    firstCode,
    clock,
    rng,
    journal: new OutboxIdentity(await openJournal(parts, seals)),
    auditLog,
    passwords: argon2Passwords,
    passkeys: webAuthnPasskeys,
    providers: await openIdentityProviders(parts, store),
    hasDemoLogin: parts.hasDemoLogin,
    nextId: createIdSource({ node: own.id, clock, rng }),
  });
  return { identity, tls: { key, cert }, firstCode };
}

function openPrompts(
  { site, node, own, clock, log }: Parts,
  store: FailoverStore,
  peers: HttpsPeers,
): PromptStore {
  const others = site.nodes.filter(({ id, role }) => id !== own.id && role === 'full').map(({ id }) => id);
  const builtIn = `${node.paths.wardline}/artefacts/prompts`;
  return new PromptStore({
    builtIn: new PromptFolder(builtIn),
    speak: (language, text) => speakText(builtIn, language, text, clock),
    folder: new RecordingFolder(panelFiles(node)),
    natural: new NaturalPrompts(panelFiles(node), clock),
    configVersions: new RqliteConfigVersions({ store, clock, deadlineMs: STORE_TIMEOUT_MS }),
    peers: {
      nodeIds: () => others,
      fetch: (nodeId, sha256) => readPeerFile(peers, nodeId, { kind: 'prompt', sha256 }),
    },
    clock,
    log: log.child({ part: 'prompts' }),
  });
}

function openMachine({ site, node, own, clock }: Parts): MachineMonitor {
  const { panel, sipTls } = site.ports;
  return new MachineMonitor({
    dataFolder: node.paths.data,
    listeners: {
      panel: { host: own.address, port: panel },
      // The SIP engine listens only on the service addresses.
      phones: { host: own.serviceAddress ?? own.address, port: sipTls },
    },
    clock,
  });
}

/** Creates the mTLS clients for the recorders and the vaults, nearest first. */
function openServices(
  { site, own, clock }: Parts,
  certificate: ClusterCertificate<Credentials>,
): { readonly vaults: Vaults; readonly archives: Archives } {
  type Host = Readonly<Record<'id' | 'location' | 'address', string> & { hostId?: string }>;
  const distance = ({ id, hostId = id, location }: Host): number =>
    Number(hostId !== own.id) + Number(location !== own.location);
  const connect = <C extends Contract>(
    service: 'recorder' | 'vault',
    hosts: readonly Host[],
  ): ServiceHost<C>[] =>
    hosts
      .toSorted((a, b) => distance(a) - distance(b))
      .map(({ id, hostId = id, location, address }) => {
        const target = { peer: { service, hostId }, address, port: site.ports[service] };
        let current: { readonly credentials: Credentials; readonly client: Client<Contract> } | undefined;
        const ask = createClient<C>(async (method, params) => {
          const credentials = await certificate.get();
          if (current?.credentials !== credentials)
            current = {
              credentials,
              client: mtlsClient({ ...target, credentials, ...SERVICE_DEADLINES }),
            };
          return current.client(method, params);
        });
        return { id, hostId, location, ask };
      });
  const fullNodes = site.nodes.filter(({ role }) => role === 'full');
  return {
    vaults: watchVaults(connect('vault', vaultsOf(site)), clock),
    archives: watchArchives(connect('recorder', fullNodes), clock),
  };
}

function openAudit(
  { site, node, own, dataKey, clock, log }: Parts,
  needs: {
    readonly local: LocalLog;
    readonly store: StorePort;
    readonly peers: HttpsPeers;
    readonly vaults: Vaults;
    readonly certificate: ClusterCertificate<Credentials>;
  },
): AuditLog {
  const { local, store, peers, vaults, certificate } = needs;
  return new AuditLog({
    siteId: site.siteId,
    node: own.id,
    local,
    folder: panelFiles(node).auditState,
    peers: site.nodes
      .filter(({ id, role }) => id !== own.id && role === 'full')
      .map(({ id }) => ({
        id,
        ask: createClient<AuditPeerContract>((method, params) =>
          peers.command(id, 'admin', method as 'auditHeads', params),
        ),
      })),
    vaults: vaults.all.map(({ hostId, ask }) => ({
      id: hostId,
      readHeads: async () => (await ask('status')).auditHeads,
    })),
    store,
    getCredentials: () => certificate.get(),
    isSm: () => dataKey.profile === 'sm',
    clock,
    log: log.child({ part: 'audit' }),
  });
}

function openArchive(
  { site, node, own, dataKey, clock, log }: Parts,
  needs: Pick<ArchiveOptions, 'store' | 'mayMove' | 'isResponsible' | 'getCredentials'> & {
    readonly seals: Seals;
    readonly peers: HttpsPeers;
    readonly recorders: Archives;
  },
): Archive {
  const { seals, peers, recorders } = needs;
  const others = recorders.all.map(({ id }) => id).filter((id) => id !== own.id);
  return new Archive({
    ...needs,
    nodeId: own.id,
    folder: panelFiles(node).archive,
    peers: archivePeersOf(peers, others),
    workers: { reader: new FileWorker(clock), writer: new FileWorker(clock) },
    tier: archiveTierOf(recorders),
    dataKey,
    keepYears: site.records.keepYears,
    readHolds: () => seals.read('legal_holds', 'strong'),
    clock,
    log: log.child({ part: 'archive' }),
  });
}

function openAlerts(
  { site, node, own, dataKey, connector, clock, log }: Parts,
  needs: {
    readonly store: StorePort;
    readonly seals: Seals;
    readonly peers: HttpsPeers;
    readonly live: LiveMonitor;
  },
): AlertService {
  const path = panelFiles(node).alerts;
  return new AlertService({
    messages: MESSAGES,
    ...needs,
    store: new Store(needs.store, clock),
    site,
    node: own.id,
    dataKey,
    file: { read: () => findFileText(path), write: (text) => replaceFile(path, text) },
    send: (...message) => sendMessage(connector, ...message),
    commands: openLocalCommands({ runFolder: node.paths.run, clock }),
    clock,
    log: log.child({ part: 'alerts' }),
  });
}

function openReplicas({ site, node, clock }: Parts): (nodeId: string) => Store {
  const options = { site, login: storeLogin(node, 'admin'), clock };
  const replicas = new Map(site.nodes.map((one) => [one.id, new Store(openStoreNode(one, options), clock)]));
  return (id) => {
    const replica = replicas.get(id);
    if (replica === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'node', id });
    return replica;
  };
}

/** Never rejects, because the panel of a DR node must start even if no drill can run. */
async function serveShadow({ site, node, own, log }: Parts, vaults: Vaults): Promise<void> {
  const vault = vaults.all.find(({ location }) => location === 'dr');
  if (own.location !== 'dr' || vault === undefined) return;
  await serveGateway({
    files: shadowFiles(node),
    openBackup: async (signal) =>
      downloadDatabase(await readStoreEndpoint(own, { site, login: storeLogin(node, 'admin') }), signal),
    vault: vault.ask,
  }).catch((error: unknown) => {
    log.error({ err: error }, 'cannot serve the shadow service; shadow drills will fail');
  });
}

async function findPages(folder: string): Promise<Pick<PanelOptions, 'pages'>> {
  const template = await readFile(`${folder}/index.html`, 'utf8').catch(() => undefined);
  return template === undefined ? {} : { pages: { folder, template } };
}

async function panelOptions(
  { site, node, own, hasDemoLogin }: Parts,
  tls: PanelOptions['tls'],
): Promise<PanelOptions> {
  const homeNodeIds = new Map<string, string>();
  for (const { id, serviceAddress } of site.nodes)
    if (serviceAddress !== undefined) homeNodeIds.set(serviceAddress, id);
  const { wardline } = node.paths;
  const manualFolder = `${wardline}/artefacts/manual`;
  const about = JSON.parse(await readFile(`${wardline}/package.json`, 'utf8')) as { version: string };
  return {
    node: own,
    listenAddress: node.loopbackAddress,
    homeNodeIds,
    ...(tls === undefined ? {} : { tls }),
    settings: {
      siteId: site.siteId,
      layout: site.layout,
      node: own.id,
      version: about.version,
      ports: site.ports,
      advertIntervalMs: site.vrrp.advertIntervalMs,
      zone: site.timeZone,
      ...(hasDemoLogin && { isDemo: true }),
    },
    ...(await findPages(`${wardline}/artefacts/panel`)),
    manualFolder: existsSync(manualFolder) ? manualFolder : undefined,
  };
}

async function main(): Promise<void> {
  const args = process.argv.slice(2);
  const hasDemoLogin = args.includes(DEMO_LOGIN_FLAG);
  const configs = await readConfigs(args.filter((word) => word !== DEMO_LOGIN_FLAG));
  const { site, node, own } = configs;
  const clock = new RealClock();
  const rng = systemRng();
  const log = openLog({ name: 'admin', node: own.id, level: node.logLevel });
  const dataKey = await DataKey.read(dataKeyFile(node, 'admin'));
  if (hasDemoLogin) log.warn('demo login is enabled: any client that reaches the panel can log in');
  const stop = new AbortController();

  const store = openStore(own, {
    site,
    login: storeLogin(node, 'admin'),
    memberFile: storeMemberFile(node),
    isClosed: () => isStoreClosed(siteRoleFile(node)),
    clock,
  });
  const changes = new ChangeFeed(store, STORE_TIMEOUT_MS).start(clock);
  dataKey.follow(store, changes, { clock, log });
  const connector = openConnector({ site, nodeId: own.id, store, clock, log });
  const parts: Parts = { ...configs, clock, rng, log, dataKey, connector, hasDemoLogin };
  const local = await LocalLog.open({ folder: panelFiles(node).auditLog, node: own.id, clock, rng, log });
  const key = await SealKey.read(sealKeyFile(node));
  const seals = await openSeals(panelFiles(node), { node: own.id, store, key, dataKey, clock }, log);
  const { identity, tls, firstCode } = await openIdentity(parts, store, seals, local, stop.signal);
  const { cache, tokens } = identity.options;
  const status = new FileStatusSource({ path: `${node.paths.run}/node/status.json`, clock });
  const commands = openLocalCommands({ runFolder: node.paths.run, clock });
  const peers = new HttpsPeers({ site, cache, tokens });
  const prompts = openPrompts(parts, store, peers);
  const machine = openMachine(parts);
  const host = new HostMonitor({ node: own.id, ask: () => commands.ask('host', 'hostStatus'), clock });
  const certificate = new ClusterCertificate(() => readCredentials(pkiFiles(node, 'admin')), own.id, clock);
  const { vaults, archives } = openServices(parts, certificate);
  const live = new LiveMonitor({
    site,
    node: own.id,
    commands,
    peers,
    status,
    cache,
    prompts,
    machine: {
      get facts() {
        return { ...machine.facts, callsMax: host.status?.capacity?.callsMax };
      },
    },
    // Without a certificate every service would look unreachable.
    services: () => (certificate.isUsable ? watchedServices(archives, vaults) : []),
    clock,
    log,
  });
  live.addAlarms(() => certificate.alarms());
  live.addAlarms(() => host.alarms());
  // Only the serving site runs these tasks. A partitioned DR site sees no other node, and the carrier would deliver its
  // test calls to the primary site as real emergencies.
  const isOurs = (): boolean => findTaskRunner(taskAddressesOf(live.siteSnapshot())) === own.id;
  const recordArchive = openArchive(parts, {
    store,
    seals,
    peers,
    recorders: archives,
    mayMove: async (series) => series !== 'audit' || (await audit.isSound()),
    isResponsible: isOurs,
    getCredentials: () => certificate.get(),
  });
  const history = recordArchive.store;
  const audit: AuditLog = openAudit(parts, { local, store: history, peers, vaults, certificate });
  live.addAlarms(() => audit.alarms());
  const alerts = openAlerts(parts, { store, seals, peers, live });
  const records = new RqliteCdrs({ store: history, dataKey, deadlineMs: RECORDS_TIMEOUT_MS });
  const areTestsOurs = (): boolean => isOurs() && mayTestEmergencyNumbers(live.siteSnapshot().nodes);
  const ask: TestCallsTaskOptions['ask'] = (method, ...args) => commands.ask('calls', method, ...args);
  const upkeep = new RqliteRecordUpkeep({ store, node: own.id, deadlineMs: RECORDS_TIMEOUT_MS });
  const fields = new FieldUpkeep({ store, dataKey, isOurs, clock, log });
  live.addAlarms(() => decideDataKeyAlarms(own.id, dataKey.problem, fields.unknownKeyIds));
  const scheduled: Job[] = [
    fields,
    audit.inboxJob,
    dataKey.archiveKeysJob(store),
    ...recordArchive.jobs,
    testCallsTask({ ask, isOurs: areTestsOurs, wallMs: () => clock.wallMs(), log }),
    callRecordsTask({
      records: upkeep,
      findExpiryWallMs: () => findExpiryWallMs(new Store(store, clock), clock),
    }),
  ];
  const files = panelFiles(node);
  const operations = new Operations({
    file: {
      read: () => findFileText(files.operations),
      write: (text) => replaceFile(files.operations, text),
    },
    seals,
    identity,
    audit,
    peers,
    clock,
    log: log.child({ part: 'operations' }),
  });
  const server = buildServer(
    {
      status,
      identity,
      auditLog: audit,
      live,
      commands,
      peers,
      alerts,
      replicaOf: openReplicas(parts),
      records,
      recordArchive,
      prompts,
      promptFiles: new RecordingFolder(files),
      backupHost: backupHostOf(parts),
      storageFolders: storageFolders(parts.node.paths),
      attachmentFolder: files.attachments,
      speechPacks: new PackFolder({
        folder: speechFiles(node).packs,
        bundled: BUNDLED_PACK,
        config: node.paths.config,
        wardline: node.paths.wardline,
      }),
      store: new Store(history, clock),
      seals,
      dataKey,
      operations,
      vaults,
      archives,
      credentials: () => certificate.get(),
      schedule: (task) => scheduled.push(task),
      isTaskRunner: isOurs,
      connector,
      clock,
      log,
    },
    await panelOptions(parts, tls),
  );
  live.start();
  for (const { id } of site.nodes.filter(
    ({ role, location }) => role === 'full' && location === own.location,
  ))
    followRings(id, {
      live,
      wait: (known) =>
        id === own.id
          ? commands.ask('calls', 'waitForRing', known)
          : peers.command(id, 'calls', 'waitForRing', known),
      clock,
      signal: stop.signal,
    });
  audit.start();
  vaults.start();
  archives.start();
  await alerts.start();
  await prompts.start(changes);
  // The features add their tasks while the server loads.
  await server.ready();
  await serveShadow(parts, vaults);
  await operations.open();
  await serveRpc(files.socket, operations.commands);
  const scheduler = new Scheduler(scheduled, { changes, isResponsible: isOurs, clock, log });
  void scheduler.start();
  if (identity.isFirst)
    // The code is for the installer. It becomes invalid once the first account exists.
    process.stdout.write(
      `no account yet: open the panel and create the first one with the one-time code ${firstCode.text}\n`,
    );

  const { panel: port } = site.ports;
  await server.listen({ host: node.loopbackAddress ?? EVERY_ADDRESS, port }).catch((error: unknown) => {
    const problem = error instanceof Error ? error.message : String(error);
    throw panelErrors.PANEL_CANNOT_LISTEN({ port, problem }, error);
  });
  const { NOTIFY_SOCKET, WATCHDOG_USEC } = process.env;
  const notify = openServiceNotify({ socketPath: NOTIFY_SOCKET, watchdogUsec: WATCHDOG_USEC, clock, log });
  notify.ready(`panel on port ${String(port)}`);
  machine.start();
  host.start(stop.signal);
  notify.startWatchdog(createLivenessCheck(server.server, () => answersHealthz(port, node.loopbackAddress)));

  process.once('SIGTERM', () => {
    notify.stop();
    void scheduler.stop();
    recordArchive.stop();
    operations.stop();
    stop.abort();
    live.stop();
    alerts.stop();
    vaults.stop();
    archives.stop();
    prompts.stop();
    machine.stop();
    cache.stop();
    peers.close();
    clock.schedule(STOP_TIMEOUT_MS, () => process.exit(1));
    void server
      .close()
      .then(() => Promise.all([audit.stop(), seals.options.ledger.save()]))
      .then(() => process.exit(0));
  });
}

main().catch(exitOnError);
