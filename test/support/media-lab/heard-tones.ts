/** Finds which test tones are in G.711 packets, also when several are mixed. */
import { decodeALaw, decodeMuLaw, findTones, type Codec } from '#cluster/base/tone.js';

/** Returns the amplitude of a frequency (Goertzel). */
export function levelOf(samples: readonly number[], hz: number): number {
  const factor = 2 * Math.cos((2 * Math.PI * hz) / 8000);
  let [last, before] = [0, 0];
  for (const sample of samples) [last, before] = [sample + factor * last - before, last];
  return (2 * Math.sqrt(last * last + before * before - factor * last * before)) / samples.length;
}

function codecOf(packet: Buffer): Codec {
  return (packet.readUInt8(1) & 0x7f) === 0 ? 'PCMU' : 'PCMA';
}

export function samplesOf(packet: Buffer): number[] {
  return [...packet.subarray(12)].map(codecOf(packet) === 'PCMU' ? decodeMuLaw : decodeALaw);
}

/**
 * Describes RTP packets by the tones that are in most of them, such as `450+700`. Two interleaved streams, which a phone
 * would garble, are reported as such.
 */
export function describeTones(packets: readonly Buffer[]): string {
  if (new Set(packets.map((packet) => packet.readUInt32BE(8))).size > 1) return 'several streams';
  const heard = packets.flatMap((packet) => findTones(packet.subarray(12), codecOf(packet)));
  const isInMost = (hz: number): boolean => heard.filter((one) => one === hz).length > packets.length / 2;
  return [...new Set(heard)]
    .filter(isInMost)
    .sort((one, other) => one - other)
    .join('+');
}
