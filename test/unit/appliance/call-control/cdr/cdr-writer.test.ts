import type { CallReport } from '#cluster/schema/call-report.js';
import type { CallEnd } from '#cluster/store/cdr/cdr-port.js';
import type { CallEvent, CallState } from '#appliance/call-control/calls/model/call-types.js';
import { nextCallState, openCall } from '#appliance/call-control/calls/model/next-call-state.js';
import { CdrWriter } from '#appliance/call-control/cdr/cdr-writer.js';
import { shiftTimestamps } from '#appliance/call-control/calls/model/clock-offset.js';
import { FakeClock } from '#cluster/base/clock.js';
import { FakeCdrs } from '#test/support/fakes/fake-call-records.js';
import { assert, spec } from '#test/support/spec.js';
import type { CallbackUpdate } from '#appliance/call-control/cdr/call-observer.js';

const URGENT = {
  departmentId: 'emergency',
  priority: 9,
  skills: [],
  arrivedWallMs: 0,
  trigger: 'number 120',
};
const REASON = { key: 'route.number', ruleId: '120', values: { number: '120' } };

/** @param staff Agent IDs, keyed by seat ID. */
function bench(staff: Readonly<Record<string, string>> = {}) {
  const clock = new FakeClock();
  const store = new FakeCdrs('a', clock);
  const records = new CdrWriter({
    records: store,
    generation: () => 1,
    agentOf: (seatId) => staff[seatId],
    nextId: () => 't1',
    usesTls: (legId) => legId === 'c-2',
  });
  let state: CallState = openCall(
    {
      callId: 'c',
      sipCallId: 's',
      homeNodeId: 'a',
      direction: 'inbound',
      mediaCallId: 'm',
      sdp: '',
      dialled: '120',
      party: { kind: 'trunk', trunkId: 'main', number: '13800000000' },
    },
    clock.wallMs(),
  );
  const apply = (...events: readonly CallEvent[]): CallState => {
    for (const event of events) {
      const next = nextCallState(state, event, clock.wallMs());
      state = next.state;
      records.onState(state);
      for (const effect of next.effects) if (effect.kind === 'note') records.onStep(state, effect.step);
    }
    return state;
  };
  const setClock = (byMs: number): void => {
    clock.jumpWall(byMs);
    state = shiftTimestamps(state, byMs);
    records.onState(state);
  };
  return { clock, store, records, apply, setClock };
}

spec('CDR across a clock step', (it) => {
  it('has the correct waiting and talk times', async () => {
    const { clock, store, records, apply, setClock } = bench();
    apply({ kind: 'queued', queuePosition: URGENT }, { kind: 'seatOffered', offerId: 'o', seatId: 's1' });
    setClock(5 * 3_600_000);
    await clock.advance(10_000);
    const state = apply(
      { kind: 'legAnswered', legId: 'c-1', sdp: '' },
      { kind: 'offerGranted', offerId: 'o', seatId: 's1' },
      { kind: 'joined', legId: 'c-1' },
    );
    setClock(-3_600_000);
    await clock.advance(20_000);
    records.onClosed(state, 'completed', undefined);
    const { call, steps } = (await store.findCall('c')) ?? {};
    assert.equal([call?.waitedMs, call?.talkedMs], [10_000, 20_000]);
    assert.is(steps?.filter(({ kind }) => kind === 'opened').length, 1);
  });
});

spec('CDR of a call with a survey', (it) => {
  it('keeps the agent after a takeover, and does not count the survey as talk time', async () => {
    const { clock, apply } = bench();
    const survey = {
      questionnaireId: 'q',
      questions: [],
      departmentId: 'd',
      agentLegId: 'c-1',
      seatId: 's1',
    };
    apply(
      { kind: 'dialled', target: { kind: 'seat', seatId: 's1' } },
      { kind: 'legAnswered', legId: 'c-1', sdp: '' },
      { kind: 'joined', legId: 'c-1' },
      { kind: 'surveyPlanned', survey },
    );
    await clock.advance(20_000);
    const state = apply({ kind: 'legEnded', legId: 'c-1', by: 'party' });
    const partner = bench({ s1: '1001' });
    await partner.clock.advance(35_000);
    partner.records.onState(state);
    partner.records.onClosed(state, 'completed', undefined);
    const { call } = (await partner.store.findCall('c')) ?? {};
    assert.equal([call?.agent, call?.talkedMs], ['1001', 20_000]);
  });
});

spec('CDR of a transferred call', (it) => {
  it('names the agent, if any, and the encryption of each leg', async () => {
    const { store, apply } = bench({ s1: '1001' });
    apply(
      { kind: 'queued', queuePosition: URGENT },
      { kind: 'seatOffered', offerId: 'o', seatId: 's1' },
      { kind: 'legAnswered', legId: 'c-1', sdp: '' },
      { kind: 'offerGranted', offerId: 'o', seatId: 's1' },
      { kind: 'joined', legId: 'c-1' },
    );
    assert.is((await store.findCall('c'))?.call.agent, '1001');
    apply(
      { kind: 'transferRequested', legId: 'c-1', isReferred: true, to: { kind: 'seat', seatId: 'ward' } },
      { kind: 'legAnswered', legId: 'c-2', sdp: 'v=0\r\nm=audio 4000 RTP/SAVP 8\r\n' },
      { kind: 'joined', legId: 'c-2' },
    );
    const { call, steps = [] } = (await store.findCall('c')) ?? {};
    assert.equal([call?.seat, call?.agent], ['ward', null]);
    const answers = steps.filter(({ kind }) => kind === 'answered').map(({ detail }) => detail);
    assert.equal(answers, [
      { seat: 's1', agent: '1001', encryption: 'sip+rtp' },
      { seat: 'ward', encryption: 'tls+srtp' },
    ]);
    assert.equal(
      steps.flatMap(({ detail }) => detail['callerEncryption'] ?? []),
      ['sip+rtp'],
    );
  });
});

spec('callback record', (it) => {
  it('is closed although the stored record predates a power failure that reset the generations', async () => {
    const { store, records } = bench();
    const queuePosition: CallbackUpdate = {
      entryId: 'e',
      callId: 'c',
      department: 'fever',
      priority: 0,
      skills: [],
      trigger: undefined,
      number: '13800138000',
      trunkId: 'main',
      homeNodeId: 'a',
      arrivedWallMs: 5,
      attempts: 0,
      reason: 'requested',
      state: 'waiting',
    };
    store.callback({ ...queuePosition, generation: 6 });
    records.onCallback({ ...queuePosition, state: 'done', generation: 7 });
    assert.equal(await store.findCallbacks('a', Infinity), []);
  });
});

spec('CDR of an emergency', (it) => {
  it('records the triggering number and becomes ordinary when undone after the answer', async () => {
    const { store, records, apply } = bench();
    const triggerId = records.onTrigger(
      'c',
      { kind: 'number' },
      { action: { kind: 'emergency' }, reason: REASON },
      'done',
    );
    apply(
      { kind: 'queued', queuePosition: URGENT, rule: '120' },
      { kind: 'seatOffered', offerId: 'o', seatId: 's1' },
      { kind: 'legAnswered', legId: 'c-1', sdp: '' },
      { kind: 'offerGranted', offerId: 'o', seatId: 's1' },
      { kind: 'joined', legId: 'c-1' },
    );
    assert.is((await store.findCall('c'))?.call.isEmergency, true);
    apply({ kind: 'emergencyUndone' });
    records.onUndone(triggerId);
    const history = await store.findCall('c');
    assert.is(history?.call.isEmergency, false);
    const [trigger] = history?.triggers ?? [];
    assert.equal([trigger?.input, trigger?.word, trigger?.outcome], ['number', '120', 'done']);
    assert.ok(trigger?.undoneWallMs !== null);
  });

  it('stays marked as an emergency when the caller abandons', async () => {
    const { store, apply } = bench();
    apply({ kind: 'queued', queuePosition: URGENT }, { kind: 'legEnded', legId: 'c-0', by: 'party' });
    assert.is((await store.findCall('c'))?.call.isEmergency, true);
  });

  it('is closed by the partner when the node fails between the end of the call and of its CDR', async () => {
    const ended = bench().apply(
      { kind: 'queued', queuePosition: URGENT },
      { kind: 'legEnded', legId: 'c-0', by: 'party' },
    );
    const partner = bench();
    partner.records.onClosed(ended, 'abandoned', undefined);
    const { call } = (await partner.store.findCall('c')) ?? {};
    assert.equal([call?.endReason, call?.isEmergency, call?.department], ['abandoned', true, 'emergency']);
  });
});

spec("a CDR's report", (it) => {
  const close = (event: CallEvent, report: CallReport): CallEnd | undefined => {
    const { store, records, apply } = bench();
    const ends: CallEnd[] = [];
    store.close = (_callId, end) => void ends.push(end);
    records.onClosed(apply(event), 'refused', report);
    return ends[0];
  };

  it('is stored with the MOS of the worse leg, and a busy callee is no fault', () => {
    const legs = [{ isCaller: true, mos: 4.4 }, { isCaller: false, mos: 2.3 }, { isCaller: false }];
    const report = { findings: [{ isCaller: false, diagnosis: 'busy' }], legs };
    const end = close({ kind: 'legEnded', legId: 'c-0', by: 'party' }, report);
    assert.equal(
      [end?.mos, end?.detail],
      [2.3, { reason: 'refused', callerEncryption: 'sip+rtp', report: JSON.stringify(report) }],
    );
  });

  it('says why Wardline itself has rejected the call', () => {
    const end = close({ kind: 'callerAnswerFailed', status: 488 }, { findings: [], legs: [] });
    assert.is(end?.detail?.['fault'], 'codec');
  });
});
