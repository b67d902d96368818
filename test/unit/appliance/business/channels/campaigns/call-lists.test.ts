import { finishTask } from '#appliance/business/channels/campaigns/call-lists.js';
import { openTableContext } from '#test/support/business/table-context.js';
import { cases } from '#test/support/cases.js';
import { readLines } from '#test/support/store/test-tables.js';

cases(
  "the supervisor's tickets after an agent's result",
  async (request: object, t) => {
    const context = await openTableContext(t, ['tickets', 'ticket_targets', 'config_versions']);
    const recipient = {
      id: 'r',
      channel: 'agent',
      attempts: 0,
      content: { number: '+8613800138000', values: {} },
    };
    const parts = {
      ...context,
      nowWallMs: () => 1000,
      campaigns: { get: async () => ({ settings: { kind: 'clinic', attemptsMax: 3, retryMinutes: 30 } }) },
      recipients: { list: async () => [recipient], save: async () => true },
    };
    const supervisor = { accountId: 'wang', departmentId: 'eye' };
    await finishTask(parts as never, { id: 'r', agent: 'li', supervisor, ...request });
    return readLines(context.store.port, 'SELECT assignee FROM tickets');
  },
  [
    ['have one for "told" without an answered call', { result: 'reached' }, ['wang']],
    [
      'have one for a wrong number without one, which also ends the attempts',
      { result: 'wrongNumber' },
      ['wang'],
    ],
    ['have one for an opt-out without one', { result: 'doNotContact' }, ['wang']],
    ['have none after an answered call', { result: 'wrongNumber', callId: 'call' }, []],
    ['have none for "no answer"', { result: 'noAnswer' }, []],
  ],
);
