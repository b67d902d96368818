/** The offers that make rtpengine 12.5 convert DTMF (docs/developer/media-relay.md, "Differences in 12.5"). Pure. */
import { editAudio, findAudio, formatOfLine, parse } from './sdp-text.js';
import { withoutEvents } from './sdp.js';

interface Offer {
  readonly sdp: string;
  readonly flags: readonly string[];
  readonly [option: string]: unknown;
}

/** Replaces the codecs of an SDP with those of another. */
function withCodecsOf(sdp: string, other: string): string {
  const theirs = findAudio(parse(other));
  if (theirs === undefined) return sdp;
  const isCodecLine = (line: string): boolean => formatOfLine(line) !== undefined;
  return editAudio(sdp, (audio) => ({
    ...audio,
    formats: theirs.formats,
    lines: [...audio.lines.filter((line) => !isCodecLine(line)), ...theirs.lines.filter(isCodecLine)],
  }));
}

/**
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
