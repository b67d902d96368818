import {
  encryptPhone,
  planAddMessage,
} from '#appliance/business/channels/conversations/conversation-rows.js';
import { endSilentConversations } from '#appliance/business/channels/inbox/conversation-timeouts.js';
import { MINUTE_MS } from '#cluster/base/durations.js';
import type { Row, Statement } from '#cluster/store/store-port.js';
import { openTableContext } from '#test/support/business/table-context.js';
import { cases } from '#test/support/cases.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import { putRows, readLines } from '#test/support/store/test-tables.js';

/** Ordinarily, the patient of a queued chat has written last, and the browser is connected. */
interface Given {
  readonly silentMinutes: number;
  readonly awayMinutes?: number;
  readonly isAnswered?: true;
  readonly row?: Row;
  readonly outcome?: string;
}

const TABLES = [
  'conversations',
  'conversation_messages',
  'emergencies',
  'tickets',
  'ticket_targets',
  'config_versions',
];
const EMERGENCY = { emergency_wall_ms: 1000 };
const OVER = { silentMinutes: 31 };

cases(
  'a silent conversation',
  async ({ silentMinutes, awayMinutes = 0, isAnswered, row, outcome }: Given, t) => {
    const context = await openTableContext(t, TABLES);
    const { store, clock } = context;
    const wallMs = clock.wallMs() - silentMinutes * MINUTE_MS;
    await putRows(store.port, 'conversations', {
      id: 'c',
      channel: 'chat',
      state: isAnswered ? 'active' : 'queued',
      phone: encryptPhone(dataKey, '+8613800138000')[1],
      queued_wall_ms: 1000,
      changed_wall_ms: wallMs,
      seen_wall_ms: clock.wallMs() - awayMinutes * MINUTE_MS,
      ...row,
    });
    const sender = isAnswered ? 'agent' : 'patient';
    await store.write([planAddMessage(dataKey, 'c', { id: 'm', sender, text: 'hello', wallMs })]);
    if (outcome !== undefined)
      await putRows(store.port, 'emergencies', { id: 'c', outcome, closed_wall_ms: clock.wallMs() });
    await endSilentConversations(context, {
      write: (statements: Statement[]) => store.write(statements),
    } as never);
    const lines = await readLines(
      store.port,
      `SELECT state FROM conversations UNION ALL SELECT 'ticket' FROM tickets
        UNION ALL SELECT 'listed as ' || reason FROM emergencies WHERE outcome IS NULL`,
    );
    return lines.join(', ');
  },
  [
    ['waits 30 minutes for an agent', { silentMinutes: 30 }, 'queued'],
    ['then becomes a ticket', OVER, 'ended, ticket'],
    ['waits 10 minutes for the browser', { silentMinutes: 5, awayMinutes: 10 }, 'queued'],
    ['ends once it has been away for longer', { silentMinutes: 5, awayMinutes: 11 }, 'ended, ticket'],
    ['needs no ticket after a reply', { silentMinutes: 11, isAnswered: true }, 'ended'],
    ['of an emergency waits while the browser is there', { silentMinutes: 999, row: EMERGENCY }, 'queued'],
    [
      'of an emergency waits 30 minutes without it',
      { silentMinutes: 30, awayMinutes: 30, row: EMERGENCY },
      'queued',
    ],
    [
      'of an emergency is then listed',
      { ...OVER, awayMinutes: 11, row: EMERGENCY },
      'ended, listed as emergency',
    ],
    [
      'of an emergency by SMS waits without end',
      { silentMinutes: 9999, awayMinutes: 9999, row: { ...EMERGENCY, channel: 'sms' } },
      'queued',
    ],
    [
      'of an answered emergency outlasts the browser',
      { silentMinutes: 10, awayMinutes: 11, isAnswered: true, row: EMERGENCY },
      'active',
    ],
    [
      'of an answered emergency ends, and stays listed',
      { silentMinutes: 11, isAnswered: true, row: EMERGENCY },
      'ended, listed as emergency',
    ],
    ['of a closed emergency ends', { ...OVER, row: EMERGENCY, outcome: 'helped' }, 'ended'],
    [
      'of a false alarm becomes a ticket',
      { ...OVER, row: { ...EMERGENCY, suspicion: 'cleared' }, outcome: 'notEmergency' },
      'ended, ticket',
    ],
    [
      'of an open emergency is no false alarm',
      { ...OVER, awayMinutes: 11, row: { ...EMERGENCY, suspicion: 'cleared' } },
      'ended, listed as emergency',
    ],
    ['with a hint is listed', { ...OVER, row: { suspicion: 'hinted' } }, 'ended, listed as suspected'],
    ['with a denial becomes a ticket', { ...OVER, row: { suspicion: 'cleared' } }, 'ended, ticket'],
  ],
);
