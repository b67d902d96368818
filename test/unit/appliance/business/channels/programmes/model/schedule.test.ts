import { contactHoursAt, windowsOf } from '#appliance/business/channels/programmes/model/schedule.js';
import { cases } from '#test/support/cases.js';

const ZONE = 'Asia/Shanghai';
const at = (time: string): number => Date.parse(`2027-03-${time}+08:00`);
const textOf = (wallMs: number): string => new Date(wallMs + 8 * 3_600_000).toISOString().slice(8, 13);

cases<string>(
  'the contact hours from 9 to 20',
  (time) => Object.values(contactHoursAt({ fromHour: 9, toHour: 20 }, at(time), ZONE)).map(textOf),
  [
    ['after midnight', '02T00:00', ['02T09', '02T20']],
    ['in their last minute', '02T19:59', ['02T09', '02T20']],
    ['at their end', '02T20:00', ['03T09', '03T20']],
  ],
);

cases<{ readonly days: number[]; readonly everyDays?: number; readonly now?: string }>(
  'the periods of questionnaires that are valid for three days from 1 March',
  ({ now = '01T12:00', ...plan }) =>
    windowsOf({ ...plan, validDays: 3 }, '2027-03-01', at(now), ZONE).map(
      ({ day, opensWallMs, expiresWallMs }) =>
        `${String(day)} ${textOf(opensWallMs)} ${textOf(expiresWallMs)}`,
    ),
  [
    ['on given days', { days: [7, 1] }, ['1 02T00 05T00', '7 08T00 11T00']],
    ['which follow each other closely', { days: [0, 2] }, ['0 01T00 03T00', '2 03T00 06T00']],
    ['weekly, before the first', { days: [2], everyDays: 7 }, ['2 03T00 06T00']],
    [
      'weekly, at the first',
      { days: [2], everyDays: 7, now: '03T00:00' },
      ['2 03T00 06T00', '9 10T00 13T00'],
    ],
    [
      'weekly, before the third',
      { days: [2], everyDays: 7, now: '16T23:59' },
      ['9 10T00 13T00', '16 17T00 20T00'],
    ],
  ],
);
