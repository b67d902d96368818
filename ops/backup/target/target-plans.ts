/** The plans that read from the backup target: its trial restore, and the rebuild of a site on bare machines. */
import { rename } from 'node:fs/promises';
import { describeErrorChain } from '#cluster/base/errors.js';
import type { Findings, Plan, Step } from '../../runner/plan.js';
import { openBackupFile } from '../backup-file.js';
import { findingsOf, restorePlan, step } from '../backup-plans.js';
import { backupErrors } from '../errors.js';
import { openDrillRecording } from './drill-recording.js';
import { DIGITS, downloadFile, fileFolderOf, listFileObjects } from './file-objects.js';
import { startHistory } from './history.js';
import { isCurrent, offerExports, readExports } from './key-objects.js';
import { RecordingFolder, RECORDINGS } from './recording-objects.js';
import { downloadBackup, listTargetBackups } from './store-objects.js';
import type { Target } from './target-port.js';
import { withScratch, type TargetServices } from './target-services.js';
import { getTarget } from './target-setting.js';

const lacks = (what: string): Error => backupErrors.BACKUP_TARGET_LACKS({ what });

async function checkStore(services: TargetServices, target: Target, signal: AbortSignal): Promise<Findings> {
  const keys = await services.keyring.list();
  const latest = (await listTargetBackups(target)).find((one) =>
    keys.some(({ keyId }) => keyId === one.keyId),
  );
  if (latest === undefined) throw lacks('a backup of the store');
  return withScratch(services, async (path) => {
    await downloadBackup(services, target, latest.backupId, path);
    const opened = await openBackupFile(services, path, keys, signal);
    await opened.close();
    return findingsOf(opened);
  });
}

/** Reads back one file of each kind and one recording of each of the first and last days. */
async function checkSamples(services: TargetServices, target: Target): Promise<Findings> {
  const keys = await services.keyring.list();
  let checkedFiles = 0;
  for (const collection of services.collections)
    for (const digit of DIGITS) {
      const [[sha256, versions] = []] = await listFileObjects(target, fileFolderOf(collection, digit));
      if (sha256 === undefined || versions === undefined) continue;
      if (
        !(await withScratch(services, (path) =>
          downloadFile(services, target, { sha256, versions, keys }, path),
        ))
      )
        throw lacks(`the file ${sha256}`);
      checkedFiles += 1;
      break;
    }
  const days = (await target.list(RECORDINGS)).folders.toSorted();
  for (const day of new Set([...days.slice(0, 1), ...days.slice(-1)]))
    for (const callId of (await target.list(`${RECORDINGS}/${day}`)).folders.slice(0, 1)) {
      const folder = await RecordingFolder.open(services, target, `${RECORDINGS}/${day}/${callId}`);
      const { parts, isIncomplete } = await folder.readParts(keys);
      let isIntact = !isIncomplete;
      for (const { manifest } of parts.filter((part) => part.manifest.segments.length > 0))
        isIntact &&= await folder.withSegments(manifest, () => Promise.resolve());
      if (!isIntact) throw lacks(`the recording of call ${callId}`);
      checkedFiles += 1;
    }
  return { checkedFiles };
}

/** The trial restore. Its checks are independent, so that one run shows every problem. */
export function targetCheckPlan(services: TargetServices): Plan {
  const check = (id: string, run: (target: Target, signal: AbortSignal) => Promise<Findings>): Step => ({
    ...step(services, id, async ({ signal }) => run(await getTarget(services), signal)),
    continuesOnFailure: true,
  });
  const vaultSteps = (vaultId: string): readonly Step[] => {
    const getVault = () => {
      const vault = services.vaults().find(({ id }) => id === vaultId);
      if (vault === undefined) throw new TypeError(`unknown vault ${vaultId}`);
      return vault;
    };
    return [
      check(`checkTargetKeys:${vaultId}`, async (target) => {
        const status = await getVault().ask('status');
        if (!(await readExports(target, vaultId)).some((one) => isCurrent(one, status)))
          throw lacks(`the present keys of vault ${vaultId}`);
        return {};
      }),
      check(`openDrillRecording:${vaultId}`, (target) => openDrillRecording(services, target, getVault())),
    ];
  };
  return {
    isLocal: true,
    steps: () => [
      check('checkTargetBackup', (target, signal) => checkStore(services, target, signal)),
      check('checkTargetFiles', (target) => checkSamples(services, target)),
      ...services
        .vaults()
        .map(({ id }) => id)
        .toSorted()
        .flatMap(vaultSteps),
    ],
  };
}

/** A vault that does not respond now gets its exports later, with the copies to the target. */
async function offerKeys(services: TargetServices): Promise<Findings> {
  const target = await getTarget(services);
  const waiting: string[] = [];
  const problems: string[] = [];
  for (const vault of services.vaults()) {
    try {
      const stored = await readExports(target, vault.id);
      if (stored.length === 0) throw lacks(`the keys of vault ${vault.id}`);
      if (await offerExports({ ...vault, status: await vault.ask('status') }, stored)) waiting.push(vault.id);
    } catch (error) {
      problems.push(describeErrorChain(error));
    }
  }
  return {
    ...(waiting.length === 0 ? {} : { waitingVaults: waiting.toSorted().join(', ').toUpperCase() }),
    ...(problems.length === 0 ? {} : { backupWarning: problems.join('; ') }),
  };
}

/**
 * A restore from the target, with the parameter `backupId`. Calls are routed again after `restoreConfiguration`, and the
 * files and recordings follow once the plan has ended.
 */
export function rebuildPlan(services: TargetServices): Plan {
  const { folder } = services;
  // The restore takes the downloaded file as an upload under the backup's ID.
  const restore = restorePlan(services)
    .steps({})
    .map((one): Step => ({
      ...one,
      run: async (context) => {
        const { backupId = '' } = context.params;
        const findings = await one.run({ ...context, params: { uploadId: backupId } });
        // The approval names only the ID, so the target must not supply another backup under it.
        if (one.id === 'checkBackup' && findings['backupId'] !== backupId)
          throw lacks(`the backup "${backupId}"`);
        return findings;
      },
    }));
  const fetch = step(services, 'fetchBackup', ({ params: { backupId = '' } }) =>
    withScratch(services, async (path) => {
      await downloadBackup(services, await getTarget(services), backupId, path);
      await rename(path, folder.uploadPathOf(backupId));
      return {};
    }),
  );
  const records = restore.findIndex(({ id }) => id === 'restoreRecords');
  const steps = [
    fetch,
    ...restore.slice(0, records),
    { ...step(services, 'offerKeys', () => offerKeys(services)), continuesOnFailure: true as const },
    ...restore.slice(records, records + 1),
    step(services, 'startHistory', () => startHistory(services).then(() => ({}))),
    ...restore.slice(records + 1),
  ];
  return { isLocal: true, steps: () => steps };
}
