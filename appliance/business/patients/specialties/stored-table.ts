/**
 * Stores the specialty table as proven settings, so a process without the data key cannot forge an approval. The draft
 * and the approved version are one document, which makes an approval atomic.
 */
import { nowOf } from '#cluster/base/clock.js';
import { badField } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import type { DataContext, ServiceContext } from '../../base/context.js';
import type { Actor } from '../../base/model/actor.js';
import { checkVersion, defineSettings } from '../../base/settings.js';
import { specialtyHints } from './model/hints.js';
import { isOffered, listChanged, listUnapproved, normaliseRows, rowOf, withRow } from './model/rows.js';
import {
  TEXTS_MAX,
  type EditedSpecialties,
  type SpecialtyExample,
  type SpecialtyRow,
  type SpecialtyTable,
} from './schemas.js';

type Editor = Pick<Actor, 'name'>;

export const specialtyTable = defineSettings<SpecialtyTable>({
  kind: 'specialties',
  initial: { revision: 0, draft: [], approved: null },
});

export async function readSpecialties(context: DataContext): Promise<SpecialtyTable> {
  return (await specialtyTable.read(context)).settings;
}

/** @returns The table before the change. */
async function changeTable(
  context: DataContext,
  by: string,
  edit: (table: SpecialtyTable) => SpecialtyTable,
): Promise<SpecialtyTable> {
  let before!: SpecialtyTable;
  await specialtyTable.change(context, by, (saved) => {
    before = saved.settings;
    return { ...saved, settings: edit(before) };
  });
  return before;
}

function checkRows(rows: readonly SpecialtyRow[], departmentIds: readonly (string | undefined)[]): void {
  const owners = new Map<string, string>();
  for (const [index, row] of rows.entries()) {
    const path = `rows.${String(index)}`;
    if (rows.findIndex(({ code }) => code === row.code) < index)
      throw badField(`${path}.code`, 'is listed twice', specialtyHints.rows.en);
    if (row.departmentId !== undefined && !departmentIds.includes(row.departmentId))
      throw badField(`${path}.departmentId`, 'names an unknown department', requestHints.listedValue.en);
    for (const field of ['phrases', 'examples'] as const)
      for (const text of row[field].map((one) => one.trim())) {
        const owner = owners.get(text) ?? row.code;
        if (owner !== row.code)
          throw badField(`${path}.${field}`, `repeats an entry of ${owner}`, specialtyHints.textOnce.en);
        owners.set(text, owner);
      }
  }
}

/** @param field The field of the request that is blamed if the table is full. */
function withDraft(table: SpecialtyTable, rows: readonly SpecialtyRow[], field: string): SpecialtyTable {
  const draft = normaliseRows(rows);
  if (draft.flatMap(({ phrases, examples }) => [...phrases, ...examples]).length > TEXTS_MAX)
    throw badField(field, 'the table is full', specialtyHints.tooManyTexts.en);
  return { ...table, revision: table.revision + 1, draft };
}

/**
 * Replaces the draft. A department that has been deleted since it was mapped may stay in it.
 * @returns The codes of the specialties that have changed.
 * @throws PANEL_BAD_REQUEST, PANEL_CONFLICT
 */
export async function saveSpecialties(
  context: DataContext & Pick<ServiceContext, 'directory'>,
  editor: Editor,
  { revision, rows }: EditedSpecialties,
): Promise<string[]> {
  const known = context.directory().departments.map(({ id }) => id);
  const before = await changeTable(context, editor.name, (table) => {
    checkVersion('specialties', revision, table.revision);
    checkRows(rows, [...known, ...table.draft.map(({ departmentId }) => departmentId)]);
    return withDraft(table, rows, 'rows');
  });
  return listChanged(before.draft, normaliseRows(rows));
}

/**
 * Adds an example to the draft, or moves it there from another specialty. It acts once a clinician has approved the draft.
 * @param example Validated against `SpecialtyExample`, and without patient data.
 * @throws PANEL_BAD_REQUEST if the table is full.
 */
export async function addDraftExample(
  context: DataContext,
  editor: Editor,
  { code, text }: SpecialtyExample,
): Promise<void> {
  const without = (texts: readonly string[]): string[] => texts.filter((one) => one !== text.trim());
  await changeTable(context, editor.name, (table) => {
    const rows = table.draft.map((row) => ({
      ...row,
      phrases: without(row.phrases),
      examples: without(row.examples),
    }));
    const row = rowOf(rows, code);
    return withDraft(table, withRow(rows, { ...row, examples: [...row.examples, text] }), 'text');
  });
}

/**
 * Puts the draft in force.
 * @param revision That of the draft which the clinician has seen.
 * @returns The number of the new version, and the codes of the specialties that it changes.
 * @throws PANEL_CONFLICT, PANEL_BAD_REQUEST if a first version would offer nothing.
 */
export async function approveSpecialties(
  context: DataContext & Pick<ServiceContext, 'business'>,
  clinician: Pick<Actor, 'name' | 'displayName'>,
  revision: number,
): Promise<{ readonly version: number; readonly changed: readonly string[] }> {
  const nextVersion = ({ approved }: SpecialtyTable): number => (approved?.version ?? 0) + 1;
  const before = await changeTable(context, clinician.name, (table) => {
    checkVersion('specialties', revision, table.revision);
    if (table.approved === null && !table.draft.some(isOffered))
      throw badField('revision', 'the draft offers no specialty', specialtyHints.nothingMapped.en);
    const approval = {
      version: nextVersion(table),
      by: clinician.displayName,
      wallMs: nowOf(context.clock),
    };
    return { ...table, approved: { ...approval, rows: table.draft } };
  });
  return { version: nextVersion(before), changed: listUnapproved(before) };
}
