/** The logins that a DR node reads from its replica. */
import { RqliteSiteRecovery } from '#appliance/call-control/cdr/rqlite-site-recovery.js';
import { RealClock } from '#cluster/base/clock.js';
import { RqliteConfigVersions } from '#cluster/store/config/rqlite-config-versions.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import { withChecksum } from '#firmware-config/load/config-checksum.js';
import { assert, spec } from '#test/support/spec.js';
import { openRqlitedStore } from '#test/support/store/test-store.js';
import { dataKey } from '#test/support/store/test-data-key.js';

const deadlineMs = 20_000;

spec('the logins in a replica', { deadlineMs: 60_000 }, (it) => {
  it('do not include an agent whom its active staff config has removed', async (t) => {
    const store = await openRqlitedStore(t);
    await applyMigrations(store, { nowWallMs: 0, deadlineMs });
    const recovery = new RqliteSiteRecovery({ store, dataKey, deadlineMs });
    const listAgents = async () => (await recovery.findReplicatedLogins()).map(({ agentId }) => agentId);
    const logIn = "INSERT INTO seat_logins VALUES ('s1', 0, 1, '1001', NULL), ('s2', 0, 1, '1002', NULL)";
    await store.execute([[logIn]], deadlineMs);
    assert.equal(await listAgents(), ['1001', '1002'], 'the staff is still that of the setup');

    const versions = new RqliteConfigVersions({ store, deadlineMs, clock: new RealClock() });
    const staffOf = (...ids: readonly string[]) =>
      withChecksum('staff', { agents: ids.map((id) => ({ id })) });
    await versions.addFirst('staff', staffOf('1001', '1002'), 'test');
    const next = await versions.add('staff', staffOf('1001'), 'test');
    assert.equal(await listAgents(), ['1001', '1002']);
    await versions.activateAll([next], 'test');
    assert.equal(await listAgents(), ['1001', null]);
  });
});
