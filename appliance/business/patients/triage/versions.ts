/**
 * The hospital's examples and their approval. Examples act only once they are approved. The emergency phrases belong to
 * the routing config and act at once, so a change of them only calls for a new approval.
 */
import { nowOf } from '#cluster/base/clock.js';
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { TableRow } from '#cluster/store/table-rows.js';
import { LATEST_TRIAGE_VERSION } from '#cluster/store/tables/triage.js';
import type { DataContext, ServiceContext } from '../../base/context.js';
import type { Actor } from '../../base/model/actor.js';
import { NumberPlanSource } from '../../base/number-plan-source.js';
import { EXAMPLES_MAX } from './model/limits.js';
import type { Example, NewExample, TriageApproval, TriageDraft, TriageRules } from './schemas.js';
import { triageHints } from './model/hints.js';

declare module '#cluster/store/table-rows.js' {
  interface ColumnValues {
    'triage_examples.verdict': Example['verdict'];
    'triage_examples.category': Example['category'];
  }
}

type VersionRow = TableRow<'triage_versions'>;

async function findLatest({ store }: DataContext): Promise<VersionRow | undefined> {
  return (await store.readLatest([`SELECT * ${LATEST_TRIAGE_VERSION}`]))[0];
}

async function readRules({ store }: DataContext): Promise<TriageRules['rules']> {
  const source = new NumberPlanSource(store);
  await source.load();
  return (source.routing?.keywords ?? [])
    .filter(({ action }) => action.kind === 'emergency')
    .map(({ id, keywords, exceptions = [], examples = [] }) => ({ id, keywords, exceptions, examples }));
}

async function listExamples({ store, dataKey }: DataContext): Promise<Example[]> {
  const rows = await store.readLatest([
    'SELECT id, text /* string */, verdict, category FROM triage_examples WHERE text IS NOT NULL ORDER BY changed_wall_ms DESC, id',
  ]);
  return rows.map((row) => ({ ...row, text: dataKey.decrypt('triage_examples.text', row.text) }));
}

export async function readApproval(context: ServiceContext): Promise<TriageApproval> {
  const row = await findLatest(context);
  if (row === undefined) return { state: 'unapproved', latest: null };
  return {
    state: row.rules === JSON.stringify(await readRules(context)) ? 'approved' : 'phrasesChanged',
    latest: { version: row.version, by: context.accounts.nameOf(row.approved_by), wallMs: row.wall_ms },
  };
}

/** Before the first approval, the draft is compared with the active phrases alone. */
export async function readDraft(context: DataContext): Promise<TriageDraft> {
  const [row, rules, examples] = await Promise.all([
    findLatest(context),
    readRules(context),
    listExamples(context),
  ]);
  const draft = { rules, examples };
  const approved = row && {
    rules: JSON.parse(row.rules) as TriageRules['rules'],
    examples: JSON.parse(context.dataKey.decrypt('triage_versions.examples', row.examples)) as Example[],
  };
  return { approved: approved ?? { rules, examples: [] }, draft, digest: sha256Of(JSON.stringify(draft)) };
}

/** Adds an example to the draft, or relabels the one with the same text. Returns its ID. */
export async function saveExample(context: ServiceContext, example: NewExample): Promise<string> {
  const { store, dataKey, clock, nextId } = context;
  const text = example.text.trim();
  const examples = await listExamples(context);
  const known = examples.find((one) => one.text === text);
  if (known === undefined && examples.length >= EXAMPLES_MAX)
    throw badField('text', 'the list is full', triageHints.tooManyExamples.en);
  const id = known?.id ?? nextId();
  const sql =
    'INSERT OR REPLACE INTO triage_examples (id, verdict, category, changed_wall_ms, text) VALUES (?, ?, ?, ?, ?)';
  const encrypted = dataKey.encrypt('triage_examples.text', text);
  await store.write([[sql, id, example.verdict, example.category, nowOf(clock), encrypted]]);
  return id;
}

export async function removeExample({ store, clock }: DataContext, id: string): Promise<void> {
  if ((await store.read(['SELECT 1 FROM triage_examples WHERE id = ?', id])).length === 0)
    throw requestErrors.PANEL_NOT_FOUND({ what: 'triage example', id });
  await store.write([
    ['UPDATE triage_examples SET text = NULL, changed_wall_ms = ? WHERE id = ?', nowOf(clock), id],
  ]);
}

/**
 * Puts the draft in force, and returns the number of the new version.
 * @throws PANEL_BAD_REQUEST if it is no longer the draft that the clinician has seen.
 */
export async function approveDraft(
  context: ServiceContext,
  actor: Actor,
  seenDigest: string,
): Promise<number> {
  const { store, dataKey, clock, nextId } = context;
  const version = ((await findLatest(context))?.version ?? 0) + 1;
  const { draft, digest } = await readDraft(context);
  if (digest !== seenDigest) throw badField('digest', 'the draft has changed', triageHints.draftChanged.en);
  const sql = `INSERT INTO triage_versions (id, version, approved_by, wall_ms, rules, examples)
    VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING`;
  const encrypted = dataKey.encrypt('triage_versions.examples', JSON.stringify(draft.examples));
  await store.write([
    [sql, nextId(), version, actor.accountId, nowOf(clock), JSON.stringify(draft.rules), encrypted],
  ]);
  return version;
}
