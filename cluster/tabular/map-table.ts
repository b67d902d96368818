/** Finds the sheet, the headings and the columns of a list, and checks every cell against a schema. Pure. */
import type { Static, TObject } from 'typebox';
import { fillHint } from '../base/text-table.js';
import { plainText } from '../base/written-text.js';
import { importHints } from './hints.js';
import { headingMatcher } from './match-headings.js';
import { cellReader, type FieldSchema, type ImportField } from './read-cell.js';
import type { Table, TableRow } from './table.js';

/** In the order of the template. A property without a field cannot be imported. */
export type ImportFields<S extends TObject> = { readonly [Key in keyof S['properties']]?: ImportField };

export interface ListFormat<S extends TObject> {
  /** A property's description is the fix for a cell that does not match it. */
  readonly schema: S;
  readonly fields: ImportFields<S>;
  /** Words for what a row is about, which a heading may add to a field's name: 员工 in 员工姓名. */
  readonly subjects?: readonly string[];
  /** Default: 2,000. */
  readonly rowsMax?: number;
}

export interface ImportRow<Value> {
  readonly line: number;
  readonly value: Value;
}

/** Adds a problem to the preview. Line 0 is the whole sheet, and an empty field is the whole row. */
export type ReportProblem = (line: number, field: string, fix: string) => void;

/** What the user may choose. Whatever is missing is detected. */
interface Mapping {
  readonly sheet: number;
  /** 0 if the sheet has no headings. */
  readonly headingLine: number;
  /** The field of each column, an empty text for one that is left out, or `?` for one that is still undecided. */
  readonly columns: readonly string[];
}

export interface Layout extends Mapping {
  readonly table: Table;
  readonly headings: readonly string[];
  /** For each column, the fields among which the user has yet to choose. */
  readonly candidates: readonly (readonly string[])[];
  /** The rows below the headings. */
  readonly entries: readonly TableRow[];
  /** The lines of totals and signatures, which are no entries. */
  readonly totalLines: readonly number[];
}

const ROWS_MAX = 2000;
/** A title and instructions may precede the headings. */
const HEADING_ROWS = 10;
const NO_TABLE: Table = { name: '', rows: [], hiddenRows: 0 };

/** Such as 合计：2人, 共2条记录 or 制表人：王芳, without spaces. */
const TOTAL =
  /^(?:以上)?(?:(?:[合总小共]计|总人?数|(?:grand|sub)?total)(?:人?数|人次)?[:(]?共?(?:\d{1,5}(?!\d)\D{0,8})?|共\d{1,5}[人条名位例个项行]\D{0,4}|(?:制表|填表|填报|审核|打印|导出)(?:人|时间|日期)?:.*)$/i;
const COUNT = /^(?:\d{1,5}[人条名位例个项行]?|[-—/]*)$/;

/** A row with anything else, such as a name or a phone number, is an entry, whose faults are reported. */
function isTotal({ cells }: TableRow): boolean {
  const texts = cells.map((cell) => plainText(cell.slice(0, 64)).replaceAll(' ', ''));
  return (
    texts.every((text) => COUNT.test(text) || TOTAL.test(text)) && texts.some((text) => TOTAL.test(text))
  );
}

export function listFields<S extends TObject>({ schema, fields }: ListFormat<S>) {
  const { required = [], properties } = schema as {
    required?: readonly string[];
    properties: Record<string, FieldSchema>;
  };
  return Object.entries(fields as Record<string, ImportField>).map(([key, field]) => ({
    ...field,
    key,
    schema: properties[key] ?? {},
    isRequired: required.includes(key),
  }));
}

/** Without a known heading, the first full row has the headings, unless a number in it shows that it is an entry. */
function guessHeadingLine({ rows }: Table): number {
  const widths = rows.slice(0, HEADING_ROWS).map(({ cells }) => cells.filter((cell) => cell !== '').length);
  const first = rows[widths.indexOf(Math.max(...widths))];
  return first === undefined || first.cells.some((cell) => /\d{3}/.test(cell)) ? 0 : first.line;
}

export function decideLayout<S extends TObject>(
  tables: readonly Table[],
  format: ListFormat<S>,
  chosen: Partial<Mapping> = {},
): Layout {
  const matcher = headingMatcher(listFields(format), format.subjects);
  const match = (cells: readonly string[]): string[] => matcher(cells).map(({ field }) => field);
  const [best] = tables
    .flatMap(({ rows }, sheet) =>
      rows
        .slice(0, sheet === (chosen.sheet ?? sheet) ? HEADING_ROWS : 0)
        .map(({ line, cells }) => ({ sheet, line, known: new Set(['', ...match(cells)]).size - 1 })),
    )
    .filter(({ known }) => known > 0)
    .sort((a, b) => b.known - a.known);
  const sheet = chosen.sheet ?? best?.sheet ?? 0;
  const table = tables[sheet] ?? NO_TABLE;
  const headingLine = chosen.headingLine ?? best?.line ?? guessHeadingLine(table);
  const headings = table.rows.find(({ line }) => line === headingLine)?.cells ?? [];
  const width = table.rows.reduce((widest, { cells }) => Math.max(widest, cells.length), 0);
  const wanted = chosen.columns ?? match(headings);
  const columns = Array.from({ length: width }, (_, at) => wanted[at] ?? '').map((key) =>
    Object.hasOwn(format.fields, key) ? key : '',
  );
  const used = columns.flatMap((key, at) => (key === '' ? [] : at));
  // Forms have rows with nothing but a serial number, and repeat their headings on each page.
  const isEntry = ({ cells }: TableRow): boolean =>
    cells.some((cell, at) => cell !== '' && (columns[at] !== '' || !/^\d{1,3}$/.test(cell))) &&
    (used.length === 0 || used.some((at) => cells[at] !== headings[at]));
  const below = table.rows.filter((row) => row.line > headingLine && isEntry(row));
  const totals = new Set(below.filter(isTotal));
  const entries = below.filter((row) => !totals.has(row));
  const candidates = matcher(headings).map((one, at) => {
    const isOpen = chosen.columns === undefined || chosen.columns[at] === '?';
    const isFilled = entries.some(({ cells }) => (cells[at] ?? '') !== '');
    return isOpen && isFilled ? one.candidates.filter((key) => !columns.includes(key)) : [];
  });
  return {
    sheet,
    table,
    headingLine,
    headings,
    columns,
    candidates,
    entries,
    totalLines: [...totals].map(({ line }) => line),
  };
}

/**
 * Reports every problem of the columns and cells.
 * @returns The rows that have their required values. A row with a bad optional cell is among them, without that value, so
 *   that its other faults are found in the same round.
 */
export async function mapRows<S extends TObject>(
  { table, headings, columns, entries }: Layout,
  format: ListFormat<S>,
  report: ReportProblem,
): Promise<readonly ImportRow<Static<S>>[]> {
  const { rowsMax = ROWS_MAX } = format;
  if (entries.length === 0 || entries.length > rowsMax) {
    report(0, '', fillHint(importHints.rowCount, { max: rowsMax }));
    return [];
  }
  // The validator takes half a second to load.
  const { Check } = await import('typebox/value');
  const fields = listFields(format);
  const readers = fields.flatMap((field) => {
    const at = columns.indexOf(field.key);
    if (at < 0 && field.isRequired) report(0, field.key, importHints.missingColumn.en);
    if (at !== columns.lastIndexOf(field.key)) report(0, field.key, importHints.repeatedColumn.en);
    return at < 0
      ? []
      : { ...field, at, read: cellReader(field, field.schema), lines: new Map<unknown, number>() };
  });
  return entries.flatMap(({ line, cells }) => {
    // In a CSV file, a stray comma moves the cells after it into the wrong columns.
    if (table.name === '' && headings.length > 0 && cells.slice(headings.length).some((cell) => cell !== ''))
      report(line, '', importHints.surplusCells.en);
    const row: Record<string, unknown> = {};
    for (const { key, schema, isRequired, isUnique, at, read, lines } of readers) {
      const { value, fixes = isRequired ? [importHints.emptyCell.en] : [] } = read(cells[at] ?? '');
      const first = lines.get(value);
      if (value === undefined) for (const fix of fixes) report(line, key, fix);
      else if (first !== undefined) report(line, key, fillHint(importHints.repeatedCell, { line: first }));
      else if (Check(schema, value)) {
        row[key] = value;
        if (isUnique === true) lines.set(value, line);
      } else report(line, key, schema.description ?? '');
    }
    const isComplete = fields.every(({ key, isRequired }) => !isRequired || key in row);
    return isComplete ? { line, value: row as Static<S> } : [];
  });
}
