import { anchorTime, settleTime } from '#appliance/business/patients/patient-index/stored-time.js';
import type { Appointment } from '#cluster/contracts/patient.js';
import type { Assignment } from '#cluster/rules/appointments/model/visit-time.js';
import { cases } from '#test/support/cases.js';

const SESSION = { startWallMs: 800, endWallMs: 1200, isPeriod: true };
const OWN = { startWallMs: 930, queueNumber: 'A018' };
const PRICED = { doctor: 'Li', doctorGrade: '主任医师', feeYuan: 50 };
const ASSIGNED = { assignment: { session: SESSION, time: OWN } };

cases(
  'the time that a patient is told after several messages',
  (messages: readonly (Partial<Appointment> & { assignment?: Assignment })[]) =>
    settleTime(
      Object.assign(
        {},
        ...messages.map(({ assignment, ...stated }) => ({ ...stated, ...anchorTime(stated, assignment) })),
      ) as object,
    ),
  [
    [
      'keeps what a later one leaves out',
      [{ ...SESSION, queueNumber: '3' }, { startWallMs: 800 }],
      { ...SESSION, queueNumber: '3' },
    ],
    [
      'loses the period and the number with a move',
      [{ ...SESSION, queueNumber: '3' }, { startWallMs: 900 }],
      { startWallMs: 900 },
    ],
    [
      'keeps a duration that is no period',
      [{ startWallMs: 800, endWallMs: 820 }, { startWallMs: 810 }],
      { startWallMs: 810, endWallMs: 820 },
    ],
    [
      'is none without a start',
      [{ status: 'cancelled', endWallMs: 1, queueNumber: '3' }],
      { status: 'cancelled' },
    ],
    ['keeps the fee with the doctor', [PRICED, { doctor: 'Li' }], PRICED],
    ['loses the grade and the fee with another doctor', [PRICED, { doctor: 'Wu' }], { doctor: 'Wu' }],
    ['loses a fee without a grade too', [{ doctor: 'Li', feeYuan: 0 }, { doctor: 'Wu' }], { doctor: 'Wu' }],
    ['is the assigned one while the HIS repeats the session', [ASSIGNED, SESSION], OWN],
    ['is the assigned one with the same number', [ASSIGNED, { ...SESSION, queueNumber: '18号' }], OWN],
    ['is the assigned one with a placeholder number', [ASSIGNED, { ...SESSION, queueNumber: '0' }], OWN],
    [
      'is the assigned one within a narrower period',
      [ASSIGNED, { ...SESSION, startWallMs: 930, endWallMs: 931 }],
      OWN,
    ],
    [
      'is the assigned one outside the session',
      [{ assignment: { session: SESSION, time: { startWallMs: 1300 } } }, { ...SESSION, queueNumber: '3' }],
      { startWallMs: 1300, queueNumber: '3' },
    ],
    [
      "is the HIS's with another number",
      [ASSIGNED, { ...SESSION, queueNumber: '19' }],
      { ...SESSION, queueNumber: '19' },
    ],
    ["is the HIS's if that is exact", [ASSIGNED, { startWallMs: 800 }], { startWallMs: 800 }],
    [
      "is the HIS's in a later period",
      [ASSIGNED, { ...SESSION, startWallMs: 931 }],
      { ...SESSION, startWallMs: 931 },
    ],
    [
      "is the HIS's in an earlier period",
      [ASSIGNED, { ...SESSION, endWallMs: 930 }],
      { ...SESSION, endWallMs: 930 },
    ],
  ],
);
