import { RejectedMediaMonitor } from '#appliance/call-control/diagnostics/rejected-media.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import type { MediaFlow } from '#cluster/contracts/call-control.js';
import { assert, spec } from '#test/support/spec.js';

const sdpAt = (address: string, port: number): string =>
  `v=0\r\nc=IN IP4 ${address}\r\nm=audio ${String(port)} RTP/AVP 8\r\n`;

function flow(source: string, isAdmitted = true, port = 30_000): MediaFlow {
  return { source, target: `10.0.0.11:${String(port)}`, isAdmitted };
}

/** Monitors one party, whose SDP gives `sdpAddress` and whose source in rtpengine is 10.1.0.5:4000. */
function open(sdpAddress = '10.1.0.5') {
  const clock = new FakeClock();
  const party = { kind: 'seat', seatId: 's' } as const;
  const caller = { legId: 'c-0', party, sdp: sdpAt(sdpAddress, 4000), isAnswered: true, isHolding: false };
  const monitor = new RejectedMediaMonitor({
    calls: () => [{ mediaCallId: 'm', caller, other: undefined }],
    signalling: { lastSentSdp: () => sdpAt('10.0.0.11', 30_000) },
    media: { findSource: () => Promise.resolve('10.1.0.5:4000') },
    isPinned: (address) => address.startsWith('10.'),
    clock,
    log: openLog({ name: 'test', level: 'silent' }),
  });
  const list = (): string[] => monitor.list().map(({ reason, source }) => `${reason} ${source}`);
  const reportTwice = async (...flows: MediaFlow[]): Promise<string[]> => {
    await monitor.onFlows(flows);
    await monitor.onFlows(flows);
    return list();
  };
  return { clock, monitor, list, reportTwice };
}

spec('rejected media', (it) => {
  it('is reported with its source and the layer that rejects it', async () => {
    assert.equal(await open().reportTwice(flow('10.1.0.5:4000', false)), ['firewall 10.1.0.5:4000']);
    assert.equal(await open().reportTwice(flow('10.1.0.5:4002')), ['sdpMismatch 10.1.0.5:4002']);
    assert.equal(await open('192.168.1.2').reportTwice(flow('10.1.0.5:4002')), [
      'sourceChanged 10.1.0.5:4002',
    ]);
  });

  it('is not reported for a party that is silent or heard', async () => {
    assert.equal(await open().reportTwice(), []);
    assert.equal(await open().reportTwice(flow('10.9.0.9:1', false), flow('10.1.0.5:4000')), []);
    assert.equal(await open('192.168.1.2').reportTwice(flow('10.1.0.5:4000')), []);
  });

  it('is not reported after a single report', async () => {
    const { monitor, list } = open();
    for (const flows of [[flow('10.1.0.5:4002')], [], [flow('10.1.0.5:4002')]]) await monitor.onFlows(flows);
    assert.equal(list(), []);
  });

  it("is not reported for a sweep that covers a silent party's port", async () => {
    const flows = Array.from({ length: 20 }, (_, index) => flow('10.9.0.9:1', false, 30_000 + index));
    assert.equal(await open().reportTwice(...flows), []);
  });

  it('is limited to five addresses and expires', async () => {
    const { clock, list, reportTwice } = open();
    for (let host = 1; host <= 20; host += 1) await reportTwice(flow(`10.9.0.${String(host)}:1`, false));
    assert.is(list().length, 5);
    await clock.advance(15 * 60_000);
    assert.equal(list(), []);
  });
});
