import { dropRemoved, flattenMerges } from '#cluster/dr/merge-patients.js';
import { assert, spec } from '#test/support/spec.js';
import { openTables, putRows, readLines } from '#test/support/store/test-tables.js';

const TABLES = ['his_removals', 'his_items', 'his_patients'];

spec('merging two patient indexes', (it) => {
  it('drops a removed item unless it has changed since, also beyond the first page', async (t) => {
    const [ledger, target] = [await openTables(t, TABLES), await openTables(t, TABLES)];
    await putRows(
      ledger,
      'his_removals',
      ...Array.from({ length: 501 }, (_, index) => ({ ref: `i${100 + index}`, wall_ms: 50 })),
    );
    const items = Object.entries({ i100: 49, i101: 50, i600: 49, other: 49 });
    await putRows(
      target,
      'his_items',
      ...items.map(([ref, wallMs]) => ({ ref, fields: '{}', changed_wall_ms: wallMs })),
    );
    await dropRemoved(ledger, target, 50);
    assert.equal(await readLines(target, 'SELECT ref FROM his_items'), ['i101', 'other']);
  });

  it('keeps a card that the target has replaced later, or with the same person', async (t) => {
    const [ledger, target] = [await openTables(t, TABLES), await openTables(t, TABLES)];
    await putRows(ledger, 'his_removals', ...['a', 'b'].map((ref) => ({ ref, person: 'li', wall_ms: 50 })));
    await putRows(
      target,
      'his_removals',
      { ref: 'a', person: 'wang', wall_ms: 51 },
      { ref: 'b', person: 'li', wall_ms: 49 },
    );
    await putRows(target, 'his_patients', { ref: 'a', fields: '{}' }, { ref: 'b', fields: '{}' });
    await dropRemoved(ledger, target, 0);
    assert.equal(
      await readLines(target, 'SELECT ref, person FROM his_patients JOIN his_removals USING (ref)'),
      ['a wang', 'b li'],
    );
  });

  it('undoes the oldest merge of a cycle', async (t) => {
    const store = await openTables(t, TABLES);
    await putRows(
      store,
      'his_patients',
      { ref: 'a', fields: '{}', merged_into: 'b', merged_wall_ms: 20 },
      { ref: 'b', fields: '{}', merged_into: 'c', merged_wall_ms: 10 },
      { ref: 'c', fields: '{}', merged_into: 'a', merged_wall_ms: 30 },
    );
    await flattenMerges(store);
    assert.equal(await readLines(store, 'SELECT ref, merged_into FROM his_patients'), ['a b', 'b', 'c b']);
  });
});
