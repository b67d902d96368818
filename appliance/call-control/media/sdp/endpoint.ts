/** Where the author of an SDP receives audio. */
import type { RtpEndpoint } from '../../ports/tap-port.js';
import { readSdp, type Description } from './description.js';

/** A port at which nothing listens (RFC 863). */
export const DISCARD_PORT = 9;

/** Returns a line such as `c=IN IP4 10.0.0.1`, or ''. The stream's line overrides the session's. */
function connectionLineOf({ session, audio }: Description): string {
  return [...session, ...(audio?.lines ?? [])].findLast((line) => line.startsWith('c=')) ?? '';
}

/** Returns the endpoint in a party's SDP, however it is spaced; undefined if it has no audio stream. */
export function findEndpoint(sdp: string): RtpEndpoint | undefined {
  const description = readSdp(sdp);
  const [, , address = ''] = connectionLineOf(description).trim().split(/ +/);
  return description.audio && { address, port: Number(description.audio.port) };
}

/** Returns the endpoint in an SDP that rtpengine has written. */
export function endpointOf(sdp: string): RtpEndpoint {
  const description = readSdp(sdp);
  if (description.audio === undefined) return { address: '', port: 0 };
  const [, , address = ''] = connectionLineOf(description).split(' ');
  return { address, port: Number(description.audio.port) };
}

/** Whether the audio streams of two SDPs have the same profile, port and address. */
export function isSameTransport(one: Description, other: Description): boolean {
  return (
    one.audio?.protocol === other.audio?.protocol &&
    one.audio?.port === other.audio?.port &&
    connectionLineOf(one) === connectionLineOf(other)
  );
}

/** Whether a party's SDP has another address or port than its previous one. */
export function hasMoved(before: string, now: string): boolean {
  const [from, to] = [before, now].map(findEndpoint);
  return from?.address !== to?.address || from?.port !== to?.port;
}

/** The port of the first audio stream that is not rejected. */
const AUDIO_PORT = /(?<=^m=audio )[1-9]\d*/m;

/** Whether two local SDPs have different audio ports. */
export function isAtOtherPort(one: string, other: string): boolean {
  const [port, otherPort] = [one, other].map((sdp) => AUDIO_PORT.exec(sdp)?.[0]);
  return port !== undefined && otherPort !== undefined && port !== otherPort;
}

export function withDiscardPort(sdp: string): string {
  return sdp.replace(AUDIO_PORT, String(DISCARD_PORT));
}
