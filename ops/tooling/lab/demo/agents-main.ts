/**
 * Answers the chats and SMS that no user has taken, in the name of the simulated agents. The dispatcher takes a
 * conversation back from an agent without an open workspace, so each is assigned, answered and ended in one transaction.
 *
 * Arguments: those of `openDemoContext`. Exits on any failure, such as the loss of its node.
 */
import { planAddMessage, planEndConversation } from '#appliance/business/channels/conversations/index.js';
import { findConversation, planAssign } from '#appliance/business/channels/inbox/index.js';
import { systemRng } from '#cluster/base/rng.js';
import { planCloseEmergency } from '#cluster/store/emergency-rows.js';
import { openDemoContext } from './open-context.js';

/** Long enough for the demo to show a queue, and shorter than the alarm for an unanswered emergency. */
const QUEUED_MS = 20_000;
const WAIT_MS = 5000;
const REPLY = {
  zh: '您好，已为您记录，稍后会有工作人员跟进。（模拟坐席）',
  en: 'Thank you. I have noted that, and a colleague will follow it up. (Simulated agent)',
};
const WAITING = "SELECT id FROM conversations WHERE state = 'queued' AND queued_wall_ms < ?";

const [stateFolder = '', root = ''] = process.argv.slice(2);
const context = await openDemoContext(stateFolder, root);
const { store, dataKey, business, clock } = context;
const { agents, dispositions } = context.directory();
const simulated = agents.filter(({ account }) => account === undefined);

async function answer(id: string): Promise<void> {
  const conversation = await findConversation(context, id);
  if (conversation?.state !== 'queued') return;
  const { department: departmentId } = conversation;
  const members = simulated.filter(({ departments }) => departments.includes(departmentId ?? ''));
  const { id: agentId } = systemRng().pick(members.length > 0 ? members : simulated);
  const assign = planAssign(context, conversation, { agentId, departmentId, limit: 1 });
  const isOurs = ["state = 'active' AND agent = ?", agentId] as const;
  const wallMs = clock.wallMs();
  await store.write([
    ...assign,
    planAddMessage(
      dataKey,
      id,
      { id: 'demo', sender: 'agent', author: agentId, text: REPLY[conversation.language], wallMs },
      isOurs,
    ),
    ...planEndConversation(dataKey, id, 'agent', wallMs, isOurs),
    [
      'UPDATE conversations SET disposition = ? WHERE id = ? AND agent = ?',
      dispositions[0]?.code ?? '',
      id,
      agentId,
    ],
    planCloseEmergency(dataKey, id, { outcome: 'helped', wallMs }, [
      "EXISTS (SELECT 1 FROM conversations c WHERE c.id = ? AND c.agent = ? AND c.state = 'ended')",
      id,
      agentId,
    ]),
  ]);
  await business('announceConversations');
}

for (let revision = 0; ;) {
  ({ revision } = await business('waitForConversations', { revision, waitMs: WAIT_MS }));
  for (const { id } of await store.readReplica([WAITING, clock.wallMs() - QUEUED_MS])) await answer(id);
}
