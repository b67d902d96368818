/**
 * Moves the store's leadership from a DR node on standby to the primary site. Under a leader at the DR site, every write
 * crosses the WAN twice, and Raft has no priorities that would keep it from winning an election (docs/adr/0160).
 */
import type { Clock } from '../base/clock.js';
import { HOUR_MS, MINUTE_MS } from '../base/durations.js';
import { describeErrorChain } from '../base/errors.js';
import { every } from '../base/every.js';
import type { Log } from '../base/log.js';
import type { RaftMember, RaftStatus, RqliteClient } from '../store/rqlite-client.js';
import { RUNNING_OPERATION } from '../store/tables/operations.js';
import { runsAs, type StoreCopy } from './raft-members.js';

export interface LeaderReturnOptions {
  readonly nodeId: string;
  readonly store: Pick<RqliteClient, 'query' | 'stepDown'>;
  /** The last known status of this node's store. It only saves a follower from asking the other nodes. */
  readonly findRecentStatus: () => RaftStatus | undefined;
  /** Asks every node now. */
  readonly survey: () => Promise<readonly StoreCopy[]>;
  readonly restartStore: () => Promise<unknown>;
  readonly clock: Clock;
  readonly log: Log;
}

const INTERVAL_MS = 3000;
const STORE_TIMEOUT_MS = 3000;
/** It doubles with each attempt, because each may pause the writes, and an election may have a cause that lasts. */
const FIRST_WAIT_MS = MINUTE_MS;
const WAIT_MS_MAX = HOUR_MS;
/** The attempts are forgotten once this node has not led for so long. */
const FORGET_MS = HOUR_MS;

/** The node takes no part in a promotion, a drill, a failback, a takeover or a rebuild. */
function isSettled({ report }: StoreCopy, epoch: number | undefined): boolean {
  if (report === undefined) return true;
  const isVoter = report.storeMode === 'voter' && report.isLearner !== true;
  const isChanging = report.proposal !== undefined || report.takeOver !== undefined;
  return report.epoch === epoch && report.phase === 'waiting' && !report.isFenced && isVoter && !isChanging;
}

/**
 * Returns the member that should lead in place of a DR node, or undefined if that must keep leading. Pure.
 * @param reachedIndex A log index that the leader had a moment ago. A voter that lacks it is stalled or catching up.
 */
export function findSuccessor(
  copies: readonly StoreCopy[],
  nodeId: string,
  reachedIndex: number,
): RaftMember | undefined {
  const own = copies.find((copy) => copy.nodeId === nodeId);
  const leader = own?.status;
  if (own?.location !== 'dr' || leader?.state !== 'Leader') return undefined;
  if (!copies.every((copy) => isSettled(copy, own.report?.epoch))) return undefined;
  const voters = leader.members.filter(({ isVoter }) => isVoter);
  const findFollower = ({ status }: StoreCopy): RaftMember | undefined =>
    status?.leaderId === nodeId && status.term === leader.term && status.lastLogIndex >= reachedIndex
      ? voters.find((voter) => runsAs(status, voter))
      : undefined;
  const followers = copies.filter((copy) => copy !== own && findFollower(copy) !== undefined);
  // A restart takes this node's vote away for a while.
  if (2 * followers.length <= voters.length) return undefined;
  const primaries = copies.filter(({ location }) => location === 'site');
  const isHealthy = primaries.every((copy) => copy.report !== undefined && followers.includes(copy));
  return isHealthy ? primaries.map(findFollower)[0] : undefined;
}

export class LeaderReturn {
  readonly #options: LeaderReturnOptions;
  /** Since when nothing has spoken against giving way, and the leader's log index at the last check. */
  #ready: { readonly sinceMs: number; readonly index: number } | undefined;
  #attempts = 0;
  #ledMs = -Infinity;

  constructor(options: LeaderReturnOptions) {
    this.#options = options;
  }

  /** @param signal Without it, it runs for the life of the process. */
  start(signal: AbortSignal = new AbortController().signal): void {
    const { clock, log } = this.#options;
    every(INTERVAL_MS, { clock, signal }, () =>
      this.#check().catch((error: unknown) => {
        log.info({ problem: describeErrorChain(error) }, 'cannot return the leadership of the store yet');
      }),
    );
  }

  async #check(): Promise<void> {
    const { nodeId, store, findRecentStatus, survey, restartStore, clock, log } = this.#options;
    const before = this.#ready;
    this.#ready = undefined;
    if (findRecentStatus()?.state !== 'Leader') return;
    const nowMs = clock.monotonicMs();
    if (nowMs - this.#ledMs >= FORGET_MS) this.#attempts = 0;
    this.#ledMs = nowMs;
    if ((await store.query([RUNNING_OPERATION], 'weak', STORE_TIMEOUT_MS)).length > 0) return;
    const copies = await survey();
    const successor = findSuccessor(copies, nodeId, before?.index ?? 0);
    if (successor === undefined) return;
    const sinceMs = before?.sinceMs ?? nowMs;
    if (nowMs - sinceMs < Math.min(FIRST_WAIT_MS * 2 ** this.#attempts, WAIT_MS_MAX)) {
      const index = copies.find((copy) => copy.nodeId === nodeId)?.status?.lastLogIndex ?? 0;
      this.#ready = { sinceMs, index };
      return;
    }
    this.#attempts += 1;
    log.info({ attempt: this.#attempts }, 'returning the leadership of the store to the primary site');
    // Every rqlited hands over when it is stopped, though to a voter of its own choice.
    if (!(await store.stepDown(successor.raftId, STORE_TIMEOUT_MS))) await restartStore();
  }
}
