/** Reads a CSV file whose header names the fields of a schema. */
import { CsvError, parse } from 'csv-parse/sync';
import type { Static, TObject, TSchema } from 'typebox';
import { requestHints } from '../base/request-hints.js';
import { fillHint } from '../base/text-table.js';

export interface LineProblem {
  readonly line: number;
  /** Empty for the whole line. */
  readonly column: string;
  readonly problem: string;
  readonly fix: string;
}

export interface CsvRows<T> {
  /** The lines that match the schema. */
  readonly rows: readonly { readonly line: number; readonly value: T }[];
  readonly problems: readonly LineProblem[];
}

type Field = TSchema & { readonly type?: string; readonly description?: string };

interface Line {
  readonly record: readonly string[];
  readonly info: { readonly lines: number };
}

const ROWS_MAX = 2000;
const fileFix = (rowsMax: number): string => fillHint(requestHints.csvShape, { max: rowsMax });
const FLAGS = new Map([
  ...['true', 'yes', '1', '是'].map((word) => [word, true] as const),
  ...['false', 'no', '0', '否'].map((word) => [word, false] as const),
]);

/** Converts a cell to the field's type. Text that does not fit is left for validation to reject. */
function valueOf(cell: string, schema: Field): unknown {
  if (schema.type === 'array') return cell.split(/[\s,;]+/).filter((item) => item !== '');
  if (schema.type === 'boolean') return FLAGS.get(cell.toLowerCase()) ?? cell;
  return schema.type === 'integer' && /^\d+$/.test(cell) ? Number(cell) : cell;
}

function checkHeader({ record, info }: Line, { properties }: TObject): LineProblem[] {
  const known = Object.keys(properties);
  return record.flatMap((column, index) => {
    const place = { line: info.lines, column: column.slice(0, 64) };
    if (!known.includes(column))
      return {
        ...place,
        problem: 'unknown column',
        fix: fillHint(requestHints.unknownKey, { keys: known.join(', ') }),
      };
    if (record.indexOf(column) === index) return [];
    return { ...place, problem: 'duplicate column', fix: requestHints.duplicate.en };
  });
}

function splitLines(csv: string, rowsMax: number): readonly Line[] | LineProblem {
  try {
    const options = { bom: true, trim: true, info: true, relax_column_count: true };
    const lines = parse(csv, { ...options, record_delimiter: ['\r\n', '\n'] }) as unknown as readonly Line[];
    // Spreadsheets write an empty row as a line of commas.
    const filled = lines.filter(({ record }) => record.some((cell) => cell !== ''));
    if (filled.length >= 2 && filled.length <= rowsMax + 1) return filled;
    return { line: 1, column: '', problem: 'the file has no entries, or too many', fix: fileFix(rowsMax) };
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    return {
      line: Number(error['lines'] ?? 1),
      column: '',
      problem: 'a quote is misplaced',
      fix: fileFix(rowsMax),
    };
  }
}

export async function readCsv<S extends TObject>(
  csv: string,
  schema: S,
  rowsMax = ROWS_MAX,
): Promise<CsvRows<Static<S>>> {
  const lines = splitLines(csv, rowsMax);
  if ('fix' in lines) return { rows: [], problems: [lines] };
  const [header, ...entries] = lines as readonly [Line, ...Line[]];
  const problems = checkHeader(header, schema);
  if (problems.length > 0) return { rows: [], problems };
  // The validator takes half a second to load.
  const { Check } = await import('typebox/value');
  const required: readonly string[] = schema.required;
  const fields = Object.entries<Field>(schema.properties);
  const rows = entries.flatMap(({ record, info: { lines: line } }) => {
    const found = problems.length;
    if (record.slice(header.record.length).some((cell) => cell !== ''))
      problems.push({ line, column: '', problem: 'has more cells than the header', fix: fileFix(rowsMax) });
    const value: Record<string, unknown> = {};
    for (const [column, field] of fields) {
      const cell = record[header.record.indexOf(column)] ?? '';
      if (cell === '' && !required.includes(column)) continue;
      value[column] = valueOf(cell, field);
      const problem = cell === '' ? 'is missing' : 'is not valid';
      if (!Check(field, value[column]))
        problems.push({ line, column, problem, fix: field.description ?? '' });
    }
    return problems.length === found ? { line, value: value as Static<S> } : [];
  });
  return { rows, problems };
}
