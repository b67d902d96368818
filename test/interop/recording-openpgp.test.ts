/**
 * Tests that gosop (GopenPGP), which shares no code with Wardline, reads a stored segment as an RFC 9580 message, and
 * that opusdec, FFmpeg and SoX read its audio.
 */
import { spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { generateKey } from 'openpgp';
import { createSessionKey, readRecipient, encryptSegment } from '#cluster/openpgp/segment.js';
import { decodeOpus, encodeOpus } from '#cluster/recording/opus.js';
import { decodeALawPair } from '#cluster/recording/segment-audio.js';
import { GOSOP } from '#test/support/interop/tools.js';
import { projectRoot } from '#test/support/project-files.js';
import { ArchiveSite } from '#test/support/recording/archive-site.js';
import { readTurn } from '#test/support/recording/conversation.js';
import { assert, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

/** The OpenPGP algorithm ID of AES-256. */
const AES_256 = 9;
const PAGE = readFileSync(join(projectRoot, 'docs/developer/recording.md'), 'utf8');
const FUNCTIONS = /```sh\n(.*?)```/s.exec(PAGE)?.[1] ?? '';

/** Compares interleaved samples. Another decoder resamples differently, so they are only nearly equal. */
function assertAlike(pcm: Buffer, expected: Int16Array, program: string, errorMax = 0.1): void {
  assert.is(pcm.length / 2, expected.length, `the length from ${program}`);
  const energyOf = (valueAt: (at: number) => number): number =>
    expected.reduce((sum, _, at) => sum + valueAt(at) ** 2, 0);
  const error = energyOf((at) => pcm.readInt16LE(2 * at) - expected[at]!) / energyOf((at) => expected[at]!);
  assert.ok(error < errorMax, `the audio from ${program} differs by ${String(error)}`);
}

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
      const encrypted = encryptSegment(sessionKey, header, samples);
      part.append(1, () => encrypted);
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

  it('becomes a WAV file with the documented commands, in either codec', async (t) => {
    const node = (await ArchiveSite.open(t, ['a'])).node('a');
    const vault = await generateKey({ userIDs: { name: 'vault' }, curve: 'nistP384' });
    const recipient = await readRecipient('v', vault.publicKey, Date.now());
    const { sessionKey, keyPackets } = await createSessionKey([recipient]);
    const part = node.record({ keyPackets });
    const speech = readTurn();
    const segments = [
      { codec: 'OPUS', samples: 16_000 },
      { codec: 'PCMA', samples: 16_000 },
      { codec: 'OPUS', samples: 5432 },
    ] as const;
    const expected = segments.map(({ codec, samples }, seq) => {
      const aLaw = speech.subarray(0, 2 * samples);
      const data = codec === 'OPUS' ? encodeOpus(decodeALawPair(aLaw)) : aLaw;
      const encrypted = encryptSegment(
        sessionKey,
        { ...part.ids, seq, startWallMs: 2000 * seq, samples, codec },
        data,
      );
      part.append(1, () => encrypted);
      return codec === 'OPUS' ? decodeOpus(data, samples) : decodeALawPair(aLaw);
    });
    await node.waitForPart(part.end());

    const cwd = makeFolder(t);
    writeFileSync(join(cwd, 'key'), `${String(AES_256)}:${sessionKey.toString('hex')}`);
    const run = (command: string): Buffer => {
      const env = { PATH: `${dirname(GOSOP)}:/usr/bin` };
      const { status, stdout, stderr } = spawnSync('bash', ['-ec', `${FUNCTIONS}\n${command}`], { cwd, env });
      assert.is(status, 0, `${command}: ${stderr.toString()}`);
      return stdout;
    };
    const { callId, partId } = part.ids;
    const record = join(dirname(node.pathOf(part)), `${callId}.json`);
    for (const [index, audio] of expected.entries()) {
      run(
        `decrypt_segment key ${record} ${partId} ${String(index)} >segment; segment_to_wav segment out.wav`,
      );
      assertAlike(run('sox out.wav -t s16 -'), audio, 'the documented commands');
      if (segments[index]?.codec !== 'OPUS') continue;
      const ffmpeg = (decoder: string): Buffer =>
        run(`ffmpeg -v error -c:a ${decoder} -i segment -ar 8000 -f s16le -`);
      assertAlike(ffmpeg('libopus'), audio, 'FFmpeg');
      // Its resampler has another delay, by less than a sample, which RFC 6716 section 4.2.9 allows.
      assertAlike(ffmpeg('opus'), audio, "FFmpeg's own decoder", 0.5);
    }
  });
});
