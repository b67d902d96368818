import { SrtpCounterSync } from '#appliance/call-control/replication/srtp-counter-sync.js';
import type { CallState } from '#appliance/call-control/calls/model/call-types.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { assert, spec } from '#test/support/spec.js';

const ROUND_MS = 10_000;

/** Builds an rtpengine record with the counters of the SRTP party. */
function record(sent: number, heard = sent, lastSignal = 1): string {
  const streams = [
    { ssrc: '1', in_srtp_index: String(sent) },
    { ssrc: '2', out_srtp_index: String(heard) },
  ];
  return JSON.stringify({
    json: { last_signal: String(lastSignal) },
    'tag-0': { tag: 'RTP/SAVP' },
    'ssrc_table-0': streams,
  });
}

const leg = (protocol: string) => ({ legId: protocol, sdp: `m=audio 4000 ${protocol} 8`, isHolding: false });
const CALLS = [
  { mediaCallId: 'secure', name: 'talking', caller: leg('RTP/AVP'), other: leg('RTP/SAVP') },
  { mediaCallId: 'waits', caller: leg('RTP/SAVP') },
  { mediaCallId: 'plain', caller: leg('RTP/AVP'), other: leg('RTP/AVP') },
] as unknown as readonly CallState[];

/** A fake store of rtpengine records. */
class Records extends Map<string, string> {
  isUnavailable = false;
  /** Calls whose records were read. */
  readonly asked: string[] = [];
  readonly close = (): void => undefined;

  read(ids: readonly string[]): Promise<ReadonlyMap<string, string>> {
    if (this.isUnavailable) return Promise.reject(new Error('unavailable'));
    this.asked.push(...ids);
    return Promise.resolve(new Map([...this].filter(([id]) => ids.includes(id))));
  }

  complete(id: string, read: string, more: string): Promise<void> {
    this.set(id, `${read.slice(0, -1)}${more}}`);
    return Promise.resolve();
  }
}

class Bench {
  readonly clock = new FakeClock();
  readonly own = new Records();
  readonly partner = new Records();
  readonly writtenDown: string[] = [];
  isPartnerUp = true;
  isPlanned = false;
  /** A media call ID for which rtpengine commands fail. */
  refused = '';
  /** What rtpengine writes when it next saves a call; by default the same as before. */
  unsaved: string | undefined;
  calls = CALLS;
  readonly counters: SrtpCounterSync;

  constructor() {
    this.counters = new SrtpCounterSync({
      own: this.own,
      partner: this.partner,
      clock: this.clock,
      calls: () => this.calls,
      isPartnerUp: () => this.isPartnerUp,
      media: {
        persistCall: (mediaCallId) => {
          this.writtenDown.push(mediaCallId);
          if (mediaCallId === this.refused) return Promise.reject(new Error('hangs'));
          const known = this.unsaved ?? this.own.get(mediaCallId);
          if (known !== undefined) {
            // rtpengine rewrites the whole record and drops the added field.
            this.own.set(mediaCallId, known.replace(/,"ssrc_table":.*/, '}'));
            this.counters.onWritten(mediaCallId);
          }
          return Promise.resolve();
        },
      },
      log: openLog({ name: 'test', level: 'silent' }),
    });
  }

  /** Starts with one connected call, whose counters the partner has. */
  async establish(): Promise<void> {
    this.calls = CALLS.slice(0, 1);
    this.counters.start();
    this.own.set('secure', record(65_000));
    this.counters.onWritten('secure');
    await this.clock.advance(3000);
    this.writtenDown.length = 0;
  }

  /** @returns The lost calls found by the first checks; later ones are appended to the same array. */
  async lost(...ids: readonly string[]): Promise<readonly string[]> {
    const lost: string[] = [];
    const calls = this.calls.filter(({ mediaCallId }) => ids.includes(mediaCallId));
    void this.counters.compare(calls, this.isPlanned, (some) => lost.push(...some));
    await this.clock.advance(150);
    return lost;
  }
}

spec('SRTP counter sync', (it) => {
  it('adds the counters whenever rtpengine writes an encrypted call, and reads no other records', async () => {
    const bench = new Bench();
    for (const id of ['secure', 'plain', 'over']) {
      bench.own.set(id, record(70_000));
      bench.counters.onWritten(id);
    }
    await bench.clock.advance(50);
    bench.counters.onWritten('secure');
    await bench.clock.advance(100);
    assert.equal(bench.own.asked, ['secure']);
    assert.match(bench.own.get('secure') ?? '', /"ssrc_table":\[\{"ssrc":"1","in_srtp_index":"70000"/);
    assert.is(bench.own.get('plain'), record(70_000));
    bench.own.isUnavailable = true;
    bench.counters.onWritten('secure');
    await bench.clock.advance(100);
    bench.own.isUnavailable = false;
    bench.own.set('secure', record(80_000));
    bench.counters.onWritten('secure');
    await bench.clock.advance(100);
    assert.match(bench.own.get('secure') ?? '', /"ssrc_table":.*80000/, 'syncing continues after an error');
  });

  it('replicates a rollover or a jump within 10 s, so that a takeover keeps the keys', async () => {
    const bench = new Bench();
    await bench.establish();
    for (const index of [65_540, 145_000, 285_000]) {
      bench.own.set('secure', record(index));
      await bench.clock.advance(ROUND_MS);
      assert.match(bench.own.get('secure') ?? '', new RegExp(`"ssrc_table":.*"${String(index)}"`));
    }
    assert.is(bench.writtenDown.length, 3);
  });

  it('restores the counters at once after an RTCP report, and saves such a call only after a negotiation', async () => {
    const bench = new Bench();
    await bench.establish();
    for (let report = 1; report <= 5; report += 1) {
      bench.own.set('secure', record(70_000 + report));
      bench.counters.onWritten('secure');
      await bench.clock.advance(1);
      assert.match(bench.own.get('secure') ?? '', '"ssrc_table":');
      await bench.clock.advance(7500);
    }
    assert.equal(bench.writtenDown, []);
    bench.own.set('secure', record(71_000, 71_000, 40));
    bench.counters.onWritten('secure');
    await bench.clock.advance(3000);
    assert.equal(bench.writtenDown, ['secure']);
  });

  it('saves the calls as soon as the partner returns', async () => {
    const bench = new Bench();
    await bench.establish();
    bench.isPartnerUp = false;
    await bench.clock.advance(6 * ROUND_MS);
    assert.equal(bench.writtenDown, []);
    bench.isPartnerUp = true;
    await bench.clock.advance(2000);
    assert.equal(bench.writtenDown, ['secure']);
  });

  for (const ageMs of [500, 3000, 7000, 9000, 11_000, 13_000, 60_000])
    it(`catches up with a call that began ${String(ageMs)} ms before the partner returned`, async () => {
      const bench = new Bench();
      bench.calls = CALLS.slice(0, 1);
      bench.isPartnerUp = false;
      bench.counters.start();
      bench.own.set('secure', record(0));
      bench.counters.onWritten('secure');
      // The counters reach the record only when rtpengine saves the call.
      bench.unsaved = record(70_000);
      await bench.clock.advance(ageMs);
      bench.isPartnerUp = true;
      const replica = bench.counters.catchUp().then(() => bench.own.get('secure'));
      await bench.clock.advance(100);
      assert.match((await replica) ?? '', /"ssrc_table":.*70000/);
    });

  it('refreshes records every five minutes without a partner, even if rtpengine refuses one', async () => {
    const bench = new Bench();
    bench.isPartnerUp = false;
    bench.refused = 'secure';
    bench.counters.start();
    bench.own.set('waits', record(70_000));
    bench.counters.onWritten('waits');
    await bench.clock.advance(1.5 * ROUND_MS);
    assert.equal(bench.writtenDown, ['secure', 'waits']);
    await bench.clock.advance(30 * ROUND_MS);
    assert.is(bench.writtenDown.filter((id) => id === 'waits').length, 2);
    const { length } = bench.writtenDown;
    bench.counters.stop();
    await bench.clock.advance(30 * ROUND_MS);
    assert.is(bench.writtenDown.length, length);
  });

  it('saves a call again after its negotiation, and until it has counters', async () => {
    const bench = new Bench();
    bench.calls = CALLS.slice(0, 1);
    bench.counters.start();
    bench.own.set('secure', record(0));
    bench.counters.onWritten('secure');
    await bench.clock.advance(3000);
    assert.equal(bench.writtenDown, ['secure']);
    bench.own.set('secure', record(70_000));
    await bench.clock.advance(ROUND_MS);
    assert.equal(bench.writtenDown, ['secure', 'secure']);
    assert.match(bench.own.get('secure') ?? '', /"ssrc_table":.*70000/);
  });

  it('batches for longer while the partner is unavailable', async () => {
    const bench = new Bench();
    bench.isPartnerUp = false;
    bench.own.set('waits', record(70_000));
    bench.counters.onWritten('waits');
    await bench.clock.advance(1000);
    assert.equal(bench.own.asked, []);
    await bench.clock.advance(1000);
    assert.match(bench.own.get('waits') ?? '', /"ssrc_table":.*70000/);
  });

  it('rechecks calls without packets, even after a live partner has deleted its records', async () => {
    const bench = new Bench();
    for (const id of ['secure', 'waits']) bench.partner.set(id, record(70_000));
    bench.own.set('secure', record(70_010, 70_000)).set('waits', record(70_010));
    const lost = await bench.lost('secure', 'waits');
    bench.partner.clear();
    await bench.clock.advance(500);
    assert.equal(lost, []);
    bench.own.set('secure', record(70_030, 4474));
    await bench.clock.advance(ROUND_MS);
    assert.equal(lost, ['secure']);
    assert.equal(
      bench.writtenDown,
      ['secure', 'secure', 'secure'],
      'no command is sent for a call whose counters are confirmed',
    );
  });

  it('keeps checking a connected call with a silent party for a minute, and other calls for seconds', async () => {
    const bench = new Bench();
    for (const id of ['secure', 'waits']) {
      bench.partner.set(id, record(70_000));
      bench.own.set(id, record(70_010, 70_000));
    }
    const lost = await bench.lost('secure', 'waits');
    await bench.clock.advance(4 * ROUND_MS);
    for (const id of ['secure', 'waits']) bench.own.set(id, record(70_030, 4474));
    await bench.clock.advance(3 * ROUND_MS);
    assert.equal(lost, ['secure']);
  });

  it('reports a call as lost when rtpengine fails to save it for a recheck', async () => {
    const bench = new Bench();
    bench.refused = 'secure';
    bench.partner.set('secure', record(70_000));
    bench.own.set('secure', record(70_010, 70_000));
    assert.equal(await bench.lost('secure'), ['secure']);
  });

  it('reports a call as lost when a rekey was pending on the partner, even if the counters are continuous', async () => {
    const bench = new Bench();
    bench.calls = CALLS.map((call) => ({ ...call, rekeyDueMediaCallId: 'secure' }));
    for (const id of ['secure', 'waits']) {
      bench.partner.set(id, record(4474));
      bench.own.set(id, record(4480));
    }
    assert.equal(await bench.lost('secure', 'waits'), ['secure']);
  });

  it('waits for packets after a planned move, because rtpengine may have stale counters', async () => {
    const bench = new Bench();
    bench.isPlanned = true;
    bench.partner.set('secure', record(70_100));
    bench.own.set('secure', record(70_000));
    bench.clock.schedule(200, () => bench.own.set('secure', record(70_110)));
    const lost = await bench.lost('secure');
    await bench.clock.advance(ROUND_MS);
    assert.equal(lost, []);
  });

  it('reports a call as lost when the counters differ or are unknown', async () => {
    const bench = new Bench();
    for (const id of ['secure', 'waits', 'plain']) {
      bench.partner.set(id, record(70_000));
      bench.own.set(id, record(id === 'waits' ? 70_010 : 4474));
    }
    assert.equal(await bench.lost('secure', 'waits', 'plain'), ['secure']);
    bench.partner.delete('waits');
    assert.equal(await bench.lost('waits'), ['waits']);
    bench.own.isUnavailable = true;
    assert.equal(await bench.lost('waits', 'plain'), ['waits']);
  });
});
