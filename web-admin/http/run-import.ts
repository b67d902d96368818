/**
 * The route of an import. The client sends the file for a preview, and sends it again with the preview's digest to accept
 * it. No node keeps the file, so either node can take either request (docs/developer/imports.md).
 */
import { createHash } from 'node:crypto';
import { buffer } from 'node:stream/consumers';
import Type, { type Static, type TObject, type TSchema } from 'typebox';
import { frozen, strict, text } from '#appliance/business/base/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { fillHint, splitHint, withoutHintKeys } from '#cluster/base/text-table.js';
import { importHints } from '#cluster/tabular/hints.js';
import {
  decideLayout,
  listFields,
  mapRows,
  type ImportRow,
  type Layout,
  type ListFormat,
  type ReportProblem,
} from '#cluster/tabular/map-table.js';
import { badFile, COLUMNS_MAX } from '#cluster/tabular/table.js';
import type { UserJob } from '../jobs/user-jobs.js';
import type { Workers } from '../jobs/workers.js';
import { ErrorResponse } from './endpoint.js';
import { IMPORT_BYTES_MAX } from './model/import-limits.js';

const BASE64_MAX = 4 * Math.ceil(IMPORT_BYTES_MAX / 3);
const SHOWN = { rows: 500, problems: 2000, characters: 80 };

export const ImportRequest = Type.Object(
  {
    /** Without it, the response has the fields and a template. */
    fileBase64: Type.Optional(text(BASE64_MAX, importHints.importFile.en)),
    language: Type.Optional(Type.Enum(['zh', 'en'], { description: requestHints.listedValue.en })),
    sheet: Type.Optional(Type.Integer({ minimum: 0, description: requestHints.listedValue.en })),
    headingLine: Type.Optional(Type.Integer({ minimum: 0, description: importHints.headingRow.en })),
    columns: Type.Optional(
      Type.Array(text(64, importHints.columnMapping.en, 0), {
        maxItems: COLUMNS_MAX,
        description: importHints.columnMapping.en,
      }),
    ),
    accept: Type.Optional(text(64, importHints.previewDigest.en)),
  },
  strict,
);
export type ImportRequest = Static<typeof ImportRequest>;

const [string, integer] = [Type.String(), Type.Integer()];
const { hint } = ErrorResponse.properties.error.properties.fields.items.properties;
const ImportPreview = frozen(
  Type.Object({
    fields: Type.Array(
      Type.Object({ key: string, title: string, isRequired: Type.Boolean(), choices: Type.Array(string) }),
    ),
    templateBase64: Type.Optional(string),
    sheets: Type.Array(string),
    sheet: integer,
    headingLine: integer,
    hiddenRows: integer,
    totalLines: Type.Array(integer, {
      description: 'The lines of totals and signatures, which are left out.',
    }),
    columns: Type.Array(
      Type.Object({
        heading: string,
        field: string,
        candidates: Type.Array(string, {
          description: 'The fields that an unclear heading may mean. Send `columns` to decide.',
        }),
      }),
    ),
    rows: Type.Array(
      Type.Object({
        line: integer,
        action: Type.Enum(['add', 'change', 'unchanged', 'invalid']),
        cells: Type.Array(string),
        reason: Type.Optional(
          Type.String({ description: 'Why an `unchanged` row is left out, or what a `change` takes away.' }),
        ),
      }),
    ),
    warning: Type.Optional(
      Type.String({ description: 'What to check before accepting. It does not block the import.' }),
    ),
    problems: Type.Array(Type.Object({ line: integer, field: string, value: string, fix: string, hint })),
    counts: Type.Object({ add: integer, change: integer, unchanged: integer, problems: integer }),
    digest: Type.String({ description: 'Send it as `accept`, with the same file and mapping, to import.' }),
  }),
);
export type ImportPreview = Static<typeof ImportPreview>;

export interface ImportResponse<Result> {
  readonly preview: ImportPreview;
  /** Present only if this request has imported the rows. */
  readonly result?: Result;
}

type Action = 'add' | 'change' | 'unchanged';
/**
 * `skipped` is `unchanged` with a reason, which the preview shows. `only` is a `change` that uses just these fields, and the
 * preview marks the row's other cells. `caution` is a `change` that takes something away, which the preview names.
 */
type Planned =
  | Action
  | { readonly skipped: Readonly<Record<'en' | 'zh', string>> }
  | { readonly caution: Readonly<Record<'en' | 'zh', string>> }
  | { readonly only: readonly string[] };

const NOT_CHANGED = { en: '(not changed)', zh: '（不修改）' };

interface Importer<S extends TObject, Result> extends ListFormat<S> {
  /** Compares the rows with what exists, and changes nothing. Returns an action for each row. */
  readonly plan: (
    rows: readonly ImportRow<Static<S>>[],
    report: ReportProblem,
  ) => readonly Planned[] | Promise<readonly Planned[]>;
  /** Returns what the user should check about the rows that would be added, if anything. */
  readonly warn?: (
    added: readonly ImportRow<Static<S>>[],
  ) => Readonly<Record<'en' | 'zh', string>> | undefined;
  /** Saves and audits the rows that are not `unchanged`. */
  readonly apply: (rows: readonly (ImportRow<Static<S>> & { readonly action: Action })[]) => Promise<Result>;
}

export interface ImportCall {
  readonly workers: Pick<Workers, 'run' | 'sheetWriter'>;
  readonly job?: UserJob;
  readonly body: ImportRequest;
}

export function importEndpoint<Result extends TSchema>(result: Result) {
  return {
    isJob: true,
    bodyBytesMax: BASE64_MAX + 65_536,
    body: ImportRequest,
    response: Type.Unsafe<ImportResponse<Static<Result>>>(
      Type.Object({ preview: ImportPreview, result: Type.Optional(result) }),
    ),
  } as const;
}

/** @throws PANEL_BAD_REQUEST */
export async function readUpload({ workers, job, body: { fileBase64 } }: ImportCall) {
  try {
    return fileBase64 === undefined ? [] : await workers.run('readTables', fileBase64, job);
  } catch (error) {
    const isTooLarge = (error as NodeJS.ErrnoException).code === 'ERR_WORKER_OUT_OF_MEMORY';
    throw isTooLarge ? badFile(importHints.oversizedFile.en) : error;
  }
}

interface Problem {
  readonly line: number;
  readonly field: string;
  readonly fix: string;
}

/** A column that the file lacks, and that every row needs, is one problem. Otherwise it would bury the others. */
function mergeMissingColumns(problems: readonly Problem[], { columns }: Layout, rowCount: number): Problem[] {
  return [
    ...Map.groupBy(problems, ({ field, fix }) =>
      field === '' || columns.includes(field) ? '' : `${field} ${fix}`,
    ),
  ].flatMap(([key, same]) =>
    key !== '' && rowCount > 1 && same.length === rowCount
      ? same.slice(0, 1).map((one) => ({ ...one, line: 0 }))
      : same,
  );
}

async function check<S extends TObject>(layout: Layout, importer: Importer<S, unknown>) {
  const problems: Problem[] = layout.candidates.flatMap((keys, at) => {
    const name = layout.headings[at]?.slice(0, SHOWN.characters) ?? '';
    return keys.length === 0
      ? []
      : { line: 0, field: '', fix: fillHint(importHints.unclearColumn, { name }) };
  });
  const rows = await mapRows(layout, importer, (line, field, fix) => problems.push({ line, field, fix }));
  // The plan does not see a bad cell, and would report it again as missing.
  const reported = new Set(problems.map(({ line, field }) => `${String(line)}:${field}`));
  const report: ReportProblem = (line, field, fix) => {
    if (!reported.has(`${String(line)}:${field}`)) problems.push({ line, field, fix });
  };
  const actions = rows.length === 0 ? [] : await importer.plan(rows, report);
  const badLines = new Set(problems.map(({ line }) => line));
  return {
    problems: mergeMissingColumns(problems, layout, rows.length).sort((a, b) => a.line - b.line),
    planned: rows.flatMap((row, at) => {
      const action = actions[at] ?? 'add';
      if (badLines.has(row.line)) return [];
      return {
        ...row,
        ...(typeof action === 'string'
          ? { action }
          : { action: 'skipped' in action ? ('unchanged' as const) : ('change' as const), ...action }),
      };
    }),
  };
}

async function describeFields<S extends TObject>({ workers, job, body }: ImportCall, format: ListFormat<S>) {
  const { language = 'en' } = body;
  const fields = listFields(format).map(({ key, title, isRequired, choices = [] }) => ({
    key,
    title: title[language],
    isRequired,
    choices: choices.map(({ names }) => names[language]),
  }));
  if (body.fileBase64 !== undefined) return { fields };
  const header = fields.map(({ title, isRequired }) => (isRequired ? `${title}*` : title));
  const template = await buffer(workers.sheetWriter('xlsx', job)([{ title: 'Sheet1', header, rows: [] }]));
  return { fields, templateBase64: template.toString('base64') };
}

/**
 * Returns the preview. It also imports the rows if the request accepts exactly this preview, and that has no problem.
 * @throws PANEL_BAD_REQUEST for a file that cannot be read, and the errors of `plan` and `apply`.
 */
export async function runImport<S extends TObject, Result>(
  call: ImportCall,
  importer: Importer<S, Result>,
): Promise<ImportResponse<Result>> {
  const tables = await readUpload(call);
  const layout = decideLayout(tables, importer, call.body);
  const { columns, entries } = layout;
  const { problems, planned } = await check(layout, importer);
  const secrets = listFields(importer).flatMap(({ key, isSecret }) => (isSecret === true ? key : []));
  const show = (field: string, cell = ''): string =>
    cell !== '' && secrets.includes(field) ? '••••••' : cell.slice(0, SHOWN.characters);
  const cellsOf = new Map(entries.map(({ line, cells }) => [line, cells]));
  const actions = new Map(planned.map(({ line, action }) => [line, action]));
  const reasons = new Map(
    planned.flatMap((row) => {
      const note = 'skipped' in row ? row.skipped : 'caution' in row && row.caution;
      return note ? [[row.line, { reason: withoutHintKeys(note[call.body.language ?? 'en']) }] as const] : [];
    }),
  );
  const usedFields = new Map(
    planned.flatMap((row) => ('only' in row ? [[row.line, row.only] as const] : [])),
  );
  const showPlanned = (line: number, field: string, cell = ''): string =>
    cell !== '' && field !== '' && usedFields.get(line)?.includes(field) === false
      ? NOT_CHANGED[call.body.language ?? 'en']
      : show(field, cell);
  const count = (wanted: Action): number => planned.filter(({ action }) => action === wanted).length;
  const warning = importer.warn?.(planned.filter(({ action }) => action === 'add'));
  const preview: ImportPreview = {
    ...(await describeFields(call, importer)),
    sheets: tables.map(({ name }) => name),
    sheet: layout.sheet,
    headingLine: layout.headingLine,
    hiddenRows: layout.table.hiddenRows,
    totalLines: layout.totalLines.slice(0, SHOWN.rows),
    columns: columns.map((field, at) => ({
      field,
      heading: show('', layout.headings[at]),
      candidates: layout.candidates[at] ?? [],
    })),
    rows: entries.slice(0, SHOWN.rows).map(({ line, cells }) => ({
      line,
      action: actions.get(line) ?? 'invalid',
      ...reasons.get(line),
      cells: columns.map((field, at) => showPlanned(line, field, cells[at])),
    })),
    ...(warning && { warning: warning[call.body.language ?? 'en'] }),
    problems: problems.slice(0, SHOWN.problems).map(({ line, field, fix }) => ({
      line,
      field,
      value: field === '' ? '' : show(field, cellsOf.get(line)?.[columns.indexOf(field)]),
      ...splitHint({ fix }),
    })),
    counts: {
      add: count('add'),
      change: count('change'),
      unchanged: count('unchanged'),
      problems: problems.length,
    },
    digest: createHash('sha256').update(JSON.stringify(planned)).digest('hex'),
  };
  const changes = planned.filter(({ action }) => action !== 'unchanged');
  if (call.body.accept !== preview.digest || problems.length > 0 || changes.length === 0) return { preview };
  call.job?.signal.throwIfAborted();
  return { preview, result: await importer.apply(changes) };
}
