import type { CallEvent, CallState } from '#appliance/call-control/calls/model/call-types.js';
import { nextCallState } from '#appliance/call-control/calls/model/next-call-state.js';
import { tieTarget } from '#appliance/call-control/calls/model/tie-trunk.js';
import { assert, spec } from '#test/support/spec.js';
import {
  AGENT,
  CONSULTING,
  HELD,
  PATIENT,
  POSITION,
  REQUEUED,
  RINGING,
  SINCE_MS,
  TALKING,
  TRANSFER,
  TRANSFERRED,
} from '../../emergency/call-states.js';

const NOW_MS = SINCE_MS + 15_000;
const SILENT: CallEvent = { kind: 'phoneSilent', leg: AGENT, sinceWallMs: NOW_MS - 3000 };
const RECOVERED: CallEvent = { kind: 'phoneRecovered', legId: 'c-1' };
const ESCALATING = { name: 'waiting', transfer: TRANSFER, queuePosition: POSITION } as const;

const next = (call: CallState, event: CallEvent) => nextCallState(call, event, NOW_MS);
const notesOf = ({ effects }: ReturnType<typeof next>) =>
  effects.flatMap((effect) => (effect.kind === 'note' ? effect.step.kind : []));

function assertIgnored(call: CallState, event: CallEvent): void {
  const { state, effects } = next(call, event);
  assert.equal([state, effects.map(({ kind }) => kind)], [call, ['ignored']]);
}

spec('an emergency caller without a person (ADR 89)', (it) => {
  it('joins the ladder after an overdue transfer, with 5 s of the wait counted', () => {
    const { queuePosition } = next(TRANSFERRED, { kind: 'transferOverdue' }).state;
    assert.equal(
      [queuePosition?.trigger, queuePosition?.urgentSinceWallMs, queuePosition?.departmentId],
      ['transferFailed', NOW_MS - 5000, 'emergency'],
    );
    assertIgnored(TALKING, { kind: 'transferOverdue' });
  });

  it('hears the advice, for which a ringing call is answered first', () => {
    assert.equal(next(REQUEUED, { kind: 'adviceDue' }).effects, [
      { kind: 'announce', prompt: 'emergencyUnanswered' },
    ]);
    assert.equal(next(RINGING, { kind: 'adviceDue' }).effects, [{ kind: 'answerIfPossible' }]);
    assertIgnored(TALKING, { kind: 'adviceDue' });
  });

  it('loses a leg to another node only while it rings', () => {
    const leg = { legId: 'c-1', target: tieTarget('dr'), offerId: undefined, hasRung: true };
    const dropped = { kind: 'legWithdrawn', legId: 'c-1' } as const;
    const { state, effects } = next({ ...RINGING, ringing: { 'c-1': leg } }, dropped);
    assert.equal([state.ringing, effects[0]], [{}, { kind: 'endLeg', legId: 'c-1' }]);
    assertIgnored(TALKING, dropped);
  });
});

spec('a silent phone in an emergency (ADR 89)', (it) => {
  it('stays in the call, while the patient is told and queued from the start of the silence', () => {
    for (const call of [TALKING, { ...TALKING, caller: AGENT, other: PATIENT }]) {
      const step = next(call, SILENT);
      const { name, caller, other, transfer, queuePosition } = step.state;
      assert.equal([name, caller, other, transfer], ['waiting', PATIENT, AGENT, TRANSFER]);
      assert.is(queuePosition?.urgentSinceWallMs, NOW_MS - 3000);
      assert.equal(step.effects.at(-1), { kind: 'announce', prompt: 'reconnecting' });
      assert.is(notesOf(step)[0], 'phoneSilent');
      assertIgnored(step.state, SILENT);
    }
  });

  it('starts the ladder during its consultation', () => {
    const { queuePosition, transfer } = next(CONSULTING, SILENT).state;
    assert.equal([queuePosition?.trigger, transfer], ['phoneSilent', CONSULTING.transfer]);
  });

  it('changes nothing unless the caller depends on it', () => {
    for (const call of [TALKING, CONSULTING])
      assertIgnored(call, { ...SILENT, leg: { ...AGENT, legId: 'c-9' } });
    assertIgnored({ ...TALKING, ...ESCALATING, name: 'connecting' }, SILENT);
    assertIgnored({ ...TALKING, name: 'waiting', transfer: { ...TRANSFER, isReferred: true } }, SILENT);
  });

  it('gets the call back if it recovers before a colleague answers', () => {
    const silent = next(TALKING, SILENT).state;
    const step = next(silent, RECOVERED);
    assert.equal(
      [step.state.name, step.state.queuePosition, notesOf(step)[0]],
      ['talking', undefined, 'phoneRecovered'],
    );
    assertIgnored({ ...silent, name: 'connecting' }, RECOVERED);
    assertIgnored(silent, { ...RECOVERED, legId: 'c-0' });
  });

  it('gets the call back only by speech if it has never been heard', () => {
    const unheard = next({ ...TALKING, unheardLegId: 'c-1' }, SILENT).state;
    const judged = (legId: string, isUnheard: boolean) =>
      next(unheard, { kind: 'audioJudged', legId, isTwoWay: false, isUnheard }).state.name;
    assertIgnored(unheard, RECOVERED);
    assert.equal(
      [judged('c-1', true), judged('c-9', false), judged('c-1', false)],
      ['waiting', 'waiting', 'talking'],
    );
  });

  it('ends neither an earlier escalation nor a hold by recovering', () => {
    const recover = (call: CallState) => next(next(call, SILENT).state, RECOVERED);
    const { state, effects } = recover({ ...TALKING, ...ESCALATING });
    assert.equal([state.name, state.queuePosition, state.silentLegId], ['waiting', POSITION, undefined]);
    assert.equal(effects, [{ kind: 'stopMusic', legId: 'c-0' }]);
    assert.equal(recover({ ...HELD, ...ESCALATING }).effects, []);
    assert.equal(recover({ ...CONSULTING, queuePosition: POSITION }).effects, []);
  });
});
