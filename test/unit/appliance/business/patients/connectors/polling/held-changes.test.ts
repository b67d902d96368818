import { decideHeldChanges } from '#appliance/business/patients/connectors/polling/held-changes.js';
import type { Row } from '#cluster/store/store-port.js';
import { openTableContext } from '#test/support/business/table-context.js';
import { cases } from '#test/support/cases.js';
import { findErrorCode } from '#test/support/error-code.js';
import { putRows, readLines } from '#test/support/store/test-tables.js';

const HELD = { ref: 'seen', feed: 'pollAppointments', hold_kind: 'cancelled', day: 'd', hold_wall_ms: 5 };
const SEEN = { feed: 'pollAppointments', kind: 'cancelled', day: 'd', count: 1, wallMs: 5 } as const;

cases(
  "a person's decision on held changes",
  async (other: Row, t) => {
    const { store } = await openTableContext(t, ['his_polled']);
    await putRows(store.port, 'his_polled', HELD, { ...HELD, ref: 'other', ...other });
    const code = await findErrorCode(() => decideHeldChanges(store, SEEN, 'apply'));
    return (
      code ?? (await readLines(store.port, "SELECT ref FROM his_polled WHERE decision = 'apply'")).join()
    );
  },
  [
    ['is refused if the group has grown', {}, 'HIS_NOT_FOUND'],
    ['is refused if the group has changed since', { ref: 'seen', hold_wall_ms: 6 }, 'HIS_NOT_FOUND'],
    ['covers no other day', { day: 'e' }, 'seen'],
    ['covers no other kind', { hold_kind: 'missing' }, 'seen'],
    ['covers no other list', { feed: 'pollEncounters' }, 'seen'],
    ['changes no earlier decision', { decision: 'ignore' }, 'seen'],
  ],
);
