import {
  decideOpening,
  findWeeklyHours,
} from '#appliance/business/telephony/phone-book/model/opening-hours.js';
import type { CalendarEntry } from '#cluster/base/hospital-calendar.js';
import { cases } from '#test/support/cases.js';

cases(
  'opening hours as they are written',
  (written: string) =>
    findWeeklyHours(written)?.map(({ days, from, to }) => `${days.join('')} ${from}-${to}`),
  [
    [
      'with a lunch break and a Saturday',
      '周一至周五 8:00-12:00 14:00-17:30；周六 8:00-12:00',
      ['12345 08:00-12:00', '12345 14:00-17:30', '6 08:00-12:00'],
    ],
    ['in full-width characters', '星期一～星期五　８：００—１７：００', ['12345 08:00-17:00']],
    ['on single days', '周一、周三、周天 08:00-12:00', ['137 08:00-12:00']],
    ['by kinds of day', '工作日08:00到17:00,周末全天', ['12345 08:00-17:00', '67 00:00-24:00']],
    [
      'by halves of the day',
      '周一至周五：上午8:00-12:00 下午6:00-9:00',
      ['12345 08:00-12:00', '12345 18:00-21:00'],
    ],
    ['around the clock', '24小时', ['1234567 00:00-24:00']],
    ['at night', '每天 00:00-08:00 17:00-24:00', ['1234567 00:00-08:00', '1234567 17:00-24:00']],
    ['in English', 'Monday to Fri 8:00 - 17:00; Sat 24h', ['12345 08:00-17:00', '6 00:00-24:00']],
    ...[
      '',
      '8:00-17:00',
      '周一至周五',
      '周一 8:00-12:00 周二',
      '周一至周五 8:00-5:00',
      '周一至周五 8:00-12:00 2:00-5:30',
      '周五至周一 8:00-12:00',
      '周一 8:00-24:30',
      '周一 8:00-8:00',
      '周一至周五 8:00-17:00（周三下午除外）',
    ].map((written) => [`not "${written}"`, written, undefined] as const),
  ],
);

const at = (local: string): number => Date.parse(`2027-01-${local}+08:00`);
const holiday = (last: string): CalendarEntry[] => [{ kind: 'holiday', first: '2027-01-04', last }];

cases(
  'whether an office is open',
  (given: { hours?: string; now?: string; calendar?: CalendarEntry[] }) => {
    const { hours = '周一至周五 8:00-12:00 14:00-17:30', now = '04T09:00', calendar = [] } = given;
    return decideOpening(hours, { wallMs: at(now), timeZone: 'Asia/Shanghai', calendar });
  },
  [
    ['on a Monday morning', {}, { state: 'open' }],
    ['without hours', { hours: '' }, { state: 'unknown' }],
    ['at lunch', { now: '04T12:00' }, { state: 'closed', opensWallMs: at('04T14:00') }],
    ['on a Saturday', { now: '09T09:00' }, { state: 'closed', opensWallMs: at('11T08:00') }],
    ['on a holiday', { calendar: holiday('2027-01-05') }, { state: 'closed', opensWallMs: at('06T08:00') }],
    ['on a holiday, for a ward', { hours: '24小时', calendar: holiday('2027-01-05') }, { state: 'open' }],
    ['during a long closure', { calendar: holiday('2027-02-28') }, { state: 'closed' }],
    [
      'on a make-up working day',
      { now: '09T09:00', calendar: [{ kind: 'workday', first: '2027-01-09', last: '2027-01-09' }] },
      { state: 'open' },
    ],
  ],
);
