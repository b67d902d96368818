/**
 * Converts between bytes and HL7 text. A message is always decoded before it is split: in GB18030, 珅 ends with the
 * byte of `|`, and other characters with those of `^`, `~` and `\`. Pure.
 */
import { isAscii } from 'node:buffer';
import iconv from 'iconv-lite';
import { Hl7Error, parseMessage, type Message } from './message.js';

export type Charset = 'utf-8' | 'gb18030';

/** The values of MSH-18, from HL7 table 0211. */
export const CHARSET_LABELS: Readonly<Record<Charset, string>> = {
  'utf-8': 'UNICODE UTF-8',
  gb18030: 'GB 18030-2000',
};

const BOM = Buffer.from('\ufeff');
const HEADER_BYTES_MAX = 4096;

function findCharset(label: string): Charset | undefined {
  if (/^(UNICODE|(UNICODE )?UTF-?8)$/i.test(label)) return 'utf-8';
  return /^GB ?(18030(-\d{4})?|K|2312)$/i.test(label) ? 'gb18030' : undefined;
}

export function encodeText(text: string, charset: Charset): Buffer {
  return iconv.encode(text, charset);
}

/** Replaces invalid bytes with U+FFFD. */
export function decodeText(bytes: Buffer, charset: Charset): string {
  return iconv.decode(bytes, charset);
}

function findHeader(bytes: Buffer, charset: Charset): Message | undefined {
  const text = decodeText(bytes.subarray(0, HEADER_BYTES_MAX), charset);
  try {
    return parseMessage(text.trim().split(/[\r\n]/, 1)[0] ?? '');
  } catch {
    return undefined;
  }
}

export interface Envelope {
  readonly charset: Charset;
  /** A message that holds only MSH. Undefined if that segment is unreadable. */
  readonly head: Message | undefined;
}

/**
 * Reads the character set and the header, also of a damaged or incomplete message. Never throws.
 * @param fallback Applies if MSH-18 names no supported character set.
 */
export function readEnvelope(bytes: Buffer, fallback: Charset): Envelope {
  // Chinese text before MSH-18 shifts the fields under the wrong character set, so each one must find its own label.
  for (const charset of ['utf-8', 'gb18030'] as const) {
    const head = findHeader(bytes, charset);
    if (findCharset(head?.header.get(18) ?? '') === charset) return { charset, head };
  }
  const charset = bytes.subarray(0, BOM.length).equals(BOM) ? 'utf-8' : fallback;
  return { charset, head: findHeader(bytes, charset) };
}

/**
 * Decodes and parses a message.
 * @throws Hl7Error, also for invalid bytes, so that a damaged name is never stored.
 */
export function decodeMessage(
  bytes: Buffer,
  fallback: Charset,
  { charset, head } = readEnvelope(bytes, fallback),
): Message {
  const text = decodeText(bytes, charset);
  if (head !== undefined && !isAscii(bytes)) {
    const label = head.header.get(18);
    if (!['', 'ASCII'].includes(label) && findCharset(label) === undefined)
      throw new Hl7Error(103, 'MSH-18', 'unsupported character set; use UNICODE UTF-8 or GB 18030-2000');
    if (text.includes('\ufffd') && !bytes.includes(encodeText('\ufffd', charset))) {
      const problem = `the message is not valid ${CHARSET_LABELS[charset]}; name its character set in this field`;
      throw new Hl7Error(102, 'MSH-18', problem);
    }
  }
  return parseMessage(text, (escaped) => decodeText(escaped, charset));
}
