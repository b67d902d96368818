/**
 * Writes a long recording in Opus into node a's archive as an open part, which the recorder closes at its next start.
 *
 *     node seed-recording-main.js <archive folder> <call ID> <part ID> <seconds> [<start time>]
 */
import { execFileSync } from 'node:child_process';
import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { basename, dirname } from 'node:path';
import { segmentsName } from '#appliance/recorder/archive/call-store.js';
import { sha256Of } from '#cluster/base/sha256.js';
import { toneFrame } from '#cluster/base/tone.js';
import type { VaultCertificates } from '#cluster/contracts/key-vault.js';
import type { PartHeader } from '#cluster/contracts/recorder-replication.js';
import type { SegmentEntry } from '#cluster/contracts/recorder.js';
import { createSessionKey, readRecipient, encryptSegment } from '#cluster/openpgp/segment.js';
import { encodeOpus } from '#cluster/recording/opus.js';
import { decodeALawPair } from '#cluster/recording/segment-audio.js';
import { CARRIER_HZ, SEAT_HZ } from '../box/hearing.js';

const SEGMENT_MS = 2000;
const SAMPLES = 16_000;
const [folder = '', callId = '', partId = '', seconds = '', start] = process.argv.slice(2);

const recipients = [];
for (const name of await readdir(`${folder}/certificates`)) {
  const { outpatient } = JSON.parse(
    await readFile(`${folder}/certificates/${name}`, 'utf8'),
  ) as VaultCertificates['encryption'];
  recipients.push(await readRecipient(basename(name, '.json'), outpatient, Date.now()));
}
const { sessionKey, keyPackets } = await createSessionKey(recipients);
const tones = Buffer.concat([CARRIER_HZ, SEAT_HZ].map((hz) => Buffer.alloc(SAMPLES, toneFrame(hz, 'PCMA'))));
const audio = encodeOpus(decodeALawPair(tones));
const durationMs = Number(seconds) * 1000;
const firstWallMs = Number(start ?? Date.now() - durationMs);
const entries: SegmentEntry[] = [];
const segments: Buffer[] = [];
for (let seq = 0; seq < durationMs / SEGMENT_MS; seq += 1) {
  const startWallMs = firstWallMs + seq * SEGMENT_MS;
  const header = { callId, partId, seq, startWallMs, samples: SAMPLES, codec: 'OPUS' } as const;
  const data = encryptSegment(sessionKey, header, audio);
  segments.push(data);
  entries.push({ seq, startWallMs, durationMs: SEGMENT_MS, bytes: data.length, sha256: sha256Of(data) });
}

const part: PartHeader = {
  partId,
  callId,
  nodeId: 'a',
  generation: 1,
  retentionClass: 'outpatient',
  keyPackets,
};
const path = `${folder}/${segmentsName(part)}`;
await mkdir(dirname(path), { recursive: true });
await writeFile(path, segments);
await writeFile(
  `${folder}/open/${partId}.jsonl`,
  [part, ...entries].map((line) => `${JSON.stringify(line)}\n`),
);
execFileSync('chown', ['--recursive', `--reference=${folder}`, folder]);
