/** The SDPs of peers that call control itself stands in for. rtpengine needs an answer before it plays or copies audio. */
import type { RtpEndpoint } from '../../ports/tap-port.js';
import { readSdp } from './description.js';
import { DISCARD_PORT } from './endpoint.js';

/** With 0.0.0.0 instead, rtpengine would signal hold to the party (measured). */
const LOOPBACK = '127.0.0.1';

function placeholderSdp(formats: readonly string[], codecLines: readonly string[]): string {
  return [
    'v=0',
    `o=- 1 1 IN IP4 ${LOOPBACK}`,
    's=-',
    `c=IN IP4 ${LOOPBACK}`,
    't=0 0',
    `m=audio ${String(DISCARD_PORT)} RTP/AVP ${formats.join(' ')}`,
    ...codecLines,
    'a=sendrecv',
    '',
  ].join('\r\n');
}

/** The placeholder peer's offer, for a party that is called before it has a real peer. */
export const PLACEHOLDER_OFFER = placeholderSdp(
  ['8', '101'],
  ['a=rtpmap:8 PCMA/8000', 'a=rtpmap:101 telephone-event/8000'],
);

/** Builds an offer with this crypto line, which rtpengine copies to the party that receives it. */
export function placeholderOfferWith(srtpKey: string): string {
  return `${PLACEHOLDER_OFFER.replace('RTP/AVP', 'RTP/SAVP')}${srtpKey}\r\n`;
}

/**
 * Builds an offer that bypasses rtpengine. Media sent to it is discarded until the party gets a new offer.
 * @param address A local address.
 */
export function placeholderOfferAt(address: string): string {
  return PLACEHOLDER_OFFER.replaceAll(LOOPBACK, address);
}

/** Builds the placeholder peer's answer, which accepts every offered format and discards the audio. */
export function placeholderAnswer(offer: string): string {
  const { audio } = readSdp(offer);
  const codecLines = audio?.lines.filter((line) => /^a=(rtpmap|fmtp):/.test(line)) ?? [];
  return placeholderSdp(audio?.formats ?? ['0'], codecLines);
}

/** Builds the answer of a party that only receives, at `endpoint`, and accepts every offered format. */
export function receiverAnswer(offer: string, { address, port }: RtpEndpoint): string {
  return placeholderAnswer(offer)
    .replaceAll(LOOPBACK, address)
    .replace(`m=audio ${String(DISCARD_PORT)} `, `m=audio ${String(port)} `)
    .replace('a=sendrecv', 'a=recvonly');
}
