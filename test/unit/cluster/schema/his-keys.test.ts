import { findKeyGap, listSwitchedOff, type KeyedOperation } from '#cluster/schema/his-keys.js';
import type { InterfaceKind } from '#cluster/schema/interfaces.js';
import { cases } from '#test/support/cases.js';

const REPORTS = {
  name: 'listReports',
  template: '<K>{{patientId}}</K>',
  fields: { patientId: 'Pid' },
} as const;
const BY_NAME = { template: '<K>{{patientName}}</K>' };
const REQUEST = { lacks: 'request' };
const lacking = (field: string) => ({ lacks: 'record', field });

cases<Partial<KeyedOperation> & { readonly kind?: InterfaceKind }>(
  'a mapping',
  ({ kind = 'soap', ...changes }) => findKeyGap(kind, { ...REPORTS, ...changes }),
  [
    ['may ask by the patient ID', {}, undefined],
    ['may ask by the ID number', { template: '{{idNumber}}' }, undefined],
    [
      'may ask in the path of a JSON service',
      { kind: 'http', template: undefined, path: '/{{patientId}}' },
      undefined,
    ],
    ['may not ask in a path that is never sent', { template: '<K/>', path: '/{{patientId}}' }, REQUEST],
    ['may not ask by name', BY_NAME, REQUEST],
    ['may not book by name', { ...BY_NAME, name: 'book' }, REQUEST],
    ['may not file a note by name', { ...BY_NAME, name: 'sendCallNote' }, REQUEST],
    ['may not cancel by name', { ...BY_NAME, name: 'cancel' }, REQUEST],
    [
      'may cancel by the appointment ID',
      { name: 'cancel', template: '{{appointmentId}}', fields: {} },
      undefined,
    ],
    ['may book without a key in the answer', { name: 'book', fields: {} }, undefined],
    ['may register a patient without a key', { ...BY_NAME, name: 'register', fields: {} }, undefined],
    ['may list slots without one', { name: 'listSlots', template: '<K/>', fields: {} }, undefined],
    [
      'may find patients by phone',
      { name: 'findPatients', template: '{{phone}}', fields: { id: 'Id' } },
      undefined,
    ],
    ['may not give them all one ID', { name: 'findPatientsById', fields: { id: "'P1'" } }, lacking('id')],
    ['must map the patient of a record', { fields: { patientName: 'Xm' } }, lacking('patientId')],
    ['may not use a constant for that', { fields: { patientId: "'P1'" } }, lacking('patientId')],
    ['may use a path that has quotes', { fields: { patientId: "Id[@root = 'HIS']" } }, undefined],
    [
      'may map the ID number and the name',
      { fields: { patientIdNumber: 'Sfz', patientName: 'Xm' } },
      undefined,
    ],
    ['may not map the ID number alone', { fields: { patientIdNumber: 'Sfz' } }, lacking('patientName')],
    [
      'may not use a constant ID number',
      { fields: { patientIdNumber: "'1'", patientName: 'Xm' } },
      lacking('patientIdNumber'),
    ],
    [
      'must map the patient ID in a poll',
      { name: 'pollReports', fields: { patientIdNumber: 'Sfz', patientName: 'Xm' } },
      lacking('patientId'),
    ],
    [
      'may have the key in a condition',
      { kind: 'sql', template: 'SELECT * from v WHERE id = {{patientId}}' },
      undefined,
    ],
    [
      'may not select its own key',
      { kind: 'sql', template: 'SELECT valid_from, {{patientId}} AS pid FROM v' },
      { lacks: 'selected' },
    ],
  ],
);

const request = (changes: object) => ({
  requests: [{ id: 'bill', needsIdentity: true, results: ['sum'], ...changes }],
});

cases<object>(
  'an inherited interface',
  (config) => Object.values(listSwitchedOff({ kind: 'http', ...config })).flat(),
  [
    ['loses nothing without a mapping', {}, []],
    [
      'loses only the operation without a key',
      { operations: [REPORTS, { ...REPORTS, ...BY_NAME, name: 'book' }] },
      ['book'],
    ],
    ["loses a flow's request whose results do not name the patient", request({}), ['bill']],
    ['keeps it if they do', request({ results: ['sum', 'patientId'] }), []],
    ['keeps it if it has no results', request({ results: [] }), []],
    ['keeps it if it is about no patient', request({ needsIdentity: false }), []],
  ],
);
