/** Chooses the best of several error responses to return to the caller (RFC 3261 16.7, step 6). */

export interface BranchRejection<R> {
  readonly status: number;
  /** Undefined if the target timed out (408) or was unreachable. */
  readonly response: R | undefined;
}

/** 4xx responses that the caller can act on, which are preferred over other 4xx responses. */
const ACTIONABLE = new Set([401, 407, 415, 420, 484]);

/** Lower is better. */
function rank({ status, response }: BranchRejection<unknown>): number {
  // A 6xx applies to all targets.
  if (status >= 600) return 0;
  const preference = ACTIONABLE.has(status) ? 0 : status === 503 ? 3 : response === undefined ? 2 : 1;
  return Math.floor(status / 100) * 10 + preference;
}

/** Returns the first of the best responses, or 408 if there are none. */
export function chooseBest<R>(rejections: readonly BranchRejection<R>[]): BranchRejection<R> {
  let best: BranchRejection<R> | undefined;
  for (const rejection of rejections) {
    if (best === undefined || rank(rejection) < rank(best)) best = rejection;
  }
  if (best === undefined) return { status: 408, response: undefined };
  // Forwarding a 503 would tell the caller that this proxy is unavailable, when only one target is.
  return best.status === 503 ? { status: 500, response: undefined } : best;
}
