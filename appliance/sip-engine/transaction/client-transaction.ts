/** A client transaction, which runs one of the two client state machines. Created by `TransactionLayer`. */
import { BaseTransaction, type StepInput, type TransactionCore } from './base-transaction.js';
import { nextInviteClientState, type InviteClientState } from './invite-client-state.js';
import { nextNonInviteClientState, type NonInviteClientState } from './non-invite-client-state.js';
import { loadMessage, storeMessage, type StoredMessage } from './stored-message.js';
import type { Flow, Transaction } from './transaction-port.js';
import type { PendingInviteClientRecord } from './transaction-record.js';
import type {
  ClientEvent,
  Step,
  TimerName,
  TransactionEffect,
  TransactionSettings,
} from './transaction-step.js';

export type ClientState = InviteClientState | NonInviteClientState;

export interface ClientTransactionOptions<F> {
  readonly key: string;
  readonly method: string;
  readonly flow: F;
  readonly request: StoredMessage;
  readonly first: Step<ClientState>;
  /** Status of the last response, or 0 if there was none. */
  readonly lastStatus?: number;
  /** Hides the transaction from the transaction user. */
  readonly isSilent?: boolean;
}

/**
 * Result of cancelling an INVITE.
 * - sent: the CANCEL has been sent, now or earlier
 * - remembered: it will be sent after the first provisional response
 * - tooLate: the INVITE has a final response or has ended; end any dialog with a BYE instead
 */
export type CancelResult = 'sent' | 'remembered' | 'tooLate';

function nextClientState(
  state: ClientState,
  event: ClientEvent,
  settings: TransactionSettings,
): Step<ClientState> {
  return state.machine === 'inviteClient'
    ? nextInviteClientState(state, event, settings)
    : nextNonInviteClientState(state, event, settings);
}

export class ClientTransaction<M, F extends Flow> extends BaseTransaction<M, F> {
  readonly side = 'client';
  #state: ClientState;
  #request: StoredMessage | undefined;
  #ack: StoredMessage | undefined;
  #cancel: StoredMessage | undefined;
  #lastStatus: number;
  readonly #isSilent: boolean;
  #first: readonly TransactionEffect[];

  constructor(core: TransactionCore<M, F>, options: ClientTransactionOptions<F>) {
    super(core, options.key, options.method, options.flow);
    this.#state = options.first.state;
    this.#first = options.first.effects;
    this.#request = options.request;
    this.#lastStatus = options.lastStatus ?? 0;
    this.#isSilent = options.isSilent ?? false;
  }

  get state(): ClientState {
    return this.#state;
  }

  /** Status of the last response, or 0 if there was none. */
  get lastStatus(): number {
    return this.#lastStatus;
  }

  /** Returns the request as sent, or undefined once it is no longer needed after the final response. */
  requestBytes(): Buffer | undefined {
    return this.#request === undefined ? undefined : loadMessage(this.#request);
  }

  /**
   * Cancels the INVITE.
   * @param bytes The CANCEL, with user headers such as Reason. If absent, it is built from the INVITE.
   * @throws TypeError if the request is not an INVITE (RFC 3261 section 9.1).
   */
  cancel(bytes?: Buffer): CancelResult {
    if (this.#state.machine !== 'inviteClient') throw new TypeError(`${this.method} cannot be cancelled`);
    if (bytes !== undefined) this.#cancel = storeMessage(bytes);
    this.#handle({ kind: 'cancel' }, {});
    if (this.isEnded) return 'tooLate';
    if (this.#state.name === 'Calling') return 'remembered';
    return this.#state.name === 'Proceeding' ? 'sent' : 'tooLate';
  }

  /** Runs the first step. The layer calls it after registering the transaction. */
  begin(): void {
    const effects = this.#first;
    this.#first = [];
    this.run(effects, {});
  }

  /** Called by the layer with a matching response. */
  receive(response: M): void {
    const status = this.core.messages.statusOf(response);
    this.#lastStatus = status;
    this.#handle({ kind: 'response', status }, { message: response });
  }

  override onTimer(timer: string): void {
    this.#handle({ kind: 'timer', timer: timer as TimerName }, {});
  }

  /**
   * Returns the record that another node needs to resume the transaction, or undefined if it need not survive a
   * takeover.
   */
  toRecord(): PendingInviteClientRecord | undefined {
    const state = this.#state;
    const isPending = state.name === 'Calling' || state.name === 'Proceeding';
    if (state.machine !== 'inviteClient' || !isPending || this.#request === undefined) return undefined;
    return {
      kind: 'pendingInviteClient',
      key: this.key,
      request: this.#request,
      lastStatus: this.#lastStatus,
      cancel: state.cancel,
      isProxied: state.isProxied,
    };
  }

  protected override get self(): Transaction<M, F> {
    return this;
  }

  protected override onTransportError(error: unknown): void {
    this.#handle({ kind: 'transportError' }, { error });
  }

  protected override send(what: string, { message }: StepInput<M>): void {
    if (what === 'request') this.sendStored(this.#request);
    else if (what === 'cancel') this.#sendCancel();
    else if (what === 'ack') this.#sendAck(message);
  }

  protected override deliver(what: string, { message, error }: StepInput<M>): void {
    const { user } = this.core;
    if (this.#isSilent) return;
    if (what === 'timeout') user.onTimeout(this);
    else if (what === 'transport-error') user.onTransportError(this, error);
    else if (message === undefined) return;
    else if (what === 'response') user.onResponse(this, message);
    else if (what === 'stray') user.onStrayResponse(message, this.flow);
  }

  #handle(event: ClientEvent, occasion: StepInput<M>): void {
    if (this.isEnded) return;
    const step = nextClientState(this.#state, event, this.core.settings);
    this.#state = step.state;
    this.run(step.effects, occasion);
    if (this.#state.name === 'Completed') this.#request = undefined;
  }

  #sendCancel(): void {
    const { messages } = this.core;
    if (this.#request === undefined) return;
    const cancel =
      this.#cancel === undefined
        ? messages.makeCancel(messages.parse(loadMessage(this.#request)))
        : loadMessage(this.#cancel);
    this.core.sendCancel(this.key, cancel, this.flow);
  }

  /** Builds the ACK from the first error response and resends the same ACK for each retransmission. */
  #sendAck(response: M | undefined): void {
    const { messages } = this.core;
    if (this.#ack === undefined && this.#request !== undefined && response !== undefined) {
      const request = messages.parse(loadMessage(this.#request));
      this.#ack = storeMessage(messages.makeAck(request, response));
    }
    this.sendStored(this.#ack);
  }
}
