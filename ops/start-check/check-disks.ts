/** Checks the steps from the firmware to the root file system, on a machine that was installed from the ISO (ADR 115). */
import { basename } from 'node:path';
import type { ArrayStatus } from '#cluster/contracts/hardware.js';
import type { StartOutcome } from '#cluster/schema/start-check.js';
import { parseMdstat } from '../hardware/parse-mdstat.js';
import { checkTang } from '../tang/check-tang.js';
import { SYSTEM_ARRAY } from '../tang/header.js';
import { found, listFailing, succeeds, type Probes } from './probes.js';

const BOOT_ARRAY = '/dev/md/boot';

/**
 * Compares the EFI system partition $0 with the files from which it was written. The loop device leaves the partition free
 * for a command at the console that mounts it meanwhile.
 */
const CHECK_LOADER = `mount -t vfat -o ro,loop "$0" /mnt
for file in BOOTX64.EFI grubx64.efi; do cmp /mnt/EFI/BOOT/$file /usr/share/wardline-appliance/esp/EFI/BOOT/$file; done
grep -q menuentry /mnt/EFI/debian/grub.cfg
grep -q "root=UUID=$(findmnt -no UUID /)" /mnt/EFI/debian/machine.cfg`;

function isFromIso({ exists }: Probes): boolean {
  return exists('/etc/wardline-appliance') && exists(SYSTEM_ARRAY);
}

export async function checkUnlocking(probes: Probes): Promise<StartOutcome> {
  const { run, findText } = probes;
  if (!isFromIso(probes)) return found('notManaged');
  const kernelOptions = (await findText('/proc/cmdline')) ?? '';
  if (!kernelOptions.includes('rd.luks.name=')) return found('notEncrypted');
  // The header still lists the token of a chip that was replaced or cleared, so only an attempt can tell.
  if (await succeeds(run('cryptsetup', 'open', '--test-passphrase', '--token-only', SYSTEM_ARRAY)))
    return found('tpmUnlocks');
  const header = await run('cryptsetup', 'luksDump', SYSTEM_ARRAY);
  if (header.includes('wardline-tang')) return checkTang(probes.pipe);
  const expectsTpm = header.includes('systemd-tpm2') || kernelOptions.includes('tpm2-device=');
  return found(expectsTpm ? 'tpmRefuses' : 'passphrase');
}

async function getArray({ run, findText }: Probes, path: string): Promise<ArrayStatus> {
  const device = basename((await run('realpath', path)).trim());
  const array = parseMdstat((await findText('/proc/mdstat')) ?? '').find(({ name }) => name === device);
  if (array === undefined) throw new Error(`${path} is not running`);
  return array;
}

interface Loader {
  readonly disk: string;
  /** The path of the EFI system partition, which no array mirrors. */
  readonly partition: string;
  readonly isIntact: boolean;
}

export async function listLoaders(probes: Probes): Promise<readonly Loader[]> {
  const loaders: Loader[] = [];
  for (const member of (await getArray(probes, BOOT_ARRAY)).members) {
    const partition = `/dev/${member.replace(/\d$/, '1')}`;
    const isIntact = await succeeds(probes.run('unshare', '--mount', 'sh', '-ec', CHECK_LOADER, partition));
    loaders.push({ disk: member.replace(/(?<=\d)p\d$|\d$/, ''), partition, isIntact });
  }
  return loaders;
}

export async function checkBootDisks(probes: Probes): Promise<StartOutcome> {
  if (!isFromIso(probes)) return found('notManaged');
  const missing = await listFailing(['/boot/vmlinuz', '/boot/initrd.img'], (path) =>
    probes.run('test', '-s', path),
  );
  if (missing.length > 0) return found('kernelMissing', missing);
  const loaders = await listLoaders(probes);
  const damaged = loaders.flatMap(({ disk, isIntact }) => (isIntact ? [] : disk));
  if (damaged.length > 0) return found('loaderDamaged', damaged);
  const arrays = [await getArray(probes, BOOT_ARRAY), await getArray(probes, SYSTEM_ARRAY)];
  if (arrays.some(({ state, members }) => state !== 'good' || members.length !== loaders.length))
    return found('mirrorIncomplete');
  const disks = loaders.map(({ disk }) => disk);
  return found(disks.length > 1 ? 'disksBoot' : 'oneDisk', disks);
}
