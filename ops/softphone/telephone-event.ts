/** DTMF as RTP telephone events (RFC 4733) and as in-band tones. Pure. */
import { pairFrame, SAMPLES, type Codec } from '#cluster/base/tone.js';

const KEYS = '0123456789*#ABCD';
const VOLUME = 10;
const END = 0x80;
const MARKER = 0x80;
/** Five 20 ms packets, then the end packet three times (RFC 4733 2.5.1.4). */
const STEPS_HELD = 5;
const STEPS = 8;

/**
 * Builds the packets of one 100 ms DTMF digit, one per 20 ms, without sequence numbers.
 * @param stamp RTP timestamp of the start of the digit.
 * @throws Error if the digit is invalid.
 */
export function dtmfEventPackets(key: string, payloadType: number, stamp: number, ssrc: number): Buffer[] {
  const event = key.length === 1 ? KEYS.indexOf(key.toUpperCase()) : -1;
  if (event < 0) throw new Error(`invalid DTMF digit "${key}"`);
  return Array.from({ length: STEPS }, (_, step) => {
    const packet = Buffer.alloc(16);
    packet[0] = 0x80;
    packet[1] = payloadType | (step === 0 ? MARKER : 0);
    packet.writeUInt32BE(stamp, 4);
    packet.writeUInt32BE(ssrc, 8);
    packet[12] = event;
    packet[13] = (step >= STEPS_HELD ? END : 0) | VOLUME;
    packet.writeUInt16BE(Math.min(step + 1, STEPS_HELD) * SAMPLES, 14);
    return packet;
  });
}

/** Rows and columns of the keypad (ITU-T Q.23). */
const PAD = ['123A', '456B', '789C', '*0#D'] as const;
const ROWS_HZ = [697, 770, 852, 941] as const;
const COLUMNS_HZ = [1209, 1336, 1477, 1633] as const;

/** Builds the packets of an in-band DTMF digit, as from an analogue line. They use the codec's payload type. */
export function dtmfTonePackets(
  key: string,
  { codec, payloadType }: { readonly codec: Codec; readonly payloadType: number },
  stamp: number,
  ssrc: number,
): Buffer[] {
  const row = PAD.findIndex((keys) => keys.includes(key));
  const pair = [ROWS_HZ[row] ?? 0, COLUMNS_HZ[PAD[row]?.indexOf(key) ?? 0] ?? 0] as const;
  return Array.from({ length: STEPS_HELD }, (_, step) => {
    const header = Buffer.alloc(12);
    header[0] = 0x80;
    header[1] = payloadType;
    header.writeUInt32BE((stamp + (step + 1) * SAMPLES) >>> 0, 4);
    header.writeUInt32BE(ssrc, 8);
    return Buffer.concat([header, pairFrame(pair, step, codec)]);
  });
}

export class DtmfDetector {
  #last: string | undefined;

  /**
   * Returns the digit for the first end packet of a telephone event, otherwise undefined.
   * @param packet An RTP packet.
   */
  detect(packet: Buffer): string | undefined {
    if (packet.length < 16 || ((packet[13] ?? 0) & END) === 0) return undefined;
    const name = `${String(packet.readUInt32BE(8))} ${String(packet.readUInt32BE(4))}`;
    if (name === this.#last) return undefined;
    this.#last = name;
    return KEYS[packet[12] ?? KEYS.length];
  }
}
