/** Keeps an agent from browsing the patient index. */
import type { Clock } from '#cluster/base/clock.js';
import { HOUR_MS } from '#cluster/base/durations.js';
import type { ServiceContext } from '../../base/context.js';
import type { AgentCall } from './agent-call.js';
import { accessErrors } from './errors.js';

const SEARCHES_MAX = { perCall: 3, perHour: 20 } as const;

interface Search {
  readonly accountId: string;
  readonly callId: string;
  readonly atMs: number;
  /** Set if the agent has chosen the contact's number, which counts like a search. */
  readonly number?: string;
}

/** Limits each account's searches. Like login attempts, they are counted on each node. */
export class SearchLimit {
  #recent: readonly Search[] = [];

  /**
   * Counts a search, unless it would exceed a limit.
   * @param action The audit action of a refusal.
   * @throws PATIENT_SEARCH_LIMIT
   */
  take({ clock, audit }: ServiceContext, call: AgentCall, action: string): void {
    if (this.#count(clock, call, {})) return;
    audit(call.account.accountId, action, call.callId, 'refused', { why: 'searchLimit' });
    throw accessErrors.PATIENT_SEARCH_LIMIT(SEARCHES_MAX);
  }

  /**
   * Returns whether the agent may see the patients of a number that the agent has chosen, and counts that once in a call.
   * @param isKnown A number without patients is not counted. Beyond the limit it is refused like any other.
   */
  admitsNumber(clock: Clock, call: AgentCall, isKnown: boolean): boolean {
    const { callId, number } = call;
    if (this.#listOwn(clock, call).some((one) => one.callId === callId && one.number === number)) return true;
    return isKnown ? this.#count(clock, call, { number }) : this.#hasRoom(clock, call);
  }

  #count(clock: Clock, call: AgentCall, more: Pick<Search, 'number'>): boolean {
    if (!this.#hasRoom(clock, call)) return false;
    const { account, callId } = call;
    const search = { accountId: account.accountId, callId, atMs: clock.monotonicMs(), ...more };
    this.#recent = [...this.#recent, search];
    return true;
  }

  #hasRoom(clock: Clock, call: AgentCall): boolean {
    const own = this.#listOwn(clock, call);
    const ofCall = own.filter(({ callId }) => callId === call.callId);
    return own.length < SEARCHES_MAX.perHour && ofCall.length < SEARCHES_MAX.perCall;
  }

  #listOwn(clock: Clock, { account }: AgentCall): readonly Search[] {
    this.#recent = this.#recent.filter(({ atMs }) => clock.monotonicMs() - atMs < HOUR_MS);
    return this.#recent.filter(({ accountId }) => accountId === account.accountId);
  }
}
