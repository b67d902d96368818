/**
 * Which calls of the relay are there for nobody, and which of ours the partner does not hold. Pure. Whoever has a call says
 * whether it lives: a replica may be behind, and an empty one says nothing (docs/media-relay.md, traps A and B).
 *
 * What is wrong at one look may be on its way: only what is wrong at two in a row is put right.
 */
import type { RelaySessions } from '../../media/model/relay-sessions.js';

/** What was wrong at the last look. */
export interface MediaDoubts {
  /** Own calls of the relay that no call of ours has. */
  readonly unknown: ReadonlySet<string>;
  /** Calls of ours of which the partner has no copy. */
  readonly uncopied: ReadonlySet<string>;
  /** Copies of calls that the partner does not have any more. */
  readonly outlived: ReadonlySet<string>;
}

export const NO_DOUBTS: MediaDoubts = { unknown: new Set(), uncopied: new Set(), outlived: new Set() };

export interface Repairs {
  readonly doubts: MediaDoubts;
  /** To be put right now. */
  readonly due: readonly string[];
}

function repair(doubts: MediaDoubts, kind: keyof MediaDoubts, wrong: readonly string[]): Repairs {
  const due = wrong.filter((id) => doubts[kind].has(id));
  return { doubts: { ...doubts, [kind]: new Set(wrong) }, due };
}

/** @param open what this node's calls have at the relay @returns calls that nobody will ever end */
export function findUnknown(doubts: MediaDoubts, { own }: RelaySessions, open: ReadonlySet<string>): Repairs {
  return repair(
    doubts,
    'unknown',
    own.filter((id) => !open.has(id)),
  );
}

/** @param copies what the partner's relay holds of ours @returns calls that its relay has to be told of again */
export function findUncopied(
  doubts: MediaDoubts,
  copies: readonly string[],
  open: ReadonlySet<string>,
): Repairs {
  const held = new Set(copies);
  return repair(
    doubts,
    'uncopied',
    [...open].filter((id) => !held.has(id)),
  );
}

/** @param over copies that the partner says are of no call of its own @returns copies that only take up ports */
export function findOutlived(
  doubts: MediaDoubts,
  over: readonly string[],
  { copies }: RelaySessions,
): Repairs {
  const held = new Set(copies);
  return repair(
    doubts,
    'outlived',
    over.filter((id) => held.has(id)),
  );
}
