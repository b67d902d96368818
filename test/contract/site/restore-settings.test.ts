/**
 * Every settings form is saved, and the backup is restored onto bare machines. settings-conflicts.test.ts keeps the list
 * of forms complete, so a new setting fails here until it is restored or named as a to-do.
 */
/* oxlint-disable typescript/no-unsafe-assignment, typescript/no-unsafe-call, typescript/no-unsafe-member-access, typescript/no-unsafe-return -- One table reads the responses of forty routes. */
import { readFile, writeFile } from 'node:fs/promises';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { runCommand } from '#cluster/base/run-command.js';
import { decryptBackup, encryptBackup } from '#cluster/openpgp/backup.js';
import { CALL_KINDS } from '#cluster/store/config/proven-settings.js';
import { createClusterCa } from '#firmware-config/secrets/cluster-ca.js';
import type { BackupServices } from '#ops/backup/backup-plans.js';
import { readSettings, settingsFile } from '#ops/membership/settings-files.js';
import { trustKitCa } from '#ops/membership/settings-key.js';
import { SETTING_KINDS } from '#ops/settings/kinds.js';
import { openSettingsBackup } from '#web-admin/features/site/site-settings/settings-backup.js';
import type { ContractKey } from '#web-admin/http/contract.js';
import { backUp, openBareNode } from '#test/support/backup/restore-site.js';
import { HospitalCa } from '#test/support/hospital-ca.js';
import {
  fillIn,
  openSettingsSite,
  SETTINGS_FORMS,
  type SettingsForm,
} from '#test/support/panel/settings-forms.js';
import { HOST_NAME, SITE_CA } from '#test/support/settings-hosts.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

/** The forms that a restore does not fill, with the to-do that names each. */
const TO_DO: Readonly<Partial<Record<ContractKey, string>>> = {
  'PUT /api/backup-target': 'backupTarget',
  'PUT /api/network/:hostId': 'network v',
  'PUT /api/hardware/:node/ups': 'ups v',
};
const HOST_SETTINGS =
  'hostName,panelCertificate,sipCertificate,chatCertificate,carrierCas,ldap,oidc,syslog,snmp';
const SNMP = { user: 'later', authProtocol: 'SHA', authPassword: 'hush-hush', privacyPassword: 'hush-hush' };

async function openSite(t: TestContext, ca = SITE_CA) {
  const node = await openBareNode(t);
  const site = await openSettingsSite(t, node.store, ca);
  const { parts, settings, seals, tasks } = site.a.panel;
  const port = openSettingsBackup({ ...parts, settings, context: site.a.node.admin });
  const services: BackupServices = {
    ...node,
    seals,
    // The hosts exchange their settings only in `settle`.
    siteSettings: { ...port, untilApplied: site.settle },
  };
  return {
    ...site,
    services,
    runJob: (name: string) => tasks.find((task) => task.name === name)!.run(),
    readValues: async (hostId: 'a' | 'b' | 'w') =>
      Object.fromEntries(
        Object.entries(await readSettings(site.hosts[hostId].node)).map(([name, { value }]) => [name, value]),
      ),
    listLost: async (): Promise<string[]> =>
      (await site.b.send('GET', 'lost-settings')).map(({ name, subject }: Record<string, string>) =>
        `${name} ${subject}`.trim(),
      ),
  };
}

/** Decrypts a backup as the business process could, and runs a script in a folder with its files. */
async function unpack(t: TestContext, { keyring, clock }: BackupServices, file: Buffer, script: string) {
  const [key, work] = [await keyring.getOwn(), makeFolder(t)];
  await writeFile(
    `${work}/archive`,
    decryptBackup(Readable.from([file]), () => key),
  );
  const output = await runCommand(['sh', '-ec', `cd ${work}; tar -xzf archive; ${script}`], { clock });
  return {
    output,
    repacked: await buffer(encryptBackup(Readable.from([await readFile(`${work}/archive`)]), key)),
  };
}

spec('a site with every setting changed', { deadlineMs: 120_000 }, (it, before) => {
  let old: Awaited<ReturnType<typeof openSite>>;
  let restore: Awaited<ReturnType<typeof backUp>>;
  let file: Buffer;
  const forms = new Map<string, SettingsForm>();
  /** What each form shows, without its version. */
  const readForms = async (user: typeof old.a): Promise<Record<string, unknown>> => {
    const marks: Record<string, unknown> = {};
    for (const [route, form] of forms)
      marks[route] = await fillIn(user, route, { ...form, edit: () => ({}), needsApproval: undefined }, 0)
        .then(({ readMark }) => readMark())
        .catch(() => 'not set');
    return marks;
  };

  before({ deadlineMs: 240_000 }, async (t) => {
    old = await openSite(t);
    // The last form's set-up replaces the HIS interface, so it comes first.
    for (const [route, setUp] of Object.entries(SETTINGS_FORMS).toReversed()) {
      const form = typeof setUp === 'function' ? await setUp(t, old) : setUp;
      forms.set(route, form);
      assert.is(await (await fillIn(old.a, route, form, 5)).submit(), 'saved', route);
    }
    const { a, b } = old.hosts;
    const ca = new HospitalCa(makeFolder(t));
    await a.change('certificateRequests', { names: [HOST_NAME], hasAddresses: false });
    await a.change('panelCertificate', ca.issueWithKey(HOST_NAME));
    await a.change('carrierCas', ca.root);
    // No name resolves to the test's site.
    const hostName = { version: 1, hostId: 'a', value: HOST_NAME };
    await settingsFile(a.node).write({ ...(await readSettings(a.node)), hostName });
    await old.a.send('PUT', 'go-live/theft-risk', { isAccepted: true });
    await old.settle();
    // Node A has not fetched this one yet.
    await b.change('sipCertificate', ca.issueWithKey(HOST_NAME));
    restore = await backUp(old.services, async (made) => (file = made));
    await old.settle();
    await old.b.panel.vaults.refresh();
  });

  it('is restored onto bare machines, and its settings compare equal', async (t) => {
    const bare = await openSite(t);
    // A panel caches some forms for seconds, so the other one is read afterwards.
    const before = await readForms(bare.a);
    for (const route of forms.keys()) assert.is.not(before[route], 5, route);
    const { restoreSiteSettings: findings } = await restore(bare.services);
    for (const { panel } of [bare.a, bare.b])
      for (const task of panel.tasks) if (/retention|periods/.test(task.name)) await task.run();
    await bare.b.panel.vaults.refresh();

    const wanted = await readForms(old.b);
    for (const route of forms.keys()) assert.is(wanted[route], 5, route);
    for (const route of Object.keys(TO_DO)) wanted[route] = before[route];
    assert.equal(await readForms(bare.b), wanted);
    assert.equal(Object.keys(await old.readValues('a')).toSorted(), [...SETTING_KINDS.keys()].toSorted());
    for (const hostId of ['a', 'b', 'w'] as const)
      assert.equal(await bare.readValues(hostId), await old.readValues(hostId));
    assert.equal(bare.machines.s3.settings, old.machines.s3.settings);
    const readDocuments = async ({ a }: typeof old, kinds: readonly string[]) =>
      Promise.all(kinds.map(async (kind) => (await a.node.admin.settingsVersions.findActive(kind))?.json));
    const rows = await old.services.store.query(
      ['SELECT kind FROM config_versions WHERE is_active'],
      'weak',
      5000,
    );
    const kinds = rows.map(({ kind }) => String(kind)).filter((kind) => !CALL_KINDS.includes(kind));
    assert.equal(await readDocuments(bare, kinds), await readDocuments(old, kinds));

    assert.equal(await bare.listLost(), Object.values(TO_DO));
    assert.is(findings?.['lostSiteSettings'], 'backupTarget,network,ups');
    assert.match(JSON.stringify(await bare.b.send('GET', 'lost-settings')), /10\.0\.0\.5.*delayMinutes: 15/);
    const route = 'PUT /api/hardware/:node/ups';
    await (await fillIn(bare.a, route, forms.get(route)!, 5)).submit();
    await bare.b.send('DELETE', 'lost-settings/network?subject=v');
    await bare.runJob('site-settings');
    await (await fillIn(bare.a, route, forms.get(route)!, 4)).submit();
    await bare.runJob('site-settings');
    assert.equal(await bare.listLost(), ['backupTarget']);
  });

  it('keeps its secrets from a process that has the data key, and so the key of the backups', async (t) => {
    const { output } = await unpack(t, old.services, file, 'cat settings.json');
    const { encrypted } = JSON.parse(output) as { encrypted: string };
    const { ldap } = (await old.readValues('a')) as { ldap: { secret: string } };
    assert.match(output, 'nms5');
    for (const secret of ['PRIVATE KEY', 'hush-hush', 'hidden-value', `"${ldap.secret}"`])
      assert.not.ok(output.includes(secret), secret);
    for (const key of [old.services.seals.options.dataKey, old.services.seals.options.key.cipher])
      assert.throws(() => key.decrypt('config_versions.json', encrypted), /key/);
    const forged = [
      old.services.dataKey.encrypt('config_versions.json', '{"settings":{}}'),
      `${encrypted.slice(0, 40)}${encrypted.slice(44)}`,
    ];
    for (const text of forged)
      assert.is(await old.hosts.a.service.handlers.restoreSettings({ encrypted: text }), null);
  });

  it("names what a site with another CA lacks, and restores it once root has that CA's kit", async (t) => {
    const bare = await openSite(t, createClusterCa('other'));
    const { restoreSiteSettings: findings } = await restore(bare.services);
    assert.equal(findings, {
      lostSiteSettings: `${HOST_SETTINGS},recordingStorage,backupTarget,network,ups`,
      backupWarning: 'settingsOfOtherCa',
    });
    await trustKitCa(bare.hosts.a.node, SITE_CA.key);
    await restore(bare.services);
    assert.equal(await bare.readValues('b'), await old.readValues('b'));
    assert.equal(await bare.listLost(), Object.values(TO_DO));
  });

  it('is restored from a backup of release 1.3, which says what it lacks', async (t) => {
    const record = { syslog: { version: 5, shown: { host: 'logs.example', port: 6514, caCertificate: '' } } };
    const source = await openSite(t);
    await source.a.node.admin.settingsVersions.change('site-settings', () => JSON.stringify(record), 'setup');
    const script = `sed -i '/hasSettings/d; s/"1[.]9[.]0"/"1.3.0"/' manifest.json;
      tar -czf archive manifest.json sealed-rows.json prompts store.sqlite`;
    const asOfRelease13 = async (made: Buffer) => (await unpack(t, source.services, made, script)).repacked;
    const bare = await openSite(t);
    const findings = await (await backUp(source.services, asOfRelease13))(bare.services);
    assert.equal(
      [findings['checkBackup']?.['backupLacks'], findings['restoreSiteSettings']],
      ['hostSettings', { lostSiteSettings: 'syslog,unlisted' }],
    );
    assert.match(JSON.stringify(await bare.b.send('GET', 'lost-settings')), 'logs.example');
  });

  it('names the S3 tier and a machine that did not answer when the backup was made', async (t) => {
    const source = await openSite(t);
    source.machines.s3 = old.machines.s3;
    source.hosts.faults.set('recorder', 'off').set('v', 'off');
    const bare = await openSite(t);
    await (
      await backUp(source.services)
    )(bare.services);
    assert.equal(await bare.listLost(), ['recordingStorage', 'unlisted v']);
  });

  it('takes its monitoring back in a later restore, but no certificate or login that it has given up', async (t) => {
    const saved = await old.readValues('a');
    await old.hosts.b.change('snmp', SNMP);
    await old.hosts.b.change('ldap', null);
    await old.hosts.a.change('panelCertificate', new HospitalCa(makeFolder(t)).issueWithKey(HOST_NAME));
    const { panelCertificate } = await old.readValues('a');
    const { restoreSiteSettings: findings } = await restore(old.services);
    assert.equal(await old.readValues('b'), { ...saved, panelCertificate, ldap: null });
    assert.equal([findings?.['keptSiteSettings'], await old.listLost()], ['panelCertificate,ldap', []]);
  });
});
