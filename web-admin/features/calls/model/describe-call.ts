/** What happened to a call, told as people speak: the steps of its record, and what keys, words and people did. Pure. */
import type { RecordedStep, RecordedTrigger } from '../../../../cluster/store/cdr/cdr-read-port.js';
import type { ComplaintAnswer } from '../api.js';
import type { TextKey } from '../../../ui/messages.js';

/** Who tells it: in one language, with the names of one site. */
export interface Speech {
  readonly t: (key: TextKey, params?: Readonly<Record<string, string | number>>) => string;
  /** A word of the machine by its family; as it is when it has no text. */
  readonly word: (family: string, word: string) => string;
  readonly department: (id: string) => string;
  /** Its extension. */
  readonly seat: (id: string) => string;
  readonly callTaker: (id: string) => string;
}

const join = (parts: readonly string[]): string => parts.filter((part) => part !== '').join(' · ');

/** By the name of a detail; what another release writes besides is left out. */
const DETAILS: Readonly<Record<string, (value: string, speech: Speech) => string>> = {
  department: (id, { department }) => department(id),
  priority: (priority, { t }) => (priority === '0' ? '' : t('told.priority', { priority })),
  rule: (rule, { t }) => t('told.rule', { rule }),
  seat: (id, { t, seat }) => t('told.seat', { seat: seat(id) }),
  callTaker: (id, { callTaker }) => callTaker(id),
  trunk: (trunk, { t }) => t('told.trunk', { trunk }),
  number: (number, { t }) => (number === '' ? t('calls.withheld') : number),
  status: (status, { word }) => {
    const told = word('sipStatus', status);
    return told === status ? `SIP ${status}` : told;
  },
  reason: (reason, { word }) => word('end', reason),
  trigger: tellCause,
};

export function tellStep({ detail }: Pick<RecordedStep, 'detail'>, speech: Speech): string {
  return join(Object.entries(detail).map(([name, value]) => DETAILS[name]?.(value, speech) ?? ''));
}

/** The call and its record each note the end: it is told once. */
export function findTold(steps: readonly RecordedStep[]): readonly RecordedStep[] {
  return steps.filter(({ kind }, at) => kind !== 'ended' || steps[at + 1]?.kind !== 'ended');
}

/** @param trigger as call control writes it: `number 120`, `text 胸痛`, `hotKey` */
export function tellCause(trigger: string, { word }: Pick<Speech, 'word'>): string {
  const [kind = '', ...words] = trigger.split(' ');
  return [word('triggerKind', kind), ...words].join(' ');
}

export function tellTrigger(trigger: RecordedTrigger, speech: Speech): string {
  const { input, word, reason, outcome, undoneWallMs } = trigger;
  const { t } = speech;
  // What was typed is not kept.
  if (input === 'text' && word === '') return t('told.noWord');
  // A key of a text stands there when no rule has decided.
  const rule = reason.includes('.') ? '' : t('told.rule', { rule: reason });
  const undone = undoneWallMs === null ? '' : t('told.undone');
  return join([
    tellCause(`${input} ${word}`.trim(), speech),
    rule,
    speech.word('triggerOutcome', outcome),
    undone,
  ]);
}

/** By reason, or outcome and action; what is not here is told as in the records. */
const COMPLAINTS: Readonly<Record<string, TextKey>> = {
  'trigger.noWord': 'complaint.noWord',
  'trigger.denied': 'complaint.denied',
  'done emergency': 'complaint.emergency',
  'done department': 'complaint.moved',
  'done callback': 'complaint.callback',
  'tooLate emergency': 'complaint.notNow',
  'tooLate department': 'complaint.talking',
  'closed department': 'complaint.closed',
};

/** What came of a complaint, for whoever has typed it: what the rules have done, or what is left to him. */
export function tellComplaint(
  { action, reason, outcome, departmentId }: ComplaintAnswer,
  { t, word, department }: Speech,
): { readonly text: string; readonly isDone: boolean } {
  const isDone = outcome === 'done' || outcome === 'already';
  const values = {
    word: reason.values['word'] ?? '',
    department: department((isDone ? departmentId : undefined) ?? action.departmentId ?? ''),
  };
  const key = COMPLAINTS[reason.key] ?? COMPLAINTS[`${outcome} ${action.kind}`];
  return { text: key === undefined ? word('triggerOutcome', outcome) : t(key, values), isDone };
}
