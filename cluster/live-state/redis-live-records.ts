/**
 * Live facts in the node's own Redis, a hash for each kind. One write on its way at a time, with everything that has
 * changed meanwhile; a Redis that was away, or is another one, is told everything again (continuity rule 10).
 */
import type { Clock } from '../base/clock.js';
import type { Log } from '../base/log.js';
import {
  FACTS_VERSION,
  FACT_KINDS,
  type FactKind,
  type LiveFactsPort,
  type LiveFactsStatus,
} from './live-records-port.js';
import { RedisConnection, type RedisAccess } from './redis-connection.js';

export interface RedisLiveFactsOptions {
  readonly host: string;
  readonly port: number;
  readonly access?: RedisAccess;
  readonly clock: Clock;
  readonly log: Log;
}

const DEADLINE_MS = 500;
const RETRY_MS = 200;
/** Far below what a partner waits for; a write for each change costs more than the call (measured: 6 of 16 ms of CPU). */
const GATHER_MS = 5;
/** Of one write, in characters. */
const WRITE_MAX = 256 * 1024;

function keyOf(kind: string): string {
  return `facts/${kind}`;
}

interface FactName {
  readonly kind: FactKind;
  readonly id: string;
}

interface FactRecord extends FactName {
  /** undefined: the fact is removed. */
  readonly record: string | undefined;
}

export class RedisLiveFacts implements LiveFactsPort {
  readonly #options: RedisLiveFactsOptions;
  readonly #connection: RedisConnection;
  readonly #facts = new Map<FactKind, Map<string, object>>(FACT_KINDS.map((kind) => [kind, new Map()]));
  /** What live state does not have as it is now. */
  readonly #unsent = new Map<string, FactName>();
  #isReachable = false;
  #isHeld = false;
  #writing: Promise<void> | undefined;
  #isClosed = false;

  constructor(options: RedisLiveFactsOptions) {
    this.#options = options;
    this.#connection = new RedisConnection({
      ...options,
      deadlineMs: DEADLINE_MS,
      onUp: () => {
        this.#isReachable = true;
        this.#sayAllAgain();
      },
      onDown: () => {
        this.#isReachable = false;
      },
    });
  }

  /** Resolves when connected, or half a second later. */
  open(): Promise<void> {
    return this.#connection.open();
  }

  /** Writes nothing before that: what a process before this one has left there is still to be read. */
  holdUntil(isRead: Promise<unknown>): void {
    this.#isHeld = true;
    void isRead.then(() => {
      this.#isHeld = false;
      this.#wake();
    });
  }

  /** Writes what has changed until now, if live state takes it: the next process goes on with it. Later changes are none. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#writing;
    this.#connection.close();
  }

  put(kind: FactKind, id: string, fact: object): void {
    if (this.#isClosed) return;
    const known = this.#facts.get(kind);
    if (known?.get(id) === fact) return;
    known?.set(id, fact);
    this.#change(kind, id);
  }

  remove(kind: FactKind, id: string): void {
    if (this.#isClosed) return;
    this.#facts.get(kind)?.delete(id);
    this.#change(kind, id);
  }

  async all(kind: FactKind): Promise<ReadonlyMap<string, unknown>> {
    const texts = await this.#connection.ask('tell its facts', (client) => client.hGetAll(keyOf(kind)));
    const facts = new Map<string, unknown>();
    for (const [id, text] of Object.entries(texts)) {
      try {
        facts.set(id, JSON.parse(text));
      } catch {
        this.#options.log.error({ kind, id }, 'a damaged fact is left out');
      }
    }
    return facts;
  }

  status(): LiveFactsStatus {
    return { isReachable: this.#isReachable, unsent: this.#unsent.size };
  }

  #change(kind: FactKind, id: string): void {
    this.#unsent.set(`${kind}/${id}`, { kind, id });
    this.#wake();
  }

  #wake(): void {
    if (this.#isHeld || this.#unsent.size === 0) return;
    this.#writing ??= this.#write();
  }

  #sayAllAgain(): void {
    for (const [kind, facts] of this.#facts) for (const id of facts.keys()) this.#change(kind, id);
  }

  /** As many as fit into one write, each as it is now: while a call is worked on it changes several times. */
  #take(): readonly FactRecord[] {
    const taken: FactRecord[] = [];
    let size = 0;
    for (const [key, { kind, id }] of this.#unsent) {
      if (size >= WRITE_MAX) break;
      const fact = this.#facts.get(kind)?.get(id);
      const record = fact === undefined ? undefined : JSON.stringify({ ...fact, v: FACTS_VERSION });
      taken.push({ kind, id, record });
      size += record?.length ?? 0;
      this.#unsent.delete(key);
    }
    return taken;
  }

  /** Never rejects. */
  async #write(): Promise<void> {
    const { clock, log } = this.#options;
    while (this.#unsent.size > 0) {
      await clock.sleep(GATHER_MS);
      const taken = this.#take();
      try {
        await this.#connection.ask('store facts', (client) => {
          const batch = client.multi();
          for (const { kind, id, record } of taken) {
            if (record === undefined) batch.hDel(keyOf(kind), id);
            else batch.hSet(keyOf(kind), id, record);
          }
          return batch.exec();
        });
      } catch (error) {
        if (this.#isClosed) return;
        log.debug({ err: error, count: taken.length }, 'facts are told again');
        for (const { kind, id } of taken) this.#change(kind, id);
        await clock.sleep(RETRY_MS);
      }
    }
    this.#writing = undefined;
  }
}
