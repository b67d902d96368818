/** Starts PDF documents. pdfkit is loaded on first use, because it would delay every start of the process. */
import { existsSync } from 'node:fs';
import { REPORT_FONT } from '../base/report-font.js';
import { pdfErrors } from './errors.js';

/** In points. */
export const MARGIN = 52;

/**
 * Starts an A4 document in a font that has Chinese and Latin glyphs.
 * @throws REPORT_FONT_MISSING
 */
export async function createPdf(
  title: string,
  language: string,
  wallMs: number,
): Promise<PDFKit.PDFDocument> {
  if (!existsSync(REPORT_FONT.path)) throw pdfErrors.REPORT_FONT_MISSING({ path: REPORT_FONT.path });
  const { default: Document } = await import('pdfkit');
  const pdf = new Document({
    size: 'A4',
    margin: MARGIN,
    // Load no default font.
    font: '',
    bufferPages: true,
    lang: language,
    info: { Title: title, Creator: 'Wardline', CreationDate: new Date(wallMs) },
  });
  return pdf.font(REPORT_FONT.path, REPORT_FONT.name);
}
