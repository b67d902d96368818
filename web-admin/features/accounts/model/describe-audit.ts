/** What an entry of the audit says besides who has done what, told as people speak. Pure. */
import type { TextKey } from '../../../ui/messages.js';
import type { Speech } from '../../calls/model/describe-call.js';

type Detail = Readonly<Record<string, string>>;
type AuditSpeech = Pick<Speech, 't' | 'word' | 'department'>;
type Teller = (value: string, speech: AuditSpeech, detail: Detail) => string;

/** Before and after, when it was something else before. */
function told(key: TextKey, field: string, name: (word: string, speech: AuditSpeech) => string): Teller {
  return (value, speech, detail) => {
    const { t } = speech;
    const namesOf = (words: string): string =>
      words
        .split(' ')
        .filter(Boolean)
        .map((word) => name(word, speech))
        .join(', ') || t('told.none');
    const before = detail[`${field}Before`];
    const now = namesOf(value);
    return t(key, { value: before === undefined ? now : `${namesOf(before)} → ${now}` });
  };
}

/** By the name of a detail, in this order; what another release writes besides is left out. */
const DETAILS: Readonly<Record<string, Teller>> = {
  roles: told('told.roles', 'roles', (role, { word }) => word('role', role)),
  departments: told('told.departments', 'departments', (id, { department }) => department(id)),
  state: (state, { t }) => t(state === 'disabled' ? 'account.disabled' : 'account.enabled'),
  displayName: (name, { t }, { displayNameBefore = '' }) =>
    t('told.displayName', { value: `${displayNameBefore} → ${name}` }),
  password: (_, { t }) => t('told.password'),
  secondFactor: (_, { t }) => t('told.secondFactor'),
  kind: (kind, { t, word }, { subject = '', sentence = subject }) =>
    // Of a later release, maybe: then as it was written.
    word('approvalAction', kind) === kind ? sentence : t(`approvalAction.${kind}` as TextKey, { subject }),
  reason: (reason, { t }) => t('told.reason', { value: reason }),
  requestedBy: (name, { t }) => t('told.requestedBy', { value: name }),
  factor: (factor, { word }) => word('factor', factor),
  name: (name) => name,
  from: (from, { t }) => t('told.from', { value: from }),
  why: (why, { word }) => {
    const refusal = word('refusal', why);
    return refusal === why ? word('error', why) : refusal;
  },
};

export function tellAudit(detail: Detail, speech: AuditSpeech): readonly string[] {
  // Calls that went on elsewhere have a sentence of their own.
  if (detail['kept'] !== undefined) return [speech.t('audit.callsKept', detail)];
  return Object.entries(DETAILS).flatMap(([name, tell]) => {
    const value = detail[name];
    return value === undefined ? [] : [tell(value, speech, detail)].filter(Boolean);
  });
}
