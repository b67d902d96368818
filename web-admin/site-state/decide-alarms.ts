/** What needs a person now, worst first; the pages have a sentence and the next action for each code. Pure. */
import type {
  Alarm,
  PictureAddress,
  PictureCall,
  PictureNode,
  PictureSeat,
  PictureTakeover,
  PictureTest,
  PictureTrunk,
} from './site-snapshot.js';

export type AlarmCode =
  | 'emergencyWaits'
  | 'emergencyUnreached'
  | 'emergencyUnstaffed'
  | 'phonesAway'
  | 'addressUnheld'
  | 'houseSilent'
  | 'nodeSilent'
  | 'drSilent'
  | 'panelAway'
  | 'callsDown'
  | 'engineDown'
  | 'mediaDown'
  | 'alone'
  | 'island'
  | 'fenced'
  | 'noQuorum'
  | 'storesAway'
  | 'notReplicated'
  | 'notHeld'
  | 'heartbeatLost'
  | 'clocksApart'
  | 'routingRefused'
  | 'draining'
  | 'overloaded'
  | 'addressAway'
  | 'takenOver'
  | 'voterSilent'
  | 'daemonDown'
  | 'cutOff'
  | 'trunkDown'
  | 'trunkUntrusted'
  | 'trunkUnregistered'
  | 'trunkFull'
  | 'testCallFails'
  | 'testsOverdue'
  | 'storeBehind'
  | 'diskFull'
  | 'certificateEnds';

export interface AlarmInput {
  /** The node that makes the picture. */
  readonly node: string;
  readonly nodes: readonly PictureNode[];
  readonly addresses: readonly PictureAddress[];
  readonly takeovers: readonly PictureTakeover[];
  readonly trunks: readonly PictureTrunk[];
  readonly tests: readonly PictureTest[];
  readonly calls: readonly PictureCall[];
  readonly seats: readonly PictureSeat[];
  /** Departments to which numbers for emergencies lead. */
  readonly emergencyDepartmentIds: readonly string[];
  readonly nowWallMs: number;
}

/** 95 % of emergencies shall be answered in 10 s. */
const EMERGENCY_MS_MAX = 10_000;
const BACKLOG_MS_MAX = 60_000;
/** A link that is being made again is no news. */
const ALONE_MS_MIN = 3000;
/** An election is over by then. */
const NO_QUORUM_MS_MIN = 3000;
/** Sites that are switched on as a whole need some seconds until the DR site answers. */
const ISLAND_MS_MIN = 10_000;
/** A carrier that does not answer once is asked again after 2 and 4 s. */
const UNREGISTERED_MS_MIN = 10_000;
/** For less, callers try again. */
const FULL_MS_MIN = 10_000;
/** A node that has just started does not know yet what has registered at its partner. */
const AWAY_MS_MIN = 5000;
/** Answers take up to a second. From 2 s on no address is moved by hand, and later panels refuse each other. */
const CLOCKS_APART_MS_MAX = 3000;
/** Journals and recordings need room to grow until somebody has come. */
const DISK_PERCENT = { warning: 85, critical: 95 };
/** For whoever comes to the screen because of it. */
const TAKEOVER_MS_SHOWN = 15 * 60_000;
/** A hospital's authority takes its time. */
const CERTIFICATE_MS_LEFT = 30 * 86_400_000;

/** A moment that is still to come: a clock was set back meanwhile, and the trouble is as old as it ever was. */
function hasLasted(sinceWallMs: number, nowWallMs: number, minMs: number): boolean {
  return Math.abs(nowWallMs - sinceWallMs) >= minMs;
}

/**
 * A node whose panel alone is away: its partner's call control hears its own. What the partner does not hold is there.
 */
export function findUnseen(nodes: readonly PictureNode[]): PictureNode | undefined {
  const isHeard = nodes.some(({ isLinked }) => isLinked);
  return isHeard ? nodes.find(({ state, place }) => state === 'silent' && place === 'site') : undefined;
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

/** The node could not be taken over from now, or not with all that it knows. */
function ofPair(node: PictureNode, nowWallMs: number): readonly Alarm[] {
  const { nodeId, aloneSinceWallMs, unheldSinceWallMs, isLinked, daemons } = node;
  const params = { node: nodeId };
  if (aloneSinceWallMs !== null)
    return hasLasted(aloneSinceWallMs, nowWallMs, ALONE_MS_MIN)
      ? [alarm('alone', 'critical', params, aloneSinceWallMs)]
      : [];
  const replica = daemons.find(({ name }) => name === 'redis-partner');
  // A node without a partner has nobody who could confirm anything.
  const isUnheld =
    isLinked && unheldSinceWallMs !== null && hasLasted(unheldSinceWallMs, nowWallMs, ALONE_MS_MIN);
  return [
    ...(replica?.state === 'starting'
      ? [alarm('notReplicated', 'warning', params, replica.sinceWallMs)]
      : []),
    ...(isUnheld ? [alarm('notHeld', 'warning', params, unheldSinceWallMs)] : []),
  ];
}

/** The partner is alive, and what moves the addresses does not hear it (continuity.md, rule 4). */
function ofHeartbeat({ nodeId, serviceAddresses }: PictureNode): readonly Alarm[] {
  return serviceAddresses
    .filter(({ isPathLost }) => isPathLost === true)
    .map(({ address }) => alarm('heartbeatLost', 'warning', { node: nodeId, address }));
}

function ofClock({ nodeId, clockAheadMs }: PictureNode, own: string): readonly Alarm[] {
  const apartMs = Math.abs(clockAheadMs ?? 0);
  if (apartMs <= CLOCKS_APART_MS_MAX) return [];
  const seconds = String(Math.round(apartMs / 1000));
  const params = { node: nodeId, from: own, seconds };
  return [{ ...alarm('clocksApart', 'warning', params), alarmId: `clocksApart ${nodeId}` }];
}

/** One may be chance: two in a row are none. */
function ofTests(tests: readonly PictureTest[]): readonly Alarm[] {
  const failing = tests
    .filter(({ failuresInARow }) => failuresInARow >= 2)
    .map(({ number, trunkId }) => alarm('testCallFails', 'critical', { number, trunk: trunkId }));
  const isOverdue = tests.some((test) => test.isOverdue);
  return isOverdue ? [...failing, alarm('testsOverdue', 'warning', {})] : failing;
}

/** Calls go on without it; what people change cannot be saved. Most nodes are away, or they answer without their stores. */
function ofStore(nodes: readonly PictureNode[], nowWallMs: number): readonly Alarm[] {
  const stores = nodes.flatMap(({ daemons }) => daemons.filter(({ name }) => name === 'rqlited'));
  if (stores.length === 0 || stores.some(({ state }) => state === 'up')) return [];
  const since = stores.map(({ sinceWallMs }) => sinceWallMs).filter((one) => one !== undefined);
  const sinceWallMs = since.length === 0 ? undefined : Math.max(...since);
  const isLasting = hasLasted(sinceWallMs ?? 0, nowWallMs, NO_QUORUM_MS_MIN);
  const away = nodes.filter(({ state }) => state === 'silent');
  const code = 2 * away.length > nodes.length ? 'noQuorum' : 'storesAway';
  return isLasting ? [alarm(code, 'warning', {}, sinceWallMs)] : [];
}

/** All nodes of a place when none of them answers: one trouble, not one of each node and address. */
function findSilentPlace(nodes: readonly PictureNode[], wanted: string): readonly PictureNode[] {
  const there = nodes.filter(({ place }) => place === wanted);
  return there.every(({ state }) => state === 'silent') ? there : [];
}

/** As the DR site sees it when the house is dark, or the line to it is cut. */
function ofHouse(silent: readonly PictureNode[]): readonly Alarm[] {
  const seen = silent.map(({ seenWallMs }) => seenWallMs).filter((one) => one !== null);
  const sinceWallMs = seen.length === 0 ? undefined : Math.max(...seen);
  return silent.length === 0 ? [] : [alarm('houseSilent', 'critical', {}, sinceWallMs)];
}

function ofStanding(
  { nodeId, islandSinceWallMs, isFenced }: PictureNode,
  nowWallMs: number,
): readonly Alarm[] {
  if (isFenced) return [alarm('fenced', 'critical', { node: nodeId }, islandSinceWallMs)];
  const isIsland = islandSinceWallMs !== null && hasLasted(islandSinceWallMs, nowWallMs, ISLAND_MS_MIN);
  return isIsland ? [alarm('island', 'critical', { node: nodeId }, islandSinceWallMs)] : [];
}

function ofMachine({ nodeId, disk, certificates }: PictureNode, nowWallMs: number): readonly Alarm[] {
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
        // Browsers that have once trusted the panel let nobody past one that has ended, and phones do not register.
        return expiresWallMs <= nowWallMs
          ? alarm('certificateEnds', 'critical', { node: nodeId, of, days }, expiresWallMs)
          : alarm('certificateEnds', 'warning', { node: nodeId, of, days });
      }),
  ];
}

/** Nobody can call by a node without one of these. */
const CALL_PATH = ['calls', 'sip-engine', 'rtpengine'];

/** Told by call control, or by the node service, whichever sees it first; one that is away makes the others look so, too. */
function ofCallPath({ nodeId, daemons, ...node }: PictureNode): readonly Alarm[] {
  const params = { node: nodeId };
  const isDown = (name: string): boolean => daemons.some((one) => one.name === name && one.state === 'down');
  if (!node.isControlReachable) return [alarm('callsDown', 'critical', params)];
  return [
    ...(node.isEngineReachable && !isDown('sip-engine') ? [] : [alarm('engineDown', 'critical', params)]),
    ...(node.isMediaReachable && !isDown('rtpengine') ? [] : [alarm('mediaDown', 'critical', params)]),
  ];
}

function ofDaemons({ nodeId, daemons }: PictureNode): readonly Alarm[] {
  return daemons
    .filter(({ name, state }) => state === 'down' && !CALL_PATH.includes(name))
    .map(({ name, sinceWallMs }) =>
      alarm('daemonDown', 'warning', { node: nodeId, daemon: name }, sinceWallMs),
    );
}

function ofSilent({ nodeId, role, seenWallMs }: PictureNode, isUnseen: boolean): Alarm {
  if (role === 'witness') return alarm('voterSilent', 'warning', { node: nodeId });
  return isUnseen
    ? alarm('panelAway', 'warning', { node: nodeId })
    : alarm('nodeSilent', 'critical', { node: nodeId }, seenWallMs);
}

function ofNode(node: PictureNode, isUnseen: boolean, nowWallMs: number): readonly Alarm[] {
  const { nodeId, state } = node;
  if (state === 'voter') return [];
  if (state === 'silent') return [ofSilent(node, isUnseen)];
  return [
    ...ofCallPath(node),
    ...ofDaemons(node),
    ...ofPair(node, nowWallMs),
    ...ofHeartbeat(node),
    ...ofStanding(node, nowWallMs),
    ...ofMachine(node, nowWallMs),
    ...(node.isOverloaded ? [alarm('overloaded', 'critical', { node: nodeId })] : []),
    ...(node.isDraining ? [alarm('draining', 'warning', { node: nodeId })] : []),
    ...(node.routingRefused === null
      ? []
      : [alarm('routingRefused', 'warning', { node: nodeId, version: String(node.routingRefused) })]),
    ...(node.backlogAgeMs > BACKLOG_MS_MAX ? [alarm('storeBehind', 'warning', { node: nodeId })] : []),
  ];
}

function ofAddress({ home, holder, address }: PictureAddress): readonly Alarm[] {
  if (holder === null) return [alarm('addressUnheld', 'critical', { address, home })];
  return holder === home ? [] : [alarm('addressAway', 'warning', { address, home, holder })];
}

/** Somebody has ordered a planned move, and has seen what came of it, unless calls were lost. */
function ofTakeovers(takeovers: readonly PictureTakeover[], nowWallMs: number): readonly Alarm[] {
  return takeovers
    .filter(({ atWallMs }) => nowWallMs - atWallMs < TAKEOVER_MS_SHOWN)
    .filter(({ isPlanned, lost }) => !isPlanned || lost > 0)
    .map(({ address, from, to, kept, lost, tookMs }) => {
      const numbers = { kept: String(kept), lost: String(lost), seconds: (tookMs / 1000).toFixed(1) };
      return alarm('takenOver', 'warning', { address, from, to, ...numbers });
    });
}

/** One alarm a trunk, whatever number of nodes it does not answer; when all are down, those alone that say why. */
function ofTrunks(trunks: readonly PictureTrunk[]): readonly Alarm[] {
  const down = trunks.filter(({ isUp }) => isUp === false);
  const ids = [...new Set(down.map(({ trunkId }) => trunkId))];
  const isCutOff = down.length > 0 && down.length === trunks.length;
  const each = ids.map((trunk) => {
    const ofIt = down.filter(({ trunkId }) => trunkId === trunk);
    const code = ofIt.some(({ isUntrusted }) => isUntrusted) ? 'trunkUntrusted' : 'trunkDown';
    return alarm(code, 'warning', { trunk, nodes: ofIt.map(({ node }) => node.toUpperCase()).join(', ') });
  });
  return isCutOff
    ? [
        alarm('cutOff', 'critical', { trunks: ids.join(', ') }),
        ...each.filter(({ code }) => code === 'trunkUntrusted'),
      ]
    : each;
}

/** The carrier brings no call to that address. While it does not answer at all, that is the trouble. */
function ofRegistrations(trunks: readonly PictureTrunk[], nowWallMs: number): readonly Alarm[] {
  return trunks
    .filter(({ isUp }) => isUp !== false)
    .flatMap(({ trunkId, registrations }) =>
      registrations
        .filter(({ isRegistered, lastStatus }) => !isRegistered && lastStatus !== 0)
        .filter(({ sinceWallMs }) => hasLasted(sinceWallMs, nowWallMs, UNREGISTERED_MS_MIN))
        .map(({ home, lastStatus }) =>
          alarm('trunkUnregistered', 'critical', {
            trunk: trunkId,
            home: home.toUpperCase(),
            status: String(lastStatus),
          }),
        ),
    );
}

/** Of callers who hear busy, nobody in the house knows. Both nodes count the lines of both. */
function ofLines(trunks: readonly PictureTrunk[], nowWallMs: number): readonly Alarm[] {
  const full = trunks.flatMap(({ trunkId, fullSinceWallMs: since }) =>
    since !== null && hasLasted(since, nowWallMs, FULL_MS_MIN) ? [[trunkId, since] as const] : [],
  );
  return [...new Map(full)].map(([trunk, since]) => alarm('trunkFull', 'warning', { trunk }, since));
}

function ofEmergencies({
  nodes,
  calls,
  seats,
  emergencyDepartmentIds,
  nowWallMs,
}: AlarmInput): readonly Alarm[] {
  const waiting = calls.filter(
    ({ emergency, waitingSinceWallMs }) =>
      emergency !== null &&
      waitingSinceWallMs !== null &&
      hasLasted(emergency.sinceWallMs, nowWallMs, EMERGENCY_MS_MAX),
  );
  const since = waiting.map(({ emergency }) => emergency?.sinceWallMs ?? nowWallMs);
  // Without call control of the house nobody knows who is logged in.
  const isKnown = nodes.some(({ place, isControlReachable }) => place === 'site' && isControlReachable);
  const unstaffed = emergencyDepartmentIds.filter(
    (id) =>
      !seats.some(({ callTakerId, departmentIds }) => callTakerId !== null && departmentIds.includes(id)),
  );
  return [
    ...(waiting.length > 0 ? [alarm('emergencyWaits', 'critical', {}, Math.min(...since))] : []),
    ...(isKnown ? unstaffed : []).map((department) =>
      alarm('emergencyUnstaffed', 'critical', { department }),
    ),
  ];
}

/** Of people who have logged in, and wait for calls that cannot come. */
function ofPhones({ seats, emergencyDepartmentIds, nowWallMs }: AlarmInput): readonly Alarm[] {
  const staffed = seats.filter(({ callTakerId, isLeaving }) => callTakerId !== null && !isLeaving);
  const away = staffed.filter(
    ({ awaySinceWallMs }) => awaySinceWallMs !== null && hasLasted(awaySinceWallMs, nowWallMs, AWAY_MS_MIN),
  );
  if (away.length === 0) return [];
  const isCutOff = (id: string): boolean => {
    const own = staffed.filter(({ departmentIds }) => departmentIds.includes(id));
    return own.length > 0 && own.every((seat) => away.includes(seat));
  };
  const isCritical = 2 * away.length >= staffed.length || emergencyDepartmentIds.some(isCutOff);
  const params = { phones: String(away.length), all: String(staffed.length) };
  return [{ ...alarm('phonesAway', isCritical ? 'critical' : 'warning', params), alarmId: 'phonesAway' }];
}

/** Until somebody has said under Calls that he takes care of it. The number is not for everybody who sees the alarm. */
function ofUnreached(calls: readonly PictureCall[]): readonly Alarm[] {
  const since = calls
    .filter(({ callback }) => callback === 'givenUp')
    .map(({ openedWallMs }) => openedWallMs);
  return since.length === 0 ? [] : [alarm('emergencyUnreached', 'critical', {}, Math.min(...since))];
}

export function decideAlarms(input: AlarmInput): readonly Alarm[] {
  const { nodes, addresses, takeovers, trunks, tests, calls, nowWallMs } = input;
  const unseen = findUnseen(nodes);
  const [house, drSite] = [findSilentPlace(nodes, 'site'), findSilentPlace(nodes, 'dr')];
  const told = new Set([...house, ...drSite].map(({ nodeId }) => nodeId));
  const others = nodes.filter(({ nodeId }) => !told.has(nodeId));
  const all = [
    ...ofHouse(house),
    ...ofEmergencies(input),
    ...ofUnreached(calls),
    ...ofPhones(input),
    ...addresses.filter(({ home }) => !told.has(home)).flatMap(ofAddress),
    ...others.flatMap((node) => ofNode(node, node === unseen, nowWallMs)),
    ...others.flatMap((node) => ofClock(node, input.node)),
    ...drSite.map(({ nodeId, seenWallMs }) => alarm('drSilent', 'warning', { node: nodeId }, seenWallMs)),
    ...ofTakeovers(takeovers, nowWallMs),
    ...ofStore(nodes, nowWallMs),
    ...ofTrunks(trunks),
    ...ofRegistrations(trunks, nowWallMs),
    ...ofLines(trunks, nowWallMs),
    ...ofTests(tests),
  ];
  return [
    ...all.filter((one) => one.severity === 'critical'),
    ...all.filter((one) => one.severity !== 'critical'),
  ];
}
