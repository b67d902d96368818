/**
 * Reads the visible cells of an XLSX workbook as text (ECMA-376 part 1, section 18). A formula gives its saved result.
 * Nothing is evaluated, and neither links nor XML entities are followed.
 */
import { posix } from 'node:path';
import { Parser } from 'htmlparser2';
import { decodeText } from '../base/decode-text.js';
import { DAY_MS } from '../base/durations.js';
import { importHints } from './hints.js';
import { openZip } from './read-zip.js';
import { badFile, COLUMNS_MAX, type FileBudget, type Table } from './table.js';

type Attributes = Readonly<Partial<Record<string, string>>>;

interface Element {
  /** Without a namespace prefix. */
  readonly name: string;
  readonly attributes: Attributes;
  readonly parent: Element | undefined;
  readonly depth: number;
  text: string;
}

/** A date or a time, or else the number of digits to which a whole number is padded with zeros. */
type Format = 'date' | number;

interface Workbook {
  readonly strings: readonly string[];
  /** By the index of a cell's style. */
  readonly formats: readonly Format[];
  /** The serial number of 1970-01-01. */
  readonly epochDay: number;
  readonly budget: FileBudget;
}

const DEPTH_MAX = 32;
const SHEETS_MAX = 100;
/** 27 to 36 and 50 to 58 are the Chinese formats, such as 2027年1月2日, which a file uses without defining them. */
const DATE_FORMAT_ID = /^(1[4-9]|2[0-27-9]|3[0-6]|4[5-7]|5[0-8])$/;
/** The serial number of 9999-12-31. */
const LAST_DAY = 2_958_465;

const isTrue = (value: string | undefined): boolean => value === '1' || value === 'true';

/** Visits each element at its end, so children come before their parent. No tree is kept. */
function walk(xml: Buffer, visit: (element: Element) => void): void {
  let open: Element | undefined;
  const handlers = {
    onopentag(tag: string, attributes: Attributes) {
      const depth = (open?.depth ?? 0) + 1;
      if (depth > DEPTH_MAX) throw badFile(importHints.unreadableFile.en);
      open = { name: tag.slice(tag.indexOf(':') + 1), attributes, parent: open, depth, text: '' };
    },
    ontext(text: string) {
      if (open !== undefined) open.text += text;
    },
    onclosetag() {
      if (open !== undefined) visit(open);
      open = open?.parent;
    },
  };
  new Parser(handlers, { xmlMode: true }).end(decodeText(xml));
}

/** Returns what an element adds to a string. `rPh` is the pronunciation above the characters. */
function textOf({ name, parent, text }: Element): string {
  if (name !== 't' || parent?.name === 'rPh') return '';
  return text.replaceAll(/_x([\dA-Fa-f]{4})_/g, (_, code: string) => String.fromCharCode(parseInt(code, 16)));
}

function readStrings(xml: Buffer, budget: FileBudget): readonly string[] {
  const strings: string[] = [];
  let text = '';
  walk(xml, (element) => {
    text += textOf(element);
    if (element.name !== 'si') return;
    budget.spend('cells', 1);
    strings.push(text.trim());
    text = '';
  });
  return strings;
}

function formatOf(code: string): Format {
  const symbols = code.slice(0, 255).replaceAll(/"[^"]*"|\[[^\]]*\]|[\\_*]./g, '');
  if (/[ymdhs]/i.test(symbols)) return 'date';
  return /^[0 -]+$/.test(symbols) ? symbols.replaceAll(/[ -]/g, '').length : 0;
}

function readFormats(xml: Buffer): readonly Format[] {
  const defined = new Map<string, Format>();
  const ids: string[] = [];
  walk(xml, ({ parent, attributes: { numFmtId = '', formatCode = '' } }) => {
    if (parent?.name === 'numFmts') defined.set(numFmtId, formatOf(formatCode));
    if (parent?.name === 'cellXfs') ids.push(numFmtId);
  });
  return ids.map((id) => defined.get(id) ?? (DATE_FORMAT_ID.test(id) ? 'date' : 0));
}

function numberText(written: string, format: Format, epochDay: number): string {
  const value = Number(written);
  if (written === '' || !Number.isFinite(value)) return written;
  if (format === 'date' && value >= 0 && value <= LAST_DAY) {
    const iso = new Date(Math.round(((value - epochDay) * DAY_MS) / 1000) * 1000).toISOString();
    const [day, time] = [iso.slice(0, 10), iso.slice(11, 16)];
    if (value < 1) return time;
    return time === '00:00' ? day : `${day} ${time}`;
  }
  // A spreadsheet keeps 15 digits. The exponent shows that a longer number, such as a resident ID, has lost some.
  if (value >= 1e15) return value.toExponential(5).toUpperCase();
  const text = String(Number(value.toPrecision(15)));
  return format !== 'date' && /^\d+$/.test(text) ? text.padStart(format, '0') : text;
}

function cellText({ t: type = 'n', s: style = '0' }: Attributes, value: string, book: Workbook): string {
  if (value === '') return '';
  if (type === 's') return book.strings[Number(value)] ?? '#REF!';
  if (type === 'b') return isTrue(value) ? 'TRUE' : 'FALSE';
  if (type === 'd')
    return value
      .replace(/T00:00:00.*/s, '')
      .replace('T', ' ')
      .slice(0, 16);
  return type === 'n' ? numberText(value, book.formats[Number(style)] ?? 0, book.epochDay) : value;
}

/** `B7` is column 1 of line 7. */
function findPlace(reference = ''): { readonly column: number; readonly line: number } | undefined {
  const [, letters, line] = /^([A-Z]{1,3})(\d{1,7})$/.exec(reference) ?? [];
  if (letters === undefined) return undefined;
  const column = Array.from(letters).reduce((sum, letter) => sum * 26 + letter.charCodeAt(0) - 64, 0) - 1;
  return { column, line: Number(line) };
}

function put(cells: string[], column: number, text: string, budget: FileBudget): void {
  if (text === '' || column >= COLUMNS_MAX) return;
  budget.spend('cells', Math.max(1, column + 1 - cells.length));
  budget.spend('characters', text.length);
  while (cells.length < column) cells.push('');
  cells[column] = text;
}

/** A department that is merged down over its people belongs to each of them, but only the top cell has the text. */
function fillMerged(rows: ReadonlyMap<number, string[]>, range: string, budget: FileBudget): void {
  const [top, bottom] = range.split(':', 2).map((reference) => findPlace(reference));
  if (top === undefined || bottom === undefined) return;
  const text = rows.get(top.line)?.[top.column] ?? '';
  for (let line = top.line + 1; line <= bottom.line && text !== ''; line += 1) {
    const cells = rows.get(line);
    if (cells === undefined) budget.spend('cells', 1);
    else put(cells, top.column, text, budget);
  }
}

function readSheet(xml: Buffer, book: Workbook): Omit<Table, 'name'> {
  const rows = new Map<number, string[]>();
  const hidden = new Set<number>();
  let cells: string[] = [];
  let [line, column, value, isFormula] = [0, -1, '', false];
  walk(xml, (element) => {
    const { name, attributes } = element;
    value += name === 'v' ? element.text : textOf(element);
    if (name === 'f') isFormula = true;
    else if (name === 'mergeCell') fillMerged(rows, attributes['ref'] ?? '', book.budget);
    else if (name === 'c') {
      column = findPlace(attributes['r'])?.column ?? column + 1;
      // A program that writes a formula may leave its result for the spreadsheet to calculate.
      const lacksResult = isFormula && value === '' && attributes['t'] !== 'str';
      put(cells, column, lacksResult ? '#N/A' : cellText(attributes, value.trim(), book), book.budget);
      [value, isFormula] = ['', false];
    } else if (name === 'row') {
      line = Math.max(line + 1, findPlace(`A${attributes['r'] ?? ''}`)?.line ?? 0);
      if (cells.length > 0) {
        book.budget.spend('rows', 1);
        rows.set(line, cells);
        if (isTrue(attributes['hidden'])) hidden.add(line);
      }
      [cells, column] = [[], -1];
    }
  });
  return {
    rows: [...rows].flatMap(([line, cells]) => (hidden.has(line) ? [] : { line, cells })),
    hiddenRows: hidden.size,
  };
}

/** Returns the paths of the parts that a part refers to, keyed by the relationship's ID and also by its type. */
function readLinks(unpack: (path: string) => Buffer, part: string): ReadonlyMap<string, string> {
  const { dir, base } = posix.parse(part);
  const links = new Map<string, string>();
  walk(unpack(posix.join(dir, '_rels', `${base}.rels`)), ({ attributes: { Id, Type = '', Target = '' } }) => {
    if (Id === undefined) return;
    const path = posix.resolve('/', dir.slice(0, 200), Target.replaceAll('\\', '/')).slice(1);
    links.set(Id, path).set(posix.basename(Type), path);
  });
  return links;
}

/** @throws PANEL_BAD_REQUEST */
export function readXlsx(file: Buffer, budget: FileBudget): readonly Table[] {
  const unpack = openZip(file, budget);
  const main = readLinks(unpack, '').get('officeDocument') ?? 'xl/workbook.xml';
  const links = readLinks(unpack, main);
  const linked = (key = ''): Buffer => unpack(links.get(key) ?? '');
  const sheets: Attributes[] = [];
  let epochDay = 25_569;
  walk(unpack(main), ({ name, attributes }) => {
    if (name === 'workbookPr' && isTrue(attributes['date1904'])) epochDay = 24_107;
    if (name === 'sheet' && !/hidden/i.test(attributes['state'] ?? '')) sheets.push(attributes);
    if (sheets.length > SHEETS_MAX) throw badFile(importHints.oversizedFile.en);
  });
  if (sheets.length === 0) throw badFile(importHints.unreadableFile.en);
  const strings = readStrings(linked('sharedStrings'), budget);
  const book = { strings, formats: readFormats(linked('styles')), epochDay, budget };
  return sheets.map((sheet) => ({
    name: (sheet['name'] ?? '?').slice(0, 64),
    ...readSheet(linked(Object.entries(sheet).find(([key]) => key.endsWith(':id'))?.[1]), book),
  }));
}
