/**
 * Keeps a node in the site's current epoch. It exchanges reports with the other nodes, restarts rqlited when its
 * identity must change, and merges an outdated replica. It works only from the epoch file, so it continues after a
 * restart at any point.
 */
import { findFileText } from '../base/durable-file.js';
import type { Clock } from '../base/clock.js';
import type { StoreTopology } from '../base/epoch-ports.js';
import { describeErrorChain } from '../base/errors.js';
import { every } from '../base/every.js';
import type { Log } from '../base/log.js';
import type { EpochReport, EpochState, PeerStatus, StoreTakeOver } from '../contracts/node-service.js';
import type { RqliteClient } from '../store/rqlite-client.js';
import type { EpochFile } from './epoch-file.js';
import { decideAfterQuery, decideForLayout, isLaunchCurrent, raftIdOf } from './epoch-state.js';
import { HOLD_UNFINISHED, planEndMerge } from './held-work.js';
import type { LaunchedMember, MemberFiles } from './member-files.js';
import { salvageRecords } from './salvage.js';

type Peer = StoreTopology['peers'][number];

export interface EpochKeeperOptions {
  readonly file: EpochFile;
  readonly topology: StoreTopology;
  /** The file in which the launcher notes the line that rqlited was started from. */
  readonly launchedFile: string;
  readonly members: Pick<MemberFiles, 'find' | 'order'>;
  /** Never rejects. */
  readonly queryPeer: (peer: Peer) => Promise<EpochReport | undefined>;
  /** Returns the rqlited of this or another node. */
  readonly storeOf: (nodeId: string) => RqliteClient;
  /** This node's rqlited on the salvage port. */
  readonly outdatedStore: RqliteClient;
  readonly restartStore: () => Promise<unknown>;
  /** Called when a report fences this node or ends its fencing. */
  readonly onFenceChanged: (isFenced: boolean) => void;
  /** Called while another node asks this one to end that epoch. */
  readonly takeOver: (epoch: number) => Promise<void>;
  readonly clock: Clock;
  readonly log: Log;
}

const POLL_INTERVAL_MS = 1500;
/** Long enough that one lost query does not make a peer look dead. */
const SILENCE_MS = 6000;
const PROPOSAL_MS = 3 * POLL_INTERVAL_MS;
const WORK_INTERVAL_MS = 500;
/** Longer than rqlited may take to stop. */
const RESTART_INTERVAL_MS = 15_000;
const STORE_TIMEOUT_MS = 1500;
/** Holding a large broadcast changes a row for each recipient. */
const WRITE_TIMEOUT_MS = 120_000;
const REMOVE_TIMEOUT_MS = 3000;

export class EpochKeeper {
  readonly #options: EpochKeeperOptions;
  readonly #heard = new Map<string, { report: EpochReport; atMs: number; clockAheadMs: number }>();
  readonly #stopping = new AbortController();
  #restart: { readonly launch: string; readonly atMs: number } | undefined;
  /** The launch line under which the store was last found ready. */
  #readyLaunch: string | undefined;
  #request: { readonly takeOver: StoreTakeOver; readonly untilMs: number } | undefined;
  #proposal: EpochState | undefined;
  #member: LaunchedMember | undefined;
  #isMerging = false;
  #problem: string | undefined;
  #firstPoll: Promise<unknown> = Promise.resolve();

  constructor(options: EpochKeeperOptions) {
    this.#options = options;
  }

  start(): void {
    const { topology, clock } = this.#options;
    const loop = { clock, signal: this.#stopping.signal };
    const noteProblem = this.#noteProblem.bind(this);
    this.#firstPoll = Promise.all(topology.peers.map((peer) => this.query(peer)));
    this.#readMember().catch(noteProblem);
    // Each peer has its own loop, so that a dead one does not make the others look silent.
    for (const peer of topology.peers)
      every(POLL_INTERVAL_MS, loop, () => this.#poll(peer).catch(noteProblem));
    every(WORK_INTERVAL_MS, loop, () => this.#work().catch(noteProblem));
  }

  stop(): void {
    this.#stopping.abort();
  }

  report(): EpochReport {
    const { file, clock } = this.#options;
    const request = this.#request;
    return {
      ...file.state,
      wallMs: Math.floor(clock.wallMs()),
      isStoreReady: this.#readyLaunch === file.launch,
      ...(request !== undefined && clock.monotonicMs() < request.untilMs
        ? { takeOver: request.takeOver }
        : {}),
      ...(this.#proposal && { proposal: this.#proposal }),
      ...(this.#member && { raftId: this.#member.raftId, isLearner: this.#member.isLearner }),
      ...(this.#isMerging ? { isMerging: true } : {}),
      ...(this.#problem === undefined ? {} : { problem: this.#problem }),
    };
  }

  /** Whether rqlited was last started from the line of the current state. It may still be recovering. */
  async isLaunched(): Promise<boolean> {
    const { file, launchedFile } = this.#options;
    const { launch } = file;
    return isLaunchCurrent((await findFileText(launchedFile))?.trim() ?? '', launch);
  }

  async peers(): Promise<readonly PeerStatus[]> {
    const { topology, clock } = this.#options;
    await this.#firstPoll;
    return topology.peers.map(({ id }) => {
      const heard = this.#heard.get(id);
      if (heard === undefined) return { nodeId: id, silentMs: null, clockAheadMs: 0, report: null };
      const silentMs = Math.round(clock.monotonicMs() - heard.atMs);
      const report = silentMs < SILENCE_MS ? heard.report : null;
      return { nodeId: id, silentMs, clockAheadMs: heard.clockAheadMs, report };
    });
  }

  /** Returns a new report of this or another node, or undefined if it does not respond or is a witness. */
  async findReport(nodeId: string): Promise<EpochReport | undefined> {
    const { own, peers } = this.#options.topology;
    const peer = peers.find(({ id }) => id === nodeId);
    return nodeId === own.id ? this.report() : peer && this.query(peer);
  }

  /** Offers the other nodes the next epoch for a few seconds. Returns whether this node has entered it. */
  async propose(next: EpochState): Promise<boolean> {
    const { file, topology, clock } = this.#options;
    if (topology.peers.length === 0) await file.update((state) => (state.epoch < next.epoch ? next : state));
    const endMs = clock.monotonicMs() + PROPOSAL_MS;
    this.#proposal = next;
    while (file.state.epoch < next.epoch && clock.monotonicMs() < endMs) {
      await clock.sleep(WORK_INTERVAL_MS);
      await Promise.all(topology.peers.map((peer) => this.query(peer)));
    }
    this.#proposal = undefined;
    return file.state.epoch >= next.epoch;
  }

  /** Passes an operation's request on with the next reports. The panels cannot reach each other without a store. */
  requestTakeOver(takeOver: StoreTakeOver): void {
    this.#request = { takeOver, untilMs: this.#options.clock.monotonicMs() + SILENCE_MS };
  }

  /** Lets a learner be promoted with what it has received so far. */
  async acceptLearner(): Promise<void> {
    const { members } = this.#options;
    const member = await members.find();
    if (member?.isLearner === true) await members.order('accept', member);
  }

  /** Queries a peer and follows its report. Never rejects. */
  async query(peer: Peer): Promise<EpochReport | undefined> {
    const { file, topology, queryPeer, onFenceChanged, clock, log } = this.#options;
    const report = await queryPeer(peer);
    if (report === undefined) return undefined;
    const clockAheadMs = report.wallMs === 0 ? 0 : Math.round(report.wallMs - clock.wallMs());
    this.#heard.set(peer.id, { report, atMs: clock.monotonicMs(), clockAheadMs });
    const before = file.state;
    const self = {
      nodeId: topology.own.id,
      raftId: this.#member?.raftId,
      isSingle: topology.isSingle === true,
    };
    try {
      await file.update((state) => decideAfterQuery(state, report, self, peer.location === 'dr'));
    } catch (error) {
      this.#noteProblem(error);
    }
    const { epoch, isFenced } = file.state;
    if (epoch > before.epoch && file.state.storeMode === 'salvage')
      log.warn({ epoch }, 'the store of this node is outdated; joining the new epoch');
    if (isFenced !== before.isFenced) onFenceChanged(isFenced);
    return report;
  }

  /**
   * Removes this node from the Raft group, which leaves the primary node of a single site as its only voter. Safe to repeat.
   * @throws STORE_UNAVAILABLE, STORE_NO_LEADER
   */
  async giveUpVote(): Promise<void> {
    const { topology, storeOf } = this.#options;
    const { raftId } = await storeOf(topology.own.id).raftStatus(STORE_TIMEOUT_MS);
    // Once removed, this node's rqlited knows no leader, so a repeated request must go to the other node.
    for (const { id } of topology.peers) await storeOf(id).removeMember(raftId, REMOVE_TIMEOUT_MS);
  }

  async #poll(peer: Peer): Promise<void> {
    const { file, topology, takeOver } = this.#options;
    const request = (await this.query(peer))?.takeOver;
    if (request?.nodeId === topology.own.id && request.epoch === file.state.epoch)
      await takeOver(request.epoch);
  }

  #noteProblem(error: unknown): void {
    const problem = describeErrorChain(error).slice(0, 500);
    if (problem !== this.#problem) this.#options.log.warn({ problem }, 'cannot join the current epoch yet');
    this.#problem = problem;
  }

  /** Returns whether this node's store is a learner. */
  async #readMember(): Promise<boolean> {
    this.#member = await this.#options.members.find();
    return this.#member?.isLearner === true;
  }

  async #work(): Promise<void> {
    const { file, topology, storeOf, outdatedStore } = this.#options;
    const wasLearner = await this.#readMember();
    await file.update((current) => decideForLayout(current, topology));
    const { state, launch } = file;
    if (state.epoch === 0) return;
    const isSalvage = state.storeMode === 'salvage';
    if (isSalvage && wasLearner) return this.#salvage();
    const store = isSalvage ? outdatedStore : storeOf(topology.own.id);
    const isReady = (await this.#ensureLaunched()) && (await store.isReady(STORE_TIMEOUT_MS));
    const suffrage = state.storeMode === 'replica' ? 'Nonvoter' : 'Voter';
    const isMember =
      isReady &&
      (await store.isMember(raftIdOf(topology.own.id, state), suffrage, STORE_TIMEOUT_MS)) &&
      !(await this.#readMember());
    if (isMember && state.storeMode === 'sole' && state.mustHoldWork === true) await this.#inherit(store);
    // A takeover has no failback that would make the node an ordinary voter.
    if (isMember && state.storeMode === 'sole' && state.phase === 'waiting')
      return this.#change(state, { storeMode: 'voter' });
    this.#readyLaunch = isMember && !isSalvage ? launch : undefined;
    await this.#dropSurplusVote();
    if (!isMember) return;
    if (state.mustJoin === true) await this.#change(state, { mustJoin: false });
    this.#isMerging = isSalvage;
    if (isSalvage) await this.#salvage().finally(() => (this.#isMerging = false));
    this.#problem = undefined;
  }

  /** Applies changes unless another change has come first. */
  #change(before: EpochState, changes: Partial<EpochState>): Promise<void> {
    return this.#options.file.update((state) => (state === before ? { ...state, ...changes } : state));
  }

  /** The standby DR node of a single site has a vote only after a takeover, or after the site has shrunk. */
  async #dropSurplusVote(): Promise<void> {
    const { file, topology } = this.#options;
    const { state } = file;
    const isDrOfSingle = topology.isSingle === true && topology.peers[0]?.location === 'site';
    if (!isDrOfSingle || state.epoch === 0 || state.phase !== 'waiting' || state.storeMode !== 'voter')
      return;
    const primary = (await this.peers())[0]?.report;
    if (primary?.epoch !== state.epoch || primary.storeMode !== 'voter' || !primary.isStoreReady) return;
    await this.giveUpVote();
    await this.#change(state, { storeMode: 'replica' });
  }

  /** Notes which nodes have records to merge, and holds the work that they may have done. */
  async #inherit(store: RqliteClient): Promise<void> {
    const { file, topology, clock } = this.#options;
    const { epoch, isDrill } = file.state;
    if (this.#readyLaunch !== file.launch) {
      const sql = 'INSERT OR IGNORE INTO site_merges (epoch, node_id, promoted_wall_ms) VALUES (?, ?, ?)';
      await store.execute(
        topology.peers.map(({ id }) => [sql, epoch, id, Math.floor(clock.wallMs())]),
        WRITE_TIMEOUT_MS,
      );
    }
    if (isDrill === true && (await this.peers()).some(({ report }) => report !== null)) return;
    await store.execute(HOLD_UNFINISHED, WRITE_TIMEOUT_MS);
    await file.update((state) => (state.epoch === epoch ? { ...state, mustHoldWork: false } : state));
  }

  /** Restarts rqlited if it was started from another line. Returns whether it runs from the current one. */
  async #ensureLaunched(): Promise<boolean> {
    const { file, restartStore, clock } = this.#options;
    const { launch } = file;
    if (await this.isLaunched()) return true;
    const nowMs = clock.monotonicMs();
    if (this.#restart?.launch !== launch || nowMs - this.#restart.atMs >= RESTART_INTERVAL_MS) {
      this.#restart = { launch, atMs: nowMs };
      await restartStore();
    }
    return false;
  }

  async #salvage(): Promise<void> {
    const { file, topology, storeOf, outdatedStore, log } = this.#options;
    const before = file.state;
    const { epoch, replicatedWallMs, isLossless = false } = before;
    const target = (await this.peers()).find(
      ({ report }) => report?.epoch === epoch && report.isStoreReady && report.storeMode !== 'replica',
    );
    if (target === undefined) return;
    const stores = { outdated: outdatedStore, current: storeOf(target.nodeId) };
    const isDrill = target.report?.storeMode === 'sole' && target.report.mustHoldWork === true;
    // A learner has nothing to merge. The records of the node's former disk stay missing until an operator gives them up.
    if (this.#member?.isLearner === true)
      return this.#change(before, { storeMode: 'replica', folderEpoch: epoch });
    const salvage = await salvageRecords(stores, replicatedWallMs, isDrill || isLossless);
    await stores.current.execute([planEndMerge(topology.own.id, 'merged')], WRITE_TIMEOUT_MS);
    log.info(salvage, 'merged the outdated replica into the store');
    await file.update((state) =>
      state.epoch === epoch ? { ...state, storeMode: 'replica', folderEpoch: epoch, salvage } : state,
    );
  }
}
