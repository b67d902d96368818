/** Produces the files of a report and of its contacts. */
import { buffer } from 'node:stream/consumers';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import { en, zh } from '#web-admin/ui/messages.js';
import type { Drill, Filter, Format, Report } from './api.js';
import { contactRow, contactsHeader, reportSheets, type Rows } from './model/sheets.js';
import { Words } from './model/words.js';
import { readContacts, type ContactPage } from './read-contacts.js';
import { writeCsv } from './write-csv.js';
import { writePdf } from './write-pdf.js';
import { writeXlsx } from './write-xlsx.js';

type Parts = Pick<RouteParts, 'store' | 'dataKey' | 'settings' | 'live' | 'clock'>;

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

export function wordsOf({ live }: Pick<RouteParts, 'live'>, language: 'zh' | 'en'): Words {
  const texts = { zh, en }[language];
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
  { settings, clock }: Parts,
  report: Report,
  format: Format,
  words: Words,
): Promise<Buffer> {
  if (format === 'pdf') return writePdf(report, words, settings.zone, clock.wallMs());
  return buffer(WRITERS[format](reportSheets(report, words, settings.zone)));
}

/**
 * Streams the contacts, holding one page at a time.
 * @throws The store's errors, if the first page cannot be read. A later failure ends the stream with that error.
 */
export async function exportContacts(
  parts: Parts,
  drill: Drill,
  account: Parameters<typeof readContacts>[2],
  format: keyof typeof WRITERS,
  words: Words,
): Promise<AsyncIterable<Uint8Array>> {
  const read = (cursor?: string): Promise<ContactPage> =>
    readContacts(parts, drill, account, { cursor, limit: PAGE_ROWS });
  const rowsOf = ({ contacts }: ContactPage): Rows =>
    contacts.map((one) => contactRow(one, words, parts.settings.zone));
  let page = await read();
  async function* readMore(): AsyncGenerator<Rows> {
    for (let count = PAGE_ROWS; page.cursor !== null && count < ROWS_MAX; count += PAGE_ROWS) {
      page = await read(page.cursor);
      yield rowsOf(page);
    }
    if (page.cursor !== null) yield [[words.t('reports.exportCut')]];
  }
  const title = words.t('reports.contacts');
  return WRITERS[format]([{ title, header: contactsHeader(words), rows: rowsOf(page), more: readMore() }]);
}
