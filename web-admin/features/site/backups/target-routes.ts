/** Routes and local commands for the backup target and the rebuild from it. */
import Type from 'typebox';
import { CONSOLE_ACTOR, OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { frozen } from '#appliance/business/base/schemas.js';
import { revisionOf } from '#cluster/base/sha256.js';
import { TARGET_CONTRACT, type OfferedBackup } from '#ops/backup/contract.js';
import { parseShare, serverOf } from '#ops/backup/share/share-location.js';
import { testShare } from '#ops/backup/share/share-target.js';
import { startHistory } from '#ops/backup/target/history.js';
import { listTargetBackups } from '#ops/backup/target/store-objects.js';
import { rebuildPlan, targetCheckPlan } from '#ops/backup/target/target-plans.js';
import type { TargetServices } from '#ops/backup/target/target-services.js';
import {
  describeLocation,
  findSetting,
  getTarget,
  parseLocation,
  removeSetting,
  saveLocation,
  type TargetLocation,
  type TargetSetting,
} from '#ops/backup/target/target-setting.js';
import { withApproval } from '#web-admin/auth/approvals.js';
import { checkDestinations } from '#web-admin/http/check-destinations.js';
import { routeWith } from '#web-admin/http/route.js';
import { overrideAtConsole } from '../../platform/accounts/console-overrides.js';
import { OPERATION_READERS } from '../../platform/operations/model/roles.js';
import { findProgress } from '#ops/backup/target/target-status.js';
import { checkShare } from './check-share.js';
import type { Parts } from './feature.js';
import { Started, TargetInput, TargetView } from './schemas.js';
import { addTargetJobs, readTargetState, TRIAL } from './target-jobs.js';

function withoutSecret(location: TargetLocation) {
  if (location.kind === 'folder') return location;
  if ('share' in location) {
    const { password: _password, ...shown } = location;
    return shown;
  }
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

function addCommands({ operations, identity }: Parts, services: TargetServices): void {
  operations.addCommands(TARGET_CONTRACT, {
    setTarget: async ({ location: input, participants }) => {
      const location = parseLocation(input);
      const destination = describeLocation(location);
      const act = { command: `backup set-target ${destination}`, names: participants };
      await overrideAtConsole(identity, act, () => saveLocation(services, location));
      identity.audit(CONSOLE_ACTOR, 'backupTargetChanged', destination, 'done', {});
      return { done: true };
    },
    testShare: ({ location }) => testShare(services, parseShare(location.kind, location)),
    targetBackups: () => listOffered(services),
    startRebuild: ({ backupId, participants }) =>
      overrideAtConsole(identity, { command: `rebuild ${backupId}`, names: participants }, (by) =>
        operations.start({ kind: 'rebuild', params: { backupId }, participants: [by], actor: CONSOLE_ACTOR }),
      ),
  });
}

export function setUpTarget(parts: Parts, services: TargetServices): void {
  const { operations } = parts;
  operations.register(TRIAL, targetCheckPlan(services));
  operations.register('rebuild', rebuildPlan(services));
  addCommands(parts, services);
  addTargetJobs(parts, services);
}

/** The time stands for the secret. */
const revisionOfTarget = (setting: TargetSetting | undefined): string =>
  revisionOf(setting && [withoutSecret(setting.location), setting.savedWallMs]);

const route = routeWith<Parts, { readonly services: TargetServices }>();

export const targetRoutes = {
  'GET /api/backup-target': route({
    summary: 'Show the backup target, what it lacks, its last trial restore and the progress of a rebuild',
    access: OPERATION_READERS,
    response: TargetView,
    async handle({ parts, services }) {
      const { setting, status, history, trial } = await readTargetState(parts, services, 'latest');
      const scrub = await findProgress(services.tables, 'scrub');
      return {
        scrub:
          scrub === undefined || scrub.startedWallMs < (setting?.savedWallMs ?? Infinity)
            ? null
            : { endedWallMs: scrub.endedWallMs, ...scrub.counts },
        location: setting === undefined ? null : withoutSecret(setting.location),
        revision: revisionOfTarget(setting),
        lockDays: setting?.lockDays ?? null,
        status: status ?? null,
        history: history ?? null,
        trial:
          trial === undefined
            ? null
            : { operationId: trial.operationId, state: trial.state, wallMs: trial.startedWallMs },
      };
    },
  }),
  'PUT /api/backup-target': route({
    summary:
      'Set the backup target, once for each approval `backupTarget`; without a secret, the stored one stays',
    access: OPERATOR_ROLES,
    body: TargetInput,
    revision: ({ services }) => findSetting(services, 'latest').then(revisionOfTarget),
    async handle({ parts, identity, services, account, body, audit }) {
      const location = parseLocation(body, (await findSetting(services, 'latest'))?.location);
      if (location.kind === 's3') await checkDestinations(parts, account, { endpoint: location.endpoint });
      if ('share' in location) await checkDestinations(parts, account, { share: serverOf(location) });
      const subject = describeLocation(location);
      await withApproval(identity, account, { kind: 'backupTarget', subject }, async () => {
        if ('share' in location) await checkShare(parts, services, location);
        await saveLocation(services, location);
      });
      audit('backupTargetChanged', subject);
    },
  }),
  'DELETE /api/backup-target': route({
    summary:
      'Stop using the backup target, once for each approval `removeBackupTarget`; deletes nothing on it',
    access: OPERATOR_ROLES,
    async handle({ identity, services, account, audit }) {
      const setting = await findSetting(services, 'latest');
      if (setting === undefined) return;
      const subject = describeLocation(setting.location);
      await withApproval(identity, account, { kind: 'removeBackupTarget', subject }, () =>
        removeSetting(services),
      );
      audit('backupTargetRemoved', subject);
    },
  }),
  'GET /api/backup-target/backups': route({
    summary: 'List the backups on the target, newest first',
    access: OPERATOR_ROLES,
    response: frozen(
      Type.Array(
        Type.Object({
          backupId: Type.String(),
          createdWallMs: Type.Number(),
          keyId: Type.String(),
          calls: Type.Integer(),
          bytes: Type.Integer(),
          hasKey: Type.Boolean({ description: 'False until its recovery kit has been imported.' }),
        }),
      ),
    ),
    handle: ({ services }) => listOffered(services),
  }),
  'POST /api/backup-target/check': route({
    summary: 'Start a trial restore from the target, which also opens a drill recording',
    access: OPERATOR_ROLES,
    response: Started,
    async handle({ operations, services, account }) {
      await getTarget(services);
      const participants = [`${account.displayName} (${account.name})`];
      return operations.start({ kind: TRIAL, params: {}, participants, actor: account.accountId });
    },
  }),
  'POST /api/backup-target/history': route({
    summary:
      'Bring back the files and recordings that the target has and the site lacks, in the background; audited',
    access: OPERATOR_ROLES,
    async handle({ services, audit }) {
      await getTarget(services);
      await startHistory(services);
      audit('backupHistoryStarted');
    },
  }),
};
