/** What the assistant adds about a slot or an appointment, after its time and place. Pure. */
import { isClash } from '#cluster/rules/appointments/model/visit-time.js';
import type { UnmetWish } from '#cluster/rules/assistant/model/understanding.js';
import { minutesOf, NOON } from '#cluster/rules/assistant/model/time-ranges.js';
import type { Line, Template } from '#cluster/rules/speech/model/assistant-templates.js';
import type { ValueSegment } from '#cluster/rules/speech/model/speech-segment.js';
import type { Task, Visit } from './dialogue-types.js';
import { line, textValue } from './lines.js';

const UNMET: Readonly<Record<UnmetWish, Template>> = {
  campus: 'unmetCampus',
  doctorSex: 'unmetDoctorSex',
  doctorGrade: 'unmetDoctorGrade',
  price: 'unmetPrice',
  date: 'unmetDate',
  several: 'unmetSeveral',
  message: 'unmetMessage',
  other: 'unmetOther',
};

/** @param said The lines that the reply has already, which are not repeated. */
export function tellUnmet(wishes: readonly UnmetWish[], said: readonly Line[]): readonly Line[] {
  const templates = wishes
    .map((one) => UNMET[one])
    .filter((one) => !said.some(({ template }) => template === one));
  return templates.length === 0 ? [] : [...templates, 'agentCanHelp' as const].map((one) => line(one));
}

/** Returns a line for each day of the slots, with its half days. */
export function tellDays(slots: readonly Visit[]): readonly Line[] {
  return [...new Set(slots.map(({ date }) => date))].toSorted().map((date) => {
    const ofDay = slots.filter((slot) => slot.date === date);
    const hasMorning = ofDay.some(({ time }) => minutesOf(time) < NOON);
    // A morning session may run a little past noon.
    const hasAfternoon = ofDay.some(
      ({ time, endTime = time }) => minutesOf(time) >= NOON || endTime > '13:00',
    );
    const half = hasMorning ? 'dayMorning' : 'dayAfternoon';
    return line(hasMorning && hasAfternoon ? 'dayWhole' : half, { date: [{ kind: 'date', date }] });
  });
}

export function tellQueueNumber({ queueNumber }: Visit): readonly Line[] {
  if (queueNumber === undefined) return [];
  const digits: ValueSegment = { kind: 'digits', digits: queueNumber };
  return [line('queueNumber', { number: /^\d+$/.test(queueNumber) ? [digits] : textValue(queueNumber) })];
}

export function tellFee({ feeYuan }: Visit): readonly Line[] {
  return feeYuan === undefined ? [] : [line('fee', { yuan: [{ kind: 'number', value: feeYuan }] })];
}

/** The appointment that is being moved does not count. */
export function warnOfClash({ span }: Visit, { patient, appointment }: Task): readonly Line[] {
  const others = patient?.upcoming?.filter(({ ref }) => ref !== appointment?.ref) ?? [];
  return span !== undefined && others.some((other) => isClash(other, span)) ? [line('clash')] : [];
}
