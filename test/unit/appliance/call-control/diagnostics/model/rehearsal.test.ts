import { isRehearsal } from '#appliance/call-control/diagnostics/model/rehearsal.js';
import { cases } from '#test/support/cases.js';

const ORDINARY = { dialled: '*99', expected: '*99' as string | undefined, isInUse: false };

cases<Partial<typeof ORDINARY>>(
  'a string that a phone dials during its check',
  (given) => {
    const { dialled, expected, isInUse } = { ...ORDINARY, ...given };
    return isRehearsal(dialled, expected, isInUse);
  },
  [
    ['is a rehearsal if it is the expected code', {}, true],
    ['is a rehearsal with a closing #', { dialled: '*99#' }, true],
    ['is a rehearsal if the code starts with #', { dialled: '#9', expected: '#9' }, true],
    ['is a rehearsal if the phone has cut the code short', { dialled: '*9' }, true],
    ['is real if the seat has an agent or a call', { isInUse: true }, false],
    ['is real in a step that expects no code', { expected: undefined }, false],
    ['is real if it is another code', { expected: '*11*1234*5678' }, false],
    [
      "is real if it is an agent's own login",
      { dialled: '*11*1005*4005#', expected: '*11*1234*5678' },
      false,
    ],
    [
      'is real if it is a number, even a beginning of the expected one',
      { dialled: '120', expected: '1201' },
      false,
    ],
  ],
);
