/** What the assistant adds about a slot or an appointment, after its time and place. Pure. */
import { isClash } from '#cluster/rules/appointments/model/visit-time.js';
import type { Line } from '#cluster/rules/speech/model/assistant-templates.js';
import type { ValueSegment } from '#cluster/rules/speech/model/speech-segment.js';
import type { Task, Visit } from './dialogue-types.js';
import { line, textValue } from './lines.js';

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
