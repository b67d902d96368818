import type { Statement } from '#cluster/store/store-port.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { openTables, putRows, readLines } from '#test/support/store/test-tables.js';
import { admitPlan } from '#web-admin/features/site/membership/admit-plan.js';
import type { ChangeServices } from '#web-admin/features/site/membership/site-change.js';

/** Opens a site whose lease says that the DR site serves. */
async function open(t: TestContext, host: () => Promise<object> = async () => ({})) {
  const port = await openTables(t, ['site_lease']);
  await putRows(port, 'site_lease', { id: 1, phase: 'serving' });
  const store = { write: (statements: readonly Statement[]) => port.execute(statements, 5000) };
  const plan = admitPlan({ site: { store }, host } as unknown as ChangeServices);
  return {
    readPhase: () => readLines(port, 'SELECT phase FROM site_lease'),
    async check(joinKind: string) {
      const params = { node: 'e', joinKind };
      await plan.steps(params)[0]!.run({ operationId: 'op', params, findings: {}, signal: t.signal });
    },
  };
}

spec('the first step of an admission', (it) => {
  it('resets an outdated site lease for a new DR node, but keeps the lease for a replacement', async (t) => {
    const site = await open(t);
    await site.check('replacement');
    assert.equal(await site.readPhase(), ['serving']);
    await site.check('dr');
    assert.equal(await site.readPhase(), ['waiting']);
  });

  it('keeps the lease if the machine is refused', async (t) => {
    const site = await open(t, () => Promise.reject(new Error('refused')));
    await assertRejects(site.check('dr'), /refused/);
    assert.equal(await site.readPhase(), ['serving']);
  });
});
