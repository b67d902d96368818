import { clusterErrors } from '#cluster/errors.js';
import { QueryBatcher } from '#cluster/store/query-batcher.js';
import type { ReadLevel } from '#cluster/store/store-port.js';
import { assert, spec } from '#test/support/spec.js';

/** Runs queries in one turn against a store that echoes each statement, and refuses or fails on two of them. */
async function runTogether(queries: readonly (readonly [string, ReadLevel, number])[]) {
  const requests: string[] = [];
  const batcher = new QueryBatcher((statements) => {
    const texts = statements.map(([sql]) => sql);
    requests.push(texts.join());
    if (texts.includes('wrong')) throw clusterErrors.STORE_REFUSED({ statement: 'wrong', problem: 'syntax' });
    if (texts.includes('down')) throw clusterErrors.STORE_NO_LEADER({ host: 'a', port: 1 });
    return Promise.resolve(texts.map((sql) => [{ sql }]));
  });
  const results = await Promise.all(
    queries.map(([sql, level, deadlineMs]) =>
      batcher.query([sql], level, deadlineMs).then(
        ([row]) => row?.['sql'],
        () => 'failed',
      ),
    ),
  );
  return { requests, results };
}

spec('query batching', (it) => {
  it('combines only short queries with the same level and deadline', async () => {
    const { requests, results } = await runTogether([
      ['a', 'none', 2000],
      ['b', 'weak', 2000],
      ['c', 'none', 2000],
      ['d', 'none', 300],
      ['e', 'none', 10_000],
      ['f', 'none', 10_000],
    ]);
    assert.equal(requests.toSorted(), ['a,c', 'b', 'd', 'e', 'f']);
    assert.equal(results, ['a', 'b', 'c', 'd', 'e', 'f']);
  });

  it('fails only the refused statement of a batch, and repeats nothing in an outage', async () => {
    const { requests, results } = await runTogether([
      ['a', 'none', 2000],
      ['wrong', 'none', 2000],
      ['b', 'weak', 2000],
      ['down', 'weak', 2000],
    ]);
    assert.equal(requests, ['a,wrong', 'a', 'wrong', 'b,down']);
    assert.equal(results, ['a', 'failed', 'failed', 'failed']);
  });

  it('runs equal queries of a batch once, and tells parameters apart', async () => {
    const sent: unknown[] = [];
    const batcher = new QueryBatcher((statements) => {
      sent.push(...statements.map(([, value]) => value));
      return Promise.resolve(statements.map(([, value]) => [{ value }]));
    });
    const values = [1, 1, '1', 2, 1];
    const results = await Promise.all(
      values.map((value) => batcher.query(['SELECT ?', value], 'none', 2000)),
    );
    assert.equal(
      results,
      values.map((value) => [{ value }]),
    );
    await batcher.query(['SELECT ?', 1], 'none', 2000);
    assert.equal(sent, [1, '1', 2, 1]);
  });
});
