import {
  decideEnd,
  decideGraceMs,
  weighEvidence,
  type ArrivedCall,
  type EndedCall,
  type SuspectCaller,
} from '#appliance/call-control/emergency/model/copy-evidence.js';
import type { OwnLeg } from '#appliance/call-control/emergency/model/own-legs.js';
import { cases } from '#test/support/cases.js';
import { CALLBACK, LEG } from '../own-leg.js';

const SUSPECT: SuspectCaller = { number: 'mobile', caller: 'stranger', isLate: false };
const via = ['clinic', 'mobile'];

cases(
  'the evidence that an arriving call is the copy of a leg',
  ({
    leg,
    suspect,
    ...call
  }: Partial<ArrivedCall> & { leg?: Partial<OwnLeg>; suspect?: Partial<SuspectCaller> }) =>
    weighEvidence(
      { caller: 'stranger', isOwnCallerId: false, via: [], ...call },
      { ...LEG, ...leg },
      suspect === undefined ? [] : [{ ...SUSPECT, ...suspect }],
    ),
  [
    ['is only the time for an unrelated number while the external number rings', {}, 'possible'],
    ['is absent for an unrelated number once the leg has ended', { leg: { phase: 'over' } }, undefined],
    ['is only the time for an unrelated number during a test call', { leg: { purpose: 'test' } }, 'possible'],
    [
      'is absent for an unrelated number while an ordinary forward rings',
      { leg: { purpose: 'passedOn' } },
      undefined,
    ],
    ["is only the diversion if the leg's number has diverted an unrelated caller", { via }, 'diverted'],
    ['is only the time if another number has diverted the call', { via: ['clinic'] }, 'possible'],
    ["is certain if diverted with the patient's number", { via, caller: 'patient' }, 'certain'],
    ['is certain if diverted with the dialled number', { via, caller: 'mobile' }, 'certain'],
    [
      "is not certain if diverted with the hospital's number, which a ward may present",
      { via, isOwnCallerId: true },
      'divertedLikely',
    ],
    [
      "is not certain if diverted with the hospital's number, even if the patient presents it too",
      { via, caller: 'patient', isOwnCallerId: true },
      'divertedLikely',
    ],
    [
      "is certain for a callback that is diverted with the hospital's number",
      { via, isOwnCallerId: true, leg: { purpose: 'urgentCallback' } },
      'certain',
    ],
    ['is likely but not certain if diverted with a suspect number', { via, suspect: {} }, 'divertedLikely'],
    ['is likely but not certain if diverted with a withheld number', { via, caller: '' }, 'divertedLikely'],
    [
      'is likely but not certain if diverted, and both caller numbers are withheld',
      { via, caller: '', leg: { caller: '' } },
      'divertedLikely',
    ],
    [
      'is absent once the leg is connected',
      { via, caller: 'patient', leg: { phase: 'connected' } },
      undefined,
    ],
    ["is likely with the patient's number", { caller: 'patient' }, 'likely'],
    ['is likely just after the leg has ended', { caller: 'patient', leg: { phase: 'over' } }, 'likely'],
    ['is likely with the dialled number', { caller: 'mobile' }, 'likely'],
    ["is likely with the hospital's number", { isOwnCallerId: true }, 'likely'],
    ['is likely with a suspect number', { suspect: {} }, 'likely'],
    [
      'is likely with a number that became suspect in the same emergency',
      { suspect: { rootId: 'c' } },
      'likely',
    ],
    [
      'is only the time with a number that is suspect in another emergency only',
      { suspect: { rootId: 'b' } },
      'possible',
    ],
    ['is only the time if another caller number is suspect', { suspect: { caller: 'ward' } }, 'possible'],
    [
      'is only the time if the number is suspect for legs to another destination',
      { suspect: { number: 'clinic' } },
      'possible',
    ],
    ['is only the time if both caller numbers are withheld', { caller: '', leg: { caller: '' } }, 'possible'],
    [
      'is likely for the third withheld number in a chain of calls',
      { caller: '', leg: { caller: '', rootId: 'b' } },
      'likely',
    ],
    [
      'is only the time if the patient dials in during an urgent callback',
      { caller: 'mobile', leg: CALLBACK },
      'possible',
    ],
    [
      "is likely during an urgent callback if the patient's number is suspect",
      { caller: 'mobile', leg: CALLBACK, suspect: { caller: 'mobile' } },
      'likely',
    ],
    [
      "is absent once the callback is over, even if the patient's number is suspect",
      { caller: 'mobile', leg: { ...CALLBACK, phase: 'over' }, suspect: { caller: 'mobile' } },
      undefined,
    ],
    [
      'is only the time if the patient dials in during an ordinary callback',
      { caller: 'mobile', leg: { purpose: 'callback' } },
      'possible',
    ],
    [
      "is likely with the hospital's number in an urgent callback",
      { isOwnCallerId: true, leg: CALLBACK },
      'likely',
    ],
    [
      "is absent with the hospital's number during an ordinary callback",
      { isOwnCallerId: true, leg: { purpose: 'callback' } },
      undefined,
    ],
  ],
);

cases(
  'the time by which a copy may outlive its leg',
  (suspect: Partial<SuspectCaller>) => decideGraceMs('stranger', LEG, [{ ...SUSPECT, ...suspect }]),
  [
    ['is 3 s for a suspect number whose call ended on time', {}, 3000],
    ['is 32 s once a call from the same number has ended late', { isLate: true }, 32_000],
    ['is 3 s if only another number has ended late', { isLate: true, caller: 'ward' }, 3000],
  ],
);

const ENDED = {
  isNumberMatch: false,
  isUrgent: true,
  isAnswered: false,
  arrivedAfterMs: 20_000,
  endedAfterMs: 3000,
};

cases(
  'a call that ends after a leg',
  (call: Partial<EndedCall>) => decideEnd({ ...ENDED, graceMs: 3000, ...call }),
  [
    ['makes its unrelated number suspect if it is an emergency that ends within 3 s', {}, 'echoed'],
    ['is late if it is an emergency that ends after more than 3 s', { endedAfterMs: 3001 }, 'late'],
    ['is late if it is an emergency that ends after 32 s', { endedAfterMs: 32_000 }, 'late'],
    ['is unrelated if it ends after more than 32 s', { endedAfterMs: 32_001 }, undefined],
    ['is unrelated if a person has answered it', { isAnswered: true }, undefined],
    ['may be a copy if its number matches', { isNumberMatch: true }, 'copied'],
    [
      'may be a copy if its number matches, even if a person has answered it',
      { isNumberMatch: true, isAnswered: true },
      'copied',
    ],
    [
      'is late if its number matches but it ends after the grace time',
      { isNumberMatch: true, endedAfterMs: 3001 },
      'late',
    ],
    [
      'may be a copy after 9 s if the carrier is known to be slow',
      { isNumberMatch: true, endedAfterMs: 9000, graceMs: 32_000 },
      'copied',
    ],
    [
      'makes its number suspect if it is an ordinary call that arrived within 8 s',
      { isUrgent: false, arrivedAfterMs: 8000 },
      'echoed',
    ],
    [
      'is unrelated if it is an ordinary call that arrived after more than 8 s',
      { isUrgent: false, arrivedAfterMs: 8001 },
      undefined,
    ],
  ],
);
