import { CopiedCounters } from '../../../../../appliance/call-control/replication/srtp-counter-sync.js';
import type { CallState } from '../../../../../appliance/call-control/calls/model/call-types.js';
import { FakeClock } from '../../../../../cluster/base/clock.js';
import { openLog } from '../../../../../cluster/base/log.js';
import { assert, spec } from '../../../../support/spec.js';

const ROUND_MS = 10_000;

/** Of the party that encrypts. */
function record(sent: number, heard = sent): string {
  const streams = [
    { ssrc: '1', in_srtp_index: String(sent) },
    { ssrc: '2', out_srtp_index: String(heard) },
  ];
  return JSON.stringify({ 'tag-0': { tag: 'RTP/SAVP' }, 'ssrc_table-0': streams });
}

const leg = (protocol: string) => ({ legId: protocol, sdp: `m=audio 4000 ${protocol} 8`, isHolding: false });
const CALLS = [
  { mediaCallId: 'sealed', name: 'talking', caller: leg('RTP/AVP'), other: leg('RTP/SAVP') },
  { mediaCallId: 'waits', caller: leg('RTP/SAVP') },
  { mediaCallId: 'plain', caller: leg('RTP/AVP'), other: leg('RTP/AVP') },
] as unknown as readonly CallState[];

/** What a relay writes down, and who may read it. */
class Records extends Map<string, string> {
  isAway = false;
  /** Calls whose records were read. */
  readonly asked: string[] = [];
  readonly close = (): void => undefined;

  read(ids: readonly string[]): Promise<ReadonlyMap<string, string>> {
    if (this.isAway) return Promise.reject(new Error('away'));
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
  isPartnerThere = true;
  isPlanned = false;
  /** The relay takes no order for it. */
  refused = '';
  calls = CALLS;
  readonly counters: CopiedCounters;

  constructor() {
    this.counters = new CopiedCounters({
      own: this.own,
      partner: this.partner,
      clock: this.clock,
      calls: () => this.calls,
      isPartnerThere: () => this.isPartnerThere,
      media: {
        writeDown: (mediaCallId) => {
          this.writtenDown.push(mediaCallId);
          if (mediaCallId === this.refused) return Promise.reject(new Error('hangs'));
          const known = this.own.get(mediaCallId);
          if (known !== undefined) {
            // The relay writes all anew, and nothing of what was added.
            this.own.set(mediaCallId, known.replace(/,"ssrc_table":.*/, '}'));
            this.counters.onWritten(mediaCallId);
          }
          return Promise.resolve();
        },
      },
      log: openLog({ name: 'test', level: 'silent' }),
    });
  }

  /** @returns those that are found by the first look; later ones are added */
  async lost(...ids: readonly string[]): Promise<readonly string[]> {
    const lost: string[] = [];
    const calls = this.calls.filter(({ mediaCallId }) => ids.includes(mediaCallId));
    void this.counters.compare(calls, this.isPlanned, (some) => lost.push(...some));
    await this.clock.advance(150);
    return lost;
  }
}

spec('the copies of encrypted calls', (it) => {
  it('learn how far these are whenever the relay has written one, and nothing is read of others', async () => {
    const bench = new Bench();
    for (const id of ['sealed', 'plain', 'over']) {
      bench.own.set(id, record(70_000));
      bench.counters.onWritten(id);
    }
    await bench.clock.advance(50);
    bench.counters.onWritten('sealed');
    await bench.clock.advance(100);
    assert.equal(bench.own.asked, ['sealed']);
    assert.match(bench.own.get('sealed') ?? '', /"ssrc_table":\[\{"ssrc":"1","in_srtp_index":"70000"/);
    assert.is(bench.own.get('plain'), record(70_000));
    bench.own.isAway = true;
    bench.counters.onWritten('sealed');
    await bench.clock.advance(100);
    bench.own.isAway = false;
    bench.own.set('sealed', record(80_000));
    bench.counters.onWritten('sealed');
    await bench.clock.advance(100);
    assert.match(bench.own.get('sealed') ?? '', /"ssrc_table":.*80000/, 'it goes on after a fault');
  });

  it('are written anew in time, and no more often, also when the relay refuses one of them', async () => {
    const bench = new Bench();
    bench.refused = 'sealed';
    bench.counters.start();
    bench.own.set('waits', record(70_000));
    bench.counters.onWritten('waits');
    await bench.clock.advance(1.5 * ROUND_MS);
    assert.equal(bench.writtenDown, ['sealed'], 'of the other the partner knows already');
    await bench.clock.advance(30 * ROUND_MS);
    assert.is(bench.writtenDown.filter((id) => id === 'waits').length, 1);
    const { length } = bench.writtenDown;
    bench.counters.stop();
    await bench.clock.advance(30 * ROUND_MS);
    assert.is(bench.writtenDown.length, length);
  });

  it('are made a little later while the partner is away: it reads them as soon as it is back', async () => {
    const bench = new Bench();
    bench.isPartnerThere = false;
    bench.own.set('waits', record(70_000));
    bench.counters.onWritten('waits');
    await bench.clock.advance(1000);
    assert.equal(bench.own.asked, []);
    await bench.clock.advance(1000);
    assert.match(bench.own.get('waits') ?? '', /"ssrc_table":.*70000/);
  });

  it('are looked at again where no packet has come yet, also when a partner that lives has removed its records', async () => {
    const bench = new Bench();
    for (const id of ['sealed', 'waits']) bench.partner.set(id, record(70_000));
    bench.own.set('sealed', record(70_010, 70_000)).set('waits', record(70_010));
    const lost = await bench.lost('sealed', 'waits');
    bench.partner.clear();
    await bench.clock.advance(500);
    assert.equal(lost, []);
    bench.own.set('sealed', record(70_030, 4474));
    await bench.clock.advance(ROUND_MS);
    assert.equal(lost, ['sealed']);
    assert.equal(bench.writtenDown, ['sealed', 'sealed', 'sealed'], 'no order for a call that is heard');
  });

  it('are looked at for a minute while a party of a talk sends nothing, and for seconds when nobody talks', async () => {
    const bench = new Bench();
    for (const id of ['sealed', 'waits']) {
      bench.partner.set(id, record(70_000));
      bench.own.set(id, record(70_010, 70_000));
    }
    const lost = await bench.lost('sealed', 'waits');
    await bench.clock.advance(4 * ROUND_MS);
    for (const id of ['sealed', 'waits']) bench.own.set(id, record(70_030, 4474));
    await bench.clock.advance(3 * ROUND_MS);
    assert.equal(lost, ['sealed']);
  });

  it('are lost when the relay does not write anew what was not heard yet', async () => {
    const bench = new Bench();
    bench.refused = 'sealed';
    bench.partner.set('sealed', record(70_000));
    bench.own.set('sealed', record(70_010, 70_000));
    assert.equal(await bench.lost('sealed'), ['sealed']);
  });

  it('are lost when the partner has owed them fresh keys, however well the relay goes on with its count', async () => {
    const bench = new Bench();
    bench.calls = CALLS.map((call) => ({ ...call, miscountedId: 'sealed' }));
    for (const id of ['sealed', 'waits']) {
      bench.partner.set(id, record(4474));
      bench.own.set(id, record(4480));
    }
    assert.equal(await bench.lost('sealed', 'waits'), ['sealed']);
  });

  it('are not judged after a planned move before packets can have come: the relay may have had them before', async () => {
    const bench = new Bench();
    bench.isPlanned = true;
    bench.partner.set('sealed', record(70_100));
    bench.own.set('sealed', record(70_000));
    bench.clock.schedule(200, () => bench.own.set('sealed', record(70_110)));
    const lost = await bench.lost('sealed');
    await bench.clock.advance(ROUND_MS);
    assert.equal(lost, []);
  });

  it('are lost, so that phones need fresh keys, where our relay counts otherwise or nobody knows', async () => {
    const bench = new Bench();
    for (const id of ['sealed', 'waits', 'plain']) {
      bench.partner.set(id, record(70_000));
      bench.own.set(id, record(id === 'waits' ? 70_010 : 4474));
    }
    assert.equal(await bench.lost('sealed', 'waits', 'plain'), ['sealed']);
    bench.partner.delete('waits');
    assert.equal(await bench.lost('waits'), ['waits']);
    bench.own.isAway = true;
    assert.equal(await bench.lost('waits', 'plain'), ['waits']);
  });
});
