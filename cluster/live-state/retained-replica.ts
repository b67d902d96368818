/**
 * Protects the local replica of the partner's live state, which is the only record of the partner's calls after it
 * fails. If the partner restarted empty before its calls were adopted here, the replica would resynchronise and become
 * empty too. Until the adoption, this node therefore withholds the password that a resynchronisation needs (continuity
 * rule 11, docs/adr/0022). An established replication link is not affected.
 *
 * The replica is never held for longer than `HOLD_TIMEOUT_MS`, because the partner's new calls need replication too.
 */
import type { Clock } from '../base/clock.js';
import type { Log } from '../base/log.js';
import type { RedisConnection } from './redis-connection.js';

export interface HeldAddress {
  readonly homeNodeId: string;
  readonly generation: number;
}

export interface ReplicaGuardOptions {
  /** This node's own Redis, where call control records its takeovers. */
  readonly own: RedisConnection;
  readonly replica: RedisConnection;
  readonly password: string;
  readonly clock: Clock;
  readonly log: Log;
}

const HOLD_TIMEOUT_MS = 30_000;

function generationOf(text: string | undefined): number {
  try {
    const { generation } = JSON.parse(text ?? '{}') as { readonly generation?: unknown };
    return typeof generation === 'number' ? generation : 0;
  } catch {
    return 0;
  }
}

export class ReplicaGuard {
  readonly #options: ReplicaGuardOptions;
  #sinceMs: number | undefined;
  /** Undefined at start-up, because the previous process may have left either setting. */
  #isKept: boolean | undefined;

  constructor(options: ReplicaGuardOptions) {
    this.#options = options;
  }

  /**
   * Withholds or restores the replication password.
   * @param held The partner's service address, if this node holds it.
   * @throws LIVE_STATE_UNAVAILABLE
   */
  async check(held: HeldAddress | undefined): Promise<void> {
    const { replica, password, clock, log } = this.#options;
    const isAdopted = held === undefined || (await this.#isAdopted(held));
    this.#sinceMs = isAdopted ? undefined : (this.#sinceMs ?? clock.monotonicMs());
    const isKept = this.#sinceMs !== undefined && clock.monotonicMs() - this.#sinceMs < HOLD_TIMEOUT_MS;
    // A restarted replica has its password again, so keep clearing it while the replica is held.
    if (!isKept && this.#isKept === false) return;
    await replica.request('update the replication settings', (client) =>
      client.configSet('masterauth', isKept ? '' : password),
    );
    if (isKept !== this.#isKept)
      log.info({ isKept }, "retention of the partner's live-state replica changed");
    this.#isKept = isKept;
  }

  async #isAdopted({ homeNodeId, generation }: HeldAddress): Promise<boolean> {
    const text = await this.#options.own.request('read the takeover record', (client) =>
      client.hGet('records/takeover', homeNodeId),
    );
    return generationOf(text ?? undefined) >= generation;
  }
}
