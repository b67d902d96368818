/** Merges the open work of all sources into tasks, and decides who may take which (docs/developer/tasks.md). Pure. */
import { MINUTE_MS } from '#cluster/base/durations.js';

/** How long a task stays reserved, and how long Next passes over one that was given back. */
export const CLAIM_MS = 30 * MINUTE_MS;

/** What merging needs to know of one piece of open work. */
export interface Part {
  /** Names the cause, such as the call in which a message was left. Parts with one cause are one task. */
  readonly cause: string;
  readonly wallMs: number;
  readonly department?: string | undefined;
  /** Empty if unknown. */
  readonly number: string;
  /**
   * - `message`: a caller has said something that an agent must hear.
   * - `ring`: a caller only waits for a call, so any call from the department serves it.
   * - `request`: other work for which a patient waits.
   * - `routine`: the hospital wants to call.
   */
  readonly nature: 'message' | 'ring' | 'request' | 'routine';
  readonly isUrgent?: boolean;
  /** The only account that may take it. */
  readonly assignee?: string | undefined;
  /** Why it cannot be taken now: its caller is on the line or being called, or it is outside the contact hours. */
  readonly obstacle?: 'busy' | 'quiet' | undefined;
  /** For a call list, which reserves its patients itself: the list, or the patient whom the user has taken from it. */
  readonly callList?: 'list' | 'patient';
}

/** The last thing that an agent did with a cause. */
export interface Claim {
  readonly cause: string;
  readonly account: string;
  readonly state: 'taken' | 'noAnswer' | 'returned';
  readonly wallMs: number;
}

export const TASK_STATES = ['mine', 'open', 'later', 'quiet', 'busy', 'taken', 'assigned'] as const;

export interface Task<P extends Part> {
  /** The first one gives the task its ID and its results. */
  readonly parts: readonly [P, ...P[]];
  /** The part whose number is dialled. */
  readonly called: P;
  readonly wallMs: number;
  readonly isUrgent: boolean;
  /** `later` can be taken by hand, but Next passes over it. */
  readonly state: (typeof TASK_STATES)[number];
  /** The account that has taken it, or to which it is assigned. */
  readonly by: string | undefined;
}

export interface Viewer {
  readonly accountId: string;
  readonly nowWallMs: number;
  /** Returns a text that is equal for all forms of a number. */
  readonly identify: (number: string) => string;
}

const NATURES: readonly Part['nature'][] = ['message', 'request', 'ring', 'routine'];

const isUrgent = (parts: readonly Part[]): boolean => parts.some((part) => part.isUrgent === true);
const findAssignee = (parts: readonly Part[]): string | undefined =>
  parts.find(({ assignee }) => assignee !== undefined)?.assignee;

/** An agent may have corrected the number in a message's ticket, for example to the one that the caller has named. */
function calledOf<P extends Part>(parts: readonly [P, ...P[]]): P {
  const known = parts.filter(({ number }) => number !== '');
  return known.find(({ nature }) => nature === 'request') ?? known[0] ?? parts[0];
}

function stateOf(
  parts: readonly Part[],
  claims: ReadonlyMap<string, Claim>,
  accountId: string,
): Pick<Task<Part>, 'state' | 'by'> {
  const holder = findHolder(parts, claims);
  if (holder === accountId || parts.some(({ callList }) => callList === 'patient'))
    return { state: 'mine', by: accountId };
  if (holder !== undefined) return { state: 'taken', by: holder };
  const by = findAssignee(parts);
  if (by !== undefined && by !== accountId) return { state: 'assigned', by };
  // A caller who has called again since the attempt is waiting again.
  const isLater = parts.every(({ cause, wallMs }) => {
    const claim = claims.get(cause);
    return (
      claim !== undefined &&
      claim.wallMs >= wallMs &&
      (claim.state === 'noAnswer' || claim.account === accountId)
    );
  });
  const obstacle = parts.find((part) => part.obstacle !== undefined)?.obstacle;
  return { state: obstacle ?? (isLater ? 'later' : 'open'), by };
}

function findHolder(parts: readonly Part[], claims: ReadonlyMap<string, Claim>): string | undefined {
  return parts.map(({ cause }) => claims.get(cause)).find((claim) => claim?.state === 'taken')?.account;
}

/**
 * Every part is in exactly one task. A number does not identify a patient, so across causes only rings are merged: they join
 * the oldest message or ring of their number and department. Emergencies and a colleague's work stay apart.
 * @returns The user's own task first, then the urgent ones, those for which a patient waits, and the rest; each oldest first.
 */
export function mergeTasks<P extends Part>(
  all: readonly P[],
  stored: readonly Claim[],
  { accountId, nowWallMs, identify }: Viewer,
): readonly Task<P>[] {
  const claims = new Map(
    stored.filter(({ wallMs }) => wallMs + CLAIM_MS > nowWallMs).map((claim) => [claim.cause, claim]),
  );
  const sorted = all.toSorted(
    (a, b) => NATURES.indexOf(a.nature) - NATURES.indexOf(b.nature) || a.wallMs - b.wallMs,
  );
  const groups: [P, ...P[]][] = [];
  const byCaller = new Map<string, P[]>();
  for (const members of Map.groupBy(sorted, ({ cause }) => cause).values()) {
    const parts = [...members] as [P, ...P[]];
    const [{ nature, department }] = parts;
    const { number } = calledOf(parts);
    const isOrdinary = number !== '' && !isUrgent(parts) && findAssignee(parts) === undefined;
    const caller = JSON.stringify([department, identify(number)]);
    const host = byCaller.get(caller);
    const holders = new Set([findHolder(parts, claims), findHolder(host ?? [], claims)]);
    holders.delete(undefined);
    if (isOrdinary && nature === 'ring' && host !== undefined && holders.size < 2) {
      host.push(...parts);
      continue;
    }
    groups.push(parts);
    if (isOrdinary && host === undefined && (nature === 'message' || nature === 'ring'))
      byCaller.set(caller, parts);
  }
  const rankOf = ({ state, isUrgent: urgent, parts }: Task<P>): number =>
    [state === 'mine', urgent, parts[0].nature !== 'routine', true].indexOf(true);
  return groups
    .map((parts) => ({
      parts,
      called: calledOf(parts),
      wallMs: Math.min(...parts.map(({ wallMs }) => wallMs)),
      isUrgent: isUrgent(parts),
      ...stateOf(parts, claims, accountId),
    }))
    .sort((a, b) => rankOf(a) - rankOf(b) || a.wallMs - b.wallMs);
}

/** Lists what Next may give out, best first. It leaves out a number that a colleague or a callback is calling for another task. */
export function listNext<P extends Part>(
  tasks: readonly Task<P>[],
  identify: Viewer['identify'],
): readonly Task<P>[] {
  const engaged = new Set(
    tasks
      .filter(({ state, called }) => (state === 'taken' || state === 'busy') && called.number !== '')
      .map(({ called }) => identify(called.number)),
  );
  return tasks.filter(({ state, called }) => state === 'open' && !engaged.has(identify(called.number)));
}

/** Whether the user may work on the task now. */
export function mayTake({ state }: Pick<Task<Part>, 'state'>): boolean {
  return state === 'mine' || state === 'open' || state === 'later';
}

/** Whether the task may be dismissed with others, without being opened. A message or an emergency needs its own decision. */
export function mayDismiss(task: Task<Part>): boolean {
  return mayTake(task) && !task.isUrgent && task.parts.every(({ nature }) => nature === 'ring');
}
