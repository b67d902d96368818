/** The moves that every part of the dialogue makes: say, ask, ask again and hand over. Pure. */
import type { Line, Template } from '#cluster/rules/speech/model/assistant-templates.js';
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
const MENU = ['book', 'appointments', 'report', 'move', 'cancel', 'guide'] as const;
const PERSONAL: readonly Task['intent'][] = ['book', 'move', 'cancel', 'appointments', 'report'];

export function isPersonal(intent: Task['intent']): boolean {
  return PERSONAL.includes(intent);
}

/** Returns whether the open question shows an appointment or a change of the patient who was identified. */
export function isAboutRecords({ question }: DialogueState): boolean {
  return question.step === 'appointment' || question.step === 'confirm';
}

/** A caller can remember three choices. One who has only keys would need too many pages of three. */
export function pageSizeOf({ isKeysOnly }: Pick<World, 'isKeysOnly'>): number {
  return isKeysOnly ? 7 : 3;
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

/** Every question is put through here, so that none returns to a patient's records while the patient is in doubt. */
export function askAgain(state: DialogueState): Transition {
  const { task, question, isPatientInDoubt } = state;
  if (isPatientInDoubt === true && task?.patient !== undefined && isAboutRecords(state))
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
  first: Task | undefined = state.later,
): Transition {
  const others = menuOf(world).filter(({ intent }) => intent !== first?.intent || isBookingThere(first));
  const options = [...(first === undefined ? [] : [first]), ...others].map(startOption);
  if (options.length === 0 && world.isKeysOnly) return handOver(state);
  const lines = [line(step === 'request' ? 'askRequest' : 'askAnythingElse')];
  return ask({ ...state, task: undefined, later: undefined }, step, lines, options);
}

/** Ends a request that has been served. */
export function finish(state: DialogueState, world: World): Transition {
  return askRequest({ ...state, isServed: true, failures: 0 }, world, 'anythingElse');
}

/** Gives up the request. Its department stays on offer, so that "then the day after" continues it. */
export function abandon(state: DialogueState, world: World): Transition {
  const { task } = state;
  const isChange = task?.intent === 'book' || task?.intent === 'move' || task?.intent === 'cancel';
  const again = task && isBookingThere(task) ? { intent: task.intent, places: task.places } : undefined;
  // The patient who was verified last remains so, and the next request asks whether it is for that patient.
  const kept = state.needsNewCheck
    ? { ...state, isForOther: state.wasCheckForOther === true, needsNewCheck: false, isPatientInDoubt: true }
    : state;
  return askRequest(
    isChange ? say(kept, 'nothingChanged') : kept,
    world,
    'anythingElse',
    state.later ?? again,
  );
}
