/**
 * Tells a process which tables have changed, whichever node or release wrote them (docs/developer/jobs.md). Triggers count
 * the changes of each table, and the process reads all counts from its local replica once a second.
 *
 * A notification is only a hint. Any writer of the store can suppress it, so no access decision may rely on it.
 */
import type { Clock } from '../base/clock.js';
import { every } from '../base/every.js';
import type { Changes } from '../jobs/job.js';
import type { StorePort } from './store-port.js';

const READ_INTERVAL_MS = 1000;
const DEADLINE_MS = 2000;
/** A topic without a revision counts as changed this often: the store is unreachable, or has not been migrated yet. */
const READS_PER_FALLBACK = 5;
/** Every topic counts as changed this often. This bounds the effect of a dropped trigger or a frozen revision. */
const READS_PER_SWEEP = 60;

/** Returns the statements that make a table a topic. */
export function trackChanges(table: string): readonly string[] {
  return [
    `INSERT INTO change_revisions (topic) VALUES ('${table}')`,
    // Unlike an upsert, an UPDATE is not affected by the conflict clause of the statement that fires the trigger.
    ...['INSERT', 'UPDATE', 'DELETE'].map(
      (event) => `CREATE TRIGGER changes_${table}_${event.toLowerCase()} AFTER ${event} ON ${table} BEGIN
        UPDATE change_revisions SET revision = revision + 1 WHERE topic = '${table}'; END`,
    ),
  ];
}

export class ChangeFeed implements Changes {
  readonly #store: Pick<StorePort, 'query'>;
  readonly #deadlineMs: number;
  readonly #subscriptions: { readonly topics: readonly string[]; readonly listener: () => void }[] = [];
  #revisions: ReadonlyMap<unknown, unknown> = new Map();
  #reads = 0;

  /** @param deadlineMs The feed shares its requests with the process's other polls if they have the same deadline. */
  constructor(store: Pick<StorePort, 'query'>, deadlineMs = DEADLINE_MS) {
    this.#store = store;
    this.#deadlineMs = deadlineMs;
  }

  /** Reads for the life of the process. A longer interval delays every notification in proportion. */
  start(clock: Clock, intervalMs = READ_INTERVAL_MS): this {
    every(intervalMs, { clock, startsNow: true }, () => this.read());
    return this;
  }

  subscribe(topics: readonly string[], listener: () => void): void {
    this.#subscriptions.push({ topics, listener });
  }

  /** Never rejects: the subscribers find out about an unusable store from their own queries. */
  async read(): Promise<void> {
    // A failure forgets all revisions. A new epoch restarts rqlited, and its store may have equal revisions with other rows.
    const rows = await this.#store
      .query(['SELECT topic, revision FROM change_revisions'], 'none', this.#deadlineMs)
      .catch(() => []);
    const [before, after] = [this.#revisions, new Map(rows.map(({ topic, revision }) => [topic, revision]))];
    this.#revisions = after;
    this.#reads += 1;
    const hasChanged = (topic: string): boolean =>
      after.get(topic) !== before.get(topic) ||
      this.#reads % (after.has(topic) ? READS_PER_SWEEP : READS_PER_FALLBACK) === 0;
    for (const { topics, listener } of this.#subscriptions) if (topics.some(hasChanged)) listener();
  }
}
