/**
 * The node service: decides who owns the service addresses and reports the node's health (docs/adr/0002).
 *
 *     node dist/appliance/node-service/main.js --site <site config> --node <node config>
 *
 * Invariant: a crash of this process moves no address. keepalived keeps its last weights, and the next process recovers
 * from live state, keepalived's buffered notifications and the addresses on the interface.
 */
import '#cluster/base/start-progress-first.js';
import { readFileSync } from 'node:fs';
import { access, readFile, statfs } from 'node:fs/promises';
import { RealClock, type Clock } from '#cluster/base/clock.js';
import { salvagePorts } from '#cluster/base/epoch-ports.js';
import { every } from '#cluster/base/every.js';
import { exitOnError } from '#cluster/base/exit-on-error.js';
import { createIdSource } from '#cluster/base/ids.js';
import { serveRpc } from '#cluster/base/local-rpc.js';
import { openLog, type Log } from '#cluster/base/log.js';
import { systemRng } from '#cluster/base/rng.js';
import { openServiceNotify } from '#cluster/base/service-notify.js';
import { implement, socketClient, type Handlers } from '#cluster/base/contract.js';
import {
  NODE_SERVICE_CONTRACT,
  type NodeReport,
  type NodeServiceContract,
  type PeerStatus,
} from '#cluster/contracts/node-service.js';
import { findPartner, virtualRouterId } from '#firmware-config/derive/site-nodes.js';
import { readConfigs, type Configs } from '#firmware-config/load/read-config.js';
import { epochFiles } from '#firmware-config/paths/epoch-files.js';
import { storeTopology } from '#firmware-config/services/rqlited-arguments.js';
import { liveStateFiles } from '#firmware-config/paths/live-state-files.js';
import { restartFolder } from '#firmware-config/paths/restart-commands.js';
import { siteRoleFile } from '#firmware-config/paths/site-role-file.js';
import { businessFiles } from '#firmware-config/paths/business-files.js';
import { RESTARTABLE, type RestartableService } from '#firmware-config/schema/restartable.js';
import { planServices } from '#firmware-config/services/plan-services.js';
import { storeLogin } from '#firmware-config/paths/store-files.js';
import { vrrpFiles, vrrpInstance } from '#firmware-config/paths/vrrp-files.js';
import { DrControl } from '#cluster/dr/dr-control.js';
import { EpochFile } from '#cluster/dr/epoch-file.js';
import { EpochKeeper } from '#cluster/dr/epoch-keeper.js';
import { LeaderReturn } from '#cluster/dr/leader-return.js';
import { MemberFiles } from '#cluster/dr/member-files.js';
import { MemberKeeper } from '#cluster/dr/member-keeper.js';
import { StoreControl } from '#cluster/dr/store-control.js';
import { SiteLease } from '#cluster/site-role/site-lease.js';
import { clusterErrors } from '#cluster/errors.js';
import {
  HealthMonitor,
  keepalivedProbe,
  listenerProbe,
  PROBE_DEADLINE_MS,
  rqliteProbe,
  rtpengineProbe,
  type DaemonProbe,
} from '#cluster/health/daemon-probe.js';
import { reportMediaFlows } from '#cluster/health/media-flows.js';
import { Readiness } from '#cluster/health/readiness.js';
import { PersistentFailureDetector } from '#cluster/health/persistent-failure.js';
import { QuorumMonitor } from '#cluster/health/quorum-monitor.js';
import { ReplicaMonitor } from '#cluster/health/replica-monitor.js';
import { describeNode, writeNodeReport } from '#cluster/health/node-report.js';
import { requestRestart } from '#cluster/health/restart-command.js';
import { FollowerStallDetector } from '#cluster/health/follower-stall.js';
import { readDelayCounters, StallCauses } from '#cluster/health/stall-causes.js';
import { RelayStallDetector } from '#cluster/health/stuck-relay.js';
import { ReplicaGuard } from '#cluster/live-state/retained-replica.js';
import { RedisConnection, type RedisAccess } from '#cluster/live-state/redis-connection.js';
import { RedisOwnershipRecords } from '#cluster/live-state/redis-ownership-records.js';
import { redisOwnProbe, redisPartnerProbe } from '#cluster/live-state/redis-probe.js';
import { HandOver } from '#cluster/ownership/hand-over.js';
import { LinuxServiceAddress } from '#cluster/ownership/linux-service-address.js';
import { Ownership } from '#cluster/ownership/ownership.js';
import { ensureSoleAddress } from '#cluster/ownership/sole-address.js';
import { StrandedConnections } from '#cluster/ownership/stranded-connections.js';
import { UdpBeacons } from '#cluster/ownership/udp-beacons.js';
import { VrrpListener } from '#cluster/ownership/vrrp-listener.js';
import { VrrpNotify } from '#cluster/ownership/vrrp-notify.js';
import { DrQueryClient, drRoleOf, serveDrQueries, type DrQueryOptions } from '#cluster/site-role/dr-query.js';
import { SiteRoleMonitor } from '#cluster/site-role/site-role-monitor.js';
import { compareReplica } from '#cluster/store/compare-replica.js';
import { openStore, openStoreNode } from '#cluster/store/open-store.js';
import { openLines, type OpenedLines } from './open-lines.js';

const HEALTH_INTERVAL_MS = 1000;
/** Each attempt waits up to 5 s. */
const RESTART_TRIES = 6;
/** Far shorter than the time that a failed node needs to come back. */
const REPLICA_CHECK_INTERVAL_MS = 200;
/** A fifth of the extra delay allowed for a caller when a node fails. */
const STRANDED_INTERVAL_MS = 100;
const LIVENESS_TIMEOUT_MS = 1000;
/** keepalived counts its start-up delay in whole seconds, from shortly before its first notification. */
const LISTEN_MARGIN_MS = 300;
const LEASE_ROLE_INTERVAL_MS = 500;
const LOOPBACK = '127.0.0.1';

interface NodeContext extends Configs {
  readonly clock: Clock;
  readonly log: Log;
  readonly interface: LinuxServiceAddress;
  readonly lines: OpenedLines;
  /** Password of both Redis instances. */
  readonly password: string;
  readonly access: RedisAccess;
}

/** Starts tracking the ownership of the service addresses. Returns null if the node has no partner. */
async function openOwnership(
  context: NodeContext,
  readiness: Readiness,
  siteRole: SiteRoleMonitor | undefined,
  majority: QuorumMonitor,
): Promise<Ownership | null> {
  const { site, node, own, access, clock, log } = context;
  const partner = findPartner(site, own.id);
  if (partner === undefined) return null;
  const files = vrrpFiles(node);
  const addresses = [own, partner].map(({ id, serviceAddress }) => ({
    homeNodeId: id,
    address: serviceAddress ?? '',
    weightFile: files.weight(id),
  }));
  const endpoints = {
    own: { host: LOOPBACK, port: site.ports.redisOwn },
    partner: { host: LOOPBACK, port: site.ports.redisPartner },
    access,
    clock,
    log,
  };
  const records = new RedisOwnershipRecords(endpoints);
  await records.open();
  const vrrp = await VrrpNotify.open({
    fifo: files.notifyFifo,
    memory: files.lastStates,
    // Without notifications this process would act on stale state. Exit, so that a new process reopens the FIFO.
    onLost: () => process.exit(1),
    clock,
    log,
  });
  const listenMs = site.vrrp.startupDelaySeconds * 1000 + LISTEN_MARGIN_MS;
  const ownership = await Ownership.start({
    identity: { own: own.id, partner: partner.id },
    addresses,
    records,
    beacons: new UdpBeacons({
      ownAddress: own.address,
      partnerAddress: partner.address,
      port: site.ports.callLink,
      log,
    }),
    interface: context.interface,
    heartbeat: new VrrpListener({
      partnerAddress: partner.address,
      routerIdOf: (homeNodeId) => virtualRouterId(site, homeNodeId),
      clock,
    }),
    whyUnready: () => readiness.why,
    isIsolated: () => siteRole !== undefined && siteRole.siteRole !== 'full',
    lines: () => context.lines.keeper.status(),
    isCutOff: () => majority.isCutOff,
    isMaster: (homeNodeId) => vrrp.findState(vrrpInstance(homeNodeId)) === 'MASTER',
    // During its start-up delay keepalived is BACKUP but takes no address, so an address moved then would have no owner
    // (measured).
    canTake: (homeNodeId) =>
      vrrp.findState(vrrpInstance(homeNodeId)) === 'BACKUP' &&
      vrrp.unchangedForMs(vrrpInstance(homeNodeId)) > listenMs,
    clock,
    log,
  });
  vrrp.onState((instance, state) => {
    log.info({ instance, state }, 'keepalived changed state');
    context.interface.forgetAddresses();
    ownership.poll();
  });
  trackConnections(context, ownership, new RedisOwnershipRecords({ ...endpoints, key: 'connections' }));
  return ownership;
}

function trackConnections(context: NodeContext, ownership: Ownership, records: RedisOwnershipRecords): void {
  const { own, clock, log } = context;
  void records.open();
  const stranded = new StrandedConnections({
    addresses: ownership.status().map(({ address }) => address),
    isHere: (address) => ownership.status().some((one) => one.address === address && one.holder === own.id),
    records,
    clock,
    log,
    list: () => readFile('/proc/self/net/tcp', 'utf8'),
    readCounters: () => readFileSync('/proc/self/net/snmp', 'latin1'),
    probe: (address, connections) => context.interface.probe(address, connections),
  });
  every(STRANDED_INTERVAL_MS, { clock, startsNow: true }, () => stranded.poll());
}

interface Epochs {
  readonly keeper: EpochKeeper;
  readonly control: DrControl;
  readonly storeControl: StoreControl;
  /** Only in the two-two-one layout. */
  readonly lease: SiteLease | undefined;
}

/** Reads the epoch file, and starts exchanging reports with the other nodes (continuity rule 22). */
async function openEpochs(
  context: NodeContext,
  replicas: ReplicaMonitor,
  onFenceChanged: (isFenced: boolean) => void,
): Promise<Epochs> {
  const { site, node, own, clock, log } = context;
  const link: DrQueryOptions = {
    own,
    port: site.ports.nodeLink,
    siteKey: await readFile(liveStateFiles(node).nodeLinkKey, 'utf8'),
    findStoreStatus: () => replicas.findOwnStatus(),
    onStoreStatus: (address, status) => {
      const peer = site.nodes.find((one) => one.address === address);
      if (peer !== undefined && own.location !== 'dr') replicas.addRelayed(peer.id, status);
    },
    clock,
    log,
  };
  const topology = storeTopology(site, node);
  const { peers, raftPort } = topology;
  const files = epochFiles(node);
  const file = new EpochFile(files.epoch, topology);
  await file.open();
  const opening = { site, login: storeLogin(node, 'node'), clock };
  const store = openStoreNode(own, opening);
  const others = site.nodes.filter(({ id }) => id !== own.id);
  const peerStores = new Map(others.map((other) => [other.id, openStoreNode(other, opening)]));
  const common = {
    nodeId: own.id,
    file,
    members: new MemberFiles(files),
    storeOf: (nodeId: string) => peerStores.get(nodeId) ?? store,
    restartStore: () => restart(context, 'rqlited'),
    clock,
    log,
  };
  const salvageSite = { ...site, ports: { rqliteHttp: salvagePorts(raftPort).http } };
  const queries = new DrQueryClient(link);
  const keeper = new EpochKeeper({
    ...common,
    topology,
    takeOver: (epoch) => storeControl.takeOver(epoch),
    launchedFile: files.launched,
    queryPeer: ({ address }) => queries.query(address),
    outdatedStore: openStoreNode(own, { ...opening, site: salvageSite }),
    onFenceChanged,
  });
  const otherIds = peers.filter(({ location }) => location !== own.location).map(({ id }) => id);
  const shared = {
    nodeId: own.id,
    isDrNode: own.location === 'dr',
    file,
    readOtherSite: async (): Promise<readonly PeerStatus[]> =>
      (await keeper.peers()).filter(({ nodeId }) => otherIds.includes(nodeId)),
  };
  const ownSite = { ...site, nodes: site.nodes.filter(({ location }) => location === own.location) };
  const leaseStore = openStore(own, { ...opening, site: ownSite, isClosed: () => Promise.resolve(false) });
  const lease =
    site.layout === 'two-two-one' ? new SiteLease({ ...shared, store: leaseStore, clock, log }) : undefined;
  const control = new DrControl({
    ...shared,
    layout: site.layout,
    lease,
    keeper,
    measureLoss: () => replicas.measureLoss(own.id, otherIds),
    store,
    roleFile: siteRoleFile(node),
    readFreeBytes: () => statfs(files.folder).then(({ bavail, bsize }) => bavail * bsize),
    clock,
  });
  // `observeDr` repeats a failed attempt and logs it.
  await control.publishRole().catch(() => undefined);
  serveDrQueries(link, () => keeper.report());
  keeper.start();
  lease?.start();
  new MemberKeeper({
    ...common,
    raftPort,
    recentStatuses: () => replicas.responding,
    compare: compareReplica,
  }).start();
  const storeControl: StoreControl = new StoreControl({ ...common, nodes: site.nodes, keeper });
  if (own.location === 'dr')
    new LeaderReturn({
      ...common,
      store,
      findRecentStatus: () => replicas.responding.get(own.id),
      survey: () => storeControl.survey(),
    }).start();
  return { keeper, control, storeControl, lease };
}

/** Starts the site role monitor. Returns undefined on a DR node, whose role is its phase. */
async function openSiteRole(
  { site, node, own, clock, log }: NodeContext,
  { keeper, lease }: Epochs,
  isPartnerFull: () => boolean,
): Promise<SiteRoleMonitor | undefined> {
  if (own.location === 'dr') return undefined;
  const drSite = site.nodes.filter(({ location }) => location === 'dr');
  const watch = new SiteRoleMonitor({
    file: siteRoleFile(node),
    hasDrSite: drSite.length > 0,
    startsAlone: site.layout === 'single',
    wasFenced: keeper.report().isFenced,
    isPartnerFull,
    clock,
    log,
    hasReported: () =>
      access(reportFile(node)).then(
        () => true,
        () => false,
      ),
    ...(lease === undefined ? {} : { pollIntervalMs: LEASE_ROLE_INTERVAL_MS }),
    queryDrSite: async () => {
      if (lease !== undefined) return lease.findDrRole();
      const reports = await Promise.all(drSite.map((peer) => keeper.query(peer)));
      // A DR node that has lost its disk knows nothing until it has joined the current epoch.
      const { epoch } = keeper.report();
      const answers = reports.map((report) =>
        report === undefined || report.epoch < epoch ? undefined : drRoleOf(report),
      );
      return answers.find((answer) => answer === 'serving') ?? answers.find((answer) => answer !== undefined);
    },
  });
  await watch.start();
  return watch;
}

function openRedis({ access, clock, log }: NodeContext, port: number): RedisConnection {
  const endpoint = { host: LOOPBACK, port, access, deadlineMs: PROBE_DEADLINE_MS };
  const connection = new RedisConnection({ ...endpoint, clock, log });
  void connection.open();
  return connection;
}

const NEEDED_FOR_CALLS = ['redis-own', 'rtpengine', 'sip-engine', 'calls'];

/** Returns the daemon fault, if any, that makes this node unready for a service address. */
function findFault(health: HealthMonitor, failure: PersistentFailureDetector): string | undefined {
  const down = health.last.find(({ name, state }) => NEEDED_FOR_CALLS.includes(name) && state === 'down');
  if (down !== undefined) return `its ${down.name} service is down`;
  // Stay unready while the service may still be flapping, or the partner would hand over the address in vain.
  return failure.failing === undefined
    ? undefined
    : `its ${failure.failing} service has just had a long outage`;
}

/** Takes its dependencies lazily: they are opened after ownership, which is more urgent at start-up. */
function openReadiness(
  context: NodeContext,
  failure: PersistentFailureDetector,
  health: () => HealthMonitor,
  live: () => RedisConnection,
): Readiness {
  const { own, clock } = context;
  return new Readiness({
    readSelfTest: async () => {
      const text = await live().request('read the self-test result', (client) =>
        client.hGet('records/selfTest', own.id),
      );
      return text ?? undefined;
    },
    hasDuplicateNode: () => context.interface.hasDuplicateNode(own.address),
    findFault: () => findFault(health(), failure),
    clock,
  });
}

/** @param live Connection to this node's own Redis. */
function openHealthMonitor(
  context: NodeContext,
  live: RedisConnection,
  replicas: ReplicaMonitor,
): HealthMonitor {
  const { site, node, own, clock } = context;
  const store = openStoreNode(own, { site, login: storeLogin(node, 'node'), clock });
  const hasPartner = findPartner(site, own.id) !== undefined;
  const probes: DaemonProbe[] = [
    redisOwnProbe(live),
    rqliteProbe({
      raftStatus: (deadlineMs) => replicas.share({ id: own.id, store }, deadlineMs),
      isReady: (deadlineMs) => store.isReady(deadlineMs),
    }),
    rtpengineProbe(site.ports.rtpengineHttp),
    listenerProbe('sip-engine', { host: LOOPBACK, port: site.ports.control }),
    listenerProbe('calls', { path: `${node.paths.run}/calls/admin.sock` }),
    listenerProbe('business', { path: businessFiles(node).adminSocket }),
    ...(hasPartner ? [redisPartnerProbe(openRedis(context, site.ports.redisPartner), clock)] : []),
    ...(hasPartner ? [keepalivedProbe(vrrpFiles(node))] : []),
  ];
  return new HealthMonitor(probes, clock);
}

/** Monitors the witness nodes, which have no panel to report their own health. */
function openVoterMonitor({ site, node, clock }: NodeContext): HealthMonitor {
  const witnesses = site.nodes.filter(({ role }) => role === 'witness');
  const probes = witnesses.map(({ id, address }) => {
    const store = openStoreNode({ id, address }, { site, login: storeLogin(node, 'node'), clock });
    return { ...rqliteProbe(store), name: id };
  });
  return new HealthMonitor(probes, clock);
}

function openReplicaMonitor({ site, node, clock }: NodeContext): ReplicaMonitor {
  const options = { site, login: storeLogin(node, 'node'), clock };
  const replicas = site.nodes.map((one) => ({ id: one.id, store: openStoreNode(one, options) }));
  return new ReplicaMonitor(replicas, clock);
}

function reportFile({ paths }: Configs['node']): string {
  return `${paths.run}/node/status.json`;
}

interface Monitors {
  readonly health: HealthMonitor;
  readonly majority: QuorumMonitor;
  readonly voters: HealthMonitor;
  readonly replicas: ReplicaMonitor;
  readonly ownership: Ownership | null;
  readonly siteRole: SiteRoleMonitor | undefined;
  /** Null whenever `ownership` is null. */
  readonly handOver: HandOver | null;
  readonly stallCauses: StallCauses;
}

function describe(
  context: NodeContext,
  { health, voters, replicas, ownership, siteRole, handOver, stallCauses }: Monitors,
): NodeReport {
  const { own } = context;
  const sole = own.serviceAddress === undefined ? [] : [own.serviceAddress];
  const known = ownership?.status() ?? [];
  const serviceAddresses =
    ownership === null
      ? sole.map((address) => ({ address, isHeld: context.interface.has(address) }))
      : known.map(({ address, isMaster, isOnInterface, isPathLost, generation }) => ({
          address,
          isHeld: isMaster && isOnInterface,
          isPathLost,
          generation,
        }));
  const lostPaths = known
    .filter(({ isPathLost }) => isPathLost)
    .map(
      ({ address }) =>
        `heartbeat path lost: the partner holds ${address} but its VRRP advertisements are not arriving`,
    );
  const stalls = ownership?.findStalls();
  const cause = stalls?.count === 0 ? undefined : stallCauses.findCause();
  const damping =
    (stalls?.patienceMs ?? 0) > 0 ? ['takeovers are damped because a node has been stalling'] : [];
  const alarms = [...(handOver?.alarms ?? []), ...lostPaths, ...damping];
  const daemons = health.last;
  const summary = describeNode(daemons, serviceAddresses, alarms);
  const lines = context.lines.keeper.status();
  return {
    summary,
    daemons,
    serviceAddresses,
    voters: voters.last.map(({ name, state }) => ({ nodeId: name, isUp: state === 'up' })),
    replicas: replicas.last,
    isolatedSinceWallMs: siteRole?.isolatedSinceWallMs ?? null,
    isFenced: siteRole?.siteRole === 'fenced',
    stalls: stalls === undefined || cause === undefined ? stalls : { ...stalls, cause },
    ...(lines.length === 0 ? {} : { lines }),
  };
}

const FAILURES = {
  notPrepared: 'the partner did not add the address to its interface in time',
  notTaken: 'the partner did not take ownership in time',
  lost: 'this node lost the address during the move',
} as const;

async function move(ownership: Ownership | null, homeNodeId: string, id: string): Promise<{ moved: string }> {
  if (ownership === null)
    throw clusterErrors.NODE_UNKNOWN_ADDRESS({ homeNodeId, known: 'none (this node has no partner)' });
  const how = await ownership.move(homeNodeId, id);
  if (how !== 'moved')
    throw clusterErrors.NODE_MOVE_FAILED({ address: `of ${homeNodeId}`, reason: FAILURES[how] });
  return { moved: homeNodeId };
}

async function restart({ site, node, clock }: NodeContext, service: string): Promise<{ restarted: string }> {
  const planned = planServices(site, node).map(({ name }) => name);
  const services = RESTARTABLE.filter((name) => planned.includes(name));
  await requestRestart(service, { folder: restartFolder(node), services, clock });
  return { restarted: service };
}

async function restartStalled(context: NodeContext, service: RestartableService, why: string): Promise<void> {
  const { log } = context;
  log.error(`${why}; restarting it`);
  for (let triesLeft = RESTART_TRIES; triesLeft > 0; triesLeft -= 1) {
    try {
      await restart(context, service);
      return;
    } catch (error) {
      // A node that has just been stalled as a whole picks up restart requests late.
      log.error({ err: error, triesLeft }, `could not restart ${service}`);
    }
  }
}

/** Runs the health checks and writes the node report for the panel, once a second. */
async function keepReporting(
  context: NodeContext,
  readiness: Readiness,
  failure: PersistentFailureDetector,
  monitors: Monitors,
): Promise<never> {
  const path = reportFile(context.node);
  const { clock, log } = context;
  const relay = new RelayStallDetector(clock);
  const followers = new FollowerStallDetector(context.own.id, clock);
  let isFailing = false;
  for (;;) {
    await Promise.all([
      monitors.health.check(),
      monitors.voters.check(),
      monitors.ownership === null ? undefined : readiness.check(),
    ]);
    failure.observe(monitors.health.last);
    monitors.majority.observe(monitors.health.last);
    monitors.handOver?.check(failure);
    if (monitors.ownership !== null)
      monitors.stallCauses.observe(monitors.ownership.stalledMs, readDelayCounters());
    if (relay.observe(monitors.health.last))
      void restartStalled(context, 'rtpengine', 'rtpengine has stalled and its calls have no audio');
    const starved = followers.observe(monitors.replicas.responding).join(', ');
    if (starved !== '')
      void restartStalled(context, 'rqlited', `rqlited has stopped replicating to node ${starved}`);
    try {
      writeNodeReport(path, describe(context, monitors));
      isFailing = false;
    } catch (error) {
      if (!isFailing)
        log.warn({ err: error }, 'cannot write the node report; further failures are not logged');
      isFailing = true;
    }
    await clock.sleep(HEALTH_INTERVAL_MS);
  }
}

/**
 * Continuity rule 11: the replica of the partner's live state must not be replaced before the partner's calls are
 * adopted here.
 */
function guardReplica(context: NodeContext, ownership: Ownership): void {
  const { site, own, clock, log } = context;
  const guard = new ReplicaGuard({
    own: openRedis(context, site.ports.redisOwn),
    replica: openRedis(context, site.ports.redisPartner),
    password: context.password,
    clock,
    log,
  });
  every(REPLICA_CHECK_INTERVAL_MS, { clock, startsNow: true }, async () => {
    const held = ownership
      .status()
      .find(({ homeNodeId, holder }) => homeNodeId !== own.id && holder === own.id);
    await guard.check(held).catch((error: unknown) => {
      log.debug({ err: error }, 'live state is unavailable; leaving the replica unchanged');
    });
  });
}

function observeDr({ clock, log }: NodeContext, dr: DrControl, health: HealthMonitor): void {
  every(HEALTH_INTERVAL_MS, { clock }, async () => {
    const isInSync = health.last.some(({ name, state }) => name === 'rqlited' && state === 'up');
    await dr.observe(isInSync).catch((error: unknown) => {
      log.error({ err: error }, 'cannot change the role of the DR site');
    });
  });
}

/** Keeps the address on the interface. The loop depends on no daemon, so a hung daemon cannot block it. */
async function keepSoleAddress(context: NodeContext, address: string): Promise<never> {
  for (;;) {
    await ensureSoleAddress(address, context.interface, context.log);
    await context.clock.sleep(HEALTH_INTERVAL_MS);
  }
}

async function main(): Promise<void> {
  const configs = await readConfigs(process.argv.slice(2));
  const { node, own } = configs;
  const clock = new RealClock();
  const log = openLog({ name: 'node', node: own.id, level: node.logLevel });
  const password = await readFile(liveStateFiles(node).passwordOfNode, 'utf8');
  const context: NodeContext = {
    ...configs,
    clock,
    log,
    password,
    access: { password },
    interface: new LinuxServiceAddress({ interface: node.interface, clock, log }),
    lines: await openLines({ ...configs, clock, log }),
  };
  const nextId = createIdSource({ node: own.id, clock, rng: systemRng() });

  const failure = new PersistentFailureDetector();
  const readiness = openReadiness(
    context,
    failure,
    () => health,
    () => live,
  );
  const late: { ownership?: Ownership | null; siteRole?: SiteRoleMonitor | undefined } = {};
  const replicas = openReplicaMonitor(context);
  const epochs = await openEpochs(context, replicas, (isFenced) => late.siteRole?.onFenceChanged(isFenced));
  const { keeper, control: dr, storeControl, lease } = epochs;
  // Determine the site role before publishing anything to the partner: two nodes that boot together must not vouch for
  // each other.
  const siteRole = await openSiteRole(context, epochs, () => late.ownership?.isPartnerFull === true);
  late.siteRole = siteRole;
  const majority = new QuorumMonitor(clock);
  const ownership = await openOwnership(context, readiness, siteRole, majority);
  late.ownership = ownership;
  context.lines.start(ownership, () => majority.isCutOff || (siteRole?.siteRole ?? 'full') !== 'full');
  const live = openRedis(context, configs.site.ports.redisOwn);
  replicas.start();
  const health = openHealthMonitor(context, live, replicas);
  const handOver = ownership === null ? null : new HandOver({ ownership, newMoveId: nextId, log });
  const monitors: Monitors = {
    health,
    majority,
    voters: openVoterMonitor(context),
    replicas,
    ownership,
    siteRole,
    handOver,
    stallCauses: new StallCauses(clock),
  };
  const handlers: Handlers<NodeServiceContract> = {
    confirm: () => {
      if (siteRole !== undefined) void lease?.confirm();
      siteRole?.confirm();
      return { confirmed: own.id };
    },
    status: () => ({ ...describe(context, monitors), ownership: ownership?.status() ?? [] }),
    move: ({ homeNodeId }) => move(ownership, homeNodeId, nextId()),
    restart: ({ service }) => restart(context, service),
    drStatus: () => dr.status(),
    promote: ({ promotionId, isOverride, isDrill }) =>
      dr.promote(promotionId, isOverride, isDrill).then(() => keeper.report()),
    storeMembers: () => storeControl.listMembers(),
    storeIndex: ({ nodeId }) => storeControl.readIndex(nodeId),
    checkStoreLoss: ({ hostId }) => storeControl.checkLoss(hostId).then(() => null),
    rebuildReplica: () => storeControl.rebuild().then(() => keeper.report()),
    takeOverStore: ({ epoch }) => storeControl.takeOver(epoch).then(() => keeper.report()),
    settleStore: ({ requiredId }) => storeControl.settle(requiredId),
    advanceDr: ({ phase }) => dr.advance(phase).then(() => keeper.report()),
  };
  const methods = implement(NODE_SERVICE_CONTRACT, handlers, ({ field, expected }) =>
    clusterErrors.NODE_BAD_COMMAND({ field, problem: `expected ${expected}` }),
  );
  const socket = `${node.paths.run}/node/admin.sock`;
  const admin = await serveRpc(socket, methods, 0o660);
  void keepReporting(context, readiness, failure, monitors);
  observeDr(context, dr, health);
  if (node.loopbackAddress === undefined)
    void reportMediaFlows(`${node.paths.run}/calls/admin.sock`, clock, log);
  if (ownership !== null) guardReplica(context, ownership);
  if (ownership === null && own.serviceAddress !== undefined)
    void keepSoleAddress(context, own.serviceAddress);

  const { NOTIFY_SOCKET, WATCHDOG_USEC } = process.env;
  const notify = openServiceNotify({ socketPath: NOTIFY_SOCKET, watchdogUsec: WATCHDOG_USEC, clock, log });
  notify.ready('node service is ready');
  const self = socketClient<NodeServiceContract>({ path: socket, deadlineMs: LIVENESS_TIMEOUT_MS, clock });
  notify.startWatchdog(async () => {
    await self('status');
    return (ownership?.sincePollMs ?? 0) < LIVENESS_TIMEOUT_MS;
  });

  process.once('SIGTERM', () => {
    // The addresses stay where they are, because keepalived keeps its last weights.
    ownership?.stop();
    siteRole?.stop();
    keeper.stop();
    lease?.stop();
    notify.stop();
    void admin.close().then(() => process.exit(0));
  });
}

main().catch(exitOnError);
