/**
 * Call control of one node: calls, queues, seats, emergencies.
 *
 *     node dist/appliance/call-control/main.js --site FILE --node FILE --telephony FILE --routing FILE
 *
 * Invariant: no call waits for the store, the panel or the partner's call control, and none ends because this process
 * does: the engine keeps its dialogs, the relay its media (docs/continuity.md).
 */
import { readFile } from 'node:fs/promises';
import process from 'node:process';
import { RealClock, type Clock } from '../../cluster/base/clock.js';
import { SteadyClock } from '../../cluster/base/steady-clock.js';
import { describeErrorChain, isOperatingError } from '../../cluster/base/errors.js';
import { createIdSource } from '../../cluster/base/ids.js';
import { callRpc, serveRpc } from '../../cluster/base/local-rpc.js';
import { openLog, type Log } from '../../cluster/base/log.js';
import { systemRng, type Rng } from '../../cluster/base/rng.js';
import { openServiceNotify } from '../../cluster/base/service-notify.js';
import { RedisLiveFacts } from '../../cluster/live-state/redis-live-records.js';
import type { RelayRecords } from '../../cluster/live-state/relay-records.js';
import { findStanding, isIsland } from '../../cluster/site-role/site-role-monitor.js';
import { dispatchSettingsOf } from '../../firmware-config/derive/dispatch-settings.js';
import { panelFiles } from '../../firmware-config/paths/panel-files.js';
import { readApplianceDocuments, type ApplianceDocuments } from '../../firmware-config/load/read-config.js';
import {
  findPartner,
  relayInterfaceOf,
  relayLoopbackOf,
  serviceAddressesOf,
} from '../../firmware-config/derive/site-nodes.js';
import { standingFile } from '../../firmware-config/paths/site-role-file.js';
import { makeLiveStatePassword } from '../../firmware-config/secrets/telephony-secrets.js';
import { sipEngineFiles } from '../../firmware-config/paths/sip-engine-files.js';
import { adminMethods, type AdminParts } from './api/admin-methods.js';
import { CallControl, type CallControlOptions } from './call-control.js';
import { CallRecords } from './cdr/cdr-writer.js';
import { EngineWatch } from './replication/dialog-sync-monitor.js';
import { openRecords, type OpenedRecords, type OpenRecordsOptions } from './cdr/open-cdr-store.js';
import { openPartner } from './replication/open-partner-link.js';
import { openCounters, openPartnerRecords } from './replication/open-srtp-sync.js';
import { openReconciler } from './failover/open-reconciler.js';
import type { Reconciler } from './failover/reconciler.js';
import { OwnGeneration, type Holding, type OwnGenerationOptions } from './replication/address-ownership.js';
import { ToneParty } from './media/tone-party.js';
import { RtpengineMedia } from './media/rtpengine-media.js';
import { checkInWorker } from './config/validate-in-worker.js';
import { openBooks, type Books, type OpenBooksOptions } from './config/open-config.js';
import { StoredCallbacks } from './callbacks/callback-recovery.js';
import { openEnginePort, Takeover } from './failover/takeover.js';
import { closeLeftOver, takeUpPast } from './failover/restart-recovery.js';
import { PromptFiles, type PromptLanguage } from './prompts/prompt-resolver.js';
import { RecordedPrompts } from './prompts/custom-prompts.js';
import { readTrunkSecrets } from './trunks/trunk-secrets.js';
import { SelfTest, type SelfTestOptions } from './diagnostics/self-test.js';
import { DrachtioSignalling } from './signalling/drachtio-signalling.js';

/** Half the time of the watchdog (firmware-config/services/plan-telephony.ts): slow is not dead. */
const ALIVE_MS_MAX = 10_000;
const LOOPBACK = '127.0.0.1';
const SECRET_EVERY_MS = 200;
const ENGINE_STATUS_MS_MAX = 1000;
const LINK_MS_MAX = 2500;
const CLOCK_EVERY_MS = 20;

interface Surroundings {
  readonly clock: Clock;
  readonly log: Log;
}

/** The engine's unit makes it; whichever of the two starts first, this one waits. */
async function readSecret(path: string, clock: Clock, log: Log): Promise<string> {
  for (let isTold = false; ; isTold = true) {
    try {
      return (await readFile(path, 'utf8')).trim();
    } catch (error) {
      if (!isTold) log.warn({ err: error }, 'the SIP engine has not been here yet, waiting for its secret');
      await clock.sleep(SECRET_EVERY_MS);
    }
  }
}

function mediaOf(
  { site: { ports }, own }: ApplianceDocuments,
  { clock, log }: Pick<OpenRecordsOptions, 'clock' | 'log'>,
  copies: RelayRecords | undefined,
  control: () => CallControl,
): RtpengineMedia {
  return new RtpengineMedia({
    url: `ws://${LOOPBACK}:${String(ports.rtpengineHttp)}`,
    dtmfPort: ports.dtmfLog,
    loopback: relayLoopbackOf(own.id),
    interfaceOf: relayInterfaceOf,
    readCopy: async (mediaCallId) => (await copies?.tellHere(mediaCallId)) === true,
    clock,
    log,
    onEvent: (event) => {
      control().onMedia(event);
    },
  });
}

/** Of the product, or of the hospital in their place. */
function promptsOf({ node, telephony }: ApplianceDocuments, recordings: RecordedPrompts): PromptFiles {
  const folder = `${node.paths.wardline}/artefacts/prompts`;
  const languages = (): readonly PromptLanguage[] => telephony.prompts.languageOrder;
  return new PromptFiles(folder, languages, (prompt) => recordings.find(prompt));
}

function openSelfTest({
  control,
  reconciler,
  rng,
  ...parts
}: Pick<SelfTestOptions, 'node' | 'media' | 'facts' | 'clock' | 'log'> & {
  readonly control: CallControl;
  readonly reconciler: Reconciler;
  readonly rng: Rng;
}): SelfTest {
  const startedMs = parts.clock.monotonicMs();
  /** The link to a partner that is there may come up a moment later. */
  const isAlone = (): boolean => {
    const isDue = parts.clock.monotonicMs() - startedMs >= LINK_MS_MAX;
    return !control.hasPartner || (isDue && !control.partner.isUp);
  };
  return new SelfTest({
    ...parts,
    openParty: (hz) => ToneParty.open(LOOPBACK, hz, parts.clock, rng),
    isEngineThere: () => control.isEngineThere,
    hasCopies: () => reconciler.areCopiesTold || isAlone(),
    newMediaCallId: createIdSource({ node: parts.node, clock: parts.clock, rng }),
  });
}

/** Whoever goes by which service addresses this node has is told at each look. */
function watchHolders(
  node: string,
  options: Omit<OwnGenerationOptions, 'onHolder'>,
  told: () => {
    readonly takeover: Takeover;
    readonly control: CallControl;
    readonly stored: StoredCallbacks;
  },
): OwnGeneration {
  const onHolder = (holding: Holding): void => {
    const { takeover, control, stored } = told();
    const { home, holder } = holding;
    takeover.onHolder(holding);
    control.registrar.setHeld(home, holder === node);
    stored.onHolder(home, holder === node);
  };
  return new OwnGeneration({ ...options, onHolder });
}

interface StoredParts {
  readonly control: CallControl;
  readonly takeover: Takeover;
  readonly store: OpenedRecords;
  readonly clock: Clock;
  readonly log: Log;
}

function storedCallbacks({ control, takeover, store, clock, log }: StoredParts): StoredCallbacks {
  return new StoredCallbacks({
    store: store.callbacks,
    oldestUnwrittenMs: () => store.status().backlog.oldestAgeMs,
    settled: () => takeover.settled,
    isKnown: (entryId) => control.knowsPlace(entryId),
    recall: (record) => {
      control.callbacks.recall(record);
    },
    clock,
    log,
  });
}

function standingOf(file: string): Pick<CallControlOptions, 'isIsland' | 'isFenced'> {
  return { isIsland: () => isIsland(file), isFenced: () => findStanding(file) === 'fenced' };
}

function startCalls(control: CallControl, clock: SteadyClock): void {
  control.start();
  followClock(clock, control);
}

/** At once: until then the partner, which knows that the clock was set, reads our times wrongly. */
function followClock(clock: SteadyClock, control: CallControl): void {
  const byMs = clock.follow();
  if (byMs !== 0) control.onClockSet(byMs);
  clock.schedule(CLOCK_EVERY_MS, () => {
    followClock(clock, control);
  });
}

/** To whoever has started this process, and from now on that it is alive: it answers at its socket. */
function announce(socket: string, clock: Clock, log: Log): ReturnType<typeof openServiceNotify> {
  const { NOTIFY_SOCKET, WATCHDOG_USEC } = process.env;
  const notify = openServiceNotify({ socketPath: NOTIFY_SOCKET, watchdogUsec: WATCHDOG_USEC, clock, log });
  notify.ready('takes calls');
  notify.startWatchdog(async () => {
    await callRpc({ path: socket, method: 'status', deadlineMs: ALIVE_MS_MAX, clock });
    return true;
  });
  return notify;
}

/** From now on it is asked, and counts as ready. */
async function answerOrders(
  node: ApplianceDocuments['node'],
  { clock, log, ...parts }: Omit<AdminParts, 'engine'> & Surroundings,
) {
  const path = sipEngineFiles(node).adminSocket;
  const ask = (): Promise<unknown> =>
    callRpc({ path, method: 'status', deadlineMs: ENGINE_STATUS_MS_MAX, clock });
  const engine = new EngineWatch({ ask, clock });
  engine.start();
  const socket = `${node.paths.run}/calls/admin.sock`;
  const admin = await serveRpc(socket, adminMethods({ ...parts, engine }), 0o660);
  return { admin, engine, notify: announce(socket, clock, log) };
}

/** What outlives this machine: records of calls, the rules by which they are routed, and the people who take them. */
async function openDurable(
  { site, node, own, telephony, routing }: ApplianceDocuments,
  { clock, rng, log }: Pick<OpenRecordsOptions, 'clock' | 'rng' | 'log'>,
  onChange: OpenBooksOptions['onChange'],
): Promise<{ readonly store: OpenedRecords; readonly books: Books }> {
  const folder = `${node.paths.data}/calls`;
  const others = site.nodes.filter(({ id }) => id !== own.id).map(({ address }) => address);
  const store = await openRecords({
    node: own.id,
    folder,
    clock,
    rng,
    log,
    storeHosts: [own.address, ...others],
    storePort: site.ports.rqliteHttp,
    isStoreClosed: () => isIsland(standingFile(node)),
  });
  const given = { telephony, routing };
  const { documents, past } = store;
  const books = await openBooks({
    given,
    site,
    folder,
    documents,
    past,
    onChange,
    clock,
    log,
    check: checkInWorker,
  });
  return { store, books };
}

/** @param close what has to be written before anything stops: the next process is not to go on with what the end of this one breaks */
function stopOnSignal(parts: readonly ({ stop(): void } | undefined)[], close: () => Promise<unknown>): void {
  process.once('SIGTERM', () => {
    const closed = close();
    for (const part of parts) part?.stop();
    void closed.then(() => process.exit(0));
  });
}

async function main(): Promise<void> {
  const documents = await readApplianceDocuments(process.argv.slice(2));
  const { site, node, own } = documents;
  const [clock, rng] = [new SteadyClock(new RealClock()), systemRng()];
  const log = openLog({ name: 'calls', node: own.id, level: node.logLevel });
  const secret = await readSecret(sipEngineFiles(node).controlSecret, clock, log);
  const secrets = await readTrunkSecrets(documents.telephony, log);
  const access = { password: makeLiveStatePassword(documents.telephony) };
  const nextId = createIdSource({ node: own.id, clock, rng });
  const generation = watchHolders(own.id, { port: site.ports.redisOwn, access, clock, log }, () => ({
    takeover,
    control,
    stored,
  }));
  const { store, books } = await openDurable(documents, { clock, rng, log }, (...now) => {
    control.setRouting(now[0], dispatchSettingsOf(now[1], now[0]));
    control.seats.setPeople(now[1]);
  });
  const [telephony, { document: routing }] = [books.telephony, books.routing.status()];
  const records = new CallRecords({
    records: store.records,
    nextId,
    generation: () => generation.current,
    callTakerOf: (seatId) => control.seats.callTakerOf(seatId),
  });
  const facts = new RedisLiveFacts({ host: LOOPBACK, port: site.ports.redisOwn, access, clock, log });
  const copies = openPartnerRecords(site, own.id, { access, clock, log });
  const media = mediaOf(documents, { clock, log }, copies, () => control);
  const signalling = new DrachtioSignalling({ host: LOOPBACK, port: site.ports.control, secret, clock, log });
  const partner = openPartner({ site, own, telephony, generation, clock, log }, () => control.partner);
  const recordings = await RecordedPrompts.start({ files: panelFiles(node), clock, log });
  const control: CallControl = new CallControl({
    ...(partner === undefined ? {} : { partner }),
    node: own.id,
    isStandby: own.place === 'dr',
    telephony,
    routing,
    ports: site.ports,
    media,
    signalling,
    clock,
    rng,
    log,
    observer: records,
    facts,
    nextCallId: nextId,
    dispatch: dispatchSettingsOf(telephony, routing),
    serviceAddresses: serviceAddressesOf(site, own.id),
    prompts: promptsOf({ ...documents, telephony }, recordings),
    credentialsOf: (id) => secrets.get(id),
    onCopies: (told) => void reconciler.onPartner(told),
    ...standingOf(standingFile(node)),
    openToneParty: (hz) => ToneParty.open(own.address, hz, clock, rng),
  });
  await media.start();
  startCalls(control, clock);
  await Promise.all([facts.open(), generation.open()]);
  const { past, adopted } = await takeUpPast({
    node: own.id,
    facts,
    control,
    signalling,
    partner,
    clock,
    log,
    holdings: () => generation.read(),
  });
  const counters = openCounters({ site, node: own.id, access, control, media, partner: copies, clock, log });
  const takeover = new Takeover({
    node: own.id,
    control,
    signalling,
    media,
    facts,
    partnerFacts: partner?.facts,
    before: adopted,
    engine: openEnginePort(sipEngineFiles(node).adminSocket, clock),
    clock,
    journal: store.records,
    partner: findPartner(site, own.id)?.id,
    counters,
    log,
    onTaken: () => void reconciler.shed(),
  });
  const stored = storedCallbacks({ control, takeover, store, clock, log });
  const reconciler = openReconciler({
    site,
    node: own.id,
    access,
    control,
    media,
    signalling,
    takeover,
    clock,
    log,
  });
  const selfTest = openSelfTest({ node: own.id, control, reconciler, media, facts, clock, rng, log });
  // Whose an address is now counts for the calls of before: they have to be known.
  void Promise.all([past, takeover.restore()]).then(() => {
    generation.start();
  });
  for (const part of [books, reconciler, counters, selfTest]) void part.start();
  void closeLeftOver({ past, adopted, control, takeover, facts, records: store.records, clock });

  const { admin, engine, notify } = await answerOrders(node, {
    control,
    media,
    store,
    facts,
    books,
    reconciler,
    takeover,
    clock,
    log,
  });

  const calls = [selfTest, stored, control, signalling, media, generation, partner];
  stopOnSignal([notify, engine, books, reconciler, counters, recordings, ...calls], () =>
    Promise.all([facts.close(), admin.close(), store.stop()]),
  );
}

main().catch((error: unknown) => {
  const action = isOperatingError(error) ? `\n${error.action}` : '';
  process.stderr.write(`${describeErrorChain(error)}${action}\n`);
  process.exit(1);
});
