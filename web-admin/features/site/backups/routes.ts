/**
 * Routes, local commands and scheduled tasks for backups, restores and the recovery kit. The approvals `restore` and
 * `rebuild` start a restore.
 */
import { Readable } from 'node:stream';
import Type from 'typebox';
import { CONSOLE_ACTOR, OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { strict, text } from '#appliance/business/base/schemas.js';
import { createClient } from '#cluster/base/contract.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { revisionOf } from '#cluster/base/sha256.js';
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
import { assertStrong, kitKeysOf, openKit, encryptKit } from '#ops/backup/recovery-kit.js';
import { RecordingSync } from '#ops/backup/target/recording-sync.js';
import type { TargetServices } from '#ops/backup/target/target-services.js';
import { findSetting } from '#ops/backup/target/target-setting.js';
import type { Findings, Params } from '#ops/runner/plan.js';
import { withApproval } from '#web-admin/auth/approvals.js';
import type { Session } from '#web-admin/auth/identity.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import { routeWith } from '#web-admin/http/route.js';
import { overrideAtConsole } from '../../platform/accounts/console-overrides.js';
import { OPERATION_READERS } from '../../platform/operations/model/roles.js';
import { openSettingsBackup } from '../site-settings/settings-backup.js';
import { BackupJob } from './backup-job.js';
import type { Parts } from './feature.js';
import { hints } from './messages.js';
import { KIT_ROLES } from './model/roles.js';
import { BackupsView, Schedule, Started } from './schemas.js';
import { setUpTarget, targetRoutes } from './target-routes.js';

type BackupParts = Pick<
  RouteParts,
  | 'archives'
  | 'auditLog'
  | 'backupHost'
  | 'clock'
  | 'commands'
  | 'connector'
  | 'context'
  | 'dataKey'
  | 'hooks'
  | 'identity'
  | 'isTaskRunner'
  | 'log'
  | 'operations'
  | 'peers'
  | 'promptFiles'
  | 'replicaOf'
  | 'seals'
  | 'settings'
  | 'store'
  | 'vaults'
>;

const id = (description: string) => Type.String({ pattern: '^[0-9a-z][0-9a-z-]{0,63}$', description });
const backup = Type.Object({ backupId: id(hints.backupId.en) }, strict);
const upload = Type.Object({ uploadId: id(hints.randomUuid.en) }, strict);
const passphrase = text(200, hints.passphrase.en);
/** A chunk of 512 KiB in base64, or a kit with the configuration of a large hospital. */
const FILE_BYTES_MAX = 2 * 1024 * 1024;

function openServices(parts: BackupParts): [TargetServices, BackupJob] {
  const {
    backupHost: host,
    store,
    dataKey,
    peers,
    commands,
    identity,
    auditLog,
    settings,
    clock,
    log,
  } = parts;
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
    siteSettings: openSettingsBackup(parts),
    replica: parts.replicaOf(host.nodeId).port,
    prompts: parts.promptFiles,
    release: settings.version,
    zone: settings.zone,
    cachedAccounts: () => identity.options.cache.accounts,
    readConfig: (kind) => commands.ask('calls', kind),
    // The audit page reports a failure.
    verifyAudit: () => void auditLog.verify().catch(() => undefined),
    tables: store,
    connector: parts.connector,
    openShare: (mount) => commands.ask('host', 'openShare', mount),
    recorders: () => parts.archives.preferred,
    vaults: () => parts.vaults.all,
    collections: parts.hooks.flatMap(({ backedUpFiles }) => backedUpFiles?.() ?? []),
    findRetention: () => job.findRetention(),
  };
  return [services, job];
}

const opened = new WeakMap<RouteParts['backupHost'], ReturnType<typeof openServices>>();

/** Features are set up in any order, and must share one set of services. */
function servicesOf(parts: BackupParts): ReturnType<typeof openServices> {
  const services = opened.get(parts.backupHost) ?? openServices(parts);
  opened.set(parts.backupHost, services);
  return services;
}

/** What other features can ask of the backups. */
export interface Backups {
  readonly describe: () => Promise<BackupsView>;
  /** Runs a trial restore. */
  readonly verify: (backupId: string, signal: AbortSignal) => Promise<Findings>;
}

export function backupsOf(parts: BackupParts): Backups {
  const [services, job] = servicesOf(parts);
  return {
    describe: async () => {
      const [backups, state] = await Promise.all([services.copies.list(), job.find()]);
      return {
        backups,
        schedule: state?.schedule ?? null,
        revision: revisionOf(state?.schedule),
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
export async function backUpRecording(parts: BackupParts, callId: string): Promise<void> {
  const [services] = servicesOf(parts);
  const setting = await findSetting(services, 'latest');
  if (setting !== undefined) await new RecordingSync(services, setting).copyNow(callId);
}

/** Returns whether a responding node has the backup. */
export async function hasBackup({ commands }: Parts, backupId: string): Promise<boolean> {
  return (await commands.ask('admin', 'backups')).some((one) => one.backupId === backupId);
}

/** Returns whether the backup target has the backup. */
export async function hasTargetBackup({ commands }: Parts, backupId: string): Promise<boolean> {
  return (await commands.ask('admin', 'targetBackups')).some((one) => one.backupId === backupId);
}

/** Returns the action that starts an approved restore or rebuild on this node. */
export function startApproved(kind: 'restore' | 'rebuild') {
  return ({ identity, operations }: Parts, backupId: string, requesterId: string, actor: string) => {
    const participants = [requesterId, actor].map((id) => identity.options.cache.findAccount(id)?.name ?? id);
    return operations.start({ kind, params: { backupId }, participants, actor });
  };
}

function addCommands({ operations, identity }: Parts, { folder, copies, keyring }: BackupServices): void {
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

function start({ operations }: Parts, kind: string, params: Params, { account }: Session) {
  const participants = [`${account.displayName} (${account.name})`];
  return operations.start({ kind, params, participants, actor: account.accountId });
}

export function setUp(parts: Parts) {
  const { operations, live, schedule } = parts;
  const [services, backupJob] = servicesOf(parts);
  operations.register('backup', backupPlan(services));
  operations.register('backupCheck', backupCheckPlan(services));
  operations.register('restore', restorePlan(services));
  addCommands(parts, services);
  setUpTarget(parts, services);
  live.addAlarms(() => backupJob.alarms());
  schedule(backupJob);
  schedule({ name: 'backup-copies', cron: '* * * * *', run: () => services.copies.sync() });
  return { backupJob, services };
}

const route = routeWith<Parts, ReturnType<typeof setUp>>();

export const routes = {
  'GET /api/backups': route({
    summary: 'List the backups, newest first; the schedule is null while the store is unavailable',
    access: OPERATION_READERS,
    response: BackupsView,
    handle: ({ parts }) => backupsOf(parts).describe(),
  }),
  'POST /api/backups': route({
    summary: 'Start a backup',
    access: OPERATOR_ROLES,
    response: Started,
    handle: ({ parts, session }) => start(parts, 'backup', {}, session),
  }),
  'PUT /api/backups/schedule': route({
    summary:
      'Set the time of the daily backup, and how many are kept; keeping fewer needs the approval `keepFewerBackups`, and `never` needs `stopBackups`',
    access: OPERATOR_ROLES,
    body: Schedule,
    revision: ({ backupJob }) => backupJob.getSchedule().then(revisionOf),
    async handle({ identity, backupJob, account, body, audit }) {
      const { every, time, keepDays, keepMonths } = body;
      const save = (): Promise<void> => backupJob.save(body);
      const subject = `${String(keepDays)}/${String(keepMonths)}`;
      const present = await backupJob.getSchedule();
      const keepsFewer = keepDays < present.keepDays || keepMonths < present.keepMonths;
      if (every === 'never' && (present.every !== 'never' || keepsFewer))
        await withApproval(identity, account, { kind: 'stopBackups', subject }, save);
      else if (keepsFewer) await withApproval(identity, account, { kind: 'keepFewerBackups', subject }, save);
      else await save();
      audit('backupScheduled', '', { backupSchedule: [every, time, keepDays, keepMonths].join(' ') });
    },
  }),
  'GET /api/backups/:backupId/file': route({
    summary: 'Download an encrypted backup, once for each approval `downloadBackup`',
    access: OPERATOR_ROLES,
    params: backup,
    response: Type.String(),
    produces: 'application/octet-stream',
    async handle({ identity, services, account, params: { backupId }, reply, audit }) {
      const backup = await services.copies.get(backupId);
      await withApproval(identity, account, { kind: 'downloadBackup', subject: backupId }, () => {
        audit('backupDownloaded', backupId);
      });
      return reply
        .type('application/octet-stream')
        .header('content-length', backup.bytes)
        .header('content-disposition', `attachment; filename="${backupId}.tar.gz.gpg"`)
        .send(Readable.from(services.copies.read(backup), { objectMode: false }));
    },
  }),
  'POST /api/backups/:backupId/check': route({
    summary: 'Start a trial restore of a backup; changes nothing',
    access: OPERATOR_ROLES,
    params: backup,
    response: Started,
    async handle({ parts, services, session, params: { backupId } }) {
      await services.copies.get(backupId);
      return start(parts, 'backupCheck', { backupId }, session);
    },
  }),
  'PUT /api/backup-uploads/:uploadId': route({
    summary: 'Upload the next chunk of a backup file; send all chunks to the same node',
    access: OPERATOR_ROLES,
    params: upload,
    bodyBytesMax: FILE_BYTES_MAX,
    body: Type.Object(
      {
        offset: Type.Integer({ minimum: 0, description: requestHints.chunkOffset.en }),
        base64: text(FILE_BYTES_MAX, requestHints.chunk.en, 0),
      },
      strict,
    ),
    async handle({ services, params: { uploadId }, body }) {
      await services.folder.writeUpload(uploadId, body.offset, Buffer.from(body.base64, 'base64'));
    },
  }),
  'POST /api/backup-uploads/:uploadId/finish': route({
    summary: 'Start the trial restore of an upload, which adds it to the backups if it is valid',
    access: OPERATOR_ROLES,
    params: upload,
    response: Started,
    handle: ({ parts, session, params: { uploadId } }) => start(parts, 'backupCheck', { uploadId }, session),
  }),
  'POST /api/recovery-kit': route({
    summary: 'Create the recovery kit, encrypted with a passphrase, once for each approval `saveKit`',
    access: KIT_ROLES,
    body: Type.Object({ passphrase }, strict),
    response: Type.String(),
    produces: 'application/octet-stream',
    async handle({ settings, identity, services, account, body: { passphrase }, reply, audit }) {
      assertStrong(passphrase);
      const request = { kind: 'saveKit', subject: settings.siteId } as const;
      const kit = await withApproval(identity, account, request, async () => {
        const files = await services.keyring.readKitFiles();
        const encrypted = await encryptKit(files, passphrase);
        audit('recoveryKitSaved');
        return encrypted;
      });
      return reply.type('application/octet-stream').send(Buffer.from(kit));
    },
  }),
  'POST /api/recovery-kit/import': route({
    summary: "Import the keys of an earlier installation's recovery kit, so that its backups can be restored",
    access: KIT_ROLES,
    bodyBytesMax: FILE_BYTES_MAX,
    body: Type.Object({ kit: text(FILE_BYTES_MAX, hints.kitFile.en), passphrase }, strict),
    async handle({ services, body: { kit, passphrase }, audit }) {
      try {
        await services.keyring.importKit(kitKeysOf(await openKit(kit, passphrase)));
      } catch (error) {
        audit('recoveryKitImported', '', {}, 'refused');
        throw error;
      }
      audit('recoveryKitImported');
    },
  }),
  ...targetRoutes,
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
