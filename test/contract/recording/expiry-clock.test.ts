/** A site whose clocks all jump, with real vaults, archives and rqlite. */
import { CustodySite } from '#test/support/recording/custody-site.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { DAY_MS } from '#test/support/vault/vault-scene.js';

const JUMP_MS = 1000 * DAY_MS;

spec('a clock that jumps years ahead', { deadlineMs: 120_000 }, (it) => {
  it('destroys no key and no recording until two people have confirmed the date', async (t) => {
    const site = await CustodySite.open(t);
    const part = await site.record('emergency');
    await site.runTask('clock-guard');
    site.scene.clock.jumpWall(JUMP_MS);
    for (const vault of site.vaults) await vault.maintain();

    await assertRejects(site.runTask('expiry'), /the clock has jumped/);
    await site.runTask('clock-guard');
    assert.ok((await site.alarms()).includes('clockJumped'));
    await site.assertPlays(part);

    const [officer, approver] = [await site.logIn('complianceOfficer'), await site.logIn('operations')];
    const { today, lastDay } = (await officer.ask('GET /api/retention/clock')).jump!;
    const request = (subject: string) =>
      officer.ask('POST /api/approvals', {
        body: { kind: 'confirmDate', subject, reason: 'the hospital was closed', hours: 1 },
      });
    await assertRejects(request(lastDay), /PANEL_/);
    const { approvalId } = await request(today);
    await assertRejects(site.runTask('expiry'), /the clock has jumped/);
    await approver.ask('POST /api/approvals/:approvalId/decision', {
      params: { approvalId },
      body: { decision: 'approve' },
    });

    await site.runTask('clock-guard');
    await site.runTask('expiry');
    assert.equal(
      [await site.alarms(), await site.holdersOf(part), await site.decryptersOf(part)],
      [[], [], []],
    );
  });
});
