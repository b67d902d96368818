/**
 * Who holds the service addresses of the pair, as the node service tells it in live state; and under which generation
 * records are written: after a takeover it is higher than whatever the dead node wrote under (continuity.md rule 15).
 */
import type { Clock } from '../../../cluster/base/clock.js';
import type { Log } from '../../../cluster/base/log.js';
import { RedisConnection, type RedisAccess } from '../../../cluster/live-state/redis-connection.js';
import { readOwnershipFacts } from '../../../cluster/live-state/redis-ownership-records.js';
import { parseOwnershipFact } from '../../../cluster/ownership/ownership-record.js';

/** Who has the service address of `home` now. */
export interface Holding {
  readonly home: string;
  readonly holder: string;
  readonly generation: number;
  /** It came here by a planned move. */
  readonly isPlanned?: boolean;
  /** Since this generation the holder has had it without a break. */
  readonly ownedFrom?: number;
}

export interface OwnGenerationOptions {
  /** Of this node's own live state. */
  readonly port: number;
  readonly access: RedisAccess;
  /** Told at each look: the node that holds the service address of `home`. */
  readonly onHolder: (holding: Holding) => void;
  readonly clock: Clock;
  readonly log: Log;
}

const LOOK_EVERY_MS = 50;
const DEADLINE_MS = 500;

export class OwnGeneration {
  readonly #options: OwnGenerationOptions;
  readonly #facts: RedisConnection;
  /** By home. */
  readonly #generations = new Map<string, number>();
  #partnerAheadMs = 0;
  #isStopped = false;

  constructor(options: OwnGenerationOptions) {
    this.#options = options;
    const { port, access, clock, log } = options;
    this.#facts = new RedisConnection({
      host: '127.0.0.1',
      port,
      access,
      deadlineMs: DEADLINE_MS,
      clock,
      log,
    });
  }

  /**
   * The sum of both addresses, which rises whichever of them is taken over; the highest would not. 0: nobody has told it yet.
   */
  get current(): number {
    return [...this.#generations.values()].reduce((sum, generation) => sum + generation, 0);
  }

  /** By how much the partner's clock is ahead of ours; 0 for as long as the two agree. */
  get partnerAheadMs(): number {
    return this.#partnerAheadMs;
  }

  open(): Promise<void> {
    return this.#facts.open();
  }

  start(): void {
    void this.#watch();
  }

  /** @throws LIVE_STATE_AWAY */
  async read(): Promise<readonly Holding[]> {
    return [...(await readOwnershipFacts(this.#facts))].flatMap(([home, text]) => {
      const fact = parseOwnershipFact(text);
      if (fact === undefined) return [];
      // Known with the address, before its calls are read.
      this.#partnerAheadMs = fact.partnerAheadMs ?? 0;
      const { holder, generation, isPlanned, ownedFrom = generation } = fact;
      return [{ home, holder, generation, isPlanned: isPlanned === true, ownedFrom }];
    });
  }

  stop(): void {
    this.#isStopped = true;
    this.#facts.close();
  }

  async #watch(): Promise<void> {
    const { clock, log, onHolder } = this.#options;
    while (!this.#isStopped) {
      try {
        for (const holding of await this.read()) {
          const { home, generation } = holding;
          this.#generations.set(home, Math.max(generation, this.#generations.get(home) ?? 0));
          onHolder(holding);
        }
      } catch (error) {
        log.debug({ err: error }, 'the generation is not known anew');
      }
      await clock.sleep(LOOK_EVERY_MS);
    }
  }
}
