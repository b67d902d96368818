import type { CallEvent, CallState } from '#appliance/call-control/calls/model/call-types.js';
import { PhoneWatch } from '#appliance/call-control/emergency/phone-watch.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { AGENT, CONSULTING, PATIENT, TALKING } from './call-states.js';

const log = openLog({ name: 'test', level: 'silent' });
const REPORTED = ['c phoneSilent c-1'];

/** Watches calls whose phones use TCP, and by default neither send audio nor respond. */
function open(t: TestContext, ...states: readonly CallState[]) {
  const clock = new FakeClock();
  const scene = { ping: 'silent', hasAudio: false, isMediaDown: false, isExpected: false };
  const actions = new Set<string>();
  const listeners = new Map<string, (change: object) => void>();
  const kept = new Set<string>();
  const asked: string[] = [];
  const sessionOf = (state: CallState) => ({
    state,
    // emergency-evidence.test.ts covers the judging of audio and responses, which acts on no leg.
    apply: (event: CallEvent) =>
      !['audioJudged', 'responseJudged'].includes(event.kind) &&
      actions.add(`${state.callId} ${event.kind} ${event.kind === 'phoneSilent' ? event.leg.legId : ''}`),
  });
  const watch = new PhoneWatch({
    events: { on: (name: string, listener: () => void) => listeners.set(name, listener) },
    calls: { sessions: new Map(states.map((state) => [state.callId, sessionOf(state)])) },
    legs: { endLostLeg: (legId: string) => actions.add(`ended ${legId}`) },
    seats: { registrar: { listConnected: () => [{ entry: { seat: { id: 's1' } } }] } },
    isPartnerUp: () => true,
    isExpected: () => scene.isExpected,
    media: {
      readStatistics: async () => {
        if (scene.isMediaDown) throw new Error('rtpengine is down');
        return { [AGENT.legId]: { packets: scene.hasAudio ? clock.monotonicMs() : 7 } };
      },
    },
    signalling: {
      keepDialog: (legId: string) => kept.add(legId),
      pingDialog: async () => scene.ping,
      confirmDialog: async (legId: string) => asked.push(legId),
    },
    clock,
    log,
  } as never);
  watch.start();
  t.defer(() => watch.stop());
  return {
    scene,
    asked,
    kept,
    adopt: () => listeners.get('adopted')?.({ call: states[0] }),
    after: async (ms: number) => {
      await clock.advance(ms);
      return [...actions];
    },
  };
}

spec('an adopted call (continuity rule 13)', (it) => {
  it('has each party without audio confirm its dialog once, the caller first, after any BYE has been resent', async (t) => {
    for (const [change, expected] of [
      [{}, [PATIENT.legId, AGENT.legId]],
      [{ hasAudio: true }, [PATIENT.legId]],
      [{ isMediaDown: true }, [PATIENT.legId, AGENT.legId]],
    ] as const) {
      const { scene, asked, adopt, after } = open(t, TALKING);
      Object.assign(scene, { ping: 'responded' }, change);
      adopt();
      await after(4500);
      assert.is(asked.length, 0);
      await after(500);
      assert.equal(asked, [...expected]);
      assert.equal([await after(60_000), asked.length], [[], expected.length]);
    }
  });
});

spec("the agent's phone in an emergency (ADR 89)", (it) => {
  it('is reported after 6 s without a sign, also without rtpengine, and is never hung up', async (t) => {
    for (const isMediaDown of [false, true]) {
      const { scene, after } = open(t, TALKING);
      scene.isMediaDown = isMediaDown;
      assert.equal([await after(5000), await after(1000), await after(40_000)], [[], REPORTED, REPORTED]);
    }
  });

  it('is not reported while it sends audio, responds, cannot be asked or is being adopted', async (t) => {
    for (const change of [
      { hasAudio: true },
      { ping: 'responded' },
      { ping: 'notAsked' },
      { isExpected: true },
    ]) {
      const { scene, after } = open(t, TALKING);
      Object.assign(scene, change);
      assert.equal(await after(10_000), [], JSON.stringify(change));
    }
  });

  it('has 12 s to reconnect after a takeover, unless it uses UDP', async (t) => {
    const tcp = open(t, TALKING);
    tcp.adopt();
    assert.equal([await tcp.after(11_000), await tcp.after(1000)], [[], REPORTED]);
    const udp = open(t, { ...TALKING, other: { ...AGENT, party: { kind: 'seat', seatId: 's2' } } });
    udp.adopt();
    assert.equal(await udp.after(6000), REPORTED);
  });

  it('is not replaced by a listening supervisor, or by a clinician who has not answered', async (t) => {
    for (const [role, isAnswered, expected] of [
      ['listen', true, REPORTED],
      ['participant', false, REPORTED],
      ['participant', true, []],
    ] as const) {
      const guests = [{ role, leg: { ...PATIENT, legId: 'c-2', isAnswered } }];
      assert.equal(await open(t, { ...TALKING, conference: { guests } as never }).after(6000), expected);
    }
  });

  it("is reported to the waiting emergency during a consultation, unlike the doctor's phone", async (t) => {
    const { after } = open(t, CONSULTING, {
      ...TALKING,
      callId: 'd',
      isEmergency: false,
      caller: AGENT,
      other: { ...AGENT, legId: 'd-1' },
      consultation: { ofCallId: 'c', legId: AGENT.legId } as never,
    });
    assert.equal(await after(6000), REPORTED);
  });
});

spec("the SIP engine's timeouts", (it) => {
  it('are suspended for a party that sends audio in an emergency, and for no other', async (t) => {
    for (const [call, hasAudio, expected] of [
      [TALKING, true, [AGENT.legId]],
      [
        { ...TALKING, name: 'waiting', caller: { ...PATIENT, legId: 'c-1' }, other: undefined },
        true,
        ['c-1'],
      ],
      [TALKING, false, []],
      [{ ...TALKING, isEmergency: false }, true, []],
    ] as const) {
      const { scene, kept, after } = open(t, call);
      scene.hasAudio = hasAudio;
      await after(12_000);
      assert.equal([...kept], expected);
    }
  });
});
