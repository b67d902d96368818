/**
 * Describes a call's history in plain language: the steps of its CDR and the effects of DTMF digits, keywords and agent
 * actions. Pure.
 */
import type { RecordedStep, RecordedTrigger } from '#cluster/store/cdr/cdr-read-port.js';
import type { ComplaintAnswer } from '../schemas.js';
import type { TextKey, Translator } from '#web-admin/ui/messages.js';

const join = (parts: readonly string[]): string => parts.filter((part) => part !== '').join(' · ');

/** Formatters by detail name. Unknown details from other releases are omitted. */
const DETAILS: Readonly<Record<string, (value: string, translator: Translator) => string>> = {
  department: (id, { department }) => department(id),
  priority: (priority, { t }) => (priority === '0' ? '' : t('detail.priority', { priority })),
  rule: (rule, { t }) => t('detail.rule', { rule }),
  seat: (id, { t, seat }) => t('detail.seat', { seat: seat(id) }),
  agent: (id, { agent }) => agent(id),
  trunk: (id, { t, trunk }) => t('detail.trunk', { trunk: trunk(id) }),
  node: (node, { t }) => t('detail.node', { node: node.toUpperCase() }),
  number: (number, { t, phone }) => (number === '' ? t('calls.withheld') : phone(number)),
  status: (status, { word }) => {
    const text = word('sipStatus', status);
    return text === status ? `SIP ${status}` : text;
  },
  callerEncryption: (value, { t, word }) =>
    t('detail.callerEncryption', { encryption: word('legEncryption', value) }),
  encryption: (value, { t, word }) => t('detail.encryption', { encryption: word('legEncryption', value) }),
  reason: (reason, { word }) => word('end', reason),
  trigger: describeCause,
  answer: (answer, { word }) => word('consent', answer),
  notice: (notice, { t }) => (notice === '' ? '' : t('detail.notice', { notice })),
  cause: (cause, { word }) => word('recordingCause', cause),
  purpose: (purpose, { word }) => word('dialerPurpose', purpose),
  outcome: (outcome, { word }) => word('dialerState', outcome),
  key: (key, { t }) => t('dialer.key', { key }),
};

export function describeStep({ detail }: Pick<RecordedStep, 'detail'>, translator: Translator): string {
  return join(Object.entries(detail).map(([name, value]) => DETAILS[name]?.(value, translator) ?? ''));
}

/**
 * Returns the steps to show. Consecutive IVR steps are shown as one path, at the first of them. Older releases recorded
 * the end twice, so the duplicate is dropped.
 */
export function visibleSteps(steps: readonly RecordedStep[]): readonly RecordedStep[] {
  return steps.filter(({ kind }, at) =>
    kind === 'ivrStep' ? steps[at - 1]?.kind !== kind : kind !== 'ended' || steps[at + 1]?.kind !== kind,
  );
}

/** Puts each trigger before the first later step. The steps keep their order, which is not always that of their times. */
export function placeTriggers(
  steps: readonly RecordedStep[],
  triggers: readonly RecordedTrigger[],
): readonly (RecordedStep | RecordedTrigger)[] {
  const before = Map.groupBy(triggers, ({ wallMs }) => steps.slice(1).find((step) => step.wallMs > wallMs));
  return [...steps.flatMap((step) => [...(before.get(step) ?? []), step]), ...(before.get(undefined) ?? [])];
}

/**
 * Describes what triggered a routing action.
 * @param trigger As call control writes it: `number 120`, `text 胸痛` or `hotKey`.
 */
export function describeCause(trigger: string, { word, phone }: Pick<Translator, 'word' | 'phone'>): string {
  const [kind = '', ...words] = trigger.split(' ');
  const value = words.join(' ');
  const shown = kind === 'number' ? phone(value) : word('triageCategory', value);
  return `${word('triggerKind', kind)} ${shown}`.trim();
}

export function describeTrigger(trigger: RecordedTrigger, translator: Translator): string {
  const { input, word, reason, outcome, undoneWallMs } = trigger;
  const { t } = translator;
  // The typed text is not stored.
  if (input === 'text' && word === '') return t('detail.noKeyword');
  // If no rule matched, `reason` is a text key, which contains a dot.
  const rule = reason.includes('.') ? '' : t('detail.rule', { rule: reason });
  const undone = undoneWallMs === null ? '' : t('detail.undone');
  return join([
    describeCause(`${input} ${word}`.trim(), translator),
    rule,
    translator.word('triggerOutcome', outcome),
    undone,
  ]);
}

/** Text keys by reason, or by outcome and action. Other cases use the wording of the CDR. */
const COMPLAINTS: Readonly<Record<string, TextKey>> = {
  'trigger.noKeyword': 'complaint.noKeyword',
  'trigger.denied': 'complaint.denied',
  'unsure none': 'complaint.unsure',
  'done emergency': 'complaint.emergency',
  'done department': 'complaint.moved',
  'done callback': 'complaint.callback',
  'tooLate emergency': 'complaint.notNow',
  'tooLate department': 'complaint.talking',
  'closed department': 'complaint.closed',
};

/** Describes the result of entered symptoms for the agent: what the rules did, or what the agent must do. */
export function describeComplaint(
  { action, reason, outcome, departmentId }: ComplaintAnswer,
  { t, word, department }: Translator,
): { readonly text: string; readonly isDone: boolean } {
  const isDone = outcome === 'done' || outcome === 'already';
  const values = {
    word: word('triageCategory', reason.values['word'] ?? ''),
    department: department((isDone ? departmentId : undefined) ?? action.departmentId ?? ''),
  };
  const key = COMPLAINTS[reason.key] ?? COMPLAINTS[`${outcome} ${action.kind}`];
  return { text: key === undefined ? word('triggerOutcome', outcome) : t(key, values), isDone };
}
