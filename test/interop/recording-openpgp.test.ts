/** Tests that gosop (GopenPGP), which shares no code with Wardline, reads a stored segment as an RFC 9580 message. */
import { spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { generateKey } from 'openpgp';
import { createSessionKey, readRecipient, sealSegment } from '#cluster/openpgp/segment.js';
import { GOSOP } from '#test/support/interop/tools.js';
import { ArchiveSite } from '#test/support/recording/archive-site.js';
import { assert, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

/** The OpenPGP algorithm ID of AES-256. */
const AES_256 = 9;

spec('a stored segment', { deadlineMs: 60_000 }, (it) => {
  it('decrypts in gosop after its key packet, with the session key or the private key', async (t) => {
    const site = await ArchiveSite.open(t, ['a']);
    const node = site.node('a');
    const config = { aeadProtect: true };
    const { privateKey, publicKey } = await generateKey({
      userIDs: { name: 'vault' },
      curve: 'nistP384',
      config,
    });
    const { sessionKey, keyPackets } = await createSessionKey([
      await readRecipient('v', publicKey, Date.now()),
    ]);
    const part = node.record({ keyPackets });
    const audio = [randomBytes(32_000), randomBytes(32_000)];
    for (const [seq, samples] of audio.entries()) {
      const header = { ...part.ids, seq, startWallMs: 2000 * seq, samples: 16_000, codec: 'PCMA' } as const;
      const sealed = sealSegment(sessionKey, header, samples);
      part.append(1, () => sealed);
    }
    const stored = await node.waitForPart(part.end());
    const second = readFileSync(node.pathOf(part)).subarray(stored.manifest.segments[0]!.bytes);
    const message = Buffer.concat([Buffer.from(stored.keyPackets[0]!.packet, 'base64'), second]);

    const keyFile = join(makeFolder(t), 'key');
    const decrypt = (options: readonly string[], key: string, input = message) => {
      writeFileSync(keyFile, key);
      return spawnSync(GOSOP, ['decrypt', ...options, keyFile], { input });
    };
    const sessionKeyText = `${String(AES_256)}:${sessionKey.toString('hex')}`;
    for (const result of [decrypt(['--with-session-key'], sessionKeyText), decrypt([], privateKey)]) {
      assert.is(result.status, 0, result.stderr.toString());
      assert.ok(result.stdout.equals(audio[1]!));
    }
    const damaged = Buffer.from(message);
    damaged[damaged.length >> 1]! ^= 1;
    assert.is.not(decrypt(['--with-session-key'], sessionKeyText, damaged).status, 0);
  });
});
