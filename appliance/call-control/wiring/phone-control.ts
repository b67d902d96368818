/** Wires the control of desk phones by command. */
import { ClickToDial } from '../phone-control/click-to-dial.js';
import { Consultations } from '../phone-control/consultations.js';
import { PhoneControl } from '../phone-control/phone-control.js';
import type { CallControlOptions, Parts } from './parts.js';

export function wirePhoneControl(
  options: CallControlOptions,
  parts: Pick<
    Parts,
    | 'admission'
    | 'callbacks'
    | 'calls'
    | 'destinations'
    | 'dialPlan'
    | 'events'
    | 'inbound'
    | 'legs'
    | 'recovery'
    | 'seats'
    | 'trunkSelector'
  >,
): Pick<Parts, 'phoneControl'> {
  const { admission, callbacks, calls, destinations, dialPlan, events, legs, seats, trunkSelector } = parts;
  const { node, nextCallId, isStandby, media, signalling, clock, log } = options;
  const applyPlan = parts.inbound.applyPlan.bind(parts.inbound);
  const isExpected = parts.recovery.isExpected.bind(parts.recovery);
  const shared = { calls, legs, seats, applyPlan, nextCallId, media, signalling, clock, log };
  const phoneControl = new PhoneControl({
    calls,
    legs,
    seats,
    callbacks,
    dialPlan,
    trunkSelector,
    clickToDial: new ClickToDial({ ...shared, destinations, node }),
    consultations: new Consultations({ ...shared, events, isExpected }),
    limits: admission,
    isExpected,
    isStandby,
    signalling,
  });
  return { phoneControl };
}
