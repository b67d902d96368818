import { LoopAlarms, type LoopSign } from '#appliance/call-control/emergency/loop-alarms.js';
import type { OwnLeg } from '#appliance/call-control/emergency/model/own-legs.js';
import { FakeClock } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { cases } from '#test/support/cases.js';
import { LEG } from './own-leg.js';

/** A sign on the leg to the duty mobile or on another leg, a wait in milliseconds, or something that a person does. */
type Step = LoopSign | readonly [LoopSign, Partial<OwnLeg>] | number | 'answered' | 'numberChanged';
const FORWARD = { purpose: 'passedOn', number: '+861065129000' } as const;

async function play(steps: readonly Step[]): Promise<LoopAlarms> {
  const clock = new FakeClock();
  const emergencyExternal = { trunkIds: ['main'], number: '+8613900000077' };
  const leg = { ...LEG, number: emergencyExternal.number };
  const loops = new LoopAlarms({ telephony: { emergencyExternal }, clock });
  for (const step of steps) {
    if (typeof step === 'number') await clock.advance(step);
    else if (step === 'answered') loops.clearExternal();
    else if (step === 'numberChanged') emergencyExternal.number = '+8613900000088';
    else if (typeof step === 'string') loops.record(step, leg);
    else loops.record(step[0], { ...leg, ...step[1] });
  }
  return loops;
}

cases(
  'the alarm about a forwarding loop',
  async (steps: readonly Step[]) =>
    (await play(steps)).alarms.map(({ code, detail }) => `${code} ${detail}`).join(),
  [
    ["is certain if the carrier's headers show the loop", ['looped'], 'externalLoops …0077'],
    ['is certain if the number has diverted another caller', ['diverted'], 'externalLoops …0077'],
    ["is a warning if only an emergency's caller number matched", ['copied'], 'externalMayLoop …0077'],
    ['is a warning if an unrelated call ended with the leg', ['echoed'], 'externalMayLoop …0077'],
    [
      'is certain if the copy of a test call ended with it',
      [['copied', { purpose: 'test' }]],
      'externalLoops …0077',
    ],
    ['is not lowered to a warning by weaker evidence', ['looped', 'echoed'], 'externalLoops …0077'],
    ['has its own code for an ordinary forward', [['looped', FORWARD]], 'forwardLoops …9000'],
    ['is not raised for an ordinary forward by timing alone', [['echoed', FORWARD]], ''],
    ['stays for a day', ['looped', DAY_MS - 1], 'externalLoops …0077'],
    ['ends after a day', ['looped', DAY_MS], ''],
    [
      'ends for the external number alone when a person answers there',
      ['looped', ['looped', FORWARD], 'answered'],
      'forwardLoops …9000',
    ],
    [
      'ends for the external number alone when that is changed',
      ['looped', ['looped', FORWARD], 'numberChanged'],
      'forwardLoops …9000',
    ],
  ],
);

cases('the external number', async (steps: readonly Step[]) => (await play(steps)).isExternalPaused, [
  ['is not paused by one proven loop', ['looped'], false],
  ['is paused for 30 s by a second proven loop', ['looped', 'looped', 29_999], true],
  ['is tried again after 30 s', ['looped', 'looped', 30_000], false],
  ['is not paused by evidence that a caller could forge', ['looped', 'copied', 'diverted', 'echoed'], false],
  ['stays paused when weaker evidence follows', ['looped', 'looped', 'copied'], true],
  [
    'does not have its pause renewed by weaker evidence',
    ['looped', 'looped', 20_000, 'copied', 10_000],
    false,
  ],
  [
    'is not paused by the loops of another number',
    [
      ['looped', FORWARD],
      ['looped', FORWARD],
    ],
    false,
  ],
]);
