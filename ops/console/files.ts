/** Takes files to and from a machine whose network or panel may be down: on a USB stick, or else in root's folder. */
import { copyFile, mkdtemp, readdir, readFile, rm, rmdir, writeFile } from 'node:fs/promises';
import { hostname } from 'node:os';
import { basename } from 'node:path';
import { makeLocalBundle } from '../host/support-bundle.js';
import { printable, refusal, type Dialog } from './dialog.js';

interface BlockDevice {
  readonly path: string;
  readonly hotplug: boolean;
  readonly fstype: string | null;
  readonly label: string | null;
  readonly size: string;
  readonly parttype: string | null;
}

/** The appliance's own EFI partitions are FAT too, and may be on hot-pluggable disks. */
const EFI_PARTITION = 'c12a7328-f81f-11d2-ba4b-00a0c93ec93b';
const WRITABLE = ['vfat', 'exfat'];
/** A BMC or a hypervisor offers files as a CD. */
const READABLE = [...WRITABLE, 'iso9660', 'udf'];
const HOME = '/root';

async function listMedia(dialog: Dialog, types: readonly string[]): Promise<readonly BlockDevice[]> {
  const listing = await dialog
    .run('lsblk', '--json', '--list', '--output=PATH,HOTPLUG,FSTYPE,LABEL,SIZE,PARTTYPE')
    .catch(() => '{"blockdevices":[]}');
  return (JSON.parse(listing) as { blockdevices: BlockDevice[] }).blockdevices.filter(
    ({ path, hotplug, fstype, parttype }) =>
      (hotplug || path.startsWith('/dev/sr')) && types.includes(fstype ?? '') && parttype !== EFI_PARTITION,
  );
}

async function withMounted<T>(
  dialog: Dialog,
  { path, fstype }: BlockDevice,
  mode: 'ro' | 'rw',
  use: (folder: string) => Promise<T>,
): Promise<T> {
  const folder = await mkdtemp('/run/wardline-stick-');
  await dialog.run('mount', '-t', fstype ?? '', '-o', `${mode},nodev,nosuid,noexec`, path, folder);
  try {
    return await use(folder);
  } finally {
    // The stick may have been pulled out, which must not hide the result of a read.
    await dialog.run('umount', ...(mode === 'ro' ? ['--lazy'] : []), folder);
    await rmdir(folder);
  }
}

/** The folder is in memory, and only root can read it. */
export async function withPrivateFolder<T>(use: (folder: string) => Promise<T>): Promise<T> {
  const folder = await mkdtemp('/run/wardline-console-');
  try {
    return await use(folder);
  } finally {
    await rm(folder, { recursive: true });
  }
}

/**
 * Has the user choose a file, which can be read until `use` ends.
 * @param what Such as `the recovery kit`.
 */
export async function withChosenFile<T>(
  dialog: Dialog,
  what: string,
  endings: readonly string[],
  use: (path: string) => T | Promise<T>,
): Promise<T> {
  await dialog.terminal.ask(`Insert the USB stick or CD with ${what}, and press Enter.`);
  const inFolder = <R>(medium: BlockDevice | undefined, work: (folder: string) => Promise<R>): Promise<R> =>
    medium === undefined ? work(HOME) : withMounted(dialog, medium, 'ro', work);
  const files: { readonly medium: BlockDevice | undefined; readonly name: string }[] = [];
  for (const medium of [...(await listMedia(dialog, READABLE)), undefined]) {
    // One unreadable medium must not hide the others.
    const entries = await inFolder(medium, (folder) => readdir(folder, { withFileTypes: true })).catch(
      () => [],
    );
    for (const entry of entries)
      if (entry.isFile() && endings.some((ending) => entry.name.toLowerCase().endsWith(ending)))
        files.push({ medium, name: entry.name });
  }
  if (files.length === 0)
    throw refusal(
      `No ${endings.join(' or ')} file is in the top folder of a stick (FAT or exFAT) or CD, or in ${HOME}.`,
    );
  const { medium, name } = await dialog.choose(
    `Choose ${what}`,
    files,
    (file) => `${file.name} in ${file.medium?.path ?? HOME}`,
  );
  return inFolder(medium, (folder) => Promise.resolve(use(`${folder}/${name}`)));
}

/** A stick could show one content for the checksum and another for the installation, so both must use a copy. */
export async function withCopy<T>(file: string, use: (copy: string) => Promise<T>): Promise<T> {
  // A driver may be too large for /run.
  const folder = await mkdtemp('/var/tmp/wardline-console-');
  const copy = `${folder}/${basename(file)}`;
  try {
    await copyFile(file, copy);
    return await use(copy);
  } finally {
    await rm(folder, { recursive: true });
  }
}

/** @param make Is given the name of the file. Nothing is saved if it returns undefined. */
export async function saveFile(
  dialog: Dialog,
  kind: string,
  extension: string,
  make: (name: string) => Promise<Uint8Array | string | undefined>,
): Promise<void> {
  const { terminal } = dialog;
  await terminal.ask('Insert a USB stick (FAT or exFAT) if you have one, and press Enter.');
  const name = `wardline-${kind}-${hostname()}-${dialog.timestamp}.${extension}`;
  const content = await make(name);
  if (content === undefined) return;
  for (const medium of await listMedia(dialog, WRITABLE)) {
    const { path, size, label } = medium;
    if (!(await dialog.askYes(`Save it on ${path} (${size}, ${printable(label ?? 'no label')})?`))) continue;
    await withMounted(dialog, medium, 'rw', (folder) => writeFile(`${folder}/${name}`, content));
    terminal.print(`Saved as ${name}. You can remove the stick.`);
    return;
  }
  await writeFile(`${HOME}/${name}`, content, { mode: 0o600 });
  terminal.print(`Saved as ${HOME}/${name}. Fetch it with scp, or try again with a stick.`);
}

export function saveBundle(dialog: Dialog): Promise<void> {
  return saveFile(dialog, 'support', 'json.gz', () => {
    dialog.terminal.print('Collecting the state and the logs, without secrets and patient data...');
    return makeLocalBundle(dialog.clock);
  });
}

/** Only root can read the CA, so the kit that the panel saves lacks it. */
export function saveKit(dialog: Dialog): Promise<void> {
  return saveFile(dialog, 'kit', 'asc', (name) =>
    withPrivateFolder(async (folder) =>
      dialog.terminal.run(['env', `--chdir=${folder}`, 'wardline', 'backup', 'save-kit', name])
        ? await readFile(`${folder}/${name}`)
        : undefined,
    ),
  );
}
