/** Describes a call's media from its state. */
import { staysConnected } from './call-draft.js';
import type { CallState, Leg } from './call-types.js';

/** Whether the call is connected and neither party is on hold. */
export function isTwoWayAudio({ name, caller, other }: CallState): boolean {
  return name === 'talking' && !caller.isHolding && other?.isHolding === false;
}

/** Returns the two parties that are bridged, even during hold or an escalation; empty if there are none. */
export function connectedLegs(call: CallState): readonly Leg[] {
  const { name, caller, other } = call;
  const isConnected = name === 'talking' || (name === 'waiting' && staysConnected(call));
  return isConnected && other !== undefined ? [caller, other] : [];
}

/** Whether the caller is leaving a message. Anything that ends the call's application ends the message too. */
export function isTakingMessage({ voicemail, application }: CallState): boolean {
  return voicemail?.isRecording === true && application !== undefined;
}

/** Whether the caller has been answered and waits alone: in a queue, in a call application or for a consultation. */
export function isCallerWaiting(call: CallState): boolean {
  const { name, caller, other, queuePosition, application, transfer } = call;
  const isAlone = name === 'waiting' && caller.isAnswered && other === undefined;
  return isAlone && (queuePosition ?? application ?? transfer?.consultationCallId) !== undefined;
}

/** Returns the legs that media taps copy: the connected parties, or a caller who is leaving a message. */
export function tappedLegs(call: CallState): readonly Leg[] {
  return isTakingMessage(call) ? [call.caller] : connectedLegs(call);
}

export function isSrtp({ sdp }: Leg): boolean {
  return sdp.includes('RTP/SAVP');
}

/**
 * Returns the rtpengine tags of the legs that use SRTP. If both do, rtpengine may still use a separate key with each.
 */
export function srtpLegTags({ caller, other }: CallState): readonly string[] {
  return [caller, other].flatMap((leg) => (leg !== undefined && isSrtp(leg) ? [leg.legId] : []));
}

/** Whether two parties who will talk again do not hear each other now, while one of them may use SRTP. */
export function isSrtpPaused(call: CallState): boolean {
  // The agent's leg is in the consultation call, so its profile is unknown here.
  if (call.name === 'waiting') return call.transfer?.consultationCallId !== undefined;
  return call.name === 'talking' && !isTwoWayAudio(call) && srtpLegTags(call).length > 0;
}

/**
 * Returns how long the parties' streams may be withheld from each other. After 32,768 packets, rtpengine and the phone
 * misjudge the rollover counter (RFC 3711 3.3.1), and rtpengine would use packet indexes again under the same key.
 */
export function srtpGapMsMax({ caller, other }: CallState): number {
  return [caller, other].some((leg) => /^a=ptime:1\d\b/m.test(leg?.sdp ?? '')) ? 300_000 : 600_000;
}
