/** Reads an uploaded XLSX or CSV file. The content decides which it is, because people rename files. */
import { CsvError, parse } from 'csv-parse/sync';
import { decodeText } from '../base/decode-text.js';
import { fillHint } from '../base/text-table.js';
import { importHints } from './hints.js';
import { readXlsx } from './read-xlsx.js';
import { badFile, COLUMNS_MAX, FileBudget, type Table, type TableRow } from './table.js';

/** Excel's "Unicode text" has tabs, and its CSV has semicolons where the comma is the decimal sign. */
const DELIMITERS = [',', '\t', ';'];

function decode(file: Buffer): string {
  try {
    const text = decodeText(file, { fatal: true });
    // Many systems export a web page under the name of a workbook.
    if (!text.includes('\0') && !/^\s*(<|%PDF)/.test(text)) return text;
  } catch {
    // It is not text.
  }
  throw badFile(importHints.unreadableFile.en);
}

/** Chooses the delimiter that the most of the first lines have. Cells may contain the others. */
function delimiterOf(text: string): string {
  const lines = text
    .slice(0, 20_000)
    .replaceAll(/"[^"]*"/g, '')
    .split(/[\r\n]+/, 20);
  const counts = DELIMITERS.map((one) => lines.filter((line) => line.trim().includes(one)).length);
  return DELIMITERS[counts.indexOf(Math.max(...counts))] ?? ',';
}

function readCsv(text: string, budget: FileBudget): Table {
  const rows: TableRow[] = [];
  let line = 0;
  const keep = (record: string[]): null => {
    line += 1;
    budget.spend('rows', 1);
    // Exports write ="0123" to keep a spreadsheet from dropping the zero.
    const cells = record.slice(0, COLUMNS_MAX).map((cell) => cell.trim().replace(/^="(.*)"$/, '$1'));
    if (cells.some((cell) => cell !== '')) rows.push({ line, cells });
    return null;
  };
  const [directive = '', delimiter = delimiterOf(text)] = /^sep=([,;|\t])\r?\n/.exec(text) ?? [];
  // The parser builds a whole row before it reports it.
  for (const character of text) if (character === delimiter) budget.spend('cells', 1);
  try {
    parse(text.slice(directive.length), {
      delimiter,
      record_delimiter: ['\r\n', '\n', '\r'],
      ltrim: delimiter !== '\t',
      relax_quotes: true,
      relax_column_count: true,
      on_record: keep,
    });
  } catch (error) {
    throw error instanceof CsvError ? badFile(fillHint(importHints.openQuote, { line: line + 1 })) : error;
  }
  return { name: '', rows, hiddenRows: 0 };
}

/**
 * Returns the visible sheets that are not empty. A large file takes seconds, so call this in a worker thread.
 * @throws PANEL_BAD_REQUEST with the reason and the fix.
 */
export function readTables(fileBase64: string): readonly Table[] {
  const file = Buffer.from(fileBase64, 'base64');
  const signature = file.toString('hex', 0, 4);
  if (signature === 'd0cf11e0') throw badFile(importHints.binaryWorkbook.en);
  const budget = new FileBudget();
  const tables = signature === '504b0304' ? readXlsx(file, budget) : [readCsv(decode(file), budget)];
  return tables.filter(({ rows }) => rows.length > 0);
}
