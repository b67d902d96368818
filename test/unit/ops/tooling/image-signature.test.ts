/** Runs the guide's own commands, with OpenSSL, on what the build signs. */
import { spawnSync } from 'node:child_process';
import { generateKeyPairSync } from 'node:crypto';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { writeChecksums } from '#ops/tooling/image/checksums.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';

spec('the signature of the images', (it) => {
  it("is accepted only for the vendor's files, checksums and key", async (t) => {
    const folder = await mkdtemp(`${tmpdir()}/wardline-signature-`);
    t.defer(() => rm(folder, { recursive: true }));
    const guide = await readFile(`${projectRoot}/docs/administrator/installation.md`, 'utf8');
    const commands = /openssl pkeyutl[^`]+/.exec(guide)![0];
    const isAccepted = () => spawnSync('sh', ['-c', commands], { cwd: folder }).status === 0;
    const vendor = generateKeyPairSync('ed25519');
    await writeFile(`${folder}/release-key.pem`, vendor.publicKey.export({ format: 'pem', type: 'spki' }));
    const [iso, bundle] = [`${folder}/wardline.iso`, `${folder}/wardline-offline.tar`];
    for (const file of [iso, bundle]) await writeFile(file, file);
    await writeChecksums(folder, [iso, bundle], vendor.privateKey);
    const signature = await readFile(`${folder}/SHA256SUMS.sig`);

    await rm(bundle);
    assert.ok(isAccepted(), 'only the ISO was downloaded');
    await writeFile(iso, 'forged');
    assert.not.ok(isAccepted(), 'another ISO');
    await writeChecksums(folder, [iso], generateKeyPairSync('ed25519').privateKey);
    assert.not.ok(isAccepted(), 'another key');
    await writeFile(`${folder}/SHA256SUMS.sig`, signature);
    assert.not.ok(isAccepted(), 'other checksums');
  });
});
