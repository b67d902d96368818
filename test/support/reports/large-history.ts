/** A store with 100,000 contacts, whose export a test can pause. */
import type { StorePort } from '#cluster/store/store-port.js';
import { WALL_MS } from '../panel/open-panel.js';
import type { TestContext } from '../spec.js';
import { startStore, STORE_MS } from './report-site.js';

export const CONTACTS = 100_000;

export interface LargeHistory extends StorePort {
  /** Holds back every page of contacts but the first, until the returned function is called. */
  pause(): () => void;
}

/** The contacts are in the 12 days before `WALL_MS`. */
export async function startLargeHistory(t: TestContext): Promise<LargeHistory> {
  const store = await startStore(t);
  const sql = `WITH RECURSIVE numbers(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < ?)
    INSERT INTO report_segments (wall_ms, contact_id, kind, part, period_wall_ms, channel, department, agent, outcome, wait_ms, talk_ms)
    SELECT ? + n * 10000, 'call-' || n, 'queue', 0, 0, 'voice', 'reception', '1001', 'answered', 5000, 60000 FROM numbers`;
  await store.execute([[sql, CONTACTS, WALL_MS - CONTACTS * 10_000]], STORE_MS);
  let resumed = Promise.resolve();
  return {
    execute: (...request) => store.execute(...request),
    async query(statement, level, deadlineMs) {
      if (statement[0].includes('(wall_ms, contact_id, kind, part) <')) await resumed;
      return store.query(statement, level, deadlineMs);
    },
    pause() {
      let resume = (): void => undefined;
      resumed = new Promise((resolve) => {
        resume = resolve;
      });
      return resume;
    },
  };
}
