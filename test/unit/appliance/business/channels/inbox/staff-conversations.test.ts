/** The ways in which staff end or take a conversation that may be an emergency. */
import { planAddMessage } from '#appliance/business/channels/conversations/conversation-rows.js';
import { findConversation } from '#appliance/business/channels/inbox/conversation-store.js';
import { endConversation, takeEmergency } from '#appliance/business/channels/inbox/staff-conversations.js';
import type { Row, Statement } from '#cluster/store/store-port.js';
import { openTableContext } from '#test/support/business/table-context.js';
import { cases } from '#test/support/cases.js';
import { findErrorCode } from '#test/support/error-code.js';
import type { TestContext } from '#test/support/spec.js';
import { putRows, readLines } from '#test/support/store/test-tables.js';

const NOW_MS = 1_700_000_000_000;

interface Given {
  readonly conversation?: Row;
  /** Who has written since the assignment to agent 1, which was a minute ago. */
  readonly senders?: readonly ('patient' | 'agent')[];
  /** The state of the SMS with the last message. */
  readonly smsState?: string;
}

async function open(t: TestContext, { conversation, senders = ['agent'], smsState }: Given) {
  const tables = await openTableContext(t, [
    'conversations',
    'conversation_messages',
    'emergencies',
    'sms_messages',
  ]);
  const { store, dataKey } = tables;
  const monitor = {
    write: (statements: readonly Statement[]) => store.write(statements),
    countActive: () => 0,
  };
  const context = { ...tables, monitor, directory: () => ({ dispositions: [], agents: [] }) } as never;
  const row = {
    id: 'c',
    channel: 'chat',
    state: 'active',
    agent: '1',
    skills: '[]',
    callback: 'offered',
    emergency_wall_ms: 1,
  };
  await putRows(store.port, 'conversations', { ...row, ...conversation });
  const add = (id: string, message: object) =>
    store.write([
      planAddMessage(dataKey, 'c', { id, sender: 'system', text: 'x', wallMs: NOW_MS - 60_000, ...message }, [
        '1',
      ]),
    ]);
  await add('assigned', { notice: 'assigned' });
  for (const [index, sender] of senders.entries()) await add(`m${index}`, { sender });
  if (smsState !== undefined)
    await putRows(store.port, 'sms_messages', { id: `m${senders.length - 1}`, state: smsState });
  return { context, store, add, read: async (sql: string) => (await readLines(store.port, sql)).join() };
}

const ORDINARY = { emergency_wall_ms: null, callback: null };
/** The patient has asked to be called, so a reply is enough to end the conversation and leave the emergency open. */
const TO_CALL = { conversation: { callback: 'requested' } };
const NEEDS_OUTCOME = 'PANEL_BAD_REQUEST, active';

cases(
  'ending a conversation',
  async (
    {
      outcome,
      meanwhile,
      ...given
    }: Given & { outcome?: 'helped'; meanwhile?: 'writes' | 'isTaken' | 'asksForCall' },
    t,
  ) => {
    const { context, store, add, read } = await open(t, given);
    const seen = (await findConversation(context, 'c'))!;
    if (meanwhile === 'writes') await add('late', { sender: 'patient' });
    if (meanwhile === 'isTaken') await store.write([["UPDATE conversations SET agent = '2'"]]);
    if (meanwhile === 'asksForCall') await store.write([["UPDATE conversations SET callback = 'requested'"]]);
    const ending = { disposition: 'done', ...(outcome && { outcome }) };
    const code = await findErrorCode(() =>
      endConversation(context, { accountId: 'li' } as never, seen, ending),
    );
    const entry = await read("SELECT reason, IFNULL(outcome, 'open'), owner FROM emergencies");
    return [code, await read('SELECT state FROM conversations'), entry].filter(Boolean).join(', ');
  },
  [
    ['needs an outcome although the agent has replied', {}, NEEDS_OUTCOME],
    ['needs an outcome without a reply', { ...TO_CALL, senders: [] }, NEEDS_OUTCOME],
    [
      "needs an outcome after the patient's next message",
      { ...TO_CALL, senders: ['agent', 'patient'] },
      NEEDS_OUTCOME,
    ],
    [
      'needs an outcome if the patient writes at that moment',
      { ...TO_CALL, meanwhile: 'writes' },
      NEEDS_OUTCOME,
    ],
    ['needs an outcome in the queue', { conversation: { state: 'queued' } }, 'PANEL_BAD_REQUEST, queued'],
    ...['failed', 'expired', 'cancelled', 'optedOut', 'limited'].map(
      (smsState) =>
        [
          `needs an outcome if the SMS of the reply is ${smsState}`,
          { ...TO_CALL, smsState },
          NEEDS_OUTCOME,
        ] as const,
    ),
    [
      'counts an SMS that is on its way as a reply',
      { ...TO_CALL, smsState: 'sent' },
      'ended, emergency open',
    ],
    ['records an outcome', { senders: [], outcome: 'helped' }, 'ended, emergency helped li'],
    [
      'records none if a colleague has taken it',
      { outcome: 'helped', meanwhile: 'isTaken' },
      'CONVERSATION_CHANGED, active',
    ],
    [
      'leaves it open if the patient has asked for a call',
      { conversation: { callback: 'requested' } },
      'ended, emergency open',
    ],
    [
      'leaves it open if the patient asks at that moment',
      { meanwhile: 'asksForCall' },
      'ended, emergency open',
    ],
    [
      'leaves it open if the patient has left',
      { conversation: { state: 'ended', ended_by: 'patient' } },
      'ended, emergency open',
    ],
    [
      'records an outcome then too',
      { conversation: { state: 'ended' }, outcome: 'helped' },
      'ended, emergency helped li',
    ],
    [
      'lists an unanswered urgency question',
      { conversation: { ...ORDINARY, suspicion: 'asked' } },
      'ended, suspected open',
    ],
    [
      'does not list a hint that the agent has seen',
      { conversation: { ...ORDINARY, suspicion: 'hinted' } },
      'ended',
    ],
    ['needs no reply in an ordinary conversation', { conversation: ORDINARY, senders: [] }, 'ended'],
  ],
);

cases(
  'a colleague who asks for a conversation',
  async (given: Given, t) => {
    const { context, read } = await open(t, given);
    return (
      (await findErrorCode(() => takeEmergency(context, '2', 'c'))) ??
      read('SELECT state, agent FROM conversations')
    );
  },
  [
    ['gets an emergency from the queue', { conversation: { state: 'queued', agent: null } }, 'active 2'],
    ['gets an emergency without a reply', { ...TO_CALL, senders: [] }, 'active 2'],
    ['gets no emergency that is being answered', {}, 'CONVERSATION_CHANGED'],
    [
      'gets no ordinary conversation',
      { conversation: { ...ORDINARY, state: 'queued' } },
      'CONVERSATION_CHANGED',
    ],
  ],
);
