import { reportFalseAlarm } from '#appliance/business/channels/inbox/staff-triage.js';
import type { Statement } from '#cluster/store/store-port.js';
import { openTableContext } from '#test/support/business/table-context.js';
import { cases } from '#test/support/cases.js';
import { findErrorCode } from '#test/support/error-code.js';
import { putRows, readLines } from '#test/support/store/test-tables.js';

cases(
  'the report of a false alarm',
  async (alarm: object, t) => {
    const tables = await openTableContext(t, [
      'conversations',
      'conversation_messages',
      'emergencies',
      'triage_cases',
    ]);
    const { store } = tables;
    await putRows(store.port, 'emergencies', { id: 'c' }, { id: 'other' });
    const context = {
      ...tables,
      nextId: () => 'case',
      monitor: { write: (statements: Statement[]) => store.write(statements) },
    };
    const conversation = { id: 'c', channel: 'chat', suspicion: null, emergencyWallMs: null, ...alarm };
    const code = await findErrorCode(() =>
      reportFalseAlarm(context as never, { accountId: 'li' } as never, conversation as never),
    );
    return code ?? readLines(store.port, 'SELECT id, outcome, owner FROM emergencies');
  },
  [
    [
      "closes its emergency in the agent's name, and no other",
      { emergencyWallMs: 1 },
      ['c notEmergency li', 'other'],
    ],
    ['closes the entry of a hint', { suspicion: 'hinted' }, ['c notEmergency li', 'other']],
    ['needs an alarm', {}, 'CONVERSATION_CHANGED'],
  ],
);
