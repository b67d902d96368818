import { checkCounterContinuity, missingCounters } from '#appliance/call-control/media/srtp-counters.js';
import { assert, spec } from '#test/support/spec.js';

interface Stream {
  readonly ssrc: string;
  readonly into?: number;
  readonly out?: number;
  readonly rtcp?: number;
  /** Whether a party sends the stream, even one that does not use SRTP. */
  readonly isSent?: boolean;
}

const PARTIES = ['patient', 'seat', 'colleague'];

/** Builds a record in the format of rtpengine 10.5.3 from each party's streams. */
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

/** The sender of `one` uses SRTP; the sender of `two` does not. */
const at = (one: number, two: number): string =>
  record(
    [{ ssrc: '1' }, { ssrc: '2', isSent: true }],
    [
      { ssrc: '1', into: one },
      { ssrc: '2', out: two, rtcp: 7 },
    ],
  );

/** Adds port statistics to a record: the time of the last packet and the error count. */
const after = (seconds: number, written: string, errors = 0): string =>
  JSON.stringify({
    ...(JSON.parse(written) as object),
    'stream-0': { last_packet: String(seconds), 'stats-errors': String(errors) },
  });

const judge = (before: string, now: string): string => checkCounterContinuity(before, now, ['seat']);

spec('SRTP counters', (it) => {
  it('are added where the next rtpengine reads them, once per stream and with the RTCP index advanced', () => {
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
    assert.is(missingCounters(whole, ['seat']), undefined, 'the field is added only once');
  });

  it('are not added before anything has been encrypted', () => {
    assert.is(missingCounters(record([], []), ['seat']), undefined);
    assert.is(missingCounters(at(0, 0).replace('"7"', '"0"'), ['seat']), undefined);
  });

  it('come from the current party, not from the one that transferred the call', () => {
    const handedOn = record(
      [{ ssrc: '2', out: 70_000 }],
      [{ ssrc: '2', out: 81_000 }],
      [{ ssrc: '2', out: 15_500 }],
    );
    assert.match(missingCounters(handedOn, ['colleague']) ?? '', /"out_srtp_index":"15500"/);
  });

  it("take the outbound index from the receiver, not from the sender's stale replica, when both use SRTP", () => {
    const handedOn = record([{ ssrc: '2', into: 81_036, out: 70_000 }], [], [{ ssrc: '2', out: 15_500 }]);
    const missing = missingCounters(handedOn, ['patient', 'colleague']) ?? '';
    assert.match(missing, /"in_srtp_index":"81036".*"out_srtp_index":"15500"/);
  });

  it('are confirmed for two SRTP parties only when both have sent packets', () => {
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
    const judgeBoth = (now: string): string =>
      checkCounterContinuity(both(70_000, 90_000), now, ['patient', 'seat']);
    assert.equal([both(70_050, 90_000), both(70_050, 90_050)].map(judgeBoth), ['noRtp', 'kept']);
  });

  it('are kept when the new rtpengine continues counting and lost when it restarts', () => {
    const before = at(65_859, 70_000);
    assert.is(judge(before, after(22, at(66_900, 71_100))), 'kept');
    assert.is(judge(before, after(22, at(900, 71_100))), 'lost', 'the phone is not heard');
    assert.is(judge(before, after(22, at(66_900, 5100))), 'lost', 'the phone hears nothing');
    assert.is(judge(before, record([], [])), 'lost', 'the new rtpengine knows no stream');
    assert.is(judge('', at(900, 0)), 'lost', 'there is no previous record');
  });

  it('are kept for a call that was too new to have been saved, unless a stream may have wrapped', () => {
    const unsaved = after(0, record([], []));
    assert.is(judge(unsaved, after(2, at(9000, 30_000))), 'kept');
    assert.is(judge(unsaved, after(2, at(40, 30_000))), 'kept', "the phone's packets were authenticated");
    assert.is(judge(unsaved, after(2, at(9000, 40))), 'lost', 'the other party may have wrapped');
    assert.is(judge(unsaved, after(30, at(9000, 30_000))), 'lost', 'a save has been missed');
  });

  it('are undecided until packets have passed in both directions', () => {
    assert.is(judge(at(65_859, 70_000), at(65_859, 70_000)), 'noRtp');
    assert.is(judge(at(65_859, 70_000), at(65_900, 70_000)), 'noRtp');
    assert.is(judge(at(900, 0), record([], [])), 'noRtp', 'low indexes are correct without being replicated');
  });

  it('are lost when the sender has jumped or the replica is too old', () => {
    const before = at(1000, 9000);
    assert.is(judge(before, after(310, at(16_500, 24_500))), 'kept', 'the maximum age of a replica');
    assert.is(
      judge(before, after(10, at(1500, 24_500))),
      'lost',
      'more packets than the elapsed time allows',
    );
    assert.is(judge(before, after(10, at(1500, 8000))), 'lost', 'behind the replica');
    assert.is(
      judge(before, after(10, at(1500, 9500), 1)),
      'lost',
      'off by whole rollovers: decryption fails',
    );
    assert.is(judge(before, after(1320, at(1464, 9464))), 'lost', 'a whole rollover has passed');
  });

  it("are not masked by the replica's indexes, which stay with the party that does not use SRTP", () => {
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

  it('are lost for a stream that started after the replica was written and may have wrapped', () => {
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
    assert.is(
      judge(at(1000, 9000), begun(700, false)),
      'kept',
      'rtpengine has just started this stream itself',
    );
  });
});
