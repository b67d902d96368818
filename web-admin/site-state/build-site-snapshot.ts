/** The site as one value, made of what each node says of itself. Pure. */
import type { ApprovalRecord } from '../../cluster/store/identity/identity-port.js';
import type { SiteDocument } from '../../firmware-config/schema/site.js';
import { APPROVAL_READERS } from '../auth/model/approval-actions.js';
import { approvalStateOf } from '../auth/approval-state.js';
import { isInScope, type CallerScope } from '../auth/model/roles.js';
import type { DaemonStatus } from './status-source.js';
import type { Directory } from './directory.js';
import { handlersOf, isAtSeat } from './model/own-seat.js';
import { decideAlarms, findUnseen } from './decide-alarms.js';
import type {
  ControlCall,
  ControlEntry,
  ControlParty,
  ControlSeat,
  ControlTakeover,
  ControlTest,
  NodeSnapshot,
} from './node-snapshot.js';
import type {
  LivePicture,
  PictureAddress,
  PictureCall,
  PictureCapacity,
  PictureEmergencies,
  PictureNode,
  PictureParty,
  PictureQueue,
  PictureSeat,
  PictureTakeover,
  PictureTest,
} from './site-snapshot.js';

/** What came of a request is told to whoever comes back the next morning. */
const NEWS_MS = 24 * 3_600_000;

export interface SeenNode {
  readonly snapshot: NodeSnapshot;
  /** When this panel got it. */
  readonly seenWallMs: number;
  /** The last question was answered. */
  readonly isAnswering: boolean;
}

export interface PictureInput {
  readonly site: SiteDocument;
  /** The node that makes the picture. */
  readonly node: string;
  readonly seen: ReadonlyMap<string, SeenNode>;
  readonly departmentIds: readonly string[];
  /** Those of them to which numbers for emergencies lead. */
  readonly emergencyDepartmentIds: readonly string[];
  /** Calls at a time over all trunks; undefined: not known. */
  readonly trunkLines: number | undefined;
  readonly approvals: readonly ApprovalRecord[];
  /** Of the picture before this one. */
  readonly seatsBefore: readonly PictureSeat[];
  readonly nowWallMs: number;
}

/** Whoever of the others reaches it says so; those of an older release say nothing of it. */
function stateOfVoter(id: string, seen: PictureInput['seen']): PictureNode['state'] {
  const said = [...seen.values()].flatMap(({ snapshot, isAnswering }) =>
    isAnswering && snapshot.report.state === 'fresh' ? (snapshot.report.report.voters ?? []) : [],
  );
  const words = said.filter(({ nodeId }) => nodeId === id);
  return words.length === 0 || words.some(({ isUp }) => isUp) ? 'voter' : 'silent';
}

/** rtpengine takes two ports for each of two legs. */
const PORTS_PER_CALL = 4;

/**
 * Its report tells of what the node service asks. Of the node service, call control and the panel itself the panel knows: it
 * has just asked them.
 */
function daemonsOf({ report, control }: NodeSnapshot): readonly DaemonStatus[] {
  const asked = (name: string, isUp: boolean): DaemonStatus =>
    isUp ? { name, state: 'up', detail: 'answers' } : { name, state: 'down', detail: 'gives no answer' };
  return [
    ...(report.state === 'fresh' ? report.report.daemons.filter(({ name }) => name !== 'calls') : []),
    asked('calls', control !== null),
    asked('node', report.state === 'fresh'),
    asked('admin', true),
  ];
}

function nodeOf(site: SiteDocument['nodes'][number], all: PictureInput['seen']): PictureNode {
  const { id, place, role, address, serviceAddress = null } = site;
  const seen = all.get(id);
  const known = seen?.isAnswering === true ? seen.snapshot : undefined;
  const report = known?.report;
  const status = known?.control?.status;
  const backlog = status?.records?.backlog;
  const fresh = report?.state === 'fresh' ? report.report : undefined;
  return {
    nodeId: id,
    place,
    role,
    address,
    serviceAddress,
    state: role === 'witness' ? stateOfVoter(id, all) : (report?.state ?? 'silent'),
    seenWallMs: seen?.seenWallMs ?? null,
    sentence: fresh?.sentence ?? '',
    daemons: known === undefined ? [] : daemonsOf(known),
    serviceAddresses: fresh?.serviceAddresses ?? [],
    isControlReachable: status !== undefined,
    isMediaReachable: status?.isMediaReachable ?? false,
    isEngineReachable: status !== undefined && status.isEngineThere !== false,
    calls: status?.calls ?? 0,
    opened: status?.opened ?? 0,
    backlog: backlog?.entries ?? 0,
    backlogAgeMs: backlog?.oldestAgeMs ?? 0,
    isStoreReachable: backlog?.isStoreReachable ?? false,
    isLinked: status?.partner?.isLinked === true,
    aloneSinceWallMs: status?.partner?.isLinked === false ? status.partner.sinceWallMs : null,
    unheldSinceWallMs: status?.copies?.isHeld === false ? status.copies.sinceWallMs : null,
    islandSinceWallMs: fresh?.islandSinceWallMs ?? null,
    isFenced: fresh?.isFenced ?? false,
    clockAheadMs: seen === undefined || known === undefined ? null : known.atWallMs - seen.seenWallMs,
    isDraining: status?.isDraining ?? false,
    isOverloaded: status?.isOverloaded ?? false,
    reconciled: status?.reconciled ?? [],
    routingVersion: status?.routing?.version ?? null,
    routingRefused: status?.routing?.refused ?? null,
    promptsAwaited: known?.promptsAwaited ?? [],
    disk: known?.machine?.disk ?? null,
    certificates: known?.machine?.certificates ?? [],
  };
}

function addressesOf(nodes: readonly PictureNode[]): readonly PictureAddress[] {
  return nodes.flatMap(({ nodeId, place, serviceAddress }) => {
    if (serviceAddress === null) return [];
    // Of two that say so, the later word counts: the earlier one may be the last of a node that has died since.
    const [holder] = nodes
      .filter((node) => node.serviceAddresses.some((one) => one.address === serviceAddress && one.isHeld))
      .sort((a, b) => (b.seenWallMs ?? 0) - (a.seenWallMs ?? 0));
    const generations = nodes
      .flatMap(({ serviceAddresses }) => serviceAddresses)
      .flatMap(({ address, generation }) => (address === serviceAddress ? (generation ?? []) : []));
    const stale = nodes.filter((node) => node.place === place && node.state === 'stale');
    const untold = stale.find((node) => node.nodeId === nodeId) ?? stale[0];
    const unseen = place === 'site' ? findUnseen(nodes) : undefined;
    return [
      {
        home: nodeId,
        address: serviceAddress,
        // The death of a node service moves nothing: what nobody else holds is where it was.
        holder: (holder ?? unseen ?? untold)?.nodeId ?? null,
        generation: generations.length === 0 ? null : Math.max(...generations),
      },
    ];
  });
}

function takeoversOf(
  addresses: readonly PictureAddress[],
  lists: readonly (readonly ControlTakeover[])[],
): readonly PictureTakeover[] {
  return lists
    .flat()
    .map((one) => ({ ...one, address: addresses.find(({ home }) => home === one.home)?.address ?? one.home }))
    .sort((a, b) => b.atWallMs - a.atWallMs);
}

function partyOf({ kind, number = '', trunkId = '', seatId = '' }: ControlParty): PictureParty {
  return { kind, number, trunkId, seatId };
}

interface Queued {
  readonly entry: ControlEntry;
  /** 1: the next of the department; null: nobody calls him any more. */
  readonly position: number | null;
}

/** By call. The queue comes in the order in which it is served. */
function positionsOf(queue: readonly ControlEntry[]): ReadonlyMap<string, Queued> {
  const counts = new Map<string, number>();
  return new Map(
    queue.map((entry): readonly [string, Queued] => {
      if (entry.callback?.isGivenUp === true) return [entry.callId, { entry, position: null }];
      const position = (counts.get(entry.departmentId) ?? 0) + 1;
      counts.set(entry.departmentId, position);
      return [entry.callId, { entry, position }];
    }),
  );
}

function callOf(node: string, call: ControlCall, queued: Queued | undefined): PictureCall {
  const { entry, position = null } = queued ?? {};
  const { place } = call;
  const mark = entry?.emergency;
  return {
    callId: call.callId,
    node,
    state: call.name,
    direction: call.direction,
    dialled: call.dialled,
    ...(call.home === undefined ? {} : { home: call.home }),
    departmentId: entry?.departmentId ?? place?.departmentId ?? call.departmentId ?? null,
    priority: entry?.priority ?? place?.priority ?? 0,
    caller: partyOf(call.caller),
    other: call.other === undefined ? null : partyOf(call.other),
    openedWallMs: call.openedWallMs,
    waitingSinceWallMs: entry?.arrivedWallMs ?? null,
    position,
    ringingSeatIds: entry?.offer?.seatIds ?? call.ringingSeatIds ?? [],
    isMoved: place?.movedFrom !== undefined,
    emergency:
      mark !== undefined
        ? { trigger: mark.trigger, sinceWallMs: mark.sinceWallMs, isOutside: mark.isOutsideRung }
        : place?.trigger !== undefined
          ? { trigger: place.trigger, sinceWallMs: place.arrivedWallMs, isOutside: false }
          : call.isEmergency === true
            ? { trigger: '', sinceWallMs: call.openedWallMs, isOutside: false }
            : null,
  };
}

/** Who is called back waits as others do, but for nobody on the line. Both nodes know of his place; whoever has it tells of it. */
function callbacksOf(node: string, queued: Iterable<Queued>): readonly PictureCall[] {
  return [...queued].flatMap(({ entry, position }) => {
    const { callId, departmentId, priority, arrivedWallMs, offer, emergency, callback, mediaNode } = entry;
    if (callback === undefined || mediaNode !== node) return [];
    return [
      {
        callId,
        node,
        state: 'callback',
        direction: 'inbound',
        dialled: '',
        departmentId,
        priority,
        callback: callback.isGivenUp === true ? 'givenUp' : callback.reason,
        caller: partyOf({ kind: 'trunk', ...callback }),
        other: null,
        openedWallMs: arrivedWallMs,
        waitingSinceWallMs: callback.isGivenUp === true ? null : arrivedWallMs,
        position,
        isMoved: false,
        ringingSeatIds: offer?.seatIds ?? [],
        // Each attempt makes a new mark.
        emergency:
          emergency === undefined
            ? null
            : { trigger: emergency.trigger, sinceWallMs: arrivedWallMs, isOutside: false },
      },
    ];
  });
}

type SeatLists = readonly (readonly [node: string, seats: readonly ControlSeat[]])[];

/** The DR site has all seats for its own, for callers who reach nobody else: of the hospital's it is believed only when that is dark. */
function withoutStandIns(lists: SeatLists, site: SiteDocument): SeatLists {
  const inHouse = new Set(site.nodes.filter(({ place }) => place === 'site').map(({ id }) => id));
  const ofHouse = new Set(
    lists
      .flatMap(([node, seats]) => (inHouse.has(node) ? seats : []))
      .flatMap(({ seatId, dispatchNode = '' }) => (inHouse.has(dispatchNode) ? seatId : [])),
  );
  return lists.map(([node, seats]) => [
    node,
    inHouse.has(node) ? seats : seats.filter(({ seatId }) => !ofHouse.has(seatId)),
  ]);
}

/** Both nodes know of every phone: the word of the one that dispatches the seat counts, as long as it is there. */
function mergeSeats(lists: SeatLists, { site, seatsBefore, nowWallMs }: PictureInput): PictureSeat[] {
  const awaySince = new Map(seatsBefore.map((seat) => [seat.seatId, seat.awaySinceWallMs]));
  const merged = new Map<string, PictureSeat>();
  for (const [node, seats] of withoutStandIns(lists, site))
    for (const { seatId, extension, callTakerId, reason, ...seat } of seats) {
      if (merged.has(seatId) && seat.dispatchNode !== node) continue;
      const { state, departmentIds, takesEmergencies, isReachable, dispatchNode } = seat;
      merged.set(seatId, {
        seatId,
        extension,
        state,
        departmentIds,
        takesEmergencies,
        isReachable,
        callTakerId: callTakerId ?? null,
        reason: reason ?? null,
        isLeaving: seat.isLeaving ?? false,
        hasCallToNote: seat.hasCallToNote ?? state === 'wrapUp',
        awaySinceWallMs: isReachable ? null : (awaySince.get(seatId) ?? nowWallMs),
        node: isReachable ? (dispatchNode ?? node) : null,
      });
    }
  return [...merged.values()].sort((a, b) => a.extension.localeCompare(b.extension));
}

function mergeTests(lists: readonly (readonly ControlTest[])[]): readonly PictureTest[] {
  const merged = new Map<string, ControlTest>();
  for (const one of lists.flat()) {
    const key = `${one.number} ${one.trunkId}`;
    if ((one.atWallMs ?? 0) >= (merged.get(key)?.atWallMs ?? 0)) merged.set(key, one);
  }
  return [...merged.values()].map(({ outcome, status, returnedMs, atWallMs, ...test }) => ({
    number: test.number,
    trunkId: test.trunkId,
    failuresInARow: test.failuresInARow,
    outcome: outcome ?? null,
    status: status ?? null,
    returnedMs: returnedMs ?? null,
    atWallMs: atWallMs ?? null,
    isOverdue: test.isOverdue === true,
  }));
}

function queueOf(
  departmentId: string,
  calls: readonly PictureCall[],
  seats: readonly PictureSeat[],
): PictureQueue {
  const all = calls.filter((one) => one.departmentId === departmentId && one.waitingSinceWallMs !== null);
  // An emergency whose line broke waits for help as before; others who have hung up need not be hurried for.
  const waiting = all.filter(({ callback, emergency }) => callback === undefined || emergency !== null);
  const members = seats.filter((seat) => seat.departmentIds.includes(departmentId));
  const since = waiting.map(({ waitingSinceWallMs }) => waitingSinceWallMs ?? Infinity);
  return {
    departmentId,
    waiting: waiting.length,
    emergencies: waiting.filter(({ emergency }) => emergency !== null).length,
    callbacks: all.length - waiting.length,
    oldestWallMs: since.length === 0 ? null : Math.min(...since),
    seatsReady: members.filter(({ state, isReachable }) => state === 'ready' && isReachable).length,
    seatsTalking: members.filter(({ state }) => state === 'talking').length,
    seatsIn: members.filter(({ callTakerId }) => callTakerId !== null).length,
  };
}

function emergenciesOf(calls: readonly PictureCall[]): PictureEmergencies {
  const all = calls.filter(({ emergency, callback }) => emergency !== null && callback !== 'givenUp');
  const waiting = all.filter(({ waitingSinceWallMs }) => waitingSinceWallMs !== null);
  const since = waiting.map(({ emergency }) => emergency?.sinceWallMs ?? Infinity);
  return {
    waiting: waiting.length,
    talking: all.length - waiting.length,
    oldestWallMs: since.length === 0 ? null : Math.min(...since),
  };
}

function capacityOf({ site, trunkLines }: PictureInput, nodes: readonly PictureNode[]): PictureCapacity {
  const bounds = [
    { bound: 'machine', aloneCalls: site.media.callsMax },
    {
      bound: 'mediaPorts',
      aloneCalls: Math.floor((site.rtp.portMax - site.rtp.portMin + 1) / PORTS_PER_CALL),
    },
    { bound: 'trunkLines', aloneCalls: trunkLines ?? Infinity },
  ] as const;
  const narrowest = bounds.reduce((least, one) => (one.aloneCalls < least.aloneCalls ? one : least));
  const pair = nodes.filter(({ place }) => place === 'site');
  return { ...narrowest, nowCalls: pair.reduce((sum, { calls }) => sum + calls, 0) };
}

export function describeSite(input: PictureInput): LivePicture {
  const { site, seen, nowWallMs, emergencyDepartmentIds } = input;
  const nodes = site.nodes.map((node) => nodeOf(node, seen));
  const controls = [...seen].flatMap(([id, { snapshot, isAnswering }]) =>
    isAnswering && snapshot.control !== null ? [[id, snapshot.control] as const] : [],
  );
  const calls = controls.flatMap(([id, control]) => {
    const positions = positionsOf(control.queue);
    return [
      ...control.calls.map((one) => callOf(id, one, positions.get(one.callId))),
      ...callbacksOf(id, positions.values()),
    ];
  });
  const seats = mergeSeats(
    controls.map(([id, control]) => [id, control.seats]),
    input,
  );
  const trunks = controls.flatMap(([id, control]) =>
    control.trunks.map(({ trunkId, isUp = null, lastStatus = null, registrations = [], ...trunk }) => ({
      trunkId,
      node: id,
      isUp,
      lastStatus,
      sinceWallMs: trunk.sinceWallMs,
      isUntrusted: trunk.isUntrusted ?? false,
      fullSinceWallMs: trunk.fullSinceWallMs ?? null,
      registrations: registrations.map(({ home, isRegistered, lastStatus: answer, sinceWallMs: since }) => ({
        home,
        isRegistered,
        lastStatus: answer,
        sinceWallMs: since,
      })),
    })),
  );
  const addresses = addressesOf(nodes);
  const takeovers = takeoversOf(
    addresses,
    controls.map(([, { status }]) => status.takeovers ?? []),
  );
  const tests = mergeTests(controls.map(([, { status }]) => status.tests ?? []));
  return {
    atWallMs: nowWallMs,
    node: input.node,
    nodes,
    addresses,
    takeovers,
    trunks,
    seats,
    tests,
    calls: calls.sort((a, b) => a.openedWallMs - b.openedWallMs),
    queues: input.departmentIds.map((id) => queueOf(id, calls, seats)),
    emergencies: emergenciesOf(calls),
    alarms: decideAlarms({
      node: input.node,
      nodes,
      addresses,
      takeovers,
      trunks,
      tests,
      calls,
      seats,
      emergencyDepartmentIds,
      nowWallMs,
    }),
    capacity: capacityOf(input, nodes),
    approvals: approvalsOf(input.approvals, nowWallMs),
  };
}

/** What waits, and what came of the others as long as it is news. Whoever has withdrawn something knows it. */
function approvalsOf(records: readonly ApprovalRecord[], nowWallMs: number): LivePicture['approvals'] {
  return records
    .filter(({ decidedWallMs, expiresWallMs }) => nowWallMs - (decidedWallMs ?? expiresWallMs) < NEWS_MS)
    .filter(({ state }) => state !== 'withdrawn')
    .map((record) => {
      const { approvalId, kind, requestedBy } = record;
      return { approvalId, kind, requestedBy, state: approvalStateOf(record, nowWallMs) };
    });
}

/** What waits, for those who have to do with approvals; an outcome is for whoever has asked. */
export function approvalsFor(
  { approvals }: Pick<LivePicture, 'approvals'>,
  { accountId, roles }: { readonly accountId: string; readonly roles: readonly string[] },
): LivePicture['approvals'] {
  const isReader = APPROVAL_READERS.some((role) => roles.includes(role));
  return approvals.filter(({ state, requestedBy }) =>
    state === 'pending' ? isReader : requestedBy === accountId,
  );
}

/**
 * What of it an account may see: callers of its own departments, what people dial there, and whoever is at its own seat;
 * numbers of calls are no secret.
 */
export function pictureFor(
  picture: LivePicture,
  scope: CallerScope,
  directory: Directory,
  ownSeatId?: string,
): LivePicture {
  if (scope.kind === 'all') return picture;
  const { callTakers, seats } = handlersOf(directory, scope);
  const own = picture.seats.filter(
    ({ seatId, callTakerId }) => seats.includes(seatId) || callTakers.includes(callTakerId ?? ''),
  );
  const isSeen = (call: PictureCall): boolean =>
    isInScope(scope, call.departmentId) ||
    isAtSeat(call, ownSeatId) ||
    (call.departmentId === null && own.some(({ seatId }) => isAtSeat(call, seatId)));
  return { ...picture, calls: picture.calls.filter(isSeen) };
}

/** For a screen that anybody walks past: who sits where, and who has asked for what, is for whoever logs in. */
export function withoutPeople(picture: LivePicture): LivePicture {
  const seats = picture.seats.map((seat) =>
    seat.callTakerId === null ? seat : { ...seat, callTakerId: '' },
  );
  return { ...picture, seats, approvals: [] };
}
