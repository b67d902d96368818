import {
  planAddMessage,
  readMessage,
  selectMessages,
} from '#appliance/business/channels/conversations/conversation-rows.js';
import { InboxFeature } from '#appliance/business/channels/inbox/feature.js';
import type { Row, Statement } from '#cluster/store/store-port.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { openTableContext } from '#test/support/business/table-context.js';
import { cases } from '#test/support/cases.js';
import type { TestContext } from '#test/support/spec.js';
import { putRows, readLines } from '#test/support/store/test-tables.js';

const VERDICTS: Readonly<Record<string, string>> = { pain: 'emergency', dizzy: 'unsure' };

/** @param lastSender Has written the chat's only message. */
async function open(t: TestContext, given: Row, lastSender = 'patient') {
  const context = await openTableContext(t, [
    'conversations',
    'conversation_messages',
    'emergencies',
    'config_versions',
  ]);
  const { store, dataKey } = context;
  const chat = {
    id: 'c',
    channel: 'chat',
    state: 'bot',
    language: 'en',
    department: null,
    suspicion: null,
    callback: null,
  };
  const { phone = null, emergencyWallMs = null, ...columns } = given;
  const conversation = { ...chat, ...columns, phone, emergencyWallMs, revision: 1 };
  await putRows(store.port, 'conversations', { ...chat, ...columns, emergency_wall_ms: emergencyWallMs });
  await putRows(store.port, 'config_versions', {
    kind: 'routing',
    is_active: 1,
    sha256: 'x',
    json: JSON.stringify(exampleRouting),
  });
  await store.write([
    planAddMessage(dataKey, 'c', { id: 'm', sender: lastSender, text: 'hello', wallMs: 1 } as never),
  ]);
  const readMessages = async () =>
    (await store.read(selectMessages('c'))).map((row) => readMessage(dataKey, row));
  const inbox = new InboxFeature(
    context,
    {
      find: async () => conversation,
      readMessages,
      write: (statements: Statement[]) => store.write(statements),
    } as never,
    {
      sms: { onReceived: () => true },
      triage: { judge: async (_routing: object, text: string) => VERDICTS[text] ?? 'routine' },
      specialties: { decide: () => ({}) },
    } as never,
  );
  const listOpen = () =>
    readLines(store.port, "SELECT reason, iif(department = '', 'nowhere', NULL) FROM emergencies");
  return { inbox, conversation: conversation as never, port: store.port, readMessages, listOpen };
}

cases(
  "triage of a chat's message",
  async ([text, row = {}, lastSender]: readonly [string, Row?, string?], t) => {
    const { inbox, conversation, port, listOpen } = await open(t, row, lastSender);
    const { isHandled, isEmergency } = await inbox.onPatientMessage(conversation, text);
    const state = await readLines(port, 'SELECT state, suspicion FROM conversations');
    return [
      isEmergency ? 'advice' : isHandled ? 'handled' : 'for the bot',
      ...state,
      ...(await listOpen()),
    ].join(', ');
  },
  [
    ['leaves a routine one', ['parking?'], 'for the bot, bot'],
    ['queues and lists an emergency', ['pain'], 'advice, queued, emergency'],
    ['asks about a possible one', ['dizzy'], 'handled, bot asked'],
    ['returns to the bot after a denial', ['2', { suspicion: 'asked' }], 'for the bot, bot cleared'],
    ['lets the bot answer from then on', ['parking?', { suspicion: 'cleared' }], 'for the bot, bot cleared'],
    ['asks while the agent has not written', ['dizzy', { state: 'active' }], 'handled, active asked'],
    ['gives a hint to an agent who has', ['dizzy', { state: 'active' }, 'agent'], 'handled, active hinted'],
  ],
);

cases(
  'a chat that its patient ends',
  async (row: Row, t) => {
    const { inbox, conversation, listOpen } = await open(t, row);
    await inbox.endByPatient(conversation);
    return listOpen();
  },
  [
    ['is not listed', {}, []],
    ['is listed in a department if the question is open', { suspicion: 'asked' }, ['suspected']],
    ['is not listed after a denial', { suspicion: 'cleared' }, []],
    [
      'is listed if it is an emergency',
      { state: 'queued', department: 'er', emergencyWallMs: 1 },
      ['emergency'],
    ],
  ],
);

const VERIFIED = { phone: '+8613800138000' };

cases(
  'the number for an emergency callback',
  async ([written, row = {}, mayCallBack = true]: readonly [string, Row?, boolean?], t) => {
    const { inbox, port, readMessages } = await open(t, {
      state: 'queued',
      callback: 'offered',
      emergencyWallMs: 1,
      ...row,
    });
    if (!(await inbox.requestCallback('c', written, mayCallBack))) return 'invalid';
    const number = (await readMessages()).find(({ id }) => id === 'callback')?.text;
    return [number, ...(await readLines(port, 'SELECT callback FROM conversations'))].join(' ');
  },
  [
    ['is the one that the patient types', ['13900139000', VERIFIED], '+8613900139000 requested'],
    ['is the verified one if its mask comes back', ['+86138****8000', VERIFIED], '+8613800138000 requested'],
    ['is no other mask', ['+86139****9000', VERIFIED], 'invalid'],
    ['is no foreign one', ['+4915112345678'], 'invalid'],
    [
      "is left to a person beyond the sender's limit",
      ['13900139000', VERIFIED, false],
      '+8613900139000 refused',
    ],
    ['has no such limit if it is verified', ['13800138000', VERIFIED, false], '+8613800138000 requested'],
  ],
);
