/**
 * The offers that make rtpengine convert between two parties whose payload types differ, mostly for DTMF. The traps are
 * described in docs/developer/media-relay.md.
 */
import { withoutEvents } from './codecs.js';
import { audioOf, editAudio, formatOfLine, isDynamic, readSdp } from './description.js';

interface Offer {
  readonly sdp: string;
  readonly flags: readonly string[];
  readonly [option: string]: unknown;
}

/** 96 to 127 (RFC 3551 3). */
const DYNAMIC_FORMATS = Array.from({ length: 32 }, (_, index) => String(96 + index));

/**
 * Whether two parties differ in their dynamic payload types, which include those of telephone events.
 * @param one An SDP that is reduced to one codec, as is `other`.
 */
export function needsConversion(one: string, other: string): boolean {
  const dynamicTypesOf = (sdp: string): string =>
    JSON.stringify(audioOf(sdp).payloadTypes.filter(({ format }) => isDynamic(format)));
  return dynamicTypesOf(one) !== dynamicTypesOf(other);
}

/**
 * Adds the answer's payload types to an offer, the dynamic ones as PCMA. rtpengine ignores a type whose number was not
 * offered, but takes its meaning from the answer (trap X).
 */
export function withTypesOf(offer: string, answer: string): string {
  const theirs = audioOf(answer);
  return editAudio(offer, (audio) => {
    // If only the answer has telephone events, rtpengine gives them the lowest free number (trap L). The answer's number
    // therefore stays free, and all lower ones are occupied.
    const keptFree = audio.eventTypes.length === 0 ? theirs.eventTypes[0]?.format : undefined;
    const lower = DYNAMIC_FORMATS.filter(
      (format) => keptFree !== undefined && Number(format) < Number(keptFree),
    );
    const missing = [...new Set([...theirs.formats, ...lower])].filter(
      (format) => format !== keptFree && !audio.formats.includes(format),
    );
    return audio
      .with({ formats: [...audio.formats, ...missing] })
      .withPayloadTypes(missing.filter(isDynamic).map((format) => ({ format, codec: 'PCMA/8000' })));
  });
}

/** Replaces the codecs of an SDP with those of another. */
function withCodecsOf(sdp: string, other: string): string {
  const theirs = readSdp(other).audio;
  if (theirs === undefined) return sdp;
  const isCodecLine = (line: string): boolean => formatOfLine(line) !== undefined;
  return editAudio(sdp, (audio) =>
    audio.with({
      formats: theirs.formats,
      lines: [...audio.lines.filter((line) => !isCodecLine(line)), ...theirs.lines.filter(isCodecLine)],
    }),
  );
}

/**
 * Plans the offers that rtpengine 12.5 needs ("Differences in 12.5").
 * @param offer The one offer that rtpengine 10.5 needs.
 * @param sdp The offerer's own SDP.
 */
export function planConversionOffers(offer: Offer, sdp: string, answer: string): readonly Offer[] {
  const offerCodecsOf = (other: string): Offer => ({ ...offer, sdp: withCodecsOf(sdp, other), codec: {} });
  // rtpengine detects tones only for an event type that it has added itself, and adds none while it has an earlier one.
  const forTones = withoutEvents(sdp) === sdp ? [offerCodecsOf(withoutEvents(answer)), offer] : [];
  // It accepts an answer's payload type only with the codec that it has offered. `static-codecs` keeps those types.
  return [...forTones, offerCodecsOf(answer), { ...offer, sdp, flags: [...offer.flags, 'static-codecs'] }];
}
