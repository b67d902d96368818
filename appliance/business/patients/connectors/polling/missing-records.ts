/**
 * Many systems delete a cancelled appointment or a revoked discharge. But a list also lacks records while its view is being
 * refreshed, or when a service cuts it short. So a record is cancelled only if two complete rounds have lacked it, and
 * nothing puts its list in doubt.
 */
import { DAY_MS } from '#cluster/base/durations.js';
import { HisError, type HisEvent } from '../his-adapter.js';
import type { FeedSource } from './feed-source.js';
import {
  ROWS_PER_READ,
  split,
  type Change,
  type Feed,
  type Hold,
  type PolledRecords,
  type PollParts,
  type Stored,
} from './polled-records.js';
import { isListInDoubt, isPageSize, isUpcoming } from './rules.js';

export interface ListedDay {
  readonly day: string;
  readonly listed: number;
  readonly known: number;
  /** The digests that no answer of the round has had or replaced. */
  readonly absent: readonly string[];
}

interface Round {
  readonly parts: PollParts;
  readonly feed: Feed;
  readonly source: FeedSource;
  readonly records: PolledRecords;
  readonly holds: readonly Hold[];
  /** Has `undefined` if not even the ID of a row could be read. */
  readonly unusableIds: ReadonlySet<string | undefined>;
  readonly startWallMs: number;
}

interface Missing extends Change {
  /** Undefined if the record no longer matters, and is only forgotten. */
  readonly subject: { readonly id: string; readonly patientId: string } | undefined;
  readonly storedDigest: string;
}

/** Older discharges may simply have left a view of recent ones. */
const REVOCABLE_MS = DAY_MS;

function describe(
  { feed, startWallMs, unusableIds }: Round,
  { polled, item, patientId }: Stored,
  isAccepted: boolean,
): Missing[] {
  if (polled === undefined || (item !== undefined && unusableIds.has(item.id))) return [];
  const { ref, day, digest: storedDigest } = polled;
  const version = { ref, day, digest: '', storedDigest, askedWallMs: Math.max(startWallMs, polled.wallMs) };
  const forgotten = [{ ...version, events: [], isBaseline: false, subject: undefined }];
  if (item === undefined || patientId === undefined) return forgotten;
  // A list of waiting patients loses each one who arrives, so a visit that has begun is never cancelled.
  const matters =
    item.status === 'ended'
      ? isAccepted || (item.endWallMs ?? 0) > startWallMs - REVOCABLE_MS
      : isUpcoming(item, startWallMs) && (item.startWallMs ?? 0) > startWallMs;
  if (!matters) return forgotten;
  const cancelled = { id: item.id, status: 'cancelled' } as const;
  const event: HisEvent =
    feed.name === 'pollAppointments'
      ? { kind: 'appointment', patientId, appointment: cancelled }
      : { kind: 'encounter', patientId, encounter: cancelled };
  return [
    {
      ...version,
      events: [event],
      isBaseline: polled.generation !== feed.generation,
      subject: { id: item.id, patientId },
    },
  ];
}

/** Asks for the patient's own list, which also has an appointment that has moved beyond the polled days. Undefined if in doubt. */
async function findEvents(
  { feed, source, parts }: Round,
  { subject, events }: Missing,
  listed: number,
): Promise<readonly HisEvent[] | undefined> {
  const { adapter } = feed.link;
  const list = feed.name === 'pollAppointments' ? adapter.listAppointments?.bind(adapter) : undefined;
  if (list === undefined || subject === undefined) return isPageSize(listed) ? undefined : events;
  const { id, patientId } = subject;
  try {
    const patient = (await parts.directory.latest.find(parts.keys.patientRef(patientId)))?.patient ?? {
      id: patientId,
    };
    const own = await source.ask((exchange) => list(patient, exchange));
    const appointment = own.find((one) => one.id === id);
    if (appointment !== undefined) return [{ kind: 'appointment', patientId, appointment }];
    return own.isPartial === true ? undefined : events;
  } catch (error) {
    if (error instanceof HisError) return undefined;
    throw error;
  }
}

/**
 * @param earlier The digests that the round before has lacked. This round is a full one unless there are none.
 * @returns The digests that the next round must look for.
 */
export async function settleMissing(
  round: Round,
  days: readonly ListedDay[],
  earlier: ReadonlySet<string>,
): Promise<ReadonlySet<string>> {
  const { records, holds, unusableIds } = round;
  const decisions = new Map(
    holds.filter(({ kind }) => kind === 'missing').map((one) => [one.storedDigest, one.decision]),
  );
  const isAccepted = (digest = ''): boolean => decisions.get(digest) === 'apply';
  const lists = [];
  for (const list of days) {
    const open = list.absent.filter((digest) => !decisions.has(digest) || isAccepted(digest));
    const found: Missing[] = [];
    for (const part of split(open, ROWS_PER_READ))
      for (const stored of await records.readByDigests(list.day, part))
        found.push(...describe(round, stored, isAccepted(stored.polled?.digest)));
    await records.apply(found.filter((one) => isAccepted(one.storedDigest)));
    const fresh = found.filter((one) => !isAccepted(one.storedDigest));
    const waiting = list.absent.filter((digest) => decisions.get(digest) === null);
    lists.push({ ...list, fresh, missing: fresh.length + waiting.length });
  }
  const all = lists.flatMap(({ fresh }) => fresh);
  const total = all.filter(({ subject }) => subject !== undefined).length;
  const [held, changes]: [Missing[], Change[]] = [[], []];
  for (const list of lists)
    for (const one of list.fresh.filter(({ storedDigest }) => earlier.has(storedDigest))) {
      const isInDoubt = one.isBaseline || unusableIds.has(undefined) || isListInDoubt(list, total);
      const events =
        one.subject === undefined ? [] : isInDoubt ? undefined : await findEvents(round, one, list.listed);
      if (events === undefined) held.push(one);
      else changes.push({ ...one, events });
    }
  await records.hold(held.map(({ ref, day, digest }) => ({ ref, day, digest, kind: 'missing' })));
  await records.apply(changes);
  return new Set(all.map(({ storedDigest }) => storedDigest).filter((digest) => !earlier.has(digest)));
}
