/** `wardline backup set-target` and `wardline rebuild`, which go through the panel on this node. */
import { readFile } from 'node:fs/promises';
import type { Command } from 'commander';
import { fieldsOf, findJson } from '#cluster/base/json.js';
import type { TargetContract } from '../backup/contract.js';
import { backupErrors } from '../backup/errors.js';
import {
  addPanelCommand,
  addWitnessedOverrideOptions,
  followOperation,
  namesOf,
  panelClient,
  printResult,
  type OverrideOptions,
  type PanelOptions,
} from './panel.js';
import { addKitOptions, importKit, type KitOptions } from './recovery-kit.js';

type Options = PanelOptions & OverrideOptions;

const TARGET_HELP =
  'a folder, or a .json file with endpoint, region, bucket, accessKeyId and secretAccessKey';
const NEXT_STEPS = `
Next:
  1. On each vault host, two custodians choose Key vault > Restore the keys at the console.
     Calls are not recorded until then.
  2. Follow the return of the files and recordings under Site → Backups.
  3. Save a new recovery kit.
`;

/** A bucket's settings come from a file, because an argument would show the secret to every user. */
async function setTarget(target: string, options: Options): Promise<void> {
  const location = target.endsWith('.json')
    ? { ...fieldsOf(findJson(await readFile(target, 'utf8'))), kind: 's3' }
    : { kind: 'folder', folder: target };
  await panelClient<TargetContract>(options)('setTarget', { location, participants: namesOf(options) });
}

async function rebuild(
  wanted: string | undefined,
  options: Options & KitOptions & { readonly kit: string; readonly target?: string },
): Promise<void> {
  const panel = panelClient<TargetContract>(options);
  const keyIds = await importKit(options.kit, options);
  if (options.target !== undefined) await setTarget(options.target, options);
  const backups = await panel('targetBackups');
  // The new site may already have copied a backup of its own empty store.
  const latest = backups.find(({ keyId, hasKey }) => keyIds.includes(keyId) || !hasKey);
  if (wanted === undefined && latest?.hasKey === false) {
    process.stderr.write(
      `To use an earlier backup, name it: ${backups.map((one) => one.backupId).join(' ')}\n`,
    );
    throw backupErrors.BACKUP_UNKNOWN_KEY({ keyId: latest.keyId });
  }
  const backupId = wanted ?? latest?.backupId;
  if (backupId === undefined) throw backupErrors.BACKUP_TARGET_LACKS({ what: 'a backup of this site' });
  const { operationId } = await panel('startRebuild', { backupId, participants: namesOf(options) });
  await followOperation(operationId, options);
  if (options.json !== true && process.exitCode !== 1) process.stdout.write(NEXT_STEPS);
}

export function addRebuildCommands(program: Command, backupGroup: Command): void {
  addWitnessedOverrideOptions(
    addPanelCommand(backupGroup, 'set-target <target>', `set the backup target: ${TARGET_HELP}`),
  ).action(async (target: string, options: Options) => {
    await setTarget(target, options);
    printResult(options, { done: true }, ['The backup target is set, and copying has started.']);
  });
  const command = addPanelCommand(
    program,
    'rebuild [backup]',
    'restore newly installed machines from the backup target, by default from its latest backup',
  )
    .requiredOption('--kit <file>', 'the recovery kit')
    .option('--target <target>', `unless it is set already: ${TARGET_HELP}`);
  addWitnessedOverrideOptions(addKitOptions(command)).action(rebuild);
}
