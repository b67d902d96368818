/**
 * Decides which rtpengine sessions are orphaned and which local ones the partner has no replica of. Pure. Only a call's
 * owner decides whether it is alive: a replica may lag, and an empty one proves nothing (docs/developer/media-relay.md, traps A
 * and B).
 *
 * A mismatch may be transient, so it is repaired only if it appears in two consecutive checks.
 */
import type { RelaySessions } from '../../media/model/relay-sessions.js';

/** The mismatches found by the previous check. */
export interface MediaMismatches {
  /** Sessions that the local rtpengine owns but that belong to no local call. */
  readonly unknown: ReadonlySet<string>;
  /** Local calls of which the partner has no replica. */
  readonly unreplicated: ReadonlySet<string>;
  /** Replicas of calls that the partner no longer has. */
  readonly outlived: ReadonlySet<string>;
}

export const NO_MISMATCHES: MediaMismatches = {
  unknown: new Set(),
  unreplicated: new Set(),
  outlived: new Set(),
};

export interface Repairs {
  readonly doubts: MediaMismatches;
  /** The media call IDs to repair now. */
  readonly due: readonly string[];
}

function repair(doubts: MediaMismatches, kind: keyof MediaMismatches, wrong: readonly string[]): Repairs {
  const due = wrong.filter((id) => doubts[kind].has(id));
  return { doubts: { ...doubts, [kind]: new Set(wrong) }, due };
}

/**
 * Finds orphaned sessions, which nothing else would delete.
 * @param open The media call IDs of this node's calls.
 */
export function findUnknown(
  doubts: MediaMismatches,
  { own }: RelaySessions,
  open: ReadonlySet<string>,
): Repairs {
  return repair(
    doubts,
    'unknown',
    own.filter((id) => !open.has(id)),
  );
}

/**
 * Finds calls that must be published to the partner's rtpengine again.
 * @param replicas The local calls that the partner's rtpengine has replicas of.
 */
export function findUnreplicated(
  doubts: MediaMismatches,
  replicas: readonly string[],
  open: ReadonlySet<string>,
): Repairs {
  const held = new Set(replicas);
  return repair(
    doubts,
    'unreplicated',
    [...open].filter((id) => !held.has(id)),
  );
}

/**
 * Finds stale replicas, which only occupy ports.
 * @param over Replicas that the partner reports as belonging to none of its calls.
 */
export function findStaleReplicas(
  doubts: MediaMismatches,
  over: readonly string[],
  { replicas }: RelaySessions,
): Repairs {
  const held = new Set(replicas);
  return repair(
    doubts,
    'outlived',
    over.filter((id) => held.has(id)),
  );
}
