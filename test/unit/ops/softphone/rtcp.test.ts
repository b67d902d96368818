import { readRtcp, Reception, shortTime, writeRtcp, type ReportBlock } from '#ops/softphone/rtcp.js';
import { SrtcpContext } from '#ops/softphone/srtcp.js';
import { assert, spec } from '#test/support/spec.js';

const FRAME = 160;
const FRAME_MS = 20;

/** Feeds packets to `reception`, one every 20 ms plus the delay that `late` returns. */
function hear(reception: Reception, sequences: readonly number[], late: (index: number) => number = () => 0) {
  for (const [index, sequence] of sequences.entries())
    reception.onPacket(sequence & 0xffff, sequence * FRAME, sequence * FRAME_MS + late(index));
}

const range = (from: number, to: number): number[] =>
  Array.from({ length: to - from }, (_, index) => from + index);

spec('RTCP', (it) => {
  const block: ReportBlock = {
    source: 7,
    fractionLost: 25,
    lost: 300,
    highest: 70_000,
    jitter: 12,
    lastReport: 0xa1b2_c3d4,
    delay: 65_536,
  };

  it('round-trips a sender report and a receiver report', () => {
    const sender = { nowMs: 12_500, timestamp: 1, packets: 2, bytes: 320 };
    const stamp = shortTime(12_500);
    const sent = writeRtcp(9, 'nine', sender, [block]);
    assert.equal(readRtcp(sent), [{ from: 9, stamp, blocks: [block] }]);
    assert.equal(readRtcp(writeRtcp(9, 'nine', undefined, [block, block])), [
      { from: 9, stamp: undefined, blocks: [block, block] },
    ]);
    // RFC 3550 6.1: a report comes first, then the sender's CNAME.
    assert.equal(
      [sent[1], sent[53], sent.subarray(60, 66).toString('latin1')],
      [200, 202, '\u0001\u0004nine'],
    );
    assert.is(sent.length % 4, 0);
  });

  it('returns no reports for truncated or foreign packets', () => {
    const sent = writeRtcp(9, 'nine', undefined, [block]);
    for (let bytes = 0; bytes < 32; bytes += 1) assert.equal(readRtcp(sent.subarray(0, bytes)), []);
    assert.equal(readRtcp(Buffer.alloc(40, 0xff)), []);
  });

  it('reports no loss or jitter for a complete stream, even across a sequence wraparound', () => {
    const reception = new Reception(7, 65_500);
    hear(reception, range(65_500, 65_600));
    const { fractionLost, lost, highest, jitter, lastReport } = reception.takeBlock(0);
    assert.equal([fractionLost, lost, highest, jitter, lastReport], [0, 0, 65_599, 0, 0]);
  });

  it('reports the loss fraction since the last report and the cumulative loss count', () => {
    const reception = new Reception(7, 0);
    const fifths = range(0, 100).filter((sequence) => sequence % 5 !== 3);
    hear(reception, fifths);
    const first = reception.takeBlock(0);
    assert.equal([first.fractionLost, first.lost], [51, 20]);
    hear(reception, range(100, 200));
    const second = reception.takeBlock(0);
    assert.equal([second.fractionLost, second.lost], [0, 20]);
  });

  it('computes the RFC 3550 A.8 jitter when alternate packets are 10 ms late', () => {
    const reception = new Reception(7, 0);
    hear(reception, range(0, 200), (index) => (index % 2) * 10);
    const { jitter } = reception.takeBlock(0);
    assert.ok(Math.abs(jitter - 80) <= 1, String(jitter));
  });

  it("reports the delay since the last sender report, for the peer's round-trip time", () => {
    const reception = new Reception(7, 0);
    reception.onSenderReport(42, 1000);
    const { lastReport, delay } = reception.takeBlock(1500);
    assert.equal([lastReport, delay], [42, 32_768]);
  });
});

spec('SRTCP', (it) => {
  const master = Buffer.from(Array.from({ length: 30 }, (_, index) => index * 7));
  const packet = writeRtcp(9, 'a name that nobody reads', undefined, []);

  it('round-trips a packet and leaves only the header and SSRC unencrypted', () => {
    const [sender, receiver] = [new SrtcpContext(master), new SrtcpContext(master)];
    const [first, second] = [sender.protect(packet), sender.protect(packet)];
    assert.not.equal(first, second);
    assert.equal(first.subarray(0, 8), packet.subarray(0, 8));
    assert.not.ok(first.includes('name'));
    for (const encrypted of [second, first]) assert.equal(receiver.unprotect(encrypted), packet);
  });

  it('rejects a modified packet or one protected with another key', () => {
    const encrypted = new SrtcpContext(master).protect(packet);
    assert.is(new SrtcpContext(Buffer.alloc(30)).unprotect(encrypted), undefined);
    encrypted[12] = (encrypted[12] ?? 0) ^ 1;
    assert.is(new SrtcpContext(master).unprotect(encrypted), undefined);
    assert.is(new SrtcpContext(master).unprotect(Buffer.alloc(8)), undefined);
  });
});
