/** Where the host service gets the settings that it does not keep itself: the recorder, and the machine's files. */
import { mkdir, symlink, writeFile } from 'node:fs/promises';
import { RealClock } from '#cluster/base/clock.js';
import type { S3BackupContract } from '#cluster/contracts/recorder-replication.js';
import { withChecksum } from '#firmware-config/load/config-checksum.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { writeSetting } from '#firmware-config/load/recogniser-setting.js';
import { speechFiles } from '#firmware-config/paths/speech-files.js';
import { readFileSettings } from '#ops/host/file-settings.js';
import type { HostContext } from '#ops/host/host-context.js';
import { restrictMethods } from '#ops/membership/vault-host.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { ArchiveSite, issue } from '#test/support/recording/archive-site.js';
import { openSettingsHosts } from '#test/support/settings-hosts.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { waitFor } from '#test/support/wait.js';

const S3 = {
  endpoint: 'https://127.0.0.1:9',
  region: 'east',
  bucket: 'calls',
  accessKeyId: 'key',
  secretAccessKey: 'hidden',
  ageDays: 90,
};

spec("the host service's sources of settings", { deadlineMs: 60_000 }, (it) => {
  it("a recorder gives its S3 secret only to its own node's host service, and takes no older settings", async (t) => {
    const site = await ArchiveSite.open(t, ['a', 'b']);
    const clientOf = (name: string, nodeId = 'a') => site.clientOf<S3BackupContract>(issue(name), nodeId);
    const dated = { settings: S3, updatedWallMs: 5 };
    for (const name of ['admin.a', 'business.a', 'recorder.b', 'host.b']) {
      await assertRejects(clientOf(name)('datedS3'), /datedS3/);
      await assertRejects(clientOf(name)('adoptS3', { dated }), /adoptS3/);
    }
    assert.equal(await clientOf('host.a')('adoptS3', { dated }), dated);
    const older = { settings: { ...S3, bucket: 'older' }, updatedWallMs: 4 };
    assert.equal(await clientOf('host.a')('adoptS3', { dated: older }), dated);
    await waitFor(
      'the other recorder has them',
      async () => (await clientOf('host.b', 'b')('datedS3')).updatedWallMs === 5,
      { deadlineMs: 30_000 },
    );
  });

  it('a separate vault host describes its files too', async () => {
    assert.is(await restrictMethods({ fileSettings: () => 'described' })['fileSettings']?.({}), 'described');
  });

  it("reads a node's files, and follows no link to a speech pack", async (t) => {
    const { a, w } = await openSettingsHosts(t);
    const site = parseSite(exampleSite('two-two-one'));
    const read = ({ node }: typeof a) =>
      readFileSettings({ site, node, clock: new RealClock() } as unknown as HostContext, {
        kind: 'none',
        delayMinutes: 5,
      });
    const server = { engine: 'funasr', url: 'wss://asr.example' } as const;
    const { config } = a.node.paths;
    await mkdir(config, { recursive: true });
    await writeFile(
      `${config}/telephony.json`,
      withChecksum('telephony', { ...parseExampleCalls(site).telephony, realm: 'ward' }),
    );
    await writeFile(`${config}/release-keys.pem`, 'abc');
    await writeSetting(speechFiles(a.node).setting, server);
    const { machine, telephonyFile } = await read(a);
    assert.equal([machine.speechServer, telephonyFile['realm']], [server.url, 'ward']);
    assert.match(machine.releaseKeys, 'SHA-256 ba7816bf');

    await mkdir(speechFiles(w.node).folder, { recursive: true });
    await symlink(speechFiles(a.node).setting, speechFiles(w.node).setting);
    const witness = await read(w);
    assert.equal([witness.machine.speechServer, witness.telephonyFile], ['', {}]);
  });
});
