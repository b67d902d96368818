/**
 * Brings a store that has lost its state back into the Raft group (docs/adr/0126). On that node, it accepts the learner
 * once its data equals the leader's, and rebuilds it if not. On the other nodes, it removes the member that the learner
 * replaces. It keeps no state that matters, so it continues after a restart at any point.
 *
 * Invariant: it never makes a node the sole voter. That is the deliberate step of store-control.ts.
 */
import type { Clock } from '../base/clock.js';
import { describeErrorChain } from '../base/errors.js';
import { every } from '../base/every.js';
import type { Log } from '../base/log.js';
import type { compareReplica } from '../store/compare-replica.js';
import type { RaftStatus, RqliteClient } from '../store/rqlite-client.js';
import type { EpochFile } from './epoch-file.js';
import { epochOfRaftId } from './epoch-state.js';
import type { LaunchedMember, MemberFiles } from './member-files.js';
import { findSuperseded } from './raft-members.js';

export interface MemberKeeperOptions {
  readonly nodeId: string;
  readonly raftPort: number;
  readonly file: Pick<EpochFile, 'state'>;
  readonly members: Pick<MemberFiles, 'find' | 'markFounded' | 'order' | 'hasOrder'>;
  /** Returns the rqlited of this or another node. */
  readonly storeOf: (nodeId: string) => RqliteClient;
  /** The last known status of each store, by node. It is read again before a member is removed or rebuilt. */
  readonly recentStatuses: () => ReadonlyMap<string, RaftStatus>;
  readonly compare: typeof compareReplica;
  readonly restartStore: () => Promise<unknown>;
  readonly clock: Clock;
  readonly log: Log;
}

const INTERVAL_MS = 1000;
const STORE_TIMEOUT_MS = 3000;
/** Longer than rqlited may take to stop. */
const RESTART_INTERVAL_MS = 15_000;
/** The leader sends the same damaged snapshot until it has taken another, and each attempt loads the link. */
const REBUILD_INTERVAL_MS = 60_000;
/** A learner whose rqlited has not responded for this long cannot open what it was sent. */
const SILENCE_MS_MAX = 300_000;
/** Shorter than the time after which a leader restarts for a stalled follower (docs/adr/0009). */
const STALL_MS_MAX = 20_000;
/** Long enough for several attempts of an rqlited that is still trying to join. */
const STRANDED_MS_MAX = 30_000;

export class MemberKeeper {
  readonly #options: MemberKeeperOptions;
  #isFounded = false;
  #restart: { readonly tag: string; readonly atMs: number } | undefined;
  #rebuiltMs = -Infinity;
  #silentSinceMs: number | undefined;
  #behind: { readonly index: number; readonly sinceMs: number } | undefined;
  #strandedSinceMs: number | undefined;
  #problem: string | undefined;

  constructor(options: MemberKeeperOptions) {
    this.#options = options;
  }

  /** @param signal Without it, the keeper runs for the life of the process. */
  start(signal: AbortSignal = new AbortController().signal): void {
    const { clock, log } = this.#options;
    every(INTERVAL_MS, { clock, signal }, async () => {
      const problem = await this.#work().then(() => undefined, describeErrorChain);
      if (problem !== undefined && problem !== this.#problem)
        log.warn({ problem }, 'cannot update the members of the store yet');
      this.#problem = problem;
    });
  }

  async #work(): Promise<void> {
    const { nodeId, file, members } = this.#options;
    const member = await members.find();
    // The epoch keeper is about to end a member of an earlier epoch.
    if (
      member === undefined ||
      member.raftId.includes('.salvage') ||
      epochOfRaftId(member.raftId) !== file.state.epoch
    )
      return;
    if (await members.hasOrder(member)) return this.#restartFor(member);
    if (member.isLearner) return this.#examineLearner(member);
    if (!this.#isFounded) {
      const own = await this.#readStatus(nodeId).catch(() => undefined);
      if (own !== undefined && own.members.length > 0) {
        await members.markFounded();
        this.#isFounded = true;
      }
    }
    await this.#followLeader(member);
  }

  #readStatus(nodeId: string): Promise<RaftStatus> {
    return this.#options.storeOf(nodeId).raftStatus(STORE_TIMEOUT_MS);
  }

  async #restartFor({ tag }: LaunchedMember): Promise<void> {
    const { restartStore, clock } = this.#options;
    const nowMs = clock.monotonicMs();
    if (this.#restart?.tag === tag && nowMs - this.#restart.atMs < RESTART_INTERVAL_MS) return;
    this.#restart = { tag, atMs: nowMs };
    await restartStore();
  }

  async #rebuild(member: LaunchedMember, reason: string): Promise<void> {
    const { members, clock, log } = this.#options;
    if (clock.monotonicMs() - this.#rebuiltMs < REBUILD_INTERVAL_MS) return;
    log.error({ raftId: member.raftId, reason }, 'setting the replica aside and rebuilding it');
    await members.order('rebuild', member);
    this.#rebuiltMs = clock.monotonicMs();
    this.#silentSinceMs = undefined;
  }

  /**
   * If the leader misses that the first entries after a snapshot have arrived, it sends that snapshot again and again
   * (measured with the test build). A learner without a log may be in the middle of a long transfer.
   */
  async #isStalled(own: RaftStatus | undefined): Promise<boolean> {
    const { leaderId = '', lastLogIndex: index = 0 } = own ?? {};
    const nowMs = this.#options.clock.monotonicMs();
    const isBehind = leaderId !== '' && index > 0 && (await this.#readStatus(leaderId)).lastLogIndex > index;
    if (!isBehind) this.#behind = undefined;
    else if (this.#behind?.index !== index) this.#behind = { index, sinceMs: nowMs };
    return nowMs - (this.#behind?.sinceMs ?? nowMs) > STALL_MS_MAX;
  }

  async #examineLearner(member: LaunchedMember): Promise<void> {
    const { nodeId, raftPort, file, members, storeOf, compare, clock, log } = this.#options;
    const own = await this.#readStatus(nodeId).catch(() => undefined);
    const nowMs = clock.monotonicMs();
    this.#silentSinceMs = own === undefined ? (this.#silentSinceMs ?? nowMs) : undefined;
    if (nowMs - (this.#silentSinceMs ?? nowMs) > SILENCE_MS_MAX)
      return this.#rebuild(member, 'rqlited does not start');
    if (await this.#isStalled(own)) return this.#rebuild(member, 'it receives no more entries');
    // The log names the learner only from its own admission on, so it has then passed every earlier membership.
    const isAdmitted = own?.members.some(({ raftId }) => raftId === member.raftId) === true;
    // A promoted node would start without joining, and so without a vote.
    if (!isAdmitted || own.leaderId === '' || file.state.storeMode === 'sole') return;
    // The other nodes remove the replaced member only while they see a learner. If it still has the voter's address,
    // rqlited drops the learner and then refuses its join, and the replica has to be rebuilt (measured with the test build).
    if (findSuperseded(await this.#readStatus(own.leaderId), own, raftPort) !== undefined) return;
    const result = await compare({ leader: storeOf(own.leaderId), replica: storeOf(nodeId), clock });
    if (result.outcome === 'lagging') return;
    if (result.outcome === 'differs')
      return this.#rebuild(member, `it differs from the leader in ${result.tables.join(', ')}`);
    log.info({ raftId: member.raftId }, "the new replica equals the leader's");
    await members.order('accept', member);
    await this.#restartFor(member);
  }

  /**
   * In epoch 0, rqlited stops trying to join as soon as it knows any leader. A node with a new address that has led for a
   * moment, or has received a stray heartbeat, then stays listed under its old address until it is restarted. A node that
   * the leader does not list at all is left alone, because it may be the other half of a split.
   */
  #isStranded(leader: RaftStatus | undefined): boolean {
    const { nodeId, file, recentStatuses, clock } = this.#options;
    const own = recentStatuses().get(nodeId);
    const listed = leader?.members.find(({ raftId }) => raftId === own?.raftId);
    const isCutOff = own?.leaderId === '' && listed !== undefined && listed.address !== own.address;
    const nowMs = clock.monotonicMs();
    this.#strandedSinceMs = file.state.epoch === 0 && isCutOff ? (this.#strandedSinceMs ?? nowMs) : undefined;
    return nowMs - (this.#strandedSinceMs ?? nowMs) > STRANDED_MS_MAX;
  }

  async #followLeader(member: LaunchedMember): Promise<void> {
    const { nodeId, raftPort, recentStatuses, storeOf, log } = this.#options;
    const recent = [...recentStatuses().values()];
    const isLeader = ({ state, raftId }: RaftStatus): boolean =>
      state === 'Leader' && epochOfRaftId(raftId) === epochOfRaftId(member.raftId);
    const leader = recent.find(isLeader);
    if (this.#isStranded(leader)) {
      log.warn({ raftId: member.raftId }, 'the leader has an old address of this node; restarting rqlited');
      this.#strandedSinceMs = undefined;
      return this.#restartFor(member);
    }
    if (leader === undefined) return;

    // This is an old disk, or a new one that was installed by hand without being told that the store exists.
    const isReplaced = (status: RaftStatus): boolean => {
      const own = status.members.filter((one) => one.nodeId === nodeId);
      return isLeader(status) && own.length > 0 && own.every(({ raftId }) => raftId !== member.raftId);
    };
    if (leader.nodeId !== nodeId && isReplaced(leader) && isReplaced(await this.#readStatus(leader.nodeId)))
      return this.#rebuild(member, 'the store knows this node under another ID');

    for (const other of recent.filter((one) => findSuperseded(leader, one, raftPort) !== undefined)) {
      // In this order, so that the member to remove is never newer than the learner.
      const group = await this.#readStatus(leader.nodeId);
      const raftId = findSuperseded(group, await this.#readStatus(other.nodeId), raftPort);
      if (raftId === undefined) continue;
      await storeOf(leader.nodeId).removeMember(raftId, STORE_TIMEOUT_MS);
      log.warn({ raftId }, 'removed a member of the store that has lost its state');
    }
  }
}
