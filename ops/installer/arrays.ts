/** The steps that the installer shares with later changes of the disks (ops/disks). */
import { randomUUID } from 'node:crypto';
import type { Disk } from './disks.js';
import type { Run } from './read-machine.js';

export function partitionOf({ name }: Pick<Disk, 'name'>, partition: number): string {
  return `/dev/${name}${/\d$/.test(name) ? 'p' : ''}${String(partition)}`;
}

/** Returns the array's UUID. A single disk also gets an array, so that a second disk can be added later. */
export async function createArray(run: Run, device: string, members: readonly string[]): Promise<string> {
  const uuid = randomUUID()
    .replaceAll('-', '')
    .replaceAll(/(.{8})(?!$)/g, '$1:');
  await run([
    'mdadm',
    '--create',
    device,
    '--run',
    '--force',
    '--level=1',
    '--metadata=1.2',
    '--homehost=any',
    '--bitmap=internal',
    // The members differ only in blocks that are never read before they are written. A resync would take hours.
    '--assume-clean',
    `--uuid=${uuid}`,
    `--raid-devices=${String(members.length)}`,
    ...members,
  ]);
  return uuid;
}

export async function addBootEntry(run: Run, disk: Disk): Promise<void> {
  const entry = [
    `--disk=/dev/${disk.name}`,
    '--part=1',
    '--label=Wardline',
    '--loader=\\EFI\\BOOT\\BOOTX64.EFI',
  ];
  // Firmware that refuses a boot entry still finds the loader, because it has the default path.
  await run(['efibootmgr', '--create', ...entry]).catch(() => undefined);
}
