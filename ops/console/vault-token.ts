/** Chooses the token of this machine's vault. A driver is code that sees the PIN, so only the console offers this. */
import { mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { basename, dirname } from 'node:path';
import { socketClient } from '#cluster/base/contract.js';
import { findFileText } from '#cluster/base/durable-file.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import { runAsOwner } from '#cluster/base/run-as-owner.js';
import type { VaultConsoleContract } from '#cluster/contracts/vault-console.js';
import { findVault } from '#firmware-config/derive/vaults.js';
import { vaultFiles } from '#firmware-config/paths/recording-files.js';
import { unitName } from '#firmware-config/render/systemd-unit.js';
import {
  renderTokenDropIn,
  renderTokenTrial,
  TOKEN_DROP_IN,
  TOKEN_FORMS,
  type TokenSettings,
} from '#firmware-config/render/vault-token.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import { digestFile } from '../backup/backup-folder.js';
import { formatCeremony } from '../init/vault-text.js';
import { replaceRendered } from '../membership/apply.js';
import { printable, readMember, refusal, type Dialog } from './dialog.js';
import { withChosenFile, withCopy, withPrivateFolder } from './files.js';
import { confirmNewKeys, needsNewKeys, type LocalVault } from './vault-keys.js';

/** A hardware token may take minutes for the keys of a ceremony. */
const DEADLINE_MS = 300_000;
const DRIVERS = '/opt/pkcs11';
const TRIAL_UNIT = '/run/systemd/system/wardline-token-trial.service';
const SET_TOKEN_ASIDE = '[ ! -e tokens ] || { mkdir -m 700 "$1" && mv tokens "$1/"; }';
const AFTER_NEW_KEYS =
  'If the site has another vault, choose "Pin the other vault" there with the new fingerprint.';
const AFTER_MOVE =
  'The panel now re-encrypts the recordings. Its Keys page says when to choose "Delete replaced tokens".';
const PIN_NOT_STORED = 'The PIN is not stored. Choose "Store the PIN" if the vault is to unlock itself.';

export async function openVault({ clock }: Dialog): Promise<LocalVault> {
  const { site, node } = await readMember();
  if (findVault(site, node.nodeId) === undefined) throw refusal('This machine runs no key vault.');
  const { socket, folder } = vaultFiles(node);
  return {
    node,
    vault: socketClient<VaultConsoleContract>({ path: socket, deadlineMs: DEADLINE_MS, clock }),
    inFolder: (script, ...args) =>
      runAsOwner(folder, ['sh', '-ec', `cd "$0"; ${script}`, folder, ...args], { clock }),
  };
}

/** Returns the paths of the installed files. */
async function unpackDriver(dialog: Dialog, file: string, folder: string): Promise<readonly string[]> {
  if (/\.deb$/i.test(file)) {
    const install = ['apt-get', 'install', '--yes', '--no-remove', '--no-install-recommends', file] as const;
    if (!dialog.terminal.run(install)) throw new Error('The package was not installed.');
    const name = (await dialog.run('dpkg-deb', '--field', file, 'Package')).trim();
    return (await dialog.run('dpkg-query', '--listfiles', name)).split('\n');
  }
  await dialog.run('install', '-d', '-m', '755', DRIVERS, folder);
  await (/\.so$/i.test(file)
    ? dialog.run('install', file, folder)
    : dialog.run('tar', '--extract', '--no-same-owner', '--no-same-permissions', '-f', file, '-C', folder));
  // An archive may hold the client's key for a network HSM.
  await dialog.run('chgrp', '-hR', 'wardline-vault', folder);
  await dialog.run('chmod', '-R', 'u=rwX,g=rX,o=,ug-s', folder);
  return (await readdir(folder, { recursive: true })).map((name) => `${folder}/${name}`);
}

export async function installDriver(dialog: Dialog): Promise<void> {
  await openVault(dialog);
  const install = async (file: string): Promise<void> => {
    const { sha256 } = await digestFile(file);
    dialog.terminal.print(`SHA-256: ${sha256}`, "Compare it with the vendor's checksum.");
    await dialog.confirm('The driver will see the PIN, and a .deb runs as root.');
    // The name is predictable, because the driver's config files may have to name the folder.
    const folder = `${DRIVERS}/${basename(file)
      .replace(/\.(?:tar\.gz|\w+)$/i, '')
      .replaceAll(/[^\w-]/g, '-')}`;
    if ((await findFileText(TOKEN_DROP_IN))?.includes(`${folder}/`) === true)
      throw refusal(`The vault uses ${folder}. Give the new file another name.`);
    const paths = await unpackDriver(dialog, file, folder);
    dialog.terminal.print(
      'The driver is installed, with these libraries and settings:',
      ...paths.filter((path) => /\.(?:so[.\d]*|conf|cfg|ini)$/.test(path)).map(printable),
    );
  };
  await withChosenFile(dialog, "the token's driver", ['.deb', '.tar.gz', '.tgz', '.so'], (file) =>
    withCopy(file, install),
  );
}

/** Returns the labels of the token's keys. */
function tryToken(
  dialog: Dialog,
  node: NodeConfig,
  settings: TokenSettings,
  pin: string,
): Promise<readonly string[]> {
  return withPrivateFolder(async (folder) => {
    const unit = basename(TRIAL_UNIT);
    await writeFile(`${folder}/input`, pin);
    await writeFile(`${folder}/output`, '');
    await mkdir(dirname(TRIAL_UNIT), { recursive: true });
    await writeFile(TRIAL_UNIT, renderTokenTrial(node, settings, folder));
    await dialog.run('systemctl', 'daemon-reload');
    const failure = await dialog.run('systemctl', 'start', unit).then(() => '', describeErrorChain);
    if (failure !== '') await dialog.run('systemctl', 'reset-failed', unit).catch(() => '');
    await rm(TRIAL_UNIT);
    // The driver may print lines of its own.
    const output = (await readFile(`${folder}/output`, 'utf8')).trim();
    const labels = /^Token keys: (.*)$/m.exec(output)?.[1];
    if (failure === '' && labels !== undefined) return JSON.parse(labels) as string[];
    dialog.terminal.print(...(output || failure).split('\n').slice(-10).map(printable));
    throw refusal('The token has failed the test.');
  });
}

/** @param dropIn Undefined selects the token of the site config, by default SoftHSM2. */
async function restartWith(dialog: Dialog, dropIn: string | undefined): Promise<void> {
  await (dropIn === undefined
    ? rm(TOKEN_DROP_IN, { force: true })
    : replaceRendered({ path: TOKEN_DROP_IN, content: dropIn }));
  await dialog.run('systemctl', 'daemon-reload');
  await dialog.restart(unitName('vault'));
}

/** Switches the token, and switches back if `finish` fails while the vault still depends on the earlier one. */
async function switchToken(
  dialog: Dialog,
  { vault, inFolder }: LocalVault,
  dropIn: string | undefined,
  finish: () => Promise<void>,
): Promise<void> {
  const findState = async () => (await vault('status').catch(() => undefined))?.state;
  const [earlier, state] = [await findFileText(TOKEN_DROP_IN), await findState()];
  // Otherwise the vault would try the earlier token's stored PIN, and use up one of the new token's few attempts.
  await (state === undefined || state === 'uninitialised' ? inFolder('rm -f pin') : vault('seal'));
  try {
    await restartWith(dialog, dropIn);
    await finish();
  } catch (error) {
    if ((await findState()) === 'uninitialised') dialog.terminal.print('Choose "Key ceremony" to try again.');
    else {
      await restartWith(dialog, earlier);
      dialog.terminal.print('The vault is back on its earlier token. Choose "Unlock".');
    }
    throw error;
  }
  await inFolder('rm -f pin');
}

export async function connectToken(dialog: Dialog): Promise<void> {
  const { terminal } = dialog;
  const local = await openVault(dialog);
  const { node, vault, inFolder } = local;
  const settings: TokenSettings = {
    module: await dialog.ask('Path of the PKCS#11 module', TOKEN_FORMS.module),
    label: await dialog.ask('Label of the token', TOKEN_FORMS.label),
    variables: await dialog.ask("The driver's variables as NAME=VALUE, if any", TOKEN_FORMS.variables),
    writableFolder: await dialog.ask('Folder that the driver writes to, if any', TOKEN_FORMS.writableFolder),
    deviceGroup: await dialog.ask('Group of its USB or PCI device, if any', TOKEN_FORMS.deviceGroup),
  };
  const pin = await terminal.ask("The token's PIN (it is tried once): ", { isSecret: true });
  if (pin === '') throw refusal('No PIN was entered.');
  terminal.print('Testing the token...');
  const labels = await tryToken(dialog, node, settings, pin);
  terminal.print('The token has passed the test.');
  const dropIn = renderTokenDropIn(settings);
  const status = await vault('status').catch(() => undefined);
  const isNewToken = needsNewKeys(labels, status);
  if (isNewToken) terminal.print("It does not hold this vault's keys.");
  const formerPin =
    isNewToken && status.canMoveKeys
      ? await terminal.ask("The software token's PIN (empty if it is lost): ", { isSecret: true })
      : '';
  if (formerPin !== '') {
    await dialog.confirm('The vault gets new keys in this token. Earlier recordings still play.');
    const custodians = await dialog.askCustodians();
    await switchToken(dialog, local, dropIn, async () => {
      const record = await vault('moveKeys', { custodians, pin, formerPin });
      terminal.print(formatCeremony(record), AFTER_NEW_KEYS, AFTER_MOVE);
    });
  } else if (isNewToken) {
    await confirmNewKeys(dialog, status);
    const custodians = await dialog.askCustodians();
    await switchToken(dialog, local, dropIn, async () => {
      const record = await vault('init', { custodians, pin, isReplacingLostToken: true });
      terminal.print(formatCeremony(record), AFTER_NEW_KEYS);
    });
    await inFolder(SET_TOKEN_ASIDE, `replaced-${dialog.timestamp}`);
  } else {
    await dialog.confirm('The vault restarts. Calls and recording continue.');
    await switchToken(dialog, local, dropIn, async () => {
      if ((await vault('status')).state !== 'uninitialised') await vault('unseal', { pin });
      else
        terminal.print(
          'Next, choose "Key ceremony", or "Restore the keys" if this vault has had keys before.',
        );
    });
  }
  terminal.print(`The vault uses the token "${settings.label}".`, PIN_NOT_STORED);
}

/** For a token or PIN that is lost, or may have leaked. */
export async function createSoftwareToken(dialog: Dialog): Promise<void> {
  const local = await openVault(dialog);
  const { vault, inFolder } = local;
  await confirmNewKeys(dialog, await vault('status'));
  const [custodians, aside] = [await dialog.askCustodianOptions(), `replaced-${dialog.timestamp}`];
  await switchToken(dialog, local, undefined, async () => {
    await inFolder(SET_TOKEN_ASIDE, aside);
    try {
      if (!dialog.wardline('vault', 'init', '--replace-lost-token', ...custodians))
        throw new Error('The key ceremony was not completed.');
    } catch (error) {
      // This fails if the new token exists already, which must then stay.
      await inFolder('mv -T "$1/tokens" tokens; rmdir "$1"', aside).catch(() => '');
      throw error;
    }
  });
  dialog.terminal.print(AFTER_NEW_KEYS, PIN_NOT_STORED);
}
