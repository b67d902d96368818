import { longestSilenceMs, parsePing } from '#test/support/box/ping-watch.js';
import { assert, spec } from '#test/support/spec.js';

const TEXT = `PING 10.77.0.11 (10.77.0.11) 56(84) bytes of data.
[100.000000] 64 bytes from 10.77.0.11: icmp_seq=1 ttl=64 time=0.05 ms
[100.005000] 64 bytes from 10.77.0.11: icmp_seq=2 ttl=64 time=0.05 ms
[100.105000] 64 bytes from 10.77.0.11: icmp_seq=22 ttl=64 time=0.05 ms
[100.105500] 64 bytes from 10.77.0.11: icmp_seq=22 ttl=64 time=0.55 ms (DUP!)
[100.405500] 64 bytes from 10.77.0.11: icmp_seq=80 ttl=64 time=0.05 ms

--- 10.77.0.11 ping statistics ---
81 packets transmitted, 4 received, +1 duplicates, 95% packet loss, time 405ms
`;

spec('ping-watch', (it) => {
  it('counts replies, duplicates and losses', () => {
    const report = parsePing(TEXT);
    assert.is(report.repliesMs.length, 5);
    assert.is(report.duplicates, 1);
    assert.is(report.lost, 76, 'the last request was still in flight');
    assert.ok(Number.isNaN(parsePing('').lost), 'loss is unknown without any ping output');
  });

  it('finds the longest silence within the given interval', () => {
    const report = parsePing(TEXT);
    assert.is(Math.round(longestSilenceMs(report, 100_000, 100_050)), 100);
    assert.is(Math.round(longestSilenceMs(report, 100_000, 100_500)), 300);
  });

  it('counts a final silence up to the end of the interval', () => {
    assert.is(Math.round(longestSilenceMs(parsePing(TEXT), 100_000, 102_405.5)), 2000);
  });

  it('throws if the address never replies again', () => {
    const report = parsePing(TEXT);
    assert.throws(() => longestSilenceMs(report, 100_500, 101_000), /no ping reply/);
    assert.throws(() => longestSilenceMs(parsePing(''), 0, 1), /no ping reply/);
  });
});
