/** What the panel checks before a machine is replaced or removed, and how it leads to a restored vault. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { uploadExport } from '#ops/backup/target/key-objects.js';
import { getTarget, saveLocation } from '#ops/backup/target/target-setting.js';
import { mountShare } from '#test/support/backup/mount-share.js';
import { CustodySite } from '#test/support/recording/custody-site.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const custodians = ['Li', 'Wang'];
const PATIENT = { deadlineMs: 30_000 };

async function openSite(t: TestContext) {
  const dataFolder = mkdtempSync(`${tmpdir()}/wardline-only-copies-`);
  t.defer(() => rmSync(dataFolder, { recursive: true }));
  mkdirSync(`${dataFolder}/admin`);
  const site = await CustodySite.open(t, true, {
    dataFolder,
    archiveFolder: dataFolder,
    attachmentFolder: dataFolder,
  });
  const { answers, parts, server, headers, logIn } = site.panel;
  const host = { id: 'b', location: 'site', role: 'full', address: '10.77.0.2' };
  const waiting = {
    invitationId: 'one',
    kind: 'replacement',
    host,
    state: 'waiting',
    expiresWallMs: 0,
    words: 'w',
  };
  answers.set('membership', {
    isManaged: true,
    hosts: [host, { ...host, id: 'v', role: 'vault', address: '10.77.0.40' }],
    needsServiceAddress: [],
    invitations: [waiting],
  });
  const cookie = await logIn(['operations']);
  const onlyCopiesOf = async (hostId: string): Promise<unknown> => {
    const url = `/api/membership/only-copies?hostId=${hostId}&change=replacement`;
    return (await server.inject({ url, headers: headers(cookie) })).json();
  };
  const backUpKeys = async (vaultId: string): Promise<void> => {
    const services = { ...parts, host: parts.backupHost, tables: parts.store };
    await saveLocation(services, mountShare(t));
    await uploadExport(
      await getTarget(services),
      { id: vaultId, ask: site.vault(vaultId).panel, status: undefined },
      [],
    );
  };
  return { site, onlyCopiesOf, backUpKeys, operator: await site.logIn('operations') };
}

spec('replacing or removing a machine', { deadlineMs: 120_000 }, (it) => {
  it('is refused while a new disk lacks its recordings, unless the operator accepts the loss', async (t) => {
    const { site, onlyCopiesOf, operator } = await openSite(t);
    await site.record('outpatient');
    await site.cutOff('b', 'd');
    assert.equal(await onlyCopiesOf('b'), []);
    await site.store.execute([["DELETE FROM recording_copies WHERE holder = 'a'"]], 10_000);
    assert.equal(await onlyCopiesOf('b'), [], 'a copy that is not indexed yet counts');
    await site.store.execute(
      [["INSERT INTO recording_copies SELECT part_id, 'a' FROM recording_parts"]],
      10_000,
    );

    const a = site.archives.node('a');
    await a.stop();
    rmSync(a.folder, { recursive: true });
    a.isCutOff = true;
    await a.start();
    assert.equal(await onlyCopiesOf('b'), [{ kind: 'recordings', count: 1 }]);
    const { partId } = a.record().append(1).end().ids;
    const isIndexed = async () => {
      const rows = await site.store.query(
        ['SELECT 1 FROM recording_copies WHERE part_id = ?', partId],
        'weak',
        10_000,
      );
      return rows.length > 0 || notYet(rows);
    };
    await waitFor('the new disk has indexed a recording of its own', isIndexed, PATIENT);
    assert.equal(await onlyCopiesOf('b'), [{ kind: 'recordings', count: 1 }]);

    const admit = (acceptsLoss: boolean) =>
      operator.ask('POST /api/membership/invitations/:invitationId/admit', {
        params: { invitationId: 'one' },
        body: { words: 'w', acceptsLoss },
      });
    await assertRejects(admit(false), /HOST_HAS_ONLY_COPY/);
    await assertRejects(
      operator.ask('POST /api/membership/removals', { body: { hostId: 'b' } }),
      /HOST_HAS_ONLY_COPY/,
    );
    site.panel.answers.set('checkAdmission', () => new Promise(() => undefined));
    const { params } = await site.panel.operations.get((await admit(true)).operationId);
    assert.is(params['acceptedLoss'], 'at least 1 recording part(s)');
  });

  it('names keys, archive files and unmerged records that exist nowhere else', async (t) => {
    const { site, onlyCopiesOf, backUpKeys } = await openSite(t);
    await site.record('outpatient');
    assert.equal(await onlyCopiesOf('v'), [], 'the other vault can decrypt it');
    assert.match(JSON.stringify(await onlyCopiesOf('z')), 'the site has no machine');
    await site.record('outpatient', { vaults: [site.vault('v')] });
    assert.equal(await onlyCopiesOf('v'), [{ kind: 'keys', count: 1 }]);
    await site.archiveRecords();
    await site.cutOff('v', 'w');
    assert.equal(await onlyCopiesOf('v'), [{ kind: 'keys', count: 2 }]);
    await backUpKeys('v');
    assert.equal(await onlyCopiesOf('v'), []);

    const files = [...(await site.records.node('a').copies.readNotes()).keys()];
    site.panel.answers.set('d listLocalFiles', []);
    assert.equal(await onlyCopiesOf('b'), [{ kind: 'archive', count: files.length }]);
    site.panel.answers.set('d listLocalFiles', files);
    await site.store.execute([["INSERT INTO site_merges VALUES (1, 'b', 0, 'pending', 0, 0)"]], 10_000);
    assert.equal(await onlyCopiesOf('b'), [{ kind: 'unmerged', count: 1 }]);
  });

  it('invites a vault host for a vault with keys only while the backup target has all of them', async (t) => {
    const { site, backUpKeys, operator } = await openSite(t);
    site.panel.answers.set('invite', { invitationId: 'two', token: 't', expiresWallMs: 0 });
    const body = { kind: 'vault', hostId: 'h', address: '10.77.0.41' } as const;
    const invite = () => operator.ask('POST /api/membership/invitations', { body });
    await assertRejects(invite(), /JOIN_VAULT_NOT_BACKED_UP/);
    await backUpKeys('v');
    assert.is((await invite()).invitationId, 'two');
    await site.vault('v').console('rotate');
    await assertRejects(invite(), /JOIN_VAULT_NOT_BACKED_UP/);
    await site.vault('v').console('seal');
    await assertRejects(invite(), /JOIN_VAULT_NOT_READY/);
  });

  it('leads the custodians of an empty vault to its keys', async (t) => {
    const { site, backUpKeys, operator } = await openSite(t);
    const part = await site.record('outpatient');
    await backUpKeys('v');
    const vault = site.vault('v');
    const [code = '', pin = ''] = ['recovery-code', 'pin'].map((name) =>
      readFileSync(`${vault.folder}/${name}`, 'utf8'),
    );
    const replaceDisk = async (): Promise<void> => {
      for (const name of ['journal.jsonl', 'tokens', 'pin', 'recovery-code'])
        rmSync(`${vault.folder}/${name}`, { recursive: true, force: true });
      await vault.restart({ isAutoInit: false });
    };
    const readSteps = async () => {
      await site.panel.vaults.refresh();
      return (await operator.ask('GET /api/membership')).vaultSteps.map(
        ({ hostId, step }) => `${hostId} ${step}`,
      );
    };
    await replaceDisk();
    assert.equal(await readSteps(), ['v findBackup']);
    await site.runTask('vault-exports');
    assert.equal(await readSteps(), ['v restore']);
    await vault.console('restore', { custodians, code, isGivingUpKeys: false });
    assert.equal(await readSteps(), ['v unlock']);
    await vault.console('unseal', { pin });
    assert.equal(await readSteps(), []);
    await site.assertPlays(part);

    await replaceDisk();
    await vault.console('init', { custodians, pin, isReplacingLostToken: false });
    assert.equal(await readSteps(), ['v reencrypt']);
  });
});
