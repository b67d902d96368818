/**
 * Reads a part of one user's task list. The store sorts, counts and pages the open rows of all sources. Only the selected rows,
 * and those that may merge with them, are then loaded, decrypted and passed to `mergeTasks`, which has the last word.
 */
import { nowOf } from '#cluster/base/clock.js';
import { partyHashes } from '#cluster/store/cdr/call-numbers.js';
import type { Statement } from '#cluster/store/store-port.js';
import { LISTED } from '#cluster/store/store.js';
import { identityOfNumber } from '../../base/model/directory-lookups.js';
import { AGENT_ROLES } from '../../base/model/roles.js';
import { readClaims } from './claims.js';
import { CATEGORIES, CLAIM_MS, mergeTasks, type Task } from './model/merge-tasks.js';
import type { TaskFilter, TaskList } from './schemas.js';
import type { ListedPart, TaskPart, TaskReader, TaskSources } from './task-source.js';

export interface Selection extends TaskFilter {
  /** Selects the tasks that have a part with one of these keys. */
  readonly keys?: readonly string[];
  /** Selects the tasks that Next may give to the user. */
  readonly isOpen?: true;
}

export interface FoundTasks extends Omit<TaskList, 'tasks'> {
  /** The user's own task comes first, whatever the selection. */
  readonly tasks: readonly Task<ListedPart>[];
}

const CATEGORY_RANK = `CASE category ${CATEGORIES.map((name, rank) => `WHEN '${name}' THEN ${String(rank)}`).join(' ')} END`;

/**
 * `part` has a row for each open part. `grouped` adds the name of its task: a plain request for a call joins a message or
 * another such request with the same hash and department. `task` has a row for each of these names.
 */
const selectTasks = (parts: string, condition: string) =>
  `WITH viewer (id, claimed_since) AS (VALUES (?, ?)),
  part (kind, id, cause, party, department, category, is_urgent, wall_ms, renewed_wall_ms, assignee, is_blocked, due)
    AS MATERIALIZED (${parts}),
  grouped AS MATERIALIZED (SELECT part.*,
      iif(category = 'callRequest' AND NOT is_urgent, COALESCE(message, party || department, cause), cause) AS task
    FROM part LEFT JOIN (SELECT party, department, MIN(cause) AS message FROM part WHERE category = 'message' GROUP BY 1, 2)
      USING (party, department)),
  task AS MATERIALIZED (SELECT task, substr(MIN(${CATEGORY_RANK} || kind), 2) AS kind, MAX(due) AS due,
      MAX(is_urgent) AS is_urgent, MIN(category = 'routine') AS is_routine, MIN(grouped.wall_ms) AS wall_ms,
      MAX(state IS 'taken' AND account = viewer.id) AS is_mine,
      NOT MAX(is_blocked OR state IS 'taken' OR IFNULL(assignee IN ${LISTED}, 0))
        AND MAX(state IS NULL OR claim.wall_ms < renewed_wall_ms OR (state = 'returned' AND account <> viewer.id)) AS is_open
    FROM grouped CROSS JOIN viewer LEFT JOIN task_claims claim ON claim.cause = grouped.cause AND claim.wall_ms > claimed_since
    GROUP BY task),
  matching AS MATERIALIZED (SELECT * FROM task WHERE ${condition}),
  selected AS MATERIALIZED (SELECT kind, id, cause, party FROM grouped WHERE task IN (SELECT task FROM task WHERE is_mine
    UNION ALL SELECT * FROM (SELECT task FROM matching ORDER BY is_mine DESC, is_urgent DESC, is_routine, wall_ms, task LIMIT ? OFFSET ?)))
  SELECT (SELECT COUNT(*) FROM matching) AS total, (SELECT TOTAL(due) FROM task WHERE is_open) AS open,
    (SELECT json_group_object(kind, due) FROM (SELECT kind, SUM(due) AS due FROM task GROUP BY kind)) AS counts,
    (SELECT json_group_array(kind || '.' || id) FROM selected) AS selected,
    (SELECT json_group_array(json_array(kind, id)) FROM part WHERE cause IN (SELECT cause FROM selected
      UNION ALL SELECT cause FROM part WHERE party IN (SELECT party FROM selected))) AS related`;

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
  { keys, source, department, number, isOpen }: Selection,
): Statement[] {
  const hasPart = (condition: string): string => `task IN (SELECT task FROM grouped WHERE ${condition})`;
  const conditions: Statement[] = [[isOpen ? 'is_open' : 'true']];
  if (source !== undefined) conditions.push(['kind = ?', source]);
  if (department !== undefined) conditions.push([hasPart('department = ?'), department]);
  if (keys !== undefined) conditions.push([hasPart(`kind || '.' || id IN ${LISTED}`), JSON.stringify(keys)]);
  if (number !== undefined)
    conditions.push([hasPart(`party IN ${LISTED}`), JSON.stringify(partyHashes(context.dataKey, number))]);
  return conditions;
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
  // An assignment to someone who has left, or who takes no calls, keeps the task from no one.
  const colleagues = context.accounts.accounts.flatMap(({ accountId, isDisabled, roles }) =>
    accountId !== account.accountId && !isDisabled && AGENT_ROLES.some((role) => roles.includes(role))
      ? accountId
      : [],
  );
  return [
    selectTasks(parts.map(([sql]) => sql).join(' UNION ALL '), conditions.map(([sql]) => sql).join(' AND ')),
    account.accountId,
    nowOf(context.clock) - CLAIM_MS,
    ...parts.flatMap(([, ...values]) => values),
    JSON.stringify(colleagues),
    ...conditions.flatMap(([, ...values]) => values),
    selection.limit ?? -1,
    selection.offset ?? 0,
  ];
}

/** A source that fails is named in `failed`, and hides no other. */
export async function readTasks(
  sources: TaskSources,
  reader: TaskReader,
  selection: Selection,
): Promise<FoundTasks> {
  const { context, account } = reader;
  const failed: string[] = [];
  const load = async (kind: string, ids: readonly string[]): Promise<ListedPart[]> => {
    try {
      return withKeys(kind, (await sources[kind]?.list(reader, ids)) ?? []);
    } catch (error) {
      context.log.warn({ err: error, kind }, 'cannot read a source of the task list');
      failed.push(kind);
      return [];
    }
  };
  const { stored = [], live = [] } = Object.groupBy(Object.keys(sources), (kind) =>
    sources[kind]?.select ? 'stored' : 'live',
  );
  const liveParts = (await Promise.all(live.map((kind) => load(kind, [])))).flat();
  const [row = {}] = await context.store.readLatest(planQuery(sources, reader, liveParts, selection));
  const related = JSON.parse(String(row['related'])) as [kind: string, id: string][];
  const storedParts = await Promise.all(
    stored.map(async (kind) => {
      const ids = related.flatMap(([source, id]) => (source === kind ? id : []));
      return ids.length === 0 ? [] : load(kind, ids);
    }),
  );
  const parts = [...storedParts.flat(), ...liveParts];
  const tasks = mergeTasks(
    parts,
    await readClaims(
      context,
      parts.flatMap(({ cause }) => cause ?? []),
    ),
    {
      accountId: account.accountId,
      nowWallMs: nowOf(context.clock),
      identify: (number) => identityOfNumber(context.directory(), number),
    },
  );
  const selected = new Set(JSON.parse(String(row['selected'])) as string[]);
  return {
    tasks: tasks.filter((task) => task.state === 'mine' || task.parts.some(({ key }) => selected.has(key))),
    total: Number(row['total']),
    open: Number(row['open']),
    counts: JSON.parse(String(row['counts'])) as TaskList['counts'],
    failed,
  };
}
