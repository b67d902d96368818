/**
 * Keeps dialogs alive across failures: reclaims them from a restarted engine, adopts those of a previous process or the
 * partner, and moves single legs between nodes.
 */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import {
  adoptDialogs,
  adoptOrphanedDialogs,
  forgetDialog,
  readDialog,
  reclaimDialogs,
  takeDialog,
} from './adopted-dialog.js';
import { signallingErrors } from './errors.js';
import type { InDialogRequests } from './in-dialog.js';
import type { LegTable } from './leg-table.js';
import type { SrfApi, SrfDialog } from './srf-types.js';
import type { Subscriptions } from './subscriptions.js';

export interface DialogRecoveryOptions {
  readonly srf: SrfApi;
  readonly legs: LegTable;
  readonly inDialog: InDialogRequests;
  readonly subscriptions: Subscriptions;
  readonly clock: Clock;
  readonly log: Log;
}

/** The application tag with which call control connects to the engine and adopts dialogs. */
export const TAG = 'calls';
/**
 * Long enough for call control, which polls the addresses every 50 ms, to hand off the calls of one that has moved
 * (address-ownership.ts).
 */
const HANDOFF_GRACE_MS = 1000;
/** Live state that hangs or restarts is back within this time. */
const RECLAIM_TIMEOUT_MS = 10_000;
const RECLAIM_RETRY_MS = 500;
const SUBSCRIPTION_BATCH_SIZE = 20;

export class DialogRecovery {
  readonly #options: DialogRecoveryOptions;
  readonly #srf: SrfApi;
  readonly #legs: LegTable;
  readonly #inDialog: InDialogRequests;
  readonly #subscriptions: Subscriptions;
  /** Resolves once our dialogs have been reclaimed after an engine restart. */
  #claimed: Promise<void> | undefined;
  /** Serialises the adoption of subscriptions. */
  #subscriptionAdoption: Promise<void> = Promise.resolve();

  constructor(options: DialogRecoveryOptions) {
    this.#options = options;
    this.#srf = options.srf;
    this.#legs = options.legs;
    this.#inDialog = options.inDialog;
    this.#subscriptions = options.subscriptions;
  }

  /** Starts reclaiming our dialogs. Call this on every new connection to the engine. */
  reclaim(): void {
    this.#claimed = this.#reclaimDialogs();
  }

  /** Retries, because a newly started engine knows its dialogs only once its live state responds. */
  async #reclaimDialogs(): Promise<void> {
    const { clock } = this.#options;
    const untilMs = clock.monotonicMs() + RECLAIM_TIMEOUT_MS;
    let unknown = await reclaimDialogs(this.#srf, this.#dialogs());
    while (unknown.length > 0 && clock.monotonicMs() < untilMs) {
      await clock.sleep(RECLAIM_RETRY_MS);
      const ours = new Set(this.#dialogs());
      unknown = await reclaimDialogs(
        this.#srf,
        unknown.filter((dialog) => ours.has(dialog)),
      );
    }
  }

  /**
   * Ends a leg whose dialog the engine has lost.
   * @throws SIGNALLING_GONE always.
   */
  async endUnknown(legId: string, dialog: SrfDialog): Promise<never> {
    // Wait first, because the dialog may have moved to the partner with its address.
    await Promise.all([this.#options.clock.sleep(HANDOFF_GRACE_MS), this.#claimed]);
    const isOurs = (): boolean => this.#legs.get(legId)?.dialog === dialog;
    const isLost = isOurs() && (await reclaimDialogs(this.#srf, [dialog])).length > 0;
    if (isLost && isOurs()) {
      this.#srf.removeDialog(dialog);
      this.#legs.ended(legId, { cause: 'the SIP engine has lost the call', by: 'wardline', isLost: true });
    }
    throw signallingErrors.SIGNALLING_GONE({ leg: legId });
  }

  async adoptLegs(
    findCaller: (sipCallId: string) => string | undefined,
    homeNodeIds?: ReadonlySet<string>,
  ): Promise<ReadonlySet<string>> {
    const adopted = new Set<string>();
    // The engine treats an empty list as all addresses.
    if (homeNodeIds?.size === 0) return adopted;
    const isOurs = (dialogId: string): boolean => this.#hasDialog(dialogId);
    const wanted = { homeNodeIds: [...(homeNodeIds ?? [])], kind: 'INVITE' } as const;
    await adoptDialogs(this.#srf, TAG, wanted, isOurs, (found) => {
      const { dialog, state, isComing, payload } = found;
      if (isComing) {
        if (dialog.local.sdp !== '') this.#legs.earlyAnswers.set(dialog.sip.callId, dialog.local.sdp);
        // Do not send a BYE, which would disconnect a caller who has not been answered yet.
        this.#srf.removeDialog(dialog);
        return;
      }
      const legId = payload === '' ? (findCaller(dialog.sip.callId) ?? '') : payload;
      // End a seat's leg that is still ringing or whose answer was never recorded; the seat is rung again.
      if (legId === '' || state === 'early' || this.#legs.has(legId)) this.#inDialog.destroy(dialog);
      else {
        const leg = this.#legs.add(legId);
        if (payload === '') this.#inDialog.registerDialog(leg, dialog);
        else this.#inDialog.watch(leg, dialog);
        adopted.add(legId);
      }
    });
    // Serialise this, because the method is called repeatedly while a leg is missing.
    this.#subscriptionAdoption = this.#subscriptionAdoption.then(() =>
      this.#adoptSubscriptions(wanted.homeNodeIds),
    );
    return adopted;
  }

  /** Adopts subscriptions in the background, because BLF can produce thousands. Never rejects. */
  async #adoptSubscriptions(homeNodeIds: readonly string[]): Promise<void> {
    const wanted = { homeNodeIds, kind: 'SUBSCRIBE', portion: SUBSCRIPTION_BATCH_SIZE } as const;
    const isOurs = (dialogId: string): boolean => this.#subscriptions.has(dialogId);
    try {
      await adoptDialogs(this.#srf, TAG, wanted, isOurs, ({ dialog, payload }) => {
        this.#subscriptions.resume(dialog, payload, this.#legs.listener);
      });
    } catch (error) {
      this.#options.log.debug({ err: error }, 'failed to adopt BLF subscriptions');
    }
  }

  /**
   * Ends dialogs that belong to no local leg and that no other process could still adopt.
   * @returns How many there were.
   */
  async endOrphanedDialogs(): Promise<number> {
    const isKnown = (dialogId: string, legId: string): boolean =>
      this.#legs.has(legId) || this.#hasDialog(dialogId);
    const orphans = await adoptOrphanedDialogs(this.#srf, TAG, isKnown);
    for (const dialog of orphans) this.#inDialog.destroy(dialog);
    return orphans.length;
  }

  #dialogs(): readonly SrfDialog[] {
    const legs = [...this.#legs.values()].flatMap(({ dialog }) => (dialog === undefined ? [] : [dialog]));
    return [...legs, ...this.#subscriptions.dialogs];
  }

  #hasDialog(dialogId: string): boolean {
    if (this.#subscriptions.has(dialogId)) return true;
    return [...this.#legs.values()].some(({ dialog }) => dialog?.id === dialogId);
  }

  readLeg(legId: string): Promise<object> {
    const dialog = this.#legs.get(legId)?.dialog;
    if (dialog === undefined) return Promise.reject(signallingErrors.SIGNALLING_GONE({ leg: legId }));
    return readDialog(this.#srf, dialog.id);
  }

  async takeLeg(legId: string, record: object, homeNodeId: string): Promise<void> {
    const known = this.#legs.get(legId);
    const dialog = await takeDialog(this.#srf, record, homeNodeId, known?.dialog);
    if (known !== undefined) return;
    const leg = this.#legs.add(legId);
    this.#inDialog.registerDialog(leg, dialog);
  }

  giveLeg(legId: string): void {
    const dialog = this.#legs.get(legId)?.dialog;
    this.#inDialog.forget(legId);
    if (dialog === undefined) return;
    forgetDialog(this.#srf, dialog.id).catch((error: unknown) => {
      this.#options.log.warn(
        { err: error, leg: legId },
        'failed to remove a handed-off dialog from the SIP engine',
      );
    });
  }
}
