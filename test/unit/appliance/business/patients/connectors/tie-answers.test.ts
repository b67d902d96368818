import {
  HisError,
  type HisAdapter,
  type ProtocolAdapter,
} from '#appliance/business/patients/connectors/his-adapter.js';
import { markPartial } from '#appliance/business/patients/connectors/read-each.js';
import { checkWritten, tieAnswers } from '#appliance/business/patients/connectors/tie-answers.js';
import type { Owner } from '#appliance/business/patients/patient-index/decide-owner.js';
import type { Patient } from '#cluster/contracts/patient.js';
import type { InterfaceConfig, MappedOperation } from '#cluster/schema/interfaces.js';
import { BLOOD_COUNT } from '#test/support/business/released-reports.js';
import { createExchange, fhirConfig, httpConfig } from '#test/support/business/web-adapters.js';
import { cases } from '#test/support/cases.js';

const ID_NUMBER = '110101198005171233';
const PATIENT = { id: 'P1', name: '王珅', idNumber: ID_NUMBER, phones: ['13800138000'] };
const BY_NUMBER = { idNumber: ID_NUMBER, name: '王珅' };
const NOTE = { callId: 'call', callWallMs: 1, writtenWallMs: 2, author: 'agent', text: 'note' };
const { writeId, ...QUERY } = createExchange();

interface Given {
  readonly template?: string;
  readonly patient?: Patient;
  /** Null if the adapter has no index. */
  readonly holderIds?: readonly string[] | null;
}

function mapping(name: MappedOperation['name'], template: string | undefined): InterfaceConfig {
  if (template === undefined) return fhirConfig('');
  const operations = [
    { name: 'test', template: '', fields: {}, statuses: {} } as const,
    { name, template, fields: { id: 'Id', patientId: 'Pid' }, statuses: {} },
  ];
  return httpConfig('', { operations });
}

/** Returns the result or the failure, followed by `sent` if the HIS was asked, and by what was counted. */
async function observe(
  config: InterfaceConfig,
  { holderIds = ['P1'] }: Given,
  create: (send: <Answer>(answer: Answer) => Promise<Answer>) => ProtocolAdapter,
  use: (adapter: HisAdapter) => Promise<unknown> | undefined,
): Promise<readonly unknown[]> {
  const seen: string[] = [];
  const context = {
    tally: (kind: string, name = '') => seen.push(`${kind} ${name}`),
    ...(holderIds && { listHolders: () => Promise.resolve(holderIds) }),
  };
  const send = <Answer>(answer: Answer): Promise<Answer> => {
    seen.push('sent');
    return Promise.resolve(answer);
  };
  const result = await (use(tieAnswers(config, context, create(send))) ?? Promise.resolve('absent')).catch(
    (error: unknown) => (error instanceof HisError ? error.failure : error),
  );
  return [result, ...seen];
}

const OWNER = 'owner listReports';
const UNSENT = ['refused', 'key listReports'];

cases<Given & { readonly records?: readonly (readonly Owner[])[]; readonly isPartial?: true }>(
  "a list of a patient's records",
  ({ records = [[{ id: 'P1' }]], patient = PATIENT, isPartial, ...given }) => {
    const answer = records.map((owners, index) => ({
      owners,
      item: { ...BLOOD_COUNT, id: `R${String(index)}` },
    }));
    return observe(
      mapping('listReports', given.template),
      given,
      (send) => ({ listReports: () => send(markPartial(answer, isPartial)) }),
      (adapter) =>
        adapter.listReports!(patient, QUERY).then((list) =>
          [...list.map(({ id }) => id), ...(list.isPartial ? ['…'] : [])].join(),
        ),
    );
  },
  [
    ['has those with the patient ID', {}, ['R0', 'sent']],
    ['may be empty', { records: [] }, ['', 'sent']],
    ['stays partial', { isPartial: true }, ['R0,…', 'sent']],
    ['loses one that names no patient', { records: [[], [{ id: 'P1' }]] }, ['R1,…', 'sent', OWNER]],
    ['is refused if none is left', { records: [[{ name: '王珅' }]] }, ['refused', 'sent', OWNER]],
    [
      'is refused if one is of another patient',
      { records: [[{ id: 'P1' }], [{ id: 'P2' }]] },
      ['refused', 'sent', OWNER, OWNER],
    ],
    [
      'is refused if one names two patients',
      { records: [[{ id: 'P1' }, { id: 'P2' }]] },
      ['refused', 'sent', OWNER],
    ],
    [
      'is refused if one has the ID and another name',
      { records: [[{ id: 'P1', name: '李芳' }]] },
      ['refused', 'sent', OWNER],
    ],
    [
      'has one with the ID number and the name',
      { records: [[{ id: 'P1' }], [{ id: '0' }, BY_NUMBER]] },
      ['R0,R1', 'sent'],
    ],
    ['has it also as the only record', { records: [[BY_NUMBER]] }, ['R0', 'sent']],
    [
      'lacks it if the number is shared',
      { records: [[BY_NUMBER]], holderIds: ['P1', 'P2'] },
      ['refused', 'sent', OWNER],
    ],
    [
      'lacks it if that cannot be known',
      { records: [[BY_NUMBER]], holderIds: null },
      ['refused', 'sent', OWNER],
    ],
    ['is asked for by the ID number', { template: '{{idNumber}}' }, ['R0', 'sent']],
    ['is not asked for without one', { template: '{{idNumber}}', patient: { id: 'P1' } }, UNSENT],
    ['is not asked for with a shared one', { template: '{{idNumber}}', holderIds: ['P2'] }, UNSENT],
    [
      'is asked for if the patient ID goes too',
      { template: '{{idNumber}}{{patientId}}', patient: { id: 'P1' } },
      ['R0', 'sent'],
    ],
    ['is not asked for with an ID that stands for none', { patient: { id: '0' } }, UNSENT],
    ['is not asked for by name', { template: '{{patientName}}' }, ['refused']],
  ],
);

type Search = 'findPatients' | 'findPatientsById' | 'findPatientsByIdNumber';
const STRANGER = { id: 'P2', idNumber: '11010519491231002X', phones: ['13900139000'] };

cases<Given & { readonly name: Search; readonly wanted: string; readonly answer?: readonly Patient[] }>(
  'a search',
  ({ name, wanted, answer = [PATIENT, STRANGER], ...given }) =>
    observe(
      mapping(name, given.template),
      given,
      (send) => ({ [name]: () => send(answer) }),
      (adapter) => adapter[name]?.(wanted, QUERY).then((found) => found.map(({ id }) => id).join()),
    ),
  [
    [
      'keeps the patient with the number',
      { name: 'findPatients', wanted: '13800138000' },
      ['P1', 'sent', 'owner findPatients'],
    ],
    [
      'keeps one who has a second number',
      {
        name: 'findPatients',
        wanted: '13900139000',
        answer: [{ id: 'P1', phones: ['13800138000', '13900139000'] }],
      },
      ['P1', 'sent'],
    ],
    [
      'keeps the one with the ID',
      { name: 'findPatientsById', wanted: 'P2' },
      ['P2', 'sent', 'owner findPatientsById'],
    ],
    [
      'keeps the one with the ID number',
      { name: 'findPatientsByIdNumber', wanted: '110101800517123' },
      ['P1', 'sent', 'owner findPatientsByIdNumber'],
    ],
    [
      'fails if nobody has the key',
      { name: 'findPatients', wanted: '13800138000', answer: [{ id: 'P1' }] },
      ['refused', 'sent', 'owner findPatients'],
    ],
    [
      'fails if the patient has no ID',
      { name: 'findPatients', wanted: '13800138000', answer: [{ ...PATIENT, id: '0' }] },
      ['refused', 'sent', 'owner findPatients'],
    ],
    ['is not sent without a key', { name: 'findPatientsById', wanted: ' ' }, ['']],
    [
      'is switched off if it never has one',
      { name: 'findPatients', wanted: '13800138000', template: '{}' },
      ['absent'],
    ],
  ],
);

cases<Given>(
  'a write',
  ({ patient = PATIENT, ...given }) =>
    observe(
      mapping('sendCallNote', given.template),
      given,
      (send) => ({ sendCallNote: () => send(undefined) }),
      (adapter) => adapter.sendCallNote?.(patient, NOTE, { ...QUERY, writeId }),
    ),
  [
    ['is sent with a key', { template: '{{idNumber}}' }, [undefined, 'sent']],
    [
      'is not sent with an empty one',
      { template: '{{idNumber}}', patient: { id: 'P1' } },
      ['refused', 'key sendCallNote'],
    ],
    ['is switched off if it has only the name', { template: '{{patientName}}' }, ['absent']],
  ],
);

cases<readonly Owner[]>(
  'the answer to a write',
  (owners) => {
    try {
      checkWritten(() => owners, PATIENT);
      return 'done';
    } catch (error) {
      return (error as HisError).failure;
    }
  },
  [
    ['may name the patient', [{ id: 'P1' }], 'done'],
    ['need not', [], 'done'],
    ['leaves the outcome unknown if it names another', [{ id: 'P2' }], 'unknown'],
  ],
);

type Values = Readonly<Record<string, string>>;
const BILL = { patientId: 'P1', sum: '12' };

cases<{
  readonly values?: Values;
  readonly answer?: Values;
  readonly results?: string[];
  readonly isWrite?: true;
}>(
  "a flow's request",
  ({ values = { patientId: 'P1' }, answer = BILL, results = ['patientId', 'sum'], isWrite }) =>
    observe(
      httpConfig('', { requests: [{ id: 'bill', method: 'GET', path: '', needsIdentity: true, results }] }),
      {},
      (send) => ({ request: () => send(answer) }),
      (adapter) => adapter.request!('bill', values, isWrite ? { ...QUERY, writeId } : QUERY),
    ),
  [
    ["gets the results that have the patient's ID", {}, [BILL, 'sent']],
    ['needs no ID without results', { answer: {} }, [{}, 'sent']],
    ['needs none if it is about no patient', { values: {} }, [BILL, 'sent']],
    ["does not get another patient's", { values: { patientId: 'P2' } }, ['refused', 'sent', 'owner bill']],
    [
      'has an unknown outcome if it has written',
      { values: { patientId: 'P2' }, isWrite: true },
      ['unknown', 'sent', 'owner bill'],
    ],
    ['is not sent with an ID that stands for none', { values: { patientId: '0' } }, ['refused', 'key bill']],
    ['is switched off if its results cannot have the ID', { results: ['sum'] }, ['refused']],
  ],
);

cases<readonly [keyof HisAdapter, MappedOperation['name']]>(
  'an operation that is asked by name alone',
  ([method, name]) =>
    observe(
      mapping(name, '{{patientName}}'),
      {},
      (send) => ({ [method]: () => send([]) }),
      (adapter) => (adapter[method] as ((patient: Patient) => Promise<unknown>) | undefined)?.(PATIENT),
    ),
  [
    ['lists no appointments', ['listAppointments', 'listAppointments'], ['refused']],
    ['reads no whole reports', ['readWholeReports', 'listReports'], ['refused']],
    ['lists no medication', ['listMedication', 'listMedication'], ['refused']],
    ['does not book', ['book', 'book'], ['absent']],
    ['does not confirm', ['confirm', 'confirm'], ['absent']],
    ['does not cancel', ['cancel', 'cancel'], ['absent']],
  ],
);
