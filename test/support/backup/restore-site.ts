/** Real backups and restores of a scene whose processes run in the test, on the store of a backup node. */
import { randomUUID } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { backupPlan, restorePlan, type BackupServices } from '#ops/backup/backup-plans.js';
import { Keyring } from '#ops/backup/keyring.js';
import { kitKeysOf } from '#ops/backup/recovery-kit.js';
import type { TestContext } from '../spec.js';
import { dataKey } from '../store/test-data-key.js';
import { createSeals } from '../store/test-seals.js';
import { openBackupNode, runPlan } from './backup-node.js';

/** An empty store, with the keys that the scenes use. */
export async function openBareNode(t: TestContext): Promise<BackupServices> {
  const node = await openBackupNode(t);
  const seals = createSeals(node.store);
  return { ...node, dataKey, seals, keyring: new Keyring({ host: node.host, seals }) };
}

/** Makes a backup, and returns the function that restores it at any node. That returns the findings by step. */
export async function backUp(source: BackupServices, change = async (file: Buffer) => file) {
  const backupId = String((await runPlan(backupPlan(source)))['makeBackup']?.['backupId']);
  const file = await change(await readFile(source.folder.pathOf(backupId)));
  const kit = kitKeysOf(await source.keyring.readKitFiles());
  return async (target: BackupServices) => {
    const uploadId = randomUUID();
    await target.keyring.importKit(kit);
    await target.folder.writeUpload(uploadId, 0, file);
    return runPlan(restorePlan(target), { uploadId });
  };
}
