import { decideLines, listLinesInUse } from '#appliance/call-control/emergency/model/allocate-lines.js';
import type { OwnLeg } from '#appliance/call-control/emergency/model/own-legs.js';
import { cases } from '#test/support/cases.js';
import { CALLBACK, LEG } from '../own-leg.js';

cases(
  'the lines in use',
  (legs: readonly Partial<OwnLeg>[]) =>
    listLinesInUse(legs.map((leg) => ({ ...LEG, ...leg }))).map(({ legId }) => legId),
  [
    ['are the ringing and the connected legs', [{}, { legId: 'd-1', phase: 'connected' }], ['c-1', 'd-1']],
    [
      'leave out an ended leg, a test and another number',
      [{ phase: 'over' }, { purpose: 'test' }, CALLBACK],
      [],
    ],
    ['are ordered by age', [{}, { legId: 'd-1', sinceWallMs: 999 }], ['d-1', 'c-1']],
    ['are ordered by leg ID at equal age, so that both nodes agree', [{}, { legId: 'b-1' }], ['b-1', 'c-1']],
  ],
);

const REQUESTS = Object.entries({ z: 3, c: 1, y: 2, x: 3 }).map(([callId, sinceWallMs]) => ({
  callId,
  sinceWallMs,
}));

cases(
  'the lines of the external number',
  ([callsMax, inUse]: readonly [number, readonly OwnLeg[]]) => {
    const { dial, wait } = decideLines(callsMax, inUse, REQUESTS);
    return `${dial.join('')} | ${wait.join('')}`;
  },
  [
    ['go to the oldest emergency', [1, []], 'c | yxz'],
    ['are not given to a call that already has one', [3, [LEG]], 'yx | z'],
    ['keep every other emergency waiting while all are taken', [1, [LEG]], ' | yxz'],
    [
      'are not given out while more are in use than the limit allows',
      [1, [LEG, { ...LEG, callId: 'talking' }]],
      ' | yxz',
    ],
  ],
);
