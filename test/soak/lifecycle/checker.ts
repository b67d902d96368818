/**
 * The invariants of the lifecycle soak test. They are decided from what the clients saw and from what each rqlited
 * answered, never from the product's own agreement check. All times are on the test's monotonic clock. Pure.
 */

/** A machine's store has committed a log entry as the leader, at some moment between the two times. */
export interface Commit {
  readonly machine: string;
  /** The Raft ID and the term. */
  readonly leadership: string;
  /** The machine's services were forbidden to write. */
  readonly isFenced: boolean;
  readonly startMs: number;
  readonly endMs: number;
}

export interface AcknowledgedRow {
  readonly id: string;
  readonly sentMs: number;
  readonly acknowledgedMs: number;
}

/** The primary site lost power between the two times. */
export interface SiteLoss {
  readonly startMs: number;
  readonly endMs: number;
  /** As the promotion's report states it. */
  readonly rpoMs: number;
}

export interface Replica {
  readonly machine: string;
  readonly ids: ReadonlySet<string>;
}

export interface EmergencyCall {
  readonly dialledMs: number;
  /** When a phone rang, or the caller gave up. */
  readonly endMs: number;
  /** The final SIP response, or 0. */
  readonly status: number;
  readonly hasRung: boolean;
  /** It rang only the external emergency number. */
  readonly isExternal: boolean;
}

/** A call that was dialled during a replacement or a removal, by a carrier that tries each address once. */
export interface SeamlessCall {
  /** The final SIP response, or 0. */
  readonly status: number;
  /** From dialling until the ringback or the answer. */
  readonly silenceMs: number;
  /** The site ended it before the phone or the caller did. */
  readonly isDropped: boolean;
}

/**
 * In one Raft group, a leader that has been succeeded never commits again in its old term. Another machine's commit
 * between two commits of one term therefore belongs to a second store.
 */
export function listSecondStores(commits: readonly Commit[]): readonly string[] {
  const open = commits.filter(({ isFenced }) => !isFenced).toSorted((a, b) => a.startMs - b.startMs);
  const nameOf = ({ machine, leadership }: Commit): string => `${machine} (${leadership})`;
  const terms = new Map<string, { readonly fromMs: number; readonly toMs: number }>();
  for (const commit of open)
    terms.set(nameOf(commit), {
      fromMs: terms.get(nameOf(commit))?.fromMs ?? commit.endMs,
      toMs: commit.startMs,
    });
  return [...terms].flatMap(([name, { fromMs, toMs }]) => {
    const rival = open.find((one) => nameOf(one) !== name && one.startMs > fromMs && one.endMs < toMs);
    return rival === undefined ? [] : `${name} and ${nameOf(rival)} were writable at the same time`;
  });
}

/** Every replica must have every row. A row within the RPO may be missing, but then from all of them. */
export function listLostRows(
  rows: readonly AcknowledgedRow[],
  replicas: readonly Replica[],
  losses: readonly SiteLoss[],
): readonly string[] {
  const isWithinRpo = ({ sentMs, acknowledgedMs }: AcknowledgedRow): boolean =>
    losses.some(({ startMs, endMs, rpoMs }) => acknowledgedMs >= startMs - rpoMs && sentMs <= endMs);
  const owed = rows.filter((row) => !isWithinRpo(row) || replicas.some(({ ids }) => ids.has(row.id)));
  return replicas.flatMap(({ machine, ids }) => {
    const lost = owed.filter(({ id }) => !ids.has(id));
    if (lost[0] === undefined) return [];
    return `${machine} lacks ${String(lost.length)} of ${String(owed.length)} acknowledged rows, first ${lost[0].id}`;
  });
}

/** A caller dials once, so a later call that rings makes up for nothing. */
export function listLostEmergencies(calls: readonly EmergencyCall[]): readonly string[] {
  return calls
    .filter(({ hasRung }) => !hasRung)
    .map(
      ({ dialledMs, endMs, status }) =>
        `an emergency call rang nobody: status ${String(status)} after ${(endMs - dialledMs).toFixed(0)} ms`,
    );
}

/** @param silenceMsMax What the carrier may spend on addresses that belong to no running machine, and on the answer. */
export function listDisturbedCalls(calls: readonly SeamlessCall[], silenceMsMax: number): readonly string[] {
  return calls.flatMap(({ status, silenceMs, isDropped }) => {
    if (status !== 200) return `a call was not answered: status ${String(status)}`;
    if (isDropped) return 'a call was dropped';
    return silenceMs > silenceMsMax ? `a caller heard no ringback for ${silenceMs.toFixed(0)} ms` : [];
  });
}
