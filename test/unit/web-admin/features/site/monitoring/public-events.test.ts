import { alarmTextOf, auditMessageOf } from '#web-admin/features/site/monitoring/public-events.js';
import { cases } from '#test/support/cases.js';

const ENTRY = {
  wallMs: 1,
  actor: 'id1',
  action: 'patientViewed',
  subject: 'SUBJECT',
  outcome: 'done',
  detail: { kind: 'DETAIL', patient: 'PATIENT' },
};
const options = {
  cache: { findAccount: (id: string) => (id === 'id1' ? { name: 'li' } : undefined) },
  approvalRules: new Set(['restore']),
};

cases(
  "what the hospital's log system learns of an audit entry",
  (entry: object) => {
    const { fields } = auditMessageOf(
      { identity: { options } } as never,
      { ...ENTRY, ...entry } as never,
      'log',
      7,
    );
    return Object.values(fields).filter(Boolean).join(' ');
  },
  [
    ['is no subject and no detail', {}, 'log 7 patientViewed done li'],
    ['is no text that was typed as a name', { actor: '13800138000' }, 'log 7 patientViewed done'],
    ['is the account that was changed', { action: 'accountChanged' }, 'log 7 accountChanged done li SUBJECT'],
    [
      'is the kind of an approval',
      { action: 'approvalGiven', detail: { kind: 'restore' } },
      'log 7 approvalGiven done li restore',
    ],
    ['is no other kind', { action: 'approvalGiven' }, 'log 7 approvalGiven done li'],
  ],
);

cases(
  "what the hospital's systems learn of an alarm",
  (name: string) => {
    const messages = { en: { 'alarm.emergencyOpen': `{${name}}` } };
    return alarmTextOf({ messages } as never, {
      code: 'emergencyOpen',
      params: { [name]: 'VALUE' },
    }).includes('VALUE');
  },
  [
    ['includes a node', 'node', true],
    ['includes no number', 'number', false],
    ['includes no detail', 'detail', false],
  ],
);
