/**
 * Erases every machine of a lab site that has a dedicated line and settings outside the store, and restores a backup file.
 * restore-settings.test.ts compares every form, and told-after-restore.test.ts has the polled HIS.
 */
import { X509Certificate } from 'node:crypto';
import { readFile, writeFile } from 'node:fs/promises';
import { callRpc } from '#cluster/base/local-rpc.js';
import type { SavedSettings } from '#cluster/contracts/site-settings.js';
import type { Operation } from '#ops/runner/plan.js';
import { LINE_CARRIER } from '#ops/tooling/lab/box-plan.js';
import { PEOPLE, wardline } from '#test/support/backup/backup-commands.js';
import { LINE_ADDRESS, LineSite } from '#test/support/box/line-site.js';
import { clock, isEverythingInSync, RELAXED_TIMERS, SITE_NODES } from '#test/support/box/test-box.js';
import { HospitalCa } from '#test/support/hospital-ca.js';
import { HOST_NAME } from '#test/support/settings-hosts.js';
import { PanelSession } from '#test/support/site/panel-session.js';
import { assert, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { notYet, waitFor } from '#test/support/wait.js';

const NODES = ['a', 'b', 'd'];
const HOSTS = [...NODES, 'v'];
const PATIENCE = { deadlineMs: 120_000, intervalMs: 1000 };
const TRUNK = {
  id: 'main',
  kind: 'static' as const,
  host: LINE_CARRIER,
  allowedSources: [LINE_CARRIER],
  callsMax: 30,
  callerId: '+861065129000',
  isEmergencyTrunk: true,
  drWay: 'manual' as const,
};
const S3 = {
  endpoint: 'https://10.77.0.30:9000',
  region: 'east',
  bucket: 'calls',
  accessKeyId: 'key',
  secretAccessKey: 'hidden',
  ageDays: 90,
};
const S3_FILE = '/var/lib/wardline/recordings/s3.json';

spec('a site on bare machines', { deadlineMs: 900_000 }, (it) => {
  it('gets its settings and its dedicated line back from a backup, and names what each machine lacks', async (t) => {
    const site = await LineSite.start(t, RELAXED_TIMERS, { isManaged: true });
    const { box } = site;
    await site.connect(TRUNK, 5060, { address: LINE_ADDRESS, port: 5060 });
    const askHost = async (hostId: string, method: string, params: Record<string, unknown>) =>
      callRpc({
        path: `${await box.rootOf(hostId)}/run/wardline/host/admin.sock`,
        method,
        params,
        deadlineMs: 30_000,
        clock,
      });
    const readOn = async (hostId: string, path: string): Promise<unknown> =>
      JSON.parse(await readFile(`${await box.rootOf(hostId)}${path}`, 'utf8').catch(() => '{}'));
    /** Returns what each node has saved, and the certificate that its panel presents. */
    const readSettings = () =>
      Promise.all(
        NODES.map(async (id) => {
          const saved = (await readOn(id, '/var/lib/wardline/site/settings.json')) as SavedSettings;
          const address = box.site.nodes.find((node) => node.id === id)?.address ?? '';
          const script = `openssl s_client -connect ${address}:${box.site.ports.panel} </dev/null 2>/dev/null || true`;
          const shown = /-----BEGIN[^]*END CERTIFICATE-----/.exec(await box.runIn(id, ['sh', '-c', script]));
          return {
            values: Object.fromEntries(Object.entries(saved).map(([name, { value }]) => [name, value])),
            s3: await readOn(id, S3_FILE),
            issuer: shown && new X509Certificate(shown[0]).issuer,
          };
        }),
      );
    const untilSettings = (what: string) =>
      waitFor(
        what,
        async () => {
          const all = await readSettings();
          const isThere = all.every(
            ({ values, s3, issuer }) =>
              Object.keys(values).length === 5 && issuer === 'CN=issuing' && 'settings' in (s3 as object),
          );
          return isThere
            ? all
            : notYet(all.map(({ values, s3, issuer }) => [Object.keys(values), s3, issuer]));
        },
        PATIENCE,
      );

    const ca = new HospitalCa(makeFolder(t));
    const settings = {
      panelCertificate: ca.issueWithKey(HOST_NAME),
      carrierCas: ca.root,
      syslog: { host: '10.77.0.30', port: 6514, caCertificate: ca.root },
      snmp: { user: 'nms', authProtocol: 'SHA', authPassword: 'hush-hush', privacyPassword: 'hush-hush' },
      certificateRequests: { names: [HOST_NAME], hasAddresses: true },
    };
    for (const [name, value] of Object.entries(settings))
      await askHost('b', 'changeSetting', { name, value });
    await askHost('a', 'setUps', { hostId: 'v', settings: { kind: 'usb', delayMinutes: 13 } });
    // The lab has no S3 server, which the panel would test first.
    await writeFile(`${await box.rootOf('b')}${S3_FILE}`, JSON.stringify({ settings: S3, updatedWallMs: 1 }));
    await askHost('b', 'controlService', { service: 'recorder', action: 'restart' });
    const before = await untilSettings('every node has the settings');
    await waitFor('everything is in sync', () => isEverythingInSync(box), PATIENCE);
    const folder = makeFolder(t);
    const passphrase = ['--passphrase-file', `${folder}/passphrase`];
    await writeFile(`${folder}/passphrase`, 'correct horse battery staple');
    assert.match(await wardline(box, 'a', 'backup', 'create'), /Backup: passed/);
    assert.match(await wardline(box, 'a', 'backup', 'save-kit', `${folder}/kit`, ...passphrase), /^Saved/);
    assert.match(
      await wardline(box, 'a', 'backup', 'download', 'latest', '--out', `${folder}/backup.gpg`),
      /^Saved/,
    );

    await Promise.all(HOSTS.map((id) => box.kill(id)));
    await Promise.all(HOSTS.map((id) => box.replaceDisk(id)));
    // A node cannot fail back while the others are still booting.
    await Promise.allSettled(HOSTS.map((id) => box.powerOn(id)));
    await waitFor(
      'the bare site is in sync',
      () => box.failBackAll().then(() => isEverythingInSync(box), notYet),
      PATIENCE,
    );
    for (const { values, s3, issuer } of await readSettings())
      assert.equal([values, s3, issuer === 'CN=issuing'], [{}, {}, false]);
    assert.equal((await box.requestNode('a', 'status')).lines ?? [], []);

    const source = [`${folder}/backup.gpg`, '--kit', `${folder}/kit`, ...passphrase];
    const output = await wardline(box, 'a', 'restore', ...source, ...PEOPLE, '--json');
    const { state, steps } = JSON.parse(output) as Operation;
    assert.is(state, 'passed', output);
    assert.equal(await untilSettings('every node has the settings again'), before);
    assert.is(steps.find(({ id }) => id === 'restoreSiteSettings')?.findings?.['lostSiteSettings'], 'ups');

    await site.untilRedundant();
    for (const node of SITE_NODES) {
      const extension = await site.staff(node);
      await site.hangUp(...(await site.callOut(extension)));
      assert.is((await site.callIn())[1][1], extension);
    }
    const panel = await PanelSession.logIn(box, '10.77.0.12', 'operations');
    assert.equal(await panel.get('lost-settings'), [
      { name: 'ups', subject: 'v', earlier: 'delayMinutes: 13, kind: usb' },
    ]);
  });
});
