/** Writes sheets as one CSV file (RFC 4180). Several sheets each get their title, and an empty line between them. */
import { BOM, csvLine } from '../../telephony/calls/calls-csv.js';
import type { Cell, Rows, Sheet } from './model/sheets.js';

/** Durations are in seconds or hours, as plain numbers. */
function valueOf(cell: Cell): string | number | null {
  if (typeof cell === 'string') return cell;
  const [value, unit] = cell;
  if (value === undefined) return null;
  if (unit === 'day' || unit === 'time')
    return new Date(value)
      .toISOString()
      .slice(0, unit === 'day' ? 10 : 19)
      .replace('T', ' ');
  return unit === 'percent' ? `${value.toFixed(2)}%` : Number(value.toFixed(2));
}

const linesOf = (rows: Rows): string => rows.map((row) => csvLine(row.map(valueOf))).join('');

export async function* writeCsv(sheets: readonly Sheet[]): AsyncGenerator<Uint8Array> {
  for (const [at, { title, header, rows, more = [] }] of sheets.entries()) {
    const heading = sheets.length > 1 ? [[title]] : [];
    yield Buffer.from((at === 0 ? BOM : '\r\n') + linesOf([...heading, header, ...rows]));
    for await (const page of more) yield Buffer.from(linesOf(page));
  }
}
