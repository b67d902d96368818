/** Routes and local commands for the backup target and the rebuild from it. */
import { CONSOLE_ACTOR } from '#appliance/business/base/model/roles.js';
import { TARGET_CONTRACT, type OfferedBackup } from '#ops/backup/contract.js';
import { startHistory } from '#ops/backup/target/history.js';
import { listTargetBackups } from '#ops/backup/target/store-objects.js';
import { rebuildPlan, targetCheckPlan } from '#ops/backup/target/target-plans.js';
import type { TargetServices } from '#ops/backup/target/target-services.js';
import {
  checkLocation,
  describeLocation,
  findSetting,
  getTarget,
  parseLocation,
  removeSetting,
  saveLocation,
  type TargetLocation,
} from '#ops/backup/target/target-setting.js';
import { withApproval } from '#web-admin/auth/approvals.js';
import { checkDestinations } from '#web-admin/http/check-destinations.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { overrideAtConsole } from '../../platform/accounts/console-overrides.js';
import { addTargetJobs, readTargetState, TRIAL } from './target-jobs.js';

function withoutSecret(location: TargetLocation) {
  if (location.kind === 'folder') return location;
  const { secretAccessKey: _secret, caCertificate, ...rest } = location;
  return caCertificate === undefined ? rest : { ...rest, caCertificate };
}

async function listOffered(services: TargetServices): Promise<readonly OfferedBackup[]> {
  const backups = await listTargetBackups(await getTarget(services));
  const keys = await services.keyring.list();
  return backups.map(({ backupId, createdWallMs, keyId, calls, bytes }) => ({
    backupId,
    createdWallMs,
    keyId,
    calls,
    bytes,
    hasKey: keys.some((key) => key.keyId === keyId),
  }));
}

function addCommands({ operations, identity }: RouteParts, services: TargetServices): void {
  operations.addCommands(TARGET_CONTRACT, {
    setTarget: async ({ location: input, participants }) => {
      const location = parseLocation(input);
      const destination = describeLocation(location);
      const act = { command: `backup set-target ${destination}`, names: participants };
      await overrideAtConsole(identity, act, () => saveLocation(services, location));
      identity.audit(CONSOLE_ACTOR, 'backupTargetChanged', destination, 'done', {});
      return { done: true };
    },
    targetBackups: () => listOffered(services),
    startRebuild: ({ backupId, participants }) =>
      overrideAtConsole(identity, { command: `rebuild ${backupId}`, names: participants }, (by) =>
        operations.start({ kind: 'rebuild', params: { backupId }, participants: [by], actor: CONSOLE_ACTOR }),
      ),
  });
}

export function addTargetRoutes(routes: RouteRegistry, parts: RouteParts, services: TargetServices): void {
  const { operations, identity } = parts;
  operations.register(TRIAL, targetCheckPlan(services));
  operations.register('rebuild', rebuildPlan(services));
  addCommands(parts, services);
  addTargetJobs(parts, services);

  routes.add('GET /api/backup-target', async () => {
    const { setting, status, history, trial } = await readTargetState(parts, services, 'latest');
    return {
      location: setting === undefined ? null : withoutSecret(setting.location),
      lockDays: setting?.lockDays ?? null,
      status: status ?? null,
      history: history ?? null,
      trial:
        trial === undefined
          ? null
          : { operationId: trial.operationId, state: trial.state, wallMs: trial.startedWallMs },
    };
  });
  routes.add('PUT /api/backup-target', async ({ body, session: { account } }) => {
    const location = parseLocation(body, (await findSetting(services, 'latest'))?.location);
    if (location.kind === 's3') await checkDestinations(parts, account, { endpoint: location.endpoint });
    await checkLocation(services, location);
    const subject = describeLocation(location);
    await withApproval(identity, account, { kind: 'backupTarget', subject }, () =>
      saveLocation(services, location),
    );
    identity.audit(account.accountId, 'backupTargetChanged', subject, 'done', {});
    return { done: true };
  });
  routes.add('DELETE /api/backup-target', async ({ session: { account } }) => {
    const setting = await findSetting(services, 'latest');
    if (setting === undefined) return { done: true };
    const subject = describeLocation(setting.location);
    await withApproval(identity, account, { kind: 'removeBackupTarget', subject }, () =>
      removeSetting(services),
    );
    identity.audit(account.accountId, 'backupTargetRemoved', subject, 'done', {});
    return { done: true };
  });
  routes.add('GET /api/backup-target/backups', () => listOffered(services));
  routes.add('POST /api/backup-target/check', async ({ session: { account } }) => {
    await getTarget(services);
    const participants = [`${account.displayName} (${account.name})`];
    return operations.start({ kind: TRIAL, params: {}, participants, actor: account.accountId });
  });
  routes.add('POST /api/backup-target/history', async ({ session: { account } }) => {
    await getTarget(services);
    await startHistory(services);
    identity.audit(account.accountId, 'backupHistoryStarted', '', 'done', {});
    return { done: true };
  });
}
