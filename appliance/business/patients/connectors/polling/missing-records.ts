/**
 * A list lacks a record that the HIS has deleted, but also while a joined row is being edited, or when a service cuts it
 * short. So a missing appointment is unconfirmed, and is cancelled only if the interface says that the HIS deletes rows.
 */
import { unconfirmed } from '../../patient-index/stored-status.js';
import type { HisEvent } from '../his-adapter.js';
import type { FeedSource } from './feed-source.js';
import {
  markOf,
  ROWS_PER_READ,
  split,
  type Change,
  type Feed,
  type PolledRecords,
  type PollParts,
  type Stored,
} from './polled-records.js';
import { isDeleted, isMissed } from './rules.js';

interface Round {
  readonly parts: PollParts;
  readonly feed: Feed;
  readonly source: FeedSource;
  readonly records: PolledRecords;
  readonly startWallMs: number;
  readonly isFull: boolean;
  readonly isWhole: boolean;
}

/** @returns Undefined if nothing new is known of the record. */
async function findChange(round: Round, stored: Stored): Promise<Change | undefined> {
  const { parts, feed, source, startWallMs } = round;
  const { cancelsByDeleting } = feed;
  const { ref, key, day, indexed } = stored;
  const mark = markOf('missing', ref);
  const change = (digest: string, ...events: readonly HisEvent[]): Change => {
    const askedWallMs = Math.max(startWallMs, stored.wallMs);
    return { ref, key, day, digest, events, askedWallMs, isBaseline: false };
  };
  if (indexed === undefined || !isMissed(indexed.item, cancelsByDeleting, startWallMs)) return change('');
  const { item, patientId } = indexed;
  const { id } = item;
  const isStay = feed.name === 'pollEncounters';
  const doubt = { kind: 'appointment', patientId, appointment: { id, ...unconfirmed('missing') } } as const;
  if (stored.digest !== mark) {
    // It may have moved to a day that this round has not read.
    source.needsFullRound = true;
    source.unlisted.delete(ref);
    return isStay ? change(mark) : change(mark, doubt);
  }
  let ownList: 'unmapped' | 'lacks' | 'unknown' = 'unmapped';
  if (!isStay && feed.link.adapter.listAppointments !== undefined) {
    const patient = async () =>
      (await parts.directory.latest.find(parts.keys.patientRef(patientId)))?.patient ?? { id: patientId };
    const own = source.unlisted.has(ref) ? [] : await source.listAppointments(patient);
    const [appointment, ...others] = own?.filter((one) => one.id === id) ?? [];
    if (appointment !== undefined && others.length === 0)
      return change(mark, { kind: 'appointment', patientId, appointment });
    ownList = own === undefined || own.isPartial === true || others.length > 0 ? 'unknown' : 'lacks';
    if (ownList === 'lacks' && !cancelsByDeleting) source.unlisted.add(ref);
  }
  if (isDeleted({ cancelsByDeleting, isRoundWhole: round.isWhole, ownList }))
    return change(
      '',
      isStay
        ? { kind: 'encounter', patientId, encounter: { id, status: 'cancelled' } }
        : { kind: 'appointment', patientId, appointment: { id, status: 'deleted' } },
    );
  return isStay || item.status === 'unconfirmed' ? undefined : change(mark, doubt);
}

/** @param absent The digests of a day that no row of the round has had or replaced. */
export async function settleMissing(round: Round, day: string, absent: readonly string[]): Promise<void> {
  // Only a full round shows that a record is missing for the second time.
  const due = absent.filter((digest) => round.isFull || !digest.startsWith(markOf('missing', '')));
  for (const part of split(due, ROWS_PER_READ)) {
    const changes: Change[] = [];
    for (const stored of await round.records.readByDigests(day, part)) {
      const change = await findChange(round, stored);
      if (change !== undefined) changes.push(change);
    }
    await round.records.apply(changes);
  }
}
