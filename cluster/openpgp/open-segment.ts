/**
 * Reads a recording segment with node:crypto alone. A segment is one version 2 SEIPD packet (RFC 9580 section 5.13.2)
 * with AES-256-GCM, which contains one literal data packet. segment.ts writes them. Under the SM profile, the packet is
 * inside an SM4 envelope.
 */
import { createDecipheriv, hkdfSync } from 'node:crypto';
import { defineErrors } from '../base/errors.js';
import { envelopeKeyOf } from '../sm/recording-envelope.js';
import { isSm4Object, openSm4Object } from '../sm/sm4.js';

/** Audio has 8,000 samples a second. In A-law, a sample is one byte. */
export const SAMPLES_PER_MS = 8;
export const ALAW_SILENCE = 0xd5;
const CODECS = ['PCMA', 'OPUS', 'TEXT'] as const;

/** Stored as the literal packet's filename, so it is encrypted and authenticated with the audio. */
export interface SegmentHeader {
  readonly callId: string;
  readonly partId: string;
  /** The department, if the segment holds nothing but a voicemail message. */
  readonly mailbox?: string | undefined;
  readonly seq: number;
  readonly startWallMs: number;
  /** Per channel. For a line of a transcript, the length of the speech. */
  readonly samples: number;
  readonly codec: (typeof CODECS)[number];
}

export interface OpenedSegment {
  readonly header: SegmentHeader;
  /**
   * `PCMA`: all of the caller's samples, then all of the callee's. `OPUS`: an Ogg Opus file with the caller on the left.
   * `TEXT`: a line of the transcript. cluster/recording decodes them.
   */
  readonly data: Buffer;
}

export const segmentErrors = defineErrors({
  SEGMENT_UNREADABLE: {
    message: 'cannot open the recording segment: {problem}',
    action: 'The segment is damaged or belongs to another key. Use the copy on another node.',
    retryable: false,
  },
});

export const SEIPD_TAG = 0xd2;
const LITERAL_TAG = 0xcb;
/** Version 2, AES-256, GCM. */
export const CIPHER_OCTETS = Buffer.from([2, 9, 3]);
const SALT_START = 4;
const SALT_END = 36;
export const KEY_BYTES = 32;
export const SEGMENT_KEY_BYTES = 36;
const AUTH_TAG_BYTES = 16;
export const LITERAL_DATE_BYTES = 4;
/** The mailbox is a suffix of the part ID, so that earlier releases can still read such a segment. */
const HEADER_PATTERN = /^v1;c=([^;]+);p=([^;@]+)(?:@([^;]+))?;s=(\d{1,9});t=(\d{1,15});n=(\d{1,9});k=(\w+)$/;

export function formatSegmentHeader(header: SegmentHeader): string {
  const { callId, partId, mailbox, seq, startWallMs, samples, codec } = header;
  const part = mailbox === undefined ? partId : `${partId}@${mailbox}`;
  return `v1;c=${callId};p=${part};s=${String(seq)};t=${String(startWallMs)};n=${String(samples)};k=${codec}`;
}

export function parseSegmentHeader(text: string): SegmentHeader {
  const [, callId, partId, mailbox, seq, startWallMs, samples, name] = HEADER_PATTERN.exec(text) ?? [];
  const codec = CODECS.find((known) => known === name);
  if (callId === undefined || partId === undefined || codec === undefined)
    throw new RangeError('the header is malformed');
  return {
    callId,
    partId,
    ...(mailbox === undefined ? {} : { mailbox }),
    seq: Number(seq),
    startWallMs: Number(startWallMs),
    samples: Number(samples),
    codec,
  };
}

/** @throws RangeError if the audio does not have the length that its header states. */
export function checkSegmentData({ codec, samples }: SegmentHeader, data: Uint8Array): void {
  if (codec === 'PCMA' && data.length !== 2 * samples)
    throw new RangeError('the audio does not match the header');
}

/** Decodes a body length (RFC 9580 section 4.2.1). `start` is the offset of the bytes that it counts. */
function readLength(packet: Buffer, offset: number): { start: number; length: number; isPartial: boolean } {
  const first = packet.readUInt8(offset);
  if (first < 192) return { start: offset + 1, length: first, isPartial: false };
  if (first < 224)
    return { start: offset + 2, length: packet.readUInt16BE(offset) - 0xc000 + 192, isPartial: false };
  if (first < 255) return { start: offset + 1, length: 2 ** (first & 31), isPartial: true };
  return { start: offset + 5, length: packet.readUInt32BE(offset + 1), isPartial: false };
}

/** Returns the body of a buffer that holds exactly one packet. */
function readBody(packet: Buffer, tag: number): Buffer {
  if (packet[0] !== tag) throw new RangeError('the packet type is wrong');
  const pieces: Buffer[] = [];
  for (let offset = 1; pieces.length < 256;) {
    const { start, length, isPartial } = readLength(packet, offset);
    offset = start + length;
    pieces.push(packet.subarray(start, offset));
    if (isPartial) continue;
    if (offset === packet.length) return Buffer.concat(pieces);
    break;
  }
  throw new RangeError('the packet length is wrong');
}

/** `info` is both the HKDF info and the associated data of each chunk. */
function readSeipd(segment: Uint8Array): { info: Buffer; salt: Buffer; chunks: Buffer } {
  const body = readBody(Buffer.from(segment.buffer, segment.byteOffset, segment.length), SEIPD_TAG);
  if (body.length < SALT_END + AUTH_TAG_BYTES || !body.subarray(0, 3).equals(CIPHER_OCTETS))
    throw new RangeError('the packet is not version 2 SEIPD with AES-256-GCM');
  return {
    info: Buffer.concat([Buffer.of(SEIPD_TAG), body.subarray(0, SALT_START)]),
    salt: body.subarray(SALT_START, SALT_END),
    chunks: body.subarray(SALT_END),
  };
}

export function uint64(value: number): Buffer {
  const bytes = Buffer.alloc(8);
  bytes.writeBigUInt64BE(BigInt(value));
  return bytes;
}

function decryptChunk(segmentKey: Uint8Array, index: number, associated: Buffer, chunk: Buffer): Buffer {
  const nonce = Buffer.concat([segmentKey.subarray(KEY_BYTES), uint64(index)]);
  const decipher = createDecipheriv('aes-256-gcm', segmentKey.subarray(0, KEY_BYTES), nonce, {
    authTagLength: AUTH_TAG_BYTES,
  });
  decipher.setAAD(associated).setAuthTag(chunk.subarray(-AUTH_TAG_BYTES));
  const plaintext = decipher.update(chunk.subarray(0, -AUTH_TAG_BYTES));
  decipher.final();
  return plaintext;
}

function decrypt(segmentKey: Uint8Array, segment: Uint8Array): Buffer {
  const { info, chunks } = readSeipd(segment);
  const data = chunks.subarray(0, -AUTH_TAG_BYTES);
  const chunkBytes = 2 ** (info.readUInt8(4) + 6) + AUTH_TAG_BYTES;
  const pieces: Buffer[] = [];
  for (let offset = 0; offset < data.length; offset += chunkBytes)
    pieces.push(decryptChunk(segmentKey, pieces.length, info, data.subarray(offset, offset + chunkBytes)));
  const plaintext = Buffer.concat(pieces);
  const associated = Buffer.concat([info, uint64(plaintext.length)]);
  decryptChunk(segmentKey, pieces.length, associated, chunks.subarray(-AUTH_TAG_BYTES));
  return plaintext;
}

function withoutEnvelope(envelopeKey: Uint8Array, segment: Uint8Array): Uint8Array {
  return isSm4Object(segment) ? openSm4Object(envelopeKey, segment) : segment;
}

function orUnreadable<T>(read: () => T): T {
  try {
    return read();
  } catch (error) {
    throw segmentErrors.SEGMENT_UNREADABLE({ problem: (error as Error).message }, error);
  }
}

/**
 * Derives the 36 bytes (AES key and nonce prefix) that open one segment. They reveal neither the session key nor the
 * key of any other segment. If the segment has an envelope, the part's envelope key follows them.
 * @throws SEGMENT_UNREADABLE
 */
export function deriveSegmentKey(sessionKey: Uint8Array, segment: Uint8Array): Buffer {
  return orUnreadable(() => {
    const envelopeKey = isSm4Object(segment) ? envelopeKeyOf(sessionKey) : Buffer.of();
    const { info, salt } = readSeipd(withoutEnvelope(envelopeKey, segment));
    const key = Buffer.from(hkdfSync('sha256', sessionKey, salt, info, SEGMENT_KEY_BYTES));
    return Buffer.concat([key, envelopeKey]);
  });
}

/**
 * Decrypts and authenticates a segment. The caller must check that the header names the expected call, part and seq.
 * @throws SEGMENT_UNREADABLE for any malformed or altered input, or a wrong key.
 */
export function openSegment(segmentKey: Uint8Array, segment: Uint8Array): OpenedSegment {
  return orUnreadable(() => {
    const packet = withoutEnvelope(segmentKey.subarray(SEGMENT_KEY_BYTES), segment);
    const literal = readBody(decrypt(segmentKey.subarray(0, SEGMENT_KEY_BYTES), packet), LITERAL_TAG);
    const filenameEnd = 2 + literal.readUInt8(1);
    const header = parseSegmentHeader(literal.toString('utf8', 2, filenameEnd));
    const data = literal.subarray(filenameEnd + LITERAL_DATE_BYTES);
    checkSegmentData(header, data);
    return { header, data };
  });
}
