import { settleStatus } from '#appliance/business/patients/patient-index/stored-status.js';
import { cases } from '#test/support/cases.js';

const doubt = { reason: 'missing', sinceWallMs: 5 } as const;

cases('a stored appointment', settleStatus, [
  ['is booked if no status was stated', {}, { status: 'booked' }],
  [
    'has its doubt while it is unconfirmed',
    { status: 'unconfirmed', doubt },
    { status: 'unconfirmed', doubt },
  ],
  ['loses its doubt with the next status', { status: 'cancelled', doubt }, { status: 'cancelled' }],
  [
    'says that its cancellation is a deletion',
    { status: 'deleted' },
    { status: 'cancelled', isDeleted: true },
  ],
  [
    'names no other patient',
    { status: 'booked', movedTo: 'Q', formerPatientIds: ['P'] },
    { status: 'booked' },
  ],
]);
