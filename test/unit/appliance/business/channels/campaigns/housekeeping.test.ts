import { keepHouse } from '#appliance/business/channels/campaigns/housekeeping.js';
import type { Row } from '#cluster/store/store-port.js';
import { openTableContext } from '#test/support/business/table-context.js';
import { cases } from '#test/support/cases.js';
import { putRows, readLines } from '#test/support/store/test-tables.js';

const TABLES = [
  'campaigns',
  'campaign_recipients',
  'campaign_counts',
  'sms_messages',
  'outbound_calls',
  'sms_opt_outs',
];

cases(
  'a correction that waits for a person, and its list',
  async ({ row, state = 'running' }: { row?: Row; state?: string }, t) => {
    const { store } = await openTableContext(t, TABLES);
    const recipient = { campaign_id: 'c', channel: 'sms', state: 'cancelled', result: null, ...row };
    await putRows(store.port, 'campaigns', { id: 'c', state, settings: '{}', ends_wall_ms: 9000 });
    await putRows(store.port, 'campaign_recipients', { expires_wall_ms: 5001, ...recipient });
    await putRows(store.port, 'campaign_counts', {
      campaign_id: 'c',
      state: 'cancelled',
      result: row?.['result'] ?? '',
      count: 1,
    });
    await keepHouse({ store, nowWallMs: () => 5000 } as never);
    return readLines(
      store.port,
      "SELECT IFNULL(result, 'withheld'), c.state FROM campaign_recipients, campaigns c",
    );
  },
  [
    ['stay until the appointment', {}, ['withheld running']],
    ['stay during a pause', { state: 'paused' }, ['withheld paused']],
    ['expire with the appointment', { row: { expires_wall_ms: 5000 } }, ['expired running']],
    ['expire when the list is stopped', { state: 'stopped' }, ['expired stopped']],
    [
      'differ from a message that was cancelled',
      { row: { result: 'deceased', expires_wall_ms: 5000 } },
      ['deceased finished'],
    ],
  ],
);
