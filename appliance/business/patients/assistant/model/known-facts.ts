/** What an agent who takes over needs to know of a dialogue. Pure. */
import type { KnownFacts, KnownVisit } from '../schemas.js';
import type { DialogueState, Visit } from './dialogue-types.js';
import { findCurrentTask } from './hear.js';

function knownVisitOf({ date, time, clinic, doctor }: Visit): KnownVisit {
  return { date, time, department: clinic?.name ?? '', doctor: doctor ?? '' };
}

function visitsOf({
  slot,
  appointment,
}: Readonly<Partial<Record<'slot' | 'appointment', Visit | undefined>>>) {
  return {
    ...(slot && { slot: knownVisitOf(slot) }),
    ...(appointment && { appointment: knownVisitOf(appointment) }),
  };
}

/** Returns undefined while there is nothing to tell. It holds values only: none of the patient's words, and no name. */
export function findKnownFacts(state: DialogueState): KnownFacts | undefined {
  const task = findCurrentTask(state);
  const { places = [], doctors = [], when } = task ?? {};
  const isPatientUnconfirmed =
    state.needsNewCheck || (state.isPatientInDoubt === true && task?.patient !== undefined);
  if (task === undefined && state.changes.length === 0) return undefined;
  return {
    ...(task && { intent: state.task?.intent ?? 'guide', ...visitsOf(task) }),
    ...(when && { when }),
    isForOther: state.isForOther,
    ...(isPatientUnconfirmed && { isPatientUnconfirmed }),
    departments: places.map(({ name }) => name),
    doctors: [...doctors],
    changes: state.changes.map((change) => ({ isConfirmed: change.isConfirmed, ...visitsOf(change) })),
  };
}
