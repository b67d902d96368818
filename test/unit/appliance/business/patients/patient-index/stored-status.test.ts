import {
  compareOwnList,
  decideStatus,
  settleStatus,
  unconfirmed,
  type StoredStatus,
} from '#appliance/business/patients/patient-index/stored-status.js';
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

const TIMED = { startWallMs: 1 };
const GARBLED = {
  status: 'unconfirmed',
  doubt: { reason: 'unreadable', sinceWallMs: 5 },
  statusBeforeDoubt: 'confirmed',
} as const;
const since = (
  reason: 'missing' | 'unreadable',
  sinceWallMs: number,
  statusBeforeDoubt?: StoredStatus['status'],
) => ({
  doubt: { reason, sinceWallMs },
  ...(statusBeforeDoubt && { statusBeforeDoubt }),
});

cases(
  'an event about an appointment',
  ([stated, stored]: readonly [Parameters<typeof decideStatus>[0], StoredStatus?]) =>
    decideStatus(stated, stored, 9),
  [
    ['adds nothing to a stated status', [{ status: 'cancelled', ...TIMED }, GARBLED], {}],
    ['dates a doubt', [unconfirmed('missing'), {}], since('missing', 9, 'unconfirmed')],
    ['keeps a given date', [{ status: 'unconfirmed', doubt }, {}], since('missing', 5, 'unconfirmed')],
    [
      'keeps the date of an earlier doubt',
      [unconfirmed('missing'), GARBLED],
      since('missing', 5, 'unconfirmed'),
    ],
    [
      'not that of one that has ended',
      [unconfirmed('missing'), { status: 'booked', doubt }],
      since('missing', 9, 'unconfirmed'),
    ],
    ['reopens nothing without a time', [unconfirmed('missing'), { status: 'cancelled' }], undefined],
    ['adds nothing without a time', [unconfirmed('unreadable')], undefined],
    [
      'adds a doubt with a time',
      [{ ...unconfirmed('unreadable'), ...TIMED }],
      since('unreadable', 9, 'unconfirmed'),
    ],
    [
      'notes the status before an unreadable message',
      [unconfirmed('unreadable'), { status: 'confirmed' }],
      since('unreadable', 9, 'confirmed'),
    ],
    ['which is booked if none was stated', [unconfirmed('unreadable'), {}], since('unreadable', 9, 'booked')],
    ['and keeps it through a second one', [unconfirmed('unreadable'), GARBLED], since('unreadable', 5)],
    ['returns to it with a readable time', [TIMED, GARBLED], { status: 'confirmed' }],
    ['not without a time', [{}, GARBLED], {}],
    ['not from another doubt', [TIMED, { ...GARBLED, doubt }], {}],
  ],
);

const [A, B] = [
  { id: 'A', status: 'booked' },
  { id: 'B', status: 'booked' },
] as const;

cases(
  "a patient's own list",
  ([listed, stored = A, list]: readonly [
    readonly { id: string }[],
    Parameters<typeof compareOwnList>[1][number]?,
    object?,
  ]) =>
    [...compareOwnList(listed, [stored], { isPartial: false, cancelsByDeleting: false, ...list })]
      .map(([id, one]) => `${id} ${one.doubt?.reason ?? one.status!}`)
      .join(),
  [
    ['raises no doubt about what it has', [[A, B]], ''],
    ['nor about a repeated row', [[A, { ...A }]], ''],
    ['but about two versions', [[A, { ...A, status: 'cancelled' } as never]], 'A doubled'],
    ['and about what it lacks', [[B]], 'A missing'],
    ['which may be its unusable row', [[B], A, { isPartial: true, cancelsByDeleting: true }], 'A unreadable'],
    ['not about a cancelled one', [[B], { ...A, status: 'cancelled' }], ''],
    ['not twice', [[B], { ...A, status: 'unconfirmed' }], ''],
    [
      'cancels if the HIS deletes rows',
      [[B], { ...A, status: 'unconfirmed' }, { cancelsByDeleting: true }],
      'A deleted',
    ],
  ],
);
