/** Keeps an agent from browsing the patient index. */
import { HOUR_MS } from '#cluster/base/durations.js';
import type { ServiceContext } from '../../base/context.js';
import type { AgentCall } from './agent-call.js';
import { accessErrors } from './errors.js';

const SEARCHES_MAX = { perCall: 3, perHour: 20 } as const;

/** Limits each account's searches. Like login attempts, they are counted on each node. */
export class SearchLimit {
  #recent: readonly { readonly accountId: string; readonly callId: string; readonly atMs: number }[] = [];

  /**
   * Counts a search, unless it would exceed a limit.
   * @param action The audit action of a refusal.
   * @throws PATIENT_SEARCH_LIMIT
   */
  take(
    { clock, audit }: ServiceContext,
    { account: { accountId }, callId }: AgentCall,
    action: string,
  ): void {
    const nowMs = clock.monotonicMs();
    this.#recent = this.#recent.filter(({ atMs }) => nowMs - atMs < HOUR_MS);
    const own = this.#recent.filter((one) => one.accountId === accountId);
    const ofCall = own.filter((one) => one.callId === callId);
    if (own.length >= SEARCHES_MAX.perHour || ofCall.length >= SEARCHES_MAX.perCall) {
      audit(accountId, action, callId, 'refused', { why: 'searchLimit' });
      throw accessErrors.PATIENT_SEARCH_LIMIT(SEARCHES_MAX);
    }
    this.#recent = [...this.#recent, { accountId, callId, atMs: nowMs }];
  }
}
