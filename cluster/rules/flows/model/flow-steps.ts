/** What each kind of step offers: its exits, and the variables that it reads and sets. */
import type { Flow, FlowStep, HisOperation, SayPart, StepOf } from './flow-types.js';

/** The keys that a flow cannot redefine. During digit entry 1 and 0 are data. */
export const RESERVED_KEYS = { emergency: '1', agent: '0', emergencyInEntry: '*' } as const;

/** Followed by a keyword rule's ID, this names an exit of an `intent` step. */
export const INTENT_EXIT = 'intent:';

/** Set from the start: the caller's number (empty if withheld) and the dialled number. */
export const CALL_VARIABLES = ['caller', 'dialled'] as const;

/** Dates are `2026-11-26` and times `08:30` or `08:00-12:00`. `report.status` is `ready` or `pending`. */
const APPOINTMENT = [
  'appointment.date',
  'appointment.time',
  'appointment.department',
  'appointment.queueNumber',
];
const SLOT = ['slot.date', 'slot.time', 'slot.department', 'slot.fee', 'slot.queueNumber'];
const REPORT = ['report.date', 'report.status'];

const LOOKUP = ['found', 'none', 'unavailable'];
const WRITE = ['done', 'refused', 'unavailable'];

interface OperationInfo {
  readonly exits: readonly string[];
  readonly reads: readonly string[];
  readonly sets: readonly string[];
}

/** `next...` moves on from the item that the previous lookup found; a write applies to that item. */
export const HIS_OPERATIONS: Readonly<Record<HisOperation, OperationInfo>> = {
  firstAppointment: { exits: LOOKUP, reads: [], sets: APPOINTMENT },
  nextAppointment: { exits: LOOKUP, reads: ['appointment.date'], sets: APPOINTMENT },
  confirmAppointment: { exits: WRITE, reads: ['appointment.date'], sets: [] },
  cancelAppointment: { exits: WRITE, reads: ['appointment.date'], sets: [] },
  firstSlot: { exits: LOOKUP, reads: [], sets: SLOT },
  nextSlot: { exits: LOOKUP, reads: ['slot.date'], sets: SLOT },
  bookSlot: { exits: WRITE, reads: ['slot.date'], sets: [] },
  firstReport: { exits: LOOKUP, reads: [], sets: REPORT },
  nextReport: { exits: LOOKUP, reads: ['report.date'], sets: REPORT },
  sendReportLink: { exits: WRITE, reads: [], sets: [] },
};

/** Whether a variable describes the identified patient. The names that a flow chooses contain no dot. */
export function isPatientVariable(name: string): boolean {
  return name.includes('.');
}

/** Lists the exits of a step, all of which must be connected. The first is the one taken on success. */
export function exitsOf(step: FlowStep): readonly string[] {
  switch (step.kind) {
    case 'menu':
      return [...step.keys, 'noInput'];
    case 'play':
      return ['next'];
    case 'intent':
      return [...step.intents.map((id) => INTENT_EXIT + id), 'fallback'];
    case 'assistant':
      return step.task === 'any' ? ['done', 'fallback', 'unavailable'] : ['done', 'unavailable'];
    case 'collect':
      return ['entered', 'noInput'];
    case 'extension':
      return ['noInput'];
    case 'identify':
      return ['verified', 'failed', 'unavailable'];
    case 'hours':
      return ['open', 'closed'];
    case 'condition':
      return ['yes', 'no'];
    case 'his':
      return HIS_OPERATIONS[step.operation].exits;
    case 'http':
      return WRITE;
    case 'callback':
      return ['unavailable'];
    case 'voicemail':
      return ['saved', 'unavailable'];
    case 'queue':
    case 'transfer':
    case 'hangUp':
      return [];
  }
}

/** Whether the step asks an open question, which needs speech recognition. */
export function isOpenQuestion(step: FlowStep | undefined): step is StepOf<'intent' | 'assistant'> {
  return step?.kind === 'intent' || (step?.kind === 'assistant' && step.task === 'any');
}

/**
 * Returns the assistant that takes what a caller says during this step: the one that an announcement leads to, or the
 * one whose keys a menu offers.
 */
export function findListeningAssistant({ steps }: Flow, step: FlowStep): FlowStep | undefined {
  return steps.find(
    (one) =>
      one.kind === 'assistant' &&
      one.task === 'any' &&
      ((step.kind === 'play' && step.exits['next'] === one.id) ||
        (step.kind === 'menu' && one.exits['fallback'] === step.id)),
  );
}

export function sayOf(step: FlowStep): readonly SayPart[] {
  return 'say' in step ? step.say : [];
}

export function variablesRead(step: FlowStep): readonly string[] {
  if (step.kind === 'condition') return [step.variable];
  if (step.kind === 'his') return HIS_OPERATIONS[step.operation].reads;
  if (step.kind === 'http') return step.send;
  return sayOf(step).flatMap((part) => (part.kind === 'prompt' ? [] : part.variable));
}

/** Lists the variables that a step sets when it takes its first exit. */
export function variablesSet(step: FlowStep): readonly string[] {
  if (step.kind === 'collect') return [step.variable];
  if (step.kind === 'his') return HIS_OPERATIONS[step.operation].sets;
  return step.kind === 'http' ? step.receive : [];
}

export function needsIdentity(step: FlowStep): boolean {
  if (step.kind === 'his' || (step.kind === 'http' && step.needsIdentity)) return true;
  return variablesRead(step).some(isPatientVariable);
}

/** Whether the step changes something in another system, at once or after its announcements. */
export function leadsToWrite({ steps }: Flow, stepId: string | undefined): boolean {
  const path = new Set(steps.filter(({ id }) => id === stepId));
  for (const { kind, exits } of path)
    for (const next of steps) if (kind === 'play' && next.id === exits['next']) path.add(next);
  return [...path].some((step) => exitsOf(step) === WRITE);
}
