/** Writes sheets as one CSV file (RFC 4180). Several sheets each get their title, and an empty line between them. */
import type { Cell, Rows, Sheet } from './sheet.js';
import { stringify, type Options } from 'csv-stringify/sync';

/** The byte order mark makes spreadsheets read the file as UTF-8. */
const BOM = '\ufeff';
/** Formulas are escaped because outsiders control some texts, such as their caller ID. */
const OPTIONS: Options = { record_delimiter: 'windows', quoted_match: /[\r\n]/, escape_formulas: true };

/** Durations are in seconds or hours, as plain numbers. */
function valueOf(cell: Cell): string | number | null {
  if (cell === null || typeof cell === 'string') return cell;
  const [value, unit] = cell;
  if (value === undefined) return null;
  if (unit === 'day' || unit === 'time')
    return new Date(value)
      .toISOString()
      .slice(0, unit === 'day' ? 10 : 19)
      .replace('T', ' ');
  return unit === 'percent' || unit === 'level' ? `${value.toFixed(2)}%` : Number(value.toFixed(2));
}

const linesOf = (rows: Rows): string =>
  stringify(
    rows.map((row) => row.map(valueOf)),
    OPTIONS,
  );

export async function* writeCsv(sheets: readonly Sheet[]): AsyncGenerator<Uint8Array> {
  for (const [at, { title, header, rows, more = [] }] of sheets.entries()) {
    const heading = sheets.length > 1 ? [[title]] : [];
    yield Buffer.from((at === 0 ? BOM : '\r\n') + linesOf([...heading, header, ...rows]));
    for await (const page of more) yield Buffer.from(linesOf(page));
  }
}
