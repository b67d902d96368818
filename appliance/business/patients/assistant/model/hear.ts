/** Applies what an utterance asks for to the request in progress, or starts another. Pure. */
import type { Intent, Understanding } from '#cluster/rules/assistant/model/understanding.js';
import type { DialogueState, Place, Task, Transition, Utterance, World } from './dialogue-types.js';
import { line, textValue } from './lines.js';
import { placeOf, proceed } from './proceed.js';
import { abandon, ask, fail, handOver, isPersonal, listOfferedSlots, say, startOption } from './questions.js';
import { correctWhen, shiftWhen } from './slot-choice.js';

const SEEKS_DEPARTMENT: readonly Intent[] = ['book', 'guide', 'transfer'];
/** Below this, a match is only a hint, such as a part of the body. */
const SYMPTOM_SCORE_MIN = 0.4;
const ASKS_FOR_TRANSFER = /[转轉接找]|联系|电话|\b(?:transfer|connect|through|speak|talk|contact|reach)\b/i;
const ASKS_TO_CANCEL = /取消|退|\bcancel/i;
const ASKS_FOR_PERSON = /人工|真人|客服|个人|投诉|举报|\b(?:agent|human|operator|complain\w*)\b/i;
/** 换成周五的号 describes the wanted slot, whereas 我的号 and 原来那个号 exist already. */
const EXISTING_APPOINTMENT =
  /预约|改[约期签]|(?:我|原[来先本]|[之以]前|已经?|上次)[^,，改换挪推]{0,12}号|\b(?:appointments?|appt|booking|visit|reschedul\w+)\b/i;

/** Taking this for a correction of the booking in progress would leave the patient with two appointments. */
export function movesAnother({ task }: DialogueState, { text, understanding }: Utterance): boolean {
  return task?.intent === 'book' && understanding.intent === 'move' && EXISTING_APPOINTMENT.test(text);
}

export function hasValues({
  guidance,
  when,
  oldWhen,
  shiftDays,
  doctors,
  rejectedDoctors,
}: Understanding): boolean {
  return (
    guidance.matches.length > 0 || (when ?? oldWhen ?? shiftDays ?? doctors ?? rejectedDoctors) !== undefined
  );
}

/** Returns the request in progress, or the one that has just been suggested, such as a booking after guidance. */
export function findCurrentTask({ task, question }: DialogueState): Task | undefined {
  const [first] = question.options;
  return task ?? (first?.kind === 'start' && first.task.places !== undefined ? first.task : undefined);
}

/** Returns the clinic whose whole name is in the text, for one that belongs to no specialty. */
export function findNamedClinic(text: string, { clinics }: World): readonly Place[] {
  const named = clinics
    .map(({ department }) => department)
    .filter(({ name }) => name.length > 1 && text.includes(name));
  return named
    .toSorted((a, b) => b.name.length - a.name.length)
    .slice(0, 1)
    .map(placeOf);
}

/** A family member needs a check of their own, and so does the caller after one. Two requests may mean two relatives. */
export function withSubject(
  state: DialogueState,
  patient: Understanding['patient'],
  isNewTask: boolean,
): DialogueState {
  const isForOther = patient === undefined ? state.isForOther : patient === 'other';
  if (isForOther === state.isForOther && !(patient === 'other' && isNewTask)) return state;
  // The new time of a move was chosen for the clinic of the first patient's appointment.
  const slot = state.task?.intent === 'move' ? undefined : state.task?.slot;
  const task = state.task && { ...state.task, patient: undefined, appointment: undefined, slot };
  return { ...state, task, isForOther, needsNewCheck: isForOther || state.wasCheckForOther === true };
}

/** In the middle of a booking, "change it to Friday" and "is there one on Friday?" are corrections. */
function continues({ question }: DialogueState, task: Task, heard: Utterance): boolean {
  const { intent, when, oldWhen } = heard.understanding;
  if (intent === 'other' || intent === task.intent) return true;
  if (intent === 'guide' && SEEKS_DEPARTMENT.includes(task.intent)) return hasValues(heard.understanding);
  if (task.intent !== 'book' && task.intent !== 'move') return false;
  if (intent === 'question') return when !== undefined && question.step !== 'department';
  if (intent === 'move') return oldWhen === undefined && hasValues(heard.understanding);
  return intent === 'book' && task.appointment !== undefined;
}

function namesDepartment({ understanding: { guidance }, places }: Utterance): boolean {
  return guidance.matches[0]?.isNamed === true || places.some(({ specialty }) => specialty === undefined);
}

function fill({ question }: DialogueState, task: Task, heard: Utterance): Task {
  const { oldWhen, shiftDays, doctors = [], guidance, intent } = heard.understanding;
  const when = shiftWhen(heard.understanding, task.slot?.date ?? task.when?.from ?? task.appointment?.date);
  // A symptom that is mentioned in passing does not replace a department.
  const takesPlace =
    namesDepartment(heard) ||
    task.places === undefined ||
    question.step === 'department' ||
    (intent === 'guide' && (when ?? heard.understanding.doctors) === undefined);
  const places = takesPlace ? heard.places.slice(0, guidance.isSure ? 1 : 3) : [];
  const isNewPlace =
    places.length > 0 && !places[0]?.clinics.some((code) => task.places?.[0]?.clinics.includes(code));
  const isOld = task.intent === 'cancel' || (question.step === 'appointment' && intent !== 'move');
  const [old, wanted] = isOld ? [oldWhen ?? when, undefined] : [oldWhen, when];
  const values = {
    ...(places.length > 0 && { places }),
    ...(isNewPlace && task.places !== undefined && { doctors: undefined }),
    ...(doctors.length > 0 && { doctors }),
    ...(doctors.length > 0 &&
      task.avoidedDoctors && { avoidedDoctors: task.avoidedDoctors.filter((one) => !doctors.includes(one)) }),
    ...(wanted && { when: correctWhen(task.when, wanted) }),
    ...(shiftDays !== undefined && wanted?.from === undefined && { shiftDays }),
    ...(old && { oldWhen: old }),
  };
  const filled = { ...task, ...values };
  if (JSON.stringify(filled) === JSON.stringify(task)) return task;
  const keepsAppointment = task.intent === 'move' && old === undefined;
  return { ...withoutOffer(filled), appointment: keepsAppointment ? task.appointment : undefined };
}

function withoutOffer(task: Task): Task {
  return { ...task, slot: undefined, declined: undefined, beyond: undefined };
}

/** "Another doctor" turns down the doctors on offer, or else the one who was asked for or has the appointment. */
function avoidDoctors(state: DialogueState, task: Task, { understanding }: Utterance, world: World): Task {
  const { rejectedDoctors } = understanding;
  if (rejectedDoctors === undefined || (task.intent !== 'book' && task.intent !== 'move')) return task;
  const offered = listOfferedSlots(state, world).flatMap(({ doctor }) => doctor ?? []);
  const candidates = [rejectedDoctors, offered, task.doctors ?? [], [task.appointment?.doctor ?? []].flat()];
  const rejected = candidates.find((names) => names.length > 0) ?? [];
  const remaining = task.doctors?.filter((one) => !rejected.includes(one)) ?? [];
  return {
    ...withoutOffer(task),
    doctors: remaining.length > 0 ? remaining : undefined,
    avoidedDoctors: [...new Set([...(task.avoidedDoctors ?? []), ...rejected])],
  };
}

/** "Which department, and book it for me" is one request. */
function findRequests({ intent, alsoIntent }: Understanding): readonly Task['intent'][] {
  const intents = [...new Set([intent, alsoIntent])].filter((one) => one !== undefined && one !== 'other');
  return intents.length === 2 && intents.some((one) => one === 'book' || one === 'transfer')
    ? intents.filter((one) => one !== 'guide')
    : intents;
}

/** A day in the utterance may belong to either request, so each asks for its own. */
function askWhichFirst(
  state: DialogueState,
  intents: readonly Task['intent'][],
  heard: Utterance,
): Transition {
  const options = intents.map((intent) =>
    startOption({
      intent,
      text: heard.text,
      places: SEEKS_DEPARTMENT.includes(intent) ? fill(state, { intent }, heard).places : undefined,
    }),
  );
  const subject = withSubject({ ...state, task: undefined }, heard.understanding.patient, true);
  return fail(subject, undefined, (one) => ask(one, 'whichFirst', [line('askWhichFirst')], options));
}

/** Returns the task to which the utterance adds its values. */
function findBase(
  state: DialogueState,
  heard: Utterance,
  intent: Task['intent'] | undefined,
): Task | undefined {
  const { when, doctors, guidance } = heard.understanding;
  const current = findCurrentTask(state);
  const isSuggested = state.task === undefined;
  // After guidance, another symptom asks for guidance again, whereas a day accepts the booking.
  const accepts = !isSuggested || intent === current?.intent || (when ?? doctors) !== undefined;
  if (current !== undefined && accepts && !movesAnother(state, heard) && continues(state, current, heard))
    return current;
  if (intent !== undefined) {
    const offered = state.question.options.flatMap((one) => (one.kind === 'start' ? one.task : []));
    const keepsPlace = intent !== 'guide' && SEEKS_DEPARTMENT.includes(intent) && heard.places.length === 0;
    return (
      offered.find((one) => one.intent === intent && intent !== 'guide') ?? {
        intent,
        places: keepsPlace ? current?.places : undefined,
      }
    );
  }
  const hasDepartment = namesDepartment(heard) || (guidance.matches[0]?.score ?? 0) >= SYMPTOM_SCORE_MIN;
  if (doctors !== undefined || (namesDepartment(heard) && when !== undefined)) return { intent: 'book' };
  return hasDepartment ? { intent: 'guide' } : undefined;
}

/** The bare name of a department may as well answer a question or ask for a booking, so it does not end the dialogue. */
function withoutImpliedTransfer(heard: Utterance): Utterance {
  const { text, understanding, places } = heard;
  const isImplied = understanding.intent === 'transfer' && places.length > 0 && !ASKS_FOR_TRANSFER.test(text);
  return isImplied ? { ...heard, understanding: { ...understanding, intent: 'other' } } : heard;
}

/**
 * Out of context, 不要这个医生 and 这个号不是本人的 resemble a request for an agent, a complaint or a cancellation. During a
 * request they correct its doctor or its patient.
 */
export function withCorrection({ task }: DialogueState, heard: Utterance): Utterance {
  const { text, understanding } = heard;
  const { intent, patient, rejectedDoctors } = understanding;
  const correctsDoctor =
    (task?.intent === 'book' || task?.intent === 'move') &&
    rejectedDoctors !== undefined &&
    !ASKS_TO_CANCEL.test(text);
  const correctsPatient =
    task?.patient !== undefined && patient === 'other' && (intent === 'complaint' || intent === 'agent');
  const isCorrection = (correctsDoctor || correctsPatient) && !ASKS_FOR_PERSON.test(text);
  return isCorrection ? { ...heard, understanding: { ...understanding, intent: 'other' } } : heard;
}

export function hear(before: DialogueState, utterance: Utterance, world: World): Transition {
  const heard = withoutImpliedTransfer(utterance);
  const { text, understanding } = heard;
  const requests = findRequests(understanding);
  if (requests.length > 1) return askWhichFirst(before, requests, heard);
  const [intent] = requests;
  // While a booking is being made, a bare "cancel" most likely means the booking, not an existing appointment.
  if (
    intent === 'cancel' &&
    !hasValues(understanding) &&
    ['book', 'move'].includes(before.task?.intent ?? '')
  )
    return abandon({ ...before, later: { intent } }, world);
  const base = findBase(before, heard, intent);
  if (base === undefined || base.intent === 'question' || base.intent === 'medication')
    return { state: before, effect: { kind: 'findAnswer', text, intent: understanding.intent } };
  const isNewTask = base !== findCurrentTask(before);
  const task = fill(before, avoidDoctors(before, base, heard, world), heard);
  const isAboutPatient = isPersonal(task.intent) || task.intent === 'guide';
  const dropsReadBack = isNewTask && before.question.step === 'confirm';
  const filled = { ...(dropsReadBack ? say(before, 'nothingChanged') : before), task, isServed: false };
  const state = isAboutPatient ? withSubject(filled, understanding.patient, isNewTask) : filled;
  const { doctors, guidance } = understanding;
  if (doctors?.length === 0 && task.intent === 'book')
    return fail(state, 'unknownDoctor', (one) => proceed(one, world));
  const needsPlace = SEEKS_DEPARTMENT.includes(task.intent) && task.doctors === undefined;
  const isMissing = guidance.matches.length > 0 && heard.places.length === 0;
  if (needsPlace && isMissing && (namesDepartment(heard) || task.places === undefined))
    return handOver(
      { ...state, task: { ...task, places: undefined }, unanswered: 'specialty' },
      'noDepartment',
    );
  // After "what other time?", the same day again asks for its slots.
  const repeatsTime = before.question.step === 'day' && understanding.when !== undefined;
  const isUnchanged = !repeatsTime && task === before.task && state.isForOther === before.isForOther;
  if (isUnchanged && before.question.step === 'department' && task.places === undefined)
    return fail({ ...before, unanswered: 'specialty' }, 'noDepartment');
  if (isUnchanged) return { state: before, effect: { kind: 'findAnswer', text, intent: 'other' } };
  // A change of subject is progress only if the patient has said more than its name, or this is the first request.
  const failures = hasValues(understanding) || before.task === undefined ? 0 : state.failures;
  return proceed(explainGuidance({ ...state, failures }, base, heard), world);
}

/** A department that follows from symptoms is named as a suggestion. */
function explainGuidance(state: DialogueState, base: Task, heard: Utterance): DialogueState {
  const { intent = 'other', places = [] } = state.task ?? {};
  const [place] = places;
  if (
    place === undefined ||
    places === base.places ||
    namesDepartment(heard) ||
    !SEEKS_DEPARTMENT.includes(intent)
  )
    return state;
  const suggestion = places.length === 1 ? [line('suggested', { department: textValue(place.name) })] : [];
  return say(state, ...suggestion, 'notADiagnosis');
}
