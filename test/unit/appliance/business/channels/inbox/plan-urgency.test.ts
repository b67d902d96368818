/** The rules are those of ADR 93, and of "Emergencies" in docs/agent/conversations.md. */
import {
  planAddMessage,
  planOpenConversation,
  readMessage,
  selectMessages,
} from '#appliance/business/channels/conversations/conversation-rows.js';
import { decideUrgency, planUrgency, readDenial } from '#appliance/business/channels/inbox/plan-urgency.js';
import type { Conversation } from '#cluster/contracts/conversations.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { parseRouting } from '#firmware-config/load/parse-routing.js';
import { openTableContext } from '#test/support/business/table-context.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';

const NOW_MS = 5_000_000;
const routing = parseRouting(exampleRouting);

/** The suspicion, the verdict of triage, the text, and the steps before and after an agent has written. */
const DECISIONS = [
  [null, 'emergency', 'chest pain', 'escalate', 'escalate'],
  [null, 'emergency', 'no', 'escalate', 'escalate'],
  [null, 'unsure', 'dad is unwell', 'ask', 'hint'],
  [null, 'routine', '1', 'none', 'none'],
  ['asked', 'routine', 'yes', 'escalate', 'escalate'],
  ['asked', 'emergency', 'chest pain', 'escalate', 'escalate'],
  ['asked', 'emergency', 'not an emergency', 'clear', 'clear'],
  ['asked', 'routine', 'hello', 'wait', 'wait'],
  ['hinted', 'routine', '1', 'escalate', 'ask'],
  ['hinted', 'routine', 'no', 'none', 'none'],
  ['cleared', 'emergency', 'chest pain', 'escalate', 'escalate'],
  ['cleared', 'routine', ' １1 !', 'escalate', 'ask'],
  ['cleared', 'routine', 'wrong button', 'ask', 'ask'],
  ['cleared', 'routine', 'yes', 'ask', 'none'],
  ['cleared', 'unsure', 'yes', 'ask', 'ask'],
  ['cleared', 'unsure', 'dad is unwell', 'ask', 'hint'],
  ['cleared', 'routine', '10 or 21', 'uphold', 'none'],
] as const;

spec("the urgency of a patient's message", (it) => {
  for (const [suspicion, verdict, text, ...steps] of DECISIONS)
    it(`suspicion ${suspicion ?? 'none'}, ${verdict} "${text}": ${steps.join(', and with an agent ')}`, () => {
      assert.equal(
        [false, true].map((isAttended) =>
          decideUrgency({ suspicion, isAttended, emergencyWallMs: null }, verdict, text),
        ),
        steps,
      );
    });

  it('leaves the answers to the assistant after a denial, but no slip or alarm', () => {
    const cleared = { suspicion: 'cleared', isAttended: false, emergencyWallMs: null } as const;
    for (const [verdict, text, ...steps] of [
      ['routine', 'yes', 'none', 'none'],
      ['routine', 'Friday', 'none', 'none'],
      ['routine', 'that was wrong', 'ask', 'none'],
      ['routine', 'it got worse', 'ask', 'ask'],
      ['routine', '1', 'askMeaning', 'askMeaning'],
      ['routine', '2', 'none', 'none'],
      ['unsure', 'dad is unwell', 'ask', 'ask'],
      ['emergency', 'chest pain', 'escalate', 'escalate'],
    ] as const)
      assert.equal(
        (['resumed', 'continued'] as const).map((dialogue) =>
          decideUrgency({ ...cleared, dialogue }, verdict, text),
        ),
        steps,
        text,
      );
  });

  it('holds the messages from the alarm to the denial for the assistant', () => {
    const messages = 'hello b-1 alarm urgency-3 more urgency-reminder no clear-7 b-2 first b-3 second'
      .split(' ')
      .map((id) => ({ id, text: id, sender: id.includes('-') ? 'bot' : 'patient' }) as const);
    assert.equal(
      [8, 10, 12].map((length) => readDenial(messages.slice(0, length))),
      [{ dialogue: 'resumed', heldText: 'alarm，more' }, { dialogue: 'resumed' }, { dialogue: 'continued' }],
    );
  });

  it('is not asked about in an emergency', () => {
    assert.is(
      decideUrgency({ suspicion: null, isAttended: false, emergencyWallMs: 1 }, 'unsure', 'dad is unwell'),
      'none',
    );
  });
});

/** Opens the conversation beside another one, which no step may change. */
async function open(t: TestContext, changes: Partial<Conversation> = {}) {
  const { store, dataKey } = await openTableContext(t, [
    'conversations',
    'conversation_messages',
    'emergencies',
  ]);
  const conversation = {
    id: 'own',
    channel: 'chat',
    state: 'bot',
    language: 'en',
    createdWallMs: 1000,
    ...changes,
  } as const;
  await store.write(['own', 'other'].map((id) => planOpenConversation(dataKey, { ...conversation, id })));
  const read = async (id = 'own') => {
    const [row] = await store.read(['SELECT * FROM conversations WHERE id = ?', id]);
    assert.ok(row);
    return {
      ...row,
      messages: (await store.read(selectMessages(id))).map((one) => readMessage(dataKey, one)),
    };
  };
  const other = await read('other');
  let revision = 0;
  const apply = async (step: Parameters<typeof planUrgency>[2], nowWallMs = NOW_MS) => {
    revision += 1;
    const context = { dataKey, routing, specialties: { decide: () => ({}) as never }, nowWallMs };
    await store.write(planUrgency(context, { ...conversation, revision }, step));
    assert.equal(await read('other'), other);
    return read();
  };
  const write = (sender: 'patient' | 'system', id: string = sender) =>
    store.write([planAddMessage(dataKey, 'own', { id, sender, text: '', wallMs: NOW_MS })]);
  return { read, apply, write };
}

spec('the urgency of a conversation', (it) => {
  it('queues an emergency with advice and a callback, and no later step changes that', async (t) => {
    const { apply } = await open(t);
    assert.is((await apply('hint')).suspicion, 'hinted');
    const raised = await apply('escalate');
    assert.equal(
      [raised.state, raised.emergency_wall_ms, raised.queued_wall_ms, raised.callback, raised.suspicion],
      ['queued', NOW_MS, NOW_MS, 'offered', null],
    );
    assert.equal([raised.department, raised.skills], ['reception', '[]']);
    assert.equal(
      raised.messages.map(({ notice }) => notice),
      ['emergency', 'queued'],
    );
    for (const step of ['escalate', 'ask', 'hint'] as const)
      assert.equal(await apply(step, NOW_MS + 9000), raised);
  });

  it('leaves an emergency with its agent', async (t) => {
    const {
      state,
      emergency_wall_ms: sinceMs,
      messages,
    } = await (await open(t, { state: 'active' })).apply('escalate');
    assert.equal([state, sinceMs, messages.length], ['active', NOW_MS, 1]);
  });

  it('does not change after the end', async (t) => {
    const { apply, read } = await open(t, { state: 'ended' });
    const ended = await read();
    for (const step of ['escalate', 'ask', 'hint'] as const) assert.equal(await apply(step), ended);
  });

  it('sends nothing for a routine message, or about a question that was not asked', async (t) => {
    const { apply, write } = await open(t);
    await write('patient');
    for (const step of ['none', 'wait', 'uphold', 'clear'] as const)
      assert.is((await apply(step)).messages.length, 1, step);
  });

  for (const [channel, answerMs, reminders] of [
    ['chat', 60_000, 2],
    ['sms', 180_000, 0],
  ] as const)
    it(`waits ${String(answerMs / 1000)} s for the answer by ${channel}, whatever else the patient writes`, async (t) => {
      const { apply, write } = await open(t, { channel });
      await apply('ask');
      await apply('ask', NOW_MS + 1000);
      await write('patient', 'first');
      await apply('wait', NOW_MS + 2000);
      await write('patient', 'second');
      await apply('wait', NOW_MS + 2500);
      const { suspicion, answer_due_wall_ms: dueMs, messages } = await apply('wait', NOW_MS + 3000);
      assert.equal([suspicion, dueMs, messages.length], ['asked', NOW_MS + answerMs, 3 + reminders]);
    });

  for (const [language, yes, no] of [
    ['en', 'Yes', 'No'],
    ['zh', '紧急', '不紧急'],
  ] as const)
    it(`names the emergency key in each message in ${language}, also after a denial`, async (t) => {
      const { apply, write } = await open(t, { language });
      const [question] = (await apply('ask')).messages;
      assert.match(question?.text ?? '', '120');
      assert.equal(question?.choices, [
        { value: '1', label: yes },
        { value: '2', label: no },
      ]);
      await write('patient', 'first');
      await apply('wait');
      assert.is((await apply('clear')).suspicion, 'cleared');
      await write('patient');
      await write('system');
      await apply('uphold');
      await apply('uphold');
      const { messages } = await apply('ask');
      assert.equal(
        messages.map(({ sender }) => sender),
        ['bot', 'patient', 'bot', 'bot', 'patient', 'system', 'bot', 'bot'],
      );
      for (const { text } of messages.filter(({ sender }) => sender === 'bot'))
        assert.match(text, /reply 1|回复1/);
    });
});
