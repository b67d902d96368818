/** The moves that every part of the dialogue makes: say, ask, ask again and hand over. Pure. */
import type { Line, Template } from '#cluster/rules/speech/model/assistant-templates.js';
import type { Intent, Understanding } from '#cluster/rules/assistant/model/understanding.js';
import type {
  DialogueState,
  Option,
  Question,
  Step,
  Task,
  Transition,
  Visit,
  World,
} from './dialogue-types.js';
import { isBookingThere, line, nameValue } from './lines.js';

/** The second failure in a row leads to an agent. */
const FAILURES_MAX = 2;
/** Further replies that leave a question open count as failures. */
const REPEATS_MAX = 4;
const MENU = ['book', 'appointments', 'report', 'move', 'cancel', 'guide'] as const;
const PERSONAL: readonly Task['intent'][] = ['book', 'move', 'cancel', 'appointments', 'report'];

export function isPersonal(intent: Task['intent']): boolean {
  return PERSONAL.includes(intent);
}

export function isChange(intent: Intent | undefined): intent is 'book' | 'move' | 'cancel' {
  return intent === 'book' || intent === 'move' || intent === 'cancel';
}

/** Only a new booking may rely on its read-back naming the patient (ADR 111). */
export function mustAskPatient({ task, isPatientInDoubt, isDoubtSlight }: DialogueState): boolean {
  const isNamedNext = task?.intent === 'book' && task.patient?.name !== undefined && isDoubtSlight === true;
  return isPatientInDoubt === true && !isNamedNext;
}

/** The new time of a move was chosen for the clinic of the first patient's appointment. */
function withoutPatient(task: Task): Task {
  return {
    ...task,
    patient: undefined,
    appointment: undefined,
    slot: task.intent === 'move' ? undefined : task.slot,
  };
}

/** A family member needs a check of their own, and so does the caller after one. Two requests may mean two relatives. */
export function withSubject(
  state: DialogueState,
  patient: Understanding['patient'],
  isNewTask: boolean,
): DialogueState {
  const isForOther = patient === undefined ? state.isForOther : patient === 'other';
  if (isForOther === state.isForOther && !(patient === 'other' && isNewTask)) return state;
  const { task, later, paused } = state;
  return {
    ...state,
    task: task && withoutPatient(task),
    later: later && { ...withoutPatient(later), mayBeForOther: true },
    paused: paused && {
      ...withoutPatient(paused),
      subject: paused.subject ?? (state.isForOther ? 'other' : 'self'),
    },
    listed: undefined,
    isForOther,
    needsNewCheck: isForOther || state.wasCheckForOther === true,
  };
}

/** Returns whether the open question shows an appointment or a change of the patient who was identified. */
export function isAboutRecords({ question }: DialogueState): boolean {
  return question.step === 'appointment' || question.step === 'confirm';
}

/** A caller can remember three choices. One who has only keys would need too many pages of three. */
export function pageSizeOf({ isKeysOnly }: Pick<World, 'isKeysOnly'>, question?: Question): number {
  return isKeysOnly || question?.isKeyMenu ? 7 : 3;
}

/** Returns the slots that the patient has before them, or has just turned down, in the order of time. */
export function listOfferedSlots({ question, task }: DialogueState, world: World): readonly Visit[] {
  const { step, options, offset } = question;
  if (step === 'day') return task?.declined ?? [];
  if (step !== 'slot') return task?.slot === undefined ? [] : [task.slot];
  return options
    .slice(offset, offset + pageSizeOf(world))
    .flatMap((one) => (one.kind === 'fill' ? (one.values.slot ?? []) : []));
}

export function say(state: DialogueState, ...lines: readonly (Line | Template)[]): DialogueState {
  return {
    ...state,
    said: [...state.said, ...lines.map((one) => (typeof one === 'string' ? line(one) : one))],
  };
}

export function ask(
  state: DialogueState,
  step: Step,
  lines: readonly Line[],
  options: readonly Option[] = [],
): Transition {
  const question: Question = { number: state.question.number + 1, step, lines, options, offset: 0 };
  return askAgain({ ...state, question });
}

export function asKeyMenu({ state }: Transition): Transition {
  return { state: { ...state, question: { ...state.question, isKeyMenu: true } } };
}

/** Every question is put through here, so that none returns to a patient's records while the patient is in doubt. */
export function askAgain(state: DialogueState): Transition {
  const { task, question } = state;
  if (mustAskPatient(state) && task?.patient !== undefined && isAboutRecords(state))
    return askSamePatient(state, task);
  return { state: say(state, ...question.lines) };
}

export function namePatient({ patient }: Task): readonly Line[] {
  return patient?.name === undefined ? [] : [line('patientIs', { name: nameValue(patient.name) })];
}

/** Nothing is told or read back until it is clear that the verified patient is the one who is meant. */
export function askSamePatient(state: DialogueState, task: Task): Transition {
  const options = [{ kind: 'samePatient' }, { kind: 'otherPatient' }] as const;
  return ask(state, 'patient', [...namePatient(task), line('askSamePatient')], options);
}

/** A dialogue that ends at a question about records has not had its patient confirmed. */
export function handOver(state: DialogueState, ...reasons: readonly Template[]): Transition {
  const last = isAboutRecords(state) ? { ...state, isPatientInDoubt: true } : state;
  return ask(say(last, ...reasons), 'agent', [line('toAgent')]);
}

/** Counts a failure, and then continues with `retry` or hands over. */
export function fail(
  state: DialogueState,
  reason: Template | undefined,
  retry: (state: DialogueState) => Transition = askAgain,
): Transition {
  const template =
    reason === 'notUnderstood' && state.question.step === 'confirm' ? 'needsClearAnswer' : reason;
  const failed = { ...(template === undefined ? state : say(state, template)), failures: state.failures + 1 };
  return failed.failures < FAILURES_MAX ? retry(failed) : handOver(failed);
}

/** Asks again after a reply that was understood. The question keeps its number, so its buttons stay valid. */
export function repeat(state: DialogueState): Transition {
  const repeats = (state.question.repeats ?? 0) + 1;
  const counted = { ...state, question: { ...state.question, repeats } };
  return repeats > REPEATS_MAX ? fail(counted, undefined) : askAgain(counted);
}

export function sayGoodbye(state: DialogueState): Transition {
  return ask({ ...state, task: undefined, failures: 0 }, 'end', [line('goodbye')]);
}

export function startOption(task: Task): Option {
  return { kind: 'start', task };
}

export function menuOf({ services, isKeysOnly }: Pick<World, 'services' | 'isKeysOnly'>): readonly Task[] {
  return MENU.filter((intent) => (intent === 'guide' ? !isKeysOnly : services.includes(intent))).map(
    (intent) => ({ intent }),
  );
}

/** @param first What the patient is most likely to want next. */
export function askRequest(
  state: DialogueState,
  world: World,
  step: 'request' | 'anythingElse',
  first: Task | undefined = state.paused ?? state.later,
): Transition {
  const others = menuOf(world).filter(({ intent }) => intent !== first?.intent || isBookingThere(first));
  const options = [...(first === undefined ? [] : [first]), ...others].map(startOption);
  if (options.length === 0 && world.isKeysOnly) return handOver(state);
  const lines = [line(step === 'request' ? 'askRequest' : 'askAnythingElse')];
  return ask(
    {
      ...state,
      task: undefined,
      paused: undefined,
      unmet: first?.places && state.unmet,
      later: first === state.paused ? state.later : undefined,
    },
    step,
    lines,
    options,
  );
}

/** Gives up the request. Its department stays on offer, so that "then the day after" continues it. */
export function abandon(state: DialogueState, world: World): Transition {
  const { task } = state;
  const again =
    task && isBookingThere(task)
      ? { intent: task.intent, places: task.places, ...(task.campuses && { campuses: task.campuses }) }
      : undefined;
  // The patient who was verified last remains so, and the next request asks whether it is for that patient.
  const kept = state.needsNewCheck
    ? {
        ...state,
        isForOther: state.wasCheckForOther === true,
        needsNewCheck: false,
        isPatientInDoubt: true,
        isDoubtSlight: false,
      }
    : state;
  return askRequest(
    isChange(task?.intent) ? say(kept, 'nothingChanged') : kept,
    world,
    'anythingElse',
    state.paused ?? state.later ?? again,
  );
}
