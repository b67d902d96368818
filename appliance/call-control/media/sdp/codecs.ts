/** Chooses the one codec of a leg, and the payload types for DTMF (telephone events, RFC 4733) that go with it. */
import { mediaErrors } from '../errors.js';
import { audioOf, editAudio, formatOfLine, type PayloadType, type Stream } from './description.js';
import { withUsableKeys } from './srtp.js';

/** The codecs that Debian's rtpengine encodes and decodes, starting with those that every trunk supports. */
export const BUILT_IN_CODECS = ['PCMA', 'PCMU', 'G722', 'opus', 'G729', 'GSM', 'G723', 'speex'] as const;
/** In order of preference. Whether rtpengine can encode the last ones depends on the installed FFmpeg libraries. */
const CODECS = [...BUILT_IN_CODECS, 'AMR-WB', 'AMR', 'iLBC'] as const;

export type CodecName = (typeof CODECS)[number];

function nameOf({ codec }: PayloadType): CodecName | undefined {
  return CODECS.find((name) => codec.startsWith(`${name.toLowerCase()}/`));
}

/** Whether the payload type is a supported codec. Telephone events and comfort noise are not. */
export function isSpeech(type: PayloadType): boolean {
  return nameOf(type) !== undefined;
}

/** Returns the first supported codec in an SDP. */
export function codecOf(sdp: string): CodecName | undefined {
  const type = audioOf(sdp).payloadTypes.find(isSpeech);
  return type && nameOf(type);
}

/** Returns the first supported codec of `theirs` that `ours` has too, under any number. */
export function findCommonCodec(theirs: Stream, ours: Stream): PayloadType | undefined {
  const supported = new Set(ours.payloadTypes.filter(isSpeech).map(({ codec }) => codec));
  return theirs.payloadTypes.find(({ codec }) => supported.has(codec));
}

/**
 * Reduces an offer to its first audio stream, with the codec that we prefer and its telephone events.
 * Deterministic, so a party that joins later gets the codec that was agreed.
 * @throws MEDIA_NO_CODEC if the offer has no supported codec.
 */
export function withOneCodec(sdp: string): string {
  const { payloadTypes } = audioOf(sdp);
  for (const name of CODECS) {
    const chosen = payloadTypes.find((type) => nameOf(type) === name);
    if (chosen !== undefined) return editAudio(sdp, (audio) => keepCodec(audio, chosen.format));
  }
  const offered = payloadTypes.map(({ codec }) => codec).filter((codec) => codec !== '');
  throw mediaErrors.MEDIA_NO_CODEC({ offered: offered.length === 0 ? 'no known codec' : offered.join(', ') });
}

/**
 * Reduces a party's SDP to the codec in use: its first codec that is also in the SDP we sent. That is the one we
 * answered with or, if the party answered with several, its preferred one (RFC 3264 6.1).
 * @param localSdp The SDP last sent to the party, if any.
 * @returns The SDP unchanged if no codec has been agreed.
 */
export function withAgreedCodec(sdp: string, localSdp: string | undefined): string {
  const agreed = findCommonCodec(audioOf(sdp), audioOf(localSdp));
  if (agreed === undefined) return sdp;
  return editAudio(withOfferedEvents(sdp, localSdp), (audio) => keepCodec(audio, agreed.format));
}

/** Keeps one codec and its telephone events, which have the codec's clock rate (RFC 4733 2.1). */
function keepCodec(audio: Stream, format: string): Stream {
  const eventCodec = (audio.findCodec(format) ?? '').replace(/^[^/]*/, 'telephone-event');
  const { eventTypes } = audio;
  const matching = eventTypes.filter(({ codec }) => codec === eventCodec);
  if (matching.length > 0) return keepFormats(audio, [format, ...matching.map((type) => type.format)]);
  // Some phones list only 8000 Hz even with Opus. rtpengine would ignore those events, so they get the codec's rate.
  const relabelled = eventTypes.slice(0, 1).map((type) => ({ ...type, codec: eventCodec }));
  return keepFormats(audio, [format, ...relabelled.map((type) => type.format)]).withPayloadTypes(relabelled);
}

/** Keeps only the given formats with their attributes, and the keys that may be used. */
export function keepFormats(audio: Stream, formats: readonly string[]): Stream {
  const lines = audio.lines.filter((line) => {
    const format = formatOfLine(line);
    return format === undefined || formats.includes(format);
  });
  return withUsableKeys(audio.with({ formats, lines }));
}

/**
 * Adds our payload types for telephone events to an answer that has others. Such a party receives with its own type and
 * should send with ours (RFC 3264 5.1), but many send with their own.
 * @param localSdp The SDP last sent to the party, if any.
 */
export function withOfferedEvents(sdp: string, localSdp: string | undefined): string {
  const theirs = audioOf(sdp);
  const accepted = new Set(theirs.eventTypes.map(({ codec }) => codec));
  const missing = audioOf(localSdp).eventTypes.filter(
    ({ format, codec }) => accepted.has(codec) && theirs.findCodec(format) === undefined,
  );
  return missing.length === 0 ? sdp : editAudio(sdp, (audio) => audio.withPayloadTypes(missing));
}

/**
 * Builds an offer with the agreed codec and the party's own payload type for telephone events.
 * @param localSdp The offer that the party has answered.
 * @returns undefined unless the answer has another type than it was offered.
 */
export function offerOwnEventType(localSdp: string, answer: string): string | undefined {
  if (withOfferedEvents(answer, localSdp) === answer) return undefined;
  const offer = withoutEvents(withAgreedCodec(localSdp, answer));
  return editAudio(offer, (audio) => audio.withPayloadTypes(audioOf(answer).eventTypes));
}

/** Whether a party has exactly one payload type for telephone events. */
export function hasOneEventType(sdp: string): boolean {
  return audioOf(sdp).eventTypes.length === 1;
}

export function withoutEvents(sdp: string): string {
  return editAudio(sdp, (audio) => {
    const events = new Set(audio.eventTypes.map(({ format }) => format));
    const others = audio.formats.filter((format) => !events.has(format));
    return keepFormats(audio, others);
  });
}
