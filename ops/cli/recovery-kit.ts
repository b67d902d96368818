/**
 * `wardline backup save-kit` and `open-kit`. The kit is encrypted and decrypted here, so that the panel never sees the
 * passphrase or the CA's key.
 */
import { readFile } from 'node:fs/promises';
import type { Command } from 'commander';
import { findFileText } from '#cluster/base/durable-file.js';
import { dataPath } from '#firmware-config/paths/data-folders.js';
import { DEFAULTS } from '#firmware-config/schema/defaults.js';
import { writeRendered } from '#firmware-config/render/write-rendered.js';
import type { BackupContract, KitFiles } from '../backup/contract.js';
import { backupErrors } from '../backup/errors.js';
import {
  assertPanelFiles,
  assertStrong,
  keyIdsOf,
  kitKeysOf,
  openKit,
  encryptKit,
} from '../backup/recovery-kit.js';
import { opsErrors } from '../errors.js';
import { trustKitCa } from '../membership/settings-key.js';
import type { SiteState } from '../membership/state-files.js';
import { addPanelCommand, consoleUser, panelClient, printResult, type PanelOptions } from './panel.js';
import { readSecret } from './read-secret.js';

export interface KitOptions {
  readonly passphraseFile?: string;
}

interface SaveOptions extends PanelOptions, KitOptions {
  readonly config: string;
  readonly data: string;
  readonly ca?: string;
}

export function addKitOptions(command: Command): Command {
  return command.option(
    '--passphrase-file <file>',
    "read the kit's passphrase from a file instead of asking",
  );
}

async function readPassphrase({ passphraseFile }: KitOptions, isNew = false): Promise<string> {
  if (passphraseFile === undefined) return readSecret('passphrase', isNew, backupErrors.KIT_PASSPHRASE_INPUT);
  return (await readFile(passphraseFile, 'utf8')).replace(/\r?\n$/, '');
}

export async function readKit(file: string, options: KitOptions): Promise<KitFiles> {
  return openKit(await readFile(file, 'utf8'), await readPassphrase(options));
}

/** @returns The IDs of the kit's backup keys. */
export async function importKit(
  file: string,
  options: PanelOptions & KitOptions,
): Promise<readonly string[]> {
  const files = await readKit(file, options);
  const keys = kitKeysOf(files);
  await panelClient<BackupContract>(options)('importKit', { ...keys, by: consoleUser() });
  const caKey = files['ca/ca-key.pem'];
  if (caKey !== undefined) await trustKitCa({ paths: DEFAULTS.paths }, caKey);
  return keyIdsOf(Object.keys(files));
}

/** Reads the setup files, and the CA if its key is available. They replace the panel's copies. */
async function readRootFiles({ config, data, ca: folder }: SaveOptions, dataKey: string): Promise<KitFiles> {
  const readCa = (name: string): Promise<string> =>
    readFile(`${folder ?? ''}/${name}`, 'utf8').catch((error: unknown) => {
      throw opsErrors.CA_UNREADABLE({ path: `${folder ?? ''}/${name}` }, error);
    });
  const state = await findFileText(`${dataPath({ data }, 'site')}/state.json`);
  let ca = state === undefined ? undefined : (JSON.parse(state) as SiteState).secrets?.ca;
  if (folder !== undefined) ca = { certificate: await readCa('ca.pem'), key: await readCa('ca-key.pem') };
  const site = await findFileText(`${config}/site.json`);
  return {
    ...(site === undefined ? {} : { 'site.json': site }),
    'telephony.json': await readFile(`${config}/telephony.json`, 'utf8'),
    'routing.json': await readFile(`${config}/routing.json`, 'utf8'),
    ...(state === undefined ? {} : { 'state.json': state }),
    ...(ca === undefined
      ? {}
      : {
          'ca.pem': ca.certificate,
          'ca/ca.pem': ca.certificate,
          'ca/ca-key.pem': ca.key,
          'ca/data-key': dataKey,
        }),
  };
}

async function save(file: string, options: SaveOptions): Promise<void> {
  const panel = panelClient<BackupContract>(options);
  const passphrase = await readPassphrase(options, true);
  assertStrong(passphrase);
  const known = await panel('kitFiles', { by: consoleUser() });
  assertPanelFiles(known);
  const files = { ...known, ...(await readRootFiles(options, known['data-key'] ?? '')) };
  await writeRendered([{ path: file, content: await encryptKit(files, passphrase), isSecret: true }], '');
  const fileNames = Object.keys(files);
  await panel('kitSaved', { fileNames });
  printResult(options, { file, fileNames }, [
    `Saved ${file} with ${fileNames.join(', ')}.`,
    ...('ca/ca-key.pem' in files
      ? []
      : ["It lacks the CA's key, so it does not count as saved. Add the key with --ca."]),
    'Move it off this node, and keep it apart from the backups and from its passphrase.',
  ]);
}

async function open(
  file: string,
  options: KitOptions & { readonly out: string; readonly json?: true },
): Promise<void> {
  const files = Object.entries(await readKit(file, options)).map(([name, content]) => ({
    path: `${options.out}/${name}`,
    content,
    isSecret: true,
  }));
  await writeRendered(files, '');
  const paths = files.map(({ path }) => path);
  printResult(options, paths, [
    ...paths,
    'These files are not encrypted. Delete them when the site is installed.',
  ]);
}

export function addKitCommands(group: Command): void {
  addKitOptions(
    addPanelCommand(group, 'save-kit <file>', 'save the keys and setup files, encrypted with a passphrase'),
  )
    .option('--ca <folder>', 'include the CA from this folder, if it was made with "wardline ca init"')
    .option('--config <folder>', "the folder of this node's rendered configs", DEFAULTS.paths.config)
    .option('--data <folder>', "this node's data folder", DEFAULTS.paths.data)
    .action(save);
  addKitOptions(
    group.command('open-kit <file>').description('write the files of a recovery kit; needs no site'),
  )
    .requiredOption('--out <folder>', 'where to write them')
    .option('--json', 'print the result as JSON')
    .action(open);
}
