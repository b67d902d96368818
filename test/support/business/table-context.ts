/** A feature's context for unit tests: virtual time, and an in-process store that has only the tables of that feature. */
import type { FeatureContext } from '#appliance/business/base/feature.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { Attempts } from '#cluster/jobs/attempts.js';
import { Store } from '#cluster/store/store.js';
import type { TestContext } from '../spec.js';
import { dataKey } from '../store/test-data-key.js';
import { openTables } from '../store/test-tables.js';

const log = openLog({ name: 'test', level: 'silent' });

export async function openTableContext(t: TestContext, tables: readonly string[]) {
  const port = await openTables(t, tables);
  const clock = new FakeClock();
  const context: Partial<FeatureContext> = {
    nodeId: 'a',
    store: new Store(port, clock),
    dataKey,
    attempts: new Attempts(),
    clock,
    log,
  };
  return { ...(context as FeatureContext), clock, port };
}
