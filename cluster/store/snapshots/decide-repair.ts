/**
 * Decides how to repair the snapshots of an rqlited that was stopped while it took one (docs/adr/0161). Pure.
 *
 * rqlited 8 takes a snapshot in these steps, and cannot start after an interruption of step 3 or 4:
 *
 * 1. It stores the whole database as `ID.db`, or the changes as `ID.db-wal`, and creates `ID/meta.json` with a size of 0.
 * 2. If it has stored only changes, it renames the previous database to `ID.db`, and applies them.
 * 3. It empties `meta.json`, and writes it again with the size.
 * 4. It deletes the previous snapshot's `meta.json`, then its folder, and then its database.
 * 5. It shortens the Raft log.
 */
import type { RaftLog, RaftServer } from './raft-log.js';

interface Membership {
  readonly Configuration: { readonly Servers: readonly RaftServer[] };
  readonly ConfigurationIndex: number;
}

export interface SnapshotMetadata extends Membership {
  readonly Version: number;
  readonly ID: string;
  readonly Index: number;
  readonly Term: number;
  readonly Size: number;
}

export interface Snapshot {
  readonly id: string;
  /** These two are part of the ID. */
  readonly term: number;
  readonly index: number;
  /** Undefined if the file is missing, empty or torn. */
  readonly metadata: SnapshotMetadata | undefined;
  /** The state of `ID.db`, after any changes that lay beside it have been applied. */
  readonly data: 'whole' | 'broken' | 'none';
  /** The size of that file. */
  readonly bytes: number;
}

export interface RepairEvidence {
  /** The oldest first. */
  readonly snapshots: readonly Snapshot[];
  /** Undefined if it cannot be read. */
  readonly log: RaftLog | undefined;
  /** This node, if an operator has confirmed that it is the only voter. */
  readonly soleVoter?: RaftServer | undefined;
}

export type SnapshotRepair =
  | {
      readonly setAsideIds: readonly string[];
      /** For the newest snapshot. */
      readonly metadata?: SnapshotMetadata;
    }
  /** `membersUnknown`: the data is whole, but a guess at the voters could give the site a second store. */
  | { readonly refusal: 'membersUnknown' | 'unrepairable' };

const isDamaged = ({ metadata, data }: Snapshot): boolean => metadata === undefined || data === 'broken';
const listDamaged = (snapshots: readonly Snapshot[]): readonly string[] =>
  snapshots.filter(isDamaged).map(({ id }) => id);

/** Whether the log's entries after an index follow it without a gap. */
function continuesFrom(log: RaftLog, index: number): boolean {
  const later = [...log.keys()].filter((one) => one > index);
  return later.every((one) => one <= index + later.length);
}

/**
 * Whether the node has all that it had before the newest snapshot began. If the log ends before that snapshot, the leader
 * has sent it, has got no acknowledgement, and sends it again.
 */
function canRollBack(base: Snapshot | undefined, log: RaftLog): boolean {
  const hasStart = base === undefined ? log.size > 0 : base.data === 'whole';
  return hasStart && continuesFrom(log, base?.index ?? 0);
}

/** Returns the last change of members up to a snapshot, if the log proves that there was no later one. */
function findMembership(newest: Snapshot, base: Snapshot | undefined, log: RaftLog): Membership | undefined {
  if (log.get(newest.index)?.term !== newest.term) return undefined;
  for (let index = newest.index; index !== base?.index; index -= 1) {
    const entry = log.get(index);
    if (entry === undefined) return undefined;
    if (entry.servers !== undefined)
      return { Configuration: { Servers: entry.servers }, ConfigurationIndex: index };
  }
  return base.metadata;
}

/** @param older Includes the damaged ones. */
function decideForIntact(newest: Snapshot, older: readonly Snapshot[]): SnapshotRepair {
  const { metadata, data, bytes } = newest;
  const previous = older.at(-1);
  // rqlited completes step 2 by itself.
  const canComplete = previous?.metadata !== undefined && previous.data === 'whole';
  if (data !== 'whole' && !canComplete) return { refusal: 'unrepairable' };
  const setAsideIds = listDamaged(older);
  // It then leaves the size at 0, and no node can join from such a snapshot.
  return metadata?.Size === 0 && data !== 'none'
    ? { setAsideIds, metadata: { ...metadata, Size: bytes } }
    : { setAsideIds };
}

export function decideSnapshotRepair({ snapshots, log, soleVoter }: RepairEvidence): SnapshotRepair {
  const [newest, older] = [snapshots.at(-1), snapshots.slice(0, -1)];
  if (newest === undefined) return { setAsideIds: [] };
  if (!isDamaged(newest)) return decideForIntact(newest, older);

  const base = older.findLast(({ metadata }) => metadata !== undefined);
  const setAsideIds = listDamaged(older);
  if (log !== undefined && canRollBack(base, log)) return { setAsideIds: [...setAsideIds, newest.id] };
  if (newest.data !== 'whole' || (log !== undefined && !continuesFrom(log, newest.index)))
    return { refusal: 'unrepairable' };
  const confirmed = soleVoter && { Configuration: { Servers: [soleVoter] }, ConfigurationIndex: 1 };
  const membership = (log && findMembership(newest, base, log)) ?? confirmed;
  if (membership === undefined) return { refusal: 'membersUnknown' };
  const { id, index, term, bytes } = newest;
  return {
    setAsideIds,
    metadata: { ...membership, Version: 1, ID: id, Index: index, Term: term, Size: bytes },
  };
}
