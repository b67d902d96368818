import { findDailyHours } from '#cluster/base/written-time.js';
import { cases } from '#test/support/cases.js';

const HOURS = [
  ['8:00-12:00', '08:00-12:00'],
  ['08:00～12:00', '08:00-12:00'],
  ['08：00至12：00，14:00 – 24:00', '08:00-12:00 14:00-24:00'],
  ['上午8:00-12:00 下午2:00-5:30', '08:00-12:00 14:00-17:30'],
  ['上午8点半-下午5点', '08:30-17:00'],
  ['8:00am-5:00pm', '08:00-17:00'],
  ['00:00-02:00', '00:00-02:00'],
  ['全天', '00:00-24:00'],
  ['24小时', '00:00-24:00'],
  ['24 Hours', '00:00-24:00'],
  ['早8点-晚8点', '08:00-20:00'],
  ['早晨7点半到傍晚6点', '07:30-18:00'],
  [' ', ''],
  ...['12:00-08:00', '08:00', '08:00-25:00', 'closed', '2:00-5:30', '8点到5点', '8:00-12:00 除外'].map(
    (written) => [written, undefined] as const,
  ),
] as const;

cases<string>(
  "a day's opening hours",
  (written) =>
    findDailyHours(written)
      ?.map(({ from, to }) => `${from}-${to}`)
      .join(' '),
  HOURS.map(([written, read]) => [
    `"${written}" is ${read === undefined ? 'not read' : `"${read}"`}`,
    written,
    read,
  ]),
);
