/** The plans that make, verify and restore a backup. Each works with the files of its own node. */
import { rm, stat } from 'node:fs/promises';
import { dateTimeText } from '#cluster/base/calendar.js';
import { describeErrorChain, isOperatingError } from '#cluster/base/errors.js';
import type { ControlConfig } from '#cluster/contracts/call-control-config.js';
import { DataKey } from '#cluster/store/data-key.js';
import type { DataKeyPort } from '#cluster/store/data-key-port.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import { STORE_CREATION } from '#cluster/store/migrations.js';
import { queryRows } from '#cluster/store/result-rows.js';
import { writeWithRetry } from '#cluster/store/write-with-retry.js';
import type { StorePort } from '#cluster/store/store-port.js';
import type { Findings, Params, Plan, Step, StepContext } from '../runner/plan.js';
import type { BackupCopies } from './backup-copies.js';
import {
  openBackupFile,
  STORE_COPIES,
  writeBackupFile,
  type BackupFileOptions,
  type OpenedBackup,
} from './backup-file.js';
import { assertSpace, digestFile } from './backup-folder.js';
import type { BackupInfo } from './contract.js';
import { adoptUnproven } from './earlier/adopt-unproven.js';
import { adoptUnsealed } from './earlier/adopt-unsealed.js';
import { backupErrors } from './errors.js';
import type { Keyring } from './keyring.js';
import { Restorer } from './restorer.js';

export interface BackupServices extends BackupFileOptions {
  readonly keyring: Keyring;
  readonly copies: BackupCopies;
  readonly store: StorePort;
  /** This node's rqlited, without failover to another. */
  readonly replica: StorePort;
  readonly dataKey: DataKeyPort;
  readonly zone: string;
  readonly cachedAccounts: () => readonly AccountRecord[];
  readonly readConfig: (kind: 'routing' | 'settings') => Promise<ControlConfig<unknown>>;
  readonly verifyAudit: () => void;
}

const LONG_STEP_MS = 6 * 3_600_000;
const STORE_TIMEOUT_MS = 5000;
const CATCH_UP_MS = 15_000;
const POLL_INTERVAL_MS = 200;
/** The time that a compliance officer has to enter the legal holds that were lost with the store. */
const EXPIRY_PAUSE_MS = 14 * 86_400_000;
const SET = 'INSERT OR REPLACE INTO backup_settings (name, value) VALUES (?, ?)';

/**
 * Proves that this node's replica is current by writing a marker through the leader.
 * @returns The size of the database in bytes.
 * @throws BACKUP_STORE_DOWN
 */
async function checkStore(
  { host, store, replica, clock }: BackupServices,
  signal: AbortSignal,
): Promise<number> {
  const marker = `${host.nodeId} ${String(clock.wallMs())}`;
  const sql = `SELECT page_count * page_size AS bytes /* number */ FROM pragma_page_count, pragma_page_size, backup_settings
    WHERE name = ? AND value = ?`;
  const name = `marker ${host.nodeId}`;
  try {
    await writeWithRetry(store, [[SET, name, marker]], { clock, deadlineMs: STORE_TIMEOUT_MS });
    for (const endMs = clock.monotonicMs() + CATCH_UP_MS; clock.monotonicMs() < endMs;) {
      const [row] = await queryRows(replica, [sql, name, marker], 'none', STORE_TIMEOUT_MS);
      if (row !== undefined) return row.bytes;
      await clock.sleep(POLL_INTERVAL_MS, signal);
    }
    throw new Error('a write did not reach its replica');
  } catch (error) {
    throw backupErrors.BACKUP_STORE_DOWN({ node: host.nodeId, problem: describeErrorChain(error) }, error);
  }
}

export function findingsOf({ manifest, calls, accounts, settings, sealed }: OpenedBackup): Findings {
  const { backupId, createdWallMs, hasProofs } = manifest;
  return {
    backupId,
    backupWallMs: createdWallMs,
    backupCalls: calls,
    backupAccounts: accounts,
    ...(typeof settings?.encrypted !== 'string' && { backupLacks: 'hostSettings' }),
    ...(sealed === undefined && { backupUnsealed: 'confirmAccess' }),
    ...(hasProofs !== true && { backupUnproven: 'confirmConnections' }),
  };
}

async function keep(
  { folder, copies, clock }: BackupServices,
  file: string,
  { manifest, keyId, calls }: OpenedBackup,
  origin: BackupInfo['origin'],
): Promise<void> {
  const { backupId, createdWallMs, release } = manifest;
  const addedWallMs = Math.floor(clock.wallMs());
  const digest = await digestFile(file);
  const info = { ...digest, backupId, origin, createdWallMs, addedWallMs, release, keyId, calls };
  // The approval of a restore names only the ID, so an upload must not put other content under it.
  const others = origin === 'uploaded' ? await copies.list() : [];
  if (others.some((one) => one.backupId === backupId && one.sha256 !== digest.sha256))
    throw backupErrors.BACKUP_DAMAGED({ problem: `it differs from the site's backup ${backupId}` });
  // Uploading a backup that the site still has must not shorten its retention.
  const known = (await folder.list()).find(
    (one) => one.backupId === backupId && one.sha256 === digest.sha256,
  );
  await folder.add(file, known ?? info);
  await copies.list();
}

/** Makes a backup, and keeps it only if its trial restore succeeds. */
async function makeBackup(
  services: BackupServices,
  origin: BackupInfo['origin'],
  signal: AbortSignal,
): Promise<Findings> {
  const { host, folder, keyring, zone, clock } = services;
  // The file and its decrypted archive together are smaller than one more copy.
  await folder.assertSpace((STORE_COPIES + 1) * (await checkStore(services, signal)));
  const key = await keyring.getOwn();
  const createdWallMs = Math.floor(clock.wallMs());
  const backupId = `${dateTimeText(createdWallMs, zone).replaceAll(/[-:]/g, '').replace(' ', '-')}-${host.nodeId}`;
  const work = await folder.createWork();
  try {
    const file = await writeBackupFile(services, { backupId, createdWallMs, key, work }, signal);
    const opened = await openBackupFile(services, file, [key], signal);
    await opened.close();
    await keep(services, file, opened, origin);
    return findingsOf(opened);
  } finally {
    await folder.removeWork(work);
  }
}

/** Opens the backup or the upload that the parameters name. A valid upload becomes a backup; any other is discarded. */
async function openSource(
  services: BackupServices,
  params: Params,
  signal: AbortSignal,
): Promise<OpenedBackup> {
  const { folder, copies, keyring } = services;
  const { backupId = '', uploadId } = params;
  if (uploadId === undefined)
    return openBackupFile(services, await copies.obtain(backupId), await keyring.list(), signal);
  const file = folder.uploadPathOf(uploadId);
  await stat(file).catch((error: unknown) => {
    throw backupErrors.BACKUP_UPLOAD_INTERRUPTED({}, error);
  });
  let opened: OpenedBackup | undefined;
  try {
    opened = await openBackupFile(services, file, await keyring.list(), signal);
    await keep(services, file, opened, 'uploaded');
    return opened;
  } catch (error) {
    await opened?.close();
    await rm(file, { force: true });
    throw error;
  }
}

/** A step during which a disk that fills up is reported as such. */
export function step({ folder }: BackupServices, id: string, run: Step['run']): Step {
  const explained: Step['run'] = (context) =>
    run(context).catch(async (error: unknown) => {
      if (!isOperatingError(error)) await folder.assertSpace(0);
      throw error;
    });
  return { id, deadlineMs: LONG_STEP_MS, run: explained };
}

/** @param params.origin `scheduled`, or absent for a manual backup. */
export function backupPlan(services: BackupServices): Plan {
  return {
    isLocal: true,
    steps: ({ origin }) => [
      step(services, 'makeBackup', ({ signal }) =>
        makeBackup(services, origin === 'scheduled' ? origin : 'manual', signal),
      ),
      step(services, 'copyBackup', async ({ findings, signal }) => {
        const nodeIds = await services.copies.spread(String(findings['makeBackup']?.['backupId']), signal);
        return { backupNodes: nodeIds.join(', ').toUpperCase() };
      }),
    ],
  };
}

/** Restores the backup or upload into a temporary store. It changes nothing in the site's own. */
export async function checkBackup(
  services: BackupServices,
  params: Params,
  signal: AbortSignal,
): Promise<Findings> {
  const opened = await openSource(services, params, signal);
  await opened.close();
  return findingsOf(opened);
}

/** Takes the parameter `backupId` or `uploadId`. */
export function backupCheckPlan(services: BackupServices): Plan {
  return {
    isLocal: true,
    steps: () => [
      step(services, 'checkBackup', ({ params, signal }) => checkBackup(services, params, signal)),
    ],
  };
}

/** Checks that the store has room to grow on this node and on every other that responds. */
async function checkGrowth(services: BackupServices, storeBytes: number, signal: AbortSignal): Promise<void> {
  const neededBytes = STORE_COPIES * (storeBytes - (await checkStore(services, signal)));
  if (neededBytes <= 0) return;
  await services.folder.assertSpace(neededBytes);
  for (const [nodeId, { freeBytes }] of await services.copies.describePeers())
    assertSpace(nodeId, freeBytes, neededBytes);
}

/** @throws BACKUP_CONFIG_REFUSED unless this node's call control uses the versions that are active in the store. */
async function checkConfiguration(
  { store, readConfig, clock }: BackupServices,
  signal: AbortSignal,
): Promise<void> {
  for (const kind of ['routing', 'settings'] as const) {
    const endMs = clock.monotonicMs() + CATCH_UP_MS;
    for (;;) {
      const sql = 'SELECT version FROM config_versions WHERE kind = ? AND is_active';
      const [row] = await queryRows(store, [sql, kind], 'weak', STORE_TIMEOUT_MS);
      const { version, refused } = await readConfig(kind);
      if (row === undefined || version === row.version) break;
      if (clock.monotonicMs() > endMs)
        throw backupErrors.BACKUP_CONFIG_REFUSED({ kind, problem: refused?.problem ?? 'it has not read it' });
      await clock.sleep(POLL_INTERVAL_MS, signal);
    }
  }
}

async function readCreationTime(store: BackupServices['store']): Promise<unknown> {
  return (await queryRows(store, [STORE_CREATION], 'weak', STORE_TIMEOUT_MS))[0]?.applied_wall_ms;
}

/** Takes the parameter `backupId` or `uploadId`. */
export function restorePlan(services: BackupServices): Plan {
  const { keyring, store, dataKey, prompts, siteSettings, clock } = services;
  /** Stays open from step to step. A resumed operation opens it again. */
  let opened: OpenedBackup | undefined;
  const close = async (): Promise<void> => {
    const closing = opened;
    opened = undefined;
    await closing?.close();
  };
  const withBackup = (
    id: string,
    run: (backup: OpenedBackup, context: StepContext) => Promise<Findings>,
  ): Step =>
    step(services, id, async (context) => {
      const { params, findings, signal } = context;
      const backupId = findings['checkBackup']?.['backupId'];
      try {
        opened ??= await openSource(
          services,
          backupId === undefined ? params : { backupId: String(backupId) },
          signal,
        );
        const result = await run(opened, context);
        signal.throwIfAborted();
        return result;
      } catch (error) {
        await close();
        throw error;
      }
    });
  const prepare = async (
    backup: OpenedBackup,
    signal: AbortSignal,
  ): Promise<[Restorer, isStoreLost: boolean]> => {
    const keys = await keyring.list();
    const former = keys.map((key) => key.dataKey).join('\n');
    const formerKey = former.trim() === '' ? undefined : DataKey.parse(former);
    const adoption = { dataKey, formerKey, nowWallMs: Math.floor(clock.wallMs()) };
    if (backup.manifest.hasProofs !== true) await adoptUnproven(backup.store, adoption);
    const restorer = new Restorer({
      backup: backup.store,
      sealed: backup.sealed ?? (await adoptUnsealed(backup.store, services.seals, adoption)),
      seals: services.seals,
      createdWallMs: backup.manifest.createdWallMs,
      formerKey,
      store,
      dataKey,
      clock,
      signal,
    });
    // The panels write the sealed keys back into an empty store, so the time of its creation counts too.
    const [created, saved] = await Promise.all([store, backup.store].map(readCreationTime));
    return [restorer, created !== saved || !keys.some(({ keyId, isOwn }) => isOwn && keyId === backup.keyId)];
  };
  const steps: readonly Step[] = [
    {
      ...withBackup('checkBackup', async (backup, { signal }) => {
        await checkGrowth(services, backup.manifest.storeBytes, signal);
        return { ...findingsOf(backup), ...(backup.isOfOtherCa ? { backupWarning: 'otherCa' } : {}) };
      }),
      undo: close,
    },
    step(services, 'makeSafetyBackup', ({ signal }) => makeBackup(services, 'safety', signal)),
    {
      ...withBackup('restoreAccess', async (backup, { signal }) => {
        const [restorer, isStoreLost] = await prepare(backup, signal);
        if (!isStoreLost) return restorer.restoreAccess(services.cachedAccounts());
        const expiryPausedWallMs = Math.floor(clock.wallMs()) + EXPIRY_PAUSE_MS;
        await store.execute([[SET, 'expiryPausedUntil', String(expiryPausedWallMs)]], STORE_TIMEOUT_MS);
        const findings = await restorer.restoreAccess(services.cachedAccounts());
        return { ...findings, backupWarning: 'laterChangesLost', expiryPausedWallMs };
      }),
      isPointOfNoReturn: true,
    },
    withBackup('restoreConfiguration', async (backup, { signal }) => {
      const [restorer, isStoreLost] = await prepare(backup, signal);
      for (const sha256 of backup.manifest.prompts)
        await prompts.put(sha256, await backup.readPrompt(sha256));
      return restorer.restoreConfiguration(isStoreLost, `restore ${backup.manifest.backupId}`);
    }),
    {
      ...withBackup('restoreSiteSettings', async (backup, { signal }) => {
        const [, isStoreLost] = await prepare(backup, signal);
        return siteSettings.restore(backup.settings, isStoreLost);
      }),
      continuesOnFailure: true,
    },
    {
      // A certificate or a login restarts this panel. That must not happen in the middle of the records.
      ...step(services, 'applySiteSettings', ({ signal }) =>
        siteSettings.untilApplied(signal).then(() => ({})),
      ),
      continuesOnFailure: true,
    },
    withBackup('restoreRecords', async (backup, { signal }) => {
      const [restorer, isStoreLost] = await prepare(backup, signal);
      const findings = await restorer.restoreRecords(isStoreLost);
      await close();
      services.verifyAudit();
      return findings;
    }),
    step(services, 'checkRestoredConfiguration', async ({ signal }) => {
      await checkConfiguration(services, signal);
      return {};
    }),
  ];
  return { isLocal: true, steps: () => steps };
}
