/** The worker's half of `Workers.sheetWriter`. */
import type { Sheet } from '#cluster/tabular/sheet.js';
import { writeCsv } from '#cluster/tabular/write-csv.js';
import { writeXlsx } from '#cluster/tabular/write-xlsx.js';
import type { TaskLink } from './worker-messages.js';

export async function writeSheets(
  { format, sheets }: { readonly format: 'csv' | 'xlsx'; readonly sheets: readonly Sheet[] },
  link: TaskLink,
): Promise<void> {
  const write = format === 'csv' ? writeCsv : writeXlsx;
  for await (const bytes of write(sheets.map((sheet, at) => ({ ...sheet, more: link.readRows(at) }))))
    link.write(bytes);
}
