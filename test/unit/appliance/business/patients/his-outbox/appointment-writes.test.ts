import {
  bookingTarget,
  changeTarget,
  findAssigned,
  findCancelled,
  findEffect,
  isSameChange,
  listOpenIds,
  valuesOfEffect,
} from '#appliance/business/patients/his-outbox/appointment-writes.js';
import type { AppointmentWrite } from '#appliance/business/patients/his-outbox/outbox-store.js';
import { DAY_MS } from '#cluster/base/durations.js';
import type { Appointment } from '#cluster/contracts/patient.js';
import { cases } from '#test/support/cases.js';

const SLOT = { id: 's', startWallMs: 900, department: { code: 'eye', name: '' }, doctor: 'Li' };
const [OLD, SESSION] = [
  { ...SLOT, id: 'old' },
  { isPeriod: true, endWallMs: 1200 },
];
const [ENT, NOWHERE] = [{ department: { code: 'ent', name: '' } }, { department: undefined }];
const writeOf = (changes: object = {}) => ({ kind: 'book', slot: SLOT, ...changes }) as AppointmentWrite;
const listedOf = (changes: object) => ({ ...SLOT, id: 'new', status: 'booked', ...changes }) as Appointment;
const [CANCEL, CONFIRM] = [
  { kind: 'cancel', appointment: OLD },
  { kind: 'confirm', appointment: OLD },
];
const KNOWN = { knownIds: ['old'] };

cases(
  'the appointment that shows that a write took effect',
  ([write, ...listed]: readonly object[]) => findEffect(writeOf(write), listed.map(listedOf), 'UTC')?.id,
  [
    ['is the cancelled one', [CANCEL, { id: 'old', status: 'cancelled' }], 'old'],
    ['is none while that is booked', [CANCEL, { id: 'old' }, { status: 'cancelled' }], undefined],
    ['is the confirmed one', [CONFIRM, { id: 'old', status: 'confirmed' }], 'old'],
    ['is no cancelled one for a confirmation', [CONFIRM, { id: 'old', status: 'cancelled' }], undefined],
    ['is a new one in the slot', [{}, { doctor: 'Wu' }], 'new'],
    ["is the doctor's, of two", [{}, { id: 'other', doctor: 'Wu' }, {}], 'new'],
    ['is no cancelled one', [{}, { status: 'cancelled' }], undefined],
    ['is not the one that a move replaces', [{ replaces: OLD }, { id: 'old' }], undefined],
    ['is none that the patient had before', [KNOWN, { id: 'old' }], undefined],
    ['is none in another department', [KNOWN, ENT], undefined],
    ['is none at another time', [{}, { startWallMs: 901 }], undefined],
    ['is one within the session', [{ slot: { ...SLOT, ...SESSION } }, { startWallMs: 1199 }], 'new'],
    ['is a session around the slot', [{}, { ...SESSION, startWallMs: 800 }], 'new'],
    ['is one at that time without a department', [{}, { ...NOWHERE, doctor: 'Wu' }], 'new'],
    [
      'is a session without a department or a doctor',
      [{}, { ...NOWHERE, ...SESSION, doctor: undefined }],
      'new',
    ],
    [
      "is not another doctor's session without a department",
      [{}, { ...NOWHERE, ...SESSION, doctor: 'Wu' }],
      undefined,
    ],
    [
      "is not a namesake's",
      [{ slot: { ...SLOT, ...SESSION, ...NOWHERE, doctorId: '1' } }, { doctorId: '2' }],
      undefined,
    ],
    ['is an extra place with the doctor on that day', [KNOWN, { ...NOWHERE, startWallMs: 5000 }], 'new'],
    ['is no extra place with another doctor', [KNOWN, { startWallMs: 5000, doctor: 'Wu' }], undefined],
    ['is no extra place without a doctor', [KNOWN, { startWallMs: 5000, doctor: undefined }], undefined],
    ['is no extra place on another day', [KNOWN, { startWallMs: DAY_MS }], undefined],
  ],
);

cases(
  'a prevented write shares the outcome of another',
  ([held, prevented]: readonly object[]) => isSameChange(writeOf(held), writeOf(prevented)),
  [
    ['for the same slot', [{}, {}], true],
    ['for the same move', [{ replaces: OLD }, { replaces: OLD }], true],
    ['for the same cancellation', [CANCEL, CANCEL], true],
    ['not for another slot', [{}, { slot: { ...SLOT, id: 't' } }], false],
    [
      'not for a slot ID that is reused on another day',
      [{}, { slot: { ...SLOT, startWallMs: DAY_MS } }],
      false,
    ],
    ['not for a move and a booking', [{ replaces: OLD }, {}], false],
    ['not for a booking and a cancellation', [{}, CANCEL], false],
    ['not for a cancellation and a booking', [CANCEL, {}], false],
  ],
);

cases('the appointment that a write cancels', (write: object) => findCancelled(writeOf(write))?.id, [
  ['is that of a cancellation', CANCEL, 'old'],
  ['is the old one of a move', { replaces: OLD }, 'old'],
  ['is none for a booking', {}, undefined],
  ['is none for a confirmation', CONFIRM, undefined],
]);

cases(
  "the HIS's answer is told in place of the slot",
  ([write, listed]: readonly object[]) =>
    findAssigned(valuesOfEffect(writeOf(write), listed && listedOf(listed))) !== undefined,
  [
    ['not if it repeats the slot', [{}, {}], false],
    ['not if it leaves out the doctor', [{}, { doctor: undefined }], false],
    ['not without an answer', [{}], false],
    ['not for a cancellation', [CANCEL, { startWallMs: 1 }], false],
    ...[
      { startWallMs: 930 },
      { queueNumber: '3' },
      { doctor: 'Wu' },
      { location: 'west' },
      { feeYuan: 5 },
    ].map((listed) => [`with another ${Object.keys(listed).join()}`, [{}, listed], true] as const),
  ],
);

const keys = { hash: (...parts: string[]) => parts.join(' ') } as never;

cases('what a write is compared with', (compare: () => unknown) => compare(), [
  ["is each of the patient's bookings", () => bookingTarget(keys, 'p'), 'target book p'],
  [
    'is the same change of the same appointment',
    () => changeTarget(keys, 'cancel', 'p', OLD),
    'target cancel p old',
  ],
  [
    'is the open appointments',
    () => listOpenIds([{}, { id: 'old', status: 'cancelled' }].map((one) => ({ item: listedOf(one) }))),
    ['new'],
  ],
]);
