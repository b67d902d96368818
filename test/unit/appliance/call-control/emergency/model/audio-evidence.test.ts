import type { CallState, Leg } from '#appliance/call-control/calls/model/call-types.js';
import {
  decideUnheardSeat,
  nextAudioCount,
  type AudioCount,
} from '#appliance/call-control/emergency/model/audio-evidence.js';
import { cases } from '#test/support/cases.js';
import { AGENT, HELD, PATIENT, TALKING } from '../call-states.js';

interface Given {
  readonly call?: Partial<CallState>;
  readonly before?: Partial<AudioCount>;
  /** The packets of the last second. */
  readonly caller?: number;
  readonly helper?: number;
  /** All of the helper's packets. */
  readonly total?: number;
  readonly afterMs?: number;
}

const START_MS = 500;
const SILENT = { legId: AGENT.legId, hasCallerSpoken: false, hasHelperSpoken: false, heardMs: START_MS };
const via = (trunkId: string): Leg => ({ ...AGENT, party: { kind: 'trunk', trunkId, number: '139' } });
const REPLACED = { name: 'waiting', unheardLegId: 'c-1', silentLegId: 'c-1' } as const;
const TWO_WAY = { conversation: { legId: AGENT.legId, sinceWallMs: 0 } };

function next({ call, before, caller = 0, helper = 0, total = 0, afterMs = 1000 }: Given) {
  const packetsOf = ({ legId }: Leg) =>
    legId === PATIENT.legId ? { recent: caller, total: 500 } : { recent: helper, total };
  return nextAudioCount({ ...TALKING, ...call }, { ...SILENT, ...before }, packetsOf, START_MS + afterMs);
}

const judged = (isTwoWay: boolean, isUnheard: boolean) => ({
  kind: 'audioJudged',
  legId: 'c-1',
  isTwoWay,
  isUnheard,
});

cases('the audio of an emergency', (given: Given) => next(given).event, [
  ['is a conversation once both have spoken', { caller: 10, helper: 10 }, judged(true, false)],
  ['is none if the caller sends only comfort noise', { caller: 9, helper: 50 }, undefined],
  ['is none if the helper sends only comfort noise', { caller: 50, helper: 9 }, undefined],
  [
    'is one if the caller spoke earlier',
    { before: { hasCallerSpoken: true }, helper: 50 },
    judged(true, false),
  ],
  [
    'is one if the helper spoke earlier',
    { before: { hasHelperSpoken: true }, caller: 50 },
    judged(true, false),
  ],
  [
    'is taken for one if it cannot be counted',
    { call: { other: { ...AGENT, isUnmetered: true } } },
    judged(true, false),
  ],
  ['is reported once', { call: TWO_WAY, caller: 50, helper: 50 }, undefined],
  [
    "does not inherit an earlier helper's conversation",
    { call: { conversation: { legId: 'c-9', sinceWallMs: 0 } }, afterMs: 7000 },
    judged(false, true),
  ],
  ['is not in doubt within 7 s', { caller: 50, afterMs: 6999 }, undefined],
  ['is in doubt after 7 s without the helper', { caller: 50, afterMs: 7000 }, judged(false, true)],
  ['is in doubt only once', { call: { unheardLegId: 'c-1' }, afterMs: 8000 }, undefined],
  [
    'is no longer in doubt when the helper speaks',
    { call: { unheardLegId: 'c-1' }, helper: 50, afterMs: 8000 },
    judged(false, false),
  ],
  ['stays in doubt after a takeover has restarted the count', { call: REPLACED }, undefined],
  [
    'is no longer in doubt when a seat speaks as its colleagues ring',
    { call: REPLACED, helper: 10 },
    judged(false, false),
  ],
  ['may pause at a seat that has spoken', { before: { hasHelperSpoken: true }, afterMs: 9000 }, undefined],
  ['may pause at another node', { call: { ...TWO_WAY, other: via('node:b') }, afterMs: 9000 }, undefined],
  [
    'may not pause at a carrier',
    { call: { ...TWO_WAY, other: via('main') }, afterMs: 9000 },
    judged(true, true),
  ],
]);

cases('the count of packets', (given: Given) => next({ caller: 50, helper: 50, ...given }).count, [
  ['notes when the helper spoke', { caller: 0 }, { ...SILENT, hasHelperSpoken: true, heardMs: 1500 }],
  [
    'starts again for a new helper',
    { before: { legId: 'c-9', hasCallerSpoken: true } },
    { ...SILENT, heardMs: 1500 },
  ],
  [
    'includes what a seat has said before it began',
    { before: { legId: 'c-9' }, total: 10 },
    { ...SILENT, hasHelperSpoken: true, heardMs: 1500 },
  ],
  [
    'does not include a few keep-alives',
    { before: { legId: 'c-9' }, total: 9 },
    { ...SILENT, heardMs: 1500 },
  ],
  [
    "does not include an unheard seat's comfort noise",
    { call: REPLACED, before: { legId: 'c-9' }, total: 40 },
    { ...SILENT, heardMs: 1500 },
  ],
  [
    "does not include a carrier's ringback",
    { call: { other: via('main') }, before: { legId: 'c-9' }, total: 500 },
    { ...SILENT, heardMs: 1500 },
  ],
  [
    'ends when a phone that was heard falls silent',
    { call: { ...REPLACED, unheardLegId: undefined } },
    undefined,
  ],
  ['ends when an unheard seat is escalating', { call: { ...REPLACED, silentLegId: undefined } }, undefined],
  ['ends during a hold', { call: HELD }, undefined],
  ['is not kept for an ordinary call', { call: { isEmergency: false } }, undefined],
]);

cases(
  'a helper who has not been heard',
  (call: Partial<CallState>) => decideUnheardSeat({ ...TALKING, unheardLegId: 'c-1', ...call }, 20_000),
  [
    ['is a silent phone since the answer', {}, { kind: 'phoneSilent', leg: AGENT, sinceWallMs: 13_000 }],
    ['is not the seat that has the call now', { unheardLegId: 'c-9' }, undefined],
    ['is left alone after giving the outcome', { word: { kind: 'helped' } }, undefined],
    ['is left alone during a hold', HELD, undefined],
    ['is left alone at an outside number', { other: via('main') }, undefined],
    ['is left to the node that has the seat', { other: via('node:b') }, undefined],
  ],
);
