/** The commands with which an operation changes the members of the store (docs/adr/0126). Each is safe to repeat. */
import { layoutOf, votersOf } from '../base/site-layout.js';
import type { StoreMember, StoreTakeOver } from '../contracts/node-service.js';
import type { RqliteClient } from '../store/rqlite-client.js';
import { describeMembers } from './describe-members.js';
import type { EpochFile } from './epoch-file.js';
import type { EpochKeeper } from './epoch-keeper.js';
import { planTakeOver } from './epoch-state.js';
import { drErrors } from './errors.js';
import type { MemberFiles } from './member-files.js';
import { assertDispensable, checkTakeOver, decideSettlement, type StoreCopy } from './raft-members.js';

export interface StoreControlOptions {
  readonly nodeId: string;
  /** All nodes of the site, including this one and a witness. */
  readonly nodes: readonly { readonly id: string; readonly location: string }[];
  readonly file: EpochFile;
  readonly members: MemberFiles;
  readonly keeper: Pick<EpochKeeper, 'findReport' | 'propose' | 'requestTakeOver'>;
  readonly storeOf: (nodeId: string) => RqliteClient;
  readonly restartStore: () => Promise<unknown>;
}

const STATUS_TIMEOUT_MS = 1500;
const INDEX_TIMEOUT_MS = 5000;
const REMOVE_TIMEOUT_MS = 3000;

export class StoreControl {
  readonly #options: StoreControlOptions;

  constructor(options: StoreControlOptions) {
    this.#options = options;
  }

  async listMembers(): Promise<readonly StoreMember[]> {
    const { nodeId, members } = this.#options;
    const snapshot = await members.findSnapshotReport();
    return describeMembers(await this.survey()).map((one) =>
      one.nodeId === nodeId && snapshot !== undefined ? { ...one, snapshot } : one,
    );
  }

  /** @throws STORE_UNAVAILABLE */
  readIndex(nodeId: string): Promise<number> {
    return this.#options.storeOf(nodeId).readDatabaseIndex(INDEX_TIMEOUT_MS);
  }

  /**
   * Checks that the site can do without the store of a machine that is switched off.
   * @throws STORE_ONLY_COPY, STORE_NEEDS_MAJORITY
   */
  async checkLoss(hostId: string): Promise<void> {
    const { nodes } = this.#options;
    const others = await this.survey(({ id }) => id !== hostId);
    assertDispensable(others, hostId);
    // No takeover could make up for the revoked vote.
    if (layoutOf(nodes) === 'two-two-one' && !others.some(({ status }) => status?.state === 'Leader'))
      throw drErrors.STORE_NEEDS_MAJORITY();
  }

  /**
   * Has this node's Raft directory set aside, and the node rejoin as a learner. It does not wait for either.
   * @throws STORE_ONLY_COPY, STORE_NEWEST_COPY, STORE_NOT_SETTLED
   */
  async rebuild(): Promise<void> {
    const { nodeId, file, members } = this.#options;
    const member = await members.find();
    if (member === undefined)
      throw drErrors.STORE_NOT_SETTLED({ node: nodeId, problem: 'rqlited is stopped, or its disk is full' });
    if (member.isLearner) return;
    const own = await this.survey(({ id }) => id === nodeId);
    assertDispensable([...own, ...(await this.survey(({ id }) => id !== nodeId))], nodeId);
    if (file.state.storeMode !== 'salvage') return members.order('rebuild', member);
    // An outdated directory that cannot be merged stays where it is, like that of any earlier epoch.
    await file.update((state) =>
      state.storeMode === 'salvage' ? { ...state, storeMode: 'replica', folderEpoch: state.epoch } : state,
    );
  }

  /**
   * Starts the next epoch with this node as its sole voter. The other nodes then merge their records and rejoin.
   * @param epoch The epoch to end. Nothing happens if it has ended already.
   * @throws STORE_NEEDS_MAJORITY, STORE_NOT_SETTLED, DR_EPOCH_FILE, and the errors of `checkTakeOver`.
   */
  async takeOver(epoch: number): Promise<void> {
    const { nodeId, nodes, file, keeper, restartStore } = this.#options;
    const copies = await this.survey();
    const own = copies.find((one) => one.nodeId === nodeId)?.status;
    if (layoutOf(nodes) === 'two-two-one') {
      // A leader that has moved can rejoin from its new address once another node leads.
      const hasMoved = own?.state === 'Leader' && !own.members.some(({ address }) => address === own.address);
      if (!hasMoved) throw drErrors.STORE_NEEDS_MAJORITY();
      await restartStore();
    } else if (file.state.epoch === epoch) {
      const next = planTakeOver(file.state, own?.raftId ?? '', checkTakeOver(copies, nodeId));
      if (!(await keeper.propose(next)))
        throw drErrors.STORE_NOT_SETTLED({
          node: nodeId,
          problem: 'no other node has followed its takeover',
        });
    }
  }

  /**
   * Removes the members that have left the site, and checks the others.
   * @returns Null once every running node is the member that it should be, or the takeover that it has started.
   * @throws STORE_NOT_SETTLED until then, STORE_UNAVAILABLE, STORE_NO_LEADER
   */
  async settle(requiredId = this.#options.nodeId): Promise<StoreTakeOver | null> {
    const step = decideSettlement(await this.survey(), requiredId);
    if (step.next === 'done') return null;
    if (step.next === 'takeOver') {
      const takeOver = { nodeId: step.nodeId, epoch: step.epoch };
      if (step.nodeId === this.#options.nodeId) await this.takeOver(step.epoch);
      else this.#options.keeper.requestTakeOver(takeOver);
      return takeOver;
    }
    if (step.next === 'remove')
      await this.#options.storeOf(step.nodeId).removeMember(step.raftId, REMOVE_TIMEOUT_MS);
    const problem = step.next === 'wait' ? step.problem : `it is removing ${step.raftId}`;
    throw drErrors.STORE_NOT_SETTLED({ node: step.nodeId, problem });
  }

  /** Asks the node service and the store of each node. Never rejects. */
  survey(isWanted: (node: { readonly id: string }) => boolean = () => true): Promise<StoreCopy[]> {
    const { nodes, keeper, storeOf } = this.#options;
    return Promise.all(
      nodes.filter(isWanted).map(async (node) => {
        const [report, status] = await Promise.all([
          keeper.findReport(node.id),
          storeOf(node.id)
            .raftStatus(STATUS_TIMEOUT_MS)
            .catch(() => undefined),
        ]);
        const hasVote = votersOf(nodes).includes(node);
        return { nodeId: node.id, location: node.location, hasVote, report, status };
      }),
    );
  }
}
