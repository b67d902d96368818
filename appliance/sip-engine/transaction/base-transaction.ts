/**
 * Base class of client and server transactions, which executes the effects of a step. Only transaction user callbacks
 * may throw, and those errors are caught, so a step always completes and never leaves a transaction half-updated.
 */
import type { Clock } from '#cluster/base/clock.js';
import { loadMessage, type StoredMessage } from './stored-message.js';
import type { TimerTarget, TimerWheel, WheelTimer } from './timer-wheel.js';
import type {
  Flow,
  MessageAccess,
  Transaction,
  TransactionUser,
  Wire,
  WireSender,
} from './transaction-port.js';
import type { TimerName, TransactionEffect, TransactionSettings } from './transaction-step.js';

/** What transactions need from their layer. */
export interface TransactionCore<M, F extends Flow> {
  readonly clock: Clock;
  readonly wheel: TimerWheel;
  readonly wire: Wire<F>;
  readonly messages: MessageAccess<M>;
  readonly user: TransactionUser<M, F>;
  readonly settings: TransactionSettings;
  /** Runs external code and reports any exception. */
  guard(transaction: Transaction<M, F>, run: () => void): void;
  /** Removes the transaction from the layer's maps. */
  forget(transaction: Transaction<M, F>): void;
  /** Sends an INVITE's CANCEL as a separate transaction that is hidden from the transaction user. */
  sendCancel(inviteKey: string, cancel: Buffer, flow: F): void;
  /** Finds the INVITE that a CANCEL refers to. */
  findCancelled(cancel: M): Transaction<M, F> | undefined;
}

/** The message or error that triggered a step. */
export interface StepInput<M> {
  readonly message?: M;
  readonly error?: unknown;
}

type SendEffect = Extract<TransactionEffect, { kind: 'send' }>;
type DeliverEffect = Extract<TransactionEffect, { kind: 'deliver' }>;

const NO_TIMERS: readonly WheelTimer[] = [];

export abstract class BaseTransaction<M, F extends Flow> implements TimerTarget, WireSender {
  readonly key: string;
  readonly method: string;
  /** The flow to send on. If its connection closes, the core finds another (RFC 3261 section 18.2.2). */
  readonly flow: F;
  protected readonly core: TransactionCore<M, F>;
  /** Replaced on each change: an exactly sized array takes a third of the memory of a growable one. */
  #timers: readonly WheelTimer[] = NO_TIMERS;
  /** Greater than 0 while effects are running. */
  #depth = 0;
  #phase: 'live' | 'ending' | 'ended' = 'live';
  #sendError: { readonly error: unknown } | undefined;

  protected constructor(core: TransactionCore<M, F>, key: string, method: string, flow: F) {
    this.core = core;
    this.key = key;
    this.method = method;
    this.flow = flow;
  }

  protected abstract readonly self: Transaction<M, F>;
  protected abstract send(what: SendEffect['what'], input: StepInput<M>): void;
  protected abstract deliver(what: DeliverEffect['what'], input: StepInput<M>): void;
  protected abstract onTransportError(error: unknown): void;
  abstract onTimer(timer: string): void;

  get isEnded(): boolean {
    return this.#phase !== 'live';
  }

  /** Ends the transaction silently, calling only `onTerminated`. Used when the core drops its owner or shuts down. */
  abandon(): void {
    this.run([{ kind: 'terminate' }], {});
  }

  /** An error during a step is deferred until the step ends, as if the network had reported it slightly later. */
  onSendError(error: unknown): void {
    if (this.#depth > 0) this.#sendError = { error };
    else this.onTransportError(error);
  }

  protected run(effects: readonly TransactionEffect[], input: StepInput<M>): void {
    this.#depth += 1;
    for (const effect of effects) this.#execute(effect, input);
    this.#depth -= 1;
    if (this.#depth > 0) return;
    const failed = this.#sendError;
    this.#sendError = undefined;
    if (failed !== undefined) this.onTransportError(failed.error);
    if (this.#phase !== 'ending') return;
    this.#phase = 'ended';
    this.core.guard(this.self, () => this.core.user.onTerminated?.(this.self));
  }

  protected sendBytes(bytes: Buffer): void {
    try {
      this.core.wire.send(bytes, this.flow, this);
    } catch (error) {
      this.onSendError(error);
    }
  }

  protected sendStored(stored: StoredMessage | undefined): void {
    if (stored !== undefined) this.sendBytes(loadMessage(stored));
  }

  /** Returns the remaining time of the first of these timers that is running, or 0 if none is. */
  protected remainingMs(...names: readonly TimerName[]): number {
    const wanted: readonly string[] = names;
    const timer = this.#timers.find(({ name }) => wanted.includes(name));
    return timer?.remainingMs() ?? 0;
  }

  #execute(effect: TransactionEffect, input: StepInput<M>): void {
    switch (effect.kind) {
      case 'send':
        this.core.guard(this.self, () => {
          this.send(effect.what, input);
        });
        return;
      case 'deliver':
        this.core.guard(this.self, () => {
          this.deliver(effect.what, input);
        });
        return;
      case 'startTimer':
        this.#startTimer(effect.timer, effect.delayMs);
        return;
      case 'stopTimer':
        this.#stopTimers((timer) => timer.name === effect.timer);
        return;
      case 'terminate':
        this.#end();
        return;
      case 'refuse':
        // The return value of `respond` has already reported this.
        return;
    }
  }

  #startTimer(name: TimerName, delayMs: number): void {
    if (this.isEnded) return;
    this.#stopTimers((timer) => timer.name === name);
    this.#timers = [...this.#timers, this.core.wheel.schedule(delayMs, this, name)];
  }

  /** Also removes timers that have fired. */
  #stopTimers(isStopped: (timer: WheelTimer) => boolean): void {
    if (this.#timers.length === 0) return;
    for (const timer of this.#timers) if (isStopped(timer)) timer.cancel();
    this.#timers = this.#timers.filter((timer) => timer.isPending);
  }

  #end(): void {
    if (this.isEnded) return;
    this.#phase = 'ending';
    this.#stopTimers(() => true);
    this.core.forget(this.self);
  }
}
