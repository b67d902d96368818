/** Decides when a node gives its partner's service address back by itself (docs/adr/0188). Pure. */

export const FAILBACK_MINUTES_DEFAULT = 2;

const MINUTE_MS = 60_000;
/** A stall makes a node look faulty for a moment. On a machine that stalls often, the wait would never end. */
const FAULT_MS_MIN = 15_000;
/** The longest wait that back-off leads to, and the time at home after which it is forgotten. */
const BACK_OFF_MS_MAX = 60 * MINUTE_MS;

/** The times are on the monotonic clock. */
export interface FailbackState {
  /** Since when the pair has been ready with the address away from home. */
  readonly waitingSinceMs: number | undefined;
  readonly unreadySinceMs: number | undefined;
  readonly homeSinceMs: number | undefined;
  /** The home node has held its address since the pair was last unready. */
  readonly hasServed: boolean;
  /** The failbacks since the address last stayed at home, whether or not they succeeded. Each doubles the wait. */
  readonly attempts: number;
}

export interface FailbackView {
  /** Both nodes are healthy, and the home node is not drained or under maintenance. */
  readonly isReady: boolean;
  readonly isAddressHome: boolean;
  /** The address left because of a failure, not by a planned move. */
  readonly wasTakenOver: boolean;
  /** 0 if automatic failback is off. */
  readonly afterMinutes: number;
  readonly nowMs: number;
}

export const NO_FAILBACK: FailbackState = {
  waitingSinceMs: undefined,
  unreadySinceMs: undefined,
  homeSinceMs: undefined,
  hasServed: false,
  attempts: 0,
};

function observe(
  state: FailbackState,
  { isReady, isAddressHome, wasTakenOver, nowMs }: FailbackView,
): FailbackState {
  const homeSinceMs = isAddressHome ? (state.homeSinceMs ?? nowMs) : undefined;
  const unreadySinceMs = isReady ? undefined : (state.unreadySinceMs ?? nowMs);
  const attempts = nowMs - (homeSinceMs ?? nowMs) >= BACK_OFF_MS_MAX ? 0 : state.attempts;
  const next = { ...state, homeSinceMs, unreadySinceMs, attempts };
  if (nowMs - (unreadySinceMs ?? nowMs) >= FAULT_MS_MIN)
    return { ...next, waitingSinceMs: undefined, hasServed: false };
  if (isAddressHome) return { ...next, waitingSinceMs: undefined, hasServed: state.hasServed || isReady };
  // An operator has moved the address off a healthy node.
  if (state.hasServed && !wasTakenOver) return { ...next, waitingSinceMs: undefined };
  return isReady ? { ...next, waitingSinceMs: state.waitingSinceMs ?? nowMs } : next;
}

export function decideFailback(
  before: FailbackState,
  view: FailbackView,
): { readonly state: FailbackState; readonly isDue: boolean } {
  const state = observe(before, view);
  const { isReady, afterMinutes, nowMs } = view;
  if (!isReady || afterMinutes === 0 || state.waitingSinceMs === undefined) return { state, isDue: false };
  const afterMs = afterMinutes * MINUTE_MS;
  const waitMs = Math.max(afterMs, Math.min(afterMs * 2 ** state.attempts, BACK_OFF_MS_MAX));
  if (nowMs - state.waitingSinceMs < waitMs) return { state, isDue: false };
  // The address may be lost again before it has been seen at home, so the next wait starts now.
  return { state: { ...state, waitingSinceMs: nowMs, attempts: state.attempts + 1 }, isDue: true };
}
