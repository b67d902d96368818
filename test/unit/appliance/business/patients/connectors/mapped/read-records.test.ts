import { MappedRecord } from '#appliance/business/patients/connectors/mapped/mapped-record.js';
import { readReport, readRows } from '#appliance/business/patients/connectors/mapped/read-records.js';
import { cases } from '#test/support/cases.js';

type Fields = Readonly<Record<string, string | readonly string[]>>;

function recordOf(name: string, row: Fields): MappedRecord {
  const fields = Object.fromEntries(Object.keys(row).map((field) => [field, field]));
  const statuses = name === 'listReports' ? { final: 'F' } : { booked: 'B', cancelled: 'C', ignored: 'I' };
  const item = { texts: (path: string) => [row[path] ?? []].flat(), paths: () => [] };
  return new MappedRecord(item, { name, fields, statuses } as never, { timeZone: 'UTC' });
}

cases(
  'a polled appointment',
  (row: Fields) => {
    const { rows, errors } = readRows([
      recordOf('pollAppointments', {
        id: 'A',
        patientId: 'P',
        status: 'B',
        start: '2027-01-02 09:00',
        ...row,
      }),
    ]);
    return errors.length > 0
      ? 'unusable'
      : JSON.stringify(rows)
          .match(/isSecondary|isDeceased|booked|cancelled/g)
          ?.join(' ');
  },
  [
    ["has its patient's identity checked first", {}, 'isSecondary booked'],
    ['needs a patient', { patientId: '' }, 'unusable'],
    ['chooses none of two patients', { patientId: ['P', 'Q'] }, 'unusable'],
    ['needs a known status', { status: 'X' }, 'unusable'],
    ['chooses none of two statuses', { status: ['B', 'C'] }, 'unusable'],
    ['is left out with an ignored status', { status: 'I' }, undefined],
    ['is not due at midnight for lack of a time', { start: '2027-01-02' }, 'unusable'],
    ['does not end before it starts', { end: '2027-01-02 08:59' }, 'unusable'],
    ['is cancelled even without a usable time', { status: 'C', start: 'soon' }, 'isSecondary cancelled'],
    ['reports a death', { deceased: 'Y' }, 'isDeceased isSecondary booked'],
    ['revokes no death', { deceased: 'N' }, 'isSecondary booked'],
    ['guesses no code for a death', { deceased: '9' }, 'unusable'],
  ],
);

cases(
  'the marks of a mapped report (critical, sensitive, content)',
  (row: Fields) =>
    Object.values(
      readReport(recordOf('listReports', { id: 'R', name: 'K', status: 'F', time: '2027-01-02', ...row }))
        ?.marks ?? {},
    ).join(' '),
  [
    ['are none unless one is mapped', {}, ''],
    ['are those of the row', { critical: '否', sensitive: '是', text: 'a' }, 'no yes whole'],
    ['do not take an unmapped critical mark for an empty one', { sensitive: '' }, 'unknown empty whole'],
    ['guess no digit', { critical: '0', sensitive: '0' }, 'unknown unknown whole'],
    ['say that only one of two texts was read', { critical: '', text: ['a', 'b'] }, 'empty empty partial'],
  ],
);
