/** Produces the files of a report and of its contacts. */
import { buffer } from 'node:stream/consumers';
import type { DataContext } from '#appliance/business/base/context.js';
import type { Actor } from '#appliance/business/base/model/actor.js';
import { readContacts } from '#appliance/business/workforce/reports/index.js';
import type {
  Contact,
  Drill,
  Filter,
  Format,
  Report,
} from '#appliance/business/workforce/reports/schemas.js';
import { openSheet, type Pages } from '#cluster/tabular/sheet.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import { contactColumns, reportSheets } from './model/sheets.js';
import { Words } from './model/words.js';
import { writeCsv } from '#cluster/tabular/write-csv.js';
import { writePdf } from './write-pdf.js';
import { writeXlsx } from '#cluster/tabular/write-xlsx.js';

export const MEDIA_TYPES: Readonly<Record<Format, string>> = {
  xlsx: 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet',
  csv: 'text/csv; charset=utf-8',
  pdf: 'application/pdf',
};
const WRITERS = { xlsx: writeXlsx, csv: writeCsv } as const;
/** The panel serves other requests between two pages. */
const PAGE_ROWS = 500;
/** A worksheet holds 1,048,576 rows. */
const ROWS_MAX = 1_000_000;

export function wordsOf({ live, messages }: RouteParts, language: 'zh' | 'en'): Words {
  const texts = messages[language];
  return new Words(
    (key, params) =>
      params === undefined
        ? texts[key]
        : texts[key].replaceAll(/\{(\w+)\}/g, (_, name: string) => String(params[name] ?? '')),
    language,
    live.directory,
  );
}

export function fileNameOf(content: 'report' | 'contacts', { first, last }: Filter, format: Format): string {
  return `${content}-${first}-${last}.${format}`;
}

/** @throws REPORT_FONT_MISSING */
export function exportReport(
  { timeZone, clock }: DataContext,
  report: Report,
  format: Format,
  words: Words,
): Promise<Buffer> {
  if (format === 'pdf') return writePdf(report, words, timeZone, clock.wallMs());
  return buffer(WRITERS[format](reportSheets(report, words, timeZone)));
}

/**
 * Streams the contacts, holding one page at a time.
 * @throws The store's errors, if the first page cannot be read. A later failure ends the stream with that error.
 */
export async function exportContacts(
  context: DataContext,
  drill: Drill,
  account: Actor,
  format: keyof typeof WRITERS,
  words: Words,
): Promise<AsyncIterable<Uint8Array>> {
  async function* readPages(): Pages<Contact> {
    let cursor: string | undefined;
    for (let count = 0; count < ROWS_MAX; count += PAGE_ROWS) {
      const page = await readContacts(context, drill, account, { cursor, limit: PAGE_ROWS });
      yield page.contacts;
      if (page.cursor === null) return;
      cursor = page.cursor;
    }
    yield words.t('reports.exportCut');
  }
  const columns = contactColumns(words, context.timeZone);
  return WRITERS[format]([await openSheet(words.t('reports.contacts'), columns, readPages())]);
}
