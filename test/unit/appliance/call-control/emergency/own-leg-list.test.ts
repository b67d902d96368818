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
    [
      'have the external number as a trunk dials it',
      [ringing('mobile', { trunkIds: ['pbx'] })],
      'external short ringing +',
    ],
    [
      'have the number to which a leg was redirected',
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
    ['leave out a leg to another node', [ringing('', { trunkIds: ['node:d'] })], ''],
    [
      'include a conversation with the external number',
      [ringing('mobile'), connected('mobile')],
      'external mobile connected',
    ],
    [
      'include a conversation with another number that Wardline has rung',
      [ringing('ward'), connected('ward')],
      'passedOn ward connected',
    ],
    ['leave out a conversation that Wardline did not dial', [connected('ward')], ''],
    ['keep a leg that has stopped ringing for 3 s', [ringing('mobile'), {}, 2999], 'external mobile over +'],
    ['drop a leg 3 s after it has stopped ringing', [ringing('mobile'), {}, 3000], ''],
    ['drop a conversation as it ends', [connected('mobile'), {}, 1], ''],
    [
      'forget the number of a caller who has hung up',
      [ringing('mobile'), {}, { name: 'ended' }],
      'external mobile over',
    ],
  ],
);
