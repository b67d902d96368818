/** The lease of the two-two-one layout, with one node of each site on virtual time. */
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import type { EpochState } from '#cluster/contracts/node-service.js';
import { FIRST_EPOCH } from '#cluster/dr/epoch-state.js';
import { SiteLease } from '#cluster/site-role/site-lease.js';
import type { Statement, StorePort } from '#cluster/store/store-port.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';

class Sites {
  readonly clock = new FakeClock();
  readonly row = { renewals: 0, phase: 'waiting', promotion_id: '', is_drill: 0 };
  readonly hasQuorum = { a: true, d: true };
  /** When the sites last heard from each other; undefined while they do. */
  silentSinceMs: number | undefined;
  drState: EpochState = FIRST_EPOCH;
  beforeWrite: (sql: string) => void = () => undefined;
  readonly primary = this.#open('a');
  readonly dr = this.#open('d');

  cutPrimarySiteOff(): void {
    this.hasQuorum.a = false;
    this.silentSinceMs = this.clock.monotonicMs();
  }

  #apply([sql, ...values]: Statement): void {
    const { row } = this;
    this.beforeWrite(sql);
    if (sql.includes('renewals + 1')) row.renewals += 1;
    else if (sql.endsWith("phase = 'waiting'")) row.phase = 'waiting';
    else if (!sql.includes('renewals = ?')) row.phase = String(values[0]);
    else if (values[1] === row.renewals) Object.assign(row, { phase: 'serving', promotion_id: values[0] });
  }

  #open(nodeId: 'a' | 'd'): SiteLease {
    const { clock } = this;
    const attempt = <T>(act: () => T): Promise<T> =>
      this.hasQuorum[nodeId] ? Promise.resolve(act()) : Promise.reject(new Error('no leader'));
    const store: StorePort = {
      query: () => attempt(() => [{ ...this.row }]),
      execute: (statements) =>
        attempt(() => {
          for (const one of statements) this.#apply(one);
        }),
    };
    const readState = (): EpochState => this.drState;
    const lease = new SiteLease({
      nodeId,
      isDrNode: nodeId === 'd',
      store,
      file: {
        get state() {
          return readState();
        },
        update: async (change) => void (this.drState = change(this.drState)),
      },
      readOtherSite: async () => {
        const silentMs = clock.monotonicMs() - (this.silentSinceMs ?? clock.monotonicMs());
        const report = silentMs < 6000 ? { ...this.drState, wallMs: 0, isStoreReady: false } : null;
        return [{ nodeId: 'other', silentMs, clockAheadMs: 0, report }];
      },
      clock,
      log: openLog({ name: 'test', level: 'silent' }),
    });
    lease.start();
    return lease;
  }
}

spec('the site lease', (it) => {
  it('ends at a cut-off primary site more than 10 s before the DR site promotes itself', async () => {
    const sites = new Sites();
    await sites.clock.advance(30_000);
    sites.cutPrimarySiteOff();
    await sites.clock.advance(9500);
    assert.is(await sites.primary.findDrRole(), 'waiting');
    await sites.clock.advance(500);
    assert.is(await sites.primary.findDrRole(), 'promoting');
    await sites.clock.advance(10_500);
    assert.is(sites.drState.phase, 'waiting');
    await sites.clock.advance(2000);
    assert.equal([sites.drState.phase, sites.drState.promotionId], ['serving', 'automatic.d.31']);
    sites.hasQuorum.a = true;
    await sites.clock.advance(2000);
    assert.is(await sites.primary.findDrRole(), 'serving');
  });

  it('changes nothing while only the store of the primary site, or only the link between the sites, fails', async () => {
    for (const isStoreBroken of [true, false]) {
      const sites = new Sites();
      if (isStoreBroken) sites.hasQuorum.a = false;
      else sites.silentSinceMs = sites.clock.monotonicMs();
      await sites.clock.advance(40_000);
      assert.equal([await sites.primary.findDrRole(), sites.drState.phase], ['waiting', 'waiting']);
    }
  });

  it('does not promote after a renewal at the last moment', async () => {
    const sites = new Sites();
    sites.cutPrimarySiteOff();
    sites.beforeWrite = () => void (sites.row.renewals += 1);
    await sites.clock.advance(30_000);
    assert.is(sites.drState.phase, 'waiting');
  });

  it('keeps a DR site serving without a quorum, until two people give the service back to the primary site', async () => {
    const sites = new Sites();
    await sites.dr.update((state) => ({ ...state, phase: 'serving' }));
    await sites.primary.confirm();
    assert.is(sites.row.phase, 'serving', 'the DR site still responds');
    sites.hasQuorum.d = false;
    sites.silentSinceMs = sites.clock.monotonicMs();
    await sites.clock.advance(30_000);
    await assertRejects(
      sites.dr.update((state) => state),
      /no quorum/,
    );
    assert.equal([await sites.primary.findDrRole(), sites.drState.phase], ['serving', 'serving']);
    await sites.primary.confirm();
    sites.hasQuorum.d = true;
    await sites.clock.advance(2000);
    assert.equal([await sites.primary.findDrRole(), sites.drState.phase], ['waiting', 'waiting']);
  });
});
