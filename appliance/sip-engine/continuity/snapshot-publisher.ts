/**
 * Writes snapshots for the partner whenever state changes (continuity rules 12 to 14). Without a continuity port,
 * nothing is written and nothing waits.
 *
 * Key prefixes: `d/` for dialogs, `t/` for INVITE transactions, `b/` for bindings, and `m/` for the ports of
 * line-relay.ts, which writes its own. Each record is stored under the service address it belongs to.
 */
import type { Dialog } from '../dialog/dialog.js';
import { writeDialogSnapshot, type UnacknowledgedSuccess } from '../dialog/dialog-snapshot.js';
import type { SipFlow } from '../transport/sip-flow.js';
import type { TransactionRecord } from '../transaction/transaction-record.js';
import type { ContinuityPort, HeldOutcome } from './continuity-port.js';

export const RELAY_KEY_PREFIX = 'm/';

/** A pending INVITE or its final response, plus the engine state that the transaction layer does not hold. */
export interface InviteSnapshot {
  readonly v: number;
  readonly gen: number;
  readonly record: TransactionRecord;
  readonly flow: SipFlow;
  /** The ID by which applications refer to the transaction. */
  readonly transactionId: string;
  /** To tag of our responses. Empty for an outgoing INVITE. */
  readonly localTag: string;
  readonly appTags: readonly string[];
}

export interface BindingSnapshot {
  readonly v: number;
  readonly gen: number;
  readonly contact: string;
  readonly flow: SipFlow;
  readonly expiresWallMs: number;
  readonly instance?: string;
  readonly regId?: number;
  readonly user?: string;
}

export function dialogKey(dialog: Pick<Dialog, 'callId' | 'localTag' | 'remoteTag'>): string {
  return `d/${dialog.callId}/${dialog.localTag}/${dialog.remoteTag}`;
}

export interface PublisherOptions {
  readonly port: ContinuityPort | undefined;
  /** How long a 2xx waits for the partner's acknowledgement. */
  readonly heldMs: number;
  /** How long a 100 Trying waits for the partner's acknowledgement. */
  readonly tryingHeldMs: number;
}

export interface HeldCounts {
  readonly ack: number;
  readonly alone: number;
}

export class SnapshotPublisher {
  readonly #options: PublisherOptions;
  #port: ContinuityPort | undefined;
  readonly #counts = { ack: 0, alone: 0 };
  readonly #generations = new Map<string, number>();

  constructor(options: PublisherOptions) {
    this.#options = options;
    this.#port = options.port;
  }

  get isActive(): boolean {
    return this.#port !== undefined;
  }

  get counts(): HeldCounts {
    return { ...this.#counts };
  }

  generationOf(addressId: string): number {
    return this.#generations.get(addressId) ?? 0;
  }

  /** @returns false if a higher generation is already known, so the given one is stale (continuity rule 2). */
  raiseGeneration(addressId: string, generation: number): boolean {
    if (generation < this.generationOf(addressId)) return false;
    this.#generations.set(addressId, generation);
    return true;
  }

  putDialog(dialog: Dialog, success?: UnacknowledgedSuccess): void {
    const port = this.#port;
    if (port === undefined) return;
    const record = writeDialogSnapshot(dialog, this.generationOf(dialog.addressId), success);
    port.put(dialog.addressId, dialogKey(dialog), record);
  }

  removeDialog(dialog: Dialog): void {
    this.#port?.remove(dialog.addressId, dialogKey(dialog));
  }

  putInvite(addressId: string, invite: Omit<InviteSnapshot, 'v' | 'gen'>): void {
    const port = this.#port;
    if (port === undefined) return;
    const snapshot: InviteSnapshot = { v: 1, gen: this.generationOf(addressId), ...invite };
    port.put(addressId, `t/${invite.record.key}`, JSON.stringify(snapshot));
  }

  removeInvite(addressId: string, key: string): void {
    this.#port?.remove(addressId, `t/${key}`);
  }

  putBinding(addressId: string, binding: Omit<BindingSnapshot, 'v' | 'gen'>): void {
    const port = this.#port;
    if (port === undefined) return;
    const snapshot: BindingSnapshot = { v: 1, gen: this.generationOf(addressId), ...binding };
    port.put(addressId, `b/${binding.contact}`, JSON.stringify(snapshot));
  }

  removeBinding(addressId: string, contact: string): void {
    this.#port?.remove(addressId, `b/${contact}`);
  }

  /** Removes a record by its key, such as one written by a previous process. */
  remove(addressId: string, key: string): void {
    this.#port?.remove(addressId, key);
  }

  /** Stops publishing. Existing records are left unchanged for the engine that takes over. */
  close(): void {
    this.#port = undefined;
  }

  /**
   * Runs `then` once the partner has stored all writes, or after `heldMs` at the latest. Runs it immediately if
   * replication is off.
   */
  beforeSuccess(then: () => void): void {
    this.#whenHeld(this.#options.heldMs, then);
  }

  /** Like `beforeSuccess`, for a 100 Trying, which stops the caller's retransmissions. */
  beforeTrying(then: (outcome: HeldOutcome) => void): void {
    this.#whenHeld(this.#options.tryingHeldMs, then);
  }

  #whenHeld(deadlineMs: number, then: (outcome: HeldOutcome) => void): void {
    const port = this.#port;
    if (port === undefined) {
      then('alone');
      return;
    }
    void port.whenHeld(deadlineMs).then((outcome) => {
      this.#counts[outcome] += 1;
      then(outcome);
    });
  }
}
