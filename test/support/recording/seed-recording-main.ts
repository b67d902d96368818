/**
 * Writes a long recording into node a's archive as an open part, which the recorder closes at its next start.
 *
 *     node seed-recording-main.js <archive folder> <call ID> <part ID> <seconds>
 */
import { execFileSync } from 'node:child_process';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { segmentsName } from '#appliance/recorder/archive/call-store.js';
import { sha256Of } from '#cluster/base/sha256.js';
import { toneFrame } from '#cluster/base/tone.js';
import type { VaultCertificates } from '#cluster/contracts/key-vault.js';
import type { PartHeader } from '#cluster/contracts/recorder-replication.js';
import type { SegmentEntry } from '#cluster/contracts/recorder.js';
import { createSessionKey, readRecipient, sealSegment } from '#cluster/openpgp/segment.js';
import { CARRIER_HZ, SEAT_HZ } from '../box/hearing.js';

const SEGMENT_MS = 2000;
const SAMPLES = 16_000;
const [folder = '', callId = '', partId = '', seconds = ''] = process.argv.slice(2);

const cached = await readFile(`${folder}/certificates/v.json`, 'utf8');
const { outpatient } = JSON.parse(cached) as VaultCertificates['encryption'];
const { sessionKey, keyPackets } = await createSessionKey([await readRecipient('v', outpatient, Date.now())]);
const audio = Buffer.concat([CARRIER_HZ, SEAT_HZ].map((hz) => Buffer.alloc(SAMPLES, toneFrame(hz, 'PCMA'))));
const durationMs = Number(seconds) * 1000;
const firstWallMs = Date.now() - durationMs;
const entries: SegmentEntry[] = [];
const segments: Buffer[] = [];
for (let seq = 0; seq < durationMs / SEGMENT_MS; seq += 1) {
  const startWallMs = firstWallMs + seq * SEGMENT_MS;
  const header = { callId, partId, seq, startWallMs, samples: SAMPLES, codec: 'PCMA' } as const;
  const data = sealSegment(sessionKey, header, audio);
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
