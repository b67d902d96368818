/** Reads an uploaded XLSX or CSV file. The content decides which it is, because people rename files. */
import { decodeText } from '../base/decode-text.js';
import { fillHint } from '../base/text-table.js';
import { importHints } from './hints.js';
import { readXlsx } from './read-xlsx.js';
import { badFile, COLUMNS_MAX, FileBudget, type Table, type TableRow } from './table.js';

/** Excel's "Unicode text" has tabs, and its CSV has semicolons where the comma is the decimal sign. */
const DELIMITERS = [',', '\t', ';'];
const QUOTED_LENGTH_MAX = 100_000;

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

/** Returns the position of the quotation mark that closes a cell, or -1. A doubled one is part of the text. */
function findClosingQuote(text: string, from: number): number {
  let at = text.indexOf('"', from);
  while (at >= 0 && text[at + 1] === '"') at = text.indexOf('"', at + 2);
  return at;
}

/**
 * Follows RFC 4180, and like Excel takes a quotation mark inside a cell as text. csv-parse is not used, because it builds an
 * error for each row that is shorter than the first, which takes 10 seconds for a file of empty lines.
 */
function readCsv(text: string, budget: FileBudget): Table {
  const [directive = '', delimiter = delimiterOf(text)] = /^sep=([,;|\t])\r?\n/.exec(text) ?? [];
  const unquoted = new RegExp(`([^${delimiter}\\r\\n]*)(\\r\\n|.|$)`, 'sy');
  const rows: TableRow[] = [];
  let cells: string[] = [];
  for (let [at, line] = [directive.length, 1]; at <= text.length;) {
    let quoted = '';
    while (text[at] === ' ') at += 1;
    if (text[at] === '"') {
      const end = findClosingQuote(text, at + 1);
      if (end < 0) throw badFile(fillHint(importHints.openQuote, { line }));
      if (end - at > QUOTED_LENGTH_MAX) throw badFile(importHints.oversizedFile.en);
      [quoted, at] = [text.slice(at + 1, end).replaceAll('""', '"'), end + 1];
    }
    unquoted.lastIndex = at;
    const [, rest = '', separator = ''] = unquoted.exec(text) ?? [];
    // A stray quotation mark that pairs with one in a later row would swallow the rows between them.
    if (rest.trim() !== '' && /[\r\n]/.test(quoted)) throw badFile(fillHint(importHints.openQuote, { line }));
    at += rest.length + Math.max(1, separator.length);
    budget.spend('cells', 1);
    // Exports write ="0123" to keep a spreadsheet from dropping the zero.
    if (cells.length < COLUMNS_MAX) cells.push((quoted + rest).trim().replace(/^="(.*)"$/, '$1'));
    if (separator === delimiter) continue;
    budget.spend('rows', 1);
    if (cells.some((cell) => cell !== '')) rows.push({ line, cells });
    [cells, line] = [[], line + 1];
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
