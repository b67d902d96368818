/** A real rqlited that is the only member of its store, and the rows that it has acknowledged. */
import { readdirSync } from 'node:fs';
import { assert, type TestContext } from '../spec.js';
import { EpochNode } from './epoch-node.js';
import { eventually, TIMEOUT_MS } from './member-scene.js';
import { raftTimers } from './rqlited-group.js';

/** rqlited keeps only five entries before a snapshot, so the log cannot make up for a faulty one. */
export const SHORT_LOG = ['-raft-snap=4', '-raft-snap-int=1h', ...raftTimers('200ms')];

export class SoleVoter {
  readonly node: EpochNode;
  readonly #acknowledged: number[] = [];
  #next = 0;

  private constructor(node: EpochNode) {
    this.node = node;
  }

  /** @param prepare Runs before the first start that counts. */
  static async start(t: TestContext, flags = SHORT_LOG, prepare?: (node: EpochNode) => Promise<void>) {
    const { a } = await EpochNode.startSite(t, 'alone', flags);
    if (prepare !== undefined) await a.powerOff().then(() => prepare(a).then(() => a.powerOn()));
    // Without a key, a write that is applied twice shows.
    const sql = 'CREATE TABLE IF NOT EXISTS marks (n INTEGER, body TEXT)';
    await eventually('the table exists', () => a.store.execute([[sql]], TIMEOUT_MS));
    return new SoleVoter(a);
  }

  /** The oldest first. */
  get snapshotIds(): readonly string[] {
    return readdirSync(this.node.snapshotFolder)
      .filter((name) => /^[\d-]+$/.test(name))
      .toSorted((one, other) => one.localeCompare(other, 'en', { numeric: true }));
  }

  /** Tries each write once. Some rows need several pages, in SQLite and in the Raft log. */
  async write(rows = 1): Promise<void> {
    for (const end = this.#next + rows; this.#next < end;) {
      const n = this.#next;
      this.#next += 1;
      const body = Array.from({ length: 1 + (n % 7) * 300 }, (_, place) => String(place * n)).join();
      await this.node.store.execute([['INSERT INTO marks VALUES (?, ?)', n, body]], TIMEOUT_MS);
      this.#acknowledged.push(n);
    }
  }

  /** Waits for a leader, and expects an intact database with each acknowledged row once. */
  async assertAllRows(): Promise<void> {
    const query = (sql: string) => this.node.store.query([sql], 'strong', TIMEOUT_MS);
    await this.node.untilOpenedOrExited();
    assert.ok(this.node.isStoreRunning, 'rqlited does not start');
    await eventually('the store has a leader', () => query('SELECT 1'));
    assert.equal(await query('SELECT * FROM pragma_integrity_check'), [{ integrity_check: 'ok' }]);
    const found = (await query('SELECT n FROM marks')).map(({ n }) => n);
    const distinct = new Set(found);
    const lost = this.#acknowledged.filter((n) => !distinct.has(n));
    assert.equal({ lost, repeated: found.length - distinct.size }, { lost: [], repeated: 0 });
  }
}
