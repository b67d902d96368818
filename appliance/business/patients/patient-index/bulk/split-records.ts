/**
 * Splits a slice of an HL7 batch file (HL7 v2.5 section 2.10.3) or of FHIR NDJSON into records. It reads bytes as Latin-1,
 * which is safe because no character of UTF-8 or GB18030 contains a control byte. Pure.
 */
import { SLICE_BYTES } from '#cluster/contracts/his-bulk.js';

export type FileFormat = 'hl7' | 'fhir';

export interface FilePosition {
  readonly offset: number;
  /** Counts from 1. */
  readonly line: number;
  /** The position is inside a record that was refused as too large. */
  readonly isSkipping?: boolean;
  /** The number of messages since a BHS segment whose BTS has not come yet. */
  readonly batchMessages?: number;
}

/** A blank line or a batch segment has neither `bytes` nor `problem`. */
export interface FileRecord {
  readonly line: number;
  readonly bytes?: Buffer;
  readonly problem?: string;
  readonly next: FilePosition;
}

type Content = Pick<FileRecord, 'bytes' | 'problem'> & { readonly batchMessages?: number | undefined };

/** Matches the last byte of a record. A capture of a feed still has MLLP's framing, which starts with \v. */
const ENDS = { hl7: /[\r\n\v](?=(\xef\xbb\xbf)?(MSH|[FB][HT]S))/g, fhir: /\n/g };
const STARTS = { hl7: /^(\xef\xbb\xbf)?\s*(MSH|[FB]HS)/, fhir: /^(\xef\xbb\xbf)?\s*\{[^\r\n]/ };
const BOM = /^\xef\xbb\xbf/;
// oxlint-disable-next-line no-control-regex -- MLLP's framing, and the end-of-file mark of DOS.
const SEGMENT_END = /[\r\n\v\x1c\x1a]+/;
/** The end of a record may lie across two slices. */
const OVERLAP_BYTES = 8;
const TOO_LARGE = `the record is larger than ${String(SLICE_BYTES)} bytes; leave out attachments`;
const NO_TRAILER = 'BTS: the batch ends without this segment and may be cut off; export it again';

export function startsAs(format: FileFormat, slice: Buffer): boolean {
  return STARTS[format].test(slice.toString('latin1', 0, 1024));
}

function readHl7(text: string, batchMessages: number | undefined, endsFile: boolean): Content {
  const segments = text.split(SEGMENT_END).filter((one) => one.replace(BOM, '').trim() !== '');
  if (segments.length === 0) return { batchMessages };
  const only = segments.length === 1 ? segments.join().replace(BOM, '') : '';
  if (only.startsWith('BTS')) {
    const stated = only.split(only.charAt(3) || '|')[1]?.trim() ?? '';
    const isRight = stated === '' || batchMessages === undefined || Number(stated) === batchMessages;
    return isRight
      ? {}
      : {
          problem: `BTS-1: the batch has ${String(batchMessages)} messages, not this number; export it again`,
        };
  }
  if (/^(BHS|F[HT]S)/.test(only))
    return {
      batchMessages: only.startsWith('BHS') ? 0 : undefined,
      ...(batchMessages !== undefined && { problem: NO_TRAILER }),
    };
  // A message that is cut off may still parse, with half a patient ID.
  if (endsFile && batchMessages !== undefined) return { problem: NO_TRAILER };
  return {
    bytes: Buffer.from(`${segments.join('\r')}\r`, 'latin1'),
    batchMessages: batchMessages === undefined ? undefined : batchMessages + 1,
  };
}

function readContent(format: FileFormat, text: string, position: FilePosition, endsFile: boolean): Content {
  if (position.isSkipping === true) return { batchMessages: position.batchMessages };
  if (format === 'hl7') return readHl7(text, position.batchMessages, endsFile);
  const json = text.replace(BOM, '');
  return json.trim() === '' ? {} : { bytes: Buffer.from(json, 'latin1') };
}

/** Yields the complete records of a slice that starts at `from`. It always advances. */
export function* splitRecords(
  format: FileFormat,
  slice: Buffer,
  from: FilePosition,
  isLast: boolean,
): Generator<FileRecord, void> {
  const text = slice.toString('latin1');
  let position = from;
  const take = (end: number, isSkipping = false): FileRecord => {
    const { line, offset } = position;
    const part = text.slice(offset - from.offset, end);
    const { batchMessages, ...content } = readContent(format, part, position, isLast && end === text.length);
    const isReported = position.isSkipping === true;
    position = {
      offset: from.offset + end,
      line: line + (part.match(/\r\n?|\n/g)?.length ?? 0),
      ...(isSkipping && { isSkipping }),
      ...(batchMessages !== undefined && { batchMessages }),
    };
    return { line, ...(isSkipping && !isReported ? { problem: TOO_LARGE } : content), next: position };
  };
  for (const { index } of text.matchAll(ENDS[format])) yield take(index + 1);
  const cut = text.length - OVERLAP_BYTES;
  if (isLast) yield take(text.length);
  // CR LF stays together, so that it counts as one line.
  else if (position === from) yield take(text[cut] === '\n' ? cut + 1 : cut, true);
}
