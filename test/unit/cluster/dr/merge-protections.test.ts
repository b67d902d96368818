import { dropErased } from '#cluster/dr/merge-protections.js';
import { assert, spec } from '#test/support/spec.js';
import { run } from '#test/support/store/sample-rows.js';
import { openTables, putRows, readLines } from '#test/support/store/test-tables.js';

spec('a merge or a restore', (it) => {
  it('drops the index of the recordings that were erased since a time, and of no others', async (t) => {
    const ledger = await openTables(t, ['expired_recordings']);
    const target = await openTables(t, [
      'recording_parts',
      'recording_keys',
      'recording_copies',
      'rewrapped_calls',
    ]);
    // These fill the first page.
    await run(ledger, [
      `WITH RECURSIVE n(i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM n WHERE i < 999)
        INSERT INTO expired_recordings SELECT i, 0, 0, '', 0, 60 FROM n`,
    ]);
    await putRows(
      ledger,
      'expired_recordings',

      { call_id: 'erased', erased_wall_ms: 50 },
      { call_id: 'earlier', erased_wall_ms: 49 },
      { call_id: 'planned', expired_wall_ms: 60 },
    );
    const kept = ['earlier', 'live', 'planned'];
    for (const id of ['0', 'erased', ...kept]) {
      await putRows(target, 'recording_parts', { part_id: `part ${id}`, call_id: id });
      await putRows(target, 'recording_keys', { part_id: `part ${id}` });
      await putRows(target, 'recording_copies', { part_id: `part ${id}` });
      await putRows(target, 'rewrapped_calls', { call_id: id });
    }
    await dropErased(ledger, target, 50);
    assert.equal(await readLines(target, 'SELECT call_id FROM rewrapped_calls'), kept);
    for (const table of ['recording_parts', 'recording_keys', 'recording_copies'])
      assert.equal(
        await readLines(target, `SELECT part_id FROM ${table}`),
        kept.map((id) => `part ${id}`),
      );
  });
});
