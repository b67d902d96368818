/** Extracts G.711 audio from RTP packets (RFC 3550 section 5.1). Pure. */
import { decodeMuLaw, encodeALaw } from './tone.js';

const PCMU = 0;
const PCMA = 8;
const HEADER_BYTES = 12;
/** 200 ms, the longest packet that RFC 3551 section 4.2 asks a receiver to accept. */
const SAMPLES_MAX = 1600;
const MULAW_TO_ALAW = Uint8Array.from({ length: 256 }, (_, byte) => encodeALaw(decodeMuLaw(byte)));

export interface RtpAudio {
  readonly ssrc: number;
  readonly timestamp: number;
  /** A-law. */
  readonly samples: Uint8Array;
}

/** Returns undefined for DTMF, comfort noise, RTCP, other codecs and malformed datagrams. */
export function findRtpAudio(datagram: Buffer): RtpAudio | undefined {
  if (datagram.length <= HEADER_BYTES) return undefined;
  const flags = datagram.readUInt8(0);
  const payloadType = datagram.readUInt8(1) & 0x7f;
  if (flags >> 6 !== 2 || (payloadType !== PCMA && payloadType !== PCMU)) return undefined;
  let start = HEADER_BYTES + 4 * (flags & 0x0f);
  const hasExtension = (flags & 0x10) !== 0;
  if (hasExtension) {
    if (start + 4 > datagram.length) return undefined;
    start += 4 + 4 * datagram.readUInt16BE(start + 2);
  }
  const paddingBytes = (flags & 0x20) === 0 ? 0 : datagram.readUInt8(datagram.length - 1);
  const length = datagram.length - paddingBytes - start;
  if (length <= 0 || length > SAMPLES_MAX) return undefined;
  const payload = new Uint8Array(datagram.buffer, datagram.byteOffset + start, length);
  const samples = payloadType === PCMA ? payload : payload.map((byte) => MULAW_TO_ALAW[byte] ?? 0);
  return { ssrc: datagram.readUInt32BE(8), timestamp: datagram.readUInt32BE(4), samples };
}
