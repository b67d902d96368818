/**
 * The dialogue of a programme's automated call (ADR 173). It introduces itself, asks whether now is a good time, verifies the
 * patient for clinical questions, and asks the question that the store has open. Pure.
 */
import { readControl } from '#cluster/rules/assistant/model/read-answer.js';
import { readRepair } from '#cluster/rules/assistant/model/read-repair.js';
import { cleanText } from '#cluster/rules/assistant/model/respell.js';
import { say, type CalleeInput } from '#cluster/rules/callees/model/call-turn.js';
import {
  isClaim,
  NO_KEY,
  readCallee,
  readYesOrNo,
  YES_KEY,
} from '#cluster/rules/callees/model/read-callee.js';
import { effectOf, kindOf } from '#cluster/rules/questionnaires/model/questionnaire.js';
import { findSpokenDigits, findSpokenKey } from '#cluster/rules/speech/model/spoken-keys.js';
import { reportsNothing } from '../../model/free-text.js';
import type { Dialogue, Move, Unconfirmed, World } from './dialogue-types.js';
import { ask, askAgain, confirm, enter, finish, handOver, miss, OVER, proceed } from './moves.js';
import { findSpokenNumber } from './read-number.js';
import { readKeyedAnswer, readSpokenAnswer } from './read-spoken-answer.js';
import { introduction, KEYS, LONG_WAIT_MS, NOTES } from './wording.js';

type Open = Extract<World['step'], { kind: 'question' }>;

const START: Dialogue = { stage: 'convenient', misses: 0, turns: 0 };
const SILENT: Move = { kind: 'say', dialogue: OVER, turn: { speech: [] } };
/** A person's hello is shorter. A longer comment is about its subject, and not about the call. */
const SHORT_CHARACTERS_MAX = 14;
const DICTATION_PAUSE_MS = 4000;
const DICTATED_TURNS_MAX = 6;

/** A few misheard syllables may stand beside the words that count. */
const IS_CONVENIENT =
  /^[^不没别吗?]{0,5}(?:方便|有空|有时间|[你您请][说问讲]|[说问讲]吧)[^不没别吗?啥什]{0,5}$/;
const IS_PATIENT = /^[^不没他她]{0,4}(?:我就?是|是我|本人)[的啊,]*$/;
const ASKS_WHO = /[你您]们?是?(?:谁|哪)|哪位|什么事|干[什嘛吗]|[诈骗]|真的假的/;
/** At a question, 不方便 and 没时间 may be answers. */
const POSTPONES = /[打说聊忙]|联系|开[会车]/;

const NOT_MEASURED =
  /跳过|下一题|[没不]有?(?:法|来得及|顾上)?[量测称秤]|没记[住下]|没有(?:血压计|血糖仪|体温[计表])/;
/** After these remarks a number is not the patient's answer. */
const DISOWNS = new Set(['machine', 'died', 'mayHaveDied', 'wrongNumber']);

const isShort = (text: string): boolean => (text.match(/\p{L}/gu)?.length ?? 0) <= SHORT_CHARACTERS_MAX;

function store(dialogue: Dialogue, { question }: Open, value: string): Move {
  return { kind: 'answer', dialogue, questionId: question.id, value };
}

/** Before the verification, the patient may come to the phone. Otherwise nothing more is said. */
function onRelative(dialogue: Dialogue, world: World): Move {
  if (world.step.kind !== 'identify' || dialogue.hasRelative) return finish('relative');
  return enter({ ...dialogue, hasRelative: true }, 'who', world, say('好的，麻烦请本人接听，我们等一会儿。'));
}

/** Returns the move for words that are about the call itself, at any question. */
function findRemarkMove(
  dialogue: Dialogue,
  { text = '', isEarly }: CalleeInput,
  world: World,
): Move | undefined {
  const remark = readCallee(text);
  if (isClaim(remark)) return confirm(dialogue, { kind: 'wish', wish: remark }, world);
  if (remark === 'mayHaveDied') return finish('doubt', NOTES.died);
  if (remark === 'machine') return finish('noAnswer');
  if (remark === 'absent') return finish('relative');
  if (remark === 'relative') return onRelative(dialogue, world);
  if (isEarly === true) return undefined;
  if (remark === 'person') return finish('doubt', NOTES.person);
  return remark === 'later' && (dialogue.stage !== 'question' || POSTPONES.test(text))
    ? finish('later')
    : undefined;
}

/** Handles a reply that the open question has not taken, with the assistant's repairs. */
function repair(dialogue: Dialogue, input: CalleeInput, world: World): Move {
  const { kind, text = '' } = input;
  if (kind === 'keys' && text === KEYS.person) return finish('doubt', NOTES.person);
  if (kind === 'keys' && text === KEYS.declined)
    return confirm(dialogue, { kind: 'wish', wish: 'declined' }, world);
  if (kind !== 'words') return miss(dialogue, input, world);
  const words = cleanText(text);
  const [control, repaired] = [readControl(words, { today: '' }), readRepair(words, undefined)];
  const move = findRemarkMove(dialogue, input, world);
  if (move !== undefined) return move;
  if (ASKS_WHO.test(words)) return askAgain(dialogue, world, ...introduction(world));
  if (control === 'repeat' || control === 'greeting') return askAgain(dialogue, world);
  if (repaired === 'wait') return ask(dialogue, world, [say('好的，不着急。')], { waitMs: LONG_WAIT_MS });
  if (repaired === 'back' && dialogue.stage === 'question')
    return askAgain(dialogue, world, say('上一题已经提交。如需更正，请按零。'));
  if (repaired === 'withdraw' && control !== 'goodbye')
    return confirm(dialogue, { kind: 'wish', wish: 'declined' }, world);
  return miss(dialogue, input, world);
}

function onOpening(dialogue: Dialogue, input: CalleeInput, world: World): Move {
  const { kind, text = '' } = input;
  const isFirst = dialogue.stage === 'convenient';
  // 不是，我是他女儿 says more than a no.
  const move = kind === 'words' ? findRemarkMove(dialogue, input, world) : undefined;
  if (move !== undefined) return move;
  const words = cleanText(text);
  const isYes = (isFirst ? IS_CONVENIENT : IS_PATIENT).test(words);
  const isWithdrawal = readRepair(words, undefined) === 'withdraw';
  const spoken = isYes
    ? YES_KEY
    : isWithdrawal
      ? undefined
      : (readYesOrNo(text, false) ?? findSpokenKey(text));
  const key = kind === 'keys' ? text : spoken;
  // A relative says 好的 before fetching the patient.
  const isEnough =
    kind === 'keys' || (isFirst ? !dialogue.needsKey : !/[好行]|可以/.test(words.replace(/[你您]好/, '')));
  if (key === YES_KEY && isEnough)
    return isFirst && world.programme.kind === 'clinical'
      ? enter(dialogue, 'who', world, say('谢谢。'))
      : proceed(dialogue, world);
  if (key === NO_KEY) return isFirst ? finish('later') : onRelative(dialogue, world);
  if (key === KEYS.wrongNumber) return confirm(dialogue, { kind: 'wish', wish: 'wrongNumber' }, world);
  return repair(dialogue, input, world);
}

function onBirthDate(dialogue: Dialogue, input: CalleeInput, world: World): Move {
  const { kind, text = '' } = input;
  if (kind === 'keys' && text.length === 'YYYYMMDD'.length) return { kind: 'verify', dialogue, digits: text };
  // 我是他儿子，他是六五年三月八号的 verifies no patient.
  if (kind !== 'words' || readCallee(text) !== undefined) return repair(dialogue, input, world);
  const dictated = (dialogue.dictated ?? '') + text;
  const digits = findSpokenDigits(dictated, world.year);
  if (digits === undefined) return repair(dialogue, input, world);
  if (digits !== '') return { kind: 'verify', dialogue, digits };
  return ask({ ...dialogue, dictated }, world, [], { speech: [], waitMs: DICTATION_PAUSE_MS });
}

/** A comment ends with a pause or a key. It is not read back: a nurse reads every one that reports anything. */
function onComment(dialogue: Dialogue, open: Open, input: CalleeInput, world: World): Move {
  const { kind, text = '' } = input;
  const { dictated = '', turns } = dialogue;
  if (kind === 'keys' && dictated === '' && text !== YES_KEY) return repair(dialogue, input, world);
  if (kind !== 'words') return store(dialogue, open, dictated);
  const remark = dictated === '' && isShort(text) ? readCallee(text) : undefined;
  if (isClaim(remark) || remark === 'machine') return repair(dialogue, input, world);
  const whole = `${dictated} ${text}`.trim();
  if (reportsNothing(whole) || turns >= DICTATED_TURNS_MAX) return store(dialogue, open, whole);
  return ask({ ...dialogue, dictated: whole }, world, [], { speech: [], waitMs: DICTATION_PAUSE_MS });
}

function onAnswer(dialogue: Dialogue, open: Open, input: CalleeInput, world: World): Move {
  const { kind, text = '' } = input;
  const { question, maySkip } = open;
  if (kindOf(question) === 'comment') return onComment(dialogue, open, input, world);
  if (kind === 'silence') return miss(dialogue, input, world);
  const heard =
    kind === 'keys'
      ? readKeyedAnswer(question, text)
      : readSpokenAnswer(question, { ...input, text }, world.readings);
  const isNumeric = kind === 'words' && kindOf(question) === 'number';
  // Whatever else the reply says waits until its number has been read back.
  if (isNumeric && heard !== undefined && !DISOWNS.has(readCallee(text) ?? ''))
    return confirm({ ...dialogue, heard: text }, { kind: 'answer', value: heard.value }, world);
  // Unless the words are a label, what they say about the call goes first: 不是，打错了 is no answer.
  const move =
    kind === 'words' && heard?.certainty !== 'sure' ? findRemarkMove(dialogue, input, world) : undefined;
  if (move !== undefined) return move;
  if (heard === undefined) {
    const repaired = readRepair(cleanText(text), undefined);
    // A reply with a number is never a skip, even if the number has been misheard as an impossible one.
    const hasNumber = isNumeric && findSpokenNumber(question, text) !== undefined;
    const isUnknown = repaired === 'unsure' || (repaired !== 'wait' && NOT_MEASURED.test(text));
    const isSkipped = kind === 'keys' ? text === '' : isUnknown && !hasNumber;
    return isSkipped && maySkip ? store(dialogue, open, '') : repair(dialogue, input, world);
  }
  const { level } = effectOf(question, heard.value);
  // The key of an emergency answer acts at once, like the emergency key.
  const isFinal =
    level === 'normal' || (level === 'emergency' && kind === 'keys' && kindOf(question) !== 'number');
  return heard.certainty === 'sure' && isFinal
    ? store(dialogue, open, heard.value)
    : confirm(dialogue, { kind: 'answer', value: heard.value }, world);
}

/** A wish that is repeated confirms itself. A death needs a yes too, because it may be another person's. */
function readConfirmation(
  unconfirmed: Unconfirmed,
  text: string,
  { step, readings }: World,
): string | undefined {
  const key = readYesOrNo(text, unconfirmed.kind === 'wish');
  const [first = ''] = cleanText(text).split(',');
  if (unconfirmed.kind === 'answer') {
    // At the read-back of 不满意 or of a number, the same words agree.
    const heard = step.kind === 'question' ? readSpokenAnswer(step.question, { text }, readings) : undefined;
    const isLabel =
      step.kind === 'question' && kindOf(step.question) !== 'yesNo' && heard?.certainty === 'sure';
    const isNumber = step.kind === 'question' && kindOf(step.question) === 'number';
    if (isNumber)
      return key ?? readYesOrNo(first, false) ?? (heard?.value === unconfirmed.value ? YES_KEY : undefined);
    return isLabel ? (heard.value === unconfirmed.value ? YES_KEY : NO_KEY) : key;
  }
  if (readCallee(text) !== unconfirmed.wish || /^不[是对]$/.test(first)) return key;
  return unconfirmed.wish !== 'died' || readYesOrNo(first, false) === YES_KEY ? YES_KEY : undefined;
}

/** Returns the number in 不对，是一百四十五. A bare 一 or 二 is a key, and 对，平时才一百四 corrects nothing. */
function findCorrection({ kind, text = '' }: CalleeInput, { step }: World): string | undefined {
  if (kind !== 'words' || step.kind !== 'question' || kindOf(step.question) !== 'number') return undefined;
  const [first = ''] = cleanText(text).split(',');
  const isAnswered = readYesOrNo(first, false) === YES_KEY || findSpokenKey(text) === NO_KEY;
  return isAnswered ? undefined : findSpokenNumber(step.question, text)?.value;
}

function onReadBack(dialogue: Dialogue, unconfirmed: Unconfirmed, input: CalleeInput, world: World): Move {
  const { kind, text = '', isEarly = false } = input;
  const corrected = unconfirmed.kind === 'answer' ? findCorrection(input, world) : undefined;
  if (unconfirmed.kind === 'answer' && corrected !== undefined && corrected !== unconfirmed.value)
    return confirm(dialogue, { kind: 'answer', value: corrected }, world);
  const key = kind === 'keys' ? text : isEarly ? undefined : readConfirmation(unconfirmed, text, world);
  if (key === NO_KEY) {
    // What was misheard once would be misheard again, so the question comes back with the keys.
    const again = { ...dialogue, unconfirmed: undefined, misses: 1 };
    return ask(again, world, [say('抱歉，听错了。请用按键回答。')]);
  }
  if (key === YES_KEY && unconfirmed.kind === 'wish') return finish(unconfirmed.wish);
  if (key === YES_KEY && unconfirmed.kind === 'answer' && world.step.kind === 'question')
    return store(dialogue, world.step, unconfirmed.value);
  const remark = kind === 'words' ? readCallee(text) : undefined;
  const isLeaving =
    remark !== undefined || (kind === 'keys' && [KEYS.person, KEYS.declined].some((one) => one === text));
  const doubt = handOver(unconfirmed, world);
  if (isEarly && remark !== undefined && unconfirmed.kind === 'wish') return askAgain(dialogue, world);
  if (isLeaving) return doubt ?? repair({ ...dialogue, unconfirmed: undefined }, input, world);
  return isEarly ? ask(dialogue, world, []) : miss(dialogue, input, world);
}

/** Nothing that was heard before a hang-up is lost: what matters goes to a person. */
function onLeft(dialogue: Dialogue, { kind, text = '' }: CalleeInput, world: World): Move {
  const { step, readings } = world;
  const open = step.kind === 'question' && step.question.id === dialogue.questionId ? step : undefined;
  const isComment = open !== undefined && kindOf(open.question) === 'comment';
  const comment = `${dialogue.dictated ?? ''} ${text}`.trim();
  const pending =
    dialogue.unconfirmed?.kind === 'answer' && open === undefined ? undefined : dialogue.unconfirmed;
  const doubt = handOver(pending, world);
  if (doubt !== undefined) return doubt;
  if (kind === 'emergency')
    return step.kind === 'emergency' ? SILENT : finish('doubt', `${NOTES.emergency} ${comment}`.trim());
  const remark = readCallee(text) ?? readCallee(dialogue.heard ?? '');
  if (isComment && comment !== '' && !(isClaim(remark) && isShort(comment)))
    return store(OVER, open, comment);
  if (isClaim(remark) || remark === 'mayHaveDied')
    return finish('doubt', NOTES[isClaim(remark) ? remark : 'died']);
  const heard = open && text !== '' ? readSpokenAnswer(open.question, { text }, readings) : undefined;
  return handOver(heard && { kind: 'answer', value: heard.value }, world) ?? SILENT;
}

/** Wardline has failed the callee, so a person takes over, and learns of a flagged reply that was lost. */
function onBrokenOff(dialogue: Dialogue, { text = '' }: CalleeInput, world: World): Move {
  const { step } = world;
  const isKeyed = /^\d+$/.test(text);
  const move = onLeft(dialogue, { kind: 'hungUp', text: isKeyed ? '' : text }, world);
  if (move !== SILENT) return move;
  const isOpen = step.kind === 'question' && step.question.id === dialogue.questionId;
  const keyed = isKeyed && isOpen && !dialogue.unconfirmed ? readKeyedAnswer(step.question, text) : undefined;
  return handOver(keyed && { kind: 'answer', value: keyed.value }, world) ?? finish('needsPerson');
}

/** @param dialogue Undefined when the callee has just answered the phone. */
export function advance(dialogue: Dialogue | undefined, input: CalleeInput, world: World): Move {
  const { step } = world;
  const { kind, text = '', isEarly = false } = input;
  const hasLeft = kind === 'hungUp' || kind === 'emergency' || kind === 'brokenOff';
  if (dialogue?.stage === 'over') return hasLeft ? SILENT : proceed(dialogue, world);
  if (kind === 'brokenOff') return onBrokenOff(dialogue ?? START, input, world);
  if (hasLeft) return onLeft(dialogue ?? START, input, world);
  if (step.kind !== 'identify' && step.kind !== 'question') return proceed(dialogue ?? START, world);
  if (dialogue === undefined) return ask(START, world, introduction(world));
  const { stage, questionId, unconfirmed } = dialogue;
  // The store is ahead of this state if a failed node has written, so the input belongs to a question that is answered.
  const isBehind =
    step.kind === 'question'
      ? stage === 'birthDate' || (stage === 'question' && questionId !== step.question.id)
      : stage === 'question';
  if (isBehind) return proceed(dialogue, world);
  if (kind === 'resume') {
    const isUnheard = stage === 'convenient' && unconfirmed === undefined;
    return askAgain(dialogue, world, ...(isUnheard ? introduction(world) : []));
  }
  if (unconfirmed !== undefined) return onReadBack(dialogue, unconfirmed, input, world);
  if (isEarly && dialogue.dictated === undefined) {
    const needsKey = stage === 'convenient' && !isShort(text) && ({ needsKey: true } as const);
    return findRemarkMove(dialogue, input, world) ?? ask({ ...dialogue, ...needsKey }, world, []);
  }
  if (stage === 'birthDate') return onBirthDate(dialogue, input, world);
  return stage === 'question' && step.kind === 'question'
    ? onAnswer(dialogue, step, input, world)
    : onOpening(dialogue, input, world);
}
