/** Rings the external emergency number for the calls that the ACD has passed on, as far as the number has lines (ADR 159). */
import type { Clock, Timer } from '#cluster/base/clock.js';
import type { Telephony } from '#cluster/schema/telephony.js';
import { externalCallsMax } from '#firmware-config/derive/trunk-requests.js';
import type { Acd } from '../acd/acd.js';
import type { CallRegistry } from '../calls/call-registry.js';
import type { TrunkSelector } from '../trunks/trunk-selector.js';
import { decideLines, listLinesInUse } from './model/allocate-lines.js';
import type { OwnCalls } from './own-calls.js';
import type { OwnLegList } from './own-leg-list.js';

export interface ExternalLinesOptions {
  readonly telephony: Pick<Telephony, 'emergencyExternal'>;
  readonly acd: Pick<Acd, 'state'>;
  readonly calls: Pick<CallRegistry, 'sessions'>;
  readonly ownLegs: Pick<OwnLegList, 'all'>;
  readonly ownCalls: Pick<OwnCalls, 'loops'>;
  readonly trunkSelector: Pick<TrunkSelector, 'select'>;
  readonly clock: Clock;
}

const SETTLE_MS = 10;
const REVIEW_INTERVAL_MS = 250;
/** Two nodes that have both taken the last line over a slow link hear of each other by then. An older leg may be with the doctor. */
const RACE_MS = 1000;

export class ExternalLines {
  readonly #options: ExternalLinesOptions;
  #isReviewDue = false;
  #later: Timer | undefined;

  constructor(options: ExternalLinesOptions) {
    this.#options = options;
  }

  get isFull(): boolean {
    const { telephony, ownLegs } = this.#options;
    return listLinesInUse(ownLegs.all).length >= externalCallsMax(telephony);
  }

  /** By the time of the review, the ACD has heard of a leg that has just failed, and of a call that is due at the partner too. */
  reviewSoon(): void {
    if (this.#isReviewDue) return;
    this.#isReviewDue = true;
    this.#options.clock.schedule(SETTLE_MS, () => {
      this.#isReviewDue = false;
      this.#review();
    });
  }

  #review(): void {
    const { telephony, acd, calls, ownLegs, ownCalls, trunkSelector, clock } = this.#options;
    const [callsMax, inUse] = [externalCallsMax(telephony), listLinesInUse(ownLegs.all)];
    const { entries } = acd.state;
    for (const { callId, legId, sinceWallMs } of inUse.slice(callsMax))
      if (entries[callId]?.emergency?.isExternalRinging === true && clock.wallMs() - sinceWallMs < RACE_MS)
        calls.sessions.get(callId)?.apply({ kind: 'legWithdrawn', legId });
    const requests = Object.values(entries).flatMap(({ callId, emergency }) =>
      emergency?.isExternalRinging === true ? { callId, sinceWallMs: emergency.sinceWallMs } : [],
    );
    const { dial, wait } = decideLines(ownCalls.loops.isExternalPaused ? 0 : callsMax, inUse, requests);
    this.#later?.cancel();
    if (dial.length + wait.length > 0)
      this.#later = clock.schedule(REVIEW_INTERVAL_MS, this.reviewSoon.bind(this));
    const { trunkIds, number } = telephony.emergencyExternal;
    for (const callId of dial)
      calls.sessions.get(callId)?.apply({
        kind: 'externalRequested',
        target: trunkSelector.select({ kind: 'trunk', trunkIds, number }),
      });
  }
}
