/** Decides what a flow has done for its caller so far, so that reports can tell self-service from giving up. Pure. */
import type { Flow, FlowStep } from '#cluster/rules/flows/model/flow-types.js';
import type { FlowEvent, FlowState, FlowTransition } from '#cluster/rules/flows/model/run-types.js';
import { findSpokenKey } from '#cluster/rules/speech/model/spoken-keys.js';

/**
 * - `chosen`: the caller has chosen an option, and has not been asked anything since.
 * - `closed`: the flow has found a department closed.
 * - `served`: the caller has had an answer or made a change. Nothing revokes it.
 */
export type FlowResult = 'none' | 'chosen' | 'closed' | 'served';

const ASKING: ReadonlySet<FlowStep['kind']> = new Set([
  'menu',
  'intent',
  'assistant',
  'collect',
  'extension',
  'identify',
]);

function hasAnswer(step: FlowStep | undefined, event: FlowEvent, isChosen: boolean): boolean {
  if (event.kind === 'reply') return event.reply.isServed === true;
  if (event.kind !== 'answered' || !['found', 'none', 'done'].includes(event.exit)) return false;
  // A free slot is only an offer, and a web service may be asked about every caller.
  return step?.kind === 'his' ? !step.operation.endsWith('Slot') || event.exit === 'done' : isChosen;
}

/** Whether the caller's input, rather than a lack of it, has led from a question to the next step. */
function isChoice(step: FlowStep, next: FlowStep, event: FlowEvent): boolean {
  const key = event.kind === 'key' ? event.key : findSpokenKey('text' in event ? event.text : '');
  if (step.kind === 'menu') return key !== undefined && step.keys.includes(key);
  if (step.kind === 'intent') return event.kind === 'spoken' && event.intent !== undefined;
  return next.id === (step.exits['entered'] ?? step.exits['verified']);
}

/** @param before Undefined at the start of the flow. */
export function decideFlowResult(
  { steps }: Flow,
  result: FlowResult,
  before: FlowState | undefined,
  event: FlowEvent,
  { state, entered }: FlowTransition,
): FlowResult {
  const path = [before?.stepId, ...entered].flatMap((id) => steps.find((step) => step.id === id) ?? []);
  const [first, last] = [path[0], path.at(-1)];
  if (result === 'served' || hasAnswer(first, event, result === 'chosen')) return 'served';
  // What follows a failed request is an apology.
  let now = result === 'chosen' && event.kind === 'answered' ? 'none' : result;
  for (const [at, step] of path.entries()) {
    const next = path[at + 1];
    if (next === undefined) break;
    if (step.kind === 'hours' && next.id !== step.exits['open']) now = 'closed';
    else if (ASKING.has(step.kind) && isChoice(step, next, event)) now = 'chosen';
    else if (ASKING.has(step.kind) && now === 'chosen') now = 'none';
  }
  if (now === 'closed' || event.kind !== 'finished' || (first?.kind !== 'play' && first?.kind !== 'hangUp'))
    return now;
  // An announcement is the answer if the flow then ends or returns to an earlier step. Otherwise it only introduces a question.
  const isComplete = last?.kind === 'hangUp' || (state.visits[state.stepId] ?? 0) > 1;
  const hasAsked = steps.some(({ id, kind }) => ASKING.has(kind) && Object.hasOwn(state.visits, id));
  return isComplete && (now === 'chosen' || !hasAsked) ? 'served' : now;
}
