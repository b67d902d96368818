/** Derives the active alarms, most severe first. The pages have a description and a next action for each code. Pure. */
import { votersOf } from '#cluster/base/site-layout.js';
import { servingNodesOf } from './model/serving-site.js';
import type {
  Alarm,
  SnapshotAddress,
  SnapshotCall,
  SnapshotNode,
  SnapshotSeat,
  SnapshotTakeover,
  SnapshotTest,
  SnapshotTrunk,
} from './site-snapshot.js';

type AlarmCode =
  | 'emergencyWaiting'
  | 'emergencyCallbackWaiting'
  | 'emergencyUnstaffed'
  | 'noQualifiedAgent'
  | 'phonesUnreachable'
  | 'addressUnassigned'
  | 'primarySiteDown'
  | 'drServing'
  | 'drServingAlone'
  | 'nodeOffline'
  | 'drOffline'
  | 'panelUnreachable'
  | 'callsDown'
  | 'engineDown'
  | 'mediaDown'
  | 'phoneMediaBlocked'
  | 'trunkMediaBlocked'
  | 'mediaSourceMismatch'
  | 'mediaSourceChanged'
  | 'noRedundancy'
  | 'isolated'
  | 'fenced'
  | 'noQuorum'
  | 'storeUnavailable'
  | 'notReplicated'
  | 'notHeld'
  | 'heartbeatLost'
  | 'nodeStalling'
  | 'clockSkew'
  | 'routingRefused'
  | 'draining'
  | 'overloaded'
  | 'addressFailedOver'
  | 'takenOver'
  | 'witnessOffline'
  | 'daemonDown'
  | 'allTrunksDown'
  | 'linePortUnusable'
  | 'lineCableDown'
  | 'trunkDown'
  | 'trunkUntrusted'
  | 'trunkUnregistered'
  | 'trunkFull'
  | 'testCallFails'
  | 'testsOverdue'
  | 'storeBehind'
  | 'diskFull'
  | 'certificateExpiring';

export interface AlarmInput {
  /** The node that builds the snapshot. */
  readonly node: string;
  readonly nodes: readonly SnapshotNode[];
  readonly addresses: readonly SnapshotAddress[];
  readonly takeovers: readonly SnapshotTakeover[];
  readonly trunks: readonly SnapshotTrunk[];
  readonly tests: readonly SnapshotTest[];
  readonly calls: readonly SnapshotCall[];
  readonly seats: readonly SnapshotSeat[];
  /** Departments to which emergency numbers are routed. */
  readonly emergencyDepartmentIds: readonly string[];
  /** Alarms of other processes and of panel features (service-alarms.ts). */
  readonly reported: readonly Alarm[];
  readonly nowWallMs: number;
}

/** The service level target is to answer 95 % of emergencies within 10 s. */
const EMERGENCY_MS_MAX = 10_000;
const CALLBACK_MS_MAX = 60_000;
const BACKLOG_MS_MAX = 60_000;
/** Grace period for the partner link to reconnect. */
const PARTNER_LINK_GRACE_MS = 3000;
/** Grace period for a leader election. */
const NO_QUORUM_GRACE_MS = 3000;
/** Grace period for the DR site to respond when the whole site is powered on at once. */
const ISOLATED_GRACE_MS = 10_000;
/** Grace period for registration retries, which follow after 2 and 4 s. */
const UNREGISTERED_GRACE_MS = 10_000;
/** Grace period for a full trunk. Callers simply redial after a shorter blockage. */
const TRUNK_FULL_GRACE_MS = 10_000;
/** Grace period for a node that has just started and does not yet know its partner's registrations. */
const PHONE_UNREACHABLE_GRACE_MS = 5000;
/**
 * Allows for responses that take up to a second. Planned moves are rejected from 2 s of skew, and with larger skew the
 * panels reject each other's tokens.
 */
const CLOCK_SKEW_MS_MAX = 3000;
/** Disk usage thresholds. They leave journals and recordings room to grow until an operator responds. */
const DISK_PERCENT = { warning: 85, critical: 95 };
/** How long a takeover alarm is shown, so that an operator who arrives later still sees it. */
const TAKEOVER_MS_SHOWN = 15 * 60_000;
/** Warn early, because a hospital's CA can be slow to renew a certificate. */
export const CERTIFICATE_MS_LEFT = 30 * 86_400_000;

/**
 * Returns true if a condition has lasted `minMs`. A start time in the future means that a clock was set back, so the
 * absolute difference is used.
 */
function hasLasted(sinceWallMs: number, nowWallMs: number, minMs: number): boolean {
  return Math.abs(nowWallMs - sinceWallMs) >= minMs;
}

/**
 * Finds a node whose panel is unreachable although its call control is still linked to the partner's. That node is
 * assumed to hold every address that the partner does not.
 */
export function findNodeWithoutPanel(nodes: readonly SnapshotNode[]): SnapshotNode | undefined {
  const isHeard = nodes.some(({ isLinked }) => isLinked);
  return isHeard
    ? nodes.find(({ state, location }) => ['silent', 'noPanel'].includes(state) && location === 'site')
    : undefined;
}

function alarm(
  code: AlarmCode,
  severity: Alarm['severity'],
  params: Readonly<Record<string, string>>,
  sinceWallMs?: number | null,
): Alarm {
  const since = typeof sinceWallMs === 'number' ? { sinceWallMs } : {};
  return { alarmId: [code, ...Object.values(params)].join(' '), code, severity, params, ...since };
}

/** Returns alarms for a node whose partner could not take over now, or not with all of its state. */
function pairAlarms(node: SnapshotNode, nowWallMs: number): readonly Alarm[] {
  const { nodeId, aloneSinceWallMs, unheldSinceWallMs, isLinked, daemons } = node;
  const params = { node: nodeId };
  if (aloneSinceWallMs !== null)
    return hasLasted(aloneSinceWallMs, nowWallMs, PARTNER_LINK_GRACE_MS)
      ? [alarm('noRedundancy', 'critical', params, aloneSinceWallMs)]
      : [];
  const replica = daemons.find(({ name }) => name === 'redis-partner');
  // Without a partner link, confirmations are not expected.
  const isUnheld =
    isLinked && unheldSinceWallMs !== null && hasLasted(unheldSinceWallMs, nowWallMs, PARTNER_LINK_GRACE_MS);
  return [
    ...(replica?.state === 'starting'
      ? [alarm('notReplicated', 'warning', params, replica.sinceWallMs)]
      : []),
    ...(isUnheld ? [alarm('notHeld', 'warning', params, unheldSinceWallMs)] : []),
  ];
}

/** Returns alarms for a partner that is alive but whose VRRP advertisements do not arrive (continuity rule 4). */
function heartbeatAlarms({ nodeId, serviceAddresses }: SnapshotNode): readonly Alarm[] {
  return serviceAddresses
    .filter(({ isPathLost }) => isPathLost === true)
    .map(({ address }) => alarm('heartbeatLost', 'warning', { node: nodeId, address }));
}

/** Returns an alarm for a node that stalls often, or whose stalls have made the pair damp its takeovers (continuity rule 8). */
function stallAlarms({ nodeId, stalls }: SnapshotNode): readonly Alarm[] {
  if (stalls === undefined || stalls.count === 0) return [];
  const params = {
    node: nodeId,
    count: String(stalls.count),
    longest: (stalls.longestMs / 1000).toFixed(1),
    ...(stalls.cause === undefined ? {} : { stallCause: stalls.cause }),
  };
  return [{ ...alarm('nodeStalling', 'warning', params), alarmId: `nodeStalling ${nodeId}` }];
}

function clockAlarms({ nodeId, clockAheadMs }: SnapshotNode, own: string): readonly Alarm[] {
  const apartMs = Math.abs(clockAheadMs ?? 0);
  if (apartMs <= CLOCK_SKEW_MS_MAX) return [];
  const seconds = String(Math.round(apartMs / 1000));
  const params = { node: nodeId, from: own, seconds };
  return [{ ...alarm('clockSkew', 'warning', params), alarmId: `clockSkew ${nodeId}` }];
}

/** Returns test call alarms. A single failure may be chance, so the alarm needs two in a row. */
function testCallAlarms(tests: readonly SnapshotTest[]): readonly Alarm[] {
  const failing = tests
    .filter(({ failuresInARow }) => failuresInARow >= 2)
    .map(({ number, trunkId }) => alarm('testCallFails', 'critical', { number, trunk: trunkId }));
  const isOverdue = tests.some((test) => test.isOverdue);
  return isOverdue ? [...failing, alarm('testsOverdue', 'warning', {})] : failing;
}

/**
 * Returns an alarm when the store is unavailable, because most nodes are down or because their stores are. Calls
 * continue, but changes cannot be saved.
 */
function storeAlarms(nodes: readonly SnapshotNode[], nowWallMs: number): readonly Alarm[] {
  const stores = nodes.flatMap(({ daemons }) => daemons.filter(({ name }) => name === 'rqlited'));
  if (stores.length === 0 || stores.some(({ state }) => state === 'up')) return [];
  const since = stores.map(({ sinceWallMs }) => sinceWallMs).filter((one) => one !== undefined);
  const sinceWallMs = since.length === 0 ? undefined : Math.max(...since);
  const isLasting = hasLasted(sinceWallMs ?? 0, nowWallMs, NO_QUORUM_GRACE_MS);
  const offline = nodes.filter(({ state }) => state === 'silent');
  const code = 2 * offline.length >= nodes.length ? 'noQuorum' : 'storeUnavailable';
  return isLasting ? [alarm(code, 'warning', {}, sinceWallMs)] : [];
}

/**
 * Returns the nodes of a location if none of them responds, so that one alarm replaces those of each node and address.
 */
function findSilentLocation(nodes: readonly SnapshotNode[], wanted: string): readonly SnapshotNode[] {
  const there = nodes.filter(({ location }) => location === wanted);
  return there.every(({ state }) => state === 'silent') ? there : [];
}

/** Returns the alarm for a primary site that is down, unreachable or replaced by the DR site. */
function primarySiteAlarms(silent: readonly SnapshotNode[], isDrServing: boolean): readonly Alarm[] {
  const seen = silent.map(({ seenWallMs }) => seenWallMs).filter((one) => one !== null);
  const sinceWallMs = seen.length === 0 ? undefined : Math.max(...seen);
  if (silent.length === 0) return isDrServing ? [alarm('drServing', 'warning', {})] : [];
  return [alarm(isDrServing ? 'drServingAlone' : 'primarySiteDown', 'critical', {}, sinceWallMs)];
}

function siteRoleAlarms(
  { nodeId, isolatedSinceWallMs, isFenced }: SnapshotNode,
  nowWallMs: number,
): readonly Alarm[] {
  if (isFenced) return [alarm('fenced', 'critical', { node: nodeId }, isolatedSinceWallMs)];
  const isIsolated =
    isolatedSinceWallMs !== null && hasLasted(isolatedSinceWallMs, nowWallMs, ISOLATED_GRACE_MS);
  return isIsolated ? [alarm('isolated', 'critical', { node: nodeId }, isolatedSinceWallMs)] : [];
}

function hostAlarms({ nodeId, disk, certificates }: SnapshotNode, nowWallMs: number): readonly Alarm[] {
  const used = disk?.usedPercent ?? 0;
  const params = { node: nodeId, percent: String(used) };
  return [
    ...(used < DISK_PERCENT.warning
      ? []
      : [alarm('diskFull', used < DISK_PERCENT.critical ? 'warning' : 'critical', params)]),
    ...certificates
      .filter(({ expiresWallMs }) => expiresWallMs - nowWallMs < CERTIFICATE_MS_LEFT)
      .map(({ of, expiresWallMs }) => {
        const days = String(Math.max(0, Math.floor((expiresWallMs - nowWallMs) / 86_400_000)));
        // Critical once expired: browsers that have trusted the panel before refuse to connect, and phones cannot
        // register.
        return expiresWallMs <= nowWallMs
          ? alarm('certificateExpiring', 'critical', { node: nodeId, of, days }, expiresWallMs)
          : alarm('certificateExpiring', 'warning', { node: nodeId, of, days });
      }),
  ];
}

/** The processes that have alarms of their own. */
const REPORTED_SEPARATELY = ['calls', 'sip-engine', 'rtpengine', 'recorder', 'vault'];

/**
 * Returns alarms for call-path processes, as reported by call control or the node service, whichever notices first. If
 * call control is down, only that is reported, because the others then appear down too.
 */
function callPathAlarms({ nodeId, daemons, ...node }: SnapshotNode): readonly Alarm[] {
  const params = { node: nodeId };
  const isDown = (name: string): boolean => daemons.some((one) => one.name === name && one.state === 'down');
  if (!node.isControlReachable) return [alarm('callsDown', 'critical', params)];
  return [
    ...(node.isEngineReachable && !isDown('sip-engine') ? [] : [alarm('engineDown', 'critical', params)]),
    ...(node.isMediaReachable && !isDown('rtpengine') ? [] : [alarm('mediaDown', 'critical', params)]),
  ];
}

function daemonAlarms({ nodeId, daemons }: SnapshotNode): readonly Alarm[] {
  return daemons
    .filter(({ name, state }) => state === 'down' && !REPORTED_SEPARATELY.includes(name))
    .map(({ name, sinceWallMs }) =>
      alarm('daemonDown', 'warning', { node: nodeId, daemon: name }, sinceWallMs),
    );
}

/** Returns one alarm per source address whose audio was rejected, with the config field that would admit it. */
function rejectedMediaAlarms({ nodeId, rejectedMedia }: SnapshotNode): readonly Alarm[] {
  const addressOf = (endpoint: string): string => endpoint.replace(/:\d+$/, '');
  return rejectedMedia.map(({ reason, source, expected, partyId, isTrunk, sinceWallMs }) => {
    const codes = {
      firewall: isTrunk ? 'trunkMediaBlocked' : 'phoneMediaBlocked',
      sdpMismatch: 'mediaSourceMismatch',
      sourceChanged: 'mediaSourceChanged',
    } as const;
    const address = addressOf(source);
    const params = {
      node: nodeId,
      party: partyId,
      address,
      source,
      expected,
      expectedAddress: addressOf(expected),
    };
    return {
      ...alarm(codes[reason], 'warning', params, sinceWallMs),
      alarmId: `mediaRejected ${nodeId} ${address}`,
    };
  });
}

function silentNodeAlarm({ nodeId, role, seenWallMs }: SnapshotNode, isPanelOnly: boolean): Alarm {
  if (role === 'witness') return alarm('witnessOffline', 'warning', { node: nodeId });
  return isPanelOnly
    ? alarm('panelUnreachable', 'warning', { node: nodeId })
    : alarm('nodeOffline', 'critical', { node: nodeId }, seenWallMs);
}

function nodeAlarms(node: SnapshotNode, isPanelOnly: boolean, nowWallMs: number): readonly Alarm[] {
  const { nodeId, state } = node;
  if (state === 'voter') return [];
  if (state === 'silent' || state === 'noPanel')
    return [silentNodeAlarm(node, isPanelOnly || state === 'noPanel')];
  return [
    ...callPathAlarms(node),
    ...daemonAlarms(node),
    ...rejectedMediaAlarms(node),
    ...pairAlarms(node, nowWallMs),
    ...heartbeatAlarms(node),
    ...stallAlarms(node),
    ...siteRoleAlarms(node, nowWallMs),
    ...hostAlarms(node, nowWallMs),
    ...(node.isOverloaded ? [alarm('overloaded', 'critical', { node: nodeId })] : []),
    ...(node.isDraining ? [alarm('draining', 'warning', { node: nodeId })] : []),
    ...(node.routingRefused === null
      ? []
      : [alarm('routingRefused', 'warning', { node: nodeId, version: String(node.routingRefused) })]),
    ...(node.backlogAgeMs > BACKLOG_MS_MAX ? [alarm('storeBehind', 'warning', { node: nodeId })] : []),
  ];
}

function addressAlarms({ homeNodeId, holder, address }: SnapshotAddress): readonly Alarm[] {
  if (holder === null) return [alarm('addressUnassigned', 'critical', { address, homeNodeId })];
  return holder === homeNodeId
    ? []
    : [alarm('addressFailedOver', 'warning', { address, homeNodeId, holder })];
}

/**
 * Returns alarms for recent takeovers. A planned move raises none unless it lost calls, because the operator has
 * already seen its result. A takeover that lost no call is over when its address has moved again.
 */
function takeoverAlarms(takeovers: readonly SnapshotTakeover[], nowWallMs: number): readonly Alarm[] {
  const isLatest = (one: SnapshotTakeover): boolean =>
    takeovers.find(({ address }) => address === one.address) === one;
  return takeovers
    .filter(({ atWallMs }) => nowWallMs - atWallMs < TAKEOVER_MS_SHOWN)
    .filter((one) => one.lost > 0 || (!one.isPlanned && isLatest(one)))
    .map(({ address, from, to, kept, lost, tookMs }) => {
      const numbers = { kept: String(kept), lost: String(lost), seconds: (tookMs / 1000).toFixed(2) };
      return alarm('takenOver', 'warning', { address, from, to, ...numbers });
    });
}

/** Returns an alarm for each node that could not hold a dedicated line. It is critical if no node holds the line. */
function lineAlarms(nodes: readonly SnapshotNode[]): readonly Alarm[] {
  const all = nodes.flatMap(({ nodeId, lines = [] }) => lines.map((line) => ({ ...line, node: nodeId })));
  return all.flatMap(({ node, address, port, cable }) => {
    const ends = all.filter((one) => one.address === address);
    // Some routers answer no node's ARP probes. If the carrier is really gone, the trunk has its own alarm.
    if (cable === 'ok' || (cable === 'silent' && !ends.some((one) => one.cable === 'ok'))) return [];
    const severity = ends.some(({ isHeld }) => isHeld) ? 'warning' : 'critical';
    return alarm(cable === 'unusable' ? 'linePortUnusable' : 'lineCableDown', severity, {
      node,
      address,
      port,
    });
  });
}

/**
 * Returns one alarm per failed trunk, however many nodes are affected. If all trunks are down, a single alarm replaces
 * them, and only certificate alarms are kept because they give the cause.
 */
function trunkAlarms(trunks: readonly SnapshotTrunk[], tests: readonly SnapshotTest[]): readonly Alarm[] {
  const down = trunks.filter(({ isUp }) => isUp === false);
  const ids = [...new Set(down.map(({ trunkId }) => trunkId))];
  // A PBX that serves only the wards gets no test calls, and is no way in or out for patients.
  const tested = trunks.filter(({ trunkId }) => tests.some((test) => test.trunkId === trunkId));
  const outside = tested.length > 0 ? tested : trunks;
  const isCutOff = down.length > 0 && outside.every(({ isUp }) => isUp === false);
  const each = ids.map((trunk) => {
    const ofIt = down.filter(({ trunkId }) => trunkId === trunk);
    const code = ofIt.some(({ isUntrusted }) => isUntrusted) ? 'trunkUntrusted' : 'trunkDown';
    return alarm(code, 'warning', { trunk, nodes: ofIt.map(({ node }) => node.toUpperCase()).join(', ') });
  });
  return isCutOff
    ? [
        alarm('allTrunksDown', 'critical', { trunks: ids.join(', ') }),
        ...each.filter(({ code }) => code === 'trunkUntrusted'),
      ]
    : each;
}

/**
 * Returns alarms for failed trunk registrations; the carrier sends no calls to an unregistered address. Trunks that are
 * down have their own alarm and are skipped.
 */
function registrationAlarms(trunks: readonly SnapshotTrunk[], nowWallMs: number): readonly Alarm[] {
  return trunks
    .filter(({ isUp }) => isUp !== false)
    .flatMap(({ trunkId, registrations }) =>
      registrations
        .filter(({ isRegistered, lastStatus }) => !isRegistered && lastStatus !== 0)
        .filter(({ sinceWallMs }) => hasLasted(sinceWallMs, nowWallMs, UNREGISTERED_GRACE_MS))
        .map(({ homeNodeId, lastStatus }) =>
          alarm('trunkUnregistered', 'critical', {
            trunk: trunkId,
            homeNodeId: homeNodeId.toUpperCase(),
            status: String(lastStatus),
          }),
        ),
    );
}

/**
 * Returns one alarm per full trunk, since staff cannot otherwise tell that callers get a busy tone. Both nodes report
 * the pair's combined line usage.
 */
function trunkCapacityAlarms(trunks: readonly SnapshotTrunk[], nowWallMs: number): readonly Alarm[] {
  const full = trunks.flatMap(({ trunkId, fullSinceWallMs: since }) =>
    since !== null && hasLasted(since, nowWallMs, TRUNK_FULL_GRACE_MS) ? [[trunkId, since] as const] : [],
  );
  return [...new Map(full)].map(([trunk, since]) => alarm('trunkFull', 'warning', { trunk }, since));
}

function emergencyAlarms({
  nodes,
  calls,
  seats,
  emergencyDepartmentIds,
  nowWallMs,
}: AlarmInput): readonly Alarm[] {
  const waitingAlarms = (code: AlarmCode, some: readonly SnapshotCall[], msMax: number): readonly Alarm[] => {
    const since = some
      .flatMap(({ emergency, waitingSinceWallMs }) =>
        waitingSinceWallMs === null ? [] : (emergency?.sinceWallMs ?? []),
      )
      .filter((sinceWallMs) => hasLasted(sinceWallMs, nowWallMs, msMax));
    return since.length === 0 ? [] : [alarm(code, 'critical', {}, Math.min(...since))];
  };
  // Anyone can cause these callbacks, so they must not keep open the alarm that reports a waiting caller.
  const isCapped = ({ callback }: SnapshotCall): boolean =>
    callback === 'abandoned' || callback === 'requested';
  // Agent logins are unknown unless call control at the serving site is reachable.
  const isKnown = servingNodesOf(nodes).some(({ isControlReachable }) => isControlReachable);
  const unstaffed = emergencyDepartmentIds.filter(
    (id) => !seats.some(({ agentId, departmentIds }) => agentId !== null && departmentIds.includes(id)),
  );
  return [
    ...waitingAlarms(
      'emergencyWaiting',
      calls.filter((call) => !isCapped(call)),
      EMERGENCY_MS_MAX,
    ),
    ...waitingAlarms('emergencyCallbackWaiting', calls.filter(isCapped), CALLBACK_MS_MAX),
    ...(isKnown ? unstaffed : []).map((department) =>
      alarm('emergencyUnstaffed', 'critical', { department }),
    ),
  ];
}

/** Returns an alarm for each queue in which agents are logged in, but all of them lack a licence or course. */
function qualificationAlarms({ seats }: AlarmInput): readonly Alarm[] {
  const isServed = (id: string): boolean =>
    seats.some(
      ({ agentId, departmentIds, barredDepartmentIds = [] }) =>
        agentId !== null && departmentIds.includes(id) && !barredDepartmentIds.includes(id),
    );
  return [...new Set(seats.flatMap(({ barredDepartmentIds = [] }) => barredDepartmentIds))]
    .filter((id) => !isServed(id))
    .map((department) => alarm('noQualifiedAgent', 'critical', { department }));
}

/** Returns an alarm for logged-in agents whose phones are unreachable and so cannot receive calls. */
function phoneAlarms({ seats, emergencyDepartmentIds, nowWallMs }: AlarmInput): readonly Alarm[] {
  const staffed = seats.filter(({ agentId, isLeaving }) => agentId !== null && !isLeaving);
  const offline = staffed.filter(
    ({ unavailableSinceWallMs }) =>
      unavailableSinceWallMs !== null &&
      hasLasted(unavailableSinceWallMs, nowWallMs, PHONE_UNREACHABLE_GRACE_MS),
  );
  if (offline.length === 0) return [];
  const isCutOff = (id: string): boolean => {
    const own = staffed.filter(({ departmentIds }) => departmentIds.includes(id));
    return own.length > 0 && own.every((seat) => offline.includes(seat));
  };
  const isCritical = 2 * offline.length >= staffed.length || emergencyDepartmentIds.some(isCutOff);
  const params = { phones: String(offline.length), all: String(staffed.length) };
  return [
    {
      ...alarm('phonesUnreachable', isCritical ? 'critical' : 'warning', params),
      alarmId: 'phonesUnreachable',
    },
  ];
}

export function decideAlarms(input: AlarmInput): readonly Alarm[] {
  const { nodes, addresses, takeovers, trunks, tests, nowWallMs } = input;
  const nodeWithoutPanel = findNodeWithoutPanel(nodes);
  const [primarySite, drSite] = [findSilentLocation(nodes, 'site'), findSilentLocation(nodes, 'dr')];
  const covered = new Set([...primarySite, ...drSite].map(({ nodeId }) => nodeId));
  const others = nodes.filter(({ nodeId }) => !covered.has(nodeId));
  const isDrServing = nodes.some((node) => node.isDrServing);
  const all = [
    ...primarySiteAlarms(primarySite, isDrServing),
    ...emergencyAlarms(input),
    ...phoneAlarms(input),
    ...qualificationAlarms(input),
    ...addresses.filter(({ homeNodeId }) => !covered.has(homeNodeId)).flatMap(addressAlarms),
    ...others.flatMap((node) => nodeAlarms(node, node === nodeWithoutPanel, nowWallMs)),
    ...others.flatMap((node) => clockAlarms(node, input.node)),
    ...drSite.map(({ nodeId, seenWallMs }) => alarm('drOffline', 'warning', { node: nodeId }, seenWallMs)),
    ...takeoverAlarms(takeovers, nowWallMs),
    // A promoted DR site has its own store, in which the primary site has no vote.
    ...storeAlarms(isDrServing ? servingNodesOf(nodes) : votersOf(nodes), nowWallMs),
    ...lineAlarms(nodes),
    // A node without an address cannot reach any trunk, which says nothing about the carrier.
    ...trunkAlarms(
      trunks.filter(({ node }) => addresses.some(({ holder }) => holder === node)),
      tests,
    ),
    ...registrationAlarms(trunks, nowWallMs),
    ...trunkCapacityAlarms(trunks, nowWallMs),
    ...testCallAlarms(tests),
    ...input.reported,
  ];
  return [
    ...all.filter((one) => one.severity === 'critical'),
    ...all.filter((one) => one.severity !== 'critical'),
  ];
}
