import {
  decideAttendance,
  findEmergencyLeg,
  isLeftAlone,
} from '#appliance/call-control/calls/model/call-attendance.js';
import type { CallState, Leg } from '#appliance/call-control/calls/model/call-types.js';
import { assert, spec } from '#test/support/spec.js';
import {
  AGENT,
  ALONE,
  CONSULTING,
  HELD,
  ORDINARY,
  PATIENT,
  RINGING,
  TALKING,
  TRANSFER,
  TRANSFERRED,
} from '../../emergency/call-states.js';

spec('the person who needs help', (it) => {
  it('is the external party of an emergency, never the agent of a callback or another node', () => {
    const tie: Leg = { ...AGENT, party: { kind: 'trunk', trunkId: 'node:dr', number: '' } };
    const callback: CallState = { ...TALKING, direction: 'outbound', caller: AGENT };
    assert.is(findEmergencyLeg(TALKING), PATIENT);
    assert.is(findEmergencyLeg({ ...TALKING, caller: tie, other: PATIENT }), PATIENT);
    assert.is(findEmergencyLeg({ ...callback, other: PATIENT }), PATIENT);
    assert.is(findEmergencyLeg({ ...callback, other: undefined }), undefined);
    assert.is(findEmergencyLeg(ORDINARY), undefined);
  });

  it('is the ward that has dialled an internal emergency, or the party that has taken its place', () => {
    const ward: Leg = { ...AGENT, legId: 'c-0' };
    const external: Leg = { ...PATIENT, legId: 'c-2' };
    const find = (caller: Leg, other?: Leg) =>
      findEmergencyLeg({ ...TALKING, direction: 'internal', caller, other });
    assert.is(find(external, ward), ward);
    assert.is(find(AGENT, external), external);
    assert.is(find(AGENT), AGENT);
  });
});

spec('an emergency caller', (it) => {
  const cases: readonly (readonly [string, string, CallState])[] = [
    ['talking', 'with an agent', TALKING],
    ['talking', 'while holding the agent', { ...TALKING, caller: { ...PATIENT, isHolding: true } }],
    ['talking', 'while the agent escalates', { ...TALKING, name: 'waiting', transfer: TRANSFER }],
    ['held', 'on hold', HELD],
    ['held', 'during a consultation', CONSULTING],
    ['alone', 'in the queue', RINGING],
    ['alone', 'when held by a silent phone', { ...HELD, silentLegId: 'c-1' }],
    ['alone', 'when the consulting phone is silent', { ...CONSULTING, silentLegId: 'c-1' }],
  ];
  for (const [attendance, situation, call] of cases)
    it(`is ${attendance} ${situation}`, () => {
      assert.is(decideAttendance(call, call.caller), attendance);
    });

  it('has been left alone only after a conversation', () => {
    assert.ok(isLeftAlone({ ...TRANSFERRED, name: 'ended' }));
    assert.not(isLeftAlone({ ...RINGING, supervision: ALONE }));
    assert.not(isLeftAlone({ ...HELD, supervision: { ...ALONE, attendance: 'held' } }));
    assert.not(isLeftAlone(TALKING));
  });
});
