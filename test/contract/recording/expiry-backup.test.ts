/** The expiry job on a site with a backup target, with real vaults, archives and rqlite. */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync } from 'node:fs';
import { callFolderOf, type Part } from '#ops/backup/target/recording-objects.js';
import { CustodySite, type RecordedPart } from '#test/support/recording/custody-site.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder, removeAtEnd } from '#test/support/store/make-folder.js';

/** Longer than the emergency period of 2 years plus the rest of the key's quarter. */
const EXPIRY_DAYS = 2 * 365 + 100;

async function open(t: TestContext) {
  const dataFolder = makeFolder(t);
  mkdirSync(`${dataFolder}/admin/backups`, { recursive: true });
  // The target must be on another file system than the data.
  const folder = mkdtempSync('/dev/shm/wardline-');
  removeAtEnd(t, folder);
  const site = await CustodySite.open(t, true, { dataFolder, archiveFolder: makeFolder(t) });
  for (const id of ['b', 'd']) site.panel.answers.set(`${id} nodeBackups`, { backups: [] });
  const [operator, manager] = [await site.logIn('operations'), await site.logIn('dutyManager')];
  const setTarget = () => operator.ask('PUT /api/backup-target', { body: { kind: 'folder', folder } });
  await assertRejects(setTarget(), /PANEL_APPROVAL_REQUIRED/);
  const { approvalId } = site.panel.identity.options.cache.approvals[0]!;
  await manager.ask('POST /api/approvals/:approvalId/decision', {
    params: { approvalId },
    body: { decision: 'approve' },
  });
  await setTarget();
  return { site, root: `${folder}/box` };
}

/** Asserts that each vault can still decrypt what the target has of a part. */
async function assertPlaysFromTarget(site: CustodySite, root: string, part: RecordedPart): Promise<void> {
  const folder = `${root}/${callFolderOf(part.callId)}`;
  const names = readdirSync(folder);
  assert.is(names.filter((name) => name.endsWith('.rec')).length, 1);
  const keyPackets = names
    .filter((name) => name.endsWith('.json'))
    .flatMap((name) => (JSON.parse(readFileSync(`${folder}/${name}`, 'utf8')) as Part).keyPackets);
  assert.equal(new Set(await site.decryptersOf({ ...part, keyPackets })), new Set(['v', 'w']));
}

spec('the expiry job with a backup target', { deadlineMs: 120_000 }, (it) => {
  it('destroys no key until the target has the new key packets of the kept recordings', async (t) => {
    const { site, root } = await open(t);
    const [expired, held] = [await site.record('emergency'), await site.record('emergency')];
    await site.runTask('backup-target');
    // The job that copies does not run again, so this recording stays in its backlog.
    const raised = await site.record('emergency');
    const officer = await site.logIn('complianceOfficer');
    await officer.ask('POST /api/retention/holds', {
      body: { callId: held.callId, reason: 'lawsuit', caseNumber: 'C-7' },
    });
    await officer.ask('POST /api/retention/calls/:callId/class', {
      params: { callId: raised.callId },
      body: { retentionClass: 'inpatient', reason: 'admitted' },
    });
    await site.passDays(EXPIRY_DAYS);

    renameSync(root, `${root}-away`);
    // At the second attempt, the nodes already have the new packets.
    for (let attempt = 0; attempt < 2; attempt += 1)
      await assertRejects(site.runTask('expiry'), /backup target/);
    assert.match(
      (await site.alarms()).find((alarm) => alarm.startsWith('retentionBlocked'))!,
      /backup target lacks the new key packets.*is not mounted/,
    );
    assert.equal(await site.decryptersOf(expired), ['v', 'w']);

    renameSync(`${root}-away`, root);
    await site.runTask('expiry');
    assert.equal(await site.decryptersOf(expired), []);
    for (const part of [held, raised]) await assertPlaysFromTarget(site, root, part);
  });
});
