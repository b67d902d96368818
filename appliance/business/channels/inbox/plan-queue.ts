/** Plans a conversation's entry into the queue, by the keyword rules that also route calls. Pure. */
import { inState, noticeOf, planAddMessage } from '../conversations/conversation-rows.js';
import type { DataKeyPort } from '#cluster/store/data-key-port.js';
import type { Statement } from '#cluster/store/store-port.js';
import { mainDepartmentOf } from '#firmware-config/derive/dispatch-settings.js';
import type { TriagePolicy } from '#cluster/rules/triage/model/triage-types.js';
import { triage } from '#cluster/rules/triage/model/triage.js';
import type { Routing } from '#cluster/schema/routing.js';

export interface QueueContext {
  readonly dataKey: DataKeyPort;
  readonly routing: Routing;
  readonly policy: TriagePolicy<Routing['keywords'][number]>;
  readonly nowWallMs: number;
}

const QUEUE = `UPDATE conversations SET state = 'queued', department = ?, priority = ?, skills = ?, queued_wall_ms = ?
  WHERE id = ? AND state = 'bot'`;
const RAISE = `UPDATE conversations SET emergency_wall_ms = ?, callback = 'offered', suspicion = NULL
  WHERE id = ? AND state <> 'ended' AND emergency_wall_ms IS NULL`;

/**
 * Queues a conversation that is with the bot. As in a call, the earliest rule in the table that has matched applies.
 * @param texts What the patient has written so far.
 */
export function planQueue(
  { dataKey, routing, policy, nowWallMs }: QueueContext,
  id: string,
  texts: readonly string[],
): readonly Statement[] {
  const matched = new Set(texts.flatMap((text) => triage(policy, text).intents.map(({ rule }) => rule)));
  const [
    target = { departmentId: mainDepartmentOf(routing), priority: 0, skills: [], ...routing.otherwise },
  ] = routing.keywords.flatMap((rule) =>
    matched.has(rule) && rule.action.kind === 'department' ? rule.action : [],
  );
  return [
    planAddMessage(dataKey, id, noticeOf('queued', 'queued', nowWallMs), inState('bot')),
    [QUEUE, target.departmentId, target.priority, JSON.stringify(target.skills), nowWallMs, id],
  ];
}

/** Tells the patient to call 120, offers a callback, and puts the conversation ahead of all others. */
export function planEmergency(context: QueueContext, id: string, text: string): readonly Statement[] {
  const { dataKey, nowWallMs } = context;
  return [
    planAddMessage(dataKey, id, noticeOf('emergency', 'emergency', nowWallMs)),
    [RAISE, nowWallMs, id],
    ...planQueue(context, id, [text]),
  ];
}
