/**
 * Entry point of a node's call control: calls, queues, seats and emergencies.
 *
 *     node dist/appliance/call-control/main.js --site FILE --node FILE --telephony FILE --routing FILE
 *
 * Invariant: no call waits for the store, the panel or the partner's call control, and no call ends because this
 * process does. The SIP engine keeps the dialogs and rtpengine keeps the media (docs/developer/continuity.md).
 */
import '#cluster/base/start-progress-first.js';
import { readFile } from 'node:fs/promises';
import process from 'node:process';
import { RealClock, type Clock } from '#cluster/base/clock.js';
import { every } from '#cluster/base/every.js';
import { exitOnError } from '#cluster/base/exit-on-error.js';
import { SteadyClock } from '#cluster/base/steady-clock.js';
import { createIdSource } from '#cluster/base/ids.js';
import { serveRpc } from '#cluster/base/local-rpc.js';
import { openLog, type Log } from '#cluster/base/log.js';
import { systemRng, type Rng } from '#cluster/base/rng.js';
import { openServiceNotify } from '#cluster/base/service-notify.js';
import { DEMO_PHONE_FLAG } from '#cluster/contracts/demo-phone.js';
import type { CallControlContract } from '#cluster/contracts/call-control.js';
import { socketClient } from '#cluster/base/contract.js';
import type { SipEngineContract } from '#cluster/contracts/sip-engine.js';
import { JobRunner, type Changes } from '#cluster/jobs/job.js';
import { RedisLiveRecords } from '#cluster/live-state/redis-live-records.js';
import type { RelayRecords } from '#cluster/live-state/relay-records.js';
import {
  findSiteRole,
  isDrServing,
  isIsolated,
  isStoreClosed,
} from '#cluster/site-role/site-role-monitor.js';
import { ApprovedExamples } from '#cluster/store/approved-examples.js';
import { ChangeFeed } from '#cluster/store/changes.js';
import { dispatchSettingsOf } from '#firmware-config/derive/dispatch-settings.js';
import { isMediaRetired } from '#firmware-config/derive/devices.js';
import { createAdmissionRule, createPinningRule } from '#firmware-config/derive/media-networks.js';
import { dataPath } from '#firmware-config/paths/data-folders.js';
import { sipPeersOf } from '#firmware-config/render/sip-engine-json.js';
import { VALUE_DEADLINE_MS, type VoiceContract } from '#cluster/contracts/models.js';
import { businessFiles } from '#firmware-config/paths/business-files.js';
import { mixerSocket } from '#firmware-config/paths/mixer-files.js';
import { panelFiles } from '#firmware-config/paths/panel-files.js';
import {
  readApplianceConfigs,
  readSharedSecret,
  type ApplianceConfigs,
} from '#firmware-config/load/read-config.js';
import {
  findPartner,
  relayInterfaceOf,
  relayLoopbackOf,
  serviceAddressesOf,
  sipEndpointsOf,
} from '#firmware-config/derive/site-nodes.js';
import { openStore } from '#cluster/store/open-store.js';
import { dataKeyFile, storeLogin, storeMemberFile } from '#firmware-config/paths/store-files.js';
import { siteRoleFile } from '#firmware-config/paths/site-role-file.js';
import { makeLiveStatePassword } from '#firmware-config/secrets/telephony-secrets.js';
import { sipEngineFiles } from '#firmware-config/paths/sip-engine-files.js';
import { adminMethods, type AdminParts } from './api/admin-methods.js';
import { RingSignal } from './api/ring-signal.js';
import { composeCallControl, type CallControlParts } from './compose.js';
import type { CallControlOptions } from './wiring/parts.js';
import { openMixer } from './conference/open-mixer.js';
import { CdrWriter } from './cdr/cdr-writer.js';
import { DialogSyncMonitor } from './replication/dialog-sync-monitor.js';
import { openRecords, type OpenedRecords, type OpenRecordsOptions } from './cdr/open-cdr-store.js';
import { openPartner } from './replication/open-partner-link.js';
import { openSrtpSync, openPartnerRecords } from './replication/open-srtp-sync.js';
import { openRecorder } from './recording/open-recorder.js';
import { openSpeech } from './speech/open-speech.js';
import { openReconciler } from './failover/open-reconciler.js';
import { openSiteRecovery, openWarmLogins } from './failover/open-site-recovery.js';
import type { Reconciler } from './failover/reconciler.js';
import {
  AddressOwnership,
  type Holding,
  type AddressOwnershipOptions,
} from './replication/address-ownership.js';
import { SELF_SERVICE_DEADLINE_MS } from './ivr/self-service.js';
import { DIALER_DEADLINE_MS } from './dialer/dialer.js';
import { ToneParty } from './media/tone-party.js';
import { RtpengineMedia } from './media/rtpengine-media.js';
import { checkInWorker } from './config/validate-in-worker.js';
import { openConfig, type RuntimeConfig, type OpenConfigOptions } from './config/open-config.js';
import { EnginePeers } from './config/engine-peers.js';
import { QualificationFollower } from './config/qualification-follower.js';
import { SignedFile } from './config/signed-file.js';
import { StoredCallbacks } from './callbacks/callback-recovery.js';
import { openEnginePort, Takeover } from './failover/takeover.js';
import { closeLeftOver, recoverAfterRestart } from './failover/restart-recovery.js';
import { PromptResolver, type PromptLanguage, type SpeakValues } from './prompts/prompt-resolver.js';
import type { Readings } from '#cluster/rules/triage/model/read-tokens.js';
import { Voice } from '#cluster/rules/speech/voice.js';
import { CustomPrompts } from './prompts/custom-prompts.js';
import { NaturalValues } from './prompts/natural-values.js';
import { TrunkGuard, type TrunkGuardOptions } from './diagnostics/trunk-guard.js';
import { readTrunkPasswords, TrunkSecrets } from './trunks/trunk-secrets.js';
import { LineTest } from './diagnostics/line-test.js';
import { RejectedMediaMonitor } from './diagnostics/rejected-media.js';
import { SelfTest, type SelfTestOptions } from './diagnostics/self-test.js';
import { SipTraces } from './diagnostics/sip-traces.js';
import { DrachtioSignalling } from './signalling/drachtio-signalling.js';
import { PhoneMonitor, type PhoneMonitorOptions } from './agents/phone-monitor.js';
import { RefusedCalls } from './agents/refused-calls.js';
import { EngineRejections } from './inbound/engine-rejections.js';
import { RiskLists } from './risk/risk-lists.js';
import { RiskSync } from './risk/risk-sync.js';
import { DataKey } from '#cluster/store/data-key.js';

/** Late enough not to delay the adoption of calls. */
const TRIAGE_WARM_UP_MS = 5000;
/**
 * Half the watchdog interval (firmware-config/services/plan-telephony.ts), so that a slow process is not treated as
 * dead.
 */
const LIVENESS_TIMEOUT_MS = 10_000;
const LOOPBACK = '127.0.0.1';
const SECRET_RETRY_MS = 200;
const ENGINE_STATUS_TIMEOUT_MS = 1000;
const ENGINE_PEERS_TIMEOUT_MS = 3000;
const LINK_TIMEOUT_MS = 2500;
const CLOCK_POLL_INTERVAL_MS = 250;

interface ProcessContext {
  readonly clock: Clock;
  readonly log: Log;
}

/** Reads the engine's secret. The engine's unit creates the file, so this waits if call control started first. */
async function readSecret(path: string, clock: Clock, log: Log): Promise<string> {
  for (let hasLogged = false; ; hasLogged = true) {
    try {
      return (await readFile(path, 'utf8')).trim();
    } catch (error) {
      if (!hasLogged) log.warn({ err: error }, 'waiting for the SIP engine to create its secret file');
      await clock.sleep(SECRET_RETRY_MS);
    }
  }
}

function mediaOf(
  { site, own }: ApplianceConfigs,
  { isPinned, clock, log }: ProcessContext & { readonly isPinned: (sdpAddress: string) => boolean },
  replicas: RelayRecords | undefined,
  control: () => CallControlParts,
): RtpengineMedia {
  return new RtpengineMedia({
    url: `ws://${LOOPBACK}:${String(site.ports.rtpengineHttp)}`,
    dtmfPort: site.ports.dtmfLog,
    isPinned,
    loopback: relayLoopbackOf(own.id),
    loopbackOf: relayLoopbackOf,
    interfaceOf: relayInterfaceOf,
    readReplica: async (mediaCallId) => (await replicas?.notifyLocal(mediaCallId)) === true,
    clock,
    log,
    onEvent: (event) => {
      control().legs.onMedia(event);
    },
  });
}

/** Loads the voice and creates the prompt resolver. The hospital's custom recordings override the built-in prompts. */
async function promptsOf(
  { site, node, telephony }: ApplianceConfigs,
  recordings: CustomPrompts,
  clock: Clock,
  log: Log,
): Promise<{ readonly prompts: PromptResolver; readonly readings: Readings }> {
  const folder = `${node.paths.wardline}/artefacts/prompts`;
  const languages = (): readonly PromptLanguage[] => telephony.prompts.languageOrder;
  const voice = await Voice.load(folder).catch((error: unknown) => {
    log.error(
      { err: error },
      'failed to load the voice; IVR steps that speak a value send the caller to an agent, and phrases match no homophones',
    );
  });
  const path = businessFiles(node).callsSocket;
  const business = socketClient<VoiceContract>({ path, deadlineMs: 2 * VALUE_DEADLINE_MS, clock });
  const natural = new NaturalValues({ business, timeZone: site.timeZone, clock });
  natural.start();
  const speakValues: SpeakValues = (values, language) => {
    if (voice === undefined) throw new Error('the voice is not loaded');
    return natural.speak(values, language, (missing) => voice.speakValues(missing, language));
  };
  return {
    prompts: new PromptResolver(folder, languages, (prompt) => recordings.find(prompt), speakValues),
    readings: (character) => voice?.findReading(character),
  };
}

function openSelfTest({
  control,
  reconciler,
  rng,
  ...parts
}: Pick<SelfTestOptions, 'node' | 'media' | 'liveRecords' | 'clock' | 'log'> & {
  readonly control: CallControlParts;
  readonly reconciler: Reconciler;
  readonly rng: Rng;
}): SelfTest {
  const startedMs = parts.clock.monotonicMs();
  /** Whether there is no partner to wait for. The link to a running partner may take a moment to come up. */
  const isAlone = (): boolean => {
    const isDue = parts.clock.monotonicMs() - startedMs >= LINK_TIMEOUT_MS;
    return !control.hasPartner || (isDue && !control.partner.isUp);
  };
  return new SelfTest({
    ...parts,
    openParty: (hz) => ToneParty.open(LOOPBACK, hz, parts.clock, rng),
    isEngineConnected: () => control.engine.isConnected,
    hasReplicas: () => reconciler.areReplicasReported || isAlone(),
    newMediaCallId: createIdSource({ node: parts.node, clock: parts.clock, rng }),
  });
}

/** Notifies the components that depend on which service addresses this node holds. */
function watchHolders(
  node: string,
  options: Omit<AddressOwnershipOptions, 'onHolder'>,
  listeners: () => {
    readonly takeover: Takeover;
    readonly control: CallControlParts;
    readonly stored: StoredCallbacks;
  },
): AddressOwnership {
  const onHolder = (holding: Holding): void => {
    const { takeover, control, stored } = listeners();
    const { homeNodeId, holder } = holding;
    takeover.onHolder(holding);
    control.registrar.setHeld(homeNodeId, holder === node);
    stored.onHolder(homeNodeId, holder === node);
  };
  return new AddressOwnership({ ...options, onHolder });
}

interface StoredParts {
  readonly control: CallControlParts;
  readonly takeover: Takeover;
  readonly store: OpenedRecords;
  readonly clock: Clock;
  readonly log: Log;
}

function storedCallbacks(
  { node }: ApplianceConfigs,
  { control, takeover, store, clock, log }: StoredParts,
): StoredCallbacks {
  return new StoredCallbacks({
    store: store.callbacks,
    callbacks: control.callbacks,
    siteRole: () => findSiteRole(siteRoleFile(node)) ?? 'full',
    oldestUnwrittenMs: () => store.status().backlog.oldestAgeMs,
    settled: () => takeover.settled,
    isKnown: (entryId) => control.callbackCalls.hasQueueEntry(entryId),
    clock,
    log,
  });
}

function openPhoneMonitor(
  node: ApplianceConfigs['node'],
  parts: Omit<PhoneMonitorOptions, 'connectedContacts'>,
): PhoneMonitor {
  const path = sipEngineFiles(node).adminSocket;
  const request = socketClient<SipEngineContract>({
    path,
    deadlineMs: ENGINE_STATUS_TIMEOUT_MS,
    clock: parts.clock,
  });
  return new PhoneMonitor({ ...parts, connectedContacts: () => request('connectedContacts') });
}

function siteRoleChecks({
  node,
  own,
}: ApplianceConfigs): Pick<CallControlOptions, 'isDrSite' | 'isStandby' | 'isIsolated' | 'isFenced'> {
  const file = siteRoleFile(node);
  const isDrSite = own.location === 'dr';
  return {
    isDrSite,
    isStandby: () => isDrSite && !isDrServing(file),
    isIsolated: () => isIsolated(file),
    isFenced: () => findSiteRole(file) === 'fenced',
  };
}

function openTrunkGuard(
  configs: ApplianceConfigs,
  control: CallControlParts,
  parts: Omit<TrunkGuardOptions, 'control' | 'isServing' | 'isTester'>,
): TrunkGuard {
  const { site, own } = configs;
  const { isStandby, isFenced } = siteRoleChecks(configs);
  const [first = own.id] = [...serviceAddressesOf(site, own.id).keys()].toSorted();
  return new TrunkGuard({
    ...parts,
    control,
    isServing: () =>
      control.seats.isHolder(own.id) && control.engine.isConnected && !isStandby() && !isFenced(),
    isTester: () => control.seats.isHolder(first),
  });
}

function startCalls(control: CallControlParts, clock: SteadyClock): void {
  control.start();
  followClock(clock, control);
}

/** Applies clock steps promptly. Until then the partner, which has seen the step, would misinterpret our timestamps. */
function followClock(clock: SteadyClock, control: CallControlParts): void {
  every(CLOCK_POLL_INTERVAL_MS, { clock, startsNow: true }, () => {
    const byMs = clock.follow();
    if (byMs !== 0) control.onClockSet(byMs);
  });
}

/** Reports readiness to the service manager and starts the watchdog, which checks that the admin socket responds. */
function notifyReady(socket: string, clock: Clock, log: Log): ReturnType<typeof openServiceNotify> {
  const { NOTIFY_SOCKET, WATCHDOG_USEC } = process.env;
  const notify = openServiceNotify({ socketPath: NOTIFY_SOCKET, watchdogUsec: WATCHDOG_USEC, clock, log });
  notify.ready('accepting calls');
  const self = socketClient<CallControlContract>({ path: socket, deadlineMs: LIVENESS_TIMEOUT_MS, clock });
  notify.startWatchdog(async () => {
    await self('status');
    return true;
  });
  return notify;
}

/** Opens the admin socket and reports the process as ready. */
async function serveAdminSocket(
  node: ApplianceConfigs['node'],
  { clock, log, ...parts }: Omit<AdminParts, 'engine' | 'askEngine' | 'rings' | 'nodeId'> & ProcessContext,
) {
  const path = sipEngineFiles(node).adminSocket;
  const request = socketClient<SipEngineContract>({
    path,
    deadlineMs: ENGINE_STATUS_TIMEOUT_MS,
    clock,
    pool: new Map(),
  });
  const engine = new DialogSyncMonitor({ ask: () => request('status'), clock });
  engine.start();
  const socket = `${node.paths.run}/calls/admin.sock`;
  const rings = new RingSignal(parts.control.events, clock);
  const admin = await serveRpc(
    socket,
    adminMethods({ ...parts, engine, askEngine: request, rings, nodeId: node.nodeId, clock }),
    0o660,
  );
  return { admin, engine, notify: notifyReady(socket, clock, log) };
}

/** Opens the durable data: CDRs and the configuration that changes at run time. */
async function openDurable(
  { site, node, own, telephony, routing }: ApplianceConfigs,
  { clock, rng, log }: Pick<OpenRecordsOptions, 'clock' | 'rng' | 'log'>,
  onChange: OpenConfigOptions['onChange'],
): Promise<{
  readonly store: OpenedRecords;
  readonly runtimeConfig: RuntimeConfig;
  readonly riskLists: RiskLists;
  readonly triageExamples: ApprovedExamples;
  readonly changes: Changes;
  readonly dataKey: DataKey;
}> {
  const folder = dataPath(node.paths, 'calls');
  const dataKey = await DataKey.read(dataKeyFile(node, 'calls'));
  if (!dataKey.isLoaded)
    log.error(
      { problem: dataKey.problem },
      'cannot load the site data key; numbers are stored in clear until a panel encrypts them',
    );
  const database = openStore(own, {
    site,
    login: storeLogin(node, 'calls'),
    memberFile: storeMemberFile(node),
    isClosed: () => isStoreClosed(siteRoleFile(node)),
    clock,
  });
  const changes = new ChangeFeed(database).start(clock);
  dataKey.follow(database, changes, { clock, log });
  const store = await openRecords({
    siteNodeIds: site.nodes.map(({ id }) => id),
    dataKey,
    node: own.id,
    folder,
    clock,
    rng,
    log,
    store: database,
  });
  const given = { telephony: await readTrunkPasswords(telephony, log), routing };
  const { configVersions, past } = store;
  const runtimeConfig = await openConfig({
    given,
    site,
    folder,
    configVersions,
    dataKey,
    past,
    onChange,
    clock,
    log,
    check: checkInWorker,
  });
  const triageExamples = new ApprovedExamples(store.tables, dataKey);
  void new JobRunner({ clock, log }, triageExamples.job).follow(changes);
  return {
    store,
    dataKey,
    changes,
    runtimeConfig,
    triageExamples,
    riskLists: new RiskLists(store.tables, dataKey),
  };
}

async function openQualifications(
  { node }: ApplianceConfigs,
  { control, store, clock, log }: Omit<StoredParts, 'takeover'>,
): Promise<QualificationFollower> {
  const folder = dataPath(node.paths, 'calls');
  const follower = new QualificationFollower({
    store: store.tables,
    file: await SignedFile.open(`${folder}/accepted-qualifications.json`, `${folder}/accepted-key.pem`),
    onPoll: control.eligibility.update.bind(control.eligibility),
    clock,
    log,
  });
  await follower.open();
  return follower;
}

function openRiskSync(
  configs: ApplianceConfigs,
  lists: RiskLists,
  store: OpenedRecords,
  context: ProcessContext,
): RiskSync {
  const { isStandby, isFenced } = siteRoleChecks(configs);
  const path = sipEngineFiles(configs.node).adminSocket;
  return new RiskSync({
    ...context,
    node: configs.own.id,
    lists,
    engine: socketClient<SipEngineContract>({
      path,
      deadlineMs: ENGINE_STATUS_TIMEOUT_MS,
      clock: context.clock,
    }),
    store: store.tables,
    isServing: () => !isStandby() && !isFenced(),
  });
}

function openEnginePeers(
  { site, node }: ApplianceConfigs,
  { telephony, routing }: RuntimeConfig,
  { clock, log }: ProcessContext,
  later: () => Pick<CallControlParts, 'registrar'>,
): EnginePeers {
  const path = sipEngineFiles(node).adminSocket;
  return new EnginePeers({
    peers: () =>
      sipPeersOf(site, node, { telephony, routing: routing.accepted.config }, (trunkId) =>
        later().registrar.findServiceRoute(trunkId),
      ),
    engine: socketClient<SipEngineContract>({ path, deadlineMs: ENGINE_PEERS_TIMEOUT_MS, clock }),
    clock,
    log,
  });
}

/**
 * Stops the process on SIGTERM.
 * @param close Flushes state before anything is stopped, so that the next process does not resume from state that the
 *   shutdown has damaged.
 */
function stopOnSignal(parts: readonly ({ stop(): void } | undefined)[], close: () => Promise<unknown>): void {
  process.once('SIGTERM', () => {
    const closed = close();
    for (const part of parts) part?.stop();
    void closed.then(() => process.exit(0));
  });
}

async function main(): Promise<void> {
  const args = process.argv.slice(2);
  const configs = await readApplianceConfigs(args.filter((arg) => arg !== DEMO_PHONE_FLAG));
  const { site, node, own } = configs;
  const [clock, rng] = [new SteadyClock(new RealClock()), systemRng()];
  const startedMs = clock.monotonicMs();
  const log = openLog({ name: 'calls', node: own.id, level: node.logLevel });
  const secret = await readSecret(sipEngineFiles(node).controlSecret, clock, log);
  const secrets = new TrunkSecrets();
  const access = { password: makeLiveStatePassword(configs.telephony) };
  const nextId = createIdSource({ node: own.id, clock, rng });
  const generation = watchHolders(own.id, { port: site.ports.redisOwn, access, clock, log }, () => ({
    takeover,
    control,
    stored,
  }));
  const { store, dataKey, changes, runtimeConfig, riskLists, triageExamples } = await openDurable(
    configs,
    { clock, rng, log },
    (...now) => {
      control.setRouting(now[0], dispatchSettingsOf(now[1], now[0]));
      secrets.setTrunks(now[1].trunks);
      pinningRule = createPinningRule(site, now[1]);
      trunkGuard.onChange(now[1]);
      control.onTelephonyChanged();
      enginePeers.start();
    },
  );
  const [telephony, { config: routing }] = [runtimeConfig.telephony, runtimeConfig.routing.status()];
  secrets.setTrunks(telephony.trunks);
  let pinningRule = createPinningRule(site, telephony);
  const isPinned = (sdpAddress: string): boolean => pinningRule(sdpAddress);
  const enginePeers = openEnginePeers(configs, runtimeConfig, { clock, log }, () => control);
  const records = new CdrWriter({
    usesTls: (legId) => signalling.usesTls(legId),
    records: store.records,
    nextId,
    generation: () => generation.current,
    agentOf: (seatId) => control.seats.agentOf(seatId),
  });
  const liveRecords = new RedisLiveRecords({ host: LOOPBACK, port: site.ports.redisOwn, access, clock, log });
  const replicas = openPartnerRecords(site, own.id, { access, clock, log });
  const media = mediaOf(configs, { isPinned, clock, log }, replicas, () => control);
  const pollEngine = socketClient<SipEngineContract>({
    path: sipEngineFiles(node).adminSocket,
    deadlineMs: ENGINE_STATUS_TIMEOUT_MS,
    clock,
    pool: new Map(),
  });
  const traces: SipTraces = new SipTraces({
    node: own.id,
    engine: pollEngine,
    hasLeg: (legId) => signalling.hasLeg(legId),
    store: store.tables,
    dataKey,
    nextId,
    clock,
    log,
  });
  const signalling = new DrachtioSignalling({
    host: LOOPBACK,
    port: site.ports.control,
    secret,
    onSipCallId: traces.onLeg.bind(traces),
    clock,
    log,
  });
  const partner = openPartner({ site, own, telephony, generation, clock, log }, () => control.partner);
  const recordings = await CustomPrompts.start({ files: panelFiles(node), clock, log });
  const { prompts, readings } = await promptsOf({ ...configs, telephony }, recordings, clock, log);
  const warmLogins = await openWarmLogins(configs, { store: store.recovery, changes, clock, log });
  const control: CallControlParts = composeCallControl({
    ...(partner === undefined ? {} : { partner }),
    node: own.id,
    telephony,
    routing,
    ports: site.ports,
    media,
    signalling,
    clock,
    rng,
    log,
    riskLists,
    observer: records,
    onLogin: (login) => {
      store.records.login(login);
      warmLogins.merge([login]);
    },
    onAudit: store.records.audit.bind(store.records),
    onEmergency: store.emergencies.put.bind(store.emergencies),
    onAgentState: store.records.agentState.bind(store.records),
    liveRecords,
    nextCallId: nextId,
    dispatch: dispatchSettingsOf(telephony, routing),
    serviceAddresses: serviceAddressesOf(site, own.id),
    nodeEndpoints: sipEndpointsOf(site),
    prompts,
    readings,
    triageExamples,
    mixer: openMixer(mixerSocket(node), site.ports.mixerRtp, clock),
    flows: runtimeConfig.flows,
    selfService: socketClient({
      path: businessFiles(node).callsSocket,
      deadlineMs: SELF_SERVICE_DEADLINE_MS,
      clock,
    }),
    business: socketClient({ path: businessFiles(node).callsSocket, deadlineMs: DIALER_DEADLINE_MS, clock }),
    recorder: openRecorder(configs, clock),
    speech: openSpeech(configs, clock),
    hasDemoPhone: args.includes(DEMO_PHONE_FLAG),
    credentialsOf: (id) => secrets.find(id),
    onServiceRouteChanged: enginePeers.start.bind(enginePeers),
    onReplicas: (listeners) => void reconciler.onPartner(listeners),
    ...siteRoleChecks(configs),
    isMediaRetired: (address) => isMediaRetired(site, runtimeConfig.devices.accepted.config, address),
    openToneParty: (hz) =>
      ToneParty.open(
        own.address,
        hz,
        clock,
        rng,
        own.publicAddress === undefined ? undefined : own.serviceAddress,
      ),
  });
  control.events.on('stateChanged', ({ call }) => {
    traces.onState(call);
  });
  traces.start();
  const { devices } = runtimeConfig;
  const trunkGuard: TrunkGuard = openTrunkGuard(configs, control, {
    telephony,
    devices,
    signalling,
    clock,
    log,
  });
  const qualifications = await openQualifications(configs, { control, store, clock, log });
  qualifications.start(changes);
  await media.start();
  startCalls(control, clock);
  await Promise.all([liveRecords.open(), generation.open()]);
  const { past, adopted } = await recoverAfterRestart({
    node: own.id,
    liveRecords,
    control,
    signalling,
    partner,
    clock,
    log,
    holdings: () => generation.read(),
  });
  const counters = openSrtpSync({
    site,
    node: own.id,
    access,
    control,
    media,
    partner: replicas,
    clock,
    log,
  });
  const takeover = new Takeover({
    node: own.id,
    control,
    signalling,
    media,
    liveRecords,
    partnerRecords: partner?.liveRecords,
    before: adopted,
    engine: openEnginePort(sipEngineFiles(node).adminSocket, clock),
    clock,
    journal: store.records,
    partner: findPartner(site, own.id)?.id,
    counters,
    log,
    onTaken: () => void reconciler.shed(),
  });
  const stored = storedCallbacks(configs, { control, takeover, store, clock, log });
  const reconciler = openReconciler({
    site,
    node: own.id,
    access,
    control,
    media,
    counters,
    signalling,
    takeover,
    clock,
    log,
  });
  const selfTest = openSelfTest({ node: own.id, control, reconciler, media, liveRecords, clock, rng, log });
  const siteRecovery = openSiteRecovery(configs, {
    control,
    store,
    past,
    listWarmLogins: () => warmLogins.list(),
    ownership: generation,
    partnerRecords: partner?.liveRecords,
    settled: () => Promise.all([adopted, takeover.settled]),
    startedMs,
    clock,
    log,
  });
  // The previous process's calls must be loaded before changes of address ownership are applied to them.
  void Promise.all([past, takeover.restore()]).then(() => {
    generation.start();
    // A node without a partner always holds its address, and no ownership record says so.
    if (partner !== undefined) return;
    control.registrar.setHeld(own.id, true);
    stored.onHolder(own.id, true);
  });
  const phones = openPhoneMonitor(node, {
    seats: control.seats,
    partner: control.partner,
    signalling,
    clock,
    log,
  });
  const risk = openRiskSync(configs, riskLists, store, { clock, log });
  const rejections = new EngineRejections({
    engine: pollEngine,
    inbound: control.inbound,
    nextCallId: (sipCallId) => {
      const callId = nextId();
      traces.follow(callId, sipCallId);
      return callId;
    },
    clock,
    log,
  });
  runtimeConfig.start(changes);
  clock.schedule(TRIAGE_WARM_UP_MS, () => {
    control.triggers.warmUp();
  });
  for (const part of [enginePeers, reconciler, counters, selfTest, siteRecovery, phones, risk, rejections])
    void part.start();
  void closeLeftOver({ past, adopted, control, takeover, liveRecords, records: store.records, clock });

  const rejectedMedia = new RejectedMediaMonitor({
    calls: () => control.calls.states,
    onRejected: control.phoneWatch.setRejected.bind(control.phoneWatch),
    signalling,
    media,
    isPinned,
    clock,
    log,
  });
  const isAdmitted = (address: string): boolean => createAdmissionRule(site, telephony)(address);
  const { admin, engine, notify } = await serveAdminSocket(node, {
    lineTest: new LineTest({ telephony, control, signalling, traces, isAdmitted, nextId, clock }),
    phoneMonitor: phones,
    refusedCalls: new RefusedCalls({ events: control.events, seats: control.seats, clock }),
    selfTest,
    readSharedSecret: () => readSharedSecret(node),
    prompts,
    rejectedMedia,
    control,
    media,
    store,
    liveRecords,
    runtimeConfig,
    enginePeers,
    signalling,
    site,
    reconciler,
    takeover,
    siteRecovery,
    clock,
    log,
  });

  const calls = [
    selfTest,
    siteRecovery,
    warmLogins,
    phones,
    risk,
    rejections,
    traces,
    stored,
    control,
    signalling,
    media,
    generation,
    partner,
  ];
  stopOnSignal(
    [notify, engine, runtimeConfig, qualifications, enginePeers, reconciler, counters, recordings, ...calls],
    () => Promise.all([liveRecords.close(), admin.close(), store.stop()]),
  );
}

main().catch(exitOnError);
