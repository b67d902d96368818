/**
 * Recognises a certificate by its structure, not by its name or first bytes. Nothing is decompressed or rendered, so the
 * work is proportional to the size of the file.
 */

export type CertificateType = 'application/pdf' | 'image/jpeg' | 'image/png';

const PDF_TRAILER_BYTES = 2048;
const PNG_SIGNATURE = Buffer.from('89504e470d0a1a0a', 'hex');
const JPEG_START_OF_SCAN = 0xda;
/** The frame types that browsers display: baseline, extended and progressive. */
const JPEG_FRAMES = [0xc0, 0xc1, 0xc2];

/** The trailer must point to a cross-reference table or stream (ISO 32000-1 section 7.5.5). */
function isPdf(file: Buffer): boolean {
  const text = file.toString('latin1');
  const offset = [...text.slice(-PDF_TRAILER_BYTES).matchAll(/startxref\s+(\d+)\s+%%EOF/g)].at(-1)?.[1];
  return (
    /^%PDF-[12]\.\d/.test(text) &&
    offset !== undefined &&
    /^\s*(xref|\d+\s+\d+\s+obj)/.test(text.slice(Number(offset), Number(offset) + 64)) &&
    text.includes('/Root') &&
    !/\/(JavaScript|Launch)\b/.test(text)
  );
}

/** The chunks must lead from the header through image data to the end marker (PNG specification, section 5.6). */
function isPng(file: Buffer): boolean {
  if (!file.subarray(0, 8).equals(PNG_SIGNATURE) || file.toString('latin1', 12, 16) !== 'IHDR') return false;
  let hasData = false;
  for (let at = 8; at + 12 <= file.length; at += 12 + file.readUInt32BE(at)) {
    const type = file.toString('latin1', at + 4, at + 8);
    if (type === 'IEND') return hasData;
    hasData ||= type === 'IDAT';
  }
  return false;
}

/** The segments must lead through a frame header to a scan that ends (ITU-T T.81 annex B). */
function isJpeg(file: Buffer): boolean {
  if (file[0] !== 0xff || file[1] !== 0xd8) return false;
  let hasFrame = false;
  for (let at = 2; at + 4 <= file.length && file[at] === 0xff;) {
    const marker = file.readUInt8(at + 1);
    if (marker === JPEG_START_OF_SCAN) return hasFrame && file.includes(Buffer.from([0xff, 0xd9]), at);
    hasFrame ||= JPEG_FRAMES.includes(marker);
    // A marker may be preceded by fill bytes.
    at += marker === 0xff ? 1 : 2 + file.readUInt16BE(at + 2);
  }
  return false;
}

export function findCertificateType(file: Buffer): CertificateType | undefined {
  if (isPng(file)) return 'image/png';
  if (isJpeg(file)) return 'image/jpeg';
  return isPdf(file) ? 'application/pdf' : undefined;
}
