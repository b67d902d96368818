/** The doctor, the room and the time of an SIU message. The layouts follow what vendors send; the values are invented. */
import { parseMessage } from '#appliance/business/base/hl7/message.js';
import { Timestamps } from '#appliance/business/base/hl7/timestamp.js';
import { readEvents } from '#appliance/business/patients/connectors/hl7/read-events.js';
import { hl7, line, pid } from '#test/support/his/hl7-text.js';
import { assert, spec } from '#test/support/spec.js';

const SCH = line('SCH', { 2: 'A1', 11: '^^^202703021400' });
const pv1 = (fields: Readonly<Record<number, string>>): string => line('PV1', fields);
const CHEN = ['陈甲', 'D1'];
const LIN = ['林乙', 'D2'];
const CLEARED = ['', undefined];
const UNSTATED = [undefined, undefined];

function read(event: string, segments: readonly string[]) {
  const counted: string[] = [];
  const dialect = {
    timestamps: new Timestamps('Asia/Shanghai'),
    assigningAuthority: undefined,
    tally: (kind: string) => void counted.push(kind),
  };
  const sch = segments[0]?.startsWith('SCH') === true ? [] : [SCH];
  const message = parseMessage(hl7(1, `SIU^${event}`, ...sch, ...segments, pid('P1', '测^甲')));
  const last = readEvents(message, dialect, Date.now()).events.at(-1);
  if (last?.kind !== 'appointment') throw new Error('the message has no appointment');
  return { ...last.appointment, counted };
}

const DOCTORS: readonly (readonly [string, event: string, readonly unknown[], ...segments: string[]])[] = [
  ['PV1-7 and AIG', 'S12', CHEN, pv1({ 7: 'D1^陈^甲' }), 'AIG|1||D1^陈甲', 'AIL|1||CARD'],
  ['PV1-7 beside an AIG with a login name', 'S12', ['jdoe2', '22'], pv1({ 7: '22^jdoe2' }), 'AIG|||jdoe2'],
  ['an AIG of the type doctor', 'S12', LIN, pv1({ 7: 'D1^陈^甲' }), 'AIG|1||E1^彩超', 'AIG|2||D2^林乙|D'],
  ['an AIG with a personal name and no type', 'S12', CHEN, 'AIG|1||E1^高压氧舱', 'AIG|2||D1^陈甲'],
  ['an AIG with a family and a given name', 'S12', ['欧阳明', 'D3'], 'AIG|1||D3^欧阳^明|医生'],
  ['an AIG with nothing but a name', 'S12', ['Doe, Jo', undefined], 'AIG|1||Doe, Jo'],
  ['no doctor in equipment', 'S12', UNSTATED, 'AIG|1||E1^胃镜', 'AIG|2||E2^Scope|101^Equipment'],
  ['the doctor after a phlebotomist', 'S12', CHEN, 'AIP|1||N1^Roe^Al|^Phlebotomist', 'AIP|2||D1^陈^甲'],
  ['PV1-7 beside a nurse', 'S12', CHEN, pv1({ 7: 'D1^陈^甲' }), 'AIP|1||N1^王^丙|4^洗手护士'],
  ['no doctor in an interpreter', 'S12', CLEARED, 'AIP|1||N1^王^丙|INT^Interpreter'],
  ['no doctor in a person with a nursing degree', 'S12', CLEARED, 'AIP|1||N1^Roe^Al^^^^RN'],
  ['no doctor in a nurse who is also in PV1-7', 'S12', CLEARED, pv1({ 7: 'N1^王丙' }), 'AIP|1||N1^王丙|护士'],
  ['the surgeon in a team', 'S12', LIN, 'AIP|1||D1^陈甲|2.1^Anesthesiologist', 'AIP|2||D2^林乙|1.1^Primary'],
  ['a doctor whose title has "assistant"', 'S12', CHEN, 'AIP|1||D1^陈甲|2^助理医生'],
  ['neither of two doctors', 'S12', CLEARED, 'RGS|1', 'AIP|1||D1^陈甲|D', 'RGS|2', 'AIP|1||D2^林乙|D'],
  ['neither of two repetitions', 'S12', CLEARED, 'AIP|1||D1^陈甲~D2^林乙'],
  ['the attending one of two', 'S12', LIN, pv1({ 7: 'D2^林乙' }), 'AIP|1||D1^陈甲', 'AIP|2||D2^林乙'],
  ['one doctor with two IDs', 'S12', CHEN, 'AIP|1||D1^陈^甲~110101^陈^甲'],
  ['neither of two namesakes', 'S12', CLEARED, 'AIP|1||D1^陈^甲', 'AIP|2||D9^陈^甲'],
  ['neither an unknown role nor PV1-7', 'S12', CLEARED, pv1({ 7: 'D2^林乙' }), 'AIP|1||X1^王丙|77'],
  ['an ID without a name', 'S12', ['', 'D1'], 'AIP|1||D1'],
  ['the name of an ID from another field', 'S12', CHEN, pv1({ 17: 'D1^陈^甲' }), 'AIP|1||D1'],
  ['no doctor in a referrer or a contact', 'S12', UNSTATED, `${SCH}|D2^林乙`, pv1({ 8: 'D1^陈甲' })],
  ['the consulting before the admitting doctor', 'S12', LIN, pv1({ 9: 'D2^林乙', 17: 'D1^陈甲' })],
  ['ROL', 'S12', LIN, 'ROL||AD|PP|D1^陈^甲', 'ROL||AD|AT|D2^林^乙'],
  ['PRT', 'S14', LIN, 'PRT||DE||AT|D1^陈^甲', 'PRT||AD||AT|D2^林^乙'],
  ['a replacement', 'S14', LIN, 'AIP|1|D|D1^陈^甲', 'AIP|2|A|D2^林^乙'],
  ['a deleted group', 'S14', LIN, 'RGS|1|D', 'AIP|1||D1^陈^甲', 'RGS|2|A', 'AIP|1||D2^林^乙'],
  ['a cancelled resource', 'S14', LIN, line('AIP', { 3: 'D1^陈甲', 12: 'Cancelled' }), 'AIP|2||D2^林乙'],
  ['a removal that PV1-7 has not followed', 'S14', CLEARED, pv1({ 7: 'D1^陈^甲' }), 'AIP|1|D|D1^陈^甲'],
  ['no change when a nurse is added', 'S18', UNSTATED, 'AIP|1|A|N1^王^丙|Nurse'],
  ['a removal by its own event', 'S22', CLEARED, 'AIP|1||D1^陈^甲'],
  ['a null', 'S14', CLEARED, 'AIP|1||""'],
  ['the doctor of a cancelled appointment', 'S15', CHEN, 'RGS|1|D', 'AIP|1|D|D1^陈^甲'],
];

spec('the resources of an HL7 appointment', (it) => {
  for (const [name, event, expected, ...segments] of DOCTORS)
    it(`reads ${name}`, () => {
      const { doctor, doctorId } = read(event, segments);
      assert.equal([doctor, doctorId], expected);
    });

  it('counts a doctor who cannot be determined', () => {
    assert.ok(read('S12', ['AIP|1||D1^陈甲', 'AIP|2||D2^林乙']).counted.includes('doctor'));
  });

  it('takes the room and the time from the segments that remain', () => {
    const { location, department, startWallMs } = read('S13', [
      'SCH||A1',
      'AIS|1|D|X|202703020900',
      'AIS|2|A|Y|202703021500',
      'AIS|3|A|Z|202703021400',
      'AIL|1|D|CARD^东院302',
      'AIL|2|A|NEUR^西院105',
    ]);
    assert.equal(
      [location, department?.code, startWallMs],
      ['西院105', 'NEUR', Date.parse('2027-03-02T14:00+08:00')],
    );
  });

  it('clears a room that is removed or no longer stated, and keeps one that is not mentioned', () => {
    const rooms = [['AIL|1|D|CARD^东院302'], ['AIL|1||NEUR'], ['AIP|1||D1']].map(
      (segments) => read('S14', segments).location,
    );
    assert.equal(rooms, ['', '', undefined]);
  });
});
