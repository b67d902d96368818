import { CallEventEmitter } from '#appliance/call-control/calls/call-events.js';
import type { CallState, Target } from '#appliance/call-control/calls/model/call-types.js';
import { OwnLegList } from '#appliance/call-control/emergency/own-leg-list.js';
import { FakeClock } from '#cluster/base/clock.js';
import { cases } from '#test/support/cases.js';
import { AGENT, ORDINARY, POSITION } from './call-states.js';

function ringing(number: string, target: Partial<Target> = {}, call: object = {}): Partial<CallState> {
  const leg = { legId: 'c-9', target: { kind: 'trunk', trunkIds: ['main'], number, ...target } };
  return { name: 'waiting', ringing: { 'c-9': leg }, ...call } as never;
}
const connected = (number: string): Partial<CallState> => ({
  other: { ...AGENT, legId: 'c-9', party: { kind: 'trunk', trunkId: 'main', number } },
});
const callback = (trigger?: string) => ({
  caller: AGENT,
  callback: { queuePosition: { ...POSITION, trigger } },
});

cases(
  'the legs that the partner is told about',
  async (steps: readonly (Partial<CallState> | number)[]) => {
    const [clock, events] = [new FakeClock(), new CallEventEmitter(undefined as never)];
    let told: readonly string[] = [];
    new OwnLegList({
      telephony: {
        emergencyExternal: { trunkIds: ['main'], number: 'mobile' },
        trunks: [{ id: 'main' }, { id: 'pbx', emergencyExternalNumber: 'short' }] as never,
      },
      events,
      normalise: (number) => number,
      onPublish: (legs) =>
        (told = legs.map(
          (leg) => `${leg.purpose} ${leg.number} ${leg.phase}${leg.caller === undefined ? '' : ' +'}`,
        )),
      onChange: () => undefined,
      clock,
    });
    for (const step of steps)
      if (typeof step === 'number') await clock.advance(step);
      else events.emit('stateChanged', { call: { ...ORDINARY, ...step } });
    return told.join();
  },
  [
    ['include the external number, with its caller', [ringing('mobile')], 'external mobile ringing +'],
    ["have a trunk's own form of it", [ringing('mobile', { trunkIds: ['pbx'] })], 'external short ringing +'],
    [
      'follow a redirect',
      [ringing('mobile', { redirect: { number: 'desk' } as never })],
      'external desk ringing +',
    ],
    [
      'include a caller who is passed on',
      [ringing('ward', { trunkIds: ['pbx'] })],
      'passedOn ward ringing +',
    ],
    ['include a callback', [ringing('home', {}, callback())], 'callback home ringing'],
    [
      "include an emergency's callback",
      [ringing('home', {}, callback('lost'))],
      'urgentCallback home ringing',
    ],
    ['leave out what an agent has dialled', [ringing('home', {}, { caller: AGENT })], ''],
    ['leave out another node', [ringing('', { trunkIds: ['node:d'] })], ''],
    [
      'include a conversation with the external number',
      [ringing('mobile'), connected('mobile')],
      'external mobile connected',
    ],
    [
      'include one with a number that it has rung',
      [ringing('ward'), connected('ward')],
      'passedOn ward connected',
    ],
    ['leave out any other conversation', [connected('ward')], ''],
    ['keep a leg that has stopped ringing for 3 s', [ringing('mobile'), {}, 2999], 'external mobile over +'],
    ['drop it then', [ringing('mobile'), {}, 3000], ''],
    ['drop a conversation as it ends', [connected('mobile'), {}, 1], ''],
    ['forget a caller who has gone', [ringing('mobile'), {}, { name: 'ended' }], 'external mobile over'],
  ],
);
