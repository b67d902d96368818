/**
 * Decides who hears whom. Pure.
 *
 *     speaker                        is heard by
 *     caller, agent, participant     all others
 *     supervisor who barges          all others
 *     supervisor who whispers        the monitored agent only
 *     supervisor who listens         no party
 */
import type { MixerConference } from '#cluster/contracts/mixer.js';
import { guestsOf } from '../../calls/model/call-guests.js';
import type { CallState } from '../../calls/model/call-types.js';
import type { RtpEndpoint } from '../../ports/tap-port.js';

/** The tap that lets a supervisor listen without any change to the audio path of the call. */
export const MONITOR_TAP = 'monitor';

export interface MixSources {
  /** Keyed by leg ID. Empty while the two parties are bridged directly. */
  readonly parties: ReadonlyMap<string, RtpEndpoint>;
  /** Keyed by leg ID. */
  readonly guests: ReadonlyMap<string, RtpEndpoint>;
  readonly recorder: RtpEndpoint;
}

/** Whether a party of the call must hear a guest. */
export function needsMixing(call: CallState): boolean {
  return guestsOf(call).some(({ leg, role }) => leg.isAnswered && role !== 'listen');
}

export function planMix(call: CallState, sources: MixSources): MixerConference {
  // A guest's PBX may play its own music on hold.
  const guests = guestsOf(call).flatMap(({ leg: { legId, isHolding }, role, agentLegId }) => {
    const source = isHolding ? undefined : sources.guests.get(legId);
    return source === undefined ? [] : { id: legId, role, agentLegId, source };
  });
  const isMixed = sources.parties.size > 0;
  const taps = isMixed ? [] : (call.tapStreams ?? []).filter(({ name }) => name === MONITOR_TAP);
  const openGuests = guests.flatMap(({ id, role }) => (role === 'participant' || role === 'barge' ? id : []));
  const othersOf = (own: string): string[] =>
    [...sources.parties.keys(), ...openGuests].filter((id) => id !== own);
  const whispersTo = (legId: string): string[] =>
    guests.flatMap(({ id, role, agentLegId }) => (role === 'whisper' && agentLegId === legId ? id : []));
  const members = [
    ...[...sources.parties].map(([id, source]) => ({
      id,
      ...source,
      hears: [...othersOf(id), ...whispersTo(id)],
    })),
    ...taps.map(({ legId, source }) => ({ id: legId, ...source, hears: [] })),
    ...guests.map(({ id, role, source }) => ({
      id,
      ...source,
      hears: [...othersOf(id), ...(role === 'participant' ? [] : taps.map(({ legId }) => legId))],
    })),
  ];
  // The recorder has its own copy of the two parties. It gets only what the caller hears, so no whisper.
  const isRecorded = isMixed && openGuests.length > 0 && call.recording?.state === 'recording';
  return {
    id: call.callId,
    members,
    ...(isRecorded ? { recording: { ...sources.recorder, hears: openGuests } } : {}),
  };
}
