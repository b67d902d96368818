/** Builds the answers that go to a party (RFC 3264 6). */
import { findCommonCodec, keepFormats } from './codecs.js';
import { isTelephoneEvent, readSdp, writeSdp, type Stream } from './description.js';
import { withAnswerDirection } from './direction.js';
import { isSameTransport } from './endpoint.js';
import { answerWithSameKey, keepKeyFor } from './srtp.js';

/**
 * Makes an answer match its offer, of which rtpengine has seen only a reduced form. The answer gets one m-line per offered
 * stream, with port 0 for the rejected ones, the complementary direction, the tag that the party gave the cipher suite, and
 * the clock rate that it gave its telephone events.
 */
export function completeAnswer(answer: string, offer: string): string {
  const offered = readSdp(offer);
  const { session, streams } = readSdp(answer);
  const [ours] = streams;
  if (ours === undefined || offered.audio === undefined) return answer;
  const relabelled = offered.audio.eventTypes.filter(
    (type) => ours.findCodec(type.format) !== undefined && !ours.has(type),
  );
  const { lines } = keepKeyFor(ours.withPayloadTypes(relabelled), offered.audio);
  const accepted = withAnswerDirection(ours.with({ lines }), [...offered.session, ...offered.audio.lines]);
  return writeSdp(
    session,
    offered.streams.map((stream) => (stream === offered.audio ? accepted : stream.rejected())),
  );
}

/**
 * Answers an offer that changes only the direction, as phones send for hold and resume. rtpengine is not involved, so
 * transcoding is unaffected.
 * @param localSdp The SDP last sent to the party.
 * @param previous The party's previous offer or answer.
 * @returns undefined if anything else has changed.
 */
export function answerSameMedia(localSdp: string, previous: string, offer: string): string | undefined {
  const ours = readSdp(localSdp);
  const before = readSdp(previous);
  const offered = readSdp(offer);
  if (ours.audio === undefined || before.audio === undefined || offered.audio === undefined) return undefined;
  if (!isSameTransport(before, offered)) return undefined;
  const formats = findSameFormats(ours.audio, before.audio, offered.audio);
  const audio = answerWithSameKey(ours.audio, before.audio, offered.audio);
  if (formats === undefined || audio === undefined) return undefined;
  return completeAnswer(writeSdp(ours.session, [keepFormats(audio, formats)]), offer);
}

/**
 * Returns the formats of the codec in use and of its telephone events; undefined if the party no longer offers all of
 * them, or offers telephone events although none have been agreed.
 */
function findSameFormats(ours: Stream, before: Stream, offered: Stream): readonly string[] | undefined {
  const codec = findCommonCodec(before, ours)?.codec;
  const inUse = before.payloadTypes.filter(
    (type) => ours.has(type) && (type.codec === codec || isTelephoneEvent(type)),
  );
  const hasCodec = inUse.some((type) => type.codec === codec);
  const isStillOffered = inUse.every((type) => offered.has(type));
  const hasNewEvents = offered.eventTypes.length > 0 && !inUse.some(isTelephoneEvent);
  return hasCodec && isStillOffered && !hasNewEvents ? inUse.map(({ format }) => format) : undefined;
}
