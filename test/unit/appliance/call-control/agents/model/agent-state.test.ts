import {
  nextAgentState,
  openSeat,
  type AgentEvent,
  type AgentState,
  type AgentStateName,
} from '#appliance/call-control/agents/model/agent-state.js';
import { assert, spec } from '#test/support/spec.js';

const START_MS = 1_700_000_000_000;
const WRAP_UP_MS = 30_000;

class Seat {
  state: AgentState = openSeat('s1', START_MS);
  nowMs = START_MS;
  recorded: string[] = [];

  do(event: AgentEvent): this {
    const step = nextAgentState(this.state, event, this.nowMs, { wrapUpMs: WRAP_UP_MS });
    // Round-trip through JSON, as the partner receives it.
    this.state = JSON.parse(JSON.stringify(step.state)) as AgentState;
    for (const effect of step.effects) {
      if (effect.kind === 'seatChanged')
        this.recorded.push([effect.state, effect.reason].filter(Boolean).join(' '));
      else if (effect.kind === 'ignored') this.recorded.push(`ignored ${effect.event}`);
      else this.recorded.push(`${effect.kind} ${effect.callId}`);
    }
    return this;
  }

  take(): string {
    const recorded = this.recorded.join(', ');
    this.recorded = [];
    return recorded;
  }
}

const login = { kind: 'login', agentId: '4711' } as const;
const began = { kind: 'callBegan', callId: 'c1' } as const;
const ended = { kind: 'callEnded', callId: 'c1', needsWrapUp: true } as const;

spec('agent state machine', (it) => {
  it('logs in, takes a call, wraps up and is ready again', () => {
    const seat = new Seat().do(login).do(began).do(ended);
    assert.is(seat.take(), 'ready, talking, wrapUp');
    assert.is(seat.state.wrapUpUntilWallMs, START_MS + WRAP_UP_MS);
    seat.do({ kind: 'disposition', callId: 'c1', code: '7' });
    assert.is(seat.take(), 'dispositionNoted c1, ready');
    assert.is(seat.state.agentId, '4711');
  });

  it('returns to ready and reports the missing disposition when wrap-up times out', () => {
    const seat = new Seat().do(login).do(began).do(ended);
    seat.take();
    seat.nowMs += WRAP_UP_MS - 1;
    assert.is(seat.do({ kind: 'tick' }).take(), '');
    seat.nowMs += 1;
    assert.is(seat.do({ kind: 'tick' }).take(), 'dispositionMissing c1, ready');
  });

  it('starts a break requested during a call after wrap-up', () => {
    const seat = new Seat().do(login).do(began).do({ kind: 'notReady', reason: 'lunch' }).do(ended);
    seat.take();
    assert.is(
      seat.do({ kind: 'disposition', callId: 'c1', code: '1' }).take(),
      'dispositionNoted c1, notReady lunch',
    );
  });

  it('applies a logout requested during a call when it ends', () => {
    const seat = new Seat().do(login).do(began).do({ kind: 'logout' });
    seat.take();
    seat.do({ ...ended, needsWrapUp: false });
    assert.is(seat.take(), 'loggedOut');
    assert.is(seat.state.agentId, undefined);
  });

  it('returns to not ready after taking an emergency during a break', () => {
    const seat = new Seat().do(login).do({ kind: 'notReady', reason: 'lunch' }).do(began).do(ended);
    seat.take();
    assert.is(seat.do({ kind: 'ready' }).take(), 'dispositionMissing c1, ready');
    const other = new Seat().do(login).do({ kind: 'notReady', reason: 'lunch' }).do(began);
    other.take();
    assert.is(other.do({ ...ended, needsWrapUp: false }).take(), 'notReady lunch');
  });

  it('keeps a requested break when another call starts during wrap-up', () => {
    for (const [wish, after] of [
      [{ kind: 'notReady', reason: 'lunch' }, 'notReady lunch'],
      [{ kind: 'logout' }, 'loggedOut'],
    ] as const) {
      const seat = new Seat().do(login).do(began).do(wish).do(ended).do({ kind: 'callBegan', callId: 'c2' });
      seat.take();
      assert.is(seat.do({ ...ended, callId: 'c2', needsWrapUp: false }).take(), after);
    }
  });

  it('becomes ready after answering an emergency while not ready for missed calls', () => {
    const seat = new Seat().do(login).do({ kind: 'notReady', reason: 'noAnswer' }).do(began);
    seat.take();
    assert.is(seat.do({ ...ended, needsWrapUp: false }).take(), 'ready');
  });

  it('accepts a disposition before the call ends', () => {
    const seat = new Seat().do(login).do(began);
    seat.take();
    assert.is(seat.do({ kind: 'disposition', callId: 'c1', code: '3' }).take(), 'dispositionNoted c1');
    assert.is(seat.state.name, 'talking');
  });

  it('accepts a late disposition until the next queue call has ended', () => {
    const note = { kind: 'disposition', callId: 'c1', code: '3' } as const;
    const other = { ...began, callId: 'c2' };
    const late = new Seat().do(login).do(began).do(ended).do(other);
    late.do({ ...ended, callId: 'c2', needsWrapUp: false });
    late.take();
    assert.is(late.do(note).take(), 'dispositionNoted c1');
    assert.is(late.state.name, 'ready');
    assert.is(late.do(note).take(), 'ignored disposition', 'the disposition is already recorded');
    const next = new Seat()
      .do(login)
      .do(began)
      .do(ended)
      .do(other)
      .do({ ...ended, callId: 'c2' });
    assert.is(next.state.pendingDispositionCallId, 'c2');
  });

  it("does not let a new agent enter a disposition for the previous agent's call", () => {
    const seat = new Seat().do(login).do(began).do(ended);
    assert.is(seat.do({ kind: 'login', agentId: '4712' }).state.pendingDispositionCallId, undefined);
  });

  it('replaces the previous agent when another logs in at the seat', () => {
    const seat = new Seat().do(login).do({ kind: 'login', agentId: '4712' });
    assert.is(seat.take(), 'ready, ready');
    assert.is(seat.state.agentId, '4712');
  });
});

const IN: Readonly<Record<AgentStateName, () => Seat>> = {
  loggedOut: () => new Seat(),
  ready: () => new Seat().do(login),
  notReady: () => new Seat().do(login).do({ kind: 'notReady', reason: 'lunch' }),
  talking: () => new Seat().do(login).do(began),
  wrapUp: () => new Seat().do(login).do(began).do(ended),
};

const EVENTS: readonly AgentEvent[] = [
  login,
  { kind: 'logout' },
  { kind: 'ready' },
  { kind: 'notReady', reason: 'lunch' },
  began,
  ended,
  { kind: 'disposition', callId: 'c1', code: '1' },
  { kind: 'disposition', callId: 'other', code: '1' },
  { kind: 'callEnded', callId: 'other', needsWrapUp: true },
  { kind: 'tick' },
];

/** The state after each of the events above, in order; `-` if the event is ignored. */
const MATRIX: Readonly<Record<AgentStateName, string>> = {
  loggedOut: 'ready - - - - - - - - loggedOut',
  ready: '- loggedOut - notReady talking - - - - ready',
  notReady: 'ready loggedOut ready notReady talking - - - - notReady',
  talking: '- talking talking talking - wrapUp talking - - talking',
  wrapUp: 'ready loggedOut ready notReady talking - ready - - wrapUp',
};

spec('agent state machine: every event in every state', (it) => {
  for (const [name, make] of Object.entries(IN)) {
    it(name, () => {
      const outcomes = EVENTS.map((event) => {
        const seat = make();
        seat.take();
        const before = seat.state;
        seat.do(event);
        const recorded = seat.take();
        // Every state change must be reported, because the ACD acts on the last one that it received.
        if (seat.state.name !== before.name) assert.match(recorded, new RegExp(`\\b${seat.state.name}\\b`));
        if (!recorded.startsWith('ignored')) return seat.state.name;
        assert.is(JSON.stringify(seat.state), JSON.stringify(before));
        return '-';
      });
      assert.is(outcomes.join(' '), MATRIX[name as AgentStateName]);
    });
  }
});
