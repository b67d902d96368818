/** The stored profile, with the progress of its re-encryption. */
import type { CryptoProfile } from '#cluster/contracts/crypto-profiles.js';
import { RESTART_REENCRYPTION } from '#cluster/store/crypto-profile.js';
import type { FieldProgress } from '#cluster/store/reencrypt-fields.js';
import type { ReadLevel, Statement } from '#cluster/store/store-port.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import type { Parts } from './feature.js';
import type { ProfileView } from './schemas.js';

export interface Setting {
  readonly profile: CryptoProfile;
  readonly changedWallMs: number;
  readonly fields: (FieldProgress & { readonly finishedWallMs: number | null }) | null;
  /** Keyed by node ID. */
  readonly attachmentsLeft: Readonly<Record<string, number>>;
}

/** Returns undefined if the site has never switched. */
export async function findSetting(
  { store }: Pick<RouteParts, 'store'>,
  level: ReadLevel,
): Promise<Setting | undefined> {
  const [row] = await store.readOnce(['SELECT * FROM crypto_profile'], level);
  return (
    row && {
      profile: row.profile as CryptoProfile,
      changedWallMs: row.changed_wall_ms,
      fields: JSON.parse(row.fields) as Setting['fields'],
      attachmentsLeft: JSON.parse(row.attachments_left) as Setting['attachmentsLeft'],
    }
  );
}

/** Also restarts the re-encryption. */
export function saveProfile({ store, clock }: Parts, profile: CryptoProfile): Promise<void> {
  const sql = `INSERT INTO crypto_profile (id, profile, changed_wall_ms) VALUES (1, ?1, ?2)
    ON CONFLICT (id) DO UPDATE SET profile = ?1, changed_wall_ms = MAX(?2, changed_wall_ms + 1) WHERE profile <> ?1`;
  return store.writeOnce([[sql, profile, Math.floor(clock.wallMs())], RESTART_REENCRYPTION]);
}

/** Like `planFieldProgress`, this does nothing if the profile has been switched since `changedWallMs`. */
export function planAttachmentsLeft(changedWallMs: number, nodeId: string, left: number): Statement {
  const sql =
    'UPDATE crypto_profile SET attachments_left = json_patch(attachments_left, ?) WHERE changed_wall_ms = ?';
  return [sql, JSON.stringify({ [nodeId]: left }), changedWallMs];
}

export function planFieldProgress(changedWallMs: number, fields: Setting['fields']): Statement {
  const sql = 'UPDATE crypto_profile SET fields = ? WHERE changed_wall_ms = ?';
  return [sql, JSON.stringify(fields), changedWallMs];
}

export function describeSetting(
  { archives }: Pick<RouteParts, 'archives'>,
  setting: Setting | undefined,
): Omit<ProfileView, 'obstacles'> {
  const { profile = 'international', changedWallMs = null, fields = null } = setting ?? {};
  const nodes = archives.all
    .map(({ id, status }) => ({
      nodeId: id,
      recordingProfile: status === undefined ? null : (status.cryptoProfile ?? 'international'),
      attachmentsLeft: setting === undefined ? 0 : (setting.attachmentsLeft[id] ?? null),
    }))
    .toSorted((a, b) => a.nodeId.localeCompare(b.nodeId));
  const areFieldsDone = fields !== null && fields.finishedWallMs !== null && fields.unreadableValues === 0;
  const areNodesDone = nodes.every((node) => node.recordingProfile === profile && node.attachmentsLeft === 0);
  return {
    profile,
    changedWallMs,
    isApplied: setting === undefined || (areFieldsDone && areNodesDone),
    fields,
    nodes,
  };
}
