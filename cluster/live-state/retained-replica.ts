/**
 * The copy of the partner's live state is all that is left of its calls when it dies. Should the partner come back empty
 * before its calls go on here, the copy would follow it and be empty too: until then this node does not say the password
 * that a new copy needs (continuity rule 11, docs/adr/0022). A link that is up stays up.
 *
 * Never: keep it for longer than KEPT_MS_MAX, for the partner's new calls need a copy as well.
 */
import type { Clock } from '../base/clock.js';
import type { Log } from '../base/log.js';
import type { RedisConnection } from './redis-connection.js';

export interface HeldAddress {
  readonly home: string;
  readonly generation: number;
}

export interface KeptCopyOptions {
  /** This node's own live state: call control says there what it has taken over. */
  readonly own: RedisConnection;
  readonly copy: RedisConnection;
  readonly password: string;
  readonly clock: Clock;
  readonly log: Log;
}

const KEPT_MS_MAX = 30_000;

function generationOf(text: string | undefined): number {
  try {
    const { generation } = JSON.parse(text ?? '{}') as { readonly generation?: unknown };
    return typeof generation === 'number' ? generation : 0;
  } catch {
    return 0;
  }
}

export class KeptCopy {
  readonly #options: KeptCopyOptions;
  #sinceMs: number | undefined;
  /** Undefined: a process before this one may have left it either way. */
  #isKept: boolean | undefined;

  constructor(options: KeptCopyOptions) {
    this.#options = options;
  }

  /** @param held the partner's address, if it is here. @throws LIVE_STATE_AWAY */
  async look(held: HeldAddress | undefined): Promise<void> {
    const { copy, password, clock, log } = this.#options;
    const isAdopted = held === undefined || (await this.#isAdopted(held));
    this.#sinceMs = isAdopted ? undefined : (this.#sinceMs ?? clock.monotonicMs());
    const isKept = this.#sinceMs !== undefined && clock.monotonicMs() - this.#sinceMs < KEPT_MS_MAX;
    // A copy that was restarted has the password again: said anew for as long as it counts.
    if (!isKept && this.#isKept === false) return;
    await copy.ask('keep its copy', (client) => client.configSet('masterauth', isKept ? '' : password));
    if (isKept !== this.#isKept) log.info({ isKept }, "copy of the partner's live state");
    this.#isKept = isKept;
  }

  async #isAdopted({ home, generation }: HeldAddress): Promise<boolean> {
    const text = await this.#options.own.ask('say what was taken over', (client) =>
      client.hGet('facts/takeover', home),
    );
    return generationOf(text ?? undefined) >= generation;
  }
}
