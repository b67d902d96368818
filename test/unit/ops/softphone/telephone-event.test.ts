import { DtmfDetector, dtmfEventPackets, dtmfTonePackets } from '#ops/softphone/telephone-event.js';
import { assert, spec } from '#test/support/spec.js';

spec('DTMF in RTP', (it) => {
  it('detects every digit once, although its end is sent three times', () => {
    const hearing = new DtmfDetector();
    const keys = Array.from('0123456789*#ABCD');
    const heard = keys.flatMap((key, index) =>
      dtmfEventPackets(key, 101, index * 4000, 1).map((packet) => hearing.detect(packet)),
    );
    assert.is(heard.filter((key) => key !== undefined).join(''), keys.join(''));
  });

  it('detects a digit when two of its three end packets are lost', () => {
    const [, , , , , , , last] = dtmfEventPackets('7', 101, 0, 1);
    assert.is(new DtmfDetector().detect(last ?? Buffer.alloc(0)), '7');
  });

  it('sends one timestamp, a marker on the first packet and a duration that grows to 100 ms', () => {
    const packets = dtmfEventPackets('5', 96, 4242, 9);
    assert.equal([...new Set(packets.map((packet) => packet.readUInt32BE(4)))], [4242]);
    assert.equal(
      packets.map((packet) => (packet[1] ?? 0) >> 7),
      [1, 0, 0, 0, 0, 0, 0, 0],
    );
    assert.equal(
      packets.map((packet) => packet.readUInt16BE(14)),
      [160, 320, 480, 640, 800, 800, 800, 800],
    );
  });

  it('sends an in-band digit as 100 ms of audio with advancing timestamps', () => {
    const packets = dtmfTonePackets('5', { codec: 'PCMA', payloadType: 8 }, 1000, 9);
    assert.equal(
      packets.map((packet) => [packet[1], packet.readUInt32BE(4), packet.length]),
      [1160, 1320, 1480, 1640, 1800].map((stamp) => [8, stamp, 172]),
    );
  });

  it('rejects an invalid digit and ignores packets that are not DTMF events', () => {
    assert.throws(() => dtmfEventPackets('x', 101, 0, 1), /invalid DTMF digit "x"/);
    assert.throws(() => dtmfEventPackets('12', 101, 0, 1), /invalid DTMF digit/);
    assert.is(new DtmfDetector().detect(Buffer.alloc(12)), undefined);
    const [packet = Buffer.alloc(0)] = dtmfEventPackets('1', 101, 0, 1).slice(-1);
    packet[12] = 200;
    assert.is(new DtmfDetector().detect(packet), undefined);
  });
});
