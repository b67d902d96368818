import { dismissMissedCalls } from '#appliance/business/patients/voicemail/missed-calls.js';
import type { Row } from '#cluster/store/store-port.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { openTableContext } from '#test/support/business/table-context.js';
import { cases } from '#test/support/cases.js';
import { putRows, readLines } from '#test/support/store/test-tables.js';

cases(
  'dismissing the missed call "chosen" among others',
  async (calls: readonly Row[], t) => {
    const tables = await openTableContext(t, ['calls', 'call_steps', 'queue_entries']);
    const { store, dataKey, clock } = tables;
    const missed = {
      call_id: 'chosen',
      direction: 'inbound',
      department: 'eye',
      end_reason: 'abandoned',
      party_hash: 'one',
      caller: dataKey.encrypt('calls.caller', '13800138000'),
      opened_wall_ms: clock.wallMs() - 2000,
    };
    await putRows(store.port, 'calls', ...calls.map((call) => ({ ...missed, ...call })));
    const context = { ...tables, directory: () => exampleRouting, audit: () => true };
    const actor = { accountId: 'li', roles: ['agent'], departments: ['eye'] };
    await dismissMissedCalls(context as never, actor as never, ['chosen']);
    return readLines(store.port, 'SELECT call_id FROM call_steps');
  },
  [
    ['removes only that one', [{}, { call_id: 'other', party_hash: 'two' }], ['chosen']],
    ['spares an emergency', [{ is_emergency: 1 }], []],
    [
      'spares a caller whose earlier call was one',
      [{}, { call_id: 'earlier', is_emergency: 1, opened_wall_ms: 1_699_999_990_000 }],
      [],
    ],
    [
      'spares a caller who has called again',
      [{}, { call_id: 'later', opened_wall_ms: 1_700_000_000_000 }],
      [],
    ],
    ["spares another department's", [{ department: 'icu' }], []],
  ],
);
