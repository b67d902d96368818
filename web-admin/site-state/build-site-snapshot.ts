/** Builds the site snapshot from the snapshots that the nodes report. Pure. */
import { handlersOf } from '#appliance/business/base/model/directory-lookups.js';
import { lookupBy } from '#cluster/base/lookup-by.js';
import type {
  ControlCall,
  ControlEntry,
  ControlParty,
  ControlSeat,
  TakeoverReport,
  ControlTest,
} from '#cluster/contracts/call-control-status.js';
import type { ApprovalRecord } from '#cluster/store/identity/identity-port.js';
import type { SiteConfig } from '#firmware-config/schema/site.js';
import { APPROVAL_READERS } from '../auth/model/approval-actions.js';
import { approvalStateOf } from '../auth/approval-state.js';
import { partiesOf } from '../auth/approvals.js';
import { isInScope, type CallerScope } from '#appliance/business/base/model/roles.js';
import type { DaemonStatus } from './status-source.js';
import type { Directory } from '#appliance/business/base/directory.js';
import { callsAtSeat, isAtSeat } from './model/own-seat.js';
import { servingNodesOf } from './model/serving-site.js';
import { decideAlarms, findNodeWithoutPanel } from './decide-alarms.js';
import type { NodeSnapshot } from './node-snapshot.js';
import {
  describeService,
  featureAlarms,
  mergeSharedAlarms,
  reportedAlarms,
  serviceAlarms,
  type WatchedService,
} from './service-alarms.js';
import type {
  Alarm,
  SiteSnapshot,
  SnapshotAddress,
  SnapshotCall,
  SnapshotCapacity,
  SnapshotEmergencies,
  SnapshotNode,
  SnapshotParty,
  SnapshotQueue,
  SnapshotSeat,
  SnapshotTakeover,
  SnapshotTest,
} from './site-snapshot.js';
import { mapGuestParties } from './model/call-guests.js';

/** How long the outcome of an approval request is shown, so that the requester still sees it the next morning. */
const OUTCOME_VISIBLE_MS = 24 * 3_600_000;

export interface SeenNode {
  readonly snapshot: NodeSnapshot;
  /** When this panel received the snapshot. */
  readonly seenWallMs: number;
  /** False once the node has stopped responding to polls. */
  readonly isAnswering: boolean;
  /** When the node started to respond, or resumed. */
  readonly answeringSinceWallMs?: number;
}

export interface SnapshotInput {
  readonly site: SiteConfig;
  /** The node that builds the snapshot. */
  readonly node: string;
  readonly seen: ReadonlyMap<string, SeenNode>;
  readonly departmentIds: readonly string[];
  /** The departments to which emergency numbers are routed. */
  readonly emergencyDepartmentIds: readonly string[];
  /** Concurrent call capacity of all trunks; undefined if unknown. */
  readonly trunkLines: number | undefined;
  readonly approvals: readonly ApprovalRecord[];
  /** The seats of the previous snapshot. */
  readonly seatsBefore: readonly SnapshotSeat[];
  /** The recorders and vaults, as this panel sees them. They are only displayed; no failover decision uses them. */
  readonly services?: readonly WatchedService[];
  readonly nowWallMs: number;
}

/** A witness is up if any other node reaches it. */
function stateOfVoter(id: string, seen: SnapshotInput['seen']): SnapshotNode['state'] {
  const voterReports = [...seen.values()].flatMap(({ snapshot, isAnswering }) =>
    isAnswering && snapshot.report.state === 'fresh' ? (snapshot.report.report.voters ?? []) : [],
  );
  const ownReports = voterReports.filter(({ nodeId }) => nodeId === id);
  return ownReports.length === 0 || ownReports.some(({ isUp }) => isUp) ? 'voter' : 'silent';
}

/** A node whose panel does not answer is still running if the node service of any other node reaches its store. */
function stateWithoutPanel(id: string, seen: SnapshotInput['seen']): SnapshotNode['state'] {
  const isRunning = [...seen.values()].some(
    ({ snapshot: { report }, isAnswering }) =>
      isAnswering &&
      report.state === 'fresh' &&
      report.report.replicas?.some(({ nodeId, isResponding }) => nodeId === id && isResponding) === true,
  );
  return isRunning ? 'noPanel' : 'silent';
}

/** rtpengine uses two ports for each of a call's two legs. */
const PORTS_PER_CALL = 4;

/**
 * Lists a node's processes. The node report covers the daemons that the node service probes. The states of the node
 * service, call control and the panel follow from whether they just responded.
 */
function daemonsOf({ report, control }: NodeSnapshot): readonly DaemonStatus[] {
  const probed = (name: string, isUp: boolean): DaemonStatus =>
    isUp ? { name, state: 'up', detail: 'responding' } : { name, state: 'down', detail: 'not responding' };
  return [
    ...(report.state === 'fresh' ? report.report.daemons.filter(({ name }) => name !== 'calls') : []),
    probed('calls', control !== null),
    probed('node', report.state === 'fresh'),
    probed('admin', true),
  ];
}

function nodeOf(
  site: SiteConfig['nodes'][number],
  { site: { nodes }, seen: all, services = [] }: SnapshotInput,
): SnapshotNode {
  const { id, location, role, address, serviceAddress = null } = site;
  const seen = all.get(id);
  const known = seen?.isAnswering === true ? seen.snapshot : undefined;
  const report = known?.report;
  const status = known?.control?.status;
  // Until its restart, call control misses a partner that has been removed.
  const hasPartner = nodes.some((other) => other.id !== id && other.location === location);
  const { partner, replicas } = (hasPartner && status) || {};
  const backlog = status?.records?.backlog;
  const fresh = report?.state === 'fresh' ? report.report : undefined;
  return {
    nodeId: id,
    location,
    role,
    address,
    serviceAddress,
    state: role === 'witness' ? stateOfVoter(id, all) : (report?.state ?? stateWithoutPanel(id, all)),
    seenWallMs: seen?.seenWallMs ?? null,
    summary: fresh?.summary ?? '',
    daemons:
      known === undefined
        ? []
        : [...daemonsOf(known), ...services.filter((one) => one.id === id).map(describeService)],
    serviceAddresses: fresh?.serviceAddresses ?? [],
    isControlReachable: status !== undefined,
    isMediaReachable: status?.isMediaReachable ?? false,
    isEngineReachable: status?.isEngineConnected === true,
    calls: status?.calls ?? 0,
    opened: status?.opened ?? 0,
    backlog: backlog?.entries ?? 0,
    backlogAgeMs: backlog?.oldestAgeMs ?? 0,
    isStoreReachable: backlog?.isStoreReachable ?? false,
    isLinked: partner?.isLinked === true,
    aloneSinceWallMs: partner?.isLinked === false ? partner.sinceWallMs : null,
    unheldSinceWallMs: replicas?.isHeld === false ? replicas.sinceWallMs : null,
    isolatedSinceWallMs: fresh?.isolatedSinceWallMs ?? null,
    ...(fresh?.stalls === undefined ? {} : { stalls: fresh.stalls }),
    ...(fresh?.lines === undefined ? {} : { lines: [...fresh.lines] }),
    emergencyPhones:
      known?.control?.seats.filter((seat) => seat.takesEmergencies && seat.isReachable).length ?? 0,
    isDrServing: status?.isDrServing ?? false,
    isFenced: fresh?.isFenced ?? false,
    clockAheadMs: seen === undefined || known === undefined ? null : known.atWallMs - seen.seenWallMs,
    isDraining: status?.isDraining ?? false,
    isOverloaded: status?.isOverloaded ?? false,
    ...(status?.speech === undefined ? {} : { speech: status.speech.status?.state ?? 'failed' }),
    rejectedMedia: status?.rejectedMedia ?? [],
    reconciled: status?.reconciled ?? [],
    routingVersion: status?.routing?.version ?? null,
    routingRefused: status?.routing?.refused ?? null,
    promptsAwaited: known?.promptsAwaited ?? [],
    disk: known?.machine.disk ?? null,
    certificates: known?.machine.certificates ?? [],
  };
}

function addressesOf(nodes: readonly SnapshotNode[]): readonly SnapshotAddress[] {
  return nodes.flatMap(({ nodeId, location, serviceAddress }) => {
    if (serviceAddress === null) return [];
    // If two nodes claim the address, prefer the newer report: the older may be the last one from a node that has since
    // failed.
    const [holder] = nodes
      .filter((node) => node.serviceAddresses.some((one) => one.address === serviceAddress && one.isHeld))
      .sort((a, b) => (b.seenWallMs ?? 0) - (a.seenWallMs ?? 0));
    const generations = nodes
      .flatMap(({ serviceAddresses }) => serviceAddresses)
      .flatMap(({ address, generation }) => (address === serviceAddress ? (generation ?? []) : []));
    const stale = nodes.filter(
      (node) => node.location === location && ['stale', 'noPanel'].includes(node.state),
    );
    const staleNode = stale.find((node) => node.nodeId === nodeId) ?? stale[0];
    const nodeWithoutPanel = location === 'site' ? findNodeWithoutPanel(nodes) : undefined;
    return [
      {
        homeNodeId: nodeId,
        address: serviceAddress,
        // A crash of the node service or the panel moves no address, so an unclaimed address is still where it was.
        holder: (holder ?? nodeWithoutPanel ?? staleNode)?.nodeId ?? null,
        generation: generations.length === 0 ? null : Math.max(...generations),
      },
    ];
  });
}

function takeoversOf(
  addresses: readonly SnapshotAddress[],
  lists: readonly (readonly TakeoverReport[])[],
): readonly SnapshotTakeover[] {
  return lists
    .flat()
    .map((one) => ({
      ...one,
      address: addresses.find(({ homeNodeId }) => homeNodeId === one.homeNodeId)?.address ?? one.homeNodeId,
    }))
    .sort((a, b) => b.atWallMs - a.atWallMs);
}

function partyOf({ kind, number = '', trunkId = '', seatId = '', nodeId }: ControlParty): SnapshotParty {
  return { kind, number, trunkId, seatId, ...(nodeId === undefined ? {} : { nodeId }) };
}

interface Queued {
  readonly entry: ControlEntry;
  /** Position in the department's queue, starting at 1; null if callback attempts have been abandoned. */
  readonly position: number | null;
}

/** Returns queue positions by call ID. `queue` is in the order in which it is served. */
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

function callOf(node: string, call: ControlCall, queued: Queued | undefined): SnapshotCall {
  const { entry, position = null } = queued ?? {};
  const { queuePosition } = call;
  const mark = entry?.emergency;
  return {
    callId: call.callId,
    node,
    state: call.name,
    direction: call.direction,
    dialled: call.dialled,
    ...(call.application === undefined ? {} : { application: call.application }),
    ...(call.ofCallId === undefined ? {} : { ofCallId: call.ofCallId }),
    ...(call.divertedFrom === undefined ? {} : { divertedFrom: call.divertedFrom }),
    homeNodeId: call.homeNodeId,
    departmentId: entry?.departmentId ?? queuePosition?.departmentId ?? call.departmentId ?? null,
    priority: entry?.priority ?? queuePosition?.priority ?? 0,
    caller: partyOf(call.caller),
    other: call.other === undefined ? null : partyOf(call.other),
    openedWallMs: call.openedWallMs,
    waitingSinceWallMs: entry?.arrivedWallMs ?? null,
    position,
    ringingSeatIds: entry?.offer?.seatIds ?? call.ringingSeatIds ?? [],
    ...(call.recording === undefined ? {} : { recording: call.recording }),
    ...(call.emergencyAlert === undefined ? {} : { emergencyAlert: call.emergencyAlert }),
    ...(call.keywordAlert === undefined ? {} : { keywordAlert: call.keywordAlert }),
    ...(call.intent === undefined ? {} : { intent: call.intent }),
    ...(call.specialties === undefined ? {} : { specialties: [...call.specialties] }),
    ...(call.holdingSeatIds?.length ? { holdingSeatIds: call.holdingSeatIds } : {}),
    ...(call.consultationCallId === undefined ? {} : { consultationCallId: call.consultationCallId }),
    ...(call.conference === undefined ? {} : { conference: mapGuestParties(call.conference, partyOf) }),
    ...(call.transcriptLines === undefined ? {} : { transcriptLines: call.transcriptLines }),
    ...(call.isAutomated === true && { isAutomated: true }),
    ...(call.hasArrivedAsEmergency === true && { hasArrivedAsEmergency: true }),
    isMoved: queuePosition?.movedFrom !== undefined,
    emergency:
      mark !== undefined
        ? { trigger: mark.trigger, sinceWallMs: mark.sinceWallMs, isExternal: mark.isExternalRinging }
        : queuePosition?.trigger !== undefined
          ? { trigger: queuePosition.trigger, sinceWallMs: queuePosition.arrivedWallMs, isExternal: false }
          : call.isEmergency === true
            ? { trigger: '', sinceWallMs: call.openedWallMs, isExternal: false }
            : null,
  };
}

/**
 * Lists callback requests as waiting calls. Both nodes know each queue entry, so only the node that owns it reports it.
 */
function callbacksOf(node: string, queued: Iterable<Queued>): readonly SnapshotCall[] {
  return [...queued].flatMap(({ entry, position }) => {
    const { callId, departmentId, priority, arrivedWallMs, offer, emergency, callback, mediaNode } = entry;
    if (callback === undefined || mediaNode !== node) return [];
    // Each attempt renews the emergency mark, so a wait counts from the arrival. A conversation was no wait.
    const sinceWallMs = callback.isLast === true ? (emergency?.sinceWallMs ?? arrivedWallMs) : arrivedWallMs;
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
        ...(callback.ofCallId === undefined ? {} : { ofCallId: callback.ofCallId }),
        caller: partyOf({ kind: 'trunk', ...callback }),
        other: null,
        openedWallMs: arrivedWallMs,
        waitingSinceWallMs: callback.isGivenUp === true ? null : sinceWallMs,
        position,
        isMoved: false,
        ringingSeatIds: offer?.seatIds ?? [],
        emergency:
          emergency === undefined ? null : { trigger: emergency.trigger, sinceWallMs, isExternal: false },
      },
    ];
  });
}

type SeatLists = readonly (readonly [node: string, seats: readonly ControlSeat[]])[];

/**
 * Drops the other site's entries for seats that the serving site dispatches. Each site claims all seats, so the view of
 * a standby or fenced site counts only when the serving site is down. A call stays at its site through a drill or a
 * failback, so a seat that is on a call only at the other site is shown as that site sees it.
 */
function withoutStandbySeats(lists: SeatLists, nodes: readonly SnapshotNode[]): SeatLists {
  const servingNodeIds = new Set(servingNodesOf(nodes).map(({ nodeId }) => nodeId));
  const findSeatIds = (isServing: boolean, isWanted: (seat: ControlSeat) => boolean): ReadonlySet<string> =>
    new Set(
      lists
        .flatMap(([node, seats]) => (servingNodeIds.has(node) === isServing ? seats.filter(isWanted) : []))
        .map(({ seatId }) => seatId),
    );
  const isOnCall = ({ state }: ControlSeat): boolean => state === 'talking';
  const dispatched = findSeatIds(true, ({ dispatchNode = '' }) => servingNodeIds.has(dispatchNode));
  const [onCallHere, onCallThere] = [findSeatIds(true, isOnCall), findSeatIds(false, isOnCall)];
  const isAtOtherSite = (seatId: string): boolean => onCallThere.has(seatId) && !onCallHere.has(seatId);
  return lists.map(([node, seats]) => [
    node,
    seats.filter(({ seatId }) =>
      servingNodeIds.has(node) ? !isAtOtherSite(seatId) : isAtOtherSite(seatId) || !dispatched.has(seatId),
    ),
  ]);
}

/**
 * Merges the nodes' seat lists. Both nodes know every phone; the report of the dispatching node wins while that node
 * responds.
 */
function mergeSeats(
  lists: SeatLists,
  nodes: readonly SnapshotNode[],
  { seatsBefore, nowWallMs }: SnapshotInput,
): SnapshotSeat[] {
  const unavailableSince = new Map(seatsBefore.map((seat) => [seat.seatId, seat.unavailableSinceWallMs]));
  const merged = new Map<string, SnapshotSeat>();
  for (const [node, seats] of withoutStandbySeats(lists, nodes))
    for (const { seatId, extension, agentId, reason, ...seat } of seats) {
      if (merged.has(seatId) && seat.dispatchNode !== node) continue;
      const { state, departmentIds, takesEmergencies, isReachable, dispatchNode } = seat;
      merged.set(seatId, {
        seatId,
        extension,
        state,
        departmentIds,
        ...(seat.barredDepartmentIds === undefined ? {} : { barredDepartmentIds: seat.barredDepartmentIds }),
        takesEmergencies,
        isReachable,
        agentId: agentId ?? null,
        reason: reason ?? null,
        stateSinceWallMs: seat.stateSinceWallMs,
        isLeaving: seat.isLeaving,
        hasCallToNote: seat.hasCallToNote,
        ...(seat.callId === undefined ? {} : { callId: seat.callId }),
        unavailableSinceWallMs: isReachable ? null : (unavailableSince.get(seatId) ?? nowWallMs),
        node: isReachable ? (dispatchNode ?? node) : null,
      });
    }
  return [...merged.values()].sort((a, b) => a.extension.localeCompare(b.extension));
}

function mergeTests(lists: readonly (readonly ControlTest[])[]): readonly SnapshotTest[] {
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

const callsOfDepartment = lookupBy(({ departmentId }: SnapshotCall) => [departmentId]);
const seatsOfDepartment = lookupBy(({ departmentIds }: SnapshotSeat) => departmentIds);

function queueOf(
  departmentId: string,
  calls: readonly SnapshotCall[],
  seats: readonly SnapshotSeat[],
): SnapshotQueue {
  const all = callsOfDepartment(calls, departmentId).filter((one) => one.waitingSinceWallMs !== null);
  // A dropped emergency call still counts as waiting. Other callback requests are not urgent and are counted
  // separately.
  const waiting = all.filter(({ callback, emergency }) => callback === undefined || emergency !== null);
  const members = seatsOfDepartment(seats, departmentId).filter(
    (seat) => seat.barredDepartmentIds?.includes(departmentId) !== true,
  );
  const since = waiting.map(({ waitingSinceWallMs }) => waitingSinceWallMs ?? Infinity);
  return {
    departmentId,
    waiting: waiting.length,
    emergencies: waiting.filter(({ emergency }) => emergency !== null).length,
    callbacks: all.length - waiting.length,
    oldestWallMs: since.length === 0 ? null : Math.min(...since),
    seatsReady: members.filter(({ state, isReachable }) => state === 'ready' && isReachable).length,
    seatsTalking: members.filter(({ state }) => state === 'talking').length,
    seatsIn: members.filter(({ agentId }) => agentId !== null).length,
  };
}

function emergenciesOf(calls: readonly SnapshotCall[]): SnapshotEmergencies {
  const all = calls.filter(({ emergency, callback }) => emergency !== null && callback !== 'givenUp');
  const waiting = all.filter(({ waitingSinceWallMs }) => waitingSinceWallMs !== null);
  const since = waiting.map(({ emergency }) => emergency?.sinceWallMs ?? Infinity);
  return {
    waiting: waiting.length,
    talking: all.length - waiting.length,
    oldestWallMs: since.length === 0 ? null : Math.min(...since),
  };
}

function capacityOf(
  { site, seen, trunkLines }: SnapshotInput,
  nodes: readonly SnapshotNode[],
): SnapshotCapacity {
  const measured = servingNodesOf(nodes).flatMap(
    ({ nodeId }) => seen.get(nodeId)?.snapshot.machine.callsMax ?? [],
  );
  const bounds = [
    { bound: 'machine', aloneCalls: Math.min(...measured) },
    {
      bound: 'mediaPorts',
      aloneCalls: Math.floor((site.rtp.portMax - site.rtp.portMin + 1) / PORTS_PER_CALL),
    },
    { bound: 'trunkLines', aloneCalls: trunkLines ?? Infinity },
  ] as const;
  const narrowest = bounds.reduce((least, one) => (one.aloneCalls < least.aloneCalls ? one : least));
  return { ...narrowest, nowCalls: servingNodesOf(nodes).reduce((sum, { calls }) => sum + calls, 0) };
}

/**
 * Returns since when a service's host is known to be up, or undefined if it is already reported as offline. A separate
 * vault host counts as up while any node of its location is.
 */
function findHostUpSince(
  { id, location }: WatchedService,
  nodes: readonly SnapshotNode[],
  seen: SnapshotInput['seen'],
): number | undefined {
  const own = nodes.filter(({ nodeId }) => nodeId === id);
  const since = (own.length > 0 ? own : nodes.filter((node) => node.location === location))
    .filter((node) => node.state !== 'silent' || node === findNodeWithoutPanel(nodes))
    .map(({ nodeId }) => seen.get(nodeId)?.answeringSinceWallMs ?? 0);
  return since.length === 0 ? undefined : Math.min(...since);
}

function reportedAlarmsOf(input: SnapshotInput, nodes: readonly SnapshotNode[]): readonly Alarm[] {
  const { seen, services = [], nowWallMs } = input;
  const snapshots = [...seen.values()].flatMap(({ snapshot, isAnswering }) => (isAnswering ? snapshot : []));
  return [
    ...mergeSharedAlarms(
      snapshots.flatMap(({ nodeId, control }) =>
        reportedAlarms('calls', nodeId, control?.status.alarms ?? []),
      ),
    ),
    ...services.flatMap((one) => serviceAlarms(one, findHostUpSince(one, nodes, seen), nowWallMs)),
    ...featureAlarms(snapshots.flatMap(({ alarms }) => alarms)),
  ];
}

export function describeSite(input: SnapshotInput): SiteSnapshot {
  const { site, seen, nowWallMs, emergencyDepartmentIds } = input;
  const nodes = site.nodes.map((node) => nodeOf(node, input));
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
    nodes,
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
      registrations: registrations.map(
        ({ homeNodeId, isRegistered, lastStatus: answer, sinceWallMs: since, listsOthers }) => ({
          homeNodeId,
          isRegistered,
          ...(listsOthers === undefined ? {} : { listsOthers }),
          lastStatus: answer,
          sinceWallMs: since,
        }),
      ),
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
      reported: reportedAlarmsOf(input, nodes),
      nowWallMs,
    }),
    capacity: capacityOf(input, nodes),
    approvals: approvalsOf(input.approvals, nowWallMs),
  };
}

/** Lists pending approvals and recent outcomes. Withdrawn requests are omitted because the requester already knows. */
function approvalsOf(records: readonly ApprovalRecord[], nowWallMs: number): SiteSnapshot['approvals'] {
  return records
    .filter(
      ({ decidedWallMs, expiresWallMs }) => nowWallMs - (decidedWallMs ?? expiresWallMs) < OUTCOME_VISIBLE_MS,
    )
    .filter(({ state }) => state !== 'withdrawn')
    .map((record) => {
      const { approvalId, kind, requestedBy } = record;
      const [, ...authorIds] = partiesOf(record);
      const state = approvalStateOf(record, nowWallMs);
      const { page, outcome } = record.details;
      return {
        approvalId,
        kind,
        requestedBy,
        state,
        ...(authorIds.length > 0 && { authorIds }),
        ...(page !== undefined && { page }),
        ...(outcome !== undefined && { outcome }),
      };
    });
}

/**
 * Filters approvals for one account: pending ones for roles that may read approvals, unless the account has prepared
 * their subject, and outcomes for the requester.
 */
export function approvalsFor(
  { approvals }: Pick<SiteSnapshot, 'approvals'>,
  { accountId, roles }: { readonly accountId: string; readonly roles: readonly string[] },
): SiteSnapshot['approvals'] {
  const isReader = APPROVAL_READERS.some((role) => roles.includes(role));
  return approvals.filter(({ state, requestedBy, authorIds = [] }) =>
    state === 'pending' ? isReader && !authorIds.includes(accountId) : requestedBy === accountId,
  );
}

/**
 * Filters the snapshot's calls to those that an account may see: calls of its departments, calls dialled by their
 * agents and seats, and the call at its own seat. Call counts are not restricted.
 */
export function snapshotFor(
  snapshot: SiteSnapshot,
  scope: CallerScope,
  directory: Directory,
  ownSeatId?: string,
): SiteSnapshot {
  if (scope.kind === 'all') return snapshot;
  const handlers = handlersOf(directory, scope);
  const [agents, seats] = [new Set(handlers.agents), new Set(handlers.seats)];
  const own = snapshot.seats.filter(({ seatId, agentId }) => seats.has(seatId) || agents.has(agentId ?? ''));
  const handled = new Set(callsAtSeat(snapshot.calls, ...own.map(({ seatId }) => seatId)));
  const isSeen = (call: SnapshotCall): boolean =>
    isInScope(scope, call.departmentId) ||
    isAtSeat(call, ownSeatId) ||
    (call.departmentId === null && handled.has(call));
  return { ...snapshot, calls: snapshot.calls.filter(isSeen) };
}

/** Removes agent identities and approvals, for a wall board that passers-by can see. */
export function withoutStaff(snapshot: SiteSnapshot): SiteSnapshot {
  const seats = snapshot.seats.map((seat) => (seat.agentId === null ? seat : { ...seat, agentId: '' }));
  return { ...snapshot, seats, approvals: [], helpRequests: [] };
}
