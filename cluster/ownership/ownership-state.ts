/**
 * State machine for the ownership of one service address, as one partner sees it (continuity rules 1, 2, 4, 9). It is
 * level-triggered: the same view always gives the same result, so a lost message does no harm.
 *
 *                   master                     partner has confirmed
 *      Other ─────────────────────► Taker ───────────────────────────► Settled ◄────────────┐
 *      │ ▲ ▲ ▲                        ▲ │                                │ │ ▲               │
 *      │ │ │ └── offer gone ─ Preparing │ higher generation              │ │ └─ not prepared ┤
 *      │ │ │                    ▲ │     ▼ at the partner                 │ └─ order ─► Offering
 *      │ │ └ partner offers ────┘ │  Superseded ◄────────────────────────┘               │ prepared
 *      │ │                        │     │   partner's claim, or not master               ▼
 *      │ └────────────────────────┴─────┴────────────────────────────────────────── Leaving
 *      │ master, and the partner          still holds
 *      └───────────────────────► Doubting ──────────► Yielding ──► Other: it is heard, or holds no longer
 *        is alive and holds         └── it does not: Taker
 *
 * The number in each entry is keepalived's priority in that state; -254 is the weight that puts it into FAULT.
 *
 * - Other: the partner holds the address, or neither node does. 100, or 250 as soon as the partner offers it.
 * - Preparing: the partner has offered the address and the local keepalived is ready for it. The address is on the
 *   interface and announced, but VRRP has not moved yet. 250, because a stall of either node can make keepalived master
 *   before the partner has released the address. At 100 it would lose the election before its priority was raised, and the
 *   partner would then give way to a generation that no node serves (docs/adr/0188).
 * - Doubting: keepalived made this node master although the partner is alive and claims the address. Either the partner
 *   releases it within milliseconds, or its advertisements are not arriving. 100, so that a partner whose keepalived
 *   stalled keeps the address when it resumes.
 * - Yielding: the partner's advertisements are not arriving, so no takeover is needed (rule 4). -254 until they arrive
 *   again.
 * - Damping: like Other, but the nodes have been stalling, so this node waits for seconds before it takes the address
 *   (docs/adr/0084). -254. It is entered from Other and Yielding, and returns to Other.
 * - Taker: this node is master in a new generation that the partner has not confirmed. 250, so that a frozen partner
 *   releases the address as soon as it resumes (measured: at 200 against 200 both step down and neither serves). 150
 *   until this node knows that its generation is the higher one: it may have booted on a switch port that does not
 *   forward yet, and the serving node must keep the address. 175 after some seconds without a quorum: this node may be
 *   the one that is cut off, and a partner that kept serving then keeps the address and its calls (docs/adr/0045).
 * - Settled: this node is master and the partner has confirmed it. 200.
 * - Offering: a planned move is waiting for the partner to put the address on its interface. 200.
 * - Leaving: this node releases the address so that the partner becomes master within milliseconds. -254.
 * - Superseded: the partner holds a higher generation while the local keepalived is hung as master, so this node
 *   removes the address from the interface itself. -254. Yielding follows until the partner's advertisements arrive.
 *
 * Every state except Yielding and Damping returns to Other when VRRP reports that this node is not master. Leaving first
 * waits for the partner's claim.
 */
import type { OwnershipStateName } from '../contracts/node-service.js';
import type { OwnershipClaim } from './ownership-record.js';

export interface OwnershipState {
  readonly name: OwnershipStateName;
  /** Monotonic time in milliseconds at which `name` last changed. */
  readonly sinceMs: number;
  readonly generation: number;
  readonly holder: string;
  /** How many times this node announced itself as master and then yielded the address to the partner. */
  readonly yields: number;
  /** The value of the partner's `yields` to which this node last responded with an announcement. */
  readonly yieldsAnswered: number;
  /** ID of the planned move, in Preparing, Offering and Leaving. */
  readonly moveId?: string;
  /** In Taker and Settled: the address was received through a requested move. */
  readonly isPlanned?: true;
  /**
   * The generation in which this node took the address, while it holds it. Later generations only record that it kept
   * the address.
   */
  readonly ownedFrom: number;
  /** The last generation that this node took while it had no quorum, or 0. */
  readonly cutOffIn: number;
}

/** The inputs of the state machine at one instant. */
export interface OwnershipView {
  /** Whether keepalived last reported this node as master for the address. */
  readonly isMaster: boolean;
  /** keepalived receives the partner's advertisements and would become master within milliseconds of its leaving. */
  readonly canTake: boolean;
  /** Undefined if the partner has published nothing since it started. */
  readonly partner: OwnershipClaim | undefined;
  /** Time since the partner's heartbeat last advanced, or Infinity if it never has. */
  readonly partnerSilentMs: number;
  /** Whether the partner's advertisements for this address arrive. Checked only in Yielding. */
  readonly receivesAdverts: boolean;
  readonly isOnInterface: boolean;
  /** This node has had no quorum for some seconds. */
  readonly isCutOff: boolean;
  /** This node was recently stalled for so long that its live partner had to take over. */
  readonly wasStalled: boolean;
  /** Takeovers are damped, and the partner has not been silent for too long (stall-damper.ts). */
  readonly isAwaitingPartner: boolean;
  /** ID of a move to the partner that an operator or the lab has requested. */
  readonly requestedMoveId?: string;
}

export type MoveEnd = 'moved' | 'notPrepared' | 'notTaken' | 'lost';

export type OwnershipEffect =
  /** Put the address on the interface if it is missing, and announce it on the LAN. */
  | { readonly type: 'takeAddress' }
  /** Announce the address on the LAN if it is on the interface; keepalived may just have removed it. */
  | { readonly type: 'announceAddress' }
  /** Remove the address from the interface, unless keepalived has become master meanwhile. */
  | { readonly type: 'dropAddress' }
  | { readonly type: 'endMove'; readonly moveId: string; readonly how: MoveEnd };

export interface OwnershipStep {
  readonly state: OwnershipState;
  readonly effects: readonly OwnershipEffect[];
}

export interface OwnershipIdentity {
  readonly own: string;
  readonly partner: string;
}

/**
 * Longest silence of a partner that counts as alive. A live partner sends a heartbeat every 20 ms. A failed one has
 * been silent for 90 ms (three advertisements of 30 ms) by the time keepalived reports it.
 */
export const ALIVE_MS_MAX = 60;
/** How long the partner must keep holding an address before its advertisements count as lost. */
export const DOUBT_TIMEOUT_MS = 80;
/** A node that yields an address to the partner does so until the partner has been silent for this long. */
export const DEAD_MS_MIN = 500;
/**
 * VRRP resolves a tie between two takers of one generation within milliseconds, unless VRRP traffic itself is blocked.
 */
const TIE_TIMEOUT_MS = 300;
/**
 * The partner reads an offer within 100 ms, but a keepalived that has just started must first wait out its start-up
 * delay.
 */
export const OFFER_TIMEOUT_MS = 4000;
/**
 * The partner becomes master 19-25 ms after this node enters FAULT (measured). If it does not, the address returns to
 * this node.
 */
export const LEAVE_TIMEOUT_MS = 1000;

const WEIGHTS: Readonly<Record<OwnershipStateName, number>> = {
  Other: 0,
  Preparing: 150,
  Doubting: 0,
  Yielding: -254,
  Damping: -254,
  Taker: 150,
  Settled: 100,
  Offering: 100,
  Leaving: -254,
  Superseded: -254,
};

/** Weight of a taker whose partner may be serving too. */
const DOUBTFUL_TAKER_WEIGHT = 50;
/** Higher than a partner that has just booted, lower than one that kept serving. */
const CUT_OFF_TAKER_WEIGHT = 75;

/** Returns the weight for the track file, which keepalived adds to its base priority of 100. */
export function decideWeight(state: OwnershipState, partner: OwnershipClaim | undefined): number {
  if (state.name === 'Other' && isOffered(state, partner)) return WEIGHTS.Preparing;
  if (state.name !== 'Taker') return WEIGHTS[state.name];
  if (!isAbove(state, partner)) return DOUBTFUL_TAKER_WEIGHT;
  return state.cutOffIn === state.generation ? CUT_OFF_TAKER_WEIGHT : WEIGHTS.Taker;
}

/** Returns whether the partner holds the address in the newest generation, and wants to hand it over. */
function isOffered({ generation }: OwnershipState, partner: OwnershipClaim | undefined): boolean {
  return partner?.offer !== undefined && partner.isHeld && partner.generation >= generation;
}

/** Returns whether the partner is known not to hold the address in the same or a higher generation. */
function isAbove({ generation, holder }: OwnershipState, partner: OwnershipClaim | undefined): boolean {
  if (partner === undefined) return false;
  return !partner.isHeld || partner.holder === holder || partner.generation < generation;
}

/** Returns the claim to publish to the partner. */
export function decideClaim(state: OwnershipState, view: OwnershipView): OwnershipClaim {
  const { generation, holder, name, moveId, yields, isPlanned } = state;
  const isPrepared = name === 'Preparing' && view.isOnInterface;
  return {
    generation,
    holder,
    isHeld: view.isMaster,
    yields,
    ...((name === 'Offering' || name === 'Leaving') && moveId !== undefined ? { offer: moveId } : {}),
    ...(isPrepared && moveId !== undefined ? { prepared: moveId } : {}),
    ...(isPlanned === undefined ? {} : { isPlanned }),
    ...(state.cutOffIn === generation && generation > 0 ? { isCutOff: true as const } : {}),
    ...(state.ownedFrom < generation ? { ownedFrom: state.ownedFrom } : {}),
  };
}

/**
 * Decides how to reconcile the interface with the state, whatever caused the difference: a failed effect, a restart of
 * the node service during a move, or a manual change.
 * @returns Undefined if the interface is correct or keepalived is about to change it.
 */
export function decideRepair(state: OwnershipState, view: OwnershipView): 'take' | 'drop' | undefined {
  const { isMaster, isOnInterface } = view;
  switch (state.name) {
    case 'Other':
    case 'Yielding':
    case 'Damping':
      return !isMaster && isOnInterface ? 'drop' : undefined;
    case 'Superseded':
      return isOnInterface ? 'drop' : undefined;
    case 'Preparing':
      return isOnInterface ? undefined : 'take';
    case 'Taker':
    case 'Settled':
    case 'Offering':
      return isMaster && !isOnInterface ? 'take' : undefined;
    case 'Doubting':
    case 'Leaving':
      return undefined;
  }
}

/**
 * Returns the initial state. The node service may have restarted while its node held the address, which is not a
 * takeover.
 * @param known This node's last published record.
 */
export function firstOwnershipState(
  identity: OwnershipIdentity,
  known: OwnershipClaim | undefined,
  isMaster: boolean,
): OwnershipState {
  const { generation, holder } = known ?? { generation: 0, holder: identity.partner };
  const name = isMaster && holder === identity.own ? 'Taker' : 'Other';
  const ownedFrom = known?.ownedFrom ?? generation;
  const cutOffIn = known?.isCutOff === true ? generation : 0;
  const { yields = 0 } = known ?? {};
  return { name, sinceMs: 0, generation, holder, yields, yieldsAnswered: 0, ownedFrom, cutOffIn };
}

interface StepContext {
  readonly state: OwnershipState;
  readonly view: OwnershipView;
  readonly identity: OwnershipIdentity;
  readonly nowMs: number;
}

function to(
  context: StepContext,
  name: OwnershipStateName,
  effects: OwnershipEffect[],
  moveId?: string,
): OwnershipStep {
  const { generation, holder, yields, yieldsAnswered, ownedFrom } = context.state;
  // Reaching Settled means that the partner has confirmed the generation.
  const cutOffIn = name === 'Settled' ? 0 : context.state.cutOffIn;
  const move = moveId === undefined ? {} : { moveId };
  const planned = name === 'Settled' && context.state.isPlanned ? { isPlanned: true as const } : {};
  const state = {
    name,
    sinceMs: context.nowMs,
    generation,
    holder,
    yields,
    yieldsAnswered,
    ownedFrom,
    cutOffIn,
    ...move,
    ...planned,
  };
  return { state, effects };
}

function stay({ state }: StepContext): OwnershipStep {
  return { state, effects: [] };
}

/**
 * Enters Taker with a generation above any that either node knows. A node that has heard nothing from its partner and
 * only retakes its own address keeps its generation; otherwise every link loss would raise it above a partner that kept
 * serving.
 */
function take(context: StepContext, effects: OwnershipEffect[] = []): OwnershipStep {
  const { state, view, identity, nowMs } = context;
  const isOwnAgain = view.partner === undefined && state.generation > 0 && state.holder === identity.own;
  const known = Math.max(state.generation, view.partner?.generation ?? 0);
  const generation = isOwnAgain ? known : known + 1;
  const { yields, yieldsAnswered, cutOffIn } = state;
  const ownedFrom = isOwnAgain ? state.ownedFrom : generation;
  const isMoving = state.name === 'Preparing' || isOffered(state, view.partner);
  const isRequested = isMoving && view.partner?.isUrgent !== true;
  const planned = isRequested ? { isPlanned: true as const } : {};
  const taker = { name: 'Taker', sinceMs: nowMs, holder: identity.own, ...planned } as const;
  return { state: { ...taker, generation, yields, yieldsAnswered, ownedFrom, cutOffIn }, effects };
}

/** Adopts the partner's generation and holder if that generation is at least as high as the local one. */
function adopt(context: StepContext): OwnershipState {
  const { state, view } = context;
  if (view.partner === undefined || view.partner.generation < state.generation) return state;
  const { generation, holder } = view.partner;
  return { ...state, generation, holder, ownedFrom: generation };
}

/**
 * Returns whether to keep the address against a higher claim. This applies if the partner took it while cut off and
 * this node kept serving, so no calls reached the partner. A node that was stalled did not keep serving.
 */
function shouldKeep({ state, view, identity }: StepContext): boolean {
  const { partner, wasStalled } = view;
  const wasOurs = state.name === 'Settled' || state.name === 'Offering';
  return wasOurs && !wasStalled && partner?.isCutOff === true && partner.holder === identity.partner;
}

/** Raises the generation above the partner's claim. This is not a takeover, because the calls never left this node. */
function keep(context: StepContext): OwnershipStep {
  const { state, view } = context;
  const generation = Math.max(state.generation, (view.partner?.generation ?? 0) + 1);
  return { state: { ...state, generation }, effects: [{ type: 'announceAddress' }] };
}

function isSuperseded(context: StepContext): boolean {
  const { state, view, identity } = context;
  const { partner } = view;
  return (
    partner !== undefined &&
    partner.generation > state.generation &&
    partner.holder === identity.partner &&
    !shouldKeep(context)
  );
}

/** Breaks the tie by node ID when both nodes took the address in the same generation and VRRP cannot decide. */
function losesTie(context: StepContext): boolean {
  const { state, view, identity } = context;
  const isTie = holdsAtPartner(context) && view.partner?.generation === state.generation;
  return isTie && identity.partner > identity.own && !shouldKeep(context);
}

function holdsAtPartner({ view, identity }: StepContext): boolean {
  return view.partner?.isHeld === true && view.partner.holder === identity.partner;
}

/**
 * Yields the address after phones may have learned the wrong node. Incrementing `yields` makes the partner announce the
 * address again.
 */
function yieldTo(context: StepContext, name: 'Other' | 'Yielding' | 'Damping'): OwnershipStep {
  const state = { ...adopt(context), yields: context.state.yields + 1 };
  return to({ ...context, state }, name, []);
}

function isConfirmed({ state, view, identity }: StepContext): boolean {
  const { partner } = view;
  return (
    partner !== undefined &&
    partner.generation === state.generation &&
    partner.holder === identity.own &&
    !partner.isHeld
  );
}

function hasElapsed({ state, nowMs }: StepContext, afterMs: number): boolean {
  return nowMs - state.sinceMs >= afterMs;
}

/**
 * Abandons a planned move and announces the address again, because the partner may have put it on its interface and
 * attracted the phones' traffic.
 */
function abandonMove(context: StepContext, how: MoveEnd): OwnershipStep {
  return to(context, 'Settled', [{ type: 'announceAddress' }, ...endOfMove(context, how)]);
}

/** Returns the effect that ends a planned move started by this node, or none if it started no move. */
function endOfMove({ state }: StepContext, how: MoveEnd): OwnershipEffect[] {
  const isOurs = state.name === 'Offering' || state.name === 'Leaving';
  return isOurs && state.moveId !== undefined ? [{ type: 'endMove', moveId: state.moveId, how }] : [];
}

/** Whether the partner is to keep the address even if its advertisements pause. */
function isDamped(context: StepContext): boolean {
  const { isAwaitingPartner, partner } = context.view;
  return isAwaitingPartner && holdsAtPartner(context) && partner?.offer === undefined;
}

function whenOther(context: StepContext): OwnershipStep {
  const { view } = context;
  const adopted = adopt(context);
  if (isDamped(context))
    return view.isMaster ? yieldTo(context, 'Yielding') : to({ ...context, state: adopted }, 'Damping', []);
  if (view.isMaster) {
    const isDoubtful = holdsAtPartner(context) && view.partnerSilentMs <= ALIVE_MS_MAX;
    const mustDoubt = isDoubtful && !isOffered(context.state, view.partner);
    return mustDoubt ? to({ ...context, state: adopted }, 'Doubting', []) : take(context);
  }
  const { partner } = view;
  if (view.canTake && partner?.offer !== undefined && holdsAtPartner(context)) {
    return to({ ...context, state: adopted }, 'Preparing', [{ type: 'takeAddress' }], partner.offer);
  }
  return { state: adopted, effects: [] };
}

function whenDoubting(context: StepContext): OwnershipStep {
  const { view } = context;
  if (!view.isMaster) return yieldTo(context, 'Other');
  if (isDamped(context)) return yieldTo(context, 'Yielding');
  if (!holdsAtPartner(context) || view.partnerSilentMs > ALIVE_MS_MAX) return take(context);
  return hasElapsed(context, DOUBT_TIMEOUT_MS) ? yieldTo(context, 'Yielding') : stay(context);
}

function whenYielding(context: StepContext): OwnershipStep {
  const { view } = context;
  if (isDamped(context)) return view.isMaster ? stay(context) : yieldTo(context, 'Damping');
  const isPartnerServing = holdsAtPartner(context) && view.partnerSilentMs < DEAD_MS_MIN;
  if (isPartnerServing && !view.receivesAdverts) return stay(context);
  return to({ ...context, state: adopt(context) }, 'Other', []);
}

function whenDamping(context: StepContext): OwnershipStep {
  const state = adopt(context);
  if (!isDamped(context)) return to({ ...context, state }, 'Other', []);
  // keepalived became master, and announced the address, before it had read the weight.
  return context.view.isMaster ? yieldTo(context, 'Yielding') : { state, effects: [] };
}

function whenPreparing(context: StepContext): OwnershipStep {
  const { state, view } = context;
  if (view.isMaster) return take(context);
  const isWithdrawn = view.partner?.offer !== state.moveId;
  // The partner's own timeouts are shorter. This one applies if the partner fails during the move.
  if (isWithdrawn || hasElapsed(context, OFFER_TIMEOUT_MS + LEAVE_TIMEOUT_MS)) {
    return to({ ...context, state: adopt(context) }, 'Other', [{ type: 'dropAddress' }]);
  }
  return stay(context);
}

/** Transitions shared by the master states Taker, Settled and Offering. */
function whenMasterEnds(context: StepContext): OwnershipStep | undefined {
  if (!context.view.isMaster) {
    return to({ ...context, state: adopt(context) }, 'Other', endOfMove(context, 'lost'));
  }
  if (isSuperseded(context) || (losesTie(context) && hasElapsed(context, TIE_TIMEOUT_MS))) {
    return to(context, 'Superseded', [{ type: 'dropAddress' }, ...endOfMove(context, 'lost')]);
  }
  const { state, view } = context;
  const isBelow = (view.partner?.generation ?? 0) >= state.generation;
  return isBelow && shouldKeep(context) ? keep(context) : undefined;
}

function whenTaker(context: StepContext): OwnershipStep {
  const { state, view, identity } = context;
  // A node service that restarted without its state continues from the generation that the partner remembers.
  const hasLostState = (view.partner?.generation ?? 0) > state.generation;
  if (hasLostState && view.partner?.holder === identity.own) return take(context);
  // The partner may have announced the address once more before releasing it, so this node must announce last.
  return isConfirmed(context) ? to(context, 'Settled', [{ type: 'announceAddress' }]) : stay(context);
}

function whenSettled(context: StepContext): OwnershipStep {
  const { requestedMoveId } = context.view;
  return requestedMoveId === undefined ? stay(context) : to(context, 'Offering', [], requestedMoveId);
}

function whenOffering(context: StepContext): OwnershipStep {
  const { state, view } = context;
  if (view.partner?.prepared === state.moveId) return to(context, 'Leaving', [], state.moveId);
  if (hasElapsed(context, OFFER_TIMEOUT_MS)) return abandonMove(context, 'notPrepared');
  return stay(context);
}

function whenLeaving(context: StepContext): OwnershipStep {
  const { view } = context;
  if (isSuperseded(context)) {
    return to({ ...context, state: adopt(context) }, 'Other', endOfMove(context, 'moved'));
  }
  if (!hasElapsed(context, LEAVE_TIMEOUT_MS)) return stay(context);
  return view.isMaster
    ? abandonMove(context, 'notTaken')
    : to(context, 'Other', endOfMove(context, 'notTaken'));
}

function whenSuperseded(context: StepContext): OwnershipStep {
  const { view } = context;
  const isClaimed = isSuperseded(context) || losesTie(context);
  const isPartnerServing = isClaimed && (view.partnerSilentMs < DEAD_MS_MIN || view.isAwaitingPartner);
  // If the partner's advertisements are blocked, going to Other would make keepalived master again at once, and the
  // address would flap forever.
  if (!view.isMaster) return yieldTo(context, isPartnerServing ? 'Yielding' : 'Other');
  // If the partner has failed, or has restarted and claims nothing, take the address back so that it has an owner.
  return isPartnerServing ? stay(context) : take(context, [{ type: 'takeAddress' }]);
}

function decideStep(context: StepContext): OwnershipStep {
  switch (context.state.name) {
    case 'Other':
      return whenOther(context);
    case 'Preparing':
      return whenPreparing(context);
    case 'Doubting':
      return whenDoubting(context);
    case 'Yielding':
      return whenYielding(context);
    case 'Damping':
      return whenDamping(context);
    case 'Taker':
      return whenMasterEnds(context) ?? whenTaker(context);
    case 'Settled':
      return whenMasterEnds(context) ?? whenSettled(context);
    case 'Offering':
      return whenMasterEnds(context) ?? whenOffering(context);
    case 'Leaving':
      return whenLeaving(context);
    case 'Superseded':
      return whenSuperseded(context);
  }
}

/** Announces the address again after the partner has yielded, to correct phones that learned the wrong node. */
function answerYields(step: OwnershipStep, view: OwnershipView): OwnershipStep {
  const { state, effects } = step;
  const partnerYields = view.partner?.yields ?? 0;
  if (partnerYields === state.yieldsAnswered) return step;
  const isOwner = state.name === 'Settled' || state.name === 'Taker' || state.name === 'Offering';
  return {
    state: { ...state, yieldsAnswered: partnerYields },
    effects: isOwner ? [...effects, { type: 'announceAddress' }] : effects,
  };
}

/** Marks the generation that this node took as cut off, until the node regains a quorum or gives up the address. */
function markCutOff(state: OwnershipState, { isCutOff, isMaster }: OwnershipView): OwnershipState {
  return state.name === 'Taker' && isMaster ? { ...state, cutOffIn: isCutOff ? state.generation : 0 } : state;
}

/** Computes the next state and its effects. Call it on every observed change and every 20 ms. */
export function nextOwnershipState(
  state: OwnershipState,
  view: OwnershipView,
  identity: OwnershipIdentity,
  nowMs: number,
): OwnershipStep {
  const judged = markCutOff(state, view);
  return answerYields(decideStep({ state: judged, view, identity, nowMs }), view);
}
