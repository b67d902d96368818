/**
 * Collects the report of each call: who ended it, which INVITEs failed and why, and each party's audio. It only observes
 * calls, and is not part of live state, so after a takeover the report covers the rest of the call.
 */
import type { Log } from '#cluster/base/log.js';
import type { CallReport, Finding, LegAudio, ReportParty } from '#cluster/schema/call-report.js';
import {
  diagnoseAudio,
  diagnoseHangUp,
  diagnosePhoneRefusal,
  estimateMos,
  isFault,
  type AudioFigures,
} from '#cluster/schema/diagnosis.js';
import type { CallEvents } from '../calls/call-events.js';
import type { LegEnded, LegFailed } from '../calls/leg-router.js';
import { findTalkEndWallMs } from '../calls/model/call-survey.js';
import type { CallState } from '../calls/model/call-types.js';
import { findTieNodeId } from '../calls/model/tie-trunk.js';
import type { MediaStatistics } from '../ports/media-port.js';
import { AudioMeter, type AudioMeterOptions } from './audio-meter.js';
import { causeIn, describeRefusal, reportPartyOf, type Registration } from './model/findings.js';

export interface CallReportsOptions extends Omit<AudioMeterOptions, 'inTurn'> {
  readonly events: CallEvents;
  readonly registrar: { list(): readonly Registration[] };
  readonly seats: { devicesOf(seatId: string): readonly unknown[] };
  readonly log: Log;
}

interface OpenReport {
  readonly meter: AudioMeter;
  /** Keyed by their content, because an emergency tries the same trunk again and again. */
  readonly findings: Map<string, Finding>;
  /** The party that has just left. The next state shows whether that ends the conversation. */
  leaving?: CallReport['endedBy'];
  endedBy?: CallReport['endedBy'];
}

const FINDINGS_MAX = 12;

function legAudioOf([party, figures]: readonly [ReportParty, AudioFigures]): LegAudio {
  const { codec, lossPercent, jitterMs } = figures;
  const mos = estimateMos(figures);
  return {
    ...party,
    ...(codec !== undefined && { codec }),
    ...(lossPercent !== undefined && { lossPercent }),
    ...(jitterMs !== undefined && { jitterMs }),
    ...(mos !== undefined && { mos }),
  };
}

export class CallReports {
  readonly #options: CallReportsOptions;
  readonly #open = new Map<string, OpenReport>();
  /** One reading runs at a time, so that any number of them leaves rtpengine free for new calls. */
  #readings = Promise.resolve();

  constructor(options: CallReportsOptions) {
    this.#options = options;
    const { events } = options;
    events.on('stateChanged', ({ call }) => {
      this.#onState(call);
    });
    events.on('legOver', ({ call, event }) => {
      if (event.kind === 'ended') this.#onEnded(call, event);
      else this.#onFailed(call, event);
    });
    events.on('released', ({ call }) => {
      this.#take(call.callId);
    });
  }

  stop(): void {
    for (const callId of this.#open.keys()) this.#take(callId);
  }

  /** Completes the report of a call that has ended. Never throws, because the CDR must be closed in any case. */
  finish(callId: string, statistics: MediaStatistics | undefined): CallReport | undefined {
    const open = this.#take(callId);
    if (open === undefined) return undefined;
    const { meter, endedBy, findings } = open;
    try {
      const legs = meter.finish(statistics);
      const ofAudio = legs.flatMap(([party, figures]) => {
        const diagnosis = diagnoseAudio(figures);
        return diagnosis === undefined ? [] : { ...party, diagnosis };
      });
      return {
        ...(endedBy && { endedBy }),
        findings: [...findings.values(), ...ofAudio],
        legs: legs.map(legAudioOf),
      };
    } catch (error) {
      this.#options.log.error({ err: error, call: callId }, 'failed to complete the call report');
      return undefined;
    }
  }

  #take(callId: string): OpenReport | undefined {
    const open = this.#open.get(callId);
    this.#open.delete(callId);
    open?.meter.stop();
    return open;
  }

  readonly #inTurn = (read: () => Promise<void>): void => {
    this.#readings = this.#readings.then(read).catch((error: unknown) => {
      this.#options.log.warn({ err: error }, 'failed to read the audio counters of a call');
    });
  };

  #onState(call: CallState): void {
    const open: OpenReport = this.#open.get(call.callId) ?? {
      meter: new AudioMeter({ ...this.#options, inTurn: this.#inTurn }),
      findings: new Map(),
    };
    this.#open.set(call.callId, open);
    // An agent who hangs up ends the conversation, even if the caller stays for a survey.
    if (call.name === 'ended' || findTalkEndWallMs(call) !== undefined) open.endedBy ??= open.leaving;
    else open.endedBy = undefined;
    open.leaving = undefined;
    open.meter.update(call);
    // These legs fail at once, without an INVITE.
    for (const { target } of Object.values(call.ringing)) {
      if (target.kind === 'trunk' && target.trunkIds.length === 0)
        this.#add(call, { isCaller: false, diagnosis: 'noTrunk' });
      if (target.kind === 'seat' && this.#options.seats.devicesOf(target.seatId).length === 0)
        this.#add(call, { isCaller: false, seat: target.seatId, diagnosis: 'phoneUnreachable' });
    }
  }

  #onEnded(call: CallState, event: LegEnded): void {
    const open = this.#open.get(call.callId);
    const leg = [call.caller, call.other].find((one) => one?.legId === event.legId);
    // The party had no part in an end that Wardline has chosen, unless its leg was lost.
    const isOwn = event.by === 'wardline' && event.isLost !== true;
    if (open === undefined || leg === undefined || call.name === 'ended' || isOwn) return;
    const party = reportPartyOf(call, leg);
    const diagnosis = diagnoseHangUp({ ...event, isAbnormal: event.by === 'network' });
    open.leaving = { ...party, isDropped: diagnosis !== undefined };
    if (diagnosis !== undefined) this.#add(call, { ...party, diagnosis, ...causeIn(event.text) });
  }

  #onFailed(call: CallState, { legId, status, refusal }: LegFailed): void {
    const leg = call.ringing[legId];
    if (leg === undefined || findTieNodeId(leg.target) !== undefined) return;
    const { target, offerId, hasRung } = leg;
    if (target.kind === 'trunk') {
      const [trunkId = ''] = target.trunkIds;
      const isForwarded = call.caller.party.kind === 'trunk';
      const registrations = this.#options.registrar.list();
      this.#add(call, describeRefusal(trunkId, { ...refusal, status, isForwarded, hasRung }, registrations));
      return;
    }
    const diagnosis = diagnosePhoneRefusal(status);
    // A queued call that one agent does not take simply goes to the next.
    if (offerId === undefined || isFault(diagnosis))
      this.#add(call, { isCaller: false, seat: target.seatId, diagnosis, status });
  }

  #add({ callId }: CallState, finding: Finding): void {
    const findings = this.#open.get(callId)?.findings;
    const key = JSON.stringify(finding);
    // The last finding is the result of a call that was not connected, so a repeated one moves to the end.
    findings?.delete(key);
    if (findings !== undefined && findings.size < FINDINGS_MAX) findings.set(key, finding);
  }
}
