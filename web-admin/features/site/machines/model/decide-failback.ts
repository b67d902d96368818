/** Decides when a node takes its service address back by itself. Pure. */

export interface FailbackState {
  /** Since when the node has been healthy without its address, on the monotonic clock. */
  readonly waitingSinceMs?: number;
  /** The node has held its address since it was last unhealthy. */
  readonly hasServed: boolean;
}

export interface FailbackView {
  /** The node and its partner are healthy, and the node is not drained or under maintenance. */
  readonly isReady: boolean;
  readonly isAddressHome: boolean;
  /** The address left because of a failure, not by a planned move. */
  readonly wasTakenOver: boolean;
  /** 0 if automatic failback is off. */
  readonly afterMinutes: number;
  readonly nowMs: number;
}

export const NO_FAILBACK: FailbackState = { hasServed: false };

export function decideFailback(
  state: FailbackState,
  { isReady, isAddressHome, wasTakenOver, afterMinutes, nowMs }: FailbackView,
): { readonly state: FailbackState; readonly isDue: boolean } {
  if (!isReady || isAddressHome) return { state: { hasServed: isReady }, isDue: false };
  // An operator has moved the address off a healthy node.
  if (state.hasServed && !wasTakenOver) return { state, isDue: false };
  const waitingSinceMs = state.waitingSinceMs ?? nowMs;
  const isDue = afterMinutes > 0 && nowMs - waitingSinceMs >= afterMinutes * 60_000;
  // A move that fails is tried again after another period.
  return { state: { ...state, waitingSinceMs: isDue ? nowMs : waitingSinceMs }, isDue };
}
