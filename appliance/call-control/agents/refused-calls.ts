/**
 * Remembers the phones that have refused their last call without ringing, as one does that is set to Do Not Disturb, or
 * have not responded to it at all.
 */
import type { Clock } from '#cluster/base/clock.js';
import type { RefusedCall } from '#cluster/contracts/call-control-devices.js';
import type { CallEvents } from '../calls/call-events.js';
import type { SeatRegistry } from './seat-registry.js';

export interface RefusedCallsOptions {
  readonly events: CallEvents;
  readonly seats: Pick<SeatRegistry, 'isBusy' | 'registrar'>;
  readonly clock: Clock;
}

export class RefusedCalls {
  readonly #bySeat = new Map<string, RefusedCall>();
  readonly #rungWallMs = new Map<string, number>();

  constructor({ events, seats, clock }: RefusedCallsOptions) {
    const noteRung = (seatId: string): void => {
      this.#rungWallMs.set(seatId, clock.wallMs());
      seats.registrar.reportCall(seatId, false);
    };
    events.on('stateChanged', ({ call }) => {
      for (const { target, hasRung } of Object.values(call.ringing))
        if (target.kind === 'seat' && hasRung) noteRung(target.seatId);
    });
    // A phone that answers automatically does not ring first.
    events.on('answered', ({ call: { other } }) => {
      if (other?.party.kind === 'seat') noteRung(other.party.seatId);
    });
    events.on('noResponse', ({ leg: { target } }) => {
      if (target.kind !== 'seat') return;
      this.#bySeat.set(target.seatId, { status: 408, atWallMs: clock.wallMs() });
      seats.registrar.reportCall(target.seatId, true);
    });
    events.on('legOver', ({ call, event }) => {
      const leg = call.ringing[event.legId];
      if (event.kind !== 'failed' || leg?.target.kind !== 'seat' || leg.hasRung) return;
      // A phone that is in a call has every reason to be busy.
      if (seats.isBusy(leg.target.seatId)) return;
      this.#bySeat.set(leg.target.seatId, { status: event.status, atWallMs: clock.wallMs() });
    });
  }

  findRefusal(seatId: string): RefusedCall | undefined {
    return this.#bySeat.get(seatId);
  }

  /** Returns when the phone last rang for a call of this node. That supersedes an earlier refusal at any node. */
  findRungWallMs(seatId: string): number | undefined {
    return this.#rungWallMs.get(seatId);
  }
}
