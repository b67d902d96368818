/** Publishes the keys by which the other panels recognise this one. */
import { applyMigrations } from '../migrations.js';
import type { FailoverStore } from '../failover-store.js';
import { Seals } from '../seals/seals.js';
import type { PanelNodeRecord } from './identity-port.js';
import { RqliteIdentity } from './rqlite-identity.js';

const DEADLINE_MS = 5000;

/**
 * A fenced node may do this too. A machine that replaces a destroyed one has new keys, and the failback that ends its
 * fence waits until the DR site's panel reaches it. A fenced node still never migrates the store.
 * @throws STORE_...
 */
export async function publishNode(
  seals: Seals,
  store: FailoverStore,
  record: PanelNodeRecord,
): Promise<void> {
  await applyMigrations(store, { nowWallMs: seals.options.clock.wallMs(), deadlineMs: DEADLINE_MS });
  const unfenced = new Seals({ ...seals.options, store: store.withoutFence() });
  await new RqliteIdentity({ seals: unfenced, selectTrusted: (nodes) => Promise.resolve(nodes) }).putNode(
    record,
  );
}
