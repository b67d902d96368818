/** The direction attribute, by which a party puts a call on hold (RFC 3264 8.4). */
import { editAudio, readSdp, type Stream } from './description.js';

/** The direction with which an answer accepts each offered one (RFC 3264 6.1). */
const ANSWERS: ReadonlyMap<string, string> = new Map([
  ['a=sendrecv', 'a=sendrecv'],
  ['a=sendonly', 'a=recvonly'],
  ['a=recvonly', 'a=sendonly'],
  ['a=inactive', 'a=inactive'],
]);

const isDirection = (line: string): boolean => ANSWERS.has(line);

/** @param lines The session's lines and then the stream's, whose attribute overrides the session's. */
function directionOf(lines: readonly string[]): string {
  return lines.findLast(isDirection) ?? 'a=sendrecv';
}

/** Whether an offer puts the call on hold. The address 0.0.0.0 is the legacy form (RFC 2543). */
export function isHold(sdp: string): boolean {
  const { session, streams } = readSdp(sdp);
  const lines = [...session, ...(streams.find(({ kind }) => kind === 'audio')?.lines ?? [])];
  const direction = directionOf(lines);
  const isNowhere = lines.some((line) => line.startsWith('c=IN IP4 0.0.0.0'));
  return isNowhere || direction === 'a=sendonly' || direction === 'a=inactive';
}

/** @param offeredLines The offer's session lines, and then those of its audio stream. */
export function withAnswerDirection(answer: Stream, offeredLines: readonly string[]): Stream {
  const direction = ANSWERS.get(directionOf(offeredLines)) ?? 'a=sendrecv';
  return answer.with({ lines: [...answer.lines.filter((line) => !isDirection(line)), direction] });
}

/**
 * Rewrites every direction to sendrecv. Hold is implemented by blocking media instead, because rtpengine would keep
 * both the earlier hold address and the playback.
 */
export function withSendRecv(sdp: string): string {
  return sdp.replaceAll(/^a=(?:sendonly|recvonly|inactive)(?=\r?$)/gm, 'a=sendrecv');
}

/** Prepares a party's SDP for rtpengine, which gets only the audio stream and no hold. */
export function forRelay(sdp: string): string {
  return withSendRecv(editAudio(sdp, (audio) => audio));
}
