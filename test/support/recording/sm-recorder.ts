/** The recorder's key supply and encryptor with real vaults, and without an archive. */
import { KeySupply } from '#appliance/recorder/capture/key-supply.js';
import { PartEncryptor } from '#appliance/recorder/capture/part-encryptor.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import type { KeyPacket } from '#cluster/contracts/recorder.js';
import { encryptSegment } from '#cluster/openpgp/segment.js';
import type { TestVault } from '../vault/test-vault.js';
import { MARKER, START_WALL_MS, type TestPart } from '../vault/vault-scene.js';
import { waitFor } from '../wait.js';

const log = openLog({ name: 'recorder', level: 'silent' });

export interface SmRecorder {
  readonly keys: KeySupply;
  /** Lets the recorder poll every vault once. */
  readonly poll: () => Promise<void>;
  /** Records three segments of `call-1`, as `VaultScene.record` does. */
  readonly record: () => Promise<TestPart>;
}

export async function startSmRecorder(folder: string, vaults: readonly TestVault[]): Promise<SmRecorder> {
  const clock = new FakeClock({ wallMs: START_WALL_MS });
  const clients = new Map(vaults.map((vault) => [vault.vaultId, vault.clientAs('recorder.a')]));
  const keys = new KeySupply({
    vaultIds: [...clients.keys()],
    fetchCertificates: async (id) => (await clients.get(id)!('certificates')).encryption,
    fetchSm2Key: async (id, fingerprint) => (await clients.get(id)!('sm2Key', { fingerprint })).publicKey,
    folder,
    clock,
    log,
  });
  const settle = async (): Promise<void> => {
    await waitFor('the recorder has polled every vault', () => clock.pendingTimers === vaults.length, {
      deadlineMs: 30_000,
    });
  };
  await keys.start();
  await settle();
  const record = async (): Promise<TestPart> => {
    const segments: string[] = [];
    let keyPackets: readonly KeyPacket[] = [];
    let sessionKey = Buffer.of();
    const encryptor = new PartEncryptor({
      archive: {
        reportLoss: () => undefined,
        openPart: (part) => {
          keyPackets = part.keyPackets.toSorted((a, b) => a.vaultId.localeCompare(b.vaultId));
          return {
            append: ({ data }) => void segments.push(Buffer.from(data).toString('base64')),
            close: () => undefined,
            storedAtMs: undefined,
          };
        },
      },
      takeKey: async (retentionClass) => {
        const key = await keys.take(retentionClass);
        sessionKey = Buffer.from(key.sessionKey);
        return key;
      },
      encrypt: encryptSegment,
      nextId: () => 'part-1',
      log,
    });
    const part = encryptor.open({ callId: 'call-1', generation: 0, retentionClass: 'emergency' });
    const data = Buffer.alloc(32_000, MARKER);
    part.add([0, 1, 2].map((seq) => ({ startWallMs: START_WALL_MS + 2000 * seq, durationMs: 2000, data })));
    part.close('ended');
    await encryptor.settle();
    return { sessionKey, keyPackets, segments };
  };
  return { keys, record, poll: () => clock.advance(30_000).then(settle) };
}

/** Returns the algorithms that a part's key packets and first segment name. */
export function envelopesOf({ keyPackets, segments }: Omit<TestPart, 'sessionKey'>): string {
  return [...keyPackets.map(({ packet }) => packet), segments[0]!]
    .map((base64) => /^(SM\d)-SM3:/.exec(Buffer.from(base64, 'base64').toString('latin1'))?.[1] ?? 'none')
    .join(' ');
}
