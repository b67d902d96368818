/** The attempts to call a task's patient: what agents have dialled and recorded on the task, and the calls in the CDRs. */
import { nowOf } from '#cluster/base/clock.js';
import { MINUTE_MS } from '#cluster/base/durations.js';
import { decryptParty, partyHashes } from '#cluster/store/cdr/call-numbers.js';
import { LISTED } from '#cluster/store/store.js';
import type { ServiceContext } from '../../base/context.js';
import { isSameNumber } from '../../base/model/directory-lookups.js';
import type { Task } from './model/merge-tasks.js';
import type { Attempt } from './schemas.js';
import type { ListedPart, TaskReader } from './task-source.js';

declare module '#cluster/store/table-rows.js' {
  interface ColumnValues {
    'task_events.result': Attempt['result'];
  }
}

const EVENTS = `SELECT * FROM task_events WHERE subject IN ${LISTED} ORDER BY wall_ms, rowid` as const;
/** The parameter lists each task's index, the hash of its number, and its start. */
const CALLS = `SELECT task.value ->> 0 AS task /* number */, opened_wall_ms, answered_wall_ms, agent, department, dialled
  FROM json_each(?) task CROSS JOIN calls ON party_hash = task.value ->> 1 AND opened_wall_ms >= task.value ->> 2
  WHERE direction = 'outbound' AND agent IS NOT NULL AND ended_wall_ms IS NOT NULL`;

const subjectOf = ({ cause, key }: ListedPart): string => cause ?? key;

/** Never rejects, because the call or the result has already taken effect. */
export async function addAttempt(
  { context, account }: TaskReader,
  { parts: [first] }: Task<ListedPart>,
  result: Attempt['result'],
): Promise<void> {
  const sql = 'INSERT INTO task_events VALUES (?, ?, ?, ?, ?) ON CONFLICT DO NOTHING';
  await context.store
    .write([[sql, context.nextId(), subjectOf(first), nowOf(context.clock), account.accountId, result]])
    .catch((error: unknown) => {
      context.log.warn({ err: error }, "cannot add an attempt to a task's history");
    });
}

/** @returns The attempts of each task, oldest first. */
export async function readAttempts(
  context: ServiceContext,
  tasks: readonly Task<ListedPart>[],
): Promise<Attempt[][]> {
  const { store, dataKey, accounts } = context;
  const directory = context.directory();
  const numbers = tasks.flatMap(({ called, wallMs }, at) =>
    partyHashes(dataKey, called.number).map((hash) => [at, hash, wallMs]),
  );
  const [events, calls] = await Promise.all([
    store.readLatest([EVENTS, JSON.stringify(tasks.flatMap(({ parts }) => parts.map(subjectOf)))]),
    store.readLatest([CALLS, JSON.stringify(numbers)]),
  ]);
  const callsByTask = Map.groupBy(calls, ({ task }) => task);
  return tasks.map(({ parts, called }, at) => {
    const placed = (callsByTask.get(at) ?? []).flatMap((call): Attempt[] => {
      const agent = directory.agents.find(({ id }) => id === call.agent);
      // That another department has called the patient is not this department's business.
      const departments = call.department === null ? (agent?.departments ?? []) : [call.department];
      if (departments.length > 0 && !departments.includes(called.department ?? '')) return [];
      if (!isSameNumber(directory, called.number, decryptParty(dataKey, 'outbound', call.dialled))) return [];
      const result = call.answered_wall_ms === null ? 'callUnanswered' : 'callAnswered';
      return [{ wallMs: call.opened_wall_ms, by: agent?.name ?? call.agent ?? '', result }];
    });
    const hasCdr = (wallMs: number): boolean =>
      placed.some((call) => Math.abs(call.wallMs - wallMs) < MINUTE_MS);
    const recorded = events
      .filter(({ subject }) => parts.some((part) => subjectOf(part) === subject))
      .filter(({ result, wall_ms }) => result !== 'dialled' || !hasCdr(wall_ms))
      .map(({ wall_ms: wallMs, account, result }) => ({ wallMs, by: accounts.nameOf(account), result }));
    return [...placed, ...recorded].sort((a, b) => a.wallMs - b.wallMs);
  });
}
