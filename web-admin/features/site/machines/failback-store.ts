/** The delay of automatic failback, in minutes. 0 turns it off. */
import type { Store } from '#cluster/store/store.js';
import { FAILBACK_MINUTES_DEFAULT } from './model/decide-failback.js';

export async function readFailbackMinutes(store: Store): Promise<number> {
  const [row] = await store.readLatest(['SELECT * FROM failback_setting']);
  return row?.after_minutes ?? FAILBACK_MINUTES_DEFAULT;
}

export function saveFailbackMinutes(store: Store, minutes: number): Promise<void> {
  return store.writeOnce([['REPLACE INTO failback_setting (id, after_minutes) VALUES (1, ?)', minutes]]);
}
