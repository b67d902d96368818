import { FakeClock } from '#cluster/base/clock.js';
import type { RetentionChange } from '#cluster/contracts/key-vault.js';
import { Store } from '#cluster/store/store.js';
import { findErrorCode } from '#test/support/error-code.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { openTables } from '#test/support/store/test-tables.js';
import { Periods } from '#web-admin/features/recording/retention/periods.js';

const START = 1_800_000_000_000;
const yearsWith = (outpatient: number) => ({ emergency: 2, outpatient, inpatient: 30 });

/** Vaults v and w keep outpatient calls for 15 years, and accept any change unless they are in `failing`. */
async function open(t: TestContext) {
  const clock = new FakeClock({ wallMs: START });
  const store = new Store(await openTables(t, ['retention_changes']), clock);
  const failing = new Set<string>();
  const approvers = ['li', 'wang'].map((id) => ({
    state: 'pinned',
    credential: { accountId: id, credentialId: id },
  }));
  const all = ['v', 'w'].map((id) => {
    const status = { retentionYears: yearsWith(15), approvers };
    const ask = async (_method: string, { change }: { readonly change: RetentionChange }) => {
      if (failing.has(id)) throw new Error('disk full');
      status.retentionYears = change.years;
    };
    return { id, status, ask };
  });
  const audited: string[] = [];
  const identity = {
    options: { siteId: 'test', cache: { nameOf: String } },
    audit: (...entry: readonly string[]) => audited.push(`${entry[1]} ${entry[3]}`),
  };
  const periods = new Periods({ clock, store, identity, vaults: { all, refresh: async () => all } } as never);
  return {
    periods,
    failing,
    audited,
    propose: async (years: number) => {
      clock.jumpWall(1);
      await periods.propose('li', yearsWith(years), 'new rule');
      return clock.wallMs();
    },
    sign: (by: string, wallMs: number, credentialId = by) =>
      findErrorCode(() => periods.sign(by, wallMs, { credentialId } as never)),
    syncYears: async () => {
      await periods.sync();
      return all.map(({ status }) => status.retentionYears.outpatient);
    },
  };
}

spec('a change of the retention periods', (it) => {
  it("takes no signature with another person's key", async (t) => {
    const { propose, sign, syncYears } = await open(t);
    const wallMs = await propose(10);
    await sign('li', wallMs);
    assert.is(await sign('wang', wallMs, 'li'), 'APPROVAL_KEY_REQUIRED');
    assert.equal(await syncYears(), [15, 15]);
    await sign('wang', wallMs);
    assert.equal(await syncYears(), [10, 10]);
  });

  it('cannot be signed once it has been replaced or withdrawn', async (t) => {
    const { periods, propose, sign, syncYears } = await open(t);
    const first = await propose(10);
    await sign('li', first);
    const second = await propose(3);
    assert.is(await sign('wang', first), 'PANEL_NOT_FOUND');
    await sign('li', second);
    await periods.withdraw('li');
    for (const wallMs of [first, second]) assert.is(await sign('wang', wallMs), 'PANEL_NOT_FOUND');
    assert.equal(await syncYears(), [15, 15]);
  });

  it('fails, and is not sent later, if no vault accepts it', async (t) => {
    const { failing, audited, propose, syncYears } = await open(t);
    failing.add('v').add('w');
    await assertRejects(propose(20), /disk full/);
    failing.clear();
    assert.equal([await syncYears(), audited], [[15, 15], ['retentionChanged refused']]);
  });

  it('keeps the longest period in force, with an alarm, until every vault has the newest change', async (t) => {
    const { periods, failing, propose, syncYears } = await open(t);
    await propose(17);
    failing.add('v');
    await propose(20);
    await propose(18);
    assert.equal(await syncYears(), [17, 20]);
    assert.equal((await periods.describe()).years, yearsWith(20));
    assert.equal(
      periods.alarms().map(({ code }) => code),
      ['retentionPeriodsDiffer'],
    );
    failing.clear();
    assert.equal([await syncYears(), periods.alarms()], [[20, 20], []]);
  });
});
