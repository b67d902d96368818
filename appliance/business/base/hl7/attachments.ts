/** Removes encapsulated data from a message before it is decoded, which would multiply its size in memory. Pure. */

const [CR, LF, BAR] = [0x0d, 0x0a, 0x7c];
/** Longer than any field of OBX other than the data. */
const RUN_BYTES_MAX = 1024;
const ATTACHMENT = /^OBX\|\d*\|ED\|/;

/**
 * Cuts off each long run of ASCII within a field of an OBX of type ED. Fields cannot be counted before decoding, because
 * the second byte of a GB18030 character may equal the separator.
 */
export function withoutAttachments(bytes: Buffer): Buffer {
  if (!bytes.includes('|ED|')) return bytes;
  const kept: Buffer[] = [];
  let [keptFrom, runStart, lineStart] = [0, 0, 0];
  for (let index = 0; index <= bytes.length; index += 1) {
    const byte = bytes[index] ?? CR;
    const endsLine = byte === CR || byte === LF;
    if (!endsLine && byte !== BAR && byte < 0x80) continue;
    if (
      index - runStart > RUN_BYTES_MAX &&
      ATTACHMENT.test(bytes.toString('latin1', lineStart, lineStart + 16))
    ) {
      kept.push(bytes.subarray(keptFrom, runStart + RUN_BYTES_MAX));
      keptFrom = index;
    }
    runStart = index + 1;
    if (endsLine) lineStart = runStart;
  }
  return Buffer.concat([...kept, bytes.subarray(keptFrom)]);
}
