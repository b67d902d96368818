/** Models the Redis of one node and its slightly lagging replica on the partner. */
import type { FakeClock } from '#cluster/base/clock.js';
import type { LiveRecordKind, LiveRecordsPort } from '#cluster/live-state/live-records-port.js';
import type { ProcessClock } from './process-clock.js';

/** Changes are batched, written and then replicated (redis-live-records.ts). */
const BATCH_MS = 5;
const REPLICATION_MS = 1;

export class LiveStateModel {
  readonly #clock: FakeClock;
  #own = new Map<string, string>();
  #replica = new Map<string, string>();
  #isFollowed = true;
  #unavailableUntilMs = 0;
  /** Incremented when replication stops or restarts, which discards writes in flight. */
  #session = 0;

  constructor(clock: FakeClock) {
    this.#clock = clock;
  }

  get isFollowed(): boolean {
    return this.#isFollowed;
  }

  /** A replica that reconnects performs a full resynchronisation. */
  set isFollowed(isFollowed: boolean) {
    if (isFollowed === this.#isFollowed) return;
    this.#isFollowed = isFollowed;
    this.#session += 1;
    if (isFollowed) this.#replica = new Map(this.#own);
  }

  get isUnavailable(): boolean {
    return this.#unavailableUntilMs > this.#clock.monotonicMs();
  }

  /** Restarts Redis. Its data survives, and writes wait until it is back. */
  restart(forMs: number): void {
    this.#unavailableUntilMs = this.#clock.monotonicMs() + forMs;
  }

  losePower(): void {
    this.isFollowed = false;
    this.#own = new Map();
  }

  write(key: string, text: string | undefined): void {
    const unavailableMs = this.#unavailableUntilMs - this.#clock.monotonicMs();
    if (unavailableMs > 0) {
      const own = this.#own;
      this.#clock.schedule(unavailableMs, () => {
        if (this.#own === own) this.write(key, text);
      });
      return;
    }
    set(this.#own, key, text);
    const session = this.#session;
    if (this.#isFollowed)
      this.#clock.schedule(REPLICATION_MS, () => {
        if (this.#session === session) set(this.#replica, key, text);
      });
  }

  read(whose: 'own' | 'replica', prefix: string): ReadonlyMap<string, unknown> {
    const from = whose === 'own' ? this.#own : this.#replica;
    const found = [...from].filter(([key]) => key.startsWith(prefix));
    return new Map(found.map(([key, text]) => [key.slice(prefix.length), JSON.parse(text) as unknown]));
  }

  /** Returns the live-state client for one process of the node. */
  recordsOf(clock: ProcessClock): Pick<LiveRecordsPort, 'put' | 'remove' | 'all'> {
    const waiting = new Map<string, string | undefined>();
    const write = (key: string, text: string | undefined): void => {
      if (waiting.size === 0)
        clock.schedule(BATCH_MS, () => {
          for (const change of waiting) this.write(...change);
          waiting.clear();
        });
      waiting.delete(key);
      waiting.set(key, text);
    };
    return {
      put: (kind, id, record) => {
        write(`${kind} ${id}`, JSON.stringify(record));
      },
      remove: (kind, id) => {
        write(`${kind} ${id}`, undefined);
      },
      all: (kind: LiveRecordKind) => this.#readSoon(clock, 'own', kind),
    };
  }

  replicaRecordsOf(clock: ProcessClock): Pick<LiveRecordsPort, 'all'> {
    return { all: (kind) => this.#readSoon(clock, 'replica', kind) };
  }

  async #readSoon(
    clock: ProcessClock,
    whose: 'own' | 'replica',
    kind: LiveRecordKind,
  ): Promise<ReadonlyMap<string, unknown>> {
    await clock.sleep(1);
    if (whose === 'own' && this.isUnavailable) throw new Error('live state is unavailable');
    return this.read(whose, `${kind} `);
  }
}

function set(map: Map<string, string>, key: string, text: string | undefined): void {
  if (text === undefined) map.delete(key);
  else map.set(key, text);
}
