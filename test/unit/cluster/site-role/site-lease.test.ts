/** The lease of the two-two-one layout (docs/adr/0059), with one node of each site on virtual time. */
import { setImmediate } from 'node:timers/promises';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import type { PeerStatus } from '#cluster/contracts/node-service.js';
import { FIRST_EPOCH } from '#cluster/dr/epoch-state.js';
import { SiteLease } from '#cluster/site-role/site-lease.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { FakeEpochFile } from '#test/support/fakes/fake-epoch-file.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { run } from '#test/support/store/sample-rows.js';
import { openTables, putRows, readLines } from '#test/support/store/test-tables.js';

const log = openLog({ name: 'test', level: 'silent' });
const NEVER_HEARD: PeerStatus = { nodeId: 'second', silentMs: null, clockAheadMs: 0, report: null };
const STANDBY: PeerStatus = {
  ...NEVER_HEARD,
  silentMs: 0,
  report: { ...FIRST_EPOCH, wallMs: 0, isStoreReady: true },
};

class Sites {
  readonly clock = new FakeClock({ monotonicMs: 500_000 });
  readonly port: StorePort;
  readonly hasQuorum = { a: true, d: true };
  /** When the sites last heard from each other; undefined while they do. */
  silentSinceMs: number | undefined;
  /** How each site sees the other site's second node, if that differs from the first. */
  secondNode: PeerStatus | undefined;
  beforeWrite: () => unknown = () => undefined;
  readonly file = new FakeEpochFile();
  readonly primary = this.createLease('a');
  readonly dr = this.createLease('d');
  #requests = 0;

  static async open(t: TestContext): Promise<Sites> {
    const sites = new Sites(await openTables(t, ['site_lease']));
    await putRows(sites.port, 'site_lease', { id: 1, phase: 'waiting' });
    sites.primary.start();
    sites.dr.start();
    await sites.#settle();
    return sites;
  }

  private constructor(port: StorePort) {
    this.port = port;
  }

  /** Advances the clock. The store's responses take no virtual time. */
  async pass(durationMs: number): Promise<void> {
    for (let passedMs = 0; passedMs < durationMs; passedMs += 500) {
      await this.clock.advance(500);
      await this.#settle();
    }
  }

  cutPrimarySiteOff(): void {
    this.hasQuorum.a = false;
    this.silentSinceMs = this.clock.monotonicMs();
  }

  setRow(assignment: string): Promise<void> {
    return this.#request('d', () => run(this.port, [`UPDATE site_lease SET ${assignment}`]));
  }

  createLease(nodeId: 'a' | 'd'): SiteLease {
    const { clock, file } = this;
    return new SiteLease({
      nodeId,
      isDrNode: nodeId === 'd',
      store: {
        query: async (statement, level, deadlineMs) => {
          if (level === 'none') throw new Error('a replica may be stale');
          return this.#request(nodeId, () => this.port.query(statement, level, deadlineMs));
        },
        execute: async (...request) => {
          if (this.hasQuorum[nodeId]) await this.beforeWrite();
          await this.#request(nodeId, () => this.port.execute(...request));
        },
      },
      file,
      readOtherSite: async () => {
        const silentMs = clock.monotonicMs() - (this.silentSinceMs ?? clock.monotonicMs());
        const report = silentMs < 6000 ? { ...file.state, wallMs: 0, isStoreReady: false } : null;
        const first = { nodeId: 'first', silentMs, clockAheadMs: 0, report };
        return [first, this.secondNode ?? first];
      },
      clock,
      log,
    });
  }

  async #request<T>(nodeId: 'a' | 'd', send: () => Promise<T>): Promise<T> {
    if (!this.hasQuorum[nodeId]) throw new Error('no leader');
    this.#requests += 1;
    return send().finally(() => (this.#requests -= 1));
  }

  async #settle(): Promise<void> {
    do await setImmediate();
    while (this.#requests > 0);
  }
}

spec('the site lease', (it) => {
  it('ends at a cut-off primary site more than 10 s before the DR site promotes itself', async (t) => {
    const sites = await Sites.open(t);
    await sites.pass(30_000);
    sites.cutPrimarySiteOff();
    await sites.pass(9500);
    assert.is(await sites.primary.findDrRole(), 'waiting');
    await sites.pass(500);
    assert.is(await sites.primary.findDrRole(), 'promoting');
    await sites.pass(10_500);
    assert.is(sites.file.state.phase, 'waiting');
    await sites.pass(2000);
    assert.equal([sites.file.state.phase, sites.file.state.promotionId], ['serving', 'automatic.d.31']);
    sites.hasQuorum.a = true;
    await sites.pass(2000);
    assert.is(await sites.primary.findDrRole(), 'serving');
  });

  it('changes nothing while only the store of the primary site, or only the link between the sites, fails', async (t) => {
    for (const isStoreBroken of [true, false]) {
      const sites = await Sites.open(t);
      if (isStoreBroken) sites.hasQuorum.a = false;
      else sites.silentSinceMs = sites.clock.monotonicMs();
      await sites.pass(40_000);
      assert.equal([await sites.primary.findDrRole(), sites.file.state.phase], ['waiting', 'waiting']);
    }
  });

  it('does not promote after a renewal at the last moment', async (t) => {
    const sites = await Sites.open(t);
    sites.cutPrimarySiteOff();
    sites.beforeWrite = () => sites.setRow(`renewals = ${sites.clock.monotonicMs()}`);
    await sites.pass(30_000);
    assert.is(sites.file.state.phase, 'waiting');
  });

  it('keeps a DR site serving without a quorum, until two people give the service back to the primary site', async (t) => {
    const sites = await Sites.open(t);
    await sites.dr.update((state) => ({ ...state, phase: 'serving' }));
    await sites.primary.confirm();
    assert.equal(
      await readLines(sites.port, 'SELECT phase FROM site_lease'),
      ['serving'],
      'the DR site still responds',
    );
    sites.hasQuorum.d = false;
    sites.silentSinceMs = sites.clock.monotonicMs();
    await sites.pass(30_000);
    await assertRejects(
      sites.dr.update((state) => state),
      /no quorum/,
    );
    assert.equal([await sites.primary.findDrRole(), sites.file.state.phase], ['serving', 'serving']);
    await sites.primary.confirm();
    sites.hasQuorum.d = true;
    await sites.pass(2000);
    assert.equal([await sites.primary.findDrRole(), sites.file.state.phase], ['waiting', 'waiting']);
  });

  it('promotes 21 s after the later of the last renewal and the last response', async (t) => {
    for (const isStoreLostFirst of [true, false]) {
      const sites = await Sites.open(t);
      sites.secondNode = NEVER_HEARD;
      sites.cutPrimarySiteOff();
      await sites.pass(5000);
      if (isStoreLostFirst) sites.silentSinceMs = sites.clock.monotonicMs() + 1000;
      else await sites.setRow('renewals = 70, is_drill = 1');
      await sites.pass(1000 + 20_500);
      assert.is(sites.file.state.phase, 'waiting');
      await sites.pass(500);
      assert.equal([sites.file.state.phase, sites.file.state.isDrill], ['serving', false]);
    }
  });

  it('restarts the wait if the phase changes just before the takeover is written', async (t) => {
    const sites = await Sites.open(t);
    sites.cutPrimarySiteOff();
    sites.beforeWrite = () => sites.setRow("phase = 'handingBack'");
    await sites.pass(40_000);
    assert.is(sites.file.state.phase, 'handingBack');
    await sites.pass(5000);
    assert.is(sites.file.state.phase, 'serving');
  });

  it('counts from before a slow renewal was sent', async (t) => {
    const sites = await Sites.open(t);
    sites.beforeWrite = () => sites.clock.sleep(1500);
    await sites.pass(1000 + 1500);
    sites.cutPrimarySiteOff();
    await sites.pass(8000);
    assert.is(await sites.primary.findDrRole(), 'waiting');
    await sites.pass(500);
    assert.is(await sites.primary.findDrRole(), 'promoting');
  });

  it('is not replaced by the word of one DR node, unless that one serves', async (t) => {
    const sites = await Sites.open(t);
    sites.hasQuorum.a = false;
    sites.secondNode = NEVER_HEARD;
    await sites.pass(25_000);
    assert.equal([await sites.primary.findDrRole(), sites.file.state.phase], ['promoting', 'waiting']);
    await sites.dr.update((state) => ({ ...state, phase: 'serving' }));
    assert.is(await sites.primary.findDrRole(), 'serving');
  });

  it('leaves a restarted node its role for 10 s', async (t) => {
    const sites = await Sites.open(t);
    sites.cutPrimarySiteOff();
    const restarted = sites.createLease('a');
    await sites.pass(9500);
    assert.is(await restarted.findDrRole(), undefined);
    await sites.pass(500);
    assert.is(await restarted.findDrRole(), 'promoting');
  });

  it('honours a confirmation only until the next renewal', async (t) => {
    const sites = await Sites.open(t);
    sites.cutPrimarySiteOff();
    await sites.pass(10_000);
    await sites.primary.confirm();
    assert.is(await sites.primary.findDrRole(), undefined);
    sites.hasQuorum.a = true;
    await sites.pass(1000);
    sites.hasQuorum.a = false;
    await sites.pass(10_000);
    assert.is(await sites.primary.findDrRole(), 'promoting');
  });

  it('keeps a manual promotion as it is, against a confirmation and the end of the lease', async (t) => {
    const sites = await Sites.open(t);
    const drill = { phase: 'serving', promotionId: 'drill-1', isDrill: true } as const;
    await sites.dr.update((state) => ({ ...state, ...drill, epoch: 9 }));
    sites.secondNode = STANDBY;
    await sites.primary.confirm();
    sites.secondNode = undefined;
    sites.cutPrimarySiteOff();
    await sites.pass(25_000);
    assert.equal(sites.file.state, { ...FIRST_EPOCH, ...drill });
  });

  it('does not overwrite a phase that the other DR node has just changed', async (t) => {
    const sites = await Sites.open(t);
    sites.beforeWrite = () => sites.setRow("phase = 'serving'");
    await assertRejects(
      sites.dr.update((state) => ({ ...state, phase: 'promoting' })),
      /rqlited/,
    );
    assert.is(sites.file.state.phase, 'serving');
  });

  it('returns to the primary site on a confirmation that the responding DR nodes agree with', async (t) => {
    const sites = await Sites.open(t);
    await sites.setRow("phase = 'serving'");
    await sites.primary.confirm();
    assert.equal(await readLines(sites.port, 'SELECT phase FROM site_lease'), ['waiting']);
  });

  it('tells a DR node of a real promotion that has followed a drill', async (t) => {
    const sites = await Sites.open(t);
    await sites.dr.update((state) => ({ ...state, phase: 'serving', promotionId: 'drill', isDrill: true }));
    await sites.setRow("promotion_id = 'real', is_drill = 0");
    await sites.pass(1000);
    const { state } = sites.file;
    assert.equal([state.promotionId, state.isDrill], ['real', false]);
    await sites.pass(1000);
    assert.is(sites.file.state, state, 'an unchanged lease is not written to the disk');
  });

  it('is not renewed after a stop', async (t) => {
    const sites = await Sites.open(t);
    sites.primary.stop();
    await sites.pass(2000);
    assert.equal(await readLines(sites.port, 'SELECT renewals FROM site_lease'), ['1']);
  });
});
