/**
 * Proves that a recording on the target can be played, without opening a patient's. The drill recording is a tone that is
 * encrypted to a vault's drill key. It is written once, in the format of the other recordings, and only read afterwards.
 */
import { nowOf } from '#cluster/base/clock.js';
import { sha256Of } from '#cluster/base/sha256.js';
import { toneFrame } from '#cluster/base/tone.js';
import type { BackupKey } from '#cluster/openpgp/backup.js';
import { deriveSegmentKey, openSegment, SAMPLES_PER_MS } from '#cluster/openpgp/open-segment.js';
import type { Findings } from '../../runner/plan.js';
import { backupErrors } from '../errors.js';
import { RecordingFolder, type Part } from './recording-objects.js';
import type { Target } from './target-port.js';
import type { TargetServices, Vault } from './target-services.js';

const DURATION_MS = 2000;
const TONE_HZ = 1000;
const IDS = { callId: 'drill', partId: 'drill' };
const createAudio = (): Buffer => Buffer.alloc(2 * DURATION_MS * SAMPLES_PER_MS, toneFrame(TONE_HZ, 'PCMA'));

/** @throws BACKUP_TARGET_LACKS, and the errors of the vault and of the target. */
export async function openDrillRecording(
  services: TargetServices,
  target: Target,
  vault: Vault,
): Promise<Findings> {
  const { host, keyring, clock } = services;
  // openpgp is large, and the panel seldom needs it.
  const { createSessionKey, readRecipient, encryptSegment } = await import('#cluster/openpgp/segment.js');
  const recipient = await readRecipient(
    vault.id,
    (await vault.ask('drillCertificate')).certificate,
    clock.wallMs(),
  );
  const open = (): Promise<RecordingFolder> =>
    RecordingFolder.open(services, target, `drill/${recipient.subkey.getFingerprint()}`);
  const keys: readonly [BackupKey, ...BackupKey[]] = [await keyring.getOwn(), ...(await keyring.list())];
  let folder = await open();
  if (!folder.objects.some(({ name }) => name.endsWith('.json'))) {
    const { sessionKey, keyPackets } = await createSessionKey([recipient]);
    const start = { seq: 0, startWallMs: nowOf(clock) };
    const header = { ...IDS, ...start, samples: DURATION_MS * SAMPLES_PER_MS, codec: 'PCMA' } as const;
    const segment = encryptSegment(sessionKey, header, createAudio());
    const entry = { ...start, durationMs: DURATION_MS, bytes: segment.length, sha256: sha256Of(segment) };
    // A new part ID keeps the segments of an interrupted attempt from being taken for these.
    const partId = `drill-${String(start.startWallMs)}`;
    const manifest = {
      ...IDS,
      partId,
      nodeId: host.nodeId,
      generation: 0,
      retentionClass: 'emergency',
      segments: [entry],
    } as const;
    await folder.add({ manifest, keyPackets }, keys, () => [segment]);
    folder = await open();
  }
  const [part] = (await folder.readParts<Part>(keys)).parts;
  const [keyPacket] = part?.keyPackets ?? [];
  const lacking = (): Error =>
    backupErrors.BACKUP_TARGET_LACKS({ what: `the drill recording of vault ${vault.id}` });
  if (part === undefined || keyPacket === undefined) throw lacking();
  const sessionKey = Buffer.from((await vault.ask('unwrapDrillKey', { keyPacket })).sessionKey, 'base64');
  const isIntact = await folder.withSegments(part.manifest, async (read) => {
    const opened = (await read(0, 1)).map((segment) =>
      openSegment(deriveSegmentKey(sessionKey, segment), segment),
    );
    if (opened[0]?.data.equals(createAudio()) !== true) throw lacking();
  });
  if (!isIntact) throw lacking();
  return { drillRecordedWallMs: part.manifest.segments[0]?.startWallMs ?? 0 };
}
