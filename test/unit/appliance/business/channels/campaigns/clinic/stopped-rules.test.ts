import { findStops } from '#appliance/business/channels/campaigns/clinic/stopped-rules.js';
import { HOUR_MS, MINUTE_MS } from '#cluster/base/durations.js';
import { cases } from '#test/support/cases.js';

const DAY_MS = Date.UTC(2027, 0, 8);
const BOOKED = { status: 'booked' };

/** Ordinarily, a booking is Dr Li's at 09:00, and was cancelled at minute 0. */
interface Booking {
  readonly hour?: number;
  readonly minute?: number;
  readonly status?: string;
  readonly doctor?: string;
  readonly doctorId?: string;
  readonly department?: object;
}

const times = (length: number, one: Booking = {}): Booking[] => Array.from({ length }, () => one);

function find(bookings: readonly Booking[], nowHour = 0): string {
  const appointments = bookings.map(({ hour = 9, minute = 0, ...more }) => ({
    startWallMs: DAY_MS + hour * HOUR_MS,
    changedWallMs: minute * MINUTE_MS,
    status: 'cancelled',
    doctor: 'Li',
    department: { code: 'C', name: 'Heart' },
    ...more,
  }));
  return findStops(appointments as never, 'UTC', DAY_MS + nowHour * HOUR_MS)
    .map(({ session, departmentName, sinceWallMs, endsWallMs }) =>
      [
        ...Object.values({ ...session }),
        departmentName,
        sinceWallMs / MINUTE_MS,
        (endsWallMs - DAY_MS) / HOUR_MS,
      ]
        .filter((word) => word !== '')
        .join(' '),
    )
    .join();
}

const MORNING = '2027-01-08 morning C Li Heart 0 12';

cases('a session seems stopped', (bookings: readonly Booking[]) => find(bookings), [
  ['if both of its bookings are cancelled together', times(2), MORNING],
  ['not for one booking', times(1), ''],
  ['if they are cancelled one at a time', [{ minute: 10 }, {}, { minute: 5 }, BOOKED, BOOKED], MORNING],
  ['not if longer lies between them', [{}, { minute: 5.1 }], ''],
  [
    'since the latest run',
    [...times(2), ...times(2, { minute: 60 }), { minute: 90 }],
    '2027-01-08 morning C Li Heart 60 12',
  ],
  ['not if as many are still booked', [...times(9), ...times(9, BOOKED)], ''],
  ['if ten are cancelled, however many are booked', [...times(10), ...times(30, BOOKED)], MORNING],
  ['although some patients have been seen', [...times(2), ...times(5, { status: 'fulfilled' })], MORNING],
  ['not for rows that are only missing', times(30, { status: 'unconfirmed' }), ''],
  ['although the afternoon is booked', [...times(2), ...times(5, { ...BOOKED, hour: 14 })], MORNING],
  ['in the afternoon', times(2, { hour: 12 }), '2027-01-08 afternoon C Li Heart 0 24'],
  ['for the whole day', [...times(2), ...times(2, { hour: 14 })], '2027-01-08 wholeDay C Li Heart 0 24'],
  ['not for two days', [{}, { hour: 33 }], ''],
  ['not for two doctors', [{}, { doctor: 'Wang' }], ''],
  ['not for two doctors of one name', [{ doctorId: 'D1' }, { doctorId: 'D2' }], ''],
  [
    'for one ID with two spellings',
    [{ doctorId: 'D1' }, { doctorId: 'D1', doctor: 'LI' }],
    '2027-01-08 morning C Li D1 Heart 0 12',
  ],
  ['not for two clinics', [{}, { department: { code: 'E' } }], ''],
]);

cases('a stopped morning', (nowHour: number) => find(times(2), nowHour), [
  ['is a question while it lasts', 11.9, MORNING],
  ['is none afterwards', 12, ''],
]);
