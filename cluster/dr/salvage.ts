/**
 * Copies the records that exist only in an outdated replica into the current store, and lists the other differences.
 * Safe to repeat. What protects a person or a recording is merged first and wins. Settings, and changes that end a
 * protection, are only listed, because a person must decide which version applies.
 */
import type { SalvageReport, UnmergedRows } from '../contracts/node-service.js';
import type { Row, SqlValue, Statement, StorePort } from '../store/store-port.js';
import { HOLD_UNFINISHED, OUTBOX_RANK, RECIPIENT_RANK } from './held-work.js';
import { dropOtherPeople, dropRemoved, flattenMerges, planConflict } from './merge-patients.js';
import { dropErased, planAccount } from './merge-protections.js';
import { planCopySeal, readSealedTest } from './merge-seals.js';

export interface MergeRule {
  /** Selects the rows since a time, which is the parameter. */
  readonly since: string;
  /** The columns that order the versions of a row (continuity rule 15). Without them a row is only inserted. */
  readonly version?: readonly string[];
  /** An SQL expression that orders the versions in a merge, instead of `version`. A restore does not use it. */
  readonly rank?: string;
  /** Replaces the usual statements for a row in a merge. */
  readonly plan?: (
    row: Row,
    known: Row | undefined,
    usual: readonly Statement[],
    replicatedWallMs: number,
  ) => readonly Statement[];
  /** Selects the rows whose two versions a merge has joined (`planConflict`). A restore uses `version`. */
  readonly isJoined?: (row: Row) => boolean;
  /** Selects the rows of a merged table that still need a review. */
  readonly isListed?: (row: Row, known: Row | undefined) => boolean;
  /** Columns that are written independently of the others. The first is the time of their last change. */
  readonly separate?: readonly [string, ...string[]];
  /** For a table without a primary key. */
  readonly key?: readonly string[];
  /** Limits the size of a request for a table with large rows. */
  readonly pageRows?: number;
}

const OF_RECENT_PART = 'part_id IN (SELECT part_id FROM recording_parts WHERE started_wall_ms >= ?)';
const ALWAYS = '? IS NOT NULL';

const OUTBOX = { since: 'MAX(created_wall_ms, expires_wall_ms) >= ?', rank: OUTBOX_RANK };

/** Stops what this site has queued for a recipient whom the other site has contacted, and keeps the revision rising. */
function planRecipient(row: Row, known: Row | undefined, usual: readonly Statement[]): readonly Statement[] {
  if (known === undefined || usual.length === 0) return usual;
  const cancel = (outbox: string): Statement => [
    `UPDATE ${outbox} SET state = 'cancelled' WHERE +state = 'waiting' AND id IS NOT ?
      AND id = (SELECT delivery_id FROM campaign_recipients WHERE id = ? AND (${RECIPIENT_RANK}) < ?)`,
    ...valuesOf(row, ['delivery_id', 'id', 'merge_rank']),
  ];
  const raise = 'UPDATE campaign_recipients SET revision = MAX(revision, ?) + 1 WHERE id = ?';
  return [
    cancel('sms_messages'),
    cancel('outbound_calls'),
    ...usual,
    [raise, ...valuesOf(known, ['revision', 'id'])],
  ];
}

/** In the order of merging: protections, then what may have been sent, then the history. */
export const MERGE_RULES: Readonly<Record<string, MergeRule>> = {
  // The panels verify these versions, decide between them, and then update the plain rows.
  sealed_rows: {
    since: ALWAYS,
    key: ['seal'],
    pageRows: 100,
    plan: (row, known) => (known === undefined ? [planCopySeal(row)] : []),
  },
  legal_holds: {
    since: ALWAYS,
    isListed: (row, known) =>
      known !== undefined && row['released_wall_ms'] !== null && known['released_wall_ms'] === null,
  },
  raised_classes: { since: ALWAYS },
  sms_opt_outs: { since: ALWAYS, version: ['wall_ms', 'is_opted_out'] },
  accounts: {
    since: ALWAYS,
    plan: (row, known, _usual, replicatedWallMs) => planAccount(row, known, replicatedWallMs),
    isListed: isUnmerged,
  },
  approval_keys: { since: ALWAYS, version: ['revoked_wall_ms'] },
  approvals: { since: ALWAYS, rank: "iif(json ->> 'state' IN ('refused', 'withdrawn'), 1000, 0) + revision" },
  sharing_partners: { since: ALWAYS, version: ['removed_wall_ms', 'changed_wall_ms'] },
  session_revocations: { since: ALWAYS, version: ['before_wall_ms'] },
  voicemail_grants: { since: ALWAYS, version: ['revoked_wall_ms'] },
  sharing_agreements: { since: ALWAYS, version: ['revoked_wall_ms', 'changed_wall_ms'] },
  sharing_consents: { since: ALWAYS, version: ['withdrawn_wall_ms'] },
  consent_templates: { since: ALWAYS },
  consents: { since: 'changed_wall_ms >= ?', version: ['stage', 'changed_wall_ms'], pageRows: 100 },
  ticket_attachments: { since: ALWAYS, version: ['removed_wall_ms'] },
  // A destruction that was only planned is not merged, because this site may have placed a hold since.
  expired_recordings: { since: 'erased_wall_ms >= ?', version: ['erased_wall_ms'] },
  key_destructions: { since: 'destroyed_wall_ms >= ?', version: ['destroyed_wall_ms'] },
  key_destruction_calls: {
    since: 'fingerprint IN (SELECT fingerprint FROM key_destructions WHERE destroyed_wall_ms >= ?)',
  },
  his_patients: {
    since: 'changed_wall_ms >= ?',
    version: ['event_wall_ms'],
    separate: ['merged_wall_ms', 'merged_into'],
    isJoined: () => true,
  },
  his_items: {
    since: 'changed_wall_ms >= ?',
    version: ['event_wall_ms'],
    isJoined: ({ kind }) => kind !== 'holder',
    pageRows: 100,
  },
  his_conflicts: { since: ALWAYS, pageRows: 100 },
  his_removals: { since: 'wall_ms >= ?' },

  his_outbox: { since: 'MAX(created_wall_ms, due_wall_ms) >= ?', rank: OUTBOX_RANK },
  // The recipients come first. A campaign that only the old site has started would otherwise contact them again.
  campaign_recipients: {
    since: "(changed_wall_ms >= ? OR result = 'held')",
    version: ['changed_wall_ms'],
    rank: RECIPIENT_RANK,
    plan: planRecipient,
  },
  campaigns: { since: ALWAYS, version: ['changed_wall_ms'] },
  sms_messages: OUTBOX,
  sms_submissions: { since: 'wall_ms >= ?', rank: 'status IS NOT NULL' },
  sms_unmatched_receipts: { since: 'wall_ms >= ?' },
  outbound_calls: OUTBOX,
  survey_links: { since: ALWAYS, rank: "state = 'sent'" },

  calls: {
    since: 'MAX(opened_wall_ms, COALESCE(disposition_wall_ms, 0)) >= ?',
    version: ['generation', 'revision'],
    separate: ['disposition_wall_ms', 'disposition'],
  },
  crypto_profile: { since: ALWAYS, version: ['changed_wall_ms'] },
  call_steps: { since: 'wall_ms >= ?' },
  agent_states: { since: 'from_wall_ms >= ?' },
  call_patients: { since: 'wall_ms >= ?', version: ['wall_ms'] },
  call_notes: { since: 'wall_ms >= ?', version: ['wall_ms'] },
  article_versions: { since: 'changed_wall_ms >= ?', version: ['revision', 'changed_wall_ms'] },
  trigger_log: { since: 'wall_ms >= ?', separate: ['undone_wall_ms'] },
  queue_entries: { since: 'changed_wall_ms >= ?', version: ['generation', 'revision'] },
  quality_reviews: { since: 'changed_wall_ms >= ?', version: ['revision', 'changed_wall_ms'] },
  rosters: { since: 'changed_wall_ms >= ?', version: ['changed_wall_ms'] },
  recording_parts: { since: 'started_wall_ms >= ?', version: ['duration_ms'] },
  recording_copies: { since: OF_RECENT_PART },
  recording_keys: { since: OF_RECENT_PART },
  audit_heads: { since: ALWAYS, key: ['log_id', 'size', 'root_hash'] },
  audit_entries: { since: 'wall_ms >= ?' },
  audit_inbox: { since: ALWAYS },
  his_reviews: { since: 'changed_wall_ms >= ?', version: ['changed_wall_ms'], pageRows: 10 },
  his_input_counts: { since: 'wall_ms >= ?', version: ['count'] },
  his_review_parts: { since: 'wall_ms >= ?', pageRows: 2 },
  tickets: {
    since: 'MAX(changed_wall_ms, COALESCE(escalated_wall_ms, 0)) >= ?',
    version: ['changed_wall_ms'],
    separate: ['escalated_wall_ms', 'escalation'],
  },
  ticket_events: { since: 'wall_ms >= ?' },
  licences: { since: ALWAYS, version: ['changed_wall_ms'] },
  courses: { since: ALWAYS, version: ['changed_wall_ms'] },
  course_attempts: { since: ALWAYS, version: ['changed_wall_ms'] },
  qualification_overrides: { since: ALWAYS, version: ['changed_wall_ms'] },
  conversations: { since: 'changed_wall_ms >= ?', version: ['changed_wall_ms'] },
  conversation_messages: { since: 'wall_ms >= ?' },
  survey_responses: { since: 'offered_wall_ms >= ?', version: ['answered_wall_ms'] },
  risk_numbers: { since: 'changed_wall_ms >= ?', version: ['changed_wall_ms'] },
  risk_events: { since: 'changed_wall_ms >= ?', version: ['changed_wall_ms'] },
  risk_packs: { since: ALWAYS, version: ['changed_wall_ms'] },
  risk_settings: { since: ALWAYS, version: ['changed_wall_ms'] },
  consent_documents: {
    since: 'COALESCE(signed_wall_ms, created_wall_ms) >= ?',
    version: ['signed_wall_ms'],
    pageRows: 20,
  },
};

/** These tables describe the present or are derived from others, so their outdated rows are of no use. */
const IGNORED = [
  'schema_version',
  'site_lease',
  'site_merges',
  'change_revisions',
  'panel_nodes',
  'seat_logins',
  'replica_samples',
  'replica_checks',
  'report_agent_days',
  'report_days',
  'report_half_hours',
  'report_labels',
  'report_periods',
  'report_segments',
  'report_trunk_days',
  'campaign_counts',
  'consent_links',
  'his_identity_checks',
  'his_lookup',
  'his_messages',
  'risk_revision',
  'sip_login_failures',
  'sms_parts',
  'sms_receipts',
  'surges',
];

/** How far before the last replicated call the history tables are compared. Older rows had reached the DR site. */
const MARGIN_MS = 7 * 24 * 3_600_000;
const PAGE_ROWS = 500;
const KEYS_LISTED = 10;
/** The first page of a table without an index on its time reads the whole table. */
const DEADLINE_MS = 120_000;

export interface Table {
  readonly name: string;
  readonly columns: readonly string[];
  readonly key: readonly string[];
}

interface Stores {
  readonly outdated: StorePort;
  readonly current: StorePort;
}

const valuesOf = (row: Row, columns: readonly string[]): SqlValue[] =>
  columns.map((column) => (row[column] ?? null) as SqlValue);
const listOf = (columns: readonly string[], prefix = ''): string =>
  columns.map((column) => `${prefix}"${column}"`).join(', ');
const marksOf = (columns: readonly string[]): string => `(${columns.map(() => '?').join(', ')})`;

/** Leaves out full-text indexes and their shadow tables, which triggers derive from the other tables. */
export async function readTables(store: StorePort): Promise<readonly Table[]> {
  const sql = `SELECT t.name AS tab, c.name, c.pk FROM sqlite_master t, pragma_table_info(t.name) c
    WHERE t.name IN (SELECT name FROM pragma_table_list WHERE type = 'table') AND t.name NOT LIKE 'sqlite_%'
    ORDER BY c.pk`;
  const rows = await store.query([sql], 'weak', DEADLINE_MS);
  const found = new Set(rows.map((row) => String(row['tab'])));
  const names = new Set([...Object.keys(MERGE_RULES).filter((name) => found.has(name)), ...found]);
  return [...names].map((name) => {
    const own = rows.filter((row) => row['tab'] === name);
    const columns = own.map((row) => String(row['name']));
    const key = own.filter((row) => row['pk'] !== 0).map((row) => String(row['name']));
    return { name, columns, key: MERGE_RULES[name]?.key ?? (key.length > 0 ? key : columns) };
  });
}

/**
 * Yields pages of outdated rows, each paired with the current row of the same key.
 * @param sinceWallMs If absent, all rows are compared.
 */
export async function* comparePages(
  { outdated, current }: Stores,
  { name, columns, key }: Table,
  sinceWallMs?: number,
): AsyncGenerator<readonly (readonly [Row, Row | undefined])[]> {
  const rank = sinceWallMs === undefined ? undefined : MERGE_RULES[name]?.rank;
  const select = `SELECT ${listOf(columns)}${rank === undefined ? '' : `, ${rank} AS merge_rank`} FROM "${name}"`;
  const idOf = (row: Row): string => JSON.stringify(valuesOf(row, key));
  const since = sinceWallMs === undefined ? ALWAYS : (MERGE_RULES[name]?.since ?? ALWAYS);
  let last: Row | undefined;
  for (;;) {
    const after = last === undefined ? '' : `AND (${listOf(key)}) > ${marksOf(key)}`;
    const sql = `${select} WHERE ${since} ${after}
      ORDER BY ${listOf(key)} LIMIT ${String(MERGE_RULES[name]?.pageRows ?? PAGE_ROWS)}`;
    const from = last === undefined ? [] : valuesOf(last, key);
    const rows = await outdated.query([sql, sinceWallMs ?? 0, ...from], 'weak', DEADLINE_MS);
    last = rows.at(-1);
    if (last === undefined) return;
    // SQLite scans the whole table for IN (VALUES ...) with several columns, but uses the index for a subquery.
    const keys = `SELECT * FROM (VALUES ${rows.map(() => marksOf(key)).join(', ')})`;
    const known = await current.query(
      [`${select} WHERE (${listOf(key)}) IN (${keys})`, ...rows.flatMap((row) => valuesOf(row, key))],
      'weak',
      DEADLINE_MS,
    );
    const byId = new Map(known.map((row) => [idOf(row), row]));
    yield rows.map((row) => [row, byId.get(idOf(row))]);
  }
}

function isLater(row: Row, other: Row, columns: readonly string[]): boolean {
  const first = columns.find((column) => row[column] !== other[column]);
  return first !== undefined && Number(row[first] ?? -1) > Number(other[first] ?? -1);
}

/** Each statement repeats its condition, because call control may write the row in the meantime. */
export function planMerge(
  table: Table,
  rule: Omit<MergeRule, 'since'>,
  row: Row,
  known: Row | undefined,
): readonly Statement[] {
  const { name, columns, key } = table;
  const { rank, separate = [] } = rule;
  const version = 'merge_rank' in row ? ['merge_rank'] : (rule.version ?? []);
  const update = (changed: readonly string[], order: readonly string[]): Statement[] => {
    if (order.length === 0 || (known !== undefined && !isLater(row, known, order))) return [];
    const stored = order
      .map((column) => (column === 'merge_rank' ? rank : `COALESCE("${column}", -1)`))
      .join(', ');
    const sql = `UPDATE "${name}" SET (${listOf(changed)}) = ${marksOf(changed)}
      WHERE (${listOf(key)}) = ${marksOf(key)} AND (${stored}) < ${marksOf(order)}`;
    return [
      [sql, ...valuesOf(row, [...changed, ...key]), ...valuesOf(row, order).map((value) => value ?? -1)],
    ];
  };
  const insert = `INSERT INTO "${name}" (${listOf(columns)}) VALUES ${marksOf(columns)} ON CONFLICT DO NOTHING`;
  const fixed: readonly string[] = [...key, ...separate];
  return [
    ...(known === undefined ? [[insert, ...valuesOf(row, columns)] as const] : []),
    ...update(
      columns.filter((column) => !fixed.includes(column)),
      version,
    ),
    ...update(separate, separate.slice(0, 1)),
  ];
}

function isUnmerged(row: Row, known: Row | undefined): boolean {
  if (known === undefined) return true;
  return (
    !isLater(known, row, ['revision']) && Object.keys(row).some((column) => row[column] !== known[column])
  );
}

/**
 * @param replicatedWallMs The start of the newest call that the DR replica had at the promotion.
 * @param isDrill Neither site has sent anything since the promotion, so unfinished work continues.
 * @throws The errors of `StorePort`.
 */
export async function salvageRecords(
  stores: Stores,
  replicatedWallMs: number,
  isDrill = false,
): Promise<SalvageReport> {
  const { outdated, current } = stores;
  const sinceWallMs = replicatedWallMs - MARGIN_MS;
  const tables = await readTables(outdated);
  // A node with a new disk has no tables.
  if (tables.some(({ name }) => name === 'campaign_recipients')) {
    if (!isDrill) await outdated.execute(HOLD_UNFINISHED, DEADLINE_MS);
    await dropErased(current, outdated, sinceWallMs);
    await dropErased(outdated, current, sinceWallMs);
  }
  if (tables.some(({ name }) => name === 'his_removals')) {
    await dropRemoved(current, outdated, sinceWallMs);
    await dropRemoved(outdated, current, sinceWallMs);
    await dropOtherPeople(outdated, current, sinceWallMs);
  }
  const isSealed = await readSealedTest(outdated);
  let mergedRows = 0;
  const unmerged: UnmergedRows[] = [];
  for (const table of tables) {
    if (IGNORED.includes(table.name)) continue;
    const rule = MERGE_RULES[table.name];
    const keys: string[] = [];
    for await (const page of comparePages(stores, table, sinceWallMs)) {
      const unsealed = page.filter(([row]) => !isSealed(table.name, row));
      // A release is the one sealed change that the panels do not merge.
      const listed = (table.name === 'legal_holds' ? page : unsealed).filter((pair) =>
        rule === undefined ? isUnmerged(...pair) : rule.isListed?.(...pair) === true,
      );
      keys.push(...listed.map(([row]) => valuesOf(row, table.key).join('/').slice(0, 80)));
      if (rule === undefined) continue;
      const plans = unsealed
        .map(([row, known]) => {
          const usual = planMerge(
            table,
            rule.isJoined?.(row) === true ? { ...rule, version: [] } : rule,
            row,
            known,
          );
          return rule.plan?.(row, known, usual, replicatedWallMs) ?? usual;
        })
        .filter((plan) => plan.length > 0);
      const conflicts = page.flatMap(([row, known]) =>
        rule.isJoined?.(row) === true ? planConflict(table.name, row, known) : [],
      );
      const statements = [...plans.flat(), ...conflicts];
      if (statements.length > 0) await current.execute(statements, DEADLINE_MS);
      mergedRows += plans.length;
    }
    if (table.name === 'his_patients') await flattenMerges(current);
    if (keys.length > 0)
      unmerged.push({ table: table.name, count: keys.length, keys: keys.slice(0, KEYS_LISTED) });
  }
  return { mergedRows, unmerged };
}
