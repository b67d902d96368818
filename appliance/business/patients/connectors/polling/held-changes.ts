/** The mass changes that wait for a person. The records themselves stay in the HIS, and are read again once they are accepted. */
import type { HeldChanges, HoldDecision } from '#cluster/contracts/his-review.js';
import type { HoldKind, PollName } from '#cluster/schema/his-catalogue.js';
import type { Store } from '#cluster/store/store.js';
import { businessErrors } from '../../../errors.js';

declare module '#cluster/store/table-rows.js' {
  interface ColumnValues {
    'his_polled.feed': PollName;
  }
}

const LIST = `SELECT feed, hold_kind AS kind /* string */, day, COUNT(*) AS count, MAX(hold_wall_ms) AS wallMs /* number */
  FROM his_polled INDEXED BY his_polled_held WHERE hold_kind IS NOT NULL AND decision IS NULL GROUP BY 1, 2, 3 ORDER BY 1, 2, 3`;
const DECIDE = `UPDATE his_polled INDEXED BY his_polled_held SET decision = ? WHERE hold_kind IS NOT NULL AND decision IS NULL
  AND feed = ? AND hold_kind = ? AND day = ? AND hold_wall_ms <= ?`;

export async function listHeldChanges(store: Store): Promise<readonly HeldChanges[]> {
  return (await store.readLatest([LIST])).map((row) => ({ ...row, kind: row.kind as HoldKind }));
}

/** @throws HIS_NOT_FOUND unless the group is as the person saw it. */
export async function decideHeldChanges(
  store: Store,
  seen: HeldChanges,
  decision: HoldDecision,
): Promise<void> {
  const valuesOf = ({ feed, kind, day, wallMs }: HeldChanges) => [feed, kind, day, wallMs];
  const isAsSeen = (one: HeldChanges): boolean =>
    one.count === seen.count && valuesOf(one).join() === valuesOf(seen).join();
  if (!(await listHeldChanges(store)).some(isAsSeen)) throw businessErrors.HIS_NOT_FOUND({ what: 'change' });
  await store.write([[DECIDE, decision, ...valuesOf(seen)]]);
}
