/**
 * Manages the lifetime of dialogs: their entries in the table, the application router and the partner's store, and
 * their timers. It decides when the engine ends or refreshes a session and delegates the sending to `OwnRequests`.
 */
import { writeUnsolicited } from '../../control/control-reply.js';
import type { UnacknowledgedSuccess } from '../../dialog/dialog-snapshot.js';
import type { Dialog } from '../../dialog/dialog.js';
import { ResponseRepeater } from '../../dialog/response-repeater.js';
import { remainingMs, type SessionTimer } from '../../dialog/session-timer.js';
import { Deadline } from '../../transaction/deadline.js';
import { storeMessage } from '../../transaction/stored-message.js';
import type { TimerTarget, WheelTimer } from '../../transaction/timer-wheel.js';
import type { SipFlow } from '../../transport/sip-flow.js';
import { sentMeta, type EngineApplication, type EngineContext } from '../engine-context.js';
import type { StopReason } from '../cdr-events.js';
import type { DialogRoutes } from './dialog-routes.js';

/** Requests that the engine originates. Implemented in engine-requests.ts. */
export interface OwnRequests {
  /** @returns The BYE and the flow it is sent on. */
  sendBye(dialog: Dialog, reason: string): { readonly bytes: Buffer; readonly flow: SipFlow };
  /** Refreshes the session with an UPDATE, or with a re-INVITE that repeats the current SDP. */
  refresh(dialog: Dialog): void;
  /** Cancels pending re-INVITEs because the dialog is ending. */
  cancelWithin(dialog: Dialog): void;
}

export interface PendingSuccess {
  readonly seq: number;
  readonly bytes: Buffer;
  readonly flow: SipFlow;
  readonly transactionId: string;
}

/** Default duration of a subscription without Expires. */
const SUBSCRIPTION_SECONDS = 3600;
/** How long one `keep` command counts. Longer than 64 * T1, so that any audio since a 2xx stands in for its ACK. */
const KEEP_MS = 40_000;

class SessionClock implements TimerTarget {
  readonly dialog: Dialog;
  readonly #onDue: (dialog: Dialog) => void;
  timer: WheelTimer | undefined;

  constructor(dialog: Dialog, onDue: (dialog: Dialog) => void) {
    this.dialog = dialog;
    this.#onDue = onDue;
  }

  onTimer(): void {
    this.#onDue(this.dialog);
  }
}

interface Waiting extends PendingSuccess {
  readonly repeater: ResponseRepeater;
}

export class DialogKeeper {
  readonly #context: EngineContext;
  readonly #routes: DialogRoutes;
  /**
   * Unacknowledged 2xx responses, newest last. A re-INVITE may be answered before the initial ACK arrives (RFC 5407
   * 3.1.5).
   */
  readonly #successes = new Map<Dialog, readonly Waiting[]>();
  /** Application commands deferred until the dialog's initial ACK arrives. */
  readonly #afterAck = new Map<Dialog, (() => void)[]>();
  readonly #sessions = new Map<Dialog, SessionClock>();
  /** Monotonic. Not replicated, because the application repeats the command sooner than a resumed timer expires. */
  readonly #keptUntilMs = new WeakMap<Dialog, number>();
  #requests: OwnRequests | undefined;

  constructor(context: EngineContext, routes: DialogRoutes) {
    this.#context = context;
    this.#routes = routes;
  }

  /** Resolves the circular dependency. Must be called first. */
  connect(requests: OwnRequests): void {
    this.#requests = requests;
  }

  add(dialog: Dialog, owner: EngineApplication | undefined): void {
    this.#context.dialogs.add(dialog);
    if (owner === undefined) this.#context.router.restoreDialog(dialog.id, dialog.appTags);
    else this.#context.router.bindDialog(dialog.id, owner);
  }

  /** Assigns the dialog to the application that sent a message in it, replacing any previous owner. */
  bind(dialog: Dialog, application: EngineApplication): void {
    if (this.#context.router.adoptDialog(dialog.id, application)) dialog.appTags = application.tags;
  }

  /** Replicates the dialog's current state. */
  publish(dialog: Dialog): void {
    if (dialog.isOver) return;
    const { publisher } = this.#context;
    if (publisher.isActive) publisher.putDialog(dialog, this.#snapshotSuccess(dialog));
  }

  /** Replicates every dialog again after the store has lost its records. */
  publishAll(): void {
    for (const dialog of this.#context.dialogs) this.publish(dialog);
  }

  /** Records the application's evidence that the peer is there, such as its audio. It outweighs the peer's silence in SIP. */
  keep(dialog: Dialog): void {
    this.#keptUntilMs.set(dialog, this.#context.clock.monotonicMs() + KEEP_MS);
  }

  isKept(dialog: Dialog): boolean {
    return this.#context.clock.monotonicMs() < (this.#keptUntilMs.get(dialog) ?? -Infinity);
  }

  /**
   * Retransmits a 2xx that is about to be sent until `acknowledge`. Without an ACK the dialog is ended (13.3.1.4), unless
   * it is kept.
   */
  awaitAck(dialog: Dialog, success: PendingSuccess): void {
    const { wheel, settings, clock } = this.#context;
    const send = (): void => {
      this.#sendAgain(dialog, success);
    };
    const onGivenUp = (): void => {
      if (this.isKept(dialog)) {
        this.acknowledge(dialog, success.seq);
        this.runAfterAck(dialog);
        return;
      }
      this.#forgetSuccesses(dialog);
      this.endByEngine(dialog, { cause: 200, text: 'ACK timeout', record: 'ack-timeout' });
    };
    const { bytes, flow } = success;
    const response = { bytes, intervalMsMax: settings.t2Ms, send, onGivenUp };
    const repeater = new ResponseRepeater(wheel, response, settings.t1Ms);
    const { seq, transactionId } = success;
    const waiting = { seq, bytes, flow, transactionId, repeater };
    this.#successes.set(dialog, [...this.#waitingOf(dialog), waiting]);
    dialog.pending.equalSeqUntilMs = Math.min(dialog.pending.equalSeqUntilMs, clock.monotonicMs());
  }

  /** @returns The transaction ID to report to the application, or undefined for a duplicate ACK. */
  acknowledge(dialog: Dialog, seq: number): string | undefined {
    const waiting = this.#waitingOf(dialog).find((one) => one.seq === seq);
    if (waiting === undefined) return undefined;
    waiting.repeater.stop();
    const others = this.#waitingOf(dialog).filter((one) => one !== waiting);
    if (others.length === 0) this.#successes.delete(dialog);
    else this.#successes.set(dialog, others);
    if (dialog.state === 'confirmedNoAck') dialog.state = 'confirmed';
    this.publish(dialog);
    return waiting.transactionId;
  }

  /**
   * Runs `then` once the caller has acknowledged the answer or the call has ended, or immediately if no ACK is
   * outstanding. The callee must not send a BYE before the ACK (RFC 3261 15).
   */
  whenAcknowledged(dialog: Dialog, then: () => void): void {
    if (dialog.role !== 'uas' || dialog.state !== 'confirmedNoAck') {
      then();
      return;
    }
    this.#afterAck.set(dialog, [...(this.#afterAck.get(dialog) ?? []), then]);
  }

  /** Runs the deferred commands, after the ACK has been delivered or when the dialog ends. */
  runAfterAck(dialog: Dialog): void {
    const waiting = this.#afterAck.get(dialog) ?? [];
    this.#afterAck.delete(dialog);
    for (const run of waiting) run();
  }

  findSuccess(dialog: Dialog): PendingSuccess | undefined {
    return this.#waitingOf(dialog).at(-1);
  }

  /** Sets or clears the negotiated session timer. */
  setSessionTimer(dialog: Dialog, timer: SessionTimer | undefined): void {
    dialog.sessionTimer = timer;
    this.#sessions.get(dialog)?.timer?.cancel();
    if (timer === undefined) {
      this.#sessions.delete(dialog);
      return;
    }
    const clock = new SessionClock(dialog, this.#onSessionDue);
    const { wheel, clock: time } = this.#context;
    clock.timer = wheel.schedule(remainingMs(timer, time.wallMs()), clock);
    this.#sessions.set(dialog, clock);
  }

  /** Expires a subscription after `seconds` plus the time its final NOTIFY may take (RFC 6665 4.1.2.3). */
  setExpiry(dialog: Dialog, seconds = SUBSCRIPTION_SECONDS): void {
    if (dialog.isOver || dialog.kind !== 'SUBSCRIBE') return;
    const { clock, settings } = this.#context;
    const interval = seconds + (64 * settings.t1Ms) / 1000;
    const deadlineWallMs = clock.wallMs() + interval * 1000;
    this.setSessionTimer(dialog, { interval, isRefresher: false, deadlineWallMs });
    this.publish(dialog);
  }

  /** Removes a dialog that has ended on both sides or is unknown to the peer. Idempotent. */
  end(dialog: Dialog): void {
    if (dialog.isOver) return;
    dialog.state = 'terminated';
    this.#forgetSuccesses(dialog);
    dialog.pending.acknowledge();
    this.setSessionTimer(dialog, undefined);
    this.#context.dialogs.remove(dialog);
    // Another branch of a fork may have the same ID.
    if (this.#context.dialogs.findById(dialog.id) === undefined)
      this.#context.router.releaseDialog(dialog.id);
    this.#context.publisher.removeDialog(dialog);
    this.#giveUpInvites(dialog);
    this.runAfterAck(dialog);
  }

  /** Ends a session on the engine's initiative: sends a BYE with a Reason and notifies the application. */
  endByEngine(
    dialog: Dialog,
    why: { readonly cause: number; readonly text: string; readonly record: StopReason },
  ): void {
    if (dialog.isOver) return;
    this.#requests?.cancelWithin(dialog);
    const owner = this.#context.router.findDialogOwner(dialog.id);
    // End the dialog first. Otherwise a BYE that fails immediately would end it without notifying the application.
    this.end(dialog);
    const sent = this.#requests?.sendBye(dialog, `SIP;cause=${String(why.cause)};text="${why.text}"`);
    if (sent === undefined) return;
    this.#context.records.stop('application', why.record, sent.bytes);
    if (owner === undefined) return;
    const meta = sentMeta(sent.flow, sent.bytes.length, this.#context.clock.wallMs(), 'local');
    owner.send(writeUnsolicited(owner.newMessageId(), { meta, dialogId: dialog.id, sip: sent.bytes }));
  }

  readonly #onSessionDue = (dialog: Dialog): void => {
    const { sessionTimer } = dialog;
    if (sessionTimer === undefined || dialog.isOver) return;
    if (dialog.kind === 'SUBSCRIBE') this.end(dialog);
    else if (sessionTimer.isRefresher) this.#requests?.refresh(dialog);
    else if (this.isKept(dialog))
      this.setSessionTimer(dialog, {
        ...sessionTimer,
        deadlineWallMs: this.#context.clock.wallMs() + KEEP_MS,
      });
    else this.endByEngine(dialog, { cause: 408, text: 'Session timer expired', record: 'session-expired' });
  };

  /**
   * The peer must still respond to pending INVITEs (RFC 3261 15.1.2). Cancels them after a timeout, so that they do not
   * leak if it never does.
   */
  #giveUpInvites(dialog: Dialog): void {
    if (dialog.pending.outgoingInvites === 0) return;
    const onDue = new Deadline(() => this.#requests?.cancelWithin(dialog));
    this.#context.wheel.schedule(64 * this.#context.settings.t1Ms, onDue);
  }

  /** Retransmits a 2xx, on the dialog's current flow if the INVITE's connection has closed. */
  #sendAgain(dialog: Dialog, { bytes, flow }: PendingSuccess): void {
    const { wire, routes } = this.#context;
    const send = (nextFlow: SipFlow | undefined): void => {
      if (nextFlow !== undefined) wire.send(bytes, nextFlow, { onSendError: () => undefined });
    };
    if (routes.isAlive(flow)) send(flow);
    else this.#routes.withFlow(dialog, send);
  }

  #waitingOf(dialog: Dialog): readonly Waiting[] {
    return this.#successes.get(dialog) ?? [];
  }

  #forgetSuccesses(dialog: Dialog): void {
    for (const { repeater } of this.#waitingOf(dialog)) repeater.stop();
    this.#successes.delete(dialog);
  }

  #snapshotSuccess(dialog: Dialog): UnacknowledgedSuccess | undefined {
    const waiting = this.findSuccess(dialog);
    if (waiting === undefined) return undefined;
    const { bytes, flow, transactionId } = waiting;
    return { bytes: storeMessage(bytes), flow, transactionId };
  }
}
