/**
 * The node service of one node: who owns the service addresses, and how the node is (docs/adr/0002).
 *
 *     node dist/cluster/main.js --site <site document> --node <node document>
 *
 * Invariant: its death moves nothing. keepalived keeps what it was told last; a new node service begins from the live
 * state, from what keepalived said meanwhile and from what is on the interface.
 */
import { access, readFile } from 'node:fs/promises';
import { RealClock, type Clock } from './base/clock.js';
import { describeErrorChain, isOperatingError } from './base/errors.js';
import { createIdSource } from './base/ids.js';
import { callRpc, serveRpc, type RpcMethods, type RpcParams } from './base/local-rpc.js';
import { openLog, type Log } from './base/log.js';
import { systemRng } from './base/rng.js';
import { openServiceNotify } from './base/service-notify.js';
import { findPartner, virtualRouterId } from '../firmware-config/derive/site-nodes.js';
import { readDocuments, type Documents } from '../firmware-config/load/read-config.js';
import { liveStateFiles } from '../firmware-config/paths/live-state-files.js';
import { restartFolder } from '../firmware-config/paths/restart-commands.js';
import { standingFile } from '../firmware-config/paths/site-role-file.js';
import { RESTARTABLE } from '../firmware-config/schema/restartable.js';
import { planServices } from '../firmware-config/services/plan-services.js';
import { vrrpFiles, vrrpInstance } from '../firmware-config/paths/vrrp-files.js';
import { clusterErrors } from './errors.js';
import {
  HealthWatch,
  keepalivedProbe,
  listenerProbe,
  PROBE_DEADLINE_MS,
  rqliteProbe,
  rtpengineProbe,
  type DaemonProbe,
} from './health/daemon-probe.js';
import { Fitness } from './health/readiness.js';
import { LastingFailure } from './health/persistent-failure.js';
import { MajorityWatch } from './health/quorum-monitor.js';
import { describeNode, writeNodeReport, type NodeReport } from './health/node-report.js';
import { orderRestart } from './health/restart-command.js';
import { StuckRelay } from './health/stuck-relay.js';
import { KeptCopy } from './live-state/retained-replica.js';
import { RedisConnection, type RedisAccess } from './live-state/redis-connection.js';
import { RedisOwnershipFacts } from './live-state/redis-ownership-records.js';
import { redisOwnProbe, redisPartnerProbe } from './live-state/redis-probe.js';
import { HandOver } from './ownership/hand-over.js';
import { LinuxServiceAddress } from './ownership/linux-service-address.js';
import { Ownership } from './ownership/ownership.js';
import { ensureSoleAddress } from './ownership/sole-address.js';
import { StrandedConnections } from './ownership/stranded-connections.js';
import { VrrpListener } from './ownership/vrrp-listener.js';
import { VrrpNotify } from './ownership/vrrp-notify.js';
import { answerNodes, askDrSite } from './site-role/dr-answer.js';
import { StandingWatch } from './site-role/site-role-monitor.js';
import { RqliteClient } from './store/rqlite-client.js';

const HEALTH_INTERVAL_MS = 1000;
/** Each waits 5 s. */
const RESTART_TRIES = 6;
/** Far below the time in which a node that has died can be back. */
const COPY_INTERVAL_MS = 200;
/** A fifth of what a caller may wait longer when a node dies. */
const STRANDED_INTERVAL_MS = 100;
const ALIVE_MS_MAX = 1000;
/** keepalived's start-up delay counts whole seconds from a moment before its first word. */
const LISTEN_MARGIN_MS = 300;
const LOOPBACK = '127.0.0.1';

interface Parts extends Documents {
  readonly clock: Clock;
  readonly log: Log;
  readonly interface: LinuxServiceAddress;
  /** Of both Redis. */
  readonly password: string;
  readonly access: RedisAccess;
}

/** What a node knows of its service addresses; null for a node that shares none with a partner. */
async function openOwnership(
  parts: Parts,
  fitness: Fitness,
  standing: StandingWatch | undefined,
  majority: MajorityWatch,
): Promise<Ownership | null> {
  const { site, node, own, access, clock, log } = parts;
  const partner = findPartner(site, own.id);
  if (partner === undefined) return null;
  const files = vrrpFiles(node);
  const addresses = [own, partner].map(({ id, serviceAddress }) => ({
    home: id,
    address: serviceAddress ?? '',
    weightFile: files.weight(id),
  }));
  const places = {
    own: { host: LOOPBACK, port: site.ports.redisOwn },
    partner: { host: LOOPBACK, port: site.ports.redisPartner },
    access,
    clock,
    log,
  };
  const facts = new RedisOwnershipFacts(places);
  await facts.open();
  const vrrp = await VrrpNotify.open({
    fifo: files.notifyFifo,
    memory: files.lastStates,
    // Deaf, this process would decide from what was true once; a new one opens the FIFO anew.
    onLost: () => process.exit(1),
    clock,
    log,
  });
  const listenMs = site.vrrp.startupDelaySeconds * 1000 + LISTEN_MARGIN_MS;
  const ownership = await Ownership.start({
    identity: { own: own.id, partner: partner.id },
    addresses,
    facts,
    interface: parts.interface,
    heartbeat: new VrrpListener({
      partnerAddress: partner.address,
      routerIdOf: (home) => virtualRouterId(site, home),
      clock,
    }),
    whyUnfit: () => fitness.why,
    isIsland: () => standing !== undefined && standing.standing !== 'full',
    isCutOff: () => majority.isCutOff,
    isMaster: (home) => vrrp.findState(vrrpInstance(home)) === 'MASTER',
    // In its start-up delay keepalived is BACKUP and takes nothing: an address moved then is nobody's (measured).
    canTake: (home) =>
      vrrp.findState(vrrpInstance(home)) === 'BACKUP' && vrrp.unchangedForMs(vrrpInstance(home)) > listenMs,
    clock,
    log,
  });
  vrrp.onState((instance, state) => {
    log.info({ instance, state }, 'keepalived changed state');
    ownership.look();
  });
  void keepConnectionsKnown(parts, ownership, new RedisOwnershipFacts({ ...places, key: 'connections' }));
  return ownership;
}

async function keepConnectionsKnown(
  parts: Parts,
  ownership: Ownership,
  facts: RedisOwnershipFacts,
): Promise<never> {
  const { own, clock, log } = parts;
  void facts.open();
  const stranded = new StrandedConnections({
    addresses: ownership.status().map(({ address }) => address),
    isHere: (address) => ownership.status().some((one) => one.address === address && one.holder === own.id),
    facts,
    clock,
    log,
    list: () => readFile('/proc/self/net/tcp', 'utf8'),
    probe: (address, connections) => parts.interface.probe(address, connections),
  });
  for (;;) {
    await stranded.look();
    await clock.sleep(STRANDED_INTERVAL_MS);
  }
}

/** @returns undefined: this is the DR site, which the others ask */
async function openStanding(
  { site, node, own, password: siteKey, clock, log }: Parts,
  isPartnerFull: () => boolean,
): Promise<StandingWatch | undefined> {
  const link = { own, port: site.ports.nodeLink, siteKey, clock, log };
  if (own.place === 'dr') {
    // Nobody can promote it yet.
    answerNodes(link, () => 'waiting');
    return undefined;
  }
  const drSite = site.nodes.filter(({ place, role }) => place === 'dr' && role === 'full');
  const watch = new StandingWatch({
    file: standingFile(node),
    hasDrSite: drSite.length > 0,
    isPartnerFull,
    clock,
    log,
    hasReported: () =>
      access(reportFile(node)).then(
        () => true,
        () => false,
      ),
    askDrSite: async () => {
      const answers = await Promise.all(drSite.map(({ address }) => askDrSite(link, address)));
      return answers.find((answer) => answer === 'serving') ?? answers.find((answer) => answer !== undefined);
    },
  });
  await watch.start();
  return watch;
}

function openRedis({ access, clock, log }: Parts, port: number): RedisConnection {
  const place = { host: LOOPBACK, port, access, deadlineMs: PROBE_DEADLINE_MS };
  const connection = new RedisConnection({ ...place, clock, log });
  void connection.open();
  return connection;
}

const NEEDED_FOR_CALLS = ['redis-own', 'rtpengine', 'sip-engine', 'calls'];

/** What speaks against an address here, as long as the daemons are what is looked at. */
function findFault(health: HealthWatch, failure: LastingFailure): string | undefined {
  const down = health.last.find(({ name, state }) => NEEDED_FOR_CALLS.includes(name) && state === 'down');
  if (down !== undefined) return `its ${down.name} does not work`;
  // The partner would have given it away in vain.
  return failure.failing === undefined ? undefined : `its ${failure.failing} has just been away for long`;
}

/** What it looks at is opened after ownership, which is in more of a hurry when a node starts. */
function openFitness(
  parts: Parts,
  failure: LastingFailure,
  health: () => HealthWatch,
  live: () => RedisConnection,
): Fitness {
  const { own, clock } = parts;
  return new Fitness({
    readSelfTest: async () => {
      const text = await live().ask('tell the self-test', (client) => client.hGet('facts/selfTest', own.id));
      return text ?? undefined;
    },
    hasTwin: () => parts.interface.hasTwin(own.address),
    findFault: () => findFault(health(), failure),
    clock,
  });
}

/** @param live this node's own live state */
function openHealthWatch(parts: Parts, live: RedisConnection): HealthWatch {
  const { site, node, own, clock } = parts;
  const store = new RqliteClient({ host: own.address, port: site.ports.rqliteHttp, clock });
  const hasPartner = findPartner(site, own.id) !== undefined;
  const probes: DaemonProbe[] = [
    redisOwnProbe(live),
    rqliteProbe(store),
    rtpengineProbe(site.ports.rtpengineHttp),
    listenerProbe('sip-engine', { host: LOOPBACK, port: site.ports.control }),
    listenerProbe('calls', { path: `${node.paths.run}/calls/admin.sock` }),
    ...(hasPartner ? [redisPartnerProbe(openRedis(parts, site.ports.redisPartner), clock)] : []),
    ...(hasPartner ? [keepalivedProbe(vrrpFiles(node))] : []),
  ];
  return new HealthWatch(probes, clock);
}

/** Nodes without a panel that could say how they are. */
function openVoterWatch({ site, clock }: Parts): HealthWatch {
  const witnesses = site.nodes.filter(({ role }) => role === 'witness');
  const probes = witnesses.map(({ id, address }) => {
    const store = new RqliteClient({ host: address, port: site.ports.rqliteHttp, clock });
    return { ...rqliteProbe(store), name: id };
  });
  return new HealthWatch(probes, clock);
}

function reportFile({ paths }: Documents['node']): string {
  return `${paths.run}/node/status.json`;
}

interface Said {
  readonly health: HealthWatch;
  readonly majority: MajorityWatch;
  readonly voters: HealthWatch;
  readonly ownership: Ownership | null;
  readonly standing: StandingWatch | undefined;
  /** Null as `ownership`. */
  readonly handOver: HandOver | null;
}

function describe(parts: Parts, { health, voters, ownership, standing, handOver }: Said): NodeReport {
  const { own } = parts;
  const sole = own.serviceAddress === undefined ? [] : [own.serviceAddress];
  const known = ownership?.status() ?? [];
  const serviceAddresses =
    ownership === null
      ? sole.map((address) => ({ address, isHeld: parts.interface.has(address) }))
      : known.map(({ address, isMaster, isOnInterface, isPathLost, generation }) => ({
          address,
          isHeld: isMaster && isOnInterface,
          isPathLost,
          generation,
        }));
  const lostPaths = known
    .filter(({ isPathLost }) => isPathLost)
    .map(({ address }) => `heartbeat path lost: the partner holds ${address} and its adverts do not arrive`);
  const alarms = [...(handOver?.alarms ?? []), ...lostPaths];
  const daemons = health.last;
  const sentence = describeNode(daemons, serviceAddresses, alarms);
  return {
    sentence,
    daemons,
    serviceAddresses,
    voters: voters.last.map(({ name, state }) => ({ nodeId: name, isUp: state === 'up' })),
    islandSinceWallMs: standing?.islandSinceWallMs ?? null,
    isFenced: standing?.standing === 'fenced',
  };
}

const FAILURES = {
  notPrepared: 'the partner did not put it on its interface in time',
  notTaken: 'the partner did not become its owner in time',
  lost: 'this node lost it meanwhile',
} as const;

async function move(ownership: Ownership | null, params: RpcParams, id: string): Promise<unknown> {
  const { home } = params;
  if (typeof home !== 'string') {
    throw clusterErrors.NODE_BAD_ORDER({
      field: 'home',
      problem: 'give the node whose address shall be moved',
    });
  }
  if (ownership === null)
    throw clusterErrors.NODE_UNKNOWN_ADDRESS({ home, known: 'none: it has no partner' });
  const how = await ownership.move(home, id);
  if (how !== 'moved') throw clusterErrors.NODE_MOVE_FAILED({ address: `of ${home}`, reason: FAILURES[how] });
  return { moved: home };
}

async function restart({ site, node, clock }: Parts, { service }: RpcParams): Promise<unknown> {
  const planned = planServices(site, node).map(({ name }) => name);
  const services = RESTARTABLE.filter((name) => planned.includes(name));
  await orderRestart(service, { folder: restartFolder(node), services, clock });
  return { restarted: service };
}

async function restartRelay(parts: Parts): Promise<void> {
  const { log } = parts;
  log.error('the media relay has stood still, and its calls are silent: it is started anew');
  for (let triesLeft = RESTART_TRIES; triesLeft > 0; triesLeft -= 1) {
    try {
      await restart(parts, { service: 'rtpengine' });
      return;
    } catch (error) {
      // A node that has just stood still itself takes orders late.
      log.error({ err: error, triesLeft }, 'the media relay was not started anew');
    }
  }
}

/** Every second, for the panel: how the node is. */
async function keepReporting(
  parts: Parts,
  fitness: Fitness,
  failure: LastingFailure,
  said: Said,
): Promise<never> {
  const path = reportFile(parts.node);
  const { clock, log } = parts;
  const relay = new StuckRelay(clock);
  let isFailing = false;
  for (;;) {
    await Promise.all([
      said.health.look(),
      said.voters.look(),
      said.ownership === null ? undefined : fitness.look(),
    ]);
    failure.look(said.health.last);
    said.majority.look(said.health.last);
    said.handOver?.look(failure);
    if (relay.look(said.health.last)) void restartRelay(parts);
    try {
      await writeNodeReport(path, describe(parts, said));
      isFailing = false;
    } catch (error) {
      if (!isFailing) log.warn({ err: error }, 'node report cannot be written, not logged again');
      isFailing = true;
    }
    await clock.sleep(HEALTH_INTERVAL_MS);
  }
}

/** Rule 11: nothing replaces the copy of the partner's live state before its calls go on here. */
async function keepCopy(parts: Parts, ownership: Ownership): Promise<never> {
  const { site, own, clock, log } = parts;
  const kept = new KeptCopy({
    own: openRedis(parts, site.ports.redisOwn),
    copy: openRedis(parts, site.ports.redisPartner),
    password: parts.password,
    clock,
    log,
  });
  for (;;) {
    const held = ownership.status().find(({ home, holder }) => home !== own.id && holder === own.id);
    await kept.look(held).catch((error: unknown) => {
      log.debug({ err: error }, 'live state is away, its copy stays as it is');
    });
    await clock.sleep(COPY_INTERVAL_MS);
  }
}

/** Waits for nothing but the interface: no daemon that hangs keeps the address off it. */
async function keepSoleAddress(parts: Parts, address: string): Promise<never> {
  for (;;) {
    await ensureSoleAddress(address, parts.interface, parts.log);
    await parts.clock.sleep(HEALTH_INTERVAL_MS);
  }
}

async function main(): Promise<void> {
  const documents = await readDocuments(process.argv.slice(2));
  const { node, own } = documents;
  const clock = new RealClock();
  const log = openLog({ name: 'node', node: own.id, level: node.logLevel });
  const password = await readFile(liveStateFiles(node).passwordOfNode, 'utf8');
  const parts: Parts = {
    ...documents,
    clock,
    log,
    password,
    access: { password },
    interface: new LinuxServiceAddress({ interface: node.interface, clock, log }),
  };
  const nextId = createIdSource({ node: own.id, clock, rng: systemRng() });

  const failure = new LastingFailure();
  const fitness = openFitness(
    parts,
    failure,
    () => health,
    () => live,
  );
  const late: { ownership?: Ownership | null } = {};
  // Before the partner hears anything of this node: two that were switched on together must not believe each other.
  const standing = await openStanding(parts, () => late.ownership?.isPartnerFull === true);
  const majority = new MajorityWatch(clock);
  const ownership = await openOwnership(parts, fitness, standing, majority);
  late.ownership = ownership;
  const live = openRedis(parts, documents.site.ports.redisOwn);
  const health = openHealthWatch(parts, live);
  const handOver = ownership === null ? null : new HandOver({ ownership, newMoveId: nextId, log });
  const said = { health, majority, voters: openVoterWatch(parts), ownership, standing, handOver };
  const methods: RpcMethods = {
    confirm: () => {
      standing?.confirm();
      return { confirmed: own.id };
    },
    status: () => ({ ...describe(parts, said), ownership: ownership?.status() ?? [] }),
    move: (params) => move(ownership, params, nextId()),
    restart: (params) => restart(parts, params),
  };
  const socket = `${node.paths.run}/node/admin.sock`;
  const admin = await serveRpc(socket, methods, 0o660);
  void keepReporting(parts, fitness, failure, said);
  if (ownership !== null) void keepCopy(parts, ownership);
  if (ownership === null && own.serviceAddress !== undefined) void keepSoleAddress(parts, own.serviceAddress);

  const { NOTIFY_SOCKET, WATCHDOG_USEC } = process.env;
  const notify = openServiceNotify({ socketPath: NOTIFY_SOCKET, watchdogUsec: WATCHDOG_USEC, clock, log });
  notify.ready('node service decides');
  notify.startWatchdog(async () => {
    await callRpc({ path: socket, method: 'status', deadlineMs: ALIVE_MS_MAX, clock });
    return (ownership?.sinceLookMs ?? 0) < ALIVE_MS_MAX;
  });

  process.once('SIGTERM', () => {
    // The addresses stay where they are: keepalived goes on with what it was told last.
    ownership?.stop();
    standing?.stop();
    notify.stop();
    void admin.close().then(() => process.exit(0));
  });
}

main().catch((error: unknown) => {
  const action = isOperatingError(error) ? `\n${error.action}` : '';
  process.stderr.write(`${describeErrorChain(error)}${action}\n`);
  process.exit(1);
});
