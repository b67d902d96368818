/** Describes the details of an audit entry in plain language. Pure. */
import type { TextKey } from '../../../ui/messages.js';
import type { Translator } from '../../calls/model/describe-call.js';

type Detail = Readonly<Record<string, string>>;
type AuditTranslator = Pick<Translator, 't' | 'word' | 'department'>;
type Formatter = (value: string, translator: AuditTranslator, detail: Detail) => string;

/** Returns a formatter for a list field, which shows the old and new values if it changed. */
function listFormatter(
  key: TextKey,
  field: string,
  name: (word: string, translator: AuditTranslator) => string,
): Formatter {
  return (value, translator, detail) => {
    const { t } = translator;
    const namesOf = (words: string): string =>
      words
        .split(' ')
        .filter(Boolean)
        .map((word) => name(word, translator))
        .join(', ') || t('detail.none');
    const before = detail[`${field}Before`];
    const now = namesOf(value);
    return t(key, { value: before === undefined ? now : `${namesOf(before)} → ${now}` });
  };
}

/** Formatters by detail name, in display order. Unknown details from other releases are omitted. */
const DETAILS: Readonly<Record<string, Formatter>> = {
  roles: listFormatter('detail.roles', 'roles', (role, { word }) => word('role', role)),
  departments: listFormatter('detail.departments', 'departments', (id, { department }) => department(id)),
  state: (state, { t }) => t(state === 'disabled' ? 'account.disabled' : 'account.enabled'),
  displayName: (name, { t }, { displayNameBefore = '' }) =>
    t('detail.displayName', { value: `${displayNameBefore} → ${name}` }),
  password: (_, { t }) => t('detail.password'),
  secondFactor: (_, { t }) => t('detail.secondFactor'),
  kind: (kind, { t, word }, { subject = '', summary = subject }) =>
    // An unknown kind may come from a later release, so fall back to the stored sentence.
    word('approvalAction', kind) === kind ? summary : t(`approvalAction.${kind}` as TextKey, { subject }),
  reason: (reason, { t }) => t('detail.reason', { value: reason }),
  requestedBy: (name, { t }) => t('detail.requestedBy', { value: name }),
  factor: (factor, { word }) => word('factor', factor),
  name: (name) => name,
  from: (from, { t }) => t('detail.from', { value: from }),
  why: (why, { word }) => {
    const refusal = word('refusal', why);
    return refusal === why ? word('error', why) : refusal;
  },
};

export function describeAudit(detail: Detail, translator: AuditTranslator): readonly string[] {
  // The result of an address move has its own sentence.
  if (detail['kept'] !== undefined) return [translator.t('audit.callsKept', detail)];
  return Object.entries(DETAILS).flatMap(([name, format]) => {
    const value = detail[name];
    return value === undefined ? [] : [format(value, translator, detail)].filter(Boolean);
  });
}
