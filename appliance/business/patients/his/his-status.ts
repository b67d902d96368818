/** Describes the interfaces and decides their alarms. */
import type { BusinessStatus, InterfaceStatus } from '#cluster/contracts/business.js';
import type { InterfaceConfig } from '#cluster/schema/interfaces.js';
import type { InterfaceLinks } from '../connectors/interfaces/interface-links.js';
import type { Backlog } from '../his-outbox/outbox-store.js';
import type { MessageQueue } from '../patient-index/queue/message-queue.js';

const BACKLOG_ALARM_MS = 15 * 60_000;

export function describeInterface(
  config: InterfaceConfig,
  links: InterfaceLinks,
  backlog: Backlog,
  queue: MessageQueue,
): InterfaceStatus {
  const { id, name, kind, uses, isEnabled } = config;
  const status = links.find(id)?.status ?? {
    health: isEnabled ? 'standby' : 'disabled',
    problem: null,
    lastInboundWallMs: null,
    lastOutboundWallMs: null,
    counts: { received: 0, refused: 0, sent: 0, failed: 0 },
  };
  const own = backlog.byInterface.get(id) ?? { waiting: 0, dead: 0, oldestWallMs: null };
  const unindexed = queue.backlog.get(id);
  return { id, name, kind, uses, ...status, backlog: own, ...(unindexed && { unindexed }) };
}

export function decideAlarms(
  links: InterfaceLinks,
  backlog: Backlog,
  queue: MessageQueue,
  {
    doubtCount,
    incompleteLists,
  }: { readonly doubtCount: number; readonly incompleteLists: readonly string[] },
  nowWallMs: number,
): BusinessStatus['alarms'] {
  const backlogs = [...backlog.byInterface];
  const causes = [
    [
      'hisInterfaceDown',
      links.all.flatMap(({ config, status, lastingPollProblem }) =>
        status.health === 'down' || lastingPollProblem !== undefined
          ? `${config.id}: ${status.problem ?? ''}`
          : [],
      ),
    ],
    [
      'hisMessagesRefused',
      links.all.flatMap(({ config, hasRecentRefusals }) => (hasRecentRefusals ? config.id : [])),
    ],
    [
      'hisBacklog',
      backlogs.flatMap(([id, { waiting, oldestWallMs }]) =>
        nowWallMs - (oldestWallMs ?? nowWallMs) >= BACKLOG_ALARM_MS ? `${id}: ${String(waiting)}` : [],
      ),
    ],
    ['hisDeadLetters', backlogs.flatMap(([id, { dead }]) => (dead > 0 ? `${id}: ${String(dead)}` : []))],
    ['hisUnindexed', queue.overdue.map(([id, { count }]) => `${id}: ${String(count)}`)],
    ['hisReview', doubtCount > 0 ? [String(doubtCount)] : []],
    ['hisListIncomplete', incompleteLists],
  ] as const;
  return causes.flatMap(([code, details]) =>
    details.length === 0 ? [] : { code, detail: details.join('; ') },
  );
}
