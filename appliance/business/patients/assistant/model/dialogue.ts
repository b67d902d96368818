/**
 * The assistant's dialogue for the phone and the chat: `(state, event, world) -> { state, effect }`. It asks for what is
 * missing, reads a change back, and hands over after two failures (docs/adr/0111-one-dialogue-for-phone-and-chat.md). Pure.
 */
import type { AssistantChoice } from '#cluster/contracts/assistant.js';
import { STANDING_CHOICES, TEMPLATES } from '#cluster/rules/speech/model/assistant-templates.js';
import type { Understanding, UnderstandingContext } from '#cluster/rules/assistant/model/understanding.js';
import type { SpeechLanguage } from '#cluster/rules/speech/model/speech-segment.js';
import type {
  DialogueState,
  Input,
  Option,
  Result,
  Task,
  Transition,
  Utterance,
  World,
} from './dialogue-types.js';
import { hasValues, hear, movesAnother, withCorrection, withSubject } from './hear.js';
import { labelOf, line, writeLine } from './lines.js';
import { askWhatToChange, proceed } from './proceed.js';
import {
  abandon,
  ask,
  askAgain,
  askRequest,
  fail,
  handOver,
  isPersonal,
  listOfferedSlots,
  pageSizeOf,
  say,
} from './questions.js';
import { continueWith } from './results.js';
import { isAt } from './slot-choice.js';

/** Ends a dialogue that goes round in circles without ever failing twice in a row. */
const INPUTS_MAX = 60;
const MORE = 'more';
const GIVES_UP = /算了|不[约挂改退要用]了|[暂先]时?不|never ?mind|not now|forget it/i;
/** Chinese agrees to 需要…吗 by repeating the verb. */
const ACCEPTS_OFFER = /^(?:需要|要|想)[的啊]?[。！!.]?$/;
const WANTS_BOTH = /(?<!不)都(?:要|办|做|需要)|一起办|\b(?<!not )both\b/i;
const ON_BEHALF = /[给替帮](?!我)|\bfor (?!me|my)|\bnot me\b/i;
/** The patient lacks what the identity check asks for. */
const CANNOT_IDENTIFY = [
  /(?:[没沒无][有带]?|不用|不记得|忘了?)[^，,。]{0,4}(?:手机|电话|号码|验证码|短信)|[收接]不[到了着]|[没未]有?[收接]到/,
  /(?:手机|号码?|验证码|短信)[^，,。]{0,4}(?:丢|坏|停机|欠费|没电|没来|没有|没带|不在|不用了|换了|忘)/,
  /(?:\b(?:no|not|never|cannot|without|lost|forgot)|n['’]?t)\b.{0,30}\b(?:(?:cell|smart)?phone|mobile|number|code|sms|text)\b/i,
  /(?:\b(?:not|never|nothing|cannot)|n['’]?t) (?:\w+ )?(?:receive|arrive|come|came)|\bphone is (?:broken|dead|lost)/i,
];

export function openDialogue(id: string, world: World): DialogueState {
  const state: DialogueState = {
    id,
    question: { number: 0, step: 'request', lines: [], options: [], offset: 0 },
    said: [],
    isForOther: false,
    needsNewCheck: false,
    failures: 0,
    inputs: 0,
    hisRequests: 0,
    changes: [],
    isServed: false,
  };
  return askRequest(state, world, 'request').state;
}

export function choicesOf({ question, task }: DialogueState, world: World): readonly AssistantChoice[] {
  const { number, options, offset } = question;
  const size = pageSizeOf(world);
  const idOf = (name: number | string): string => `${String(number)}.${String(name)}`;
  const page = options
    .slice(offset, offset + size)
    .map((option, index) => ({ id: idOf(offset + index), label: labelOf(option, task) }));
  // After the last slots come the other days.
  return options.length > size || question.step === 'slot'
    ? [...page, { id: idOf(MORE), label: line('choiceMore') }]
    : page;
}

/** Returns what the next utterance is read against. */
export function contextOf(
  state: DialogueState,
  world: World,
  language: SpeechLanguage,
): UnderstandingContext {
  const { question, task } = state;
  const confirming = (['book', 'move', 'cancel'] as const).find((intent) => intent === task?.intent);
  return {
    today: world.today,
    doctors: [...new Set(world.clinics.flatMap(({ doctor }) => doctor ?? []))],
    // "The last one" does not mean "Other options".
    choices: choicesOf(state, world).flatMap(({ label }) =>
      label.template === 'choiceMore' ? [] : writeLine(label, language),
    ),
    ...(question.step === 'confirm' && confirming && { confirming }),
  };
}

/**
 * Returns whether an utterance agrees to the read-back and to nothing else. "Yes, cancel it" does not confirm a booking.
 * @param byRules The built-in reading, never that of a language model.
 */
export function isClearYes({ task, isForOther }: DialogueState, byRules: Understanding): boolean {
  const { intent, alsoIntent, patient, choice = 0 } = byRules;
  const isSameRequest = (intent === 'other' || intent === task?.intent) && alsoIntent === undefined;
  return (
    byRules.answer === 'yes' &&
    choice === 0 &&
    isSameRequest &&
    !hasValues(byRules) &&
    (patient !== 'other' || isForOther)
  );
}

function confirms({ question, isPatientInDoubt }: DialogueState, input: Input): boolean {
  if (isPatientInDoubt === true) return false;
  if (input.kind === 'utterance') return input.isClearYes;
  const index = question.options.findIndex(({ kind }) => kind === 'confirm');
  return input.kind === 'choice' && input.id === `${String(question.number)}.${String(index)}`;
}

/** An administrator may have switched changes off since the read-back. */
function isAllowed({ task }: DialogueState, { services }: World): boolean {
  return task !== undefined && services.includes(task.intent);
}

function turnPage(state: DialogueState, world: World): Transition {
  const { question } = state;
  const next = question.offset + pageSizeOf(world);
  if (question.step === 'slot' && next >= question.options.length) return askWhatToChange(state, world);
  return askAgain({ ...state, question: { ...question, offset: next < question.options.length ? next : 0 } });
}

function start(state: DialogueState, task: Task, world: World): Transition {
  // The labels of these two say "my".
  const isOwn = task.text === undefined && (task.intent === 'appointments' || task.intent === 'report');
  const started = { ...state, task: { ...task, patient: undefined }, failures: 0, isServed: false };
  return proceed(withSubject(started, isOwn ? 'self' : undefined, true), world);
}

function take(state: DialogueState, option: Option, world: World): Transition {
  const { task, question } = state;
  switch (option.kind) {
    case 'start': {
      const other = question.options.find((one) => one !== option);
      const later = question.step === 'whichFirst' && other?.kind === 'start' ? other.task : state.later;
      return start({ ...state, later }, option.task, world);
    }
    case 'fill':
      return proceed({ ...state, task: task && { ...task, ...option.values }, failures: 0 }, world);
    case 'article':
      return { state, effect: { kind: 'findArticle', id: option.id } };
    case 'samePatient':
      return proceed({ ...state, isPatientInDoubt: false, failures: 0 }, world);
    case 'otherPatient':
      return proceed(withSubject({ ...state, failures: 0 }, 'other', true), world);
    case 'decline':
      return abandon(state, world);
    case 'confirm':
      // Only `advance` starts a write.
      return fail(state, 'notUnderstood');
  }
}

function choose(state: DialogueState, id: string, world: World): Transition {
  const standing = STANDING_CHOICES.find((one) => one === id);
  if (standing === 'agent' || id === 'emergency') return handOver(state);
  if (standing !== undefined) return start(state, { intent: standing }, world);
  const [number, name] = id.split('.');
  // The button belongs to an earlier question, or has been pressed twice.
  if (number !== String(state.question.number)) return askAgain(state);
  if (name === MORE) return turnPage(state, world);
  const option = state.question.options[Number(name)];
  return option === undefined ? fail(state, 'notUnderstood') : take(state, option, world);
}

function sayGoodbye(state: DialogueState): Transition {
  return ask({ ...state, task: undefined, failures: 0 }, 'end', [line('goodbye')]);
}

function takeYes(state: DialogueState, world: World): Transition {
  const { step, options } = state.question;
  const [first] = options;
  if (step === 'anythingElse') return askRequest(state, world, 'request');
  const isOneOffer = step === 'offer' || (options.length === 1 && step !== 'department');
  if (first !== undefined && isOneOffer) return take(state, first, world);
  if (step === 'confirm') return fail(state, 'notUnderstood');
  return fail(state, options.length > 1 && step !== 'request' ? 'chooseOne' : undefined);
}

/** A plain no turns down one value. Only words such as 算了 give up the whole request. */
function takeNo(state: DialogueState, text: string, world: World): Transition {
  const {
    question: { step },
    task,
  } = state;
  if (step === 'anythingElse' || step === 'request') return sayGoodbye(state);
  if (GIVES_UP.test(text) || step === 'offer' || (step === 'confirm' && task?.slot === undefined))
    return abandon(state, world);
  if (step === 'confirm') return askWhatToChange(say({ ...state, failures: 0 }, 'nothingChanged'), world);
  return step === 'slot'
    ? fail(state, undefined, (one) => askWhatToChange(one, world))
    : fail(state, undefined);
}

/** "Tuesday afternoon" fits the label of Tuesday, but the afternoon would be lost. */
function saysMoreThanChoice({ question }: DialogueState, understanding: Understanding): boolean {
  const { intent, alsoIntent, choice = 0, direction, doctors, rejectedDoctors } = understanding;
  const { step, options, offset } = question;
  const option = options[offset + choice];
  // "Cancel my appointment" fits the label "My appointments", which is another request.
  if (option?.kind === 'start' && intent !== 'other' && isPersonal(intent) && intent !== option.task.intent)
    return true;
  if (alsoIntent !== undefined || (rejectedDoctors !== undefined && doctors === undefined)) return true;
  if (step === 'slot' && direction !== undefined) return true;
  if (step === 'slot' || step === 'appointment' || step === 'article') return false;
  return step === 'department' || step === 'doctor'
    ? understanding.when !== undefined
    : hasValues(understanding);
}

/** Searches after or before the slots on offer, unless the utterance also names another day, time, doctor or department. */
function findShift(state: DialogueState, understanding: Understanding, world: World): Transition | undefined {
  const { direction, when = {}, ...rest } = understanding;
  const { task } = state;
  const edge = listOfferedSlots(state, world).at(direction === 'later' ? -1 : 0);
  if (direction === undefined || task === undefined || edge === undefined) return undefined;
  if (hasValues(rest) || when.time !== undefined || !isAt(edge, when)) return undefined;
  return proceed(
    { ...state, task: { ...task, beyond: { direction, date: edge.date, time: edge.time } } },
    world,
  );
}

/** Only a plain yes, or the patient's own name, settles the doubt. Other words must not pass for a choice by their label. */
function findPatientAnswer(state: DialogueState, heard: Utterance, world: World): Transition | undefined {
  const { text, understanding } = heard;
  const { answer: yesOrNo, patient, mayNamePatient } = understanding;
  if (GIVES_UP.test(text)) return abandon(state, world);
  if (patient === 'self' && state.isForOther) return undefined;
  const isOwnName = text.replaceAll(/[就是对的嗯给\p{P}\s]/gu, '') === state.task?.patient?.name;
  const namesOther = mayNamePatient === true && !isOwnName && ON_BEHALF.test(text);
  if (patient === 'other' || yesOrNo === 'no' || namesOther)
    return take(state, { kind: 'otherPatient' }, world);
  if (yesOrNo === 'yes' || isOwnName || (patient === 'self' && mayNamePatient === undefined))
    return take(state, { kind: 'samePatient' }, world);
  return mayNamePatient === true && understanding.control === undefined
    ? fail(state, 'chooseOne')
    : undefined;
}

/** Handles the words that have a meaning only after a certain question. */
function findStepAnswer(state: DialogueState, heard: Utterance, world: World): Transition | undefined {
  const {
    step,
    options: [first],
  } = state.question;
  if ((step === 'identify' || step === 'code') && CANNOT_IDENTIFY.some((one) => one.test(heard.text)))
    return handOver(state, 'notVerified');
  if (step === 'patient') return findPatientAnswer(state, heard, world);
  if (step === 'whichFirst' && first !== undefined && WANTS_BOTH.test(heard.text))
    return take(state, first, world);
  return findShift(state, heard.understanding, world);
}

function answer(state: DialogueState, utterance: Utterance, world: World): Transition {
  const heard = withCorrection(state, utterance);
  const { text, understanding } = heard;
  const { intent, alsoIntent, choice, patient } = understanding;
  if (intent === 'agent' || alsoIntent === 'agent') return handOver(state);
  if (text.includes(TEMPLATES.choiceMore.zh)) return turnPage(state, world);
  if (movesAnother(state, heard)) return hear(state, heard, world);
  const stepAnswer = findStepAnswer(state, heard, world);
  if (stepAnswer !== undefined) return stepAnswer;
  const isSameSubject = patient === undefined || (patient === 'other') === state.isForOther;
  const chosen = choice === undefined ? undefined : choicesOf(state, world)[choice];
  if (chosen !== undefined && isSameSubject && !saysMoreThanChoice(state, understanding))
    return choose(state, chosen.id, world);
  if (hasValues(understanding) || !isSameSubject || alsoIntent !== undefined)
    return hear(state, heard, world);
  // With no time on offer, "later" says too little. It is no question for the articles either.
  if (understanding.direction !== undefined && state.task !== undefined) return fail(state, undefined);
  return answerWithoutValues(state, heard, world);
}

function answerWithoutValues(state: DialogueState, heard: Utterance, world: World): Transition {
  const { text, understanding } = heard;
  const { intent, control } = understanding;
  const { step } = state.question;
  const isChoosingTime = step === 'slot' || (step === 'confirm' && state.task?.slot !== undefined);
  // "Change it" and "cancel it" mean the time on offer, not an appointment that the patient has already.
  if (intent === 'move' && isChoosingTime)
    return step === 'slot' ? turnPage(state, world) : takeNo(state, '', world);
  if (intent === 'cancel' && isChoosingTime && understanding.answer === 'no') return abandon(state, world);
  if (step === 'offer' && ACCEPTS_OFFER.test(text)) return takeYes(state, world);
  if (intent !== 'other' && intent !== state.task?.intent) return hear(state, heard, world);
  if (control === 'more') return step === 'confirm' ? takeNo(state, '', world) : turnPage(state, world);
  if (control === 'goodbye') return state.task === undefined ? sayGoodbye(state) : abandon(state, world);
  if (control !== undefined) return askAgain(state);
  if (understanding.answer === undefined) return hear(state, heard, world);
  return understanding.answer === 'yes' ? takeYes(state, world) : takeNo(state, text, world);
}

/** A name may come in any utterance, also before the request or in a question. */
function withDoubt(state: DialogueState, { mayNamePatient }: Understanding): DialogueState {
  return mayNamePatient === true ? { ...state, isPatientInDoubt: true } : state;
}

/** Handles any input but the yes to a read-back. */
function receive(before: DialogueState, input: Input, world: World): Transition {
  const { step } = before.question;
  const isIdentifying = step === 'identify' || step === 'code';
  const wantsRepeat =
    input.kind === 'utterance' &&
    input.understanding.control === 'repeat' &&
    input.understanding.intent === 'other';
  if (step === 'agent' || (input.kind === 'resume' && !isIdentifying)) return { state: before };
  const counted = { ...before, inputs: before.inputs + 1, unanswered: undefined };
  const fresh = { ...counted, said: [] };
  if (counted.inputs > INPUTS_MAX) return handOver(fresh);
  if (wantsRepeat) return { state: counted };
  const state = step === 'end' ? { ...askRequest(fresh, world, 'request').state, said: [] } : fresh;
  switch (input.kind) {
    case 'utterance':
      return answer(withDoubt(state, input.understanding), input, world);
    case 'choice':
      return choose(state, input.id, world);
    case 'silence':
      // A caller who has been served and says no more is not kept waiting for an agent.
      if (state.isServed && state.failures > 0) return sayGoodbye(state);
      // The caller may have only keys from now on, and then needs the departments as choices.
      return fail(state, 'notHeard', step === 'department' ? (one) => proceed(one, world) : askAgain);
    case 'tooLong':
      return fail(state, 'tooLong');
    case 'notIdentified':
      return handOver(state, 'notVerified');
    case 'identified': {
      // The details of a family member settle the doubt. So do those for a booking, whose read-back names the patient next.
      const isSettled = step === 'identify' && (state.needsNewCheck || state.task?.intent === 'book');
      const checked = {
        ...state,
        ...(isIdentifying && { needsNewCheck: false, wasCheckForOther: state.isForOther }),
        failures: 0,
      };
      return proceed(isSettled ? { ...checked, isPatientInDoubt: false } : checked, world);
    }
    case 'resume':
      return proceed(state, world);
  }
}

export function advance(state: DialogueState, input: Input, world: World): Transition {
  const { proposal } = state.question;
  if (proposal === undefined) return receive(state, input, world);
  if (confirms(state, input) && 'isEarly' in input && !input.isEarly && isAllowed(state, world))
    return { state: { ...state, said: [], failures: 0 }, effect: { kind: 'write', proposal } };
  // The patient may have said yes to a node that failed before it could reply. "Nothing has been changed" would be false.
  return { state, effect: { kind: 'findWrite', proposal, input } };
}

/** Continues a turn with the result of its effect. */
export function settle(state: DialogueState, result: Result, world: World): Transition {
  if (result.kind === 'written') {
    // The yes has confirmed the patient, even if the outcome leads to an agent.
    const next = continueWith({ ...state, said: [] }, result, world);
    return { ...next, state: { ...next.state, isPatientInDoubt: false } };
  }
  if (result.kind !== 'notWritten') return continueWith(state, result, world);
  if (!isAllowed(state, world)) return handOver({ ...state, said: [] }, 'unavailable');
  // An early yes is no failure of the patient's: the read-back is simply given again.
  if (confirms(state, result.input)) return askAgain({ ...state, said: [] });
  return receive(state, result.input, world);
}
