import {
  changesCard,
  findRisk,
  isListInDoubt,
  isMassChange,
  isPageSize,
  type StoredItem,
} from '#appliance/business/patients/connectors/polling/rules.js';
import { HOUR_MS } from '#cluster/base/durations.js';
import { cases } from '#test/support/cases.js';

const STORED = {
  id: 'A',
  status: 'booked',
  startWallMs: 12 * HOUR_MS,
  department: { code: 'eye', name: '' },
  doctor: 'Li',
  location: 'east',
} as const;

cases(
  'a polled appointment takes back what a patient relies on',
  ([stated, stored]: readonly [object, Partial<StoredItem>?]) =>
    findRisk(
      { kind: 'appointment', appointment: { ...STORED, ...stated } } as never,
      { ...STORED, ...stored },
      0,
    ),
  [
    ['not if it is unchanged', [{}], undefined],
    ['with a cancellation', [{ status: 'cancelled' }, { status: 'confirmed' }], 'cancelled'],
    ['not once it has begun', [{ status: 'cancelled' }, { startWallMs: 0 }], undefined],
    ['not if it was cancelled before', [{ status: 'cancelled' }, { status: 'cancelled' }], undefined],
    [
      'not with a check-in on the day',
      [{ status: 'fulfilled' }, { startWallMs: 12 * HOUR_MS - 1 }],
      undefined,
    ],
    ['with a check-in 12 hours early', [{ status: 'fulfilled' }], 'cancelled'],
    ['with another time', [{ startWallMs: HOUR_MS }], 'changed'],
    ['not with a session around its time', [{ startWallMs: HOUR_MS, endWallMs: 13 * HOUR_MS }], undefined],
    ['with another department', [{ department: { code: 'ent' } }], 'changed'],
    ['with another doctor', [{ doctor: 'Wu' }], 'changed'],
    ['with another place', [{ location: 'west' }], 'changed'],
    ['not with a first place', [{}, { location: '' }], undefined],
  ],
);

cases(
  'a polled discharge takes back what a follow-up relies on',
  (stated: object) =>
    findRisk(
      { kind: 'encounter', encounter: { status: 'ended', endWallMs: 5, ...stated } } as never,
      { id: 'E', status: 'ended', endWallMs: 5 },
      0,
    ),
  [
    ['not if it is unchanged', {}, undefined],
    ['if it is revoked', { status: 'reopened' }, 'cancelled'],
    ['with another time', { endWallMs: 6 }, 'changed'],
  ],
);

const CARD = { id: 'P', name: '王芳', birthDate: '1980-05-17', idNumber: '1', phones: ['138'] };

cases(
  'a polled patient changes the card',
  (stated: object) => changesCard({ ...CARD, ...stated }, CARD, (one, all) => all.includes(one)),
  [
    ['not with a further number', { phones: ['139', '138'], isDeceased: false }, false],
    ['not by leaving fields out', { phones: undefined, name: undefined }, false],
    ...Object.entries({
      phones: ['139'],
      name: '李娜',
      birthDate: '1980-05-18',
      idNumber: '2',
      isDeceased: true,
    }).map(([field, value]) => [`with another ${field}`, { [field]: value }, true] as const),
  ],
);

cases('changes wait for a person', (given: Parameters<typeof isMassChange>) => isMassChange(...given), [
  ['not up to 100', ['pollAppointments', 100, 1000], false],
  ['above 100', ['pollPatients', 101, 1000], true],
  ['from 20, if they are more than half', ['pollAppointments', 20, 39], true],
  ['not if they are half', ['pollAppointments', 20, 40], false],
  ['not below 20', ['pollAppointments', 19, 19], false],
  ['not for a share of the patients', ['pollPatients', 20, 20], false],
]);

cases(
  "a day's list is in doubt",
  ([listed, known, missing, total]: readonly [number, number, number, number]) =>
    isListInDoubt({ listed, known, missing }, total),
  [
    ['if it is empty', [0, 1, 1, 1], true],
    ['not for one missing record', [1, 2, 1, 1], false],
    ['not for a fifth', [8, 10, 2, 20], false],
    ['for more than a fifth', [7, 9, 2, 2], true],
    ['if more than 20 are missing on all days', [99, 100, 1, 21], true],
  ],
);

cases('a list may have been cut', (counts: readonly number[]) => counts.filter(isPageSize), [
  ['at a round number', [9, 10, 25, 40, 50, 60, 100, 101], [10, 40, 50, 100]],
]);
