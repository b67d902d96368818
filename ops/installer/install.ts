/**
 * Writes an installation to the disks (ADR 115). Each disk gets an EFI system partition, a member of the RAID 1 array
 * for /boot, and a member of the array for the root file system, which LUKS encrypts.
 */
import { randomUUID } from 'node:crypto';
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { addBootEntry, createArray, partitionOf } from './arrays.js';
import { describeDisk, GB, type Disk } from './disks.js';
import { installerErrors } from './errors.js';
import type { Encryption, Installation, InstalledFile } from './plan-installation.js';
import { readDisks, type Run } from './read-machine.js';

const TARGET = '/run/wardline-target';
const ESP_MOUNT = '/run/wardline-esp';
const KEY_FILE = '/run/wardline-disk-key';
const MEDIUM = '/run/initramfs/live';
const SQUASHFS = `${MEDIUM}/LiveOS/squashfs.img`;
const INITRD = '/boot/initrd.img';
const ESP_FILES = '/usr/share/wardline-appliance/esp';
const BOOT_ARRAY = '/dev/md/boot';
const SYSTEM_ARRAY = '/dev/md/system';
const MIB = 2 ** 20;
const ESP_MIB = 256;
const BOOT_MIB = 1024;
/**
 * dracut starts an incomplete mirror after two thirds of `rd.retry` seconds, which default to 180. If it finds no disk at
 * all, the machine tries again instead of waiting in a shell.
 */
const MISSING_DISK_OPTIONS = ['rd.retry=60', 'rd.shell=0', 'rd.emergency=reboot'];

/** A volume, and the kernel options with which the initrd makes it available. */
interface Volume {
  readonly device: string;
  readonly kernelOptions: readonly string[];
}

/** Returns the input of sfdisk. The last gigabyte stays free, so that a slightly smaller replacement disk fits. */
function renderPartitions(disks: readonly Disk[]): string {
  const usableMiB = Math.floor((Math.min(...disks.map(({ sizeBytes }) => sizeBytes)) - GB) / MIB);
  return [
    'label: gpt',
    `size=${String(ESP_MIB)}MiB, type=uefi, name=wardline-esp`,
    `size=${String(BOOT_MIB)}MiB, type=raid, name=wardline-boot`,
    `size=${String(usableMiB - ESP_MIB - BOOT_MIB)}MiB, type=raid, name=wardline-system`,
    '',
  ].join('\n');
}

/** Closes whatever holds the disks: this installation, or the arrays of an earlier one, which udev has assembled. */
async function releaseDisks(run: Run): Promise<void> {
  const script = `umount ${ESP_MOUNT}; umount --recursive ${TARGET}; udevadm settle; cryptsetup close system
    mdadm --stop --scan; true`;
  await run(['sh', '-c', script]);
}

async function partitionDisks(run: Run, disks: readonly Disk[]): Promise<void> {
  await releaseDisks(run);
  for (const { name } of disks) {
    const device = `/dev/${name}`;
    const volumes = (await run(['lsblk', '--list', '--noheadings', '--output=PATH', device]))
      .trim()
      .split('\n');
    // The partitions go first, because they disappear with the disk's partition table.
    await run(['wipefs', '--all', '--force', ...volumes.toReversed()]);
    await run(
      ['sfdisk', '--lock', '--wipe=always', '--wipe-partitions=always', device],
      renderPartitions(disks),
    );
  }
  await run(['udevadm', 'settle']);
}

async function createVolume(run: Run, device: string, members: readonly string[]): Promise<Volume> {
  return { device, kernelOptions: [`rd.md.uuid=${await createArray(run, device, members)}`] };
}

async function encrypt(run: Run, array: Volume, encryption: Encryption): Promise<Volume> {
  if (encryption.kind === 'none') return array;
  const { device } = array;
  const uuid = randomUUID();
  await writeFile(KEY_FILE, encryption.recoveryKey, { mode: 0o600 });
  await run(['cryptsetup', 'luksFormat', '--batch-mode', '--type=luks2', `--uuid=${uuid}`, device, KEY_FILE]);
  if (encryption.kind === 'tpm') {
    // The key is bound to no PCR, so that a firmware update cannot leave a node waiting for its recovery key.
    await run([
      'systemd-cryptenroll',
      `--unlock-key-file=${KEY_FILE}`,
      '--tpm2-device=auto',
      '--tpm2-pcrs=',
      device,
    ]);
    // Unlocking with the TPM now proves that the next start will work.
    await run([
      '/lib/systemd/systemd-cryptsetup',
      'attach',
      'system',
      device,
      '-',
      'tpm2-device=auto,headless=true',
    ]);
  } else {
    await run(['cryptsetup', 'luksAddKey', `--key-file=${KEY_FILE}`, device, '-'], encryption.passphrase);
    await run(['cryptsetup', 'open', '--key-file=-', device, 'system'], encryption.passphrase);
  }
  const options = `discard,tries=0,x-systemd.device-timeout=0${encryption.kind === 'tpm' ? ',tpm2-device=auto' : ''}`;
  return {
    device: '/dev/mapper/system',
    kernelOptions: [...array.kernelOptions, `rd.luks.name=${uuid}=system`, `rd.luks.options=${options}`],
  };
}

/** @returns The UUID of the new file system. */
async function formatAndMount(run: Run, device: string, folder: string): Promise<string> {
  const uuid = randomUUID();
  await run(['mkfs.ext4', '-q', '-F', '-U', uuid, device]);
  await mkdir(folder, { recursive: true });
  await run(['mount', device, folder]);
  return uuid;
}

async function writeFiles(files: readonly InstalledFile[]): Promise<void> {
  for (const { path, content, mode } of files) {
    await mkdir(dirname(TARGET + path), { recursive: true });
    await writeFile(TARGET + path, content, { mode });
  }
}

async function installBootLoader(run: Run, disk: Disk, machineConfig: string): Promise<void> {
  await run(['mkfs.vfat', '-F', '32', '-n', 'WARDLINE', partitionOf(disk, 1)]);
  await mkdir(ESP_MOUNT, { recursive: true });
  await run(['mount', partitionOf(disk, 1), ESP_MOUNT]);
  await run(['cp', '-r', `${ESP_FILES}/EFI`, ESP_MOUNT]);
  await writeFile(`${ESP_MOUNT}/EFI/debian/machine.cfg`, machineConfig);
  await run(['umount', ESP_MOUNT]);
  await addBootEntry(run, disk);
}

async function writeDisks(
  { disks, encryption, files }: Installation,
  run: Run,
  report: Report,
): Promise<void> {
  for (const disk of disks) report(`Erasing: ${describeDisk(disk)}.`);
  await partitionDisks(run, disks);
  const members = (partition: number): string[] => disks.map((disk) => partitionOf(disk, partition));
  const boot = await createVolume(run, BOOT_ARRAY, members(2));
  const array = await createVolume(run, SYSTEM_ARRAY, members(3));
  report(encryption.kind === 'none' ? 'The disks are NOT encrypted.' : 'Encrypting...');
  const system = await encrypt(run, array, encryption);

  report('Copying the system...');
  const rootUuid = await formatAndMount(run, system.device, TARGET);
  const bootUuid = await formatAndMount(run, boot.device, `${TARGET}/boot`);
  await run(['unsquashfs', '-force', '-no-progress', '-dest', TARGET, SQUASHFS]);
  // The packed system has only the link to its initrd. Writing through the link creates the file.
  await writeFile(TARGET + INITRD, await readFile(MEDIUM + INITRD), { mode: 0o600 });
  const fstab = `UUID=${rootUuid} / ext4 errors=remount-ro 0 1\nUUID=${bootUuid} /boot ext4 nofail 0 2\n`;
  await writeFiles([...files, { path: '/etc/fstab', content: fstab, mode: 0o644 }]);
  await run(['sync', '--file-system', TARGET, `${TARGET}/boot`]);

  // The boot loader comes last, so that an interrupted installation cannot be started.
  report('Installing the boot loader...');
  const options = [
    `root=UUID=${rootUuid}`,
    'ro',
    'cloud-init=disabled',
    ...MISSING_DISK_OPTIONS,
    ...boot.kernelOptions,
    ...system.kernelOptions,
  ];
  const machineConfig = `set boot_uuid=${bootUuid}\nset boot_folder=\nset kernel_options="${options.join(' ')}"\n`;
  for (const disk of disks) await installBootLoader(run, disk, machineConfig);
}

/** Shows a line of progress. */
export type Report = (line: string) => void;

/** @throws INSTALL_DISKS_CHANGED, COMMAND_FAILED */
export async function install(installation: Installation, run: Run, report: Report): Promise<void> {
  // A disk may have been swapped while the dialogs were open, and its successor would have the same name.
  const present = await readDisks(run);
  if (!installation.disks.every((disk) => present.some((other) => isDeepStrictEqual(disk, other))))
    throw installerErrors.INSTALL_DISKS_CHANGED();
  try {
    await writeDisks(installation, run, report);
  } finally {
    await rm(KEY_FILE, { force: true });
    await releaseDisks(run);
  }
}
