import type { EndedBy } from '#appliance/call-control/ports/signalling-port.js';
import { CallEventEmitter } from '#appliance/call-control/calls/call-events.js';
import type { CallState } from '#appliance/call-control/calls/model/call-types.js';
import { openCall } from '#appliance/call-control/calls/model/next-call-state.js';
import { CallReports } from '#appliance/call-control/cdr/call-reports.js';
import type { LegQuality } from '#appliance/call-control/ports/media-port.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { FakeCallNode } from '#test/support/fakes/fake-call-node.js';
import { assert, spec } from '#test/support/spec.js';

const sdp = 'v=0\r\nm=audio 4000 RTP/AVP 8\r\n';
const party = { kind: 'trunk', trunkId: 'main', number: '13800138000' } as const;
const OPENED = openCall(
  {
    callId: 'c',
    sipCallId: 's',
    homeNodeId: 'a',
    direction: 'inbound',
    mediaCallId: 'm',
    dialled: '1',
    sdp,
    party,
  },
  0,
);
const caller = { ...OPENED.caller, isAnswered: true };
const other = { ...caller, legId: 'c-1', party: { kind: 'seat', seatId: 's1' } } as const;

/** A connected call. The seat's audio arrives complete, and the trunk's as the test says. */
function openBench({ responseMs = 0, packetMs = 20, quality = undefined as LegQuality | undefined } = {}) {
  const clock = new FakeClock();
  const log = openLog({ name: 'calls', level: 'silent' });
  const events = new CallEventEmitter(log);
  const sent = { trunk: 0, seat: 0, queries: 0 };
  const statistics = () => ({
    'c-0': { packets: sent.trunk, bytes: sent.trunk * (12 + 8 * packetMs), quality },
    'c-1': { packets: sent.seat, bytes: sent.seat * 172, quality: undefined },
  });
  const readStatistics = async () => {
    const read = statistics();
    sent.queries += 1;
    await clock.sleep(responseMs);
    return read;
  };
  const reports = new CallReports({
    events,
    media: { isHung: false, readStatistics },
    signalling: { lastSentSdp: () => sdp },
    seats: { devicesOf: () => [] },
    registrar: { list: () => [] },
    clock,
    log,
  });
  const change = (changes: Partial<CallState> = {}): void =>
    events.emit('stateChanged', { call: { ...OPENED, name: 'talking', caller, other, ...changes } });
  change();
  return {
    sent,
    events,
    change,
    talk: async (seconds: number, share = 1) => {
      for (let tenth = 0; tenth < seconds * 10; tenth += 1) {
        sent.trunk += (share * 100) / packetMs;
        sent.seat += 5;
        await clock.advance(100);
      }
    },
    /** Returns the loss of each leg, and then the findings. */
    finish: () => {
      const { legs, findings } = reports.finish('c', statistics())!;
      const named = findings.map(({ trunk, seat, diagnosis }) => `${trunk ?? seat ?? ''} ${diagnosis}`);
      return [...legs.map(({ lossPercent }) => lossPercent && Math.round(lossPercent)), ...named];
    },
  };
}

const LOSSY = { quality: { lossPercent: 12, jitterMs: 3, roundTripMs: 10 } };
/** The phases are `seconds:share of the trunk's packets that arrive`. */
const CASES: readonly (readonly [string, string, readonly unknown[], Parameters<typeof openBench>[0]?])[] = [
  ['a clean call of 4 s', '4:1', [0, 0]],
  ['a call that is too short', '2:0', [undefined, undefined]],
  ['10 % loss', '30:0.9', [10, 0, 'main packetLoss']],
  ['packets of 40 ms', '30:1', [0, 0], { packetMs: 40 }],
  ['a slow rtpengine', '30:1', [0, 0], { responseMs: 300 }],
  ['silence suppression', '3:1 2:0.05 4:1 6:0.05 12:1 8:0.05 6:1 20:0', [undefined, 0]],
  ['one pause in a short call', '2:1 0.5:0 2:1', [undefined, 0]],
  ['audio that ends just before the BYE', '18:1 1:0', [0, 0]],
  ['one-way audio', '10:0', [100, 0, 'main noAudio']],
  ['audio that stops', '15:1 20:0', [0, 0, 'main audioStopped']],
  ['audio that stops and returns', '15:1 20:0 20:1', [undefined, 0, 'main audioStopped']],
  ['loss that RTCP confirms', '30:0.9', [12, 0, 'main packetLoss'], LOSSY],
  ['loss on the way to the phone', '30:1', [0, 12, 's1 packetLoss'], LOSSY],
];

spec('the call report', (it) => {
  for (const [name, phases, expected, options] of CASES)
    it(`measures ${name}`, async () => {
      const { talk, finish } = openBench(options);
      for (const [seconds, share] of phases.split(' ').map((phase) => phase.split(':')))
        await talk(Number(seconds), Number(share));
      assert.equal(finish(), expected);
    });

  it('expects no audio from a party that holds the call, or that bypasses rtpengine', async () => {
    for (const changes of [
      { caller: { ...caller, isHolding: true } },
      { other: { ...other, isUnmetered: true as const } },
    ]) {
      const { talk, change, finish } = openBench();
      await talk(12);
      change(changes);
      await talk(60, 0);
      assert.equal(finish(), [0, 0]);
    }
  });

  it('asks rtpengine for one call at a time, and not after a handoff', async () => {
    const { talk, change, events, sent } = openBench({ responseMs: 1000 });
    change({ callId: 'd' });
    await talk(1.5);
    assert.is(sent.queries, 1);
    for (const callId of ['c', 'd']) events.emit('released', { call: { ...OPENED, callId } });
    await talk(30);
    assert.is(sent.queries, 1);
  });

  it("says who gave up or was cut off, but blames no party for Wardline's own end", async () => {
    const clock = new FakeClock();
    const node = new FakeCallNode('a', clock);
    const end = async (cause: string, by: EndedBy, isLost = false) => {
      const callId = node.calls('13800138000', '01065129000');
      await clock.advance(100);
      node.control.sip.onLeg({
        kind: 'ended',
        legId: `${callId}-0`,
        by,
        cause,
        isLost,
      });
      await clock.advance(100);
      return node.reports.get(callId)?.endedBy;
    };
    assert.equal(await end('cancelled', 'party'), { isCaller: true, trunk: 'main', isDropped: false });
    assert.equal(await end('out of reach', 'network', true), {
      isCaller: true,
      trunk: 'main',
      isDropped: true,
    });
    assert.is(await end('sent elsewhere', 'wardline'), undefined);
  });

  it('names a refused forwarded call once, a full trunk and a phone that is not registered', async () => {
    const clock = new FakeClock();
    const node = new FakeCallNode('a', clock);
    const callId = node.calls('13800138000', '01065129120');
    const session = node.control.calls.sessions.get(callId)!;
    const mobile = { kind: 'trunk', trunkIds: ['main'], number: '+8613900000077' } as const;
    for (const target of [
      mobile,
      mobile,
      { ...mobile, trunkIds: [] },
      { kind: 'seat', seatId: 'seat-8006' } as const,
    ]) {
      session.apply({ kind: 'dialled', target });
      await clock.advance(10);
      for (const leg of Object.values(session.state.ringing))
        if (leg.target === target) node.control.sip.onLeg({ kind: 'failed', legId: leg.legId, status: 403 });
    }
    node.control.sip.onLeg({ kind: 'ended', legId: `${callId}-0`, by: 'party', cause: 'cancelled' });
    await clock.advance(10);
    assert.equal(
      node.reports.get(callId)?.findings.map(({ diagnosis }) => diagnosis),
      ['forwardedCallerId', 'noTrunk', 'phoneUnreachable'],
    );
  });
});
