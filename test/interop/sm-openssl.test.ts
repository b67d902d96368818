/** Checks the objects of the SM profile with the `openssl` command, using the shell functions in the documentation. */
import { spawnSync } from 'node:child_process';
import { createHash, ECDH, randomBytes } from 'node:crypto';
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { decrypt, readMessage } from 'openpgp';
import { softHsmConfigFile } from '#appliance/key-vault/token/soft-hsm.js';
import { Token } from '#appliance/key-vault/token/token.js';
import { verifyExport } from '#cluster/audit/verify-export.js';
import { createDataKeyFile } from '#cluster/base/data-key-file.js';
import {
  deriveSm2Key,
  encryptSm2,
  findSm2Plaintext,
  isSm2Signature,
  signSm2,
  sm2PublicKeyOf,
} from '#cluster/sm/sm2.js';
import { DataKey } from '#cluster/store/data-key.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import { encryptFile } from '#appliance/business/patients/tickets/attachment-cipher.js';
import { AuditSite } from '#test/support/audit/audit-site.js';
import { projectRoot } from '#test/support/project-files.js';
import { startSmRecorder } from '#test/support/recording/sm-recorder.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';
import type { TestVault } from '#test/support/vault/test-vault.js';
import { MARKER, VaultScene } from '#test/support/vault/vault-scene.js';

const SM2_ORDER = 0xfffffffeffffffffffffffffffffffff7203df6b21c6052b53bbf40939d54123n;
const PAGE = readFileSync(join(projectRoot, 'docs/integrator/sm-formats.md'), 'utf8');
const FUNCTIONS = [...PAGE.matchAll(/```sh\n(.*?)```/gs)].map(([, script]) => script).join('\n');

function openShell(t: TestContext) {
  const folder = makeFolder(t);
  const attempt = (command: string) => spawnSync('bash', ['-c', `${FUNCTIONS}\n${command}`], { cwd: folder });
  return {
    folder,
    put: (name: string, content: string | Buffer) => writeFileSync(join(folder, name), content),
    fails: (command: string) => attempt(command).status !== 0,
    run: (command: string): Buffer => {
      const { status, stdout, stderr } = attempt(command);
      assert.is(status, 0, `${command}: ${stderr.toString()}`);
      return stdout;
    },
  };
}

function flipBit(bytes: Buffer): Buffer {
  const changed = Buffer.from(bytes);
  changed[changed.length - 40]! ^= 1;
  return changed;
}

const toHex = (key: bigint): string => key.toString(16).padStart(64, '0');

/** Computes a subkey's secret as a custodian would, with the token and its PIN. */
function readTokenSecret(t: TestContext, vault: TestVault, fingerprint: string): Buffer {
  const module = join(vault.folder, 'custodian.so');
  copyFileSync(vault.module, module);
  const configure = (): void => void (process.env['SOFTHSM2_CONF'] = softHsmConfigFile(vault.folder));
  const token = new Token({ module, label: 'wardline', configure });
  t.defer(() => token.disconnect());
  token.login(readFileSync(join(vault.folder, 'pin'), 'utf8'));
  token.listKeys();
  const [label] = vault
    .journalEvents()
    .flatMap((event) => (event.type === 'keyAdded' && event.fingerprint === fingerprint ? event.label : []));
  const x = createHash('sha384')
    .update(/SHA-384\("(.*?)"\)/.exec(PAGE)![1]!)
    .digest('hex');
  return token.derive(label!, ECDH.convertKey(`02${x}`, 'secp384r1', 'hex'));
}

spec('the SM profile and OpenSSL', { deadlineMs: 90_000 }, (it) => {
  it('decrypts fields and attachments, and notices a changed bit or another field', (t) => {
    const { put, run, fails } = openShell(t);
    const keyFile = createDataKeyFile();
    put('data-key', keyFile);
    for (const text of ['', '1', '13', '患者王珅，13800138000'.repeat(50)]) {
      const stored = DataKey.parse(keyFile).encrypt('tickets.subject', text, 'sm');
      assert.is(run(`open_field data-key tickets.subject ${stored}`).toString(), text);
      assert.ok(fails(`open_field data-key tickets.phone ${stored}`));
    }
    const [key, content] = [randomBytes(32), randomBytes(300_000)];
    put('file', encryptFile(key, content, 'sm'));
    assert.ok(run(`open_object ${key.toString('hex')} file`).equals(content));
    put('file', flipBit(encryptFile(key, content, 'sm')));
    assert.ok(fails(`open_object ${key.toString('hex')} file`));
  });

  it('decrypts the SM2-wrapped key of a recording, which leaves a standard OpenPGP message', async (t) => {
    const { folder, put, run, fails } = openShell(t);
    const vault = await new VaultScene().startVault(t);
    const recorder = await startSmRecorder(folder, [vault]);
    await recorder.keys.useProfile('sm');
    const { keyPackets, segments, sessionKey } = await recorder.record();
    const { fingerprint, packet } = keyPackets[0]!;
    const derived = run(`derive ${readTokenSecret(t, vault, fingerprint).toString('hex')} 'SM2 key'`);
    run(`sm2_key_file ${toHex((BigInt(`0x${derived.toString()}`) % (SM2_ORDER - 2n)) + 1n)} >sm2.pem`);
    put('segment', Buffer.from(segments[1]!, 'base64'));
    put('key-packet', Buffer.from(packet, 'base64'));

    const message = await readMessage({ binaryMessage: run('remove_envelope sm2.pem key-packet segment') });
    assert.equal(
      message.getEncryptionKeyIDs().map((id) => id.toHex()),
      [fingerprint.slice(-16)],
    );
    const sessionKeys = { data: sessionKey, algorithm: 'aes256' } as const;
    const decrypted = await decrypt({ message, sessionKeys, format: 'binary' });
    assert.ok(Buffer.from(decrypted.data as Uint8Array).equals(Buffer.alloc(32_000, MARKER)));
    put('key-packet', flipBit(Buffer.from(packet, 'base64')));
    assert.ok(fails('remove_envelope sm2.pem key-packet segment'));
  });

  it('verifies the SM2 signature of an exported audit head, and so does our verifier', async (t) => {
    const { folder, put, run, fails } = openShell(t);
    const { client } = await startRqlited(t);
    await applyMigrations(client, { nowWallMs: 0, deadlineMs: 30_000 });
    const site = new AuditSite(t, client);
    await site.start('b');
    const logId = (await site.start('a')).getLogId();
    await site.append('c0', 'c1');
    site.isSm = true;
    await site.append('c2');
    const path = join(folder, 'export');
    await writeFile(path, await site.node('b').openExport());
    assert.match(run('verify_head export').toString(), 'Signature Verified Successfully');
    const { isValid, logs } = await verifyExport(path);
    assert.equal([isValid, logs.find((log) => log.logId === logId)?.sm2?.size], [true, 3]);

    put('export', readFileSync(path, 'utf8').replaceAll('"size":3,', '"size":4,'));
    assert.ok(fails('verify_head export'));
  });

  it('agrees with our SM2 in both directions for random keys', (t) => {
    const { put, run } = openShell(t);
    const signing = '-rawin -digest sm3 -pkeyopt distid:1234567812345678 -inkey key.pem -in message';
    for (let round = 0; round < 20; round += 1) {
      const [key, message] = [deriveSm2Key(randomBytes(32)), randomBytes(32 + 13 * round)];
      const publicKey = sm2PublicKeyOf(key);
      put('message', message);
      put('signature', signSm2(key, message));
      put('ciphertext', encryptSm2(publicKey, message));
      run(`sm2_key_file ${toHex(key)} >key.pem && openssl pkeyutl -verify ${signing} -sigfile signature`);
      assert.ok(run('openssl pkeyutl -decrypt -inkey key.pem -in ciphertext').equals(message));
      assert.ok(isSm2Signature(publicKey, message, run(`openssl pkeyutl -sign ${signing}`)));
      assert.ok(
        findSm2Plaintext(key, run('openssl pkeyutl -encrypt -inkey key.pem -in message'))?.equals(message),
      );
    }
  });
});
