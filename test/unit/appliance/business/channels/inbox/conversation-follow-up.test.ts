import {
  CONVERSATION_COLUMNS,
  encryptPhone,
  planAddMessage,
  readConversation,
  type NewMessage,
} from '#appliance/business/channels/conversations/conversation-rows.js';
import {
  describeEmergencies,
  planConversationTicket,
  planListEntry,
} from '#appliance/business/channels/inbox/conversation-follow-up.js';
import { AGAIN, IDLE } from '#cluster/jobs/job.js';
import type { Row } from '#cluster/store/store-port.js';
import { openTableContext } from '#test/support/business/table-context.js';
import { cases } from '#test/support/cases.js';
import type { TestContext } from '#test/support/spec.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import { putRows, readLines } from '#test/support/store/test-tables.js';

interface Given {
  readonly conversation?: Row;
  readonly messages?: readonly Partial<NewMessage>[];
  readonly entry?: Row;
}

const TABLES = [
  'conversations',
  'conversation_messages',
  'emergencies',
  'tickets',
  'ticket_targets',
  'config_versions',
];
const [, PHONE] = encryptPhone(dataKey, '138');
const ORDINARY = { emergency_wall_ms: null };
const CLOSED = { outcome: 'helped', closed_wall_ms: 5000 };

async function open(t: TestContext, { conversation, messages = [{}], entry }: Given) {
  const context = await openTableContext(t, TABLES);
  const { store } = context;
  const row = {
    id: 'c',
    channel: 'chat',
    state: 'ended',
    skills: '[]',
    department: 'er',
    emergency_wall_ms: 1000,
  };
  await putRows(store.port, 'conversations', { ...row, phone: PHONE, ...conversation });
  if (entry !== undefined)
    await putRows(store.port, 'emergencies', { id: 'c', reason: 'emergency', ...entry });
  for (const [index, one] of messages.entries()) {
    const message = { id: `m${index}`, sender: 'patient', text: 'pain', wallMs: 2000, ...one } as const;
    await store.write([planAddMessage(dataKey, 'c', message, ['1'])]);
  }
  const [stored] = await store.read([`SELECT ${CONVERSATION_COLUMNS} FROM conversations`]);
  const readOpen = async () =>
    (await store.read(['SELECT * FROM emergencies WHERE outcome IS NULL'])).map(
      ({ reason, department, phone, text }) =>
        [
          reason,
          department,
          phone && dataKey.decrypt('emergencies.phone', phone),
          text && dataKey.decrypt('emergencies.text', text),
        ].join('|'),
    );
  return { context, store, conversation: readConversation(dataKey, stored!), readOpen };
}

async function list(given: Given & { number?: string }, t: TestContext): Promise<string> {
  const { context, store, conversation, readOpen } = await open(t, given);
  await store.write(await planListEntry(context, conversation, given.number ? { number: given.number } : {}));
  return (await readOpen()).join();
}

cases('a conversation that has ended', list, [
  ['is listed if it is an emergency', {}, 'emergency|er|138|pain'],
  [
    'is listed if the urgency question is open',
    { conversation: { ...ORDINARY, suspicion: 'asked' } },
    'suspected|er|138|pain',
  ],
  ['is listed after a hint', { conversation: { ...ORDINARY, suspicion: 'hinted' } }, 'suspected|er|138|pain'],
  ['is not listed after a denial', { conversation: { ...ORDINARY, suspicion: 'cleared' } }, ''],
  ['is not listed if it is ordinary', { conversation: ORDINARY }, ''],
  ['is not listed as ended while it goes on', { conversation: { state: 'active' } }, ''],
  ['is not listed again after an outcome', { entry: CLOSED }, ''],
  [
    'is listed again if the patient wrote after the outcome',
    { entry: CLOSED, messages: [{ wallMs: 5001 }] },
    'emergency|er|138|pain',
  ],
  [
    'is not listed again after a nuisance',
    { entry: { ...CLOSED, outcome: 'nuisance' }, messages: [{ wallMs: 5001 }] },
    '',
  ],
  [
    'is listed without a number, a department or a text',
    { conversation: { phone: null, department: null }, messages: [] },
    'emergency|||…',
  ],
  [
    'has the number that the patient has typed',
    { messages: [{}, { id: 'callback', text: '139' }] },
    'emergency|er|139|pain',
  ],
  ['has a number that is not stored yet', { number: '137' }, 'emergency|er|137|pain'],
  [
    "has only the patient's words",
    { messages: [{}, { sender: 'agent' }, { text: 'help' }] },
    'emergency|er|138|pain\nhelp',
  ],
]);

const around = (reaction: Partial<NewMessage>, length = 3000): Given => ({
  messages: [
    { text: 'a'.repeat(length) },
    { text: 'a' },
    { text: 'PAIN' },
    { sender: 'system', ...reaction },
    { text: 'z'.repeat(2000) },
  ],
});

cases(
  'a long text',
  async (given: Given, t) =>
    (await list(given, t))
      .split('|')[3]!
      .replaceAll(/\n……（有删节.*\n/g, '~')
      .replaceAll(/([az])\1+/g, '$1'),
  [
    ['is whole up to 4,000 characters', around({ notice: 'emergency' }, 1992), 'a\na\nPAIN\nz'],
    ['starts with the words that raised the emergency', around({ notice: 'emergency' }, 1993), 'PAIN~a~z'],
    ['starts with the words that raised the urgency question', around({ id: 'urgency-1' }), 'PAIN~a~z'],
    ['loses its middle otherwise', around({}), 'a~z'],
  ],
);

cases(
  'a live emergency',
  async (given: Given, t) => {
    const { context, readOpen } = await open(t, {
      ...given,
      conversation: { state: 'queued', ...given.conversation },
    });
    return [await describeEmergencies(context), ...(await readOpen())];
  },
  [
    ['gets its number and text', { entry: {} }, [AGAIN, 'emergency|er|138|pain']],
    ['gets an entry if it has none', { conversation: { state: 'active' } }, [AGAIN, 'emergency|er|138|pain']],
    [
      'is described once',
      { entry: { text: dataKey.encrypt('emergencies.text', 'old') } },
      [IDLE, 'emergency|||old'],
    ],
    ['stays closed', { entry: CLOSED }, [IDLE]],
    ['is not an ordinary conversation', { conversation: ORDINARY }, [IDLE]],
  ],
);

cases(
  'an ordinary conversation without a reply',
  async (given: Row, t) => {
    const { context, store, conversation } = await open(t, { conversation: { ...ORDINARY, ...given } });
    await store.write(await planConversationTicket(context, conversation));
    return readLines(store.port, 'SELECT ticket_id, type, priority, department, patient_ref FROM tickets');
  },
  [
    ['leaves a ticket', { patient_ref: 'p' }, ['unanswered-c enquiry normal er p']],
    ['leaves none if the patient cannot be reached', { phone: null }, []],
  ],
);

cases(
  "the time of a live conversation's entry",
  async (conversation: Row, t) => {
    const opened = await open(t, { conversation: { state: 'queued', ...conversation } });
    await describeEmergencies(opened.context);
    await opened.store.write(
      await planListEntry(opened.context, opened.conversation, { condition: ['1'], wallMs: 7000 }),
    );
    return readLines(opened.store.port, 'SELECT created_wall_ms FROM emergencies');
  },
  [
    ['is that of the emergency', {}, ['1000']],
    ['is none for an ordinary one, whatever the condition', ORDINARY, []],
  ],
);
