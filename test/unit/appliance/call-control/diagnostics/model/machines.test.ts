import {
  nextHeldCall,
  startHeldCall,
  type HeldCallEvent,
} from '#appliance/call-control/diagnostics/model/held-call.js';
import type { MachineState, Transition } from '#appliance/call-control/diagnostics/model/machine.js';
import {
  nextOutgoingTest,
  startOutgoingTest,
  type OutgoingTestEvent,
} from '#appliance/call-control/diagnostics/model/outgoing-test.js';
import {
  nextReturnedCall,
  startReturnedCall,
  type ReturnedCallEvent,
} from '#appliance/call-control/diagnostics/model/returned-call.js';
import type { TestReturn } from '#appliance/call-control/diagnostics/model/test-protocol.js';
import { assert, spec } from '#test/support/spec.js';

/** Feeds events to a machine, 10 ms apart, except that a timeout comes at its deadline. */
function play<State extends MachineState, Event extends { kind: string }, Effect extends { kind: string }>(
  start: Transition<State, Effect>,
  next: (state: State, event: Event, nowMs: number) => Transition<State, Effect>,
  events: readonly Event[],
) {
  let { state } = start;
  let nowMs = 0;
  const effects = [...start.effects];
  for (const event of events) {
    if (event.kind === 'timeout') assert.ok(state.deadlineMs, `no deadline in the phase ${state.phase}`);
    nowMs = event.kind === 'timeout' ? state.deadlineMs! : nowMs + 10;
    const transition = next(state, event, nowMs);
    state = transition.state;
    effects.push(...transition.effects);
  }
  return { state, nowMs, effects, kinds: effects.map(({ kind }) => kind).join(' ') };
}

function* permutationsOf<Item>(items: readonly Item[]): Generator<Item[]> {
  if (items.length === 0) yield [];
  for (const [index, item] of items.entries())
    for (const rest of permutationsOf(items.toSpliced(index, 1))) yield [item, ...rest];
}

const TIMEOUT = { kind: 'timeout' } as const;
const FAILED = { kind: 'failed' } as const;
const TONE = { kind: 'toneHeard' } as const;
const ENDED = { kind: 'ended' } as const;
const ANSWERED = { kind: 'answered', sdp: 'theirs' } as const;

spec('the dialler of a test call', (it) => {
  const ANNOUNCED = { kind: 'announced' } as const;
  const CONNECTED = { kind: 'connected' } as const;
  const report = (state: TestReturn['state'], callerId?: string) =>
    ({ kind: 'reported', report: { testId: 't', state, callerId } }) as const;
  const dial = (...events: OutgoingTestEvent[]) => play(startOutgoingTest(), nextOutgoingTest, events);

  it('dials only after the notice has been confirmed', () => {
    assert.equal([dial().kinds, dial(ANNOUNCED).kinds], ['announce', 'announce dial']);
    const { kinds, state } = dial(FAILED, ANNOUNCED);
    assert.equal([kinds, state.result?.outcome], ['announce', 'notSent']);
  });

  it('passes in whichever order the answer, the reports and the tone arrive', () => {
    for (const events of permutationsOf([ANSWERED, CONNECTED, report('returned'), report('heard'), TONE]))
      if (events.indexOf(ANSWERED) < events.indexOf(CONNECTED))
        assert.is(dial(ANNOUNCED, ...events).state.result?.outcome, 'ok', JSON.stringify(events));
  });

  it('names the first stage that has failed, 2.5 s after the answer', () => {
    const outcomeAfter = (...events: OutgoingTestEvent[]) => {
      const { state, nowMs } = dial(ANNOUNCED, ANSWERED, CONNECTED, ...events, TIMEOUT);
      assert.is(nowMs, 30 + 2500);
      return state.result?.outcome;
    };
    assert.is(outcomeAfter(TONE), 'notReturned');
    assert.is(outcomeAfter(report('returned'), TONE), 'silentIn');
    assert.is(outcomeAfter(report('heard')), 'silentOut');
  });

  it('gives the status of a rejection, or 408 after 5 s', () => {
    assert.is(dial(ANNOUNCED, { kind: 'rejected', status: 503 }).state.result?.status, 503);
    const { state, nowMs } = dial(ANNOUNCED, TIMEOUT);
    assert.equal([state.result?.outcome, state.result?.status, nowMs], ['notAnswered', 408, 10 + 5000]);
  });

  it('measures the time from the INVITE to the first report, if a PBX has answered earlier', () => {
    const { state } = dial(ANNOUNCED, ANSWERED, CONNECTED, TONE, report('returned'), report('heard'));
    assert.is(state.result?.returnedMs, 40);
  });

  it('gives way to an unrecognised call in any phase, once no effect is pending', () => {
    const unknown = report('unknown', '4001234567');
    for (const events of [
      [unknown, ANNOUNCED],
      [ANNOUNCED, unknown],
      [ANNOUNCED, ANSWERED, unknown, CONNECTED],
      [ANNOUNCED, ANSWERED, CONNECTED, unknown],
    ]) {
      assert.is(dial(...events.slice(0, -1)).state.result, undefined);
      assert.is(dial(...events).state.result?.unknownCaller, '4001234567');
    }
  });

  it('is not disturbed by real callers who arrive after the test call', () => {
    const afterReturn = [report('returned', 'ours'), report('unknown', 'patient')];
    const afterTone = [report('heard', 'ours'), report('returned', 'pbx')];
    const { result } = dial(ANNOUNCED, ...afterReturn, ANSWERED, CONNECTED, ...afterTone, TONE).state;
    assert.equal([result?.outcome, result?.returnsAs], ['ok', 'ours']);
  });
});

spec('the receiver of an apparent test call', (it) => {
  const OPENED = { kind: 'opened' } as const;
  const RELEASED = { kind: 'released' } as const;
  const receive = (isMarked: boolean, ...events: ReturnedCallEvent[]) =>
    play(startReturnedCall(isMarked), nextReturnedCall, events);

  it('hangs up on a caller who stays only if the call has both the mark and the tone', () => {
    for (const isMarked of [true, false])
      for (const listened of [TONE, TIMEOUT]) {
        const { kinds, nowMs } = receive(isMarked, OPENED, ANSWERED, listened, TIMEOUT, RELEASED);
        const isTest = isMarked && listened === TONE;
        assert.equal([kinds.includes('hangUp'), kinds.endsWith('route')], [isTest, !isTest]);
        assert.is(nowMs, 30 + (isMarked ? 7500 : 4000));
      }
  });

  it('keeps the notice until it has heard the tone', () => {
    assert.is(receive(false, OPENED, ANSWERED).kinds, 'open report answer');
    assert.is(receive(false, OPENED, TONE, ANSWERED).kinds, 'open report answer forgetNotice report');
  });

  it('ignores a tone that comes after the dialler has stopped waiting', () => {
    const { kinds } = receive(true, OPENED, ANSWERED, TIMEOUT, TONE, TIMEOUT, RELEASED);
    assert.is(kinds, 'open report answer release route');
  });

  it('never routes a call that has ended, whenever that happened', () => {
    const events = [OPENED, ANSWERED, TIMEOUT, TIMEOUT];
    for (let at = 0; at <= events.length; at += 1) {
      const rest = events.slice(at).filter((event) => event !== TIMEOUT);
      const { kinds, state } = receive(false, ...events.slice(0, at), ENDED, ...rest, RELEASED);
      assert.equal([state.phase, kinds.includes('route')], ['over', false], `ended after ${at} events`);
    }
    const gone = receive(false, OPENED, { kind: 'answered', sdp: undefined }, RELEASED);
    assert.is(gone.kinds, 'open report answer hangUp release');
  });

  it('routes an unmarked call at once if it cannot be answered, and lets a marked one wait', () => {
    for (const events of [[FAILED], [OPENED, FAILED]]) {
      const { effects } = receive(false, ...events, RELEASED);
      assert.equal(effects.at(-1), { kind: 'route', answeredSdp: undefined });
      assert.is(receive(true, ...events).state.phase, 'awaitingHangUp');
    }
  });

  it('routes a real caller even if the media cannot be released', () => {
    const { effects } = receive(false, OPENED, ANSWERED, TIMEOUT, TIMEOUT, FAILED);
    assert.equal(effects.at(-1), { kind: 'route', answeredSdp: 'theirs' });
  });
});

spec('a call that is held during an unproven test', (it) => {
  const result = (...ownCallerIds: string[]) => ({ kind: 'result', ownCallerIds }) as const;
  const hold = (...events: HeldCallEvent[]) => play(startHeldCall('4001234567', 0), nextHeldCall, events);

  it('is routed after a second, even if a result has named its caller ID', () => {
    const { kinds, nowMs } = hold(result('4001234567'), TIMEOUT);
    assert.equal([kinds, nowMs], ['reportUnknown route', 1000]);
  });

  it('is called back unless the result names its caller ID, whether that comes before or after the hang-up', () => {
    for (const events of permutationsOf([ENDED, result('4001234567')])) {
      const { kinds, state } = hold(...events);
      assert.equal([kinds, state.phase], ['reportUnknown', 'over']);
    }
    for (const events of permutationsOf([ENDED, result('4009999999')]))
      assert.is(hold(...events).kinds, 'reportUnknown callBack');
  });

  it('is called back if no result arrives', () => {
    assert.is(hold(ENDED).kinds, 'reportUnknown');
    assert.is(hold(ENDED, TIMEOUT).kinds, 'reportUnknown callBack');
  });
});
