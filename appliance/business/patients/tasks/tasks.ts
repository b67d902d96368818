/** What one user does with the task list: list, take, call and record a result. */
import { badField } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { mayBeElection } from '#cluster/store/retry-during-election.js';
import { numberFor } from '../../base/model/actor.js';
import { isSameNumber } from '../../base/model/directory-lookups.js';
import type { DialReason } from '../access/index.js';
import { claimFirst, dropClaims } from './claims.js';
import { taskErrors } from './errors.js';
import { addAttempt, readAttempts } from './history.js';
import { CLAIM_MS, mayDismiss, mayOffer, mayTake, type Task } from './model/merge-tasks.js';
import { findOwnTask, readTasks, withKeys, type Selection } from './read-tasks.js';
import type { TaskFilter, TaskList, TaskView } from './schemas.js';
import type { ListedPart, Report, TaskReader, TaskSources } from './task-source.js';

type ListedTask = Task<ListedPart>;

/** Next reads this many tasks at a time, so that agents who press it at once each get one. */
const CANDIDATES = 40;
/** Bounds one request if colleagues or automatic callbacks keep taking its candidates. */
const TAKE_ATTEMPTS = 20;

const causesOf = ({ parts }: ListedTask): string[] => parts.flatMap(({ cause }) => cause ?? []);

/** Reserves the task's parts in their sources. @returns false if one is no longer available. */
async function reserveParts({ parts }: ListedTask): Promise<boolean> {
  for (const { reserve } of parts) if ((await reserve?.(CLAIM_MS)) === false) return false;
  return true;
}

/** @throws TASK_GONE, TASK_TAKEN */
function getTakeable(tasks: readonly ListedTask[], id: string): ListedTask {
  const task = tasks.find(({ parts }) => parts.some(({ key }) => key === id));
  if (task === undefined) throw taskErrors.TASK_GONE();
  if (!mayTake(task)) throw taskErrors.TASK_TAKEN();
  return task;
}

export class Tasks {
  readonly #sources: TaskSources;
  readonly #reader: TaskReader;

  constructor(sources: TaskSources, reader: TaskReader) {
    this.#sources = sources;
    this.#reader = reader;
  }

  async list(filter: TaskFilter): Promise<TaskList> {
    const { number } = filter;
    const { tasks, ...totals } = await readTasks(this.#sources, this.#reader, {
      ...filter,
      needsTotals: true,
    });
    // Different numbers can have the same hash.
    const matches = ({ state, parts }: ListedTask): boolean =>
      number === undefined ||
      state === 'mine' ||
      parts.some((part) => isSameNumber(this.#reader.context.directory(), number, part.number));
    return { ...totals, tasks: await this.#viewsOf(tasks.filter(matches)) };
  }

  async listDone(): Promise<TaskList> {
    const lists = await Promise.all(
      Object.entries(this.#sources).map(async ([kind, { listDone }]) =>
        withKeys(kind, (await listDone?.(this.#reader)) ?? []),
      ),
    );
    const tasks = lists.flat().map((part): ListedTask => {
      return {
        parts: [part],
        called: part,
        wallMs: part.wallMs,
        isUrgent: false,
        state: 'taken',
        by: part.assignee,
      };
    });
    return {
      tasks: await this.#viewsOf(tasks, 'done'),
      total: tasks.length,
      open: 0,
      counts: {},
      failed: [],
    };
  }

  /**
   * Reserves the task with this ID, or else the next one, of one source or of any. A user who has a task gets that again.
   * @returns null if there is nothing to take. Without a quorum, the task is `unreserved`.
   * @throws TASK_GONE, TASK_TAKEN
   */
  async takeTask({
    id,
    source,
  }: {
    readonly id?: string;
    readonly source?: string;
  }): Promise<TaskView | null> {
    const { context, account } = this.#reader;
    const answer = async (task: ListedTask, state?: 'unreserved') =>
      (await this.#viewsOf([task], state))[0] ?? null;
    const next = { isOpen: true, limit: CANDIDATES, ...(source && { source }) } as const;
    const tried = new Set<string>();
    for (let attempt = 0; attempt < TAKE_ATTEMPTS; attempt += 1) {
      const tasks = await this.#read(id === undefined ? next : { keys: [id] });
      const [held] = tasks;
      // Without a quorum the user cannot finish that task, so it must not keep them from naming another.
      if (held?.state === 'mine' && (id === undefined || (await this.#claim([held])) !== 'noQuorum'))
        return answer(held);
      const offered = id === undefined ? tasks.filter(mayOffer) : [getTakeable(tasks, id)];
      const candidates = offered.filter(({ parts }) => !tried.has(parts[0].key));
      if (candidates[0] === undefined) break;
      const task = await this.#claim(candidates);
      if (task === 'noQuorum') return answer(candidates[0], 'unreserved');
      if (task === undefined) continue;
      tried.add(task.parts[0].key);
      if (!(await this.#reserveClaimed(task))) continue;
      // A colleague may have taken and finished the task since the list was read.
      const own = await findOwnTask(this.#sources, this.#reader, task);
      if (own !== undefined) {
        context.audit(account.accountId, 'taskTaken', own.parts[0].key, 'done', {});
        return answer(own);
      }
      await dropClaims(this.#reader, causesOf(task));
    }
    return null;
  }

  /**
   * Renews the reservation, or takes the task, and has its number dialled. Without a quorum it is dialled all the same, because
   * two calls to a waiting patient are better than none.
   * @throws TASK_GONE, TASK_TAKEN
   */
  async call(
    id: string,
    dial: (number: string, reason: DialReason, department?: string) => Promise<{ readonly outcome: string }>,
  ): Promise<{ readonly outcome: string; readonly isReserved: boolean }> {
    const task = getTakeable(await this.#read({ keys: [id] }), id);
    const { called, parts } = task;
    if (called.dial === undefined || called.number === '')
      throw badField('id', 'the task has no number that can be called', requestHints.idFromList.en);
    const claimed = await this.#claim([task]);
    const isReserved = claimed !== 'noQuorum';
    if (claimed === undefined || !(await (isReserved ? this.#reserveClaimed(task) : reserveParts(task))))
      throw taskErrors.TASK_TAKEN();
    const { number, reason } = await called.dial();
    const { outcome } = await dial(number, reason, called.department);
    if (outcome === 'done' && isReserved) {
      await addAttempt(this.#reader, task, 'dialled');
      for (const { onDialled } of parts) await onDialled?.();
    }
    return { outcome, isReserved };
  }

  /**
   * Records a result. `handled` finishes the parts that the user has seen. One that has arrived since stays open.
   * @returns Whether the result has gone to a supervisor, because no call was answered.
   * @throws TASK_GONE, TASK_TAKEN
   */
  async finish(id: string, report: Report, seen: readonly string[] = [id]): Promise<boolean> {
    const { context, account } = this.#reader;
    const { result } = report;
    const task = getTakeable(await this.#read({ keys: [id] }), id);
    const causes = causesOf(task);
    if (!task.parts[0].results.includes(result))
      throw badField('result', 'is not a result of this task', requestHints.result.en);
    if (
      task.state !== 'mine' &&
      ((await claimFirst(this.#reader, [causes], 'taken')) < 0 || !(await this.#reserveClaimed(task)))
    )
      throw taskErrors.TASK_TAKEN();
    let isUnproven = false;
    for (const { record } of task.parts) if ((await record?.(report))?.isUnproven === true) isUnproven = true;
    if (result === 'handled') {
      for (const { key, finish } of task.parts) if (seen.includes(key)) await finish?.();
      await dropClaims(this.#reader, causes);
    } else if (causes.length > 0) {
      const isReturned = result === 'release';
      await claimFirst(this.#reader, [causes], isReturned ? 'returned' : 'noAnswer');
      // After an attempt, an automatic callback waits as long as Next does.
      for (const { reserve } of task.parts) await reserve?.(isReturned ? 0 : CLAIM_MS);
      context.audit(
        account.accountId,
        'taskReturned',
        id,
        'done',
        isReturned ? {} : { campaignResult: result },
      );
    }
    if (result !== 'release') await addAttempt(this.#reader, task, result);
    return isUnproven;
  }

  /** Finishes the tasks that `mayDismiss` allows and of which every part is named. The others stay. */
  async dismiss(keys: readonly string[]): Promise<void> {
    const named = new Set(keys);
    for (const task of await this.#read({ keys })) {
      if (!mayDismiss(task) || !task.parts.every(({ key }) => named.has(key))) continue;
      for (const { finish } of task.parts) await finish?.();
    }
  }

  async #read(selection: Selection): Promise<readonly ListedTask[]> {
    return (await readTasks(this.#sources, this.#reader, selection)).tasks;
  }

  /** Claims the first of the tasks that no colleague has taken. */
  async #claim(tasks: readonly ListedTask[]): Promise<ListedTask | 'noQuorum' | undefined> {
    try {
      return tasks[await claimFirst(this.#reader, tasks.map(causesOf), 'taken')];
    } catch (error) {
      if (mayBeElection(error)) return 'noQuorum';
      throw error;
    }
  }

  /** Like `reserveParts`, and gives up the claim unless that succeeds. */
  async #reserveClaimed(task: ListedTask): Promise<boolean> {
    let isReserved = false;
    try {
      isReserved = await reserveParts(task);
      return isReserved;
    } finally {
      if (!isReserved) await dropClaims(this.#reader, causesOf(task));
    }
  }

  async #viewsOf(tasks: readonly ListedTask[], state?: TaskView['state']): Promise<TaskView[]> {
    const { context, account } = this.#reader;
    const attempts = await readAttempts(context, tasks);
    return tasks.map((task, at) => {
      const { parts, called, wallMs, isUrgent, by } = task;
      const [{ key: id, department, due, name, script, doNotCallReason, results }] = parts;
      return {
        id,
        wallMs,
        number: called.shownNumber ?? numberFor(account, called.number),
        isUrgent,
        state: state ?? task.state,
        by: by === undefined ? '' : context.accounts.nameOf(by),
        ...(department !== undefined && { department }),
        ...(due !== undefined && { due }),
        ...(name !== undefined && { name }),
        ...(script !== undefined && { script }),
        ...(doNotCallReason !== undefined && { bar: doNotCallReason }),
        mayCall: called.dial !== undefined && called.number !== '',
        mayDismiss: mayDismiss(task),
        results: [...results],
        history: attempts[at] ?? [],
        parts: parts.map(({ key, kind, id: partId, callId, facts }) => ({
          key,
          kind,
          id: partId,
          facts,
          ...(callId !== undefined && { callId }),
        })),
      };
    });
  }
}
