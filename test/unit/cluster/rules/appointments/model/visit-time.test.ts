import { Timestamps } from '#appliance/business/base/hl7/timestamp.js';
import { findSpeech, valuesOf, writeText } from '#appliance/business/channels/campaigns/campaign-messages.js';
import { MappedRecord } from '#appliance/business/patients/connectors/mapped/mapped-record.js';
import { readAppointment } from '#appliance/business/patients/connectors/mapped/read-records.js';
import type { CampaignSettings } from '#cluster/contracts/campaigns.js';
import {
  bookableUntil,
  isClash,
  isDueBetween,
  visitTimeOf,
  wordVisitTime,
} from '#cluster/rules/appointments/model/visit-time.js';
import { ENGLISH_WORDS, valueWords } from '#cluster/rules/speech/model/value-words.js';
import type { MappedOperation } from '#cluster/schema/interfaces.js';
import { cases } from '#test/support/cases.js';
import { assert, spec } from '#test/support/spec.js';

const ZONE = 'Asia/Shanghai';
const at = (time: string): number => Date.parse(`2027-01-02T${time}+08:00`);
const span = (start: string, end = start) => ({ startWallMs: at(start), endWallMs: at(end) });

function readValues(start: string, queueNumber = '', end = '') {
  const fields = {
    id: "'A1'",
    status: "'1'",
    start: `'${start}'`,
    end: `'${end}'`,
    queueNumber: `'${queueNumber}'`,
  };
  const operation = {
    name: 'listAppointments',
    fields,
    statuses: { booked: '1' },
  } as unknown as MappedOperation;
  const record = new MappedRecord({ texts: () => [], paths: () => [] }, operation, { timeZone: ZONE });
  return valuesOf({ id: 'P1' }, readAppointment(record)!, new Timestamps(ZONE));
}

spec('the time of a visit', (it) => {
  it('goes into a reminder as the HIS has written it', () => {
    for (const [written, queueNumber, told] of [
      ['2027-01-02 08:00-08:30', '', '1月2日 08:00-08:30'],
      ['2027年1月2日 下午2:00～5:00', '第７号', '1月2日 14:00-17:00（就诊序号7）'],
      ['2027/1/2 07:30', 'B12', '1月2日 07:30（就诊序号B12）'],
    ] as const)
      assert.is(writeText('请于{date} {time}就诊。', readValues(written, queueNumber)), `请于${told}就诊。`);
  });

  it('is spoken with its end and its number', () => {
    const speech = findSpeech(
      { callText: '{time}就诊' } as CampaignSettings,
      readValues('2027-01-02 10:30-11:00', '18'),
    );
    const words = speech?.map((one) => (one.kind === 'prompt' ? '' : valueWords(one, 'zh'))).join('');
    assert.is(words, '上午 十点半 到 上午 十一点，就诊序号18，就诊');
    const [period, fee] = [
      { kind: 'time', time: '08:00-12:00' },
      { kind: 'number', value: 2.15 },
    ] as const;
    const english = `${valueWords(period, 'en')} ${valueWords(fee, 'en')}`;
    assert.equal([english, valueWords(fee, 'zh')], ['8 a.m. to 12 p.m. 2 point 1 5', '二点一五']);
    assert.ok(english.split(' ').every((word) => ENGLISH_WORDS.includes(word)));
  });

  it('is only the start if the end is a duration', () => {
    assert.is(readValues('2027-01-02 08:00', '', '2027-01-05 12:00').endTime, undefined);
    const operation = span('08:00', '12:00');
    assert.equal(
      [wordVisitTime(operation, ZONE).text, bookableUntil(operation)],
      ['1月2日 08:00', at('08:00')],
    );
  });

  it('has no queue number that is a placeholder, a link, a phone number or a clinic', () => {
    for (const queueNumber of ['0', '-1', 'a.cn/1', '13911110001', '{name}', '精神科18'])
      assert.equal(visitTimeOf({ startWallMs: 1, queueNumber }), { startWallMs: 1 }, queueNumber);
  });

  it('clashes with an overlapping one, but not with the next', () => {
    const own = span('10:30', '11:00');
    const others = [
      span('08:00', '12:00'),
      span('10:30'),
      span('10:45'),
      span('10:00', '10:30'),
      span('11:00'),
    ];
    assert.equal(
      others.map((one) => isClash(own, one)),
      [true, true, true, false, false],
    );
  });
});

cases(
  'a visit from 08:00 to 12:00 (bookable until, due from 11:59, due from 12:00, told as)',
  (isPeriod: boolean) => {
    const at = (hours: number, minutes = 0): number => Date.UTC(2027, 0, 2, hours, minutes);
    const visit = { startWallMs: at(8), endWallMs: at(12), isPeriod };
    const { day, time } = wordVisitTime(visit, 'UTC');
    const dues = [at(11, 59), at(12)].map((fromWallMs) => isDueBetween(visit, fromWallMs, at(13)));
    return [new Date(bookableUntil(visit)).toISOString().slice(11, 16), ...dues, `${day} ${time}`];
  },
  [
    ['lasts to its end as a session', true, ['11:30', true, false, '2027-01-02 08:00-12:00']],
    ['is over at its start otherwise', false, ['08:00', false, false, '2027-01-02 08:00']],
  ],
);
