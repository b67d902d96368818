import {
  isDeleted,
  isLate,
  isMissed,
  isSameAppointment,
  type StoredItem,
} from '#appliance/business/patients/connectors/polling/rules.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { cases } from '#test/support/cases.js';

const NOW_MS = 10 * DAY_MS;
const STORED = { id: 'A', status: 'booked', startWallMs: NOW_MS + 1 } as const;
const STAY = { status: 'ended', endWallMs: 9 * DAY_MS + 1 } as const;

cases(
  'a record that its list lacks is missed',
  ([item, deletes = false]: readonly [Partial<StoredItem>, boolean?]) =>
    isMissed({ ...STORED, ...item }, deletes, NOW_MS),
  [
    ['if it is booked', [{}], true],
    ['if it is unconfirmed', [{ status: 'unconfirmed' }], true],
    ['not once it has begun', [{ startWallMs: NOW_MS }], false],
    ['not if it is cancelled', [{ status: 'cancelled' }], false],
    ['not if it is a discharge', [STAY], false],
    ['unless the HIS deletes those', [STAY, true], true],
    ['but not after a day', [{ ...STAY, endWallMs: 9 * DAY_MS }, true], false],
  ],
);

cases(
  'a record that two rounds lack is cancelled',
  (facts: Partial<Parameters<typeof isDeleted>[0]>) =>
    isDeleted({ cancelsByDeleting: true, isRoundWhole: true, ownList: 'lacks', ...facts }),
  [
    ['if the HIS deletes rows', {}, true],
    ['also without an own list', { ownList: 'unmapped' }, true],
    ['not without that setting', { cancelsByDeleting: false }, false],
    ['not if the round has a gap', { isRoundWhole: false }, false],
    ['not if the own list has not answered', { ownList: 'unknown' }, false],
  ],
);

cases(
  "a row continues another patient's appointment with its ID",
  ([stored, status = 'booked', isSameName]: readonly [
    Partial<StoredItem>,
    StoredItem['status']?,
    boolean?,
  ]) => isSameAppointment({ status }, { ...STORED, ...stored }, NOW_MS, isSameName),
  [
    ['if that one is booked', [{}], true],
    ['if that one is cancelled, and the name is the same', [{ status: 'cancelled' }, 'booked', true], true],
    ['also with its cancellation', [{}, 'cancelled'], true],
    ['if that one is today', [{ startWallMs: NOW_MS }], true],
    ['not if that one is past', [{ startWallMs: NOW_MS - 1 }], false],
    ['if that one was taken for deleted', [{ status: 'deleted' }], true],
    ['not if that one was cancelled', [{ status: 'cancelled' }], false],
    ['unless it still is', [{ status: 'cancelled' }, 'cancelled'], true],
    ['not if that one has moved on', [{ status: 'moved' }, 'moved'], false],
  ],
);

cases('a list is late', (given: Parameters<typeof isLate>) => isLate(...given), [
  ['not two minutes after the appointments are due', ['pollAppointments', 140_000, 20_000], false],
  ['after that', ['pollAppointments', 140_001, 20_000], true],
  ['not ten minutes after another list is due', ['pollPatients', 630_000, 30_000], false],
  ['after those', ['pollPatients', 630_001, 30_000], true],
]);
