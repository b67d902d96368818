import {
  decideLines,
  listLinesInUse,
  weighEvidence,
  type ArrivedCall,
  type OwnLeg,
} from '#appliance/call-control/emergency/model/own-legs.js';
import { cases } from '#test/support/cases.js';

const LEG: OwnLeg = {
  legId: 'c-1',
  callId: 'c',
  number: 'mobile',
  caller: 'patient',
  purpose: 'external',
  phase: 'ringing',
  sinceWallMs: 1000,
};
const CALLBACK = { purpose: 'urgentCallback', caller: undefined } as const;
const via = ['clinic', 'mobile'];

cases(
  'a call that arrives 20 s after a leg was dialled',
  ({ leg, last, ...call }: Partial<ArrivedCall> & { leg?: Partial<OwnLeg>; last?: string }) =>
    weighEvidence(
      { caller: 'stranger', isOwnCallerId: false, via: [], wallMs: 21_000, ...call },
      { ...LEG, ...leg },
      last,
    ),
  [
    ['has nothing to do with it', {}, undefined],
    ['is possible up to 8 s after the dialling', { wallMs: 9000 }, 'possible'],
    ['is not once the leg has ended', { wallMs: 2000, leg: { phase: 'over' } }, undefined],
    ['is not after that', { wallMs: 9001 }, undefined],
    ['is possible by its time for a test call', { wallMs: 2000, leg: { purpose: 'test' } }, 'possible'],
    ['is not by its time for another number', { wallMs: 2000, leg: { purpose: 'passedOn' } }, undefined],
    ['may be another patient if it is diverted', { via }, 'diverted'],
    ['is unrelated if another number has diverted it', { via: ['clinic'] }, undefined],
    ["is certain if diverted with the patient's number", { via, caller: 'patient' }, 'certain'],
    ['is certain if diverted with the dialled number', { via, caller: 'mobile' }, 'certain'],
    ["is certain if diverted with the hospital's number", { via, isOwnCallerId: true }, 'certain'],
    ['is certain if diverted with the number of the last copy', { via, last: 'stranger' }, 'certain'],
    [
      'is no copy of a leg that is connected',
      { via, caller: 'patient', leg: { phase: 'connected' } },
      undefined,
    ],
    ["is likely with the patient's number", { caller: 'patient' }, 'likely'],
    ['is likely just after the leg has ended', { caller: 'patient', leg: { phase: 'over' } }, 'likely'],
    ['is likely with the dialled number', { caller: 'mobile' }, 'likely'],
    ["is likely with the hospital's number", { isOwnCallerId: true }, 'likely'],
    ['is likely with the number of the last copy', { last: 'stranger' }, 'likely'],
    ['does not cancel a leg twice', { caller: 'patient', leg: { isRedialled: true } }, 'possible'],
    ['is not identified by two withheld numbers', { caller: '', leg: { caller: '' } }, undefined],
    ['is by a third in a chain', { caller: '', leg: { caller: '', isOfSuspect: true } }, 'likely'],
    ['may be the patient who is being called back', { caller: 'mobile', leg: CALLBACK }, 'possible'],
    ['may be so in an ordinary callback', { caller: 'mobile', leg: { purpose: 'callback' } }, 'possible'],
    [
      "is likely with the hospital's number in an urgent callback",
      { isOwnCallerId: true, leg: CALLBACK },
      'likely',
    ],
    [
      'may be a ward in an ordinary callback',
      { isOwnCallerId: true, leg: { purpose: 'callback' } },
      undefined,
    ],
  ],
);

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
    ['are ordered alike on both nodes', [{}, { legId: 'b-1' }], ['b-1', 'c-1']],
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
    ['ring once for each call', [3, [LEG]], 'yx | z'],
    ['are all taken', [1, [LEG]], ' | yxz'],
    ['may be more than taken', [1, [LEG, { ...LEG, callId: 'talking' }]], ' | yxz'],
  ],
);
