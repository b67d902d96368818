/** Checks the vault's certificates and signatures, and encrypted exports, with Debian's gpg. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { buffer } from 'node:stream/consumers';
import * as openpgp from 'openpgp';
import type { VaultCertificates } from '#cluster/contracts/key-vault.js';
import { checkRecipientKey, encryptExport } from '#cluster/openpgp/export.js';
import { assert, spec } from '#test/support/spec.js';
import type { TestVault } from '#test/support/vault/test-vault.js';
import { assertFails, DAY_MS, MARKER, START_WALL_MS, VaultScene } from '#test/support/vault/vault-scene.js';

spec('OpenPGP interoperability of the key vault', { deadlineMs: 30_000 }, (it, before) => {
  const scene = new VaultScene();
  const data = Buffer.alloc(100_000, MARKER);
  const userIDs = { name: 'Court' };
  const date = new Date(START_WALL_MS - DAY_MS);
  let vault: TestVault;
  let certificates: VaultCertificates;
  let home: string;

  /** Returns the output, followed by the status lines. */
  function gpg(args: readonly string[], input: string | Buffer = ''): string {
    const time = String(scene.clock.wallMs() / 1000);
    const common = ['--homedir', home, '--batch', '--status-fd', '2', '--faked-system-time', time];
    const { stdout, stderr } = spawnSync('gpg', [...common, ...args], { input, encoding: 'utf8' });
    return stdout + stderr;
  }

  async function exportTo(recipientKey: string): Promise<Buffer> {
    const accessId = await scene.open(vault, { grant: { actions: ['export'] }, action: 'export' });
    return buffer(
      encryptExport({
        read: () => [data],
        filename: 'call.wav',
        recipientKey,
        signingCertificate: certificates.signing,
        signDigest: async (digest) => {
          const { signature } = await vault.panel('signExport', {
            accessId,
            digest: digest.toString('base64'),
          });
          return Buffer.from(signature, 'base64');
        },
        nowWallMs: scene.clock.wallMs(),
      }),
    );
  }

  before(async (t) => {
    home = mkdtempSync(`${tmpdir()}/wardline-gpg-`);
    t.defer(() => {
      spawnSync('gpgconf', ['--homedir', home, '--kill', 'gpg-agent']);
      rmSync(home, { recursive: true, force: true });
    });
    vault = await scene.startVault(t);
    certificates = await vault.panel('certificates');
  });

  it('has certificates that gpg imports, with one purpose for each key', () => {
    const { encryption, signing, destruction } = certificates;
    assert.match(
      gpg(['--import'], [encryption.inpatient, signing, destruction].join('')),
      /IMPORT_RES 3 0 3 /,
    );
    const rows = gpg(['--with-colons', '--check-signatures'])
      .split('\n')
      .map((line) => line.split(':'));
    assert.equal(
      rows.filter(([type]) => type === 'sig').map((row) => row[1]),
      Array(5).fill('!'),
    );
    const keys = rows.filter(([type]) => type === 'pub' || type === 'sub');
    assert.equal(
      keys.map((row) => row[11]!.replace(/[A-Z]/g, '')),
      ['c', 'e', 'c', 's', 'sc'],
    );
    assert.is(Number(keys[1]![6]) * 1000, certificates.keys[0]!.expiresWallMs);
  });

  it('signs an export that gpg decrypts and verifies', async () => {
    gpg(['--passphrase', '', '--quick-generate-key', 'Court', 'future-default']);
    gpg(['--armor', '--output', `${home}/court.asc`, '--export', 'Court']);
    const message = await exportTo(readFileSync(`${home}/court.asc`, 'utf8'));
    const status = gpg(['--output', `${home}/call.wav`, '--decrypt'], message);
    assert.match(status, /GOODSIG \w+ Wardline test vault v \(export\)/);
    assert.match(status, /DECRYPTION_OKAY/);
    assert.ok(readFileSync(`${home}/call.wav`).equals(data));
  });

  it('uses SEIPD version 2 for a key that supports it', async () => {
    const { publicKey, privateKey } = await openpgp.generateKey({
      userIDs,
      date,
      config: { aeadProtect: true },
    });
    const message = await openpgp.readMessage({ binaryMessage: await exportTo(publicKey) });
    assert.is((message.packets[1] as unknown as { version: number }).version, 2);
    const decrypted = await openpgp.decrypt({
      message,
      decryptionKeys: await openpgp.readPrivateKey({ armoredKey: privateKey }),
      verificationKeys: (await openpgp.readKey({ armoredKey: certificates.signing })).toPublic(),
      expectSigned: true,
      format: 'binary',
    });
    assert.ok(data.equals(decrypted.data as Uint8Array));
  });

  it('says what is wrong with a recipient key', async () => {
    const { publicKey, privateKey } = await openpgp.generateKey({ userIDs, date, keyExpirationTime: 3600 });
    await assertFails(checkRecipientKey('hello', START_WALL_MS), 'EXPORT_KEY_INVALID');
    await assertFails(checkRecipientKey(privateKey, START_WALL_MS), 'EXPORT_KEY_PRIVATE');
    await assertFails(checkRecipientKey(publicKey, START_WALL_MS), 'EXPORT_KEY_EXPIRED');
    await assertFails(checkRecipientKey(certificates.signing, START_WALL_MS), 'EXPORT_KEY_UNUSABLE');
  });

  it('signs a destruction certificate that gpg verifies, with a key that signs no export', async () => {
    const { fingerprint, destroyableWallMs } = certificates.keys.find(
      (key) => key.retentionClass === 'emergency',
    )!;
    scene.clock.jumpWall(destroyableWallMs - scene.clock.wallMs());
    const recordings = { count: 3, sha256: 'ab'.repeat(32) };
    const { statement, signature } = await vault.panel('destroyKey', { fingerprint, recordings });
    writeFileSync(`${home}/statement.asc`, signature);
    const verify = (text: string): string => gpg(['--verify', `${home}/statement.asc`, '-'], text);
    assert.match(statement, fingerprint);
    assert.match(verify(statement), /GOODSIG \w+ Wardline test vault v \(destruction\)/);
    assert.match(verify(statement.replace('"count": 3', '"count": 4')), /BADSIG/);
  });
});
