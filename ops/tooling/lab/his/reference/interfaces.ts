/** The two interfaces that the reference hospital's IT person enters in the panel. Pure. */
import type { OperationName } from '#cluster/schema/his-catalogue.js';
import type { MappedOperation } from '#cluster/schema/interfaces.js';

export interface ReferenceAddress {
  readonly host: string;
  readonly databasePort: number;
  readonly servicePort: number;
}

/** In single mode, PostgreSQL's usual port may be taken by the host's own server. */
export const REFERENCE_PORTS = { databasePort: 2781, servicePort: 2782 };
export const REFERENCE_ACCOUNT = { username: 'callcentre', password: 'demo-views', serviceKey: 'demo-key' };

const CLINIC = { departmentCode: 'ksdm', departmentName: 'ksmc' };
const VISIT = {
  ...CLINIC,
  start: 'jzrq',
  doctor: 'ysxm',
  doctorId: 'ysgh',
  location: 'jzdd',
  feeYuan: 'ghf',
};
const OWNER = { patientId: 'brid', patientName: 'xm', patientPhones: 'sjhm, lxdh' };
const PATIENT = {
  fields: {
    id: 'brid',
    name: 'xm',
    phones: 'sjhm, lxdh',
    sex: 'xb',
    birthDate: 'csrq',
    idNumber: 'sfzh',
    regionCode: 'xzqh',
    deceased: 'swbz',
  },
};
const SESSION = {
  fields: { ...VISIT, id: 'pbid', period: 'sxw', doctorGrade: 'yszc', placesLeft: 'syhs' },
  translations: { period: '1=08:00-12:00, 2=13:30-17:30', doctorGrade: '1=主任医师, 2=副主任医师' },
};
const APPOINTMENT = {
  fields: { ...VISIT, id: 'yyh', patientId: 'brid', status: 'zt', period: 'jzsd', queueNumber: 'jzxh' },
  statuses: { booked: '0', confirmed: '1', fulfilled: '2', noShow: '3', cancelled: '9' },
};
const DISCHARGE = {
  fields: {
    ...OWNER,
    ...CLINIC,
    id: 'lsh',
    status: "'1'",
    class: 'jzlx',
    start: 'rysj',
    end: 'cysj',
    diagnoses: 'zddm',
  },
  statuses: { ended: '1' },
  translations: { class: '1=门诊, 3=住院' },
};
const REPORT = {
  fields: { id: 'bgh', patientId: 'brid', status: 'zt', name: 'xmmc', time: 'bgsj' },
  statuses: { pending: '0', final: '2', withdrawn: '9' },
};
const DAYS = 'jzrq BETWEEN {{from:yyyy-MM-dd}} AND {{to:yyyy-MM-dd}}';

function view(name: OperationName, from: string, mapping: Partial<MappedOperation>): MappedOperation {
  return { name, template: `SELECT * FROM ${from}`, fields: {}, statuses: {}, ...mapping };
}

function trade(name: OperationName, action: string, elements: string): MappedOperation {
  const template = `<Request><KEY>{{password}}</KEY><LSH>{{messageId}}</LSH>${elements}</Request>`;
  return { name, action, template, fields: {}, statuses: {} };
}

const QUERIES = [
  view('findPatients', 'v_patient WHERE {{phone}} IN (sjhm, lxdh)', PATIENT),
  view('findPatientsByIdNumber', 'v_patient WHERE sfzh = {{idNumber}}', PATIENT),
  view('findPatientsById', 'v_patient WHERE brid = {{patientId}}', PATIENT),
  view('listAppointments', 'v_appointment WHERE brid = {{patientId}}', APPOINTMENT),
  view('listSlots', `v_session WHERE ${DAYS} AND ksdm = COALESCE({{departmentCode}}, ksdm)`, SESSION),
  view('listReports', 'v_report WHERE brid = {{patientId}}', REPORT),
  view('pollPatients', 'v_patient WHERE xgsj >= {{from}} AND xgsj < {{to}}', PATIENT),
  view('pollAppointments', 'v_appointment WHERE jzrq >= {{from}} AND jzrq < {{to}}', {
    ...APPOINTMENT,
    fields: { ...APPOINTMENT.fields, ...OWNER },
  }),
  view('pollEncounters', 'v_discharge WHERE cysj >= {{from}} AND cysj < {{to}}', DISCHARGE),
];

const BOOKED = '<YYH>{{appointmentId}}</YYH><BRID>{{patientId}}</BRID>';
const TRADES = [
  trade('test', 'PING', ''),
  {
    ...trade(
      'book',
      'BOOK',
      '<PBID>{{slotId}}</PBID><BRID>{{patientId}}</BRID><GHF>{{feeYuan}}</GHF><JZRQ>{{start:yyyy-MM-dd}}</JZRQ>',
    ),
    itemsPath: '/Response',
    fields: { id: 'YYH', start: 'JZRQ', period: 'JZSD', queueNumber: 'JZXH' },
  },
  trade('confirm', 'CONFIRM', BOOKED),
  trade('cancel', 'CANCEL', BOOKED),
  trade(
    'register',
    'REGISTER',
    `<XM>{{patientName}}</XM><XB>{{sex}}</XB><CSRQ>{{birthDate}}</CSRQ><SFZH>{{idNumber}}</SFZH>
<SJHM>{{phone}}</SJHM><CZSJ>{{now:yyyy-MM-dd HH:mm:ss}}</CZSJ>`,
  ),
];

const ENVELOPE = `<soap:Envelope xmlns:soap="http://schemas.xmlsoap.org/soap/envelope/"><soap:Body>
<Process xmlns="http://tempuri.org/"><code>{{action}}</code><xml>{{message}}</xml></Process>
</soap:Body></soap:Envelope>`;

/** Returns their configurations, before defaults are applied. */
export function referenceInterfaces(
  { host, databasePort, servicePort }: ReferenceAddress,
  daysBack?: number,
) {
  const { username, password, serviceKey } = REFERENCE_ACCOUNT;
  return {
    views: {
      kind: 'sql',
      id: 'his-views',
      name: 'HIS 视图',
      uses: ['patients', 'appointments', 'slots', 'reports', 'encounters'],
      database: { engine: 'postgresql', host, port: databasePort, name: 'postgres', username, isTls: false },
      charset: 'utf-8',
      operations: QUERIES.map((one) =>
        one.name === 'pollPatients' && daysBack !== undefined ? { ...one, daysBack } : one,
      ),
      secrets: { password },
    },
    service: {
      kind: 'soap',
      id: 'his-bookings',
      name: 'HIS 预约服务',
      uses: ['booking', 'registration'],
      url: `http://${host}:${String(servicePort)}/Booking.asmx`,
      protocol: 'soap11',
      charset: 'utf-8',
      soapAction: 'http://tempuri.org/Process',
      envelope: ENVELOPE,
      payloadPath: '//ProcessResult',
      resultPath: '/Response/CODE',
      successCodes: '0',
      operations: TRADES,
      secrets: { password: serviceKey },
    },
  };
}
