/** `wardline backup` and `wardline restore`. Except for `convert`, they go through the panel on this node. */
import { randomUUID } from 'node:crypto';
import { createReadStream, existsSync } from 'node:fs';
import { rename, rm, writeFile } from 'node:fs/promises';
import type { Command } from 'commander';
import { RealClock } from '#cluster/base/clock.js';
import { digestFile, ID_PATTERN } from '../backup/backup-folder.js';
import { CHUNK_BYTES, type BackupContract, type ListedBackup } from '../backup/contract.js';
import { backupErrors } from '../backup/errors.js';
import { readRelease } from '../membership/installed.js';
import { addRebuildCommands } from './rebuild.js';
import { addKitCommands, addKitOptions, importKit, readKit, type KitOptions } from './recovery-kit.js';
import {
  addPanelCommand,
  addWitnessedOverrideOptions,
  consoleUser,
  followOperation,
  namesOf,
  panelClient,
  printResult,
  type OverrideOptions,
  type PanelOptions,
} from './panel.js';

interface SourceOptions extends PanelOptions, KitOptions {
  readonly kit?: string;
}

const megabytes = (bytes: number): string => `${(bytes / 1024 / 1024).toFixed(1)} MB`;

function showProgress(verb: string, bytes: number): void {
  if (process.stderr.isTTY) process.stderr.write(`${verb} ${megabytes(bytes)}\r`);
}

function formatBackup({ backupId, origin, calls, bytes, nodeIds }: ListedBackup): string {
  return `${backupId.padEnd(26)}${origin.padEnd(11)}${String(calls).padEnd(10)}${megabytes(bytes).padEnd(12)}${nodeIds.join(', ')}`;
}

async function list(options: PanelOptions): Promise<void> {
  const backups = await panelClient<BackupContract>(options)('backups');
  const head = 'BACKUP                    ORIGIN     CALLS     SIZE        NODES';
  printResult(
    options,
    backups,
    backups.length === 0 ? ['No backups.'] : [head, ...backups.map(formatBackup)],
  );
}

async function download(wanted: string, options: PanelOptions & { readonly out?: string }): Promise<void> {
  const panel = panelClient<BackupContract>(options);
  // The ID becomes the name of a file that root writes.
  const backups = (await panel('backups')).filter(({ backupId }) => ID_PATTERN.test(backupId));
  const backup = wanted === 'latest' ? backups[0] : backups.find(({ backupId }) => backupId === wanted);
  if (backup === undefined) throw backupErrors.BACKUP_NOT_FOUND({ backupId: wanted });
  const { backupId, sha256 } = backup;
  const { out: file = `${backupId}.tar.gz.gpg` } = options;
  async function* read(): AsyncGenerator<Buffer> {
    for (let offset = 0; ; offset += CHUNK_BYTES) {
      const { base64 } = await panel('readBackup', { backupId, offset });
      if (base64 === '') return;
      showProgress('Downloaded', offset);
      yield Buffer.from(base64, 'base64');
    }
  }
  try {
    await writeFile(`${file}.part`, read(), { mode: 0o600, flush: true });
    if ((await digestFile(`${file}.part`)).sha256 !== sha256)
      throw backupErrors.BACKUP_DAMAGED({ problem: 'its checksum is wrong' });
    await rename(`${file}.part`, file);
  } finally {
    await rm(`${file}.part`, { force: true });
  }
  printResult(options, { ...backup, file }, [`Saved ${file}.`]);
}

async function convert(
  database: string,
  options: KitOptions & { readonly kit: string; readonly out: string; readonly json?: true },
): Promise<void> {
  const { out } = options;
  const { convertStore } = await import('../backup/earlier/convert-store.js');
  const backupId = await convertStore({
    database,
    out,
    kit: await readKit(options.kit, options),
    release: (await readRelease()).version,
    nowWallMs: new RealClock().wallMs(),
  });
  printResult(options, { backupId, file: out }, [`Saved ${out}. Restore it with the same kit.`]);
}

/** Imports the kit, if there is one, and uploads the source if it is a file. */
async function prepareSource(
  source: string,
  options: SourceOptions,
): Promise<{ readonly backupId: string } | { readonly uploadId: string }> {
  const panel = panelClient<BackupContract>(options);
  if (options.kit !== undefined) await importKit(options.kit, options);
  if (!/[./]/.test(source) && !existsSync(source)) return { backupId: source };
  const uploadId = randomUUID();
  let offset = 0;
  await panel('writeUpload', { uploadId, offset, base64: '' });
  for await (const chunk of createReadStream(source, {
    highWaterMark: CHUNK_BYTES,
  }) as AsyncIterable<Buffer>) {
    await panel('writeUpload', { uploadId, offset, base64: chunk.toString('base64') });
    offset += chunk.length;
    showProgress('Uploaded', offset);
  }
  return { uploadId };
}

function addSourceCommand(parent: Command, usage: string, description: string): Command {
  return addKitOptions(addPanelCommand(parent, usage, description)).option(
    '--kit <file>',
    'the recovery kit, if the backup is from an earlier installation',
  );
}

export function addBackupCommands(program: Command): void {
  const group = program
    .command('backup')
    .description('make, list and verify backups, and save the recovery kit');
  addPanelCommand(group, 'create', 'make a backup, verify it by a trial restore and copy it to another node')
    .addHelpText('after', '\nThe exit code is 0 only if all of this succeeded.')
    .action(async (options: PanelOptions) => {
      const { operationId } = await panelClient<BackupContract>(options)('startBackup', {
        by: consoleUser(),
      });
      await followOperation(operationId, options);
    });
  addPanelCommand(group, 'list', 'list the backups on all nodes').action(list);
  addPanelCommand(group, 'download <backup>', 'save a backup, or "latest", as a file')
    .option('--out <file>', 'where to write it (default: <backup>.tar.gz.gpg)')
    .action(download);
  addSourceCommand(
    group,
    'verify <backup|file>',
    'run a trial restore; a valid file is added to the backups',
  ).action(async (source: string, options: SourceOptions) => {
    const request = { ...(await prepareSource(source, options)), by: consoleUser() };
    const { operationId } = await panelClient<BackupContract>(options)('startBackupCheck', request);
    await followOperation(operationId, options);
  });
  addKitOptions(
    group
      .command('convert <db.sqlite>')
      .description("make a backup from a stopped node's store, of any release"),
  )
    .requiredOption('--kit <file>', "the recovery kit of the store's site")
    .requiredOption('--out <file>', 'where to write the backup; its name should end in .gpg')
    .option('--json', 'print the result as JSON')
    .action(convert);
  addKitCommands(group);
  addRebuildCommands(program, group);
  const restore = addSourceCommand(
    program,
    'restore <backup|file>',
    "return to a backup's configuration, and add its missing records",
  );
  addWitnessedOverrideOptions(restore)
    .addHelpText('after', '\nA safety backup is made first. Later records are kept, and calls continue.')
    .action(async (source: string, options: SourceOptions & OverrideOptions) => {
      const request = {
        ...(await prepareSource(source, options)),
        participants: namesOf(options),
      };
      const { operationId } = await panelClient<BackupContract>(options)('startRestore', request);
      await followOperation(operationId, options);
    });
}
