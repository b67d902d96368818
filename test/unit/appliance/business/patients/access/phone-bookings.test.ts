import { Deadline } from '#appliance/business/base/deadline.js';
import { PhoneBookings } from '#appliance/business/patients/access/phone-bookings.js';
import { DAY_MS, HOUR_MS } from '#cluster/base/durations.js';
import type { Row } from '#cluster/store/store-port.js';
import { openTableContext } from '#test/support/business/table-context.js';
import { cases } from '#test/support/cases.js';
import type { TestContext } from '#test/support/spec.js';
import { putRows, readLines } from '#test/support/store/test-tables.js';

const NOW_MS = 1_700_000_000_000;
const SLOT = { id: 's', startWallMs: NOW_MS + DAY_MS, department: { code: 'eye', name: '' } };

interface Given {
  readonly earlier?: readonly Row[];
  /** The appointments of patient `p`. */
  readonly listed?: readonly object[];
  readonly his?: 'stale' | 'cannotList';
  readonly appointmentRef?: string;
  readonly result?: object;
  readonly times?: number;
}

const earlierOf = (length: number, row: Row = {}): Row[] =>
  Array.from({ length }, (_, index) => ({
    id: `earlier${index}`,
    phone_key: 'phone',
    patient_ref: 'unknown',
    start_wall_ms: NOW_MS + 9 * DAY_MS,
    wall_ms: NOW_MS - HOUR_MS,
    ...row,
  }));

async function book(
  { earlier = [], listed = [], his, appointmentRef, result, times = 1 }: Given,
  t: TestContext,
) {
  const context = {
    ...(await openTableContext(t, ['phone_bookings', 'config_versions', 'audit_inbox'])),
    timeZone: 'UTC',
  };
  const { port } = context.store;
  if (earlier.length > 0) await putRows(port, 'phone_bookings', ...earlier);
  const items = listed.map((one) => ({ ref: 'old', item: { ...SLOT, status: 'booked', ...one } }));
  const bookings = new PhoneBookings(context, {
    keys: { hash: (...parts: string[]) => parts.join() },
    identity: { getPhoneKey: async () => 'phone' },
    directory: {
      latest: { find: async (ref: string) => (ref === 'unknown' ? undefined : {}) },
      listItems: async () => ({ items, isStale: his === 'stale' }),
    },
    links: { findFor: () => ({ adapter: his === 'cannotList' ? {} : { listAppointments: () => [] } }) },
  } as never);
  const request = {
    callId: 'c',
    requestKey: 'k',
    appointmentRef,
    deadline: new Deadline(context.clock, 3000),
  };
  let outcome;
  for (let count = 0; count < times; count += 1)
    ({ outcome } = await bookings.count({ ref: 'p' } as never, SLOT, request, async (limit) => ({
      outcome: limit ?? 'done',
      ...result,
    })));
  return { outcome, read: (sql: string) => readLines(port, sql) };
}

const OWN = { patient_ref: 'p' };

cases(
  'a booking by self-service',
  async (given: Given, t) => {
    const { outcome, read } = await book(given, t);
    const audited = (await read('SELECT * FROM audit_inbox')).map(
      (line) => /phoneBookingLimited.*refused.*"(\w+PerPhone)"/.exec(line)?.[1],
    );
    return [outcome, ...audited].join(' ');
  },
  [
    ["is the phone's eighth, also if it is repeated", { earlier: earlierOf(7), times: 2 }, 'done'],
    [
      'is refused as its ninth, whichever patients they are for',
      { earlier: earlierOf(8) },
      'tooMany upcomingPerPhone',
    ],
    ["does not count another phone's", { earlier: earlierOf(8, { phone_key: 'other' }) }, 'done'],
    ['may move an appointment then', { earlier: earlierOf(8), appointmentRef: 'old' }, 'done'],
    [
      'is refused after eight that the HIS no longer lists',
      { earlier: earlierOf(8, OWN) },
      'tooMany cancellationsPerPhone',
    ],
    [
      "counts the cancellations of the phone's other patients",
      { earlier: earlierOf(8, { patient_ref: 'q' }) },
      'tooMany cancellationsPerPhone',
    ],
    [
      'takes none for cancelled while the HIS is down',
      { earlier: earlierOf(8, OWN), his: 'stale' },
      'tooMany upcomingPerPhone',
    ],
    [
      'takes none for cancelled if the HIS has no list',
      { earlier: earlierOf(8, OWN), his: 'cannotList' },
      'tooMany upcomingPerPhone',
    ],
    ["is refused beside the patient's appointment", { listed: [{}] }, 'duplicate'],
    ['may replace that appointment', { listed: [{}], appointmentRef: 'old' }, 'done'],
    ['may follow its cancellation', { listed: [{ status: 'cancelled' }] }, 'done'],
  ],
);

cases(
  'the bookings that count towards a phone (days ahead, cancelled)',
  async (given: Given, t) =>
    (await book(given, t)).read(
      `SELECT (start_wall_ms - ${NOW_MS}) / ${DAY_MS}, is_cancelled FROM phone_bookings`,
    ),
  [
    ['include one that was made', {}, ['1 0']],
    ['include one whose outcome is unknown', { result: { outcome: 'unknown' } }, ['1 0']],
    ['lack one that was refused', { earlier: earlierOf(1), result: { outcome: 'taken' } }, ['9 0']],
    [
      'have the time that the HIS has assigned',
      { earlier: earlierOf(1), result: { assigned: { startWallMs: NOW_MS + 2 * DAY_MS } } },
      ['2 0', '9 0'],
    ],
    ['remember a cancellation', { earlier: earlierOf(1, OWN) }, ['1 0', '9 1']],
  ],
);
