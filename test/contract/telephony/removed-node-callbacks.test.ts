import { RqliteSiteRecovery } from '#appliance/call-control/cdr/rqlite-site-recovery.js';
import { ANY_HOME_NODE } from '#appliance/call-control/ports/site-recovery-port.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import { assert, spec } from '#test/support/spec.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import { openRqlitedStore } from '#test/support/store/test-store.js';

const deadlineMs = 20_000;
const INSERT = `INSERT INTO queue_entries (entry_id, call_id, node, home_node_id, generation, revision, department, priority,
  number, arrived_wall_ms, state, attempts, changed_wall_ms) VALUES (?1, ?1, ?1, ?1, 1, 1, 'reception', 0, ?2, 0, 'waiting', 0, 0)`;

spec('the callback requests of a removed node', { deadlineMs: 60_000 }, (it) => {
  it('are taken by the site that is in service, like those that the DR site has given back', async (t) => {
    const store = await openRqlitedStore(t);
    await applyMigrations(store, { nowWallMs: 0, deadlineMs });
    const number = dataKey.encrypt('queue_entries.number', '+8613800000001');
    await store.execute(
      [ANY_HOME_NODE, 'a', 'b', 'd'].map((id) => [INSERT, id, number]),
      deadlineMs,
    );
    const recovery = new RqliteSiteRecovery({ store, dataKey, deadlineMs, siteNodeIds: ['b', 'd'] });
    const requests = await recovery.findCallbacksOf([ANY_HOME_NODE]);
    assert.equal(
      requests.map(({ homeNodeId }) => homeNodeId),
      [ANY_HOME_NODE, 'a'],
    );
  });
});
