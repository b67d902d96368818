/** Leg ownership without calls, for testing a feature that claims legs. */
import type { LegClaims, LegOwner } from '#appliance/call-control/calls/leg-router.js';
import type { LegEvent } from '#appliance/call-control/ports/signalling-port.js';

export class FakeLegClaims implements LegClaims {
  readonly #owners = new Map<string, LegOwner>();

  claim(legId: string, owner: LegOwner): void {
    this.#owners.set(legId, owner);
  }

  release(legId: string, owner: LegOwner): void {
    if (this.#owners.get(legId) === owner) this.#owners.delete(legId);
  }

  /** Delivers an event to the owner of its leg, if any. */
  onLeg(event: LegEvent): void {
    this.#owners.get(event.legId)?.onLeg(event);
  }
}
