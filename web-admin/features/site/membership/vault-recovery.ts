/**
 * Leads from an empty vault on a new machine to one that has its keys. The panel only carries the encrypted export and
 * shows the next step; the recovery code and the PIN are typed at the vault's console (docs/adr/0080).
 */
import { waitAtMost } from '#cluster/base/clock.js';
import { offerExports, readExports, type StoredExport } from '#ops/backup/target/key-objects.js';
import { findSetting, openTarget } from '#ops/backup/target/target-setting.js';
import { membershipErrors } from '#ops/membership/errors.js';
import type { Parts } from './feature.js';
import type { MembershipView } from './schemas.js';

type VaultStep = MembershipView['vaultSteps'][number];

const TARGET_DEADLINE_MS = 10_000;
/** Re-encryption starts with the oldest recordings, so they show whether it has begun. */
const OLDEST_KEYS = ['SELECT vault_id, fingerprint FROM recording_keys ORDER BY part_id LIMIT 20'] as const;

/** Returns a vault's exports, or none if this node cannot read the backup target. Needs no quorum, and never rejects. */
export async function findExports(parts: Parts, vaultId: string): Promise<readonly StoredExport[]> {
  const { backupHost: host, connector, seals, store: tables, dataKey, clock } = parts;
  const services = { host, connector, seals, tables, dataKey, clock };
  const read = async (): Promise<readonly StoredExport[]> => {
    const setting = await findSetting(services);
    return setting === undefined ? [] : readExports(await openTarget(services, setting), vaultId);
  };
  return (await waitAtMost(clock, TARGET_DEADLINE_MS, read()).catch(() => undefined)) ?? [];
}

/**
 * Every panel does this, because the new machine may run the site's jobs before it has mounted the target.
 * @throws The errors of the vault.
 */
export async function offerToEmptyVaults(parts: Parts): Promise<void> {
  for (const vault of parts.vaults.all)
    if (vault.status?.state === 'uninitialised' && vault.status.hasOfferedExport === false)
      await offerExports(vault, await findExports(parts, vault.id));
}

/**
 * Checks that a new vault host could restore a location's vault as it is now.
 * @returns Whether that vault has keys.
 * @throws JOIN_VAULT_NOT_READY, JOIN_VAULT_NOT_BACKED_UP
 */
export async function checkVaultMove(parts: Parts, location: string): Promise<boolean> {
  const vault = (await parts.vaults.refresh()).find((one) => one.location === location);
  if (vault === undefined || vault.status?.state === 'uninitialised') return false;
  const { id, hostId, status, ask } = vault;
  if (status?.state !== 'unsealed' || status.replacedTokens !== undefined)
    throw membershipErrors.JOIN_VAULT_NOT_READY({ hostId });
  const present = await ask('exportKeys').catch(() => undefined);
  if (!(await findExports(parts, id)).some(({ sealed }) => sealed === present?.sealed))
    throw membershipErrors.JOIN_VAULT_NOT_BACKED_UP({ hostId });
  return true;
}

/** Lists the vaults that wait for their custodians. Never rejects. */
export async function listVaultSteps({ vaults, store }: Parts): Promise<VaultStep[]> {
  const oldest = await store.readReplica(OLDEST_KEYS).catch(() => []);
  return vaults.all.flatMap(({ id: vaultId, hostId, status }) => {
    if (status === undefined) return [];
    const other = vaults.all.find((vault) => vault.id !== vaultId && vault.status?.state !== 'uninitialised');
    const next = (step: VaultStep['step']): VaultStep => ({
      vaultId,
      hostId,
      otherHostId: other?.hostId ?? null,
      step,
    });
    const lacksKeys = oldest.some(
      (row) => row.vault_id === vaultId && !status.keys.some((key) => key.fingerprint === row.fingerprint),
    );
    if (status.state === 'sealed' || status.state === 'wrongPin') return next('unlock');
    if (status.state !== 'uninitialised') return lacksKeys && other !== undefined ? next('reencrypt') : [];
    if (status.hasOfferedExport === true) return next('restore');
    return lacksKeys ? next('findBackup') : [];
  });
}
