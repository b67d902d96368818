/**
 * Reads a part of one user's task list. The store sorts, counts and pages the open rows of all sources. Only the selected rows,
 * and those that may merge with them, are then loaded, decrypted and passed to `mergeTasks`, which has the last word.
 */
import { nowOf } from '#cluster/base/clock.js';
import { partyHashes } from '#cluster/store/cdr/call-numbers.js';
import type { Statement } from '#cluster/store/store-port.js';
import { LISTED } from '#cluster/store/store.js';
import { identityOfNumber } from '../../base/model/directory-lookups.js';
import { AGENT_ROLES, callerScopeOf } from '../../base/model/roles.js';
import { readClaims } from './claims.js';
import { CATEGORIES, CLAIM_MS, mergeTasks, type Task } from './model/merge-tasks.js';
import type { TaskFilter, TaskList } from './schemas.js';
import type { ListedPart, TaskPart, TaskReader, TaskSources } from './task-source.js';

export interface Selection extends TaskFilter {
  /** Selects the tasks that have a part with one of these keys, instead of a page. */
  readonly keys?: readonly string[];
  /** Selects the tasks that Next may give to the user. */
  readonly isOpen?: true;
  /** Without it, the totals of the result are empty, which saves a third of the query's time. */
  readonly needsTotals?: true;
}

type RowId = readonly [kind: string, id: string];
type ListedTask = Task<ListedPart>;

export interface FoundTasks extends Omit<TaskList, 'tasks'> {
  /** The user's own task comes first, whatever the selection. */
  readonly tasks: readonly ListedTask[];
}

const CATEGORY_RANK = `CASE category ${CATEGORIES.map((name, rank) => `WHEN '${name}' THEN ${String(rank)}`).join(' ')} END`;

/**
 * `part` has a row for each open part. `grouped` adds the name of its task: a plain request for a call joins a message or
 * another such request with the same hash and department. `task` has a row for each of these names.
 */
const withTasks = (parts: string, condition: string): string =>
  `WITH viewer (id, claimed_since) AS (VALUES (?, ?)),
  colleague AS MATERIALIZED ${LISTED},
  part (kind, id, cause, party, department, category, is_urgent, wall_ms, renewed_wall_ms, assignee, is_blocked, due)
    AS MATERIALIZED (${parts}),
  grouped AS MATERIALIZED (SELECT part.*,
      iif(category = 'callRequest' AND NOT is_urgent, COALESCE(message, party || department, cause), cause) AS task
    FROM part LEFT JOIN (SELECT party, department, MIN(cause) AS message FROM part WHERE category = 'message' GROUP BY 1, 2)
      USING (party, department)),
  task AS MATERIALIZED (SELECT task, substr(MIN(${CATEGORY_RANK} || kind), 2) AS kind, MAX(due) AS due,
      MAX(is_urgent) AS is_urgent, MIN(category = 'routine') AS is_routine, MIN(grouped.wall_ms) AS wall_ms,
      NOT MAX(is_blocked OR state IS 'taken' OR (assignee IS NOT NULL AND (assignee IN colleague OR assignee || ' ' || department IN colleague)))
        AND MAX(state IS NULL OR claim.wall_ms < renewed_wall_ms OR (state = 'returned' AND account <> viewer.id)) AS is_open
    FROM grouped CROSS JOIN viewer LEFT JOIN task_claims claim ON claim.cause = grouped.cause AND claim.wall_ms > claimed_since
    GROUP BY task),
  matching AS NOT MATERIALIZED (SELECT * FROM task WHERE ${condition})`;

const IS_OWN = `cause IN (SELECT cause FROM task_claims, viewer WHERE account = viewer.id AND state = 'taken' AND wall_ms > claimed_since)`;
/** The two FROM clauses of the selection. SQLite computes only the tables that a query uses, so the first groups nothing. */
const BY_KEYS = `part WHERE ${IS_OWN} OR kind || '.' || id IN ${LISTED}`;
const PAGE = `grouped WHERE ${IS_OWN}
  OR task IN (SELECT task FROM matching ORDER BY is_urgent DESC, is_routine, wall_ms, task LIMIT ? OFFSET ?)`;
const ROWS = `(SELECT json_group_array(kind || '.' || id) FROM selected) AS selected,
  (SELECT json_group_array(json_array(kind, id)) FROM part WHERE cause IN (SELECT cause FROM selected
    UNION ALL SELECT cause FROM part WHERE party IN (SELECT party FROM selected))) AS related`;
const TOTALS = `(SELECT COUNT(*) FROM matching) AS total, (SELECT TOTAL(due) FROM task WHERE is_open) AS open,
  (SELECT json_group_object(kind, due) FROM (SELECT kind, SUM(due) AS due FROM task GROUP BY kind)) AS counts`;

export function withKeys(source: string, parts: readonly TaskPart[]): ListedPart[] {
  return parts.map(({ kind = source, ...part }) => ({ ...part, kind, key: `${kind}.${part.id}` }));
}

/** Passes parts that have no rows in the store to the query. */
function selectLoaded({ context }: TaskReader, parts: readonly ListedPart[]): Statement {
  const rows = parts.map((part) => [
    part.kind,
    part.id,
    part.cause ?? part.key,
    partyHashes(context.dataKey, part.number)[0],
    part.department,
    part.category,
    part.isUrgent === true,
    part.wallMs,
    part.renewedWallMs ?? part.wallMs,
    part.assignee,
    part.obstacle !== undefined || part.isHeld === true,
    part.due ?? 1,
  ]);
  const columns = Array.from({ length: 12 }, (_, at) => `value ->> ${String(at)}`);
  return [`SELECT ${columns.join(', ')} FROM json_each(?)`, JSON.stringify(rows)];
}

function conditionsOf(
  { context }: TaskReader,
  { source, department, number, isOpen }: Selection,
): Statement[] {
  const hasPart = (condition: string): string => `task IN (SELECT task FROM grouped WHERE ${condition})`;
  const conditions: Statement[] = [[isOpen ? 'is_open' : 'true']];
  if (source !== undefined) conditions.push(['kind = ?', source]);
  if (department !== undefined) conditions.push([hasPart('department = ?'), department]);
  if (number !== undefined)
    conditions.push([hasPart(`party IN ${LISTED}`), JSON.stringify(partyHashes(context.dataKey, number))]);
  return conditions;
}

/**
 * Lists the colleagues whose assigned tasks the user cannot take. An assignee who has left the hospital or the department does not count.
 * @returns An account ID for a colleague in all departments, and otherwise the ID with each department, separated by a space.
 */
function listColleagues({ context, account }: TaskReader): string[] {
  return context.accounts.accounts.flatMap((colleague) => {
    const { accountId, isDisabled, roles } = colleague;
    if (accountId === account.accountId || isDisabled || !AGENT_ROLES.some((role) => roles.includes(role)))
      return [];
    const scope = callerScopeOf(colleague);
    return scope.kind === 'all'
      ? accountId
      : [...scope.ids].map((department) => `${accountId} ${department}`);
  });
}

/** @param loaded The parts of the sources that have no `select`. */
function planQuery(
  sources: TaskSources,
  reader: TaskReader,
  loaded: readonly ListedPart[],
  selection: Selection,
): Statement {
  const { context, account } = reader;
  const stored = Object.entries(sources).flatMap(([kind, { select }]): Statement[] => {
    if (select === undefined) return [];
    const [sql, ...values] = select(reader);
    return [[`SELECT ?, *, false, 1 FROM (${sql})`, kind, ...values]];
  });
  const parts = [...stored, selectLoaded(reader, loaded)];
  const conditions = conditionsOf(reader, selection);
  const { keys, limit = -1, offset = 0, needsTotals } = selection;
  const [selected, ...selectedValues]: Statement = keys
    ? [BY_KEYS, JSON.stringify(keys)]
    : [PAGE, limit, offset];
  const tables = withTasks(
    parts.map(([sql]) => sql).join(' UNION ALL '),
    conditions.map(([sql]) => sql).join(' AND '),
  );
  return [
    `${tables}, selected AS MATERIALIZED (SELECT kind, id, cause, party FROM ${selected})
      SELECT ${needsTotals ? `${ROWS}, ${TOTALS}` : ROWS}`,
    account.accountId,
    nowOf(context.clock) - CLAIM_MS,
    JSON.stringify(listColleagues(reader)),
    ...parts.flatMap(([, ...values]) => values),
    ...conditions.flatMap(([, ...values]) => values),
    ...selectedValues,
  ];
}

/**
 * Loads these rows, or without them the parts of the sources that have no `select`.
 * @param failed Receives the kind of a source that cannot be read. Such a source hides no other.
 */
async function loadParts(
  sources: TaskSources,
  reader: TaskReader,
  failed: string[],
  rows?: readonly RowId[],
): Promise<ListedPart[]> {
  const lists = Object.entries(sources).map(async ([kind, { select, list }]) => {
    const ids = (rows ?? []).flatMap(([source, id]) => (source === kind ? id : []));
    if (select === undefined ? rows !== undefined : ids.length === 0) return [];
    try {
      return withKeys(kind, await list(reader, ids));
    } catch (error) {
      reader.context.log.warn({ err: error, kind }, 'cannot read a source of the task list');
      failed.push(kind);
      return [];
    }
  });
  return (await Promise.all(lists)).flat();
}

async function mergeWithClaims(
  { context, account }: TaskReader,
  parts: readonly ListedPart[],
): Promise<readonly ListedTask[]> {
  const causes = parts.flatMap(({ cause }) => cause ?? []);
  return mergeTasks(parts, await readClaims(context, causes), {
    accountId: account.accountId,
    nowWallMs: nowOf(context.clock),
    identify: (number) => identityOfNumber(context.directory(), number),
  });
}

export async function readTasks(
  sources: TaskSources,
  reader: TaskReader,
  selection: Selection,
): Promise<FoundTasks> {
  const failed: string[] = [];
  const live = await loadParts(sources, reader, failed);
  const [row = {}] = await reader.context.store.readLatest(planQuery(sources, reader, live, selection));
  const stored = await loadParts(sources, reader, failed, JSON.parse(String(row['related'])) as RowId[]);
  const tasks = await mergeWithClaims(reader, [...stored, ...live]);
  const selected = new Set(JSON.parse(String(row['selected'])) as string[]);
  return {
    tasks: tasks.filter((task) => task.state === 'mine' || task.parts.some(({ key }) => selected.has(key))),
    total: Number(row['total'] ?? 0),
    open: Number(row['open'] ?? 0),
    counts: selection.needsTotals ? (JSON.parse(String(row['counts'])) as TaskList['counts']) : {},
    failed,
  };
}

/** Loads a task again after its reservation. @returns The user's own task, unless the work has ended meanwhile. */
export async function findOwnTask(
  sources: TaskSources,
  reader: TaskReader,
  reserved: ListedTask,
): Promise<ListedTask | undefined> {
  const rows = reserved.parts.map(({ kind, id }): RowId => [kind, id]);
  const parts = await Promise.all([loadParts(sources, reader, [], rows), loadParts(sources, reader, [])]);
  return (await mergeWithClaims(reader, parts.flat())).find(({ state }) => state === 'mine');
}
