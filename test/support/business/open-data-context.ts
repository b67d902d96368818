import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { Store } from '#cluster/store/store.js';
import type { TestContext } from '../spec.js';
import { dataKey } from '../store/test-data-key.js';
import { openTables } from '../store/test-tables.js';
import { withSettings } from './data-context.js';

const log = openLog({ name: 'test', level: 'silent' });

/** Returns a `DataContext` on a fake clock, whose store has the settings and the named tables. */
export async function openDataContext(t: TestContext, ...tables: readonly string[]) {
  const clock = new FakeClock();
  const store = new Store(
    await openTables(t, ['config_versions', 'active_settings', 'operations', ...tables]),
    clock,
  );
  return withSettings({ store, dataKey, timeZone: 'Asia/Shanghai', clock, log });
}
