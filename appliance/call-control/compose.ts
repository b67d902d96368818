/**
 * Creates the parts of call control in order. With wiring/, this is the only code that knows every feature, and it
 * contains no call logic. docs/developer/call-flow.md follows a call through the parts.
 */
import type { DispatchSettings } from './acd/model/dispatch-settings.js';
import type { SignallingListener } from './ports/signalling-port.js';
import type { RoutingConfig } from './routing/model/routing-types.js';
import { wireApplications, wireCalls, wireInbound } from './wiring/calls.js';
import { wireConferences } from './wiring/conference.js';
import {
  wireEmergencies,
  wireEmergencyFeed,
  wireEmergencyOutcomes,
  wireOwnCalls,
} from './wiring/emergency.js';
import {
  wireBlf,
  wireCallbacks,
  wireConnectedIdentity,
  wireIvr,
  wirePhoneCheck,
  wirePhones,
  wireRecording,
  wireSpeech,
  wireTestCalls,
  wireTranscripts,
  wireTriggers,
} from './wiring/features.js';
import { wireKeyTest } from './wiring/key-test.js';
import { createSignallingListener, subscribeToCallEvents } from './wiring/listeners.js';
import { wireAutomatedCalls, wireDialer, wireSurge } from './wiring/outbound.js';
import { wireAttendedTransfers, wirePartner, wireRecovery } from './wiring/partner.js';
import { Wiring, type CallControlOptions, type Parts } from './wiring/parts.js';
import { wirePhoneControl } from './wiring/phone-control.js';
import { wireScreening } from './wiring/risk.js';
import { registeredTrunksOf, wireQueue, wireRouting, wireSeats, wireTrunks } from './wiring/routing.js';

/** Each step may use the parts of the steps before it. A new feature adds one line at the end. */
function createParts(options: CallControlOptions): Parts {
  const parts: Parts = new Wiring(options, {}, () => parts)
    .add(wireCalls)
    .add(wireSeats)
    .add(wireRouting)
    .add(wireTrunks)
    .add(wireOwnCalls)
    .add(wireCallbacks)
    .add(wireTriggers)
    .add(wireBlf)
    .add(wireTestCalls)
    .add(wirePartner)
    .add(wireAttendedTransfers)
    .add(wireQueue)
    .add(wirePhones)
    .add(wirePhoneCheck)
    .add(wireInbound)
    .add(wireRecovery)
    .add(subscribeToCallEvents)
    .add(wireConnectedIdentity)
    .add(wirePhoneControl)
    .add(wireConferences)
    .add(wireApplications)
    .add(wireRecording)
    .add(wireSpeech)
    .add(wireTranscripts)
    .add(wireSurge)
    .add(wireIvr)
    .add(wireAutomatedCalls)
    .add(wireDialer)
    .add(wireScreening)
    .add((live, created) => wireKeyTest(live, created, createParts))
    .add(wireEmergencyFeed)
    .add(wireEmergencyOutcomes)
    .add(wireEmergencies).parts;
  return parts;
}

export interface CallControlParts extends Parts {
  /** Receives the events of the SIP adapter. */
  readonly sip: SignallingListener;
  start(): void;
  stop(): void;
  /** Shifts stored wall-clock times after a clock step, so that durations do not change. */
  onClockSet(byMs: number): void;
  /**
   * Replaces the routing configuration. Queued callers keep their position and waiting time, even if their department
   * was removed.
   */
  setRouting(routing: RoutingConfig, dispatch: DispatchSettings): void;
  /** Applies the current content of `options.telephony`. Calls continue, also on a phone or trunk that is gone. */
  onTelephonyChanged(): void;
}

export function composeCallControl(options: CallControlOptions): CallControlParts {
  const parts = createParts(options);
  const {
    acd,
    afterHours,
    blf,
    callbacks,
    calls,
    dialPlan,
    lines,
    load,
    recording,
    recovery,
    registrar,
    seats,
    speech,
    tests,
    trunks,
  } = parts;
  return {
    ...parts,
    sip: createSignallingListener(parts),
    start: () => {
      for (const part of [
        seats,
        load,
        lines,
        afterHours,
        speech,
        parts.dialer,
        parts.surge,
        parts.emergencyFeed,
        parts.phoneWatch,
        parts.callbackHandOver,
      ])
        part.start();
    },
    stop: () => {
      for (const part of [seats, trunks, lines, afterHours, registrar, load, blf, acd, speech, recording])
        part.stop();
      for (const part of [
        parts.reports,
        parts.conferences,
        parts.dialer,
        parts.surge,
        parts.emergencyFeed,
        parts.phoneWatch,
        parts.callbackHandOver,
      ])
        part.stop();
    },
    onClockSet: (byMs) => {
      options.log.warn({ byMs }, 'the system clock was stepped');
      for (const part of [recovery, acd, seats, callbacks, tests, calls]) part.onClockSet(byMs);
    },
    onTelephonyChanged: () => {
      const { telephony } = options;
      parts.peers.setTelephony(telephony);
      seats.setStaff(telephony);
      trunks.setTrunks(telephony.trunks);
      registrar.setTrunks(registeredTrunksOf(options));
    },
    setRouting: (routing, dispatch) => {
      dialPlan.setRouting(routing);
      acd.apply({ kind: 'settingsChanged', settings: dispatch });
    },
  };
}
