import { randomUUID } from 'node:crypto';
import type { InboxView, MessageView } from '#appliance/business/channels/inbox/schemas.js';
import { ChatClient } from '#ops/lab/chat/chat-client.js';
import { PANEL_AGENT, story } from '#test/support/site/story.js';
import { assert } from '#test/support/spec.js';
import { eventually, notYet } from '#test/support/wait.js';

const QUESTION = '门诊几点上班';
const REPLY = '您好，周日只有急诊和发热门诊。';

story('the chat bot answers from the knowledge base, then hands the patient to an agent', async (site) => {
  await site.logInAgent(PANEL_AGENT.extension);
  const agent = await site.panel('agent');
  await eventually(
    'the bot has the demo articles',
    async () => (await site.box.requestBusiness('a', 'chatCounts')).publicArticles > 0,
  );
  const patient = new ChatClient(site.hospital.url);
  const untilPatientReads = (from: string, words: string): Promise<unknown> =>
    eventually(`the patient reads "${words}" from the ${from}`, async () => {
      await patient.wait();
      return (
        patient.messages.some(({ sender, text }) => sender === from && text.includes(words)) ||
        notYet(patient.messages)
      );
    });

  // On a new site, the public listener may not have read the chat settings yet.
  await eventually(
    'the chat opens',
    async () => (await patient.send(QUESTION, undefined, 'first')) === 'opened',
  );
  await untilPatientReads('bot', '周一至周六');

  await patient.send('转人工');
  const { conversationId } = await eventually('the agent is given the chat', async () => {
    const inbox = await agent.get<InboxView>('inbox');
    return inbox.conversations.find(({ channel }) => channel === 'chat') ?? notYet(inbox);
  });
  const path = `conversations/${conversationId}`;
  const { messages } = await agent.get<{ messages: MessageView[] }>(path);
  assert.is(messages.find(({ sender }) => sender === 'patient')?.text, QUESTION);
  await agent.post(`${path}/messages`, { messageId: randomUUID(), text: REPLY });
  await untilPatientReads('agent', REPLY);

  await agent.post(`${path}/end`, { disposition: '1' });
  await eventually('the patient sees the end', async () => (await patient.wait()).state === 'ended');
  site.hospital.answeredContacts.push(conversationId);
});
