import { goesOnCounting, missingCounters } from '../../../../appliance/media/srtp-counters.js';
import { assert, spec } from '../../../support/spec.js';

interface Stream {
  readonly ssrc: string;
  readonly into?: number;
  readonly out?: number;
  readonly rtcp?: number;
}

/** As rtpengine 10.5.3 writes it, with what it says of the streams of each party. */
function record(...parties: readonly (readonly Stream[])[]): string {
  const tables = parties.map((streams, index) => [
    `ssrc_table-${String(index)}`,
    streams.map(({ ssrc, into = 0, out = 0, rtcp = 0 }) => ({
      ...{ ssrc, in_srtp_index: String(into), in_srtcp_index: '0' },
      ...{ in_payload_type: into === 0 ? '255' : '8', out_srtp_index: String(out) },
      ...{ out_srtcp_index: String(rtcp), out_payload_type: out === 0 ? '255' : '8' },
    })),
  ]);
  return JSON.stringify({ json: { created: '1' }, ...Object.fromEntries(tables), 'media-0': { tag: '0' } });
}

/** Who sends `one` encrypts, who sends `two` does not. */
const at = (one: number, two: number): string =>
  record(
    [{ ssrc: '1' }, { ssrc: '2' }],
    [
      { ssrc: '1', into: one },
      { ssrc: '2', out: two, rtcp: 7 },
    ],
  );

/** With what it says of a port: when the last packet came, and how many it could not use. */
const after = (seconds: number, written: string, errors = 0): string =>
  JSON.stringify({
    ...(JSON.parse(written) as object),
    'stream-0': { last_packet: String(seconds), 'stats-errors': String(errors) },
  });

spec('how far encrypted streams are', (it) => {
  it('is added where the next relay reads it: each stream once, and RTCP ahead of what may have been sent since', () => {
    const written = at(65_859, 70_000);
    const whole = `${written.slice(0, -1)}${missingCounters(written) ?? ''}}`;
    const { ssrc_table: table, ...rest } = JSON.parse(whole) as Record<string, unknown>;
    assert.equal(rest, JSON.parse(written));
    const stream = { in_srtcp_index: '0' };
    assert.equal(table, [
      {
        ...{ ...stream, ssrc: '1', in_srtp_index: '65859', out_srtp_index: '0', out_srtcp_index: '1000' },
        ...{ in_payload_type: '8', out_payload_type: '255' },
      },
      {
        ...{ ...stream, ssrc: '2', in_srtp_index: '0', out_srtp_index: '70000', out_srtcp_index: '1007' },
        ...{ in_payload_type: '255', out_payload_type: '8' },
      },
    ]);
    assert.is(missingCounters(whole), undefined, 'once is enough');
  });

  it('is not added to a call of which nothing is encrypted yet', () => {
    assert.is(missingCounters(record([], [])), undefined);
    assert.is(missingCounters(at(0, 0).replace('"7"', '"0"')), undefined);
  });

  it('is right at the next relay when it counts on, and wrong when it has begun anew', () => {
    const before = at(65_859, 70_000);
    assert.ok(goesOnCounting(before, at(65_859, 70_000)), 'no packet has come yet');
    assert.ok(goesOnCounting(before, after(22, at(66_900, 71_100))));
    assert.not.ok(goesOnCounting(before, after(22, at(900, 71_100))), 'the phone is not heard');
    assert.not.ok(goesOnCounting(before, after(22, at(66_900, 5100))), 'the phone hears nothing');
    assert.not.ok(goesOnCounting(before, record([], [])), 'it knows of no stream');
    assert.not.ok(goesOnCounting(record([], []), at(900, 0)), 'nobody knows where the call was');
    assert.ok(goesOnCounting(at(900, 0), record([], [])), 'low numbers are right without being copied');
  });

  it('is unknown when a sender has leapt since the copy was made, or that is too long ago', () => {
    const before = at(1000, 9000);
    assert.ok(goesOnCounting(before, after(310, at(16_500, 24_500))), 'as old as a copy gets');
    assert.not.ok(goesOnCounting(before, after(10, at(1500, 24_500))), 'further than packets can have come');
    assert.not.ok(goesOnCounting(before, after(10, at(1500, 8000))), 'behind the copy');
    assert.not.ok(goesOnCounting(before, after(10, at(1500, 9500), 1)), 'whole turns: it cannot decrypt');
    assert.not.ok(goesOnCounting(before, after(1320, at(1464, 9464))), 'a whole turn has passed');
  });
});
