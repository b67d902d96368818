/** Places a signature in a PDF, and finds it again (ISO 32000-2 section 12.8). The signature covers the rest of the file. */
import { buffer } from 'node:stream/consumers';

/** Room for two certificate chains with 4,096-bit keys, and more. */
const CONTENTS_BYTES = 20_000;
const RANGE_PLACEHOLDER = [0, 1_111_111_111, 1_111_111_111, 1_111_111_111];
/** Print and Locked. */
const WIDGET_FLAGS = 132;
/** SignaturesExist and AppendOnly. */
const SIGNATURE_FLAGS = 3;

/** pdfkit has no public interface for signature fields. */
interface Internals {
  readonly _root: {
    readonly data: {
      readonly AcroForm: {
        readonly data: { Fields: unknown[]; SigFlags?: number; NeedAppearances?: boolean };
      };
    };
  };
  readonly page: { readonly annotations: unknown[]; readonly dictionary: unknown };
}

export interface FoundSignature {
  /** The signed bytes. */
  readonly content: Buffer;
  /** The CMS signature, padded with zeros. */
  readonly contents: Buffer;
}

function addField(pdf: PDFKit.PDFDocument, nowWallMs: number): void {
  const { _root: root, page } = pdf.initForm() as unknown as Internals;
  const signature = pdf.ref({
    Type: 'Sig',
    Filter: 'Adobe.PPKLite',
    SubFilter: 'ETSI.CAdES.detached',
    M: new Date(nowWallMs),
    ByteRange: RANGE_PLACEHOLDER,
    Contents: Buffer.alloc(CONTENTS_BYTES),
  });
  const widget = pdf.ref({
    Type: 'Annot',
    Subtype: 'Widget',
    FT: 'Sig',
    T: Buffer.from('HospitalSeal'),
    Rect: [0, 0, 0, 0],
    F: WIDGET_FLAGS,
    V: signature,
    P: page.dictionary,
  });
  page.annotations.push(widget);
  const form = root.data.AcroForm.data;
  form.Fields.push(widget);
  form.SigFlags = SIGNATURE_FLAGS;
  // A viewer would otherwise change the signed file when it opens it.
  delete form.NeedAppearances;
  for (const reference of [signature, widget]) reference.end(undefined);
}

/**
 * Ends the document with a signature.
 * @param sign Returns the detached CMS signature of the bytes.
 */
export async function endWithSignature(
  pdf: PDFKit.PDFDocument,
  nowWallMs: number,
  sign: (content: Buffer) => Promise<Buffer>,
): Promise<Buffer> {
  addField(pdf, nowWallMs);
  pdf.end();
  const file = await buffer(pdf);
  const start = file.indexOf(`<${'00'.repeat(CONTENTS_BYTES)}>`);
  const end = start + 2 * CONTENTS_BYTES + 2;
  const placeholder = `[${RANGE_PLACEHOLDER.join(' ')}]`;
  const range = `[${[0, start, end, file.length - end].join(' ')}]`;
  file.write(range.padEnd(placeholder.length), file.lastIndexOf(placeholder, start));
  const signature = await sign(Buffer.concat([file.subarray(0, start), file.subarray(end)]));
  if (signature.length > CONTENTS_BYTES) throw new Error('the certificate chains are too long');
  file.write(signature.toString('hex'), start + 1);
  return file;
}

/** Returns the signature that covers the whole file, or else why there is none. */
export function findSignature(file: Buffer): FoundSignature | 'unsigned' | 'altered' {
  const text = file.toString('latin1');
  for (const match of text.matchAll(
    /\/ByteRange\s{0,9}\[\s{0,9}0\s{1,9}(\d{1,10})\s{1,9}(\d{1,10})\s{1,9}(\d{1,10})/g,
  )) {
    const [start = 0, end = 0, rest = 0] = match.slice(1).map(Number);
    if (end + rest !== file.length) continue;
    const hex = /^<([\da-f]+)>$/i.exec(text.slice(start, end))?.[1];
    if (hex === undefined) break;
    return {
      content: Buffer.concat([file.subarray(0, start), file.subarray(end)]),
      contents: Buffer.from(hex, 'hex'),
    };
  }
  return /\/ByteRange|\/SigFlags/.test(text) ? 'altered' : 'unsigned';
}
