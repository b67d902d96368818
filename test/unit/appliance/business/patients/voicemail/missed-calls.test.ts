import { dismissCallback } from '#appliance/business/patients/voicemail/missed-calls.js';
import type { Row } from '#cluster/store/store-port.js';
import { openTableContext } from '#test/support/business/table-context.js';
import { cases } from '#test/support/cases.js';
import { putRows, readLines } from '#test/support/store/test-tables.js';

cases(
  'finishing the callback of the call "asked"',
  async ({ calls, steps = [] }: { calls: readonly Row[]; steps?: readonly Row[] }, t) => {
    const tables = await openTableContext(t, ['calls', 'call_steps']);
    const { store, clock } = tables;
    const asked = { call_id: 'asked', party_hash: 'one', opened_wall_ms: clock.wallMs() - 2000 };
    await putRows(store.port, 'calls', ...calls.map((call) => ({ ...asked, ...call })));
    if (steps.length > 0) await putRows(store.port, 'call_steps', ...steps);
    await dismissCallback({ ...tables, audit: () => true } as never, { accountId: 'li' } as never, 'asked');
    return readLines(store.port, "SELECT call_id FROM call_steps WHERE kind = 'missedCallDismissed'");
  },
  [
    ['keeps it from returning as a missed call', { calls: [{}, { call_id: 'other' }] }, ['asked']],
    ['leaves an answered call alone', { calls: [{ answered_wall_ms: 1 }] }, []],
    [
      'leaves the mark of a call with a message free',
      { calls: [{}], steps: [{ call_id: 'asked', node: 'a', kind: 'voicemailStarted' }] },
      [],
    ],
    ['hides no missed emergency of the caller', { calls: [{}, { call_id: 'other', is_emergency: 1 }] }, []],
    [
      "ignores another caller's",
      { calls: [{}, { call_id: 'other', is_emergency: 1, party_hash: 'two' }] },
      ['asked'],
    ],
    [
      'ignores an answered one',
      { calls: [{}, { call_id: 'other', is_emergency: 1, answered_wall_ms: 1 }] },
      ['asked'],
    ],
    [
      'ignores one that is no longer listed',
      { calls: [{}, { call_id: 'other', is_emergency: 1, opened_wall_ms: 1 }] },
      ['asked'],
    ],
  ],
);
