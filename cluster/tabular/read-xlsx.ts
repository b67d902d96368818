/**
 * Reads the visible cells of an XLSX workbook as text (ECMA-376 part 1, section 18). A formula gives its saved result.
 * Nothing is evaluated, and neither links nor XML entities are followed.
 */
import { posix } from 'node:path';
import { Parser } from 'htmlparser2';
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
const CHUNK_BYTES = 65_536;
/** The parser collects the attributes of a tag before it reports them. */
const ELEMENT_BYTES_MAX = 6 * CHUNK_BYTES;
const SHEETS_MAX = 100;
/** 27 to 36 and 50 to 58 are the Chinese formats, such as 2027年1月2日, which a file uses without defining them. */
const DATE_FORMAT_ID = /^(1[4-9]|2[0-27-9]|3[0-6]|4[5-7]|5[0-8])$/;
/** The serial number of 9999-12-31. */
const LAST_DAY = 2_958_465;

const isTrue = (value: string | undefined): boolean => value === '1' || value === 'true';

/** Visits each element at its end, so children come before their parent. No tree is kept. */
function walk(xml: Buffer, budget: FileBudget, visit: (element: Element) => void): void {
  let open: Element | undefined;
  let bytesSinceTag = 0;
  const handlers = {
    onopentag(tag: string, attributes: Attributes) {
      budget.spend('nodes', 1);
      bytesSinceTag = 0;
      const depth = (open?.depth ?? 0) + 1;
      if (depth > DEPTH_MAX) throw badFile(importHints.unreadableFile.en);
      open = { name: tag.slice(tag.indexOf(':') + 1), attributes, parent: open, depth, text: '' };
    },
    ontext(text: string) {
      if (open?.name !== 't' && open?.name !== 'v') return;
      // Each entity arrives as a piece of its own.
      if (open.text !== '') budget.spend('nodes', 1);
      budget.spend('characters', text.length);
      open.text += text;
    },
    onclosetag() {
      if (open !== undefined) visit(open);
      open = open?.parent;
    },
  };
  const parser = new Parser(handlers, { xmlMode: true });
  const decoder = new TextDecoder();
  for (let at = 0; at < xml.length; at += CHUNK_BYTES) {
    bytesSinceTag += CHUNK_BYTES;
    if (bytesSinceTag > ELEMENT_BYTES_MAX) throw badFile(importHints.oversizedFile.en);
    parser.write(decoder.decode(xml.subarray(at, at + CHUNK_BYTES), { stream: true }));
  }
  parser.end();
}

/** Returns what an element adds to a string. `rPh` is the pronunciation above the characters. */
function textOf({ name, parent, text }: Element): string {
  if (name !== 't' || parent?.name === 'rPh') return '';
  return text.replaceAll(/_x([\dA-Fa-f]{4})_/g, (_, code: string) => String.fromCharCode(parseInt(code, 16)));
}

function readStrings(xml: Buffer, budget: FileBudget): readonly string[] {
  const strings: string[] = [];
  let text = '';
  walk(xml, budget, (element) => {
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

function readFormats(xml: Buffer, budget: FileBudget): readonly Format[] {
  const defined = new Map<string, Format>();
  const ids: string[] = [];
  walk(xml, budget, ({ parent, attributes: { numFmtId = '', formatCode = '' } }) => {
    if (numFmtId !== '') budget.spend('rows', 1);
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
  if (type === 's') {
    const text = book.strings[Number(value)];
    if (text === undefined) throw badFile(importHints.unreadableFile.en);
    return text;
  }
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
  const { budget } = book;
  const rows = new Map<number, string[]>();
  const hidden = new Set<number>();
  let cells: string[] = [];
  let [line, column, value, inline, isFormula] = [0, -1, '', '', false];
  walk(xml, budget, (element) => {
    const { name, attributes } = element;
    inline += textOf(element);
    if (name === 'v') value += element.text;
    else if (name === 'f') isFormula = true;
    else if (name === 'mergeCell') fillMerged(rows, attributes['ref'] ?? '', budget);
    else if (name === 'c') {
      column = findPlace(attributes['r'])?.column ?? column + 1;
      // Some writers give an inline string a value too.
      if (value === '' || (inline !== '' && attributes['t'] === 'inlineStr')) value = inline;
      // A program that writes a formula may leave its result for the spreadsheet to calculate.
      const lacksResult = isFormula && value === '' && attributes['t'] !== 'str';
      put(cells, column, lacksResult ? '#N/A' : cellText(attributes, value.trim(), book), budget);
      [value, inline, isFormula] = ['', '', false];
    } else if (name === 'row') {
      line = Math.max(line + 1, findPlace(`A${attributes['r'] ?? ''}`)?.line ?? 0);
      if (cells.length > 0) {
        budget.spend('rows', 1);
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
function readLinks(
  unpack: (path: string) => Buffer,
  budget: FileBudget,
  part: string,
): ReadonlyMap<string, string> {
  const { dir, base } = posix.parse(part);
  const links = new Map<string, string>();
  walk(
    unpack(posix.join(dir, '_rels', `${base}.rels`)),
    budget,
    ({ attributes: { Id, Type = '', Target = '' } }) => {
      if (Id === undefined) return;
      budget.spend('rows', 1);
      const path = posix.resolve('/', dir.slice(0, 200), Target.replaceAll('\\', '/')).slice(1);
      links.set(Id, path).set(posix.basename(Type), path);
    },
  );
  return links;
}

/** @throws PANEL_BAD_REQUEST */
export function readXlsx(file: Buffer, budget: FileBudget): readonly Table[] {
  const unpack = openZip(file, budget);
  const main = readLinks(unpack, budget, '').get('officeDocument') ?? 'xl/workbook.xml';
  const links = readLinks(unpack, budget, main);
  const linked = (key: string): Buffer => {
    const xml = unpack(links.get(key) ?? '');
    // Some writers refer to shared strings that they neither write nor use.
    if (xml.length === 0 && key !== 'sharedStrings' && (key !== 'styles' || links.has(key)))
      throw badFile(importHints.unreadableFile.en);
    return xml;
  };
  const sheets: { name: string; id: string }[] = [];
  let epochDay = 25_569;
  walk(unpack(main), budget, ({ name, attributes }) => {
    if (name === 'workbookPr' && isTrue(attributes['date1904'])) epochDay = 24_107;
    if (name === 'sheet' && !/hidden/i.test(attributes['state'] ?? ''))
      sheets.push({
        name: (attributes['name'] ?? '?').slice(0, 64),
        id: Object.entries(attributes).find(([key]) => key.endsWith(':id'))?.[1] ?? '',
      });
    if (sheets.length > SHEETS_MAX) throw badFile(importHints.oversizedFile.en);
  });
  if (sheets.length === 0) throw badFile(importHints.unreadableFile.en);
  const strings = readStrings(linked('sharedStrings'), budget);
  const book = { strings, formats: readFormats(linked('styles'), budget), epochDay, budget };
  return sheets.map(({ name, id }) => ({ name, ...readSheet(linked(id), book) }));
}
