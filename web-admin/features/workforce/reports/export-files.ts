/** Produces the files of a report and of its contacts. */
import { once } from 'node:events';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import type { Actor } from '#appliance/business/base/model/actor.js';
import { countContacts, readContacts } from '#appliance/business/workforce/reports/index.js';
import type { Contact, Filter, Format, Report } from '#appliance/business/workforce/reports/schemas.js';
import { openSheet, type Pages } from '#cluster/tabular/sheet.js';
import type { UserJob } from '#web-admin/jobs/user-jobs.js';
import type { Parts } from './feature.js';
import type { ContactsExport } from './schemas.js';
import { contactColumns, reportSheets } from './model/sheets.js';
import { wordsOf, type Vocabulary } from './model/words.js';

export const MEDIA_TYPES: Readonly<Record<Format, string>> = {
  xlsx: 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet',
  csv: 'text/csv; charset=utf-8',
  pdf: 'application/pdf',
};
/** The panel serves other requests between two pages. */
const PAGE_ROWS = 500;
/** A worksheet holds 1,048,576 rows. */
const ROWS_MAX = 1_000_000;

export function vocabularyOf({ live, messages }: Parts, language: 'zh' | 'en'): Vocabulary {
  return { texts: messages[language], language, directory: live.directory };
}

export function fileNameOf(content: 'report' | 'contacts', { first, last }: Filter, format: Format): string {
  return `${content}-${first}-${last}.${format}`;
}

/** @throws REPORT_FONT_MISSING */
export function exportReport(
  parts: Parts,
  report: Report,
  { format, language }: { readonly format: Format; readonly language: 'zh' | 'en' },
  job?: UserJob,
): Promise<Buffer> {
  const {
    workers,
    clock,
    settings: { zone },
  } = parts;
  const vocabulary = vocabularyOf(parts, language);
  if (format === 'pdf')
    return workers.run('reportPdf', { report, vocabulary, zone, nowWallMs: clock.wallMs() }, job);
  return buffer(workers.sheetWriter(format, job)(reportSheets(report, wordsOf(vocabulary), zone)));
}

/**
 * Streams the contacts, holding one page at a time.
 * @throws The store's errors, if the first page cannot be read. A later failure ends the stream with that error.
 */
export async function exportContacts(
  parts: Parts,
  { format, language, ...drill }: ContactsExport,
  account: Actor,
  job: UserJob,
): Promise<Readable> {
  const { context, workers } = parts;
  const words = wordsOf(vocabularyOf(parts, language));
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
  const sheet = await openSheet(words.t('reports.contacts'), columns, readPages());
  // The total only serves the progress bar, so the export neither waits for it nor fails with it.
  countContacts(context, drill, account, ROWS_MAX).then(
    (total) => {
      job.report({ total });
    },
    () => undefined,
  );
  const file = Readable.from(workers.sheetWriter(format, job)([sheet]), { objectMode: false });
  // Until the first bytes, a failure can still become an error response.
  await once(file, 'readable');
  return file;
}
