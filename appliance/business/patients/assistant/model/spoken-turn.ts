/**
 * What a turn becomes if its words were recognised and not typed. A reply that leads nowhere was probably misheard, so it
 * leads to keys, and never straight to an agent or a goodbye. Pure.
 */
import type { Line, Template } from '#cluster/rules/speech/model/assistant-templates.js';
import type { Understanding } from '#cluster/rules/assistant/model/understanding.js';
import { isOneSyllable } from '#cluster/rules/speech/model/spoken-keys.js';
import type { DialogueState, Input, Question, World } from './dialogue-types.js';
import { line } from './lines.js';
import { askDepartment } from './proceed.js';
import { asKeyMenu, askRequest, handOver } from './questions.js';

/** Not every phone can send keys, so the third miss in a row leads to an agent. */
const MISSES_MAX = 3;
/** How often a caller may come back to a question before the keys are asked for, and before an agent takes over. */
const RETURNS_MAX = { byVoice: 3, all: 10 };
/** These only say that the reply was of no use. A misheard yes can pass for a remark, which is `noted`. */
const APOLOGIES: readonly Template[] = ['notUnderstood', 'needsClearAnswer', 'chooseOne', 'noted'];

export interface SpokenTurn {
  readonly before: DialogueState;
  /** The result of the words, from `before` without its failures. */
  readonly after: DialogueState;
  readonly understanding: Pick<Understanding, 'answer' | 'agrees' | 'control'>;
  readonly isEarly: boolean;
}

export interface Settled {
  readonly state: DialogueState;
  /** After a miss: the lines with which the channel asks for a key. */
  readonly keyLines?: readonly Line[];
}

/** One recognised syllable confirms no write. An early yes confirms none anyway, and is no miss. */
export function withoutDoubtfulYes(input: Input): Input {
  return input.kind === 'utterance' && !input.isEarly && isOneSyllable(input.text)
    ? { ...input, isClearYes: false }
    : input;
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
  return asKeyMenu(isOpening ? askRequest(open, byKeys, 'request') : askDepartment(open, byKeys)).state;
}

export function settleSpokenTurn(turn: SpokenTurn, world: World): Settled {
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

/**
 * Ends every circle of a call. A misheard reply may well be understood, and so lead from question to question without a miss.
 * There are few steps, so every circle comes back to one. Only the key for a further page is no return, and only a write starts afresh.
 */
export function limitReturns(before: DialogueState, settled: Settled, isSpoken: boolean): Settled {
  const { state: after, keyLines } = settled;
  const { step, number, offset, options } = after.question;
  if (after === before || hasEnded(after)) return settled;
  if (after.changes.length > before.changes.length) return { state: { ...after, asked: [], returns: 0 } };
  const asked = [...new Set([...(before.asked ?? []), before.question.step])];
  const isNextPage = !isSpoken && number === before.question.number && offset > before.question.offset;
  if (isNextPage || !asked.includes(step)) return { ...settled, state: { ...after, asked } };
  const state = { ...after, asked, returns: (before.returns ?? 0) + 1 };
  if (state.returns > RETURNS_MAX.all) return handOver({ ...state, said: listRemarks(state) });
  // A read-back and the outcome of a write must be heard to their end.
  const mayAskForKey =
    options.length > 1 && ![step, before.question.step].includes('confirm') && !after.isServed;
  return isSpoken && mayAskForKey && state.returns > RETURNS_MAX.byVoice
    ? { state, keyLines: keyLines ?? state.said }
    : { ...settled, state };
}
