/** Counts the authorities and the unusable values that each interface sends. A crash loses the last few seconds. */
import { randomUUID } from 'node:crypto';
import { DAY_MS } from '#cluster/base/durations.js';
import type { InputCount } from '#cluster/contracts/his-review.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { FeatureContext } from '../../../base/feature.js';
import type { Tally } from '../../connectors/his-adapter.js';

declare module '#cluster/store/table-rows.js' {
  interface ColumnValues {
    'his_input_counts.kind': InputCount['kind'];
  }
}

/** Limits the rows of a sender that puts a different value into the authority of each message. */
const NAMES_MAX = 200;
const NAME_LENGTH_MAX = 256;

const ADD = `INSERT INTO his_input_counts (interface_id, day, kind, name, count, wall_ms) VALUES (?, ?, ?, ?, ?, ?)
  ON CONFLICT DO UPDATE SET count = count + excluded.count, wall_ms = excluded.wall_ms`;
const LIST = `SELECT interface_id AS interfaceId, kind, name, SUM(count) AS count /* number */, MAX(wall_ms) AS lastWallMs /* number */
  FROM his_input_counts GROUP BY 1, 2, 3 ORDER BY 1, 2, 4 DESC, 3`;

type Context = Pick<FeatureContext, 'store' | 'clock' | 'isServing'>;

export class InputCounts {
  readonly #context: Context;
  /** What has not been written yet. */
  readonly #counters = new Map<
    string,
    Pick<InputCount, 'interfaceId' | 'kind' | 'name'> & { count: number }
  >();
  /** A batch whose write failed may have been committed, so it is sent again unchanged and under the same ID. */
  #batch: { readonly id: string; readonly statements: readonly Statement[] } | undefined;
  #flushing: Promise<unknown> = Promise.resolve();

  constructor(context: Context) {
    this.#context = context;
  }

  tallyOf(interfaceId: string): Tally {
    return (kind, written = '') => {
      const name = written.slice(0, NAME_LENGTH_MAX);
      const key = `${interfaceId} ${kind} ${name}`;
      const counter = this.#counters.get(key) ?? { interfaceId, kind, name, count: 0 };
      counter.count += 1;
      if (kind !== 'authority' || this.#counters.size < NAMES_MAX) this.#counters.set(key, counter);
    };
  }

  /** Never rejects: counts that could not be written wait for the next call. */
  async flush(): Promise<void> {
    this.#flushing = this.#flushing.then(() => this.#write()).catch(() => undefined);
    await this.#flushing;
  }

  async list(): Promise<readonly InputCount[]> {
    await this.flush();
    return this.#context.store.readLatest([LIST]);
  }

  async #write(): Promise<void> {
    const { clock, isServing } = this.#context;
    if (!isServing()) return;
    await this.#sendBatch();
    const due = [...this.#counters.values()].filter(({ count }) => count > 0);
    if (due.length === 0) return;
    const wallMs = Math.floor(clock.wallMs());
    const day = Math.floor(wallMs / DAY_MS);
    this.#batch = {
      id: randomUUID(),
      statements: due.map(({ interfaceId, kind, name, count }) => [
        ADD,
        interfaceId,
        day,
        kind,
        name,
        count,
        wallMs,
      ]),
    };
    for (const counter of due) counter.count = 0;
    await this.#sendBatch();
  }

  async #sendBatch(): Promise<void> {
    if (this.#batch !== undefined) await this.#context.store.write(this.#batch.statements, this.#batch.id);
    this.#batch = undefined;
  }
}
