/** Routes, local commands and scheduled tasks for backups, restores and the recovery kit. */
import { Readable } from 'node:stream';
import { createClient } from '#cluster/base/contract.js';
import { BackupCopies } from '#ops/backup/backup-copies.js';
import { BackupFolder } from '#ops/backup/backup-folder.js';
import {
  backupCheckPlan,
  backupPlan,
  checkBackup,
  restorePlan,
  type BackupServices,
} from '#ops/backup/backup-plans.js';
import { BACKUP_CONTRACT, type BackupContract } from '#ops/backup/contract.js';
import { Keyring } from '#ops/backup/keyring.js';
import { assertStrong, kitKeysOf, openKit, sealKit } from '#ops/backup/recovery-kit.js';
import { RecordingSync } from '#ops/backup/target/recording-sync.js';
import type { TargetServices } from '#ops/backup/target/target-services.js';
import { findSetting } from '#ops/backup/target/target-setting.js';
import type { Findings, Params } from '#ops/runner/plan.js';
import type { Session } from '#web-admin/auth/identity.js';
import type { ApprovalAction } from '#web-admin/feature.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import type { BackupsView } from './api.js';
import { BackupJob } from './backup-job.js';
import { addTargetRoutes } from './target-routes.js';
import { overrideAtConsole } from '../../platform/accounts/console-overrides.js';
import { withApproval } from '#web-admin/auth/approvals.js';
import { CONSOLE_ACTOR } from '#appliance/business/base/model/roles.js';

function openServices(parts: RouteParts): [TargetServices, BackupJob] {
  const { backupHost: host, store, dataKey, peers, commands, identity, audit, settings, clock, log } = parts;
  const folder = new BackupFolder(host.folder, host.nodeId);
  const keyring = new Keyring({ host, seals: parts.seals });
  const copies: BackupCopies = new BackupCopies({
    host,
    folder,
    peer: (nodeId) =>
      createClient<BackupContract>((method, params) =>
        peers.command(nodeId, 'admin', method as 'nodeBackups', params),
      ),
    findRetention: () => job.findRetention(),
    clock,
    log,
  });
  const job = new BackupJob(parts, keyring, copies);
  const services: TargetServices = {
    host,
    folder,
    keyring,
    copies,
    store: store.port,
    dataKey,
    clock,
    seals: parts.seals,
    replica: parts.replicaOf(host.nodeId).port,
    prompts: parts.promptFiles,
    release: settings.version,
    zone: settings.zone,
    cachedAccounts: () => identity.options.cache.accounts,
    readConfig: (kind) => commands.ask('calls', kind),
    // The audit page reports a failure.
    verifyAudit: () => void audit.verify().catch(() => undefined),
    tables: store,
    connector: parts.connector,
    recorders: () => parts.archives.preferred,
    vaults: () => parts.vaults.all,
    collections: parts.features.flatMap((feature) => feature.backedUpFiles?.(parts) ?? []),
    findRetention: () => job.findRetention(),
  };
  return [services, job];
}

const opened = new WeakMap<RouteParts, ReturnType<typeof openServices>>();

/** Features are set up in any order, and must share one set of services. */
function servicesOf(parts: RouteParts): ReturnType<typeof openServices> {
  const services = opened.get(parts) ?? openServices(parts);
  opened.set(parts, services);
  return services;
}

/** What other features can ask of the backups. */
export interface Backups {
  readonly describe: () => Promise<BackupsView>;
  /** Runs a trial restore. */
  readonly verify: (backupId: string, signal: AbortSignal) => Promise<Findings>;
}

export function backupsOf(parts: RouteParts): Backups {
  const [services, job] = servicesOf(parts);
  return {
    describe: async () => {
      const [backups, state] = await Promise.all([services.copies.list(), job.find()]);
      return {
        backups,
        schedule: state?.schedule ?? null,
        nextWallMs: state?.nextWallMs ?? null,
        kitWallMs: state?.key?.kitWallMs ?? null,
      };
    },
    verify: (backupId, signal) => checkBackup(services, { backupId }, signal),
  };
}

/**
 * Copies a call's recording and its present key packets to the backup target. Does nothing if the site has no target.
 * @throws The errors of the target, of the recorders and of the store.
 */
export async function backUpRecording(parts: RouteParts, callId: string): Promise<void> {
  const [services] = servicesOf(parts);
  const setting = await findSetting(services, 'latest');
  if (setting !== undefined) await new RecordingSync(services, setting).copyNow(callId);
}

/** Returns whether a responding node has the backup. */
export async function hasBackup({ commands }: RouteParts, backupId: string): Promise<boolean> {
  return (await commands.ask('admin', 'backups')).some((one) => one.backupId === backupId);
}

/** Returns whether the backup target has the backup. */
export async function hasTargetBackup({ commands }: RouteParts, backupId: string): Promise<boolean> {
  return (await commands.ask('admin', 'targetBackups')).some((one) => one.backupId === backupId);
}

/** Returns the action that starts an approved restore or rebuild on this node. */
export function startApproved(kind: 'restore' | 'rebuild'): NonNullable<ApprovalAction['execute']> {
  return ({ identity, operations }, backupId, requesterId, actor) => {
    const participants = [requesterId, actor].map((id) => identity.options.cache.findAccount(id)?.name ?? id);
    return operations.start({ kind, params: { backupId }, participants, actor });
  };
}

function addCommands(
  { operations, identity }: RouteParts,
  { folder, copies, keyring }: BackupServices,
): void {
  const sourceOf = ({ backupId = '', uploadId }: { backupId?: string; uploadId?: string }): Params =>
    uploadId === undefined ? { backupId } : { uploadId };
  const start = (kind: string, params: Params, participants: readonly string[]) =>
    operations.start({ kind, params, participants, actor: CONSOLE_ACTOR });
  const done = { done: true };
  operations.addCommands(BACKUP_CONTRACT, {
    backups: () => copies.list(),
    startBackup: ({ by }) => start('backup', {}, [by]),
    startBackupCheck: (request) => start('backupCheck', sourceOf(request), [request.by]),
    startRestore: (request) => {
      const act = { command: `restore ${request.backupId ?? '<file>'}`, names: request.participants };
      return overrideAtConsole(identity, act, (by) => start('restore', sourceOf(request), [by]));
    },
    writeUpload: async ({ uploadId, offset, base64 }) => {
      await folder.writeUpload(uploadId, offset, Buffer.from(base64, 'base64'));
      return done;
    },
    readBackup: async ({ backupId, offset }) => {
      if (offset === 0) identity.audit(CONSOLE_ACTOR, 'backupDownloaded', backupId, 'done', {});
      return { base64: (await copies.readChunk(await copies.get(backupId), offset)).toString('base64') };
    },
    kitFiles: async ({ by }) => {
      const files = await keyring.readKitFiles();
      identity.audit(CONSOLE_ACTOR, 'recoveryKitSaved', '', 'done', { name: by });
      return files;
    },
    kitSaved: async ({ fileNames }) => {
      await keyring.markKitSaved(fileNames);
      return done;
    },
    importKit: async (request) => {
      await keyring.importKit(request);
      identity.audit(CONSOLE_ACTOR, 'recoveryKitImported', '', 'done', { name: request.by });
      return done;
    },
    nodeBackups: () => copies.describeNode(),
    copyBackups: () => {
      void copies.sync();
      return done;
    },
    readNodeBackup: async ({ backupId, offset }) => ({
      base64: (await folder.readChunk(backupId, offset)).toString('base64'),
    }),
  });
}

function addKitRoutes(routes: RouteRegistry, { identity, settings }: RouteParts, keyring: Keyring): void {
  routes.add('POST /api/recovery-kit', async ({ body: { passphrase }, session, reply }) => {
    assertStrong(passphrase);
    const request = { kind: 'saveKit', subject: settings.siteId } as const;
    const kit = await withApproval(identity, session.account, request, async () => {
      const files = await keyring.readKitFiles();
      const sealed = await sealKit(files, passphrase);
      identity.audit(session.account.accountId, 'recoveryKitSaved', '', 'done', {});
      await keyring.markKitSaved(Object.keys(files));
      return sealed;
    });
    return reply.type('application/octet-stream').send(Buffer.from(kit));
  });
  routes.add('POST /api/recovery-kit/import', async ({ body: { kit, passphrase }, session }) => {
    const { accountId } = session.account;
    try {
      await keyring.importKit(kitKeysOf(await openKit(kit, passphrase)));
    } catch (error) {
      identity.audit(accountId, 'recoveryKitImported', '', 'refused', {});
      throw error;
    }
    identity.audit(accountId, 'recoveryKitImported', '', 'done', {});
    return { done: true };
  });
}

export function addBackupRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { operations, identity, live, schedule } = parts;
  const [services, job] = servicesOf(parts);
  const { folder, copies, keyring } = services;
  operations.register('backup', backupPlan(services));
  operations.register('backupCheck', backupCheckPlan(services));
  operations.register('restore', restorePlan(services));
  addCommands(parts, services);
  addKitRoutes(routes, parts, keyring);
  addTargetRoutes(routes, parts, services);
  live.addAlarms(() => job.alarms());
  schedule(job);
  schedule({ name: 'backup-copies', cron: '* * * * *', run: () => copies.sync() });

  const start = (kind: string, params: Params, { account }: Session) => {
    const participants = [`${account.displayName} (${account.name})`];
    return operations.start({ kind, params, participants, actor: account.accountId });
  };
  routes.add('GET /api/backups', backupsOf(parts).describe);
  routes.add('POST /api/backups', ({ session }) => start('backup', {}, session));
  routes.add('PUT /api/backups/schedule', async ({ body, session }) => {
    const { every, time, keepDays, keepMonths } = body;
    const save = (): Promise<void> => job.save(body);
    const subject = `${String(keepDays)}/${String(keepMonths)}`;
    const present = await job.getSchedule();
    const keepsFewer = keepDays < present.keepDays || keepMonths < present.keepMonths;
    if (every === 'never' && (present.every !== 'never' || keepsFewer))
      await withApproval(identity, session.account, { kind: 'stopBackups', subject }, save);
    else if (keepsFewer)
      await withApproval(identity, session.account, { kind: 'keepFewerBackups', subject }, save);
    else await save();
    identity.audit(session.account.accountId, 'backupScheduled', '', 'done', {
      backupSchedule: [every, time, keepDays, keepMonths].join(' '),
    });
    return { done: true };
  });
  routes.add('GET /api/backups/:backupId/file', async ({ params: { backupId }, session, reply }) => {
    const backup = await copies.get(backupId);
    await withApproval(identity, session.account, { kind: 'downloadBackup', subject: backupId }, () => {
      identity.audit(session.account.accountId, 'backupDownloaded', backupId, 'done', {});
    });
    return reply
      .type('application/octet-stream')
      .header('content-length', backup.bytes)
      .header('content-disposition', `attachment; filename="${backupId}.tar.gz.gpg"`)
      .send(Readable.from(copies.read(backup), { objectMode: false }));
  });
  routes.add('POST /api/backups/:backupId/check', async ({ params: { backupId }, session }) => {
    await copies.get(backupId);
    return start('backupCheck', { backupId }, session);
  });
  routes.add('PUT /api/backup-uploads/:uploadId', async ({ params: { uploadId }, body }) => {
    await folder.writeUpload(uploadId, body.offset, Buffer.from(body.base64, 'base64'));
    return { done: true };
  });
  routes.add('POST /api/backup-uploads/:uploadId/finish', ({ params: { uploadId }, session }) =>
    start('backupCheck', { uploadId }, session),
  );
}
