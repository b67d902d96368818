import { conversationIdOf, PatientChats } from '#appliance/business/channels/chat/patient-chats.js';
import { readMessage, selectMessages } from '#appliance/business/channels/conversations/conversation-rows.js';
import type { Statement } from '#cluster/store/store-port.js';
import { openTableContext } from '#test/support/business/table-context.js';
import { cases } from '#test/support/cases.js';
import type { TestContext } from '#test/support/spec.js';
import { putRows } from '#test/support/store/test-tables.js';

const ID = conversationIdOf('token');

interface Given {
  /** Null if the message opens the chat. Default: the chat is with the bot. */
  readonly state?: string | null;
  readonly request?: object;
  readonly triage?: object;
  /** Two processes have died at this message. */
  readonly isBad?: true;
}

async function send({ state = 'bot', request, triage, isBad }: Given, t: TestContext): Promise<string> {
  const context = await openTableContext(t, ['conversations', 'conversation_messages']);
  const { store, dataKey, attempts } = context;
  if (state !== null) await putRows(store.port, 'conversations', { id: ID, channel: 'chat', state });
  for (const key of isBad ? [`chat ${ID} m`, `chat ${ID} m`] : [])
    await attempts.run([key], () => Promise.reject(new Error('died'))).catch(() => undefined);
  const steps: string[] = [];
  const chats = new PatientChats(context, {
    conversations: {
      find: async () => (state === null ? undefined : { state }),
      write: (statements: Statement[]) => store.write(statements),
    },
    settings: { active: { settings: { isEnabled: true } } },
    bot: {
      leave: async () => steps.push('bot leaves'),
      answer: async ({ text, choice = 'none', seenId }: Record<string, string>) => {
        steps.push(`bot gets ${text}|${choice}|${seenId}`);
        return { reply: { text: '' }, state: {} };
      },
    },
    queue: {
      onPatientMessage: async () => ({ isHandled: false, isEmergency: false, ...triage }),
      escalate: async () => {
        const messages = (await store.read(selectMessages(ID))).map((row) => readMessage(dataKey, row).text);
        steps.push(`escalate ${messages.join()}`);
      },
      reportUnopened: async (_id: string, text: string) => steps.push(`report ${text}`),
    },
  } as never);
  const message = {
    token: 'token',
    id: 'm',
    text: 'born 1980',
    language: 'en',
    mayOpen: true,
    choice: '2',
    seenId: 's',
  };
  const outcome = await chats.send({ ...message, ...request } as never);
  return [outcome, ...steps].join(', ');
}

const EMERGENCY = { triage: { isHandled: true, isEmergency: true } };

cases("a chat's message", send, [
  ['goes to the bot', {}, 'stored, bot gets born 1980|2|s'],
  ['ends the dialogue if it is an emergency', EMERGENCY, 'stored, bot leaves'],
  ['keeps the dialogue during the urgency question', { triage: { isHandled: true } }, 'stored'],
  [
    'is replaced after a denial by the held text, which confirms nothing',
    { triage: { heldText: 'book' } },
    'stored, bot gets book|none|',
  ],
  ['does not go to the bot from the queue', { state: 'queued' }, 'stored'],
]);

const FULL = { mayOpen: false, mayOpenForEmergency: false };

cases('a message that cannot be read', (given: Given, t) => send({ ...given, isBad: true }, t), [
  ['becomes an emergency, without the digits of an identity check', {}, 'stored, escalate born ••••'],
  ['keeps its digits for an agent', { state: 'active' }, 'stored, escalate born 1980'],
  ['opens a chat', { state: null }, 'opened, escalate born 1980'],
  [
    "opens one beyond the sender's ordinary limit",
    { state: null, request: { mayOpen: false } },
    'opened, escalate born 1980',
  ],
  [
    'opens one within that limit',
    { state: null, request: { mayOpenForEmergency: false } },
    'opened, escalate born 1980',
  ],
  ['is reported beyond both limits', { state: null, request: FULL }, 'reported, report born 1980'],
  ['has no limit in an open chat', { state: 'queued', request: FULL }, 'stored, escalate born 1980'],
  ['does not reopen an ended chat', { state: 'ended' }, 'ended'],
]);
