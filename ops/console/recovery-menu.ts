/** The console's entries for a disaster, in which one person does what takes two in the panel. */
import { readFile, writeFile } from 'node:fs/promises';
import { DAY_MS } from '#cluster/base/durations.js';
import { openChecksummed } from '#firmware-config/load/config-checksum.js';
import type { Site } from '#firmware-config/derive/site-nodes.js';
import { vaultsOf } from '#firmware-config/derive/vaults.js';
import { openKit } from '../backup/recovery-kit.js';
import { openSetup } from '../init/setup-client.js';
import { assertUnused } from '../membership/this-machine.js';
import { refusal, type Dialog } from './dialog.js';
import { withChosenFile, withPrivateFolder } from './files.js';
import type { MenuEntry } from './session.js';
import { listStoreMenu } from './store-menu.js';

const OPTIONAL_ID = /^(?:\w[\w-]*)?$/;

/** Runs an operation as one person's act. A restore may take hours. */
async function runAlone(dialog: Dialog, warning: string, ...args: readonly string[]): Promise<boolean> {
  const by = await dialog.ask('Your panel username, or your name', /./);
  await dialog.confirmByName(warning, 'This is audited, and raises an alarm that another person must close.');
  return dialog.terminal.run(['wardline', ...args, `--by=${by}`], DAY_MS);
}

function readKit(dialog: Dialog): Promise<string> {
  return withChosenFile(dialog, 'the recovery kit', ['.asc'], (path) => readFile(path, 'utf8'));
}

/** The kit is copied, because the backup should be on another stick. */
function withKitOption(dialog: Dialog, use: (option: string) => Promise<boolean>): Promise<boolean> {
  return withPrivateFolder(async (folder) => {
    await writeFile(`${folder}/kit`, await readKit(dialog));
    return use(`--kit=${folder}/kit`);
  });
}

async function restore(dialog: Dialog): Promise<boolean> {
  const restoreWith = async (...options: readonly string[]): Promise<boolean> => {
    const from = (source: string): Promise<boolean> =>
      runAlone(dialog, 'The configuration returns to that of the backup.', 'restore', source, ...options);
    if (!dialog.wardline('backup', 'list')) return false;
    const backupId = await dialog.ask('ID of the backup, or Enter for a file', OPTIONAL_ID);
    return backupId === '' ? withChosenFile(dialog, 'the backup', ['.gpg'], from) : from(backupId);
  };
  const needsKit = await dialog.askYes(
    'Was the store emptied, or the site installed again, since the backup?',
  );
  return needsKit ? withKitOption(dialog, restoreWith) : restoreWith();
}

/** Recordings play only under the CA, the site ID and the vault IDs with which they were made. */
async function prepareRebuild(dialog: Dialog): Promise<void> {
  const { terminal, clock } = dialog;
  await assertUnused();
  const kit = await openKit(
    await readKit(dialog),
    await terminal.ask('Enter the passphrase: ', { isSecret: true }),
  );
  if (kit['ca/ca-key.pem'] === undefined || kit['site.json'] === undefined)
    throw refusal(
      "This kit lacks the CA's key, which old recordings need. Use one that was saved at a console.",
    );
  const site = openChecksummed('site', JSON.parse(kit['site.json'])).config as Site;
  terminal.print(
    `The kit is of the site "${site.siteId}". Give the machines these names again:`,
    ...site.nodes.map(({ id, location, address }) => `  ${id}: node at ${location}, was ${address}`),
    ...vaultsOf(site)
      .filter(({ isSeparateHost }) => isSeparateHost)
      .map(({ id, location, address }) => `  ${id}: vault host at ${location}, was ${address}`),
  );
  await dialog.confirm('This machine becomes the first node of that site.');
  await withPrivateFolder(async (folder) => {
    for (const name of ['ca.pem', 'ca-key.pem', 'data-key'])
      await writeFile(`${folder}/${name}`, kit[`ca/${name}`] ?? '');
    await writeFile(`${folder}/earlier-site.json`, JSON.stringify(site));
    const setup = await openSetup(clock);
    await setup('reuseCa', { folder });
  });
  terminal.print(
    'Prepared. Now create the site in the wizard, WITHOUT recording keys, and join the other machines.',
    'Then set the backup target in the panel, and choose "Rebuild the site" here.',
  );
}

function rebuild(dialog: Dialog): Promise<boolean> {
  return withKitOption(dialog, async (option) => {
    const backupId = await dialog.ask('ID of the backup, or Enter for the latest', OPTIONAL_ID);
    const warning = 'The site is restored from its backup target.';
    return runAlone(dialog, warning, 'rebuild', ...(backupId === '' ? [] : [backupId]), option);
  });
}

export function listRecoveryMenu(dialog: Dialog): readonly MenuEntry[] {
  return [
    { title: 'Site status', run: () => dialog.wardline('status') },
    {
      title: 'Promote the DR site',
      run: () =>
        runAlone(
          dialog,
          'The DR site takes over. Make sure that the primary site is down, and not only cut off.',
          'promote',
        ),
    },
    {
      title: 'Promote over a running site',
      run: () =>
        runAlone(
          dialog,
          'The DR site takes over ALTHOUGH THE PRIMARY SITE RESPONDS.',
          'promote',
          '--override',
        ),
    },
    { title: 'Fail back', run: () => runAlone(dialog, 'The primary site takes over again.', 'failback') },
    { title: 'Restore a backup', run: () => restore(dialog) },
    { title: 'Prepare a rebuild', run: () => prepareRebuild(dialog) },
    { title: 'Rebuild the site', run: () => rebuild(dialog) },
    { title: 'Store', entries: listStoreMenu(dialog) },
  ];
}
