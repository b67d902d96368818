/**
 * Replays past DTMF and keyword triggers against a proposed routing version before it is activated. Pure.
 *
 * Only the matched keyword of a text is stored. The report therefore shows keywords that would act differently or not
 * at all, but not what a new keyword would have matched.
 */
import type { TriggerReport } from '#cluster/contracts/call-control-config.js';
import { decideRoute } from './decide-route.js';
import { decideTrigger, type TriggerDecision } from './decide-trigger.js';
import { sumMoves, type PastCall } from './dry-run.js';
import type { RoutingConfig } from './routing-types.js';

export interface PastTrigger {
  readonly call: PastCall;
  /** One of `number`, `key`, `text`, `speech`, `question` and `hotKey`. */
  readonly input: string;
  /** The DTMF digit or matched keyword; empty if none matched. */
  readonly word: string;
  readonly source: string;
  readonly confidence: number;
  /** The recorded outcome. */
  readonly outcome: string;
  /** Whether the emergency was later undone. */
  readonly isUndone: boolean;
}

type Action = TriggerDecision['action'];

export const NO_TRIGGERS: TriggerReport = { triggers: 0, same: 0, moves: [], emergenciesLost: [] };

/**
 * Outcomes that the rules determined. In other cases the call's state prevented the action, e.g. because it was already
 * connected.
 */
const BY_RULES = new Set(['done', 'nothing', 'alerted', 'moved']);

function decideAgain(config: RoutingConfig, { call, input, word, source, confidence }: PastTrigger): Action {
  if (input !== 'key') return decideTrigger(config, { kind: 'text', text: word, source, confidence }).action;
  // The effect of a digit depends on the caller's queue.
  const route = decideRoute(config, call);
  const departmentId = route.kind === 'queue' ? route.departmentId : '';
  return decideTrigger(config, { kind: 'key', key: word, departmentId }).action;
}

function outcomeOf(action: Action): string {
  return action.kind === 'department' ? `to ${action.departmentId}` : action.kind;
}

function isSame(a: Action, b: Action): boolean {
  if (outcomeOf(a) !== outcomeOf(b)) return false;
  if (a.kind !== 'department' || b.kind !== 'department') return true;
  return a.priority === b.priority && a.skills.join('\n') === b.skills.join('\n');
}

/** Merges the reports of two periods. */
export function joinTriggerReports(one: TriggerReport, more: TriggerReport): TriggerReport {
  return {
    triggers: one.triggers + more.triggers,
    same: one.same + more.same,
    moves: sumMoves([...one.moves, ...more.moves]),
    emergenciesLost: [...new Set([...one.emergenciesLost, ...more.emergenciesLost])],
  };
}

export function dryRunTriggers(
  active: RoutingConfig,
  proposed: RoutingConfig,
  past: readonly PastTrigger[],
): TriggerReport {
  const decided = past
    .filter(({ input, word, outcome }) => {
      return ['key', 'text', 'speech'].includes(input) && word !== '' && BY_RULES.has(outcome);
    })
    .map((trigger) => ({
      trigger,
      before: decideAgain(active, trigger),
      after: decideAgain(proposed, trigger),
    }))
    // Skip a keyword that matched but had no effect: it was negated (没有胸痛) and would be again.
    .filter(({ trigger: { input, outcome }, before }) => {
      return input !== 'text' || outcome !== 'nothing' || before.kind === 'none';
    });
  const changed = decided.filter(({ before, after }) => !isSame(before, after));
  const lost = changed.filter(({ trigger, before, after }) => {
    return before.kind === 'emergency' && after.kind !== 'emergency' && !trigger.isUndone;
  });
  return {
    triggers: decided.length,
    same: decided.length - changed.length,
    moves: sumMoves(
      changed.map(({ trigger: { input, word }, before, after }) => ({
        input,
        word,
        from: outcomeOf(before),
        to: outcomeOf(after),
        calls: 1,
      })),
    ),
    emergenciesLost: [...new Set(lost.map(({ trigger }) => trigger.call.callId))],
  };
}
