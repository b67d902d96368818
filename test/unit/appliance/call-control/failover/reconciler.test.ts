import type { RelaySessions } from '../../../../../appliance/call-control/media/model/relay-sessions.js';
import type { PartnerMessage } from '../../../../../appliance/call-control/replication/partner-messages.js';
import { Reconciler } from '../../../../../appliance/call-control/failover/reconciler.js';
import { FakeClock } from '../../../../../cluster/base/clock.js';
import { openLog } from '../../../../../cluster/base/log.js';
import { assert, spec } from '../../../../support/spec.js';

const LOOK_MS = 10_000;

/** A node whose relay and partner say what the test wants. */
class Bench {
  readonly clock = new FakeClock();
  sessions: RelaySessions = { own: [], copies: [] };
  readonly open = new Set<string>();
  readonly closed: string[] = [];
  readonly toldAgain: string[] = [];
  readonly writtenDown: string[] = [];
  readonly told: PartnerMessage[] = [];
  strangers = 0;
  /** Until then calls are on their way here. */
  settled: Promise<unknown> = Promise.resolve();
  readonly partner = {
    isSynced: true,
    isUp: true,
    tell: (message: PartnerMessage) => void this.told.push(message),
  };
  readonly reconciler: Reconciler;

  constructor() {
    const seat = { state: 'ready', isReachable: false };
    this.reconciler = new Reconciler({
      control: {
        partner: this.partner,
        calls: ['held', 'not held'].map((id) => ({ mediaCallId: id })),
        seats: { list: () => [seat, { ...seat, isReachable: true }, { ...seat, state: 'notReady' }] },
      } as never,
      media: {
        openCalls: this.open,
        sessions: () => Promise.resolve(this.sessions),
        findLost: () => Promise.resolve(),
        writeDown: (mediaCallId) => {
          this.writtenDown.push(mediaCallId);
          return Promise.resolve();
        },
        giveBack: (id) => {
          this.closed.push(id);
          return Promise.resolve(id !== 'not written down');
        },
        close: (id) => {
          this.closed.push(id);
          return Promise.resolve(undefined);
        },
      },
      relayRecords: {
        close: () => undefined,
        tellAgain: (ids) => {
          this.toldAgain.push(...ids);
          return Promise.resolve(ids.length);
        },
      },
      endStrangers: () => Promise.resolve(this.strangers),
      settled: () => this.settled,
      clock: this.clock,
      log: openLog({ name: 'test', level: 'silent' }),
    });
    this.reconciler.start();
  }

  async look(times = 1): Promise<void> {
    await this.clock.advance(LOOK_MS * times);
  }

  find(what: string): readonly [wrong: number, repaired: number] {
    const found = this.reconciler.findings.find((one) => one.what === what);
    return [found?.wrong ?? -1, found?.repaired ?? -1];
  }
}

spec('what is left over', (it) => {
  it('at the relay is ended when it is there for nobody at two looks in a row', async () => {
    const bench = new Bench();
    bench.open.add('ours');
    bench.sessions = { own: ['ours', 'zombie', 'just opened'], copies: [] };
    await bench.look();
    assert.equal(bench.closed, []);
    bench.open.add('just opened');
    await bench.look();
    assert.equal(bench.closed, ['zombie']);
    assert.equal(bench.find('relay'), [1, 1]);
    assert.equal(
      bench.told.at(-1),
      { kind: 'copiesWanted', mediaCallIds: ['zombie'] },
      'it may have been a call of the partner',
    );
    bench.sessions = { own: ['ours'], copies: [] };
    await bench.look();
    assert.equal(bench.find('relay'), [0, 1]);
  });

  it('is not touched before the calls of the process before go on', async () => {
    const bench = new Bench();
    bench.settled = new Promise(() => undefined);
    bench.sessions = { own: ['adopted soon'], copies: ['of the partner'] };
    await bench.look(3);
    await bench.reconciler.onPartner({ kind: 'copies', mediaCallIds: ['ours, not known yet'] });
    assert.equal([bench.closed, bench.told], [[], []]);
  });

  it('of our calls at the partner is ended by it, and what it does not hold it is told of again', async () => {
    const bench = new Bench();
    bench.open.add('held').add('not held');
    await bench.look();
    const holds = { kind: 'copies', mediaCallIds: ['held', 'over'] } as const;
    await bench.reconciler.onPartner(holds);
    assert.equal(bench.told.at(-1), { kind: 'copiesOver', mediaCallIds: ['over'] });
    assert.equal([bench.toldAgain, bench.writtenDown], [['not held'], []], 'it may have missed it');
    await bench.reconciler.onPartner(holds);
    assert.equal([bench.toldAgain, bench.writtenDown], [['not held', 'not held'], ['not held']]);
    assert.equal(bench.find('copies'), [1, 1]);
  });

  it("a relay that has forgotten what went to us is told of it at once, and of nobody else's calls", async () => {
    const bench = new Bench();
    bench.open.add('has come here');
    await bench.reconciler.onPartner({ kind: 'copiesWanted', mediaCallIds: ['has come here', 'over'] });
    assert.equal(bench.toldAgain, ['has come here']);
  });

  it('counts as held when a takeover has made it ours: its own node need not tell of it again', async () => {
    const bench = new Bench();
    bench.open.add('ours');
    bench.sessions = { own: ['ours', 'made ours'], copies: ['copy'] };
    await bench.clock.advance(1000);
    assert.equal(bench.told, [{ kind: 'copies', mediaCallIds: ['copy', 'made ours'] }]);
    assert.not.ok(bench.reconciler.areCopiesTold);
    await bench.reconciler.onPartner({ kind: 'copiesOver', mediaCallIds: [] });
    assert.ok(bench.reconciler.areCopiesTold);
  });

  it('goes back to the partner after a takeover, who is asked for what cannot be read here; nothing of ours is touched', async () => {
    const bench = new Bench();
    bench.open.add('ours');
    bench.sessions = { own: ['ours', 'made ours', 'not written down'], copies: [] };
    void bench.reconciler.shed();
    await bench.clock.advance(700);
    assert.equal(bench.closed, ['made ours', 'not written down']);
    assert.equal(bench.told, [
      { kind: 'copiesWanted', mediaCallIds: ['not written down'] },
      { kind: 'copiesWanted', mediaCallIds: [] },
    ]);
  });

  it('is not touched when the partner has just died, whose other address is about to come here', async () => {
    const bench = new Bench();
    bench.sessions = { own: ['comes later'], copies: [] };
    void bench.reconciler.shed();
    await bench.clock.advance(400);
    bench.partner.isUp = false;
    await bench.clock.advance(5000);
    assert.equal(bench.closed, []);
  });

  it('is not touched while a planned move brings the other address here', async () => {
    const bench = new Bench();
    bench.sessions = { own: ['comes later'], copies: [] };
    let settle = (): void => undefined;
    bench.settled = new Promise<void>((resolve) => {
      settle = resolve;
    });
    void bench.reconciler.shed();
    await bench.clock.advance(2000);
    bench.open.add('comes later');
    settle();
    await bench.clock.advance(0);
    assert.equal(bench.closed, []);
  });

  it('is not waited for by a partner whose node has just come back: it hears at once what the relay has', async () => {
    const bench = new Bench();
    bench.sessions = { own: [], copies: ['read at the start'] };
    await bench.clock.advance(1000);
    assert.equal(bench.told, [{ kind: 'copies', mediaCallIds: ['read at the start'] }]);
  });

  it('of calls of the partner is ended here when the partner says twice that they are over', async () => {
    const bench = new Bench();
    bench.sessions = { own: ['taken over'], copies: ['zombie', 'alive'] };
    bench.open.add('taken over');
    await bench.look();
    assert.equal(bench.told.at(-1), { kind: 'copies', mediaCallIds: ['zombie', 'alive'] });
    const over = { kind: 'copiesOver', mediaCallIds: ['zombie', 'taken over'] } as const;
    await bench.reconciler.onPartner(over);
    assert.equal(bench.closed, []);
    await bench.reconciler.onPartner(over);
    assert.equal(bench.closed, ['zombie']);
  });

  it('of dialogs is counted, and so are call-takers who are ready without a phone', async () => {
    const bench = new Bench();
    bench.strangers = 2;
    await bench.look(2);
    assert.equal(
      [bench.find('dialogs'), bench.find('seats')],
      [
        [2, 4],
        [1, 0],
      ],
    );
  });
});
