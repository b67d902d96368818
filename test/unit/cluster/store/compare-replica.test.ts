import { compareReplica } from '#cluster/store/compare-replica.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { cases } from '#test/support/cases.js';
import type { TestContext } from '#test/support/spec.js';
import { openTables, putRows } from '#test/support/store/test-tables.js';

/** The values that a row has at each read of it. The last one stays, and null stands for no row. */
type History = readonly (number | null)[];

async function open(t: TestContext, history: History, index: number) {
  const port = await openTables(t, ['his_cursors']);
  const left = [...history];
  const change = async (value: number | null | undefined) => {
    if (value === null) await port.execute([['DELETE FROM his_cursors']], 1000);
    else if (value !== undefined) await putRows(port, 'his_cursors', { feed: 'row', wall_ms: value });
  };
  await change(left[0]);
  const query: StorePort['query'] = async (...request) => {
    if (request[0][0].includes('AS row_ FROM "his_cursors"')) await change(left.shift());
    return port.query(...request);
  };
  return { query, readDatabaseIndex: async () => index };
}

const rising = (from: number): History => Array.from({ length: 20 }, (_, step) => from + 2 * step);

cases(
  'a replica, which a repair would discard if it differed,',
  async ([leader, replica, index = 1]: readonly [History, History, number?], t) => {
    const time = { ms: 0 };
    const clock = { monotonicMs: () => time.ms, sleep: async (ms: number) => (time.ms += ms) };
    const options = { leader: await open(t, leader, 1), replica: await open(t, replica, index), clock };
    const comparison = await compareReplica(options as never);
    return comparison.outcome === 'differs' ? comparison.tables.join() : comparison.outcome;
  },
  [
    ['is equal with the same row', [[1], [1]], 'equal'],
    ['differs with another value', [[1], [2]], 'his_cursors'],
    ['differs without the row', [[1], [null]], 'his_cursors'],
    ['differs with a row that the leader lacks', [[null], [1]], 'his_cursors'],
    ['is equal once it has caught up', [[2], [1, 2]], 'equal'],
    ['is equal if it was ahead of the first read', [[1, 2], [2]], 'equal'],
    ['is equal while both keep changing', [rising(2), rising(1)], 'equal'],
    ['differs if only the leader keeps changing', [rising(2), [1]], 'his_cursors'],
    ['differs if only the replica keeps changing', [[0], rising(1)], 'his_cursors'],
    ['is not judged while it lags', [[1], [2], 0], 'lagging'],
  ],
);
