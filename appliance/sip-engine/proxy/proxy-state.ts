/**
 * Pure state machine for a request proxied to one or more targets (RFC 3261 16.6 to 16.10). proxy-call.ts executes its
 * effects.
 *
 *                      refused: next target,            ┌── 2xx of INVITE again, or
 *                      or the targets of a 3xx          │   of another branch: forwarded
 *                       ┌────┐                          │   │
 *        request        │    ▼         2xx: forwarded,  ▼   │
 *      ───────────► Searching ───────────────────────► Answered
 *                     │   │            others cancelled    ▲
 *        6xx, CANCEL: │   │ no target left,                │ 2xx
 *        all branches │   │ no branch left                 │
 *           cancelled │   └───────────────► Failed ◄───┐   │
 *                     │                   best one     │   │
 *                     └────────► Stopping ─────────────┼───┘
 *                                          no branch left
 *
 * - Searching: no target has answered. Provisional responses other than 100 are forwarded to the caller.
 * - Stopping: no further target is tried. The branches are cancelled and their responses awaited, because one may
 *   already have answered.
 * - Answered: the caller has received a 2xx.
 * - Failed: the caller has received the best error response.
 *
 * Each branch has its own phases:
 *
 *      calling ──1xx──► ringing ──final time-out──► expired ──► ended
 *         │                │                                      ▲
 *         ├────────────────┴──── CANCEL, 6xx ──► cancelled ───────┤
 *         └── either time-out, final response, lost ──────────────┘
 *
 * - calling: no response yet. A branch that times out here is probably unreachable and cannot be sent a CANCEL
 *   (RFC 3261 9.1). It is not awaited, but a 2xx from it still counts if it arrives before the search ends.
 * - expired: its CANCEL has been sent. The next target is tried immediately, but a failure is reported to the caller
 *   only after this branch ends, because it may be answering right now. Its transaction ends it within 32 s.
 * - cancelled: like expired, but caused by the caller's CANCEL or a 6xx.
 *
 * Each further address of a target's host is a separate target. It is tried if the previous address failed, timed out
 * or responded 503, and that failure is not reported to the caller (RFC 3263 4.3).
 *
 * Without `finalTimeoutMs`, timer C of the client transaction limits how long an INVITE rings and sends the CANCEL.
 */
import type { SipFlow } from '../transport/sip-flow.js';
import { chooseBest, type BranchRejection } from './best-response.js';

export type ProxyStateName = 'Searching' | 'Stopping' | 'Answered' | 'Failed';
export type BranchPhase = 'calling' | 'ringing' | 'expired' | 'cancelled' | 'ended';
export type BranchTimer = 'provisional' | 'final';

export interface ProxyTarget {
  readonly uri: string;
  /** The target comes from a 3xx, so it always replaces the Request-URI (RFC 3261 16.5). */
  readonly isRedirect: boolean;
  /** Flows to the host's untried addresses. Absent if the host still has to be resolved. */
  readonly flows?: readonly SipFlow[];
}

export interface ProxyPolicy {
  readonly isInvite: boolean;
  readonly isSimultaneous: boolean;
  readonly followRedirects: boolean;
  /** Timeout for the first response from a target. */
  readonly provisionalTimeoutMs?: number | undefined;
  readonly finalTimeoutMs?: number | undefined;
}

/** @typeParam R A response, which the state machine treats as opaque. */
export interface ProxyState<R> {
  readonly name: ProxyStateName;
  readonly policy: ProxyPolicy;
  readonly waiting: readonly ProxyTarget[];
  /** Every target so far, to prevent redirect loops (RFC 3261 16.5). */
  readonly known: readonly string[];
  /** Indexed by branch number, in start order. */
  readonly branches: readonly BranchPhase[];
  /** By branch number: the same target at its next address. */
  readonly others: Readonly<Record<number, ProxyTarget>>;
  readonly refusals: readonly BranchRejection<R>[];
  /** The caller has cancelled the request. */
  readonly isCancelled: boolean;
}

export type ProxyEvent<R> =
  | {
      readonly kind: 'response';
      readonly branch: number;
      readonly status: number;
      readonly response: R;
      /** The Contacts of a 3xx, best first. */
      readonly contacts: readonly string[];
    }
  /** The target's host resolved to more than one address. */
  | { readonly kind: 'found'; readonly branch: number; readonly other: ProxyTarget }
  /** No final response arrived (408), or the request could not be sent. */
  | { readonly kind: 'lost'; readonly branch: number; readonly status: number }
  | { readonly kind: 'timer'; readonly branch: number; readonly timer: BranchTimer }
  | { readonly kind: 'cancel' };

/** Cause for the CANCEL's Reason header (RFC 3326): the status of another branch's response, or 0 for none. */
type CancelCause = number;

export type ProxyEffect<R> =
  | { readonly kind: 'begin'; readonly branch: number; readonly target: ProxyTarget }
  | { readonly kind: 'cancel'; readonly branch: number; readonly cause: CancelCause }
  | {
      readonly kind: 'startTimer';
      readonly branch: number;
      readonly timer: BranchTimer;
      readonly delayMs: number;
    }
  | { readonly kind: 'stopTimer'; readonly branch: number; readonly timer: BranchTimer }
  /** Forwards a 1xx or 2xx to the caller. */
  | { readonly kind: 'forward'; readonly response: R }
  /** Reports a final response to the application. */
  | { readonly kind: 'report'; readonly response: R }
  /**
   * Sends the caller an error response, either received or generated, together with the challenges of other targets.
   */
  | {
      readonly kind: 'refuse';
      readonly status: number;
      readonly response: R | undefined;
      readonly challenges: readonly R[];
    }
  /** Sends the final notification to the application and stops all timers. */
  | { readonly kind: 'done' };

export interface ProxyStep<R> {
  readonly state: ProxyState<R>;
  readonly effects: readonly ProxyEffect<R>[];
}

/** Limit on targets per request, which ends endless redirects. */
const TARGETS_MAX = 100;

export function startProxy<R>(destinations: readonly string[], policy: ProxyPolicy): ProxyStep<R> {
  const known = [...new Set(destinations)].slice(0, TARGETS_MAX);
  const state: ProxyState<R> = {
    name: 'Searching',
    policy,
    known,
    branches: [],
    others: {},
    refusals: [],
    isCancelled: false,
    waiting: known.map((uri) => ({ uri, isRedirect: false })),
  };
  return advance<R>(state, []);
}

export function nextProxyState<R>(state: ProxyState<R>, event: ProxyEvent<R>): ProxyStep<R> {
  if (event.kind === 'cancel') return whenCancelled(state);
  const phase = state.branches[event.branch];
  if (phase === undefined) return { state, effects: [] };
  if (state.name === 'Answered' || state.name === 'Failed') return whenOver(state, event);
  switch (event.kind) {
    case 'found':
      return { state: { ...state, others: { ...state.others, [event.branch]: event.other } }, effects: [] };
    case 'response':
      if (event.status < 200) return onProvisional(state, event, phase);
      return event.status < 300 ? onSuccess(state, event) : onRejection(state, event, phase);
    case 'lost': {
      if (phase === 'ended') return { state, effects: [] };
      return advance(...failOverAddress(state, event.branch, { status: event.status, response: undefined }));
    }
    case 'timer':
      return onTimer(state, event, phase);
  }
}

type Response<R> = Extract<ProxyEvent<R>, { kind: 'response' }>;

function whenOver<R>(state: ProxyState<R>, event: ProxyEvent<R>): ProxyStep<R> {
  const isSuccess = event.kind === 'response' && event.status >= 200 && event.status < 300;
  const isWanted = isSuccess && state.name === 'Answered' && state.policy.isInvite;
  // Forward every 2xx: each callee that answered retransmits until the caller acknowledges it (RFC 3261 16.7, step 5).
  return { state, effects: isWanted ? [{ kind: 'forward', response: event.response }] : [] };
}

function onProvisional<R>(state: ProxyState<R>, event: Response<R>, phase: BranchPhase): ProxyStep<R> {
  if (phase !== 'calling' && phase !== 'ringing') return { state, effects: [] };
  const effects: ProxyEffect<R>[] = phase === 'calling' ? stopTimer(state, event.branch, 'provisional') : [];
  // RFC 4320 4.1: non-INVITE requests may only get a 100, which is hop-by-hop.
  const shouldSend = state.policy.isInvite && event.status > 100 && state.name === 'Searching';
  if (shouldSend) effects.push({ kind: 'forward', response: event.response });
  return { state: withPhase(state, event.branch, 'ringing'), effects };
}

function onSuccess<R>(state: ProxyState<R>, event: Response<R>): ProxyStep<R> {
  const { branch, response, status } = event;
  const effects: ProxyEffect<R>[] = [
    { kind: 'forward', response },
    { kind: 'report', response },
    ...stopTimers(state, branch),
  ];
  const [stopped, cancels] = cancelAll(withPhase(state, branch, 'ended'), status);
  effects.push(...cancels, { kind: 'done' });
  return { state: { ...stopped, name: 'Answered', waiting: [] }, effects };
}

function onRejection<R>(state: ProxyState<R>, event: Response<R>, phase: BranchPhase): ProxyStep<R> {
  if (phase === 'ended') return { state, effects: [] };
  const { branch, status, response } = event;
  const report: ProxyEffect<R> = { kind: 'report', response };
  const fresh = newTargets(state, event);
  if (fresh.length > 0) {
    const [ended, effects] = endBranch(state, branch, undefined);
    const known = [...state.known, ...fresh.map(({ uri }) => uri)];
    return advance({ ...ended, known, waiting: [...fresh, ...state.waiting] }, [report, ...effects]);
  }
  // A 487 caused by our own CANCEL counts as a timeout.
  const isTimeout = phase === 'expired' && status === 487;
  const refusal = isTimeout ? { status: 408, response: undefined } : { status, response };
  const [ended, effects] = (status === 503 ? failOverAddress : endBranch)(state, branch, refusal);
  if (status < 600) return advance(ended, [report, ...effects]);
  const [stopped, cancels] = cancelAll(ended, status);
  return advance({ ...stopped, name: 'Stopping', waiting: [] }, [report, ...effects, ...cancels]);
}

/** Returns the new targets of a 3xx, if redirects are followed. */
function newTargets<R>(state: ProxyState<R>, event: Response<R>): ProxyTarget[] {
  if (event.status >= 400 || !state.policy.followRedirects || state.name !== 'Searching') return [];
  return [...new Set(event.contacts)]
    .filter((uri) => !state.known.includes(uri))
    .slice(0, TARGETS_MAX - state.known.length)
    .map((uri) => ({ uri, isRedirect: true }));
}

function onTimer<R>(
  state: ProxyState<R>,
  event: Extract<ProxyEvent<R>, { kind: 'timer' }>,
  phase: BranchPhase,
): ProxyStep<R> {
  const { branch, timer } = event;
  const isDue = phase === 'calling' || (phase === 'ringing' && timer === 'final');
  if (!isDue) return { state, effects: [] };
  const { isInvite } = state.policy;
  const cancel: ProxyEffect<R>[] = isInvite ? [{ kind: 'cancel', branch, cause: 0 }] : [];
  if (isInvite && phase === 'ringing') return advance(withPhase(state, branch, 'expired'), cancel);
  const end = timer === 'provisional' ? failOverAddress : endBranch;
  const [ended, effects] = end(state, branch, { status: 408, response: undefined });
  return advance(ended, [...cancel, ...effects]);
}

/** Only an INVITE can be cancelled (RFC 3261 9.1). */
function whenCancelled<R>(state: ProxyState<R>): ProxyStep<R> {
  const isUnderWay = state.name === 'Searching' || state.name === 'Stopping';
  if (!isUnderWay || !state.policy.isInvite) return { state, effects: [] };
  const [stopped, effects] = cancelAll(state, 0);
  return advance({ ...stopped, name: 'Stopping', waiting: [], isCancelled: true }, effects);
}

/** Starts the branches that can start now, and fails the request once all branches have ended. */
function advance<R>(state: ProxyState<R>, before: readonly ProxyEffect<R>[]): ProxyStep<R> {
  const effects = [...before];
  let next = state;
  const isBusy = (): boolean => next.branches.some((phase) => phase === 'calling' || phase === 'ringing');
  while (next.waiting.length > 0 && (next.policy.isSimultaneous || !isBusy())) {
    const [target, ...waiting] = next.waiting;
    if (target === undefined) break;
    const branch = next.branches.length;
    next = { ...next, waiting, branches: [...next.branches, 'calling'] };
    effects.push({ kind: 'begin', branch, target }, ...startTimers<R>(next.policy, branch));
  }
  return next.branches.every((phase) => phase === 'ended') ? fail(next, effects) : { state: next, effects };
}

function fail<R>(state: ProxyState<R>, effects: readonly ProxyEffect<R>[]): ProxyStep<R> {
  const best = chooseBest(state.refusals);
  const isSilent = best.response === undefined && best.status === 408;
  const status = isSilent && state.isCancelled ? 487 : best.status;
  const isChallenge = status === 401 || status === 407;
  const challenges = state.refusals.flatMap((refusal) => {
    const isOther = refusal.response !== best.response && (refusal.status === 401 || refusal.status === 407);
    return isChallenge && isOther && refusal.response !== undefined ? [refusal.response] : [];
  });
  // RFC 4320 4.2: a 408 to a non-INVITE request would arrive too late to be useful.
  const shouldSend = state.policy.isInvite || !isSilent;
  const refuse: ProxyEffect<R> = { kind: 'refuse', status, response: best.response, challenges };
  return {
    state: { ...state, name: 'Failed' },
    effects: [...effects, ...(shouldSend ? [refuse] : []), { kind: 'done' }],
  };
}

function withPhase<R>(state: ProxyState<R>, branch: number, phase: BranchPhase): ProxyState<R> {
  if (state.branches[branch] === phase) return state;
  return { ...state, branches: state.branches.with(branch, phase) };
}

/** @param refusal Undefined if the failure must not be reported. */
function endBranch<R>(
  state: ProxyState<R>,
  branch: number,
  refusal: BranchRejection<R> | undefined,
): [ProxyState<R>, ProxyEffect<R>[]] {
  const ended = withPhase(state, branch, 'ended');
  const refusals = refusal === undefined ? state.refusals : [...state.refusals, refusal];
  return [{ ...ended, refusals }, stopTimers(state, branch)];
}

/**
 * Ends a branch and queues the target's next address.
 * @param refusal Recorded only if there is no other address.
 */
function failOverAddress<R>(
  state: ProxyState<R>,
  branch: number,
  refusal: BranchRejection<R>,
): [ProxyState<R>, ProxyEffect<R>[]] {
  const phase = state.branches[branch];
  const other = phase === 'calling' || phase === 'ringing' ? state.others[branch] : undefined;
  if (other === undefined) return endBranch(state, branch, refusal);
  const [ended, effects] = endBranch(state, branch, undefined);
  return [{ ...ended, waiting: [other, ...ended.waiting] }, effects];
}

/** Cancels every active branch of an INVITE. */
function cancelAll<R>(state: ProxyState<R>, cause: CancelCause): [ProxyState<R>, ProxyEffect<R>[]] {
  if (!state.policy.isInvite) return [state, []];
  const effects: ProxyEffect<R>[] = [];
  const branches = state.branches.map((phase, branch): BranchPhase => {
    if (phase !== 'calling' && phase !== 'ringing') return phase;
    effects.push({ kind: 'cancel', branch, cause }, ...stopTimers(state, branch));
    return 'cancelled';
  });
  return [{ ...state, branches }, effects];
}

function startTimers<R>(policy: ProxyPolicy, branch: number): ProxyEffect<R>[] {
  const delays = [
    ['provisional', policy.provisionalTimeoutMs],
    ['final', policy.finalTimeoutMs],
  ] as const;
  return delays.flatMap(([timer, delayMs]) =>
    delayMs === undefined ? [] : [{ kind: 'startTimer', branch, timer, delayMs }],
  );
}

function stopTimer<R>({ policy }: ProxyState<R>, branch: number, timer: BranchTimer): ProxyEffect<R>[] {
  const delayMs = timer === 'final' ? policy.finalTimeoutMs : policy.provisionalTimeoutMs;
  return delayMs === undefined ? [] : [{ kind: 'stopTimer', branch, timer }];
}

function stopTimers<R>(state: ProxyState<R>, branch: number): ProxyEffect<R>[] {
  const phase = state.branches[branch];
  if (phase !== 'calling' && phase !== 'ringing') return [];
  const early = phase === 'calling' ? stopTimer(state, branch, 'provisional') : [];
  return [...early, ...stopTimer(state, branch, 'final')];
}
