import { randomBytes } from 'node:crypto';
import { createMessage, decrypt, encrypt, readKey, readMessage } from 'openpgp';
import { findRecipient } from '#cluster/openpgp/certificate.js';
import {
  deriveSegmentKey,
  formatSegmentHeader,
  openSegment,
  type SegmentHeader,
} from '#cluster/openpgp/open-segment.js';
import { createSessionKey, readRecipient, encryptSegment } from '#cluster/openpgp/segment.js';
import { createSoftwareVault } from '#test/support/pki/software-vault.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';

const DAY_MS = 86_400_000;
const KEY = Buffer.alloc(32, 7);

function headerOf(samples: number): SegmentHeader {
  return { callId: 'call', partId: 'part', seq: 3, startWallMs: 1_700_000_000_123, samples, codec: 'PCMA' };
}

function assertUnreadable(read: () => unknown): Promise<unknown> {
  return assertRejects(() => Promise.resolve().then(read), /cannot open the recording segment/);
}

spec('recording segments', (it) => {
  it('agrees with openpgp in both directions for every encoding of the packet length', async () => {
    for (const samples of [8, 160, 4000, 16_000, 200_000]) {
      const audio = randomBytes(2 * samples);
      const segment = encryptSegment(KEY, headerOf(samples), audio);
      const filename = formatSegmentHeader(headerOf(samples));
      const sessionKey = { data: KEY, algorithm: 'aes256', aeadAlgorithm: 'gcm' } as const;
      // The oldest stored segments were written like this.
      const message = await createMessage({ binary: audio, filename });
      const theirs = (await encrypt({ message, sessionKey, format: 'binary' })) as Uint8Array;
      for (const encrypted of [segment, theirs]) {
        const opened = openSegment(deriveSegmentKey(KEY, encrypted), encrypted);
        assert.equal(opened.header, headerOf(samples));
        assert.ok(opened.data.equals(audio));
      }
      const read = await decrypt({
        message: await readMessage({ binaryMessage: segment }),
        sessionKeys: sessionKey,
        format: 'binary',
      });
      assert.is(read.filename, filename);
      assert.ok(audio.equals(read.data as Uint8Array));
    }
  });

  it('writes version 6 key packets and version 2 SEIPD with AES-256-GCM', async () => {
    const vaults = [await createSoftwareVault('v'), await createSoftwareVault('d')];
    const { sessionKey, keyPackets } = await createSessionKey(vaults.map(({ recipient }) => recipient));
    const audio = randomBytes(16);
    const segment = encryptSegment(sessionKey, headerOf(8), audio);
    assert.equal([segment[0], ...segment.subarray(2, 5)], [0xd2, 2, 9, 3]);
    for (const [index, vault] of vaults.entries()) {
      const keyPacket = keyPackets[index];
      assert.ok(keyPacket);
      const packet = Buffer.from(keyPacket.packet, 'base64');
      assert.equal([packet[0], packet[2]], [0xc1, 6]);
      assert.is(packet.toString('hex', 5, 25), keyPacket.fingerprint);
      const { data } = (await decrypt({
        message: await readMessage({ binaryMessage: Buffer.concat([packet, segment]) }),
        sessionKeys: { data: await vault.unwrap(keyPacket), algorithm: 'aes256' },
        format: 'binary',
      })) as { data: Uint8Array };
      assert.ok(audio.equals(data));
    }
  });

  it("refuses a subkey that was grafted onto a vault's certificate", async () => {
    const [vault, other] = [await createSoftwareVault('v'), await createSoftwareVault('x')];
    const forged = await readKey({ armoredKey: vault.certificate });
    forged.subkeys = [other.recipient.subkey];
    await assertRejects(
      findRecipient('v', forged.armor(), other.recipient.subkey.getFingerprint()),
      /valid encryption key/,
    );
    await assertRejects(readRecipient('v', forged.armor(), Date.now()), /valid encryption key/);
  });

  it('keeps encrypting to an expired subkey and reports its expiry', async () => {
    const createdWallMs = 1_700_000_000_000;
    const { certificate } = await createSoftwareVault('v', { createdWallMs, lifetimeMs: DAY_MS });
    const recipient = await readRecipient('v', certificate, createdWallMs + 2 * DAY_MS);
    assert.is(recipient.expiresWallMs, createdWallMs + DAY_MS);
    assert.is((await createSessionKey([recipient])).keyPackets.length, 1);
  });

  it('does not open a segment with the key of another segment', async () => {
    const first = encryptSegment(KEY, headerOf(8), randomBytes(16));
    const second = encryptSegment(KEY, headerOf(8), randomBytes(16));
    await assertUnreadable(() => openSegment(deriveSegmentKey(KEY, first), second));
  });

  it('refuses every altered byte, every truncation and trailing data', async () => {
    const segment = encryptSegment(KEY, headerOf(8), randomBytes(16));
    const open = (bytes: Buffer) => () => openSegment(deriveSegmentKey(KEY, bytes), bytes);
    for (const [index, byte] of segment.entries()) {
      await assertUnreadable(open(Buffer.from(segment).fill(byte ^ 0xff, index, index + 1)));
      await assertUnreadable(open(segment.subarray(0, index)));
    }
    await assertUnreadable(open(Buffer.concat([segment, Buffer.of(0)])));
  });
});
