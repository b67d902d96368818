import { DEFAULT_LIMITS } from '#appliance/business/patients/access/limit-settings.js';
import {
  decideFates,
  findBookingLimit,
  findPhoneLimit,
} from '#appliance/business/patients/access/model/booking-limits.js';
import { DAY_MS, HOUR_MS } from '#cluster/base/durations.js';
import type { Appointment, Slot } from '#cluster/contracts/patient.js';
import { cases } from '#test/support/cases.js';
import { assert, spec } from '#test/support/spec.js';

const NOW_MS = 1_800_000_000_000;
const RULES = { limits: DEFAULT_LIMITS, isMove: false, nowWallMs: NOW_MS, timeZone: 'Asia/Shanghai' };
const BOOKING = {
  id: 'b',
  patientRef: 'p',
  startWallMs: NOW_MS + DAY_MS,
  wallMs: NOW_MS - HOUR_MS,
  isCancelled: 0,
};

spec("a phone's bookings", (it) => {
  it('count as cancelled if the HIS no longer lists them, but not while that is uncertain', () => {
    const later = {
      ref: 'r',
      item: { id: 'A', status: 'booked', startWallMs: BOOKING.startWallMs + HOUR_MS },
    } as const;
    for (const [change, isComplete, items, fate] of [
      [{}, true, [], 'cancelled'],
      [{}, false, [], 'upcoming'],
      [{}, true, [later], 'upcoming'],
      [{ wallMs: NOW_MS }, true, [], 'upcoming'],
      [{ startWallMs: NOW_MS }, true, [], 'past'],
      [{ startWallMs: NOW_MS, isCancelled: 1 }, true, [], 'cancelled'],
    ] as const)
      assert.is(
        decideFates([{ ...BOOKING, ...change }], new Map([['p', { items, isComplete }]]), RULES)[0]?.fate,
        fate,
      );
  });

  it('stop counting after 30 or 90 days, and only cancellations prevent a move', () => {
    for (const [fate, days, isMove, limit] of [
      ['cancelled', 29, true, 'cancellationsPerPhone'],
      ['cancelled', 30, false, undefined],
      ['noShow', 89, false, 'noShowsPerPhone'],
      ['noShow', 90, false, undefined],
      ['upcoming', 0, true, undefined],
      ['past', 1, false, undefined],
    ] as const) {
      const wallMs = NOW_MS - days * DAY_MS;
      const bookings = Array.from({ length: 8 }, () => ({ ...BOOKING, fate, wallMs, startWallMs: wallMs }));
      assert.is(findPhoneLimit('p', bookings, { ...RULES, isMove }), limit, `${fate} ${days}`);
    }
  });
});

const SLOT = { id: 's', startWallMs: NOW_MS + DAY_MS, department: { code: 'eye', name: '' } };
const repeat = <T>(length: number, one: T): T[] => Array.from({ length }, () => one);
const ELSEWHERE = { department: { code: 'ent', name: '' } };

cases(
  "a patient's booking",
  ({ open, isMove = false, slot = SLOT }: { open: readonly object[]; isMove?: boolean; slot?: Slot }) =>
    findBookingLimit(
      slot,
      open.map((one) => ({ ...SLOT, ...one })),
      { ...RULES, isMove },
    ),
  [
    [
      'is refused on the same day in the same department',
      { open: [{ startWallMs: SLOT.startWallMs - HOUR_MS }] },
      'duplicate',
    ],
    ['is refused there also as a move', { open: [{}], isMove: true }, 'duplicate'],
    ['is allowed on another day', { open: [{ startWallMs: SLOT.startWallMs + DAY_MS }] }, undefined],
    [
      'is allowed if no department is known',
      { open: [{ department: undefined }], slot: { id: 's', startWallMs: SLOT.startWallMs } },
      undefined,
    ],
    ['is allowed as the fifth', { open: repeat(4, ELSEWHERE) }, undefined],
    ['is refused as the sixth', { open: repeat(5, ELSEWHERE) }, 'tooMany'],
    ['is allowed then as a move', { open: repeat(5, ELSEWHERE), isMove: true }, undefined],
    [
      'does not count past appointments',
      { open: repeat(5, { ...ELSEWHERE, startWallMs: NOW_MS }) },
      undefined,
    ],
  ],
);

type Judged = Parameters<typeof findPhoneLimit>[1][number];

const ofPatients = (length: number, wallMs = NOW_MS): Partial<Judged>[] =>
  Array.from({ length }, (_, index) => ({ patientRef: `other${index}`, wallMs }));

cases(
  "a phone's next booking",
  (earlier: readonly Partial<Judged>[]) =>
    findPhoneLimit(
      'p',
      earlier.map((one) => ({ ...BOOKING, fate: 'past', ...one })),
      RULES,
    ),
  [
    ['is allowed after seven cancellations', repeat(7, { fate: 'cancelled' }), undefined],
    ['is refused after eight', repeat(8, { fate: 'cancelled' }), 'cancellationsPerPhone'],
    ['is allowed with seven upcoming', repeat(7, { fate: 'upcoming' }), undefined],
    ['is refused with eight, however old', repeat(8, { fate: 'upcoming', wallMs: 0 }), 'upcomingPerPhone'],
    ['is allowed for a sixth patient', ofPatients(5), undefined],
    ['is refused for a seventh', ofPatients(6), 'patientsPerPhone'],
    ['is allowed for one of the six', [...ofPatients(5), {}], undefined],
    ['is allowed for a seventh after 30 days', ofPatients(6, NOW_MS - 30 * DAY_MS), undefined],
    ['is allowed after two no-shows', repeat(2, { fate: 'noShow' }), undefined],
    ['is refused after three', repeat(3, { fate: 'noShow' }), 'noShowsPerPhone'],
  ],
);

const OTHER_HOUR = { startWallMs: BOOKING.startWallMs + HOUR_MS };

cases(
  'the fate of a booking',
  ({ listed, booking }: { listed?: readonly Partial<Appointment>[]; booking?: Partial<typeof BOOKING> }) => {
    const made = { ...BOOKING, ...booking };
    const items = (listed ?? []).map((one) => ({
      ref: 'r',
      item: { id: 'A', status: 'booked', startWallMs: made.startWallMs, ...one } as const,
    }));
    return decideFates([made], new Map(listed && [['p', { items, isComplete: true }]]), RULES)[0]?.fate;
  },
  [
    ['is upcoming for an unknown patient', {}, 'upcoming'],
    ['is a no-show if the HIS says so', { listed: [{ status: 'noShow' }] }, 'noShow'],
    ['is cancelled if the HIS says so', { listed: [{ status: 'cancelled' }, OTHER_HOUR] }, 'cancelled'],
    ['is upcoming if it was booked again', { listed: [{ status: 'cancelled' }, {}] }, 'upcoming'],
    [
      "is not another hour's cancellation",
      { listed: [{ ...OTHER_HOUR, status: 'cancelled' }], booking: { wallMs: NOW_MS } },
      'upcoming',
    ],
    [
      "is not another day's appointment",
      { listed: [{ startWallMs: BOOKING.startWallMs + DAY_MS }] },
      'cancelled',
    ],
    [
      'is past after its session',
      { listed: [{ isPeriod: true, endWallMs: NOW_MS }], booking: { startWallMs: NOW_MS - 1 } },
      'past',
    ],
    [
      'is upcoming during its session',
      { listed: [{ isPeriod: true, endWallMs: NOW_MS + 1 }], booking: { startWallMs: NOW_MS - 1 } },
      'upcoming',
    ],
    [
      'is upcoming for two minutes before the HIS lists it',
      { listed: [], booking: { wallMs: NOW_MS - 120_000 } },
      'upcoming',
    ],
    [
      'is cancelled if it is missing for longer',
      { listed: [], booking: { wallMs: NOW_MS - 120_001 } },
      'cancelled',
    ],
  ],
);
