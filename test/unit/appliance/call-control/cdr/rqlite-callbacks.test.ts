import { RqliteCallbacks } from '#appliance/call-control/cdr/rqlite-callbacks.js';
import { ANY_HOME_NODE } from '#appliance/call-control/ports/site-recovery-port.js';
import type { Row } from '#cluster/store/store-port.js';
import { cases } from '#test/support/cases.js';
import { openTables, putRows } from '#test/support/store/test-tables.js';

cases(
  'a stored callback is adopted by any node',
  async (row: Row, t) => {
    const store = await openTables(t, ['queue_entries']);
    const entry = {
      entry_id: 'e',
      state: 'waiting',
      home_node_id: 'removed',
      changed_wall_ms: 999,
      skills: '[]',
    };
    await putRows(store, 'queue_entries', { ...entry, ...row });
    const dataKey = { decrypt: () => '138', findDecrypted: () => '138' };
    const callbacks = new RqliteCallbacks({
      store,
      dataKey,
      deadlineMs: 1000,
      siteNodeIds: ['a', 'b'],
    } as never);
    return (await callbacks.findCallbacks(ANY_HOME_NODE, 1000)).length === 1;
  },
  [
    ['if its node has been removed', {}, true],
    ['also if that node was calling', { state: 'calling' }, true],
    ['if it has no node of its own', { home_node_id: ANY_HOME_NODE }, true],
    ['not if its node is in the site', { home_node_id: 'b' }, false],
    ['not if its node is not recorded', { home_node_id: '' }, false],
    ['not if it is finished', { state: 'completed' }, false],
    ['not if it has changed since', { changed_wall_ms: 1000 }, false],
  ],
);
