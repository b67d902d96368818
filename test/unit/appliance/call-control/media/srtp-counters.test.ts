import { judgeCounting, missingCounters } from '../../../../../appliance/call-control/media/srtp-counters.js';
import { assert, spec } from '../../../../support/spec.js';

interface Stream {
  readonly ssrc: string;
  readonly into?: number;
  readonly out?: number;
  readonly rtcp?: number;
  /** By a party that does not encrypt. */
  readonly isSent?: boolean;
}

const PARTIES = ['patient', 'seat', 'colleague'];

/** As rtpengine 10.5.3 writes it, with what it says of the streams of each party. */
function record(...parties: readonly (readonly Stream[])[]): string {
  const tables = parties.map((streams, index) => [
    `ssrc_table-${String(index)}`,
    streams.map(({ ssrc, into = 0, out = 0, rtcp = 0, isSent = into > 0 }) => ({
      ssrc,
      in_srtp_index: String(into),
      in_srtcp_index: '0',
      in_payload_type: isSent ? '8' : '255',
      out_srtp_index: String(out),
      out_srtcp_index: String(rtcp),
      out_payload_type: out === 0 ? '255' : '8',
    })),
  ]);
  const tags = parties.map((_, index) => [`tag-${String(index)}`, { created: '1', tag: PARTIES[index] }]);
  return JSON.stringify({ ...Object.fromEntries([...tags, ...tables]), 'media-0': { tag: '0' } });
}

/** Who sends `one` encrypts, who sends `two` does not. */
const at = (one: number, two: number): string =>
  record(
    [{ ssrc: '1' }, { ssrc: '2', isSent: true }],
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

const judge = (before: string, now: string): string => judgeCounting(before, now, ['seat']);

spec('how far encrypted streams are', (it) => {
  it('is added where the next relay reads it: each stream once, and RTCP ahead of what may have been sent since', () => {
    const written = at(65_859, 70_000);
    const whole = `${written.slice(0, -1)}${missingCounters(written, ['seat']) ?? ''}}`;
    const { ssrc_table: table, ...rest } = JSON.parse(whole) as Record<string, unknown>;
    assert.equal(rest, JSON.parse(written));
    const stream = { in_srtcp_index: '0' };
    assert.equal(table, [
      {
        ...stream,
        ssrc: '1',
        in_srtp_index: '65859',
        out_srtp_index: '0',
        out_srtcp_index: '1000',
        in_payload_type: '8',
        out_payload_type: '255',
      },
      {
        ...stream,
        ssrc: '2',
        in_srtp_index: '0',
        out_srtp_index: '70000',
        out_srtcp_index: '1007',
        in_payload_type: '255',
        out_payload_type: '8',
      },
    ]);
    assert.is(missingCounters(whole, ['seat']), undefined, 'once is enough');
  });

  it('is not added to a call of which nothing is encrypted yet', () => {
    assert.is(missingCounters(record([], []), ['seat']), undefined);
    assert.is(missingCounters(at(0, 0).replace('"7"', '"0"'), ['seat']), undefined);
  });

  it('is that of who talks now, and not of who has handed the call on', () => {
    const handedOn = record(
      [{ ssrc: '2', out: 70_000 }],
      [{ ssrc: '2', out: 81_000 }],
      [{ ssrc: '2', out: 15_500 }],
    );
    assert.match(missingCounters(handedOn, ['colleague']) ?? '', /"out_srtp_index":"15500"/);
  });

  it('is that of who hears a stream, and not of an old copy that stays with its sender when both encrypt', () => {
    const handedOn = record([{ ssrc: '2', into: 81_036, out: 70_000 }], [], [{ ssrc: '2', out: 15_500 }]);
    const missing = missingCounters(handedOn, ['patient', 'colleague']) ?? '';
    assert.match(missing, /"in_srtp_index":"81036".*"out_srtp_index":"15500"/);
  });

  it('is known of two who encrypt when packets of both have passed', () => {
    const both = (one: number, two: number): string =>
      record(
        [
          { ssrc: '1', into: one },
          { ssrc: '2', out: two },
        ],
        [
          { ssrc: '1', out: one },
          { ssrc: '2', into: two },
        ],
      );
    const judgeBoth = (now: string): string => judgeCounting(both(70_000, 90_000), now, ['patient', 'seat']);
    assert.equal([both(70_050, 90_000), both(70_050, 90_050)].map(judgeBoth), ['unheard', 'kept']);
  });

  it('is right at the next relay when it counts on, and wrong when it has begun anew', () => {
    const before = at(65_859, 70_000);
    assert.is(judge(before, after(22, at(66_900, 71_100))), 'kept');
    assert.is(judge(before, after(22, at(900, 71_100))), 'lost', 'the phone is not heard');
    assert.is(judge(before, after(22, at(66_900, 5100))), 'lost', 'the phone hears nothing');
    assert.is(judge(before, record([], [])), 'lost', 'it knows of no stream');
    assert.is(judge(record([], []), at(900, 0)), 'lost', 'nobody knows where the call was');
  });

  it('is not known before packets have passed both ways', () => {
    assert.is(judge(at(65_859, 70_000), at(65_859, 70_000)), 'unheard');
    assert.is(judge(at(65_859, 70_000), at(65_900, 70_000)), 'unheard');
    assert.is(judge(at(900, 0), record([], [])), 'unheard', 'low numbers are right without being copied');
  });

  it('is unknown when a sender has leapt since the copy was made, or that is too long ago', () => {
    const before = at(1000, 9000);
    assert.is(judge(before, after(310, at(16_500, 24_500))), 'kept', 'as old as a copy gets');
    assert.is(judge(before, after(10, at(1500, 24_500))), 'lost', 'further than packets can have come');
    assert.is(judge(before, after(10, at(1500, 8000))), 'lost', 'behind the copy');
    assert.is(judge(before, after(10, at(1500, 9500), 1)), 'lost', 'whole turns: it cannot decrypt');
    assert.is(judge(before, after(1320, at(1464, 9464))), 'lost', 'a whole turn has passed');
  });

  it('is not hidden by the numbers of the copy, which stay with the party that does not encrypt', () => {
    const copied = [
      { ssrc: '1', into: 141_197 },
      { ssrc: '2', out: 41_039 },
    ];
    const now = record(copied, [
      { ssrc: '1', into: 141_819 },
      { ssrc: '2', out: 10_091 },
    ]);
    assert.is(judge(at(141_197, 41_039), after(10, now)), 'lost');
  });

  it('is unknown of a stream that has begun since the copy was made, if its numbers may have begun anew', () => {
    const begun = (out: number, isSent: boolean): string =>
      after(
        60,
        record(
          [{ ssrc: '3', isSent }],
          [
            { ssrc: '1', into: 4000 },
            { ssrc: '2', out: 9000 },
            { ssrc: '3', out },
          ],
        ),
      );
    assert.is(judge(at(1000, 9000), begun(700, true)), 'lost');
    assert.is(judge(at(1000, 9000), begun(40_000, true)), 'kept');
    assert.is(judge(at(1000, 9000), begun(700, false)), 'kept', 'the relay has just begun it itself');
  });
});
