/** In the lab's demo, the simulated agents have no browser. This answers for them while no user has the workspace open. */
import { planAddMessage, planEndConversation } from '#appliance/business/channels/conversations/index.js';
import { isUnmoved, type InboxMonitor } from '#appliance/business/channels/inbox/index.js';
import type { Conversation } from '#cluster/contracts/conversations.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';

const WAIT_MS = 15_000;
const TYPING_MS = 6000;
const SILENCE_MS = 60_000;
const REPLY = '您好，已为您记录，稍后会有工作人员跟进。请问还有其他问题吗？（模拟坐席）';

export class DemoAgents {
  readonly #parts: RouteParts;
  readonly #monitor: InboxMonitor;

  constructor(parts: RouteParts, monitor: InboxMonitor) {
    this.#parts = parts;
    this.#monitor = monitor;
  }

  get agentIds(): readonly string[] {
    return this.#parts.live.directory.agents.flatMap(({ id, account }) => (account === undefined ? id : []));
  }

  /** A new conversation waits briefly, so that the demo shows a queue and the user can open the workspace. */
  isLeftToUser({ queuedWallMs }: Conversation): boolean {
    const { live, clock } = this.#parts;
    return live.workspaces.all.length === 0 && clock.wallMs() - (queuedWallMs ?? 0) < WAIT_MS;
  }

  async respond(): Promise<void> {
    const { dataKey, clock, live } = this.#parts;
    const wallMs = clock.wallMs();
    const statements = this.#monitor.conversations.flatMap((conversation) => {
      const { id, state, agent, revision, unansweredWallMs, changedWallMs } = conversation;
      if (state !== 'active' || !this.agentIds.includes(agent ?? '')) return [];
      if (wallMs - (unansweredWallMs ?? wallMs) > TYPING_MS) {
        const reply = {
          id: `demo-${String(revision)}`,
          sender: 'agent',
          author: agent,
          text: REPLY,
          wallMs,
        } as const;
        return [planAddMessage(dataKey, id, reply, isUnmoved(conversation))];
      }
      if (wallMs - changedWallMs < SILENCE_MS) return [];
      const code = live.directory.dispositions[0]?.code ?? '';
      const note = ['UPDATE conversations SET disposition = ? WHERE id = ?', code, id] as const;
      return [...planEndConversation(dataKey, id, 'agent', wallMs), note];
    });
    if (statements.length > 0) await this.#monitor.write(statements);
  }
}
