/**
 * What keys and words of the past would do by another routing document: shown before it is activated. Pure.
 *
 * Of a text only the word is kept that matched. So it is seen when a word would do something else, or nothing any more;
 * what a new word would have found is not.
 */
import { decideRoute } from './decide-route.js';
import { decideTrigger, type TriggerDecision } from './decide-trigger.js';
import { sumMoves, type Move, type PastCall } from './dry-run.js';
import type { RoutingDocument } from './routing-types.js';

export interface PastTrigger {
  readonly call: PastCall;
  /** number, key, text, hotKey */
  readonly input: string;
  /** The key, or the word that matched; empty when none did. */
  readonly word: string;
  readonly source: string;
  readonly confidence: number;
  /** What came of it. */
  readonly outcome: string;
  /** The emergency was taken back as none. */
  readonly isUndone: boolean;
}

/** From and to: `emergency`, `callback`, `none`, `to reception`. */
export interface TriggerMove extends Move {
  readonly input: string;
  readonly word: string;
}

export interface TriggerReport {
  /** That could be decided on again. */
  readonly triggers: number;
  readonly same: number;
  /** What would do something else, most often first. */
  readonly moves: readonly TriggerMove[];
  /** Calls that were made emergencies, and would not be: to be looked at by a person. */
  readonly emergenciesLost: readonly string[];
}

type Action = TriggerDecision['action'];

export const NO_TRIGGERS: TriggerReport = { triggers: 0, same: 0, moves: [], emergenciesLost: [] };

/** Of the rest the call itself did not allow it, whatever the rules said: somebody talked to the caller already. */
const BY_RULES = new Set(['done', 'nothing']);

function decideAgain(
  document: RoutingDocument,
  { call, input, word, source, confidence }: PastTrigger,
): Action {
  if (input === 'text')
    return decideTrigger(document, { kind: 'text', text: word, source, confidence }).action;
  // What a key does depends on where the caller waits.
  const route = decideRoute(document, call);
  const departmentId = route.kind === 'queue' ? route.departmentId : '';
  return decideTrigger(document, { kind: 'key', key: word, departmentId }).action;
}

function outcomeOf(action: Action): string {
  return action.kind === 'department' ? `to ${action.departmentId}` : action.kind;
}

function isSame(a: Action, b: Action): boolean {
  if (outcomeOf(a) !== outcomeOf(b)) return false;
  if (a.kind !== 'department' || b.kind !== 'department') return true;
  return a.priority === b.priority && a.skills.join('\n') === b.skills.join('\n');
}

/** Of two parts of the past. */
export function joinTriggerReports(one: TriggerReport, more: TriggerReport): TriggerReport {
  return {
    triggers: one.triggers + more.triggers,
    same: one.same + more.same,
    moves: sumMoves([...one.moves, ...more.moves]),
    emergenciesLost: [...new Set([...one.emergenciesLost, ...more.emergenciesLost])],
  };
}

export function dryRunTriggers(
  active: RoutingDocument,
  proposed: RoutingDocument,
  past: readonly PastTrigger[],
): TriggerReport {
  const decided = past
    .filter(({ input, word, outcome }) => {
      return (input === 'key' || input === 'text') && word !== '' && BY_RULES.has(outcome);
    })
    .map((trigger) => ({
      trigger,
      before: decideAgain(active, trigger),
      after: decideAgain(proposed, trigger),
    }))
    // The word was there and did nothing: it was denied (没有胸痛), and would be again.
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
