import {
  encryptPhone,
  planAddMessage,
} from '#appliance/business/channels/conversations/conversation-rows.js';
import { SmsConversations } from '#appliance/business/channels/inbox/sms-conversations.js';
import { SMS_FIELD } from '#appliance/business/channels/sms/sms-rows.js';
import { businessErrors } from '#appliance/business/errors.js';
import { clusterErrors } from '#cluster/errors.js';
import type { Row, Statement } from '#cluster/store/store-port.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { openTableContext } from '#test/support/business/table-context.js';
import { cases } from '#test/support/cases.js';
import type { TestContext } from '#test/support/spec.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import { putRows, readLines } from '#test/support/store/test-tables.js';

interface Given {
  /** Each starts with its sender, `A` or `B`. Its ID is its position. */
  readonly texts: readonly string[];
  /** A's conversation. */
  readonly open?: Row;
  readonly agent?: 'assigned' | 'written';
  /** The texts at which an earlier process has died. */
  readonly suspects?: readonly number[];
}

const TABLES = ['sms_messages', 'conversations', 'conversation_messages', 'emergencies'];
const NUMBERS: Readonly<Record<string, string>> = { A: '+8613800138000', B: '+8613900139000' };

function judge(text: string): string {
  if (text.startsWith('crash')) throw new Error('a defect in a reader');
  if (text === 'no store') throw clusterErrors.STORE_UNAVAILABLE({ host: 'a', port: 1, problem: 'down' });
  if (text === 'no peer') throw businessErrors.HIS_UNAVAILABLE({ problem: 'down' });
  if (text === 'chest pain') return 'emergency';
  return text === 'dizzy' ? 'unsure' : 'routine';
}

async function receive({ texts, open, agent, suspects = [] }: Given, t: TestContext) {
  const context = await openTableContext(t, TABLES);
  const { store, attempts } = context;
  const nowWallMs = context.clock.wallMs();
  if (open !== undefined) {
    const [hash, phone] = encryptPhone(dataKey, NUMBERS['A']!);
    const row = { id: 'c', channel: 'sms', state: agent ? 'active' : 'queued', language: 'en' };
    await putRows(store.port, 'conversations', { ...row, phone_hash: hash, phone, ...open });
  }
  if (agent !== undefined) {
    const sender = agent === 'written' ? 'agent' : 'system';
    const message = { id: 'm', sender, notice: 'assigned', text: '', wallMs: 1 } as const;
    await store.write([planAddMessage(dataKey, 'c', message)]);
  }
  const rows = texts.map((line, index) => {
    const content = { number: NUMBERS[line.charAt(0)], text: line.slice(2) };
    return {
      id: String(index),
      number_hash: line.charAt(0),
      state: 'received',
      created_wall_ms: nowWallMs,
      // A value of another column does not decrypt.
      sealed: dataKey.encrypt(
        content.text === 'damaged' ? 'emergencies.text' : SMS_FIELD,
        JSON.stringify(content),
      ),
    };
  });
  await putRows(store.port, 'sms_messages', ...rows);
  for (const index of suspects)
    await attempts.run([`sms ${index}`], () => Promise.reject(new Error('died'))).catch(() => undefined);
  const sent: { kind: string; text: string }[] = [];
  const [read, matched]: [string[], string[]] = [[], []];
  const conversations = new SmsConversations(context, {
    conversations: { write: (statements: Statement[]) => store.write(statements) },
    sms: {
      queue: async ({ messages }: { messages: { key: string; values: { value: string }[] }[] }) =>
        sent.push(...messages.map(({ key, values }) => ({ kind: key, text: values[0]!.value }))),
    },
    triage: {
      judge: async (_routing: object, text: string) => {
        read.push(text.slice(0, 5));
        if (text === 'crash, but added by the other node')
          await store.write([["UPDATE sms_messages SET claim = 'inbox'"]]);
        return judge(text);
      },
    },
    planReply: async ({ text }: { text: string }) => {
      matched.push(text);
      return undefined;
    },
    getQueueContext: async () => ({
      dataKey,
      routing: exampleRouting,
      specialties: { decide: () => ({}) },
      nowWallMs,
    }),
  } as never);
  const failure = await conversations.addBatch().then(
    () => [],
    (error: unknown) => [(error as { code: string }).code],
  );
  return { store, sent, read, matched, failure };
}

const CLEARED = { suspicion: 'cleared' };
const ASKED = { suspicion: 'asked' };

cases(
  'the answer to an SMS, and its entry on the list of emergencies',
  async (given: Given, t) => {
    const { store, sent } = await receive(given, t);
    return [
      ...sent.map(({ kind }) => kind),
      ...(await readLines(store.port, 'SELECT channel, id FROM emergencies')),
    ];
  },
  [
    ['are none for a routine message', { texts: ['A parking?'] }, []],
    [
      'are the advice and an entry for an emergency',
      { texts: ['A chest pain'] },
      ['emergency sms-0', 'sms sms-0'],
    ],
    ['are the question for a possible emergency', { texts: ['A dizzy'] }, ['question sms-0']],
    ['follow a yes to the question', { texts: ['A 1'], open: ASKED }, ['emergency c', 'sms c']],
    ['confirm a denial', { texts: ['A 2'], open: ASKED }, ['clear c']],
    ['say that the denial holds', { texts: ['A parking?'], open: CLEARED }, ['uphold c']],
    [
      'say so while an agent is only assigned',
      { texts: ['A parking?'], open: CLEARED, agent: 'assigned' },
      ['uphold c'],
    ],
    [
      'leave that to an agent who has written',
      { texts: ['A parking?'], open: CLEARED, agent: 'written' },
      [],
    ],
    [
      'escalate a new alarm after a denial, without a second question',
      { texts: ['A dizzy'], open: CLEARED },
      ['emergency c', 'sms c'],
    ],
    [
      'ask while an agent is only assigned',
      { texts: ['A dizzy'], open: {}, agent: 'assigned' },
      ['question c'],
    ],
    [
      'leave a possible emergency to an agent who has written',
      { texts: ['A dizzy'], open: {}, agent: 'written' },
      [],
    ],
    [
      'ask about a 1 after a hint',
      { texts: ['A 1'], open: { suspicion: 'hinted' }, agent: 'written' },
      ['question c'],
    ],
    ["ignore another sender's denial", { texts: ['B dizzy'], open: CLEARED }, ['question sms-0']],
    [
      'ignore a denial in an ended conversation',
      { texts: ['A dizzy'], open: { ...CLEARED, state: 'ended' } },
      ['question sms-0'],
    ],
    [
      'ignore a denial in a chat',
      { texts: ['A dizzy'], open: { ...CLEARED, channel: 'chat' } },
      ['question sms-0'],
    ],
  ],
);

cases('the text of an answer', async (given: Given, t) => (await receive(given, t)).sent[0]?.text, [
  [
    'to a denial offers a way back',
    { texts: ['A 2'], open: ASKED },
    'Noted as not urgent. If that was a mistake or things get worse, reply 1 at any time.',
  ],
  [
    "to a yes has the conversation's language",
    { texts: ['A 1'], open: { ...ASKED, language: 'zh' } },
    '您描述的情况可能危及生命，请立即拨打120。回复1，我们马上给您回电。',
  ],
]);

cases(
  'a batch with a message that cannot be read',
  async (given: Given, t) => {
    const { store, failure } = await receive(given, t);
    const entries = await store.read(['SELECT * FROM emergencies ORDER BY id']);
    return [
      ...failure,
      ...entries.map(({ reason, phone, text }) =>
        [
          reason,
          phone && dataKey.decrypt('emergencies.phone', phone),
          text && dataKey.decrypt('emergencies.text', text),
        ]
          .filter(Boolean)
          .join(' '),
      ),
      ...(await readLines(store.port, "SELECT 'waits', id FROM sms_messages WHERE claim IS NULL")),
    ];
  },
  [
    ['lists it with its number and text', { texts: ['A crash'] }, ['unreadable +8613800138000 crash']],
    ['lists it even if it is damaged', { texts: ['A damaged'] }, ['unreadable']],
    ['does not list what the other node has added', { texts: ['A crash, but added by the other node'] }, []],
    [
      "still adds its sender's emergency",
      { texts: ['A damaged', 'A chest pain'] },
      ['emergency', 'unreadable'],
    ],
    [
      "still adds another sender's emergency",
      { texts: ['A damaged', 'B chest pain'] },
      ['emergency', 'unreadable'],
    ],
    [
      'holds up only its sender during an outage of a peer',
      { texts: ['A no peer', 'A hello', 'B chest pain'] },
      ['HIS_UNAVAILABLE', 'emergency', 'waits 0', 'waits 1'],
    ],
    [
      'waits during an outage of the store',
      { texts: ['A no store', 'B hello'] },
      ['STORE_UNAVAILABLE', 'waits 0', 'waits 1'],
    ],
    [
      'stops at an outage of the store while it adds messages singly',
      { texts: ['A no store', 'B hello'], suspects: [0, 1] },
      ['STORE_UNAVAILABLE', 'waits 0', 'waits 1'],
    ],
  ],
);

const LONG = `A long ${'x'.repeat(900)}`;

cases('the messages of a batch are read', async (given: Given, t) => (await receive(given, t)).read.join(), [
  ['in their order', { texts: ['A one', 'B two', 'A three'] }, 'one,two,three'],
  ["with a long one's sender last", { texts: ['A one', LONG, 'B two'] }, 'two,one,long '],
  ["with a suspect's sender last", { texts: ['A one', 'B two', 'A three'], suspects: [2] }, 'two,one,three'],
  ['except one at which two processes have died', { texts: ['A one', 'B two'], suspects: [0, 0] }, 'two'],
]);

cases('a reply is matched with a reminder', async (given: Given, t) => (await receive(given, t)).matched, [
  ["together with its sender's other messages", { texts: ['A 2', 'B 1'] }, ['2', '1']],
  ['alone if its sender has no other', { texts: ['A 2'], suspects: [0] }, ['2']],
  ['never without another message, which may take it back', { texts: ['A 2', 'A crash'], suspects: [1] }, []],
  ['not in an open conversation', { texts: ['A 2'], open: {} }, []],
]);
