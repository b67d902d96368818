/** Merges the open work of all sources into tasks, and decides who may take which (docs/developer/tasks.md). Pure. */
import { MINUTE_MS } from '#cluster/base/durations.js';

/** How long a task stays reserved, and how long Next passes over one that was given back. */
export const CLAIM_MS = 30 * MINUTE_MS;

/**
 * A task's parts are in this order.
 * - `message`: a caller has said something that an agent must hear.
 * - `request`: other work for which a patient waits, such as a ticket.
 * - `callRequest`: a caller only waits for a call, so any call from the department serves it.
 * - `routine`: the hospital wants to call.
 */
export const CATEGORIES = ['message', 'request', 'callRequest', 'routine'] as const;

/** What merging needs to know of one piece of open work. */
export interface Part {
  /**
   * Names the cause, such as the call in which a message was left. Parts with one cause are one task, and a claim names them.
   * A part without a cause is a task of its own, which only its source reserves.
   */
  readonly cause?: string;
  /** Whether the source has reserved the part for the user. */
  readonly isHeld?: boolean;
  /** When the patient began to wait. */
  readonly wallMs: number;
  /** When the patient last asked again. */
  readonly renewedWallMs?: number;
  readonly department?: string | undefined;
  /** Empty if unknown. */
  readonly number: string;
  readonly category: (typeof CATEGORIES)[number];
  readonly isUrgent?: boolean;
  /** The only account that may take it. */
  readonly assignee?: string | undefined;
  /** Why it cannot be taken now: its caller is on the line or being called, or it is outside the contact hours. */
  readonly obstacle?: 'busy' | 'quiet' | undefined;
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
  /** Whether a colleague or an automatic callback is calling the number, for any task. Next then passes over it. */
  readonly isNumberInUse?: boolean;
}

export interface Viewer {
  readonly accountId: string;
  readonly nowWallMs: number;
  /** Returns a text that is equal for all forms of a number. */
  readonly identify: (number: string) => string;
}

const isUrgent = (parts: readonly Part[]): boolean => parts.some((part) => part.isUrgent === true);
const findAssignee = (parts: readonly Part[]): string | undefined =>
  parts.find(({ assignee }) => assignee !== undefined)?.assignee;

/** An agent may have corrected the number in a message's ticket, for example to the one that the caller has named. */
function calledOf<P extends Part>(parts: readonly [P, ...P[]]): P {
  const known = parts.filter(({ number }) => number !== '');
  return known.find(({ category }) => category === 'request') ?? known[0] ?? parts[0];
}

function stateOf(
  parts: readonly Part[],
  claims: ReadonlyMap<string, Claim>,
  accountId: string,
): Pick<Task<Part>, 'state' | 'by'> {
  const holder = findHolder(parts, claims);
  if (holder === accountId || parts.some(({ isHeld }) => isHeld === true))
    return { state: 'mine', by: accountId };
  if (holder !== undefined) return { state: 'taken', by: holder };
  const by = findAssignee(parts);
  if (by !== undefined && by !== accountId) return { state: 'assigned', by };
  // A caller who has called again since the attempt is waiting again.
  const isLater = parts.every(({ cause = '', wallMs, renewedWallMs = wallMs }) => {
    const claim = claims.get(cause);
    return (
      claim !== undefined &&
      claim.wallMs >= renewedWallMs &&
      (claim.state === 'noAnswer' || claim.account === accountId)
    );
  });
  const obstacle = parts.find((part) => part.obstacle !== undefined)?.obstacle;
  return { state: obstacle ?? (isLater ? 'later' : 'open'), by };
}

function findHolder(parts: readonly Part[], claims: ReadonlyMap<string, Claim>): string | undefined {
  return parts.map(({ cause = '' }) => claims.get(cause)).find((claim) => claim?.state === 'taken')?.account;
}

/**
 * Puts every part in exactly one group. A number does not identify a patient, so across causes only call requests are merged:
 * they join the oldest message or call request of their number and department. Emergencies and a colleague's work stay apart.
 */
function groupParts<P extends Part>(
  all: readonly P[],
  claims: ReadonlyMap<string, Claim>,
  identify: Viewer['identify'],
): [P, ...P[]][] {
  const sorted = all.toSorted(
    (a, b) => CATEGORIES.indexOf(a.category) - CATEGORIES.indexOf(b.category) || a.wallMs - b.wallMs,
  );
  const groups: [P, ...P[]][] = [];
  const byCaller = new Map<string, P[]>();
  for (const members of Map.groupBy(sorted, (part) => part.cause ?? part).values()) {
    const parts = [...members] as [P, ...P[]];
    const [{ category, department }] = parts;
    const { number } = calledOf(parts);
    const mayMerge = number !== '' && !isUrgent(parts) && findAssignee(parts) === undefined;
    const caller = JSON.stringify([department, identify(number)]);
    const earlier = byCaller.get(caller);
    const holders = new Set([findHolder(parts, claims), findHolder(earlier ?? [], claims)]);
    holders.delete(undefined);
    if (mayMerge && category === 'callRequest' && earlier !== undefined && holders.size < 2) {
      earlier.push(...parts);
      continue;
    }
    groups.push(parts);
    if (mayMerge && earlier === undefined && (category === 'message' || category === 'callRequest'))
      byCaller.set(caller, parts);
  }
  return groups;
}

function rankOf(task: Task<Part>): number {
  if (task.state === 'mine') return 0;
  if (task.isUrgent) return 1;
  return task.parts[0].category === 'routine' ? 3 : 2;
}

/** @returns The user's own task first, then the urgent ones, those for which a patient waits, and the rest; each oldest first. */
export function mergeTasks<P extends Part>(
  all: readonly P[],
  stored: readonly Claim[],
  { accountId, nowWallMs, identify }: Viewer,
): readonly Task<P>[] {
  const claims = new Map(
    stored.filter(({ wallMs }) => wallMs + CLAIM_MS > nowWallMs).map((claim) => [claim.cause, claim]),
  );
  const tasks = groupParts(all, claims, identify).map((parts) => ({
    parts,
    called: calledOf(parts),
    wallMs: Math.min(...parts.map(({ wallMs }) => wallMs)),
    isUrgent: isUrgent(parts),
    ...stateOf(parts, claims, accountId),
  }));
  const numbersInUse = new Set(
    tasks
      .filter(({ state, called }) => (state === 'taken' || state === 'busy') && called.number !== '')
      .map(({ called }) => identify(called.number)),
  );
  return tasks
    .map((task) => ({ ...task, isNumberInUse: numbersInUse.has(identify(task.called.number)) }))
    .sort((a, b) => rankOf(a) - rankOf(b) || a.wallMs - b.wallMs);
}

/** Whether Next may give the task to the user. */
export function mayOffer({ state, isNumberInUse }: Task<Part>): boolean {
  return state === 'open' && isNumberInUse !== true;
}

/** Whether the user may work on the task now. */
export function mayTake({ state }: Pick<Task<Part>, 'state'>): boolean {
  return state === 'mine' || state === 'open' || state === 'later';
}

/** Whether the task may be dismissed with others, without being opened. A message or an emergency needs its own decision. */
export function mayDismiss(task: Task<Part>): boolean {
  return mayTake(task) && !task.isUrgent && task.parts.every(({ category }) => category === 'callRequest');
}
