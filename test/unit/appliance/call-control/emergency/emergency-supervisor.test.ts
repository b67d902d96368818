import type { DispatchEvent } from '#appliance/call-control/acd/model/dispatch-types.js';
import { CallEventEmitter } from '#appliance/call-control/calls/call-events.js';
import type { CallEvent, CallState } from '#appliance/call-control/calls/model/call-types.js';
import { nextCallState } from '#appliance/call-control/calls/model/next-call-state.js';
import { findTieNodeId } from '#appliance/call-control/calls/model/tie-trunk.js';
import { EmergencySupervisor } from '#appliance/call-control/emergency/emergency-supervisor.js';
import type { Staffing } from '#appliance/call-control/emergency/model/choose-nodes.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { assert, spec } from '#test/support/spec.js';
import { QueueBench } from '../acd/model/queue-bench.js';
import { ALONE, HELD, ORDINARY, REQUEUED, RINGING, SINCE_MS, TALKING } from './call-states.js';

const log = openLog({ name: 'test', level: 'silent' });
const NUMBERS = [{ departmentId: 'reception' }, { departmentId: 'emergency', isEmergency: true }];

/** One call and its supervisor, at a node without seats. */
class Scene {
  readonly clock = new FakeClock({ wallMs: SINCE_MS, monotonicMs: 9_000_000 });
  readonly acd = new QueueBench();
  readonly others = new Map<string, Staffing>();
  readonly ties = {
    unheardMs: 0,
    poll: () => this.others,
    avoidEncryption: () => this.applied.push('unencrypted'),
  };
  readonly applied: string[] = [];
  readonly #supervisor: EmergencySupervisor;
  isExpected = (): boolean => false;
  state: CallState;

  constructor(call: CallState) {
    this.state = call;
    if (call.queuePosition !== undefined) this.acd.arrive('c', { trigger: 'number' });
    const events = new CallEventEmitter(log);
    const listStates = () => [ORDINARY, this.state];
    this.#supervisor = new EmergencySupervisor({
      events,
      calls: {
        sessions: new Map([['c', this]]),
        get states() {
          return listStates();
        },
      },
      acd: Object.assign(this.acd, {
        apply: (event: DispatchEvent) => {
          this.acd.do(event);
        },
      }),
      dialPlan: { routing: { numbers: NUMBERS } },
      ties: this.ties,
      legs: {
        endLostLeg: (legId: string) => {
          this.apply({ kind: 'legEnded', legId, by: 'party' });
        },
      },
      isFenced: () => false,
      isExpected: () => this.isExpected(),
      clock: this.clock,
      log,
    } as never);
    events.emit('stateChanged', { call });
  }

  get agentsElsewhere() {
    return this.acd.state.entries['c']?.emergency?.agentsElsewhere;
  }

  get ringingNodeIds() {
    return Object.values(this.state.ringing).map(({ target }) => findTieNodeId(target));
  }

  apply(event: CallEvent): void {
    this.applied.push(event.kind);
    this.state = nextCallState(this.state, event, this.clock.wallMs()).state;
  }

  /** Advances the time, and returns the codes of the alarms. */
  async pass(ms: number): Promise<string[]> {
    await this.clock.advance(ms);
    return this.#supervisor.alarms.map(({ code }) => code);
  }
}

spec('the emergency supervisor', (it) => {
  it('raises an alarm from the 60th second of a hold until its end', async () => {
    const scene = new Scene(HELD);
    assert.equal([await scene.pass(59_999), await scene.pass(1)], [[], ['emergencyHeld']]);
    assert.equal(scene.state.supervision, { ...ALONE, attendance: 'held', alert: 'held' });
    scene.state = TALKING;
    assert.equal(await scene.pass(250), []);
  });

  it('raises an alarm for as long as an unanswered caller is on the line', async () => {
    const scene = new Scene(REQUEUED);
    scene.others.set('dr', 'busy');
    assert.equal([await scene.pass(9999), await scene.pass(1)], [[], ['emergencyUnanswered']]);
    scene.state = { ...scene.state, name: 'ended' };
    assert.equal(await scene.pass(250), []);
    assert.equal(scene.applied, ['externalRequested', 'supervisionChanged', 'adviceDue']);
  });

  it('waits 30 s instead while a phone rings here or elsewhere, and during a takeover', async () => {
    const scenes = [new Scene(REQUEUED), new Scene(REQUEUED), new Scene(REQUEUED)] as const;
    scenes[0].apply({ kind: 'seatOffered', offerId: 'o', seatId: 's1' });
    scenes[0].others.set('dr', 'busy');
    scenes[1].others.set('dr', 'free');
    scenes[2].acd.do({ kind: 'takingOver', isTakingOver: true });
    for (const scene of scenes)
      assert.equal([await scene.pass(29_999), await scene.pass(1)], [[], ['emergencyUnanswered']]);
  });

  it("leaves a call alone during its adoption, and while its queue entry is the partner's", async () => {
    const scene = new Scene(REQUEUED);
    scene.isExpected = () => true;
    await scene.pass(11_000);
    scene.isExpected = () => false;
    scene.acd.state = { ...scene.acd.state, node: 'b' };
    await scene.pass(1000);
    assert.equal(scene.applied, []);
  });

  it('clears the supervision of an emergency that was undone, even after a failed review', async () => {
    const scene = new Scene({ ...ORDINARY, supervision: ALONE });
    scene.isExpected = () => {
      throw new Error('failed');
    };
    await scene.pass(0);
    scene.isExpected = () => false;
    await scene.pass(250);
    assert.is(scene.state.supervision, undefined);
  });

  it('rings each other node once for as long as it has agents, and tells the ACD', async () => {
    const scene = new Scene(REQUEUED);
    scene.others.set('b', 'busy').set('dr', 'free');
    await scene.pass(2000);
    assert.equal([scene.ringingNodeIds, scene.agentsElsewhere], [['b', 'dr'], 'free']);
    scene.others.delete('dr');
    await scene.pass(250);
    assert.equal([scene.ringingNodeIds, scene.agentsElsewhere], [['b'], 'busy']);
  });

  it('waits a second longer each time that a node rejects the call', async () => {
    const scene = new Scene(REQUEUED);
    scene.others.set('dr', 'free');
    await scene.pass(0);
    for (const waitMs of [1000, 2000, 3000]) {
      scene.state = { ...scene.state, ringing: {} };
      await scene.pass(waitMs - 1);
      assert.equal(scene.ringingNodeIds, []);
      await scene.pass(1);
      assert.equal(scene.ringingNodeIds, ['dr']);
    }
  });

  it("never offers another node's call on, and rings unattended phones for it only if there is no agent", async () => {
    for (const [state, elsewhere] of [
      ['loggedOut', undefined],
      ['talking', 'busy'],
    ] as const) {
      const scene = new Scene({ ...RINGING, handedOverBy: 'b' });
      scene.others.set('dr', 'free');
      scene.acd.seat('s1', { state });
      await scene.pass(1000);
      assert.equal([scene.ringingNodeIds, scene.agentsElsewhere], [[], elsewhere]);
    }
  });

  it('ends only an offered call whose node has not asked for 15 s', async () => {
    const offered = { ...RINGING, handedOverBy: 'b' };
    for (const [call, unheardMs, name] of [
      [offered, Infinity, 'ended'],
      [offered, 14_999, 'waiting'],
      [RINGING, Infinity, 'waiting'],
    ] as const) {
      const scene = new Scene(call);
      scene.ties.unheardMs = unheardMs;
      await scene.pass(14_999);
      assert.is(scene.state.name, 'waiting');
      await scene.pass(1);
      assert.is(scene.state.name, name);
    }
  });

  it('gives up encryption after two failed offers, and not for offers that it has withdrawn', async () => {
    for (const isWithdrawn of [false, true]) {
      const scene = new Scene(REQUEUED);
      const seen = [];
      for (let offer = 0; offer < 3; offer += 1) {
        scene.others.set('dr', 'free');
        await scene.pass(3000);
        seen.push(scene.applied.includes('unencrypted'));
        const [legId = ''] = Object.keys(scene.state.ringing);
        if (!isWithdrawn) scene.apply({ kind: 'legFailed', legId, status: 488 });
        scene.others.clear();
        await scene.pass(250);
      }
      assert.equal(seen, [false, false, !isWithdrawn]);
    }
  });

  it('keeps another node ringing when a seat becomes free here, and adds none while an agent is being connected', async () => {
    const scene = new Scene(REQUEUED);
    scene.others.set('dr', 'free');
    await scene.pass(0);
    scene.state = { ...scene.state, name: 'connecting' };
    scene.others.set('b', 'free');
    await scene.pass(250);
    scene.acd.seat('s1');
    await scene.pass(250);
    assert.equal(scene.applied, ['externalRequested']);
  });
});
