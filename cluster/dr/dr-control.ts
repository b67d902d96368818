/** The commands with which the promotion and failback plans change the DR node's phase. Each is safe to repeat. */
import { rename, writeFile } from 'node:fs/promises';
import type { Clock } from '../base/clock.js';
import { describeErrorChain } from '../base/errors.js';
import type { DrPhase, DrStatus, LossWindow, PeerStatus } from '../contracts/node-service.js';
import { queryRows } from '../store/result-rows.js';
import type { RqliteClient } from '../store/rqlite-client.js';
import type { EpochFile } from './epoch-file.js';
import type { EpochKeeper } from './epoch-keeper.js';
import { drErrors } from './errors.js';
import { assertMayFailBack, assertMayPromote, assertIsDrNode } from './preconditions.js';

export interface DrControlOptions {
  readonly nodeId: string;
  readonly isDrNode: boolean;
  readonly layout: string;
  readonly file: EpochFile;
  /** Changes the phase in the two-two-one layout, where it is shared through the store. */
  readonly lease?: Pick<EpochFile, 'update'> | undefined;
  readonly keeper: EpochKeeper;
  /** The nodes of the other site. */
  readonly readOtherSite: () => Promise<readonly PeerStatus[]>;
  readonly measureLoss: () => LossWindow | undefined;
  readonly store: RqliteClient;
  /** firmware-config/paths/site-role-file.ts */
  readonly roleFile: string;
  readonly readFreeBytes: () => Promise<number>;
  readonly clock: Clock;
}

const STORE_TIMEOUT_MS = 1500;
const PROMOTING_MS_MAX = 45_000;

export class DrControl {
  readonly #options: DrControlOptions;
  #inSyncAtMs: number | undefined;
  #promotingSinceMs: number | undefined;
  /** The last known size, because rqlited does not run while its disk is full. */
  #storeBytes = 0;
  #publishedRole: string | undefined;
  #publishing: Promise<unknown> = Promise.resolve();

  constructor(options: DrControlOptions) {
    this.#options = options;
  }

  /**
   * Called after each health check. Opens call handling if the panel has died in the middle of a promotion, because the
   * primary site is already fenced by then.
   * @param isInSync The local replica has everything that the leader has committed.
   */
  async observe(isInSync: boolean): Promise<void> {
    const { file, clock } = this.#options;
    const nowMs = clock.monotonicMs();
    if (isInSync) this.#inSyncAtMs = nowMs;
    this.#promotingSinceMs = file.state.phase === 'promoting' ? (this.#promotingSinceMs ?? nowMs) : undefined;
    await this.publishRole();
    if (nowMs - (this.#promotingSinceMs ?? nowMs) >= PROMOTING_MS_MAX) await this.advance('serving');
  }

  /** Tells the DR node's other processes the phase. Their store is closed while it is `promoting`. */
  publishRole(): Promise<void> {
    const { isDrNode, roleFile } = this.#options;
    const published = this.#publishing.then(async () => {
      if (!isDrNode) return;
      const role = await this.#decideRole();
      if (role === this.#publishedRole) return;
      await writeFile(`${roleFile}.new`, role);
      await rename(`${roleFile}.new`, roleFile);
      this.#publishedRole = role;
    });
    this.#publishing = published.catch(() => undefined);
    return published;
  }

  async #decideRole(): Promise<string> {
    const { file, readOtherSite } = this.#options;
    const { phase, isDrill, mustHoldWork } = file.state;
    if (phase === 'waiting' || phase === 'promoting') return phase;
    // A drill becomes a real promotion when the primary site stops responding.
    const isSiteRunning = isDrill === true && (await readOtherSite()).some(({ report }) => report !== null);
    if (isSiteRunning) return 'drill';
    if (mustHoldWork === true) return 'recovering';
    return phase === 'handingBack' ? phase : 'serving';
  }

  async status(): Promise<DrStatus> {
    const { nodeId, isDrNode, layout, keeper, readOtherSite, measureLoss, store, readFreeBytes, clock } =
      this.#options;
    const [peers, isLaunched, raft, rows, freeBytes] = await Promise.all([
      readOtherSite(),
      keeper.isLaunched(),
      store.raftStatus(STORE_TIMEOUT_MS).catch(describeErrorChain),
      queryRows(
        store,
        [
          `SELECT (SELECT MAX(opened_wall_ms) FROM calls) AS newest,
               (SELECT page_count * page_size FROM pragma_page_count, pragma_page_size) AS bytes`,
        ],
        'none',
        STORE_TIMEOUT_MS,
      ).catch(() => []),
      readFreeBytes(),
    ]);
    const newest = rows[0]?.newest;
    this.#storeBytes = Number(rows[0]?.bytes ?? this.#storeBytes);
    const loss = measureLoss();
    return {
      nodeId,
      isDrNode,
      layout,
      own: keeper.report(),
      peers,
      hasLeader: typeof raft !== 'string' && raft.leaderId !== '',
      ...(typeof raft === 'string' ? { storeProblem: raft } : { isOldStoreRunning: !isLaunched }),
      ...(loss === undefined ? {} : { loss }),
      outOfSyncMs: this.#inSyncAtMs === undefined ? null : Math.round(clock.monotonicMs() - this.#inSyncAtMs),
      newestCallWallMs: typeof newest === 'number' ? newest : null,
      storeBytes: this.#storeBytes,
      freeBytes,
    };
  }

  /**
   * Raises the epoch, which fences every node that hears of it. The keeper then recovers the store. In the two-two-one
   * layout only the phase changes.
   * @throws The errors of `assertMayPromote`, and DR_EPOCH_FILE.
   */
  async promote(promotionId: string, isOverride: boolean, isDrill = false): Promise<void> {
    const { file, lease = file, keeper } = this.#options;
    const status = await this.status();
    if (status.own.isLearner === true && lease === file && status.own.promotionId !== promotionId) {
      assertMayPromote(status, isOverride);
      await keeper.acceptLearner();
    }
    await lease.update((state) => {
      if (state.promotionId === promotionId) return state;
      assertMayPromote({ ...status, own: { ...status.own, ...state } }, isOverride);
      return {
        epoch: state.epoch + 1,
        folderEpoch: state.folderEpoch,
        storeMode: 'sole',
        phase: 'promoting',
        isFenced: false,
        replicatedWallMs: Math.min(status.newestCallWallMs ?? 0, status.own.wallMs),
        promotionId,
        isDrill,
        mustHoldWork: true,
      };
    });
    await this.publishRole();
  }

  /**
   * Moves on to a later phase.
   * @throws DR_NOT_PROMOTED, and the errors of `assertMayFailBack`.
   */
  async advance(phase: Exclude<DrPhase, 'promoting'>): Promise<void> {
    const { file, lease = file, layout, keeper } = this.#options;
    const status = await this.status();
    assertIsDrNode(status);
    const isSingle = layout === 'single';
    if (isSingle && phase === 'waiting' && status.own.phase !== 'waiting') {
      assertMayFailBack(status, 'voter');
      await keeper.giveUpVote();
    }
    await lease.update((state) => {
      if (state.phase === phase) return state;
      if (state.phase === 'waiting') throw drErrors.DR_NOT_PROMOTED();
      if (phase === 'serving') return state.phase === 'promoting' ? { ...state, phase } : state;
      assertMayFailBack(status, phase === 'returning' ? 'replica' : 'voter');
      // The restart as an ordinary voter also moves the leadership to the primary site.
      const standbyMode = isSingle ? 'replica' : 'voter';
      return { ...state, phase, storeMode: phase === 'waiting' ? standbyMode : state.storeMode };
    });
    await this.publishRole();
  }
}
