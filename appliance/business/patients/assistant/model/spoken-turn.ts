/**
 * What a turn becomes if its words were recognised and not typed. A reply that leads nowhere was probably misheard, so it
 * leads to keys, and never straight to an agent or a goodbye. Pure.
 */
import type { Line, Template } from '#cluster/rules/speech/model/assistant-templates.js';
import type { Understanding } from '#cluster/rules/assistant/model/understanding.js';
import type { DialogueState, Question, World } from './dialogue-types.js';
import { line } from './lines.js';
import { askDepartment } from './proceed.js';
import { askRequest, handOver } from './questions.js';

/** Not every phone can send keys, so the third miss in a row leads to an agent. */
const MISSES_MAX = 3;
/** These only say that the reply was of no use. A misheard yes can pass for a remark, which is `noted`. */
const APOLOGIES: readonly Template[] = ['notUnderstood', 'needsClearAnswer', 'chooseOne', 'noted'];

export interface SpokenTurn {
  readonly before: DialogueState;
  /** The result of the words, from `before` without its failures. */
  readonly after: DialogueState;
  readonly understanding: Pick<Understanding, 'answer' | 'agrees' | 'control'>;
  readonly isEarly: boolean;
}

/** Returns what was said before the question. The channel names the emergency key after it, which replaces `ifUrgent`. */
function listRemarks({ said, question }: DialogueState): readonly Line[] {
  return said.slice(0, said.length - question.lines.length).filter(({ template }) => template !== 'ifUrgent');
}

function hasEnded({ question }: DialogueState): boolean {
  return question.step === 'agent' || question.step === 'end';
}

export function isMiss({ before, after, understanding }: SpokenTurn): boolean {
  const { step, number, repeats = 0 } = after.question;
  if (hasEnded(before) || after.changes.length > before.changes.length) return false;
  if (step === 'end') return before.question.step !== 'anythingElse';
  if (step === 'agent') return after.unanswered === 'specialty';
  const contentOf = ({ lines, options, offset }: Question): string =>
    JSON.stringify([lines, options, offset]);
  // Words that restate a value lead to a new question that is the old one again.
  const isRepeated =
    number === before.question.number
      ? repeats > (before.question.repeats ?? 0)
      : step !== 'confirm' && contentOf(after.question) === contentOf(before.question);
  return (
    after.failures > 0 ||
    (isRepeated &&
      understanding.control === undefined &&
      listRemarks(after).every(({ template }) => APOLOGIES.includes(template)))
  );
}

/** Whether the reading with the expected replies favoured may stand for the caller's words. */
export function mayTakeBiased(turn: SpokenTurn): boolean {
  const { answer, agrees } = turn.understanding;
  return answer !== 'yes' && agrees === undefined && !hasEnded(turn.after) && !isMiss(turn);
}

/** Returns the question again, with every answer on a key. */
function askForKey({ before, after }: SpokenTurn, world: World): DialogueState {
  const open = hasEnded(after) ? { ...after, task: before.task, question: before.question } : after;
  const { step, options } = open.question;
  const byKeys = { ...world, isKeysOnly: true };
  const isOpening = step === 'request' || (step === 'article' && open.unanswered === 'request');
  const lacksClinics = step === 'department' && options.length <= 1 && world.clinics.length > 0;
  if (!isOpening && !lacksClinics) return open;
  const { state } = isOpening ? askRequest(open, byKeys, 'request') : askDepartment(open, byKeys);
  return { ...state, question: { ...state.question, isKeyMenu: true } };
}

/** @returns The state, and after a miss the lines with which the channel asks for a key. */
export function settleSpokenTurn(
  turn: SpokenTurn,
  world: World,
): { readonly state: DialogueState; readonly keyLines?: readonly Line[] } {
  const { before, after, isEarly } = turn;
  if (!isMiss(turn)) return { state: { ...after, misses: 0 } };
  const misses = (before.misses ?? 0) + 1;
  const remarks = listRemarks(after);
  const told = remarks.length > 0 || after.question.step === 'whichFirst' ? remarks : [line('notUnderstood')];
  const asked = { ...askForKey(turn, world), misses, failures: before.failures };
  if (hasEnded(asked)) return { state: asked };
  if (misses >= MISSES_MAX) return handOver({ ...asked, said: told });
  const { step, number, lines } = asked.question;
  const state = { ...asked, said: [...told, ...lines] };
  if (step !== 'confirm')
    return asked.question.options.length > 0 ? { state, keyLines: state.said } : { state };
  // A key must not confirm a read-back that the caller has not heard to its end.
  return isEarly || number !== before.question.number ? { state } : { state, keyLines: told };
}
