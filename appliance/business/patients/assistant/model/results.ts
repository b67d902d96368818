/** Continues the dialogue with the result of an effect. Pure. */
import type { Beyond, DialogueState, Result, Task, Transition, Visit, World } from './dialogue-types.js';
import { line, textValue, visitValue } from './lines.js';
import { askIdentity, fillOption, identify, placeOf, proceed, searchSlots } from './proceed.js';
import {
  ask,
  askAgain,
  askRequest,
  fail,
  finish,
  handOver,
  namePatient,
  pageSizeOf,
  say,
} from './questions.js';
import { reportLines } from './report-lines.js';
import { isAt, rankSlots, shiftWhen } from './slot-choice.js';
import { tellFee, tellQueueNumber, warnOfClash } from './visit-lines.js';

type ResultOf<Kind extends Result['kind']> = Extract<Result, { readonly kind: Kind }>;

function isSameSlot(a: Omit<Visit, 'ref'>, b: Visit): boolean {
  return a.date === b.date && a.time === b.time && a.doctor === b.doctor && a.clinic?.code === b.clinic?.code;
}

function askSlot(state: DialogueState, slots: readonly Visit[]): Transition {
  const question = line('askSlot', { department: textValue(state.task?.places?.[0]?.name) });
  return ask(
    state,
    'slot',
    [question],
    slots.map((slot) => fillOption({ slot })),
  );
}

/** Offers the nearest day that has later or earlier slots. If there is none, the last offer stands. */
function offerBeyond(
  state: DialogueState,
  task: Task & { readonly beyond: Beyond },
  { slots, isWidened }: ResultOf<'slots'>,
  world: World,
): Transition {
  const { direction, date, time } = task.beyond;
  const isLater = direction === 'later';
  const none = isLater ? 'noLaterSlot' : 'noEarlierSlot';
  const day = slots
    .map((slot) => slot.date)
    .toSorted()
    .at(isLater ? 0 : -1);
  if (day === undefined) {
    if (!isWidened && (isLater || date > world.today)) return searchSlots(state, world, true);
    const kept = { ...state, task: { ...task, beyond: undefined } };
    return fail(kept, none, state.question.step === 'slot' ? askAgain : (one) => proceed(one, world));
  }
  const moved = {
    ...task,
    when: { from: day, to: day },
    slot: undefined,
    declined: undefined,
    beyond: undefined,
  };
  const next = { ...state, task: moved, failures: 0 };
  const ofDay = slots.filter((slot) => slot.date === day);
  return askSlot(
    isWidened ? say(next, none) : next,
    rankSlots(ofDay, isLater ? {} : { time }, pageSizeOf(world)),
  );
}

function offerSlots(state: DialogueState, task: Task, found: ResultOf<'slots'>, world: World): Transition {
  const { when = {}, doctors, beyond, avoidedDoctors = [], refused = [] } = task;
  const free = found.slots.filter((slot) => !refused.some((one) => isSameSlot(one, slot)));
  const slots = free.filter(({ doctor = '' }) => !avoidedDoctors.includes(doctor));
  if (beyond !== undefined) return offerBeyond(state, { ...task, beyond }, { ...found, slots }, world);
  if (slots.length === 0) {
    if (!found.isWidened) return searchSlots(state, world, true);
    if (free.length > 0)
      return fail({ ...state, task: { ...task, avoidedDoctors: undefined } }, 'noOtherDoctor', (one) =>
        proceed(one, world),
      );
    const wasOpenToAll = doctors === undefined && (when.from ?? world.today) <= world.today;
    if (wasOpenToAll) return handOver(state, 'noSlots');
    const relaxed = { ...task, when: undefined, doctors: undefined };
    return fail({ ...state, task: relaxed }, 'noSlots', (one) => proceed(one, world));
  }
  const exact = slots.filter(({ time }) => time === (when.time ?? time));
  // After a refusal, the patient should not find another slot chosen already.
  if (exact.length === 1 && !found.isWidened && refused.length === 0)
    return proceed({ ...state, task: { ...task, slot: exact[0] } }, world);
  const ranked = rankSlots(slots, found.isWidened ? {} : when, pageSizeOf(world));
  return askSlot(found.isWidened ? say(state, 'noSlotsThen') : state, ranked);
}

/** A move stays in its clinic, and "to the afternoon" on its day. */
function takeAppointment({ when, shiftDays }: Task, appointment: Visit): Omit<Task, 'intent'> {
  const { clinic, date } = appointment;
  const isSameDay = when?.from === undefined && (when?.period ?? when?.time) !== undefined;
  return {
    appointment,
    ...(clinic && { places: [placeOf(clinic)] }),
    when: shiftWhen({ when, shiftDays: shiftDays ?? (isSameDay ? 0 : undefined) }, date),
  };
}

function chooseAppointment(
  state: DialogueState,
  task: Task,
  all: readonly Visit[],
  world: World,
): Transition {
  const { intent, oldWhen = {}, places, doctors } = task;
  const isInPlace = ({ clinic }: Visit): boolean =>
    places === undefined ||
    clinic === undefined ||
    places.some(({ clinics }) => clinics.includes(clinic.code));
  const isWithDoctor = ({ doctor = '' }: Visit): boolean => doctors?.includes(doctor) ?? true;
  const inPlace = all.filter((one) => isAt(one, oldWhen) && isInPlace(one));
  // In a move, the doctor may be the one to whom the patient wants to change.
  const fitting = intent === 'move' && !inPlace.some(isWithDoctor) ? inPlace : inPlace.filter(isWithDoctor);
  const [only] = fitting;
  if (only !== undefined && fitting.length === 1)
    return proceed({ ...state, task: { ...task, ...takeAppointment(task, only) } }, world);
  const options = (only === undefined ? all : fitting).map((one) => fillOption(takeAppointment(task, one)));
  const open = { ...state, task: { ...task, oldWhen: undefined, places: undefined } };
  const question = line(intent === 'move' ? 'askWhichToMove' : 'askWhichToCancel');
  return ask(
    only === undefined ? say(open, 'noSuchAppointment') : open,
    'appointment',
    [...namePatient(task), question],
    options,
  );
}

function tell(
  state: DialogueState,
  task: Task,
  found: ResultOf<'appointments' | 'reports'>,
  world: World,
): Transition {
  const items =
    found.kind === 'appointments'
      ? found.appointments.flatMap((one) => [
          line('item', { item: visitValue(one) }),
          ...tellQueueNumber(one),
        ])
      : reportLines(found);
  const none = found.kind === 'appointments' ? 'noAppointments' : 'noReports';
  const heading = found.kind === 'appointments' ? [line('yourAppointments')] : [];
  const lines = [
    // A request for another patient may not have been recognised as such.
    ...namePatient(task),
    ...(items.length === 0 ? [line(none)] : [...heading, ...items]),
    ...(found.isStale ? [line('mayBeOutdated')] : []),
  ];
  return finish(say(state, ...lines), world);
}

function tellOutcome(
  state: DialogueState,
  task: Task,
  { outcome, booked }: ResultOf<'written'>,
  world: World,
): Transition {
  const { slot, appointment } = state.question.proposal ?? {};
  const visit = booked ?? slot ?? appointment;
  const changed = {
    ...state,
    changes: [...state.changes, { slot: booked ?? slot, appointment, isConfirmed: outcome === 'done' }],
  };
  if (visit === undefined || outcome === 'unknown') return handOver(changed, 'notConfirmed');
  if (outcome === 'done') {
    const template = slot === undefined ? 'cancelled' : appointment === undefined ? 'booked' : 'moved';
    const notes =
      booked === undefined
        ? []
        : [
            ...tellQueueNumber(booked),
            ...(booked.feeYuan === slot?.feeYuan ? [] : tellFee(booked)),
            ...warnOfClash(booked, task),
          ];
    return finish(say(changed, line(template, { visit: visitValue(visit) }), ...notes), world);
  }
  if (outcome === 'tooMany') return handOver(state, 'tooManyAppointments');
  if (outcome === 'duplicate') {
    const again = { ...task, when: undefined, slot: undefined };
    return askRequest(say(state, 'alreadyBooked'), world, 'anythingElse', again);
  }
  if (slot === undefined || (outcome !== 'refused' && outcome !== 'outdated'))
    return handOver(state, 'notChanged');
  // A HIS that refuses a second slot objects to something else, which only an agent can find out.
  if (task.refused !== undefined) return handOver(state, 'slotGone');
  return proceed(say({ ...state, task: { ...task, slot: undefined, refused: [slot] } }, 'slotGone'), world);
}

/** A question may have interrupted another request, which then continues. */
function quote(state: DialogueState, { title, text }: ResultOf<'article'>, world: World): Transition {
  const said = say(
    { ...state, failures: 0 },
    line('article', { title: textValue(title), text: textValue(text) }),
  );
  return said.task === undefined ? finish(said, world) : proceed(said, world);
}

function offerTitles(
  before: DialogueState,
  { intent, titles }: ResultOf<'noArticle'>,
  world: World,
): Transition {
  const isQuestion = intent === 'question' || intent === 'medication';
  // Triage misses some alarms that name no symptom, and the assistant does not understand those either.
  const withAdvice = (one: DialogueState): DialogueState => say(one, 'ifUrgent');
  const repeat = (one: DialogueState): Transition => askAgain(withAdvice(one));
  if (!isQuestion && before.task !== undefined) return fail(before, 'notUnderstood', repeat);
  const state: DialogueState = { ...before, isServed: false, unanswered: isQuestion ? intent : 'request' };
  if (intent === 'medication') return handOver({ ...state, task: { intent } }, 'toPharmacy');
  if (titles.length > 0) {
    const options = titles.map(({ id, title }) => ({ kind: 'article', id, title }) as const);
    return fail(state, undefined, (one) => ask(withAdvice(one), 'article', [line('askArticle')], options));
  }
  if (!isQuestion) return fail(state, 'notUnderstood', repeat);
  return fail(state, 'noAnswer', (one) => proceed(withAdvice(one), world));
}

export function continueWith(
  state: DialogueState,
  result: Exclude<Result, { readonly kind: 'notWritten' }>,
  world: World,
): Transition {
  if (result.kind === 'article') return quote(state, result, world);
  if (result.kind === 'noArticle') return offerTitles(state, result, world);
  const { task } = state;
  if (task === undefined) return handOver(state, 'unavailable');
  switch (result.kind) {
    case 'unavailable':
    case 'notVerified':
      return handOver(state, result.kind);
    case 'needsIdentity':
      return askIdentity(state);
    case 'needsCode':
      return ask(state, 'code', []);
    case 'patient':
      return proceed({ ...state, hasFoundPatient: true, task: { ...task, patient: result.patient } }, world);
    case 'busy':
      return task.patient === undefined ? identify(state, 'verified') : handOver(state, 'unavailable');
    case 'slots':
      return offerSlots(state, task, result, world);
    case 'reports':
      return tell(state, task, result, world);
    case 'appointments':
      return task.intent === 'appointments' || result.appointments.length === 0
        ? tell(state, task, result, world)
        : chooseAppointment(state, task, result.appointments, world);
    case 'written':
      return tellOutcome(state, task, result, world);
  }
}
