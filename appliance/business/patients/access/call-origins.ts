/**
 * Knows why an outbound call was placed. Only this panel remembers it, so after a failover a call that the agent has
 * dialled counts as the agent's own choice.
 */
import { DAY_MS, MINUTE_MS } from '#cluster/base/durations.js';
import { decryptForDisplay } from '#cluster/store/cdr/call-numbers.js';
import type { ServiceContext } from '../../base/context.js';
import type { Actor } from '../../base/model/actor.js';
import { isSameNumber } from '../../base/model/directory-lookups.js';
import type { AgentCall } from './agent-call.js';
import { decideConversationChoice, type ChosenBy } from './model/chosen-by.js';

/** Who has chosen the number, or the ID of the call or conversation that the call returns. */
export type DialReason = ChosenBy | { readonly returns: string };

type OutboundCall = Pick<AgentCall, 'callId' | 'number' | 'openedWallMs'>;

interface Dialled {
  readonly accountId: string;
  readonly number: string;
  readonly wallMs: number;
  reason: DialReason;
  /** Undefined until the call has appeared. */
  callId?: string;
}

const REMEMBERED_MAX = 2000;
/** The screen pop does not wait longer than this for the earlier contact. */
const READ_TIMEOUT_MS = 300;
/** As long as a missed call is listed. */
const RETURN_MS = 7 * DAY_MS;

const CALL = "SELECT caller FROM calls WHERE call_id = ? AND direction = 'inbound' AND opened_wall_ms >= ?";
const CONVERSATION = 'SELECT id, phone, callback FROM conversations WHERE id = ? AND created_wall_ms >= ?';

export class CallOrigins {
  readonly #context: ServiceContext;
  #dialled: readonly Dialled[] = [];

  constructor(context: ServiceContext) {
    this.#context = context;
  }

  /** Gives the reason for the one call to this number that the agent places within a minute. */
  expect({ accountId }: Actor, number: string, reason: DialReason): void {
    this.#add({ accountId, number, reason, wallMs: this.#context.clock.wallMs() });
  }

  /**
   * Never rejects.
   * @param reported The reason that call control gives. It is remembered for the wrap-up.
   */
  async find({ accountId }: Actor, call: OutboundCall, reported?: DialReason): Promise<ChosenBy> {
    const { callId, number, openedWallMs } = call;
    const isExpected = (one: Dialled): boolean =>
      one.callId === undefined &&
      one.accountId === accountId &&
      Math.abs(openedWallMs - one.wallMs) < MINUTE_MS;
    const findLast = (fits: (one: Dialled) => boolean): Dialled | undefined =>
      this.#dialled.findLast((one) => fits(one) && this.#isSame(one.number, number));
    const dialled =
      findLast((one) => one.callId === callId) ??
      (reported === undefined
        ? findLast(isExpected)
        : this.#add({ accountId, number, reason: reported, wallMs: openedWallMs }));
    if (dialled === undefined) return 'agent';
    dialled.callId = callId;
    const { reason } = dialled;
    if (typeof reason === 'string') return reason;
    const chosenBy = await this.#readChoice(reason.returns, call).catch(() => undefined);
    // The earlier call may not have reached the store yet, so the next request reads again.
    if (chosenBy !== undefined) dialled.reason = chosenBy;
    return chosenBy ?? 'agent';
  }

  #add(dialled: Dialled): Dialled {
    this.#dialled = [...this.#dialled.slice(1 - REMEMBERED_MAX), dialled];
    return dialled;
  }

  #isSame(one: string, other: string): boolean {
    return one !== '' && isSameNumber(this.#context.directory(), one, other);
  }

  /** Returns undefined unless the earlier contact came from the number. Anyone can type another number into a chat. */
  async #readChoice(
    contactId: string,
    { number, openedWallMs }: OutboundCall,
  ): Promise<ChosenBy | undefined> {
    const { dataKey } = this.#context;
    const store = this.#context.store.within(READ_TIMEOUT_MS);
    const sinceWallMs = Math.floor(openedWallMs) - RETURN_MS;
    const [[call], [conversation]] = await Promise.all([
      store.readReplica([CALL, contactId, sinceWallMs]),
      store.readReplica([CONVERSATION, contactId, sinceWallMs]),
    ]);
    if (call !== undefined && this.#isSame(decryptForDisplay(dataKey, 'calls.caller', call.caller), number))
      return 'patient';
    if (conversation?.phone == null) return undefined;
    const phone = decryptForDisplay(dataKey, 'conversations.phone', conversation.phone);
    return this.#isSame(phone, number) ? decideConversationChoice(conversation) : undefined;
  }
}
