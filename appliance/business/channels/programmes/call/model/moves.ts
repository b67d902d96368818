/** The moves that every stage of a programme's call shares: to ask, to miss, to read back and to end. Pure. */
import { prompt, say, type CalleeInput, type CallQuestion } from '#cluster/rules/callees/model/call-turn.js';
import { readCallee } from '#cluster/rules/callees/model/read-callee.js';
import { answerText, effectOf, kindOf } from '#cluster/rules/questionnaires/model/questionnaire.js';
import type { SpeechSegment } from '#cluster/rules/speech/model/speech-segment.js';
import type { Dialogue, Move, Outcome, Unconfirmed, World } from './dialogue-types.js';
import { findSpokenNumber } from './read-number.js';
import { closing, NOTES, questionOf, readBack } from './wording.js';

/** As in the assistant: not every phone can send keys, so the third miss in a row leads to a person. */
const MISSES_MAX = 3;
/** Ends a circle of replies that are each understood. */
const TURNS_MAX = 10;
export const OVER: Dialogue = { stage: 'over', misses: 0, turns: 0 };
const NOTED = say('好的。');

export function finish(
  outcome: Outcome,
  note?: string,
  speech = closing(outcome),
): Extract<Move, { kind: 'say' }> {
  return {
    kind: 'say',
    dialogue: OVER,
    turn: { speech },
    ending: { outcome, ...(note !== undefined && { note }) },
  };
}

/** Gives a person what was heard and not confirmed. Returns undefined if that is an answer without a flag. */
export function handOver(unconfirmed: Unconfirmed | undefined, { step }: World): Move | undefined {
  if (unconfirmed?.kind === 'wish') return finish('doubt', NOTES[unconfirmed.wish]);
  if (unconfirmed === undefined || step.kind !== 'question') return undefined;
  const { level } = effectOf(step.question, unconfirmed.value);
  if (level === 'normal') return undefined;
  const note = `${step.question.texts.zh} ${answerText(step.question, unconfirmed.value, 'zh')}`;
  const move = finish('unconfirmedFlag', note);
  return level === 'emergency' ? { ...move, turn: { speech: [], isEmergency: true } } : move;
}

/** A callee who has never got past the first question may be a machine. */
function giveUp({ stage, unconfirmed }: Dialogue, world: World, isSilent: boolean): Move {
  return (
    handOver(unconfirmed, world) ?? finish(isSilent || stage === 'convenient' ? 'noAnswer' : 'needsPerson')
  );
}

export function ask(
  before: Dialogue,
  world: World,
  speech: readonly SpeechSegment[],
  changes: Partial<CallQuestion> = {},
): Move {
  if (before.turns >= TURNS_MAX) return giveUp(before, world, false);
  const dialogue = { ...before, turns: before.turns + 1 };
  return {
    kind: 'say',
    dialogue,
    turn: { speech, question: { ...questionOf(dialogue, world), ...changes } },
  };
}

/** Asks the open question from its beginning, which for a read-back includes what was heard. */
export function askAgain(dialogue: Dialogue, world: World, ...first: readonly SpeechSegment[]): Move {
  return ask(dialogue, world, [
    ...first,
    ...(dialogue.unconfirmed ? readBack(dialogue.unconfirmed, world) : []),
  ]);
}

export function confirm(dialogue: Dialogue, unconfirmed: Unconfirmed, world: World): Move {
  return askAgain({ ...dialogue, unconfirmed, dictated: undefined, misses: 0 }, world);
}

/** A reply that leads nowhere was probably misheard, so it leads to keys (ADR 111). */
export function miss(dialogue: Dialogue, { kind }: CalleeInput, world: World): Move {
  const misses = dialogue.misses + 1;
  // An answer that may be an emergency is asked about once more, and not at all after silence.
  const isAlarming = questionOf(dialogue, world).isAlarming === true;
  if (misses >= MISSES_MAX || (isAlarming && (kind === 'silence' || misses > 1)))
    return giveUp(dialogue, world, kind === 'silence');
  const apology = kind === 'keys' ? 'ivrInvalid' : kind === 'silence' ? 'ivrNoInput' : 'ivrNotCaught';
  return askAgain({ ...dialogue, misses, dictated: undefined }, world, prompt(apology));
}

export function enter(
  dialogue: Dialogue,
  stage: Dialogue['stage'],
  world: World,
  ...speech: readonly SpeechSegment[]
): Move {
  return ask(
    { stage, misses: 0, turns: 0, ...(dialogue.hasRelative && { hasRelative: true }) },
    world,
    speech,
  );
}

/** The number of a reply such as 一百五，别再打了 has been stored, and now its remark counts. */
function findDeferredEnding({ heard = '' }: Dialogue, { step }: World): Move | undefined {
  const remark = readCallee(heard);
  if (step.kind === 'emergency') return undefined;
  if (remark === 'doNotCall' || remark === 'person') return finish('doubt', NOTES[remark]);
  if (step.kind !== 'question') return undefined;
  return remark === 'relative' || remark === 'absent' ? finish('relative') : undefined;
}

/** The store has withdrawn both readings of an impossible blood pressure. The second time, a nurse asks for them. */
export function askPressureAgain(dialogue: Dialogue, world: World): Move {
  if (world.step.kind !== 'question') return proceed(dialogue, world);
  if (dialogue.isCorrecting) return finish('doubt', NOTES.pressure);
  const questionId = world.step.question.id;
  const again: Dialogue = { stage: 'question', questionId, misses: 0, turns: 0, isCorrecting: true };
  return ask(again, world, [say('低压应该比高压低。我们重新记录一次。')]);
}

/** Continues with what the store allows, after the callee has passed a stage or a write has been made. */
export function proceed(dialogue: Dialogue, world: World): Move {
  const { step, canListen, isLineNeeded } = world;
  if (dialogue.stage === 'over')
    return { kind: 'say', dialogue, turn: { speech: [prompt('dialerGoodbye')] } };
  const deferred = findDeferredEnding(dialogue, world);
  if (deferred !== undefined) return deferred;
  switch (step.kind) {
    case 'closed':
      return { kind: 'say', dialogue: OVER, turn: { speech: [prompt('dialerGoodbye')] } };
    case 'done':
    case 'worrying':
      return { kind: 'say', dialogue: OVER, turn: { speech: closing(step.kind) } };
    case 'emergency':
      return { kind: 'say', dialogue: OVER, turn: { speech: [], isEmergency: true } };
    case 'locked':
      return finish('needsPerson');
    case 'identify': {
      if (dialogue.stage !== 'birthDate')
        return enter(dialogue, 'birthDate', world, say('为保护您的隐私，先核对一下身份。'));
      const misses = dialogue.misses + 1;
      if (misses >= MISSES_MAX) return finish('needsPerson');
      return ask({ ...dialogue, misses, dictated: undefined }, world, [prompt('ivrIdentityWrong')]);
    }
    case 'question': {
      const questionId = step.question.id;
      const next: Dialogue = {
        stage: 'question',
        questionId,
        misses: 0,
        turns: 0,
        ...(dialogue.isCorrecting && { isCorrecting: true }),
      };
      if (kindOf(step.question) === 'comment' && !canListen)
        return { kind: 'answer', dialogue: { ...next, stage: dialogue.stage }, questionId, value: '' };
      if (isLineNeeded)
        return finish('later', undefined, [say('抱歉，医院现在来电较多。'), ...closing('noAnswer')]);
      // 高压一百四十五，低压八十八 has answered this question too.
      const { value, isNamed = false } = findSpokenNumber(step.question, dialogue.heard ?? '') ?? {};
      if (isNamed && value !== undefined) {
        const unconfirmed = { kind: 'answer', value } as const;
        return askAgain({ ...next, unconfirmed }, world, NOTED, say(step.question.texts.zh));
      }
      const hint = dialogue.stage === 'question' ? [] : [say('需要工作人员联系您，请按零。')];
      return ask(next, world, [NOTED, ...hint]);
    }
  }
}
