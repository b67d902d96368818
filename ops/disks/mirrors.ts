/** Repairs and enlarges the mirrors of a running appliance (ADR 115). */
import { isDeepStrictEqual } from 'node:util';
import type { ArrayStatus } from '#cluster/contracts/hardware.js';
import { addBootEntry, partitionOf } from '../installer/arrays.js';
import { formatSize, GB, LIST_DISKS, parseDisks, type Disk } from '../installer/disks.js';
import { layersOf, readVolumes, type DiskMachine, type MirrorName, type Volume } from './machine.js';

const MIB = 2 ** 20;
/** sysfs counts in this unit on every disk. */
const SECTOR_BYTES = 512;
/** A LUKS header has 16 MiB, and that of an array up to 129 MiB. */
const HEADER_BYTES_MAX = 256 * MIB;
const PARTITIONS = { boot: 2, system: 3, recordings: 1 };

export interface Mirror {
  readonly name: MirrorName;
  readonly array: ArrayStatus;
  /** The working members, including one that is being synchronised. */
  readonly members: readonly {
    readonly disk: Volume;
    readonly startBytes: number;
    readonly sizeBytes: number;
  }[];
  readonly arrayBytes: number;
  /** What holds the file system: the encrypted volume, or else the array. */
  readonly top: Volume;
}

/** Lists the mirrors whose file system is mounted. */
export async function readMirrors(machine: DiskMachine): Promise<readonly Mirror[]> {
  const disks = await readVolumes(machine);
  const mirrors: Mirror[] = [];
  for (const name of ['system', 'recordings'] as const) {
    const array = await machine.findArray(name);
    const device = disks.flatMap((disk) => layersOf(disk)).find(({ kname }) => kname === array?.name);
    if (array === undefined || device === undefined) continue;
    const members: Mirror['members'][number][] = [];
    for (const disk of disks) {
      const partition = disk.children?.find(({ kname }) => array.members.includes(kname));
      if (partition === undefined) continue;
      const start = Number(await machine.findText(`/sys/class/block/${partition.kname}/start`));
      members.push({ disk, startBytes: start * SECTOR_BYTES, sizeBytes: partition.size });
    }
    const top = device.children?.[0] ?? device;
    if (top.mountpoint !== null) mirrors.push({ name, array, members, arrayBytes: device.size, top });
  }
  return mirrors;
}

async function listArraysInUse(machine: DiskMachine): Promise<readonly ArrayStatus[]> {
  const boot = await machine.findArray('boot');
  return [...(await readMirrors(machine)).map(({ array }) => array), ...(boot === undefined ? [] : [boot])];
}

/** Lists all disks. One without a `problem` may be erased, and a member that has failed is among them. */
export async function listDisks(machine: DiskMachine): Promise<readonly Disk[]> {
  await machine.run(['udevadm', 'settle']);
  const [mirrors, volumes] = [await readMirrors(machine), await readVolumes(machine)];
  const own = (await listArraysInUse(machine)).map(({ name }) => name);
  return parseDisks(await machine.run(LIST_DISKS)).map((disk) => {
    const mirror = mirrors.find(({ members }) => members.some((member) => member.disk.name === disk.name));
    if (mirror !== undefined) return { ...disk, problem: `is in the ${mirror.name} mirror` };
    const layers = volumes.filter(({ name }) => name === disk.name).flatMap((one) => layersOf(one, own));
    return layers.some(({ mountpoint }) => mountpoint !== null) ? { ...disk, problem: 'is in use' } : disk;
  });
}

/** @throws If a disk was swapped while the question was open, because its successor would have the same name. */
export async function checkUnchanged(machine: DiskMachine, named: readonly Disk[]): Promise<void> {
  const free = (await listDisks(machine)).filter(({ problem }) => problem === undefined);
  if (!named.every((disk) => free.some((other) => isDeepStrictEqual(disk, other))))
    throw new Error('The disks have changed. Nothing was erased.');
}

/** @param table The input of sfdisk. */
export async function eraseDisk(machine: DiskMachine, disk: Disk, table: string): Promise<void> {
  const { run } = machine;
  const arrays = await listArraysInUse(machine);
  const own = arrays.map(({ name }) => name);
  const layers = (await readVolumes(machine))
    .filter(({ name }) => name === disk.name)
    .flatMap((one) => layersOf(one, own));
  // udev has assembled any array that it found on a used disk.
  for (const { name, kname, type } of layers) {
    const device = `/dev/${kname}`;
    const holder = arrays.find((one) => [...one.members, ...one.failedMembers].includes(kname));
    if (holder !== undefined)
      await run(['mdadm', `/dev/${holder.name}`, '--fail', device, '--remove', device]);
    else if (type === 'crypt') await run(['cryptsetup', 'close', name]);
    else if (/^md\d+$/.test(kname)) await run(['mdadm', '--stop', device]);
  }
  // Without --force, wipefs and sfdisk refuse whatever is still in use.
  for (const { kname } of layers.filter((layer) => layer.kname.startsWith(disk.name)))
    await run(['wipefs', '--all', `/dev/${kname}`]);
  await run(['sfdisk', '--lock', '--wipe=always', '--wipe-partitions=always', `/dev/${disk.name}`], table);
  await run(['udevadm', 'settle']);
}

/** Returns why a disk cannot join a mirror. */
export async function findMisfit(
  { run }: DiskMachine,
  { members }: Mirror,
  disk: Disk,
): Promise<string | undefined> {
  const sectorsOf = (name: string): Promise<string> => run(['blockdev', '--getss', `/dev/${name}`]);
  for (const { disk: source, startBytes, sizeBytes } of members) {
    // The copy of the partition table needs another megabyte behind the last partition.
    const neededBytes = startBytes + sizeBytes + MIB;
    if (disk.sizeBytes < neededBytes) return `is smaller than ${formatSize(neededBytes + GB)}`;
    if ((await sectorsOf(disk.name)) !== (await sectorsOf(source.name)))
      return `has another sector size than ${source.name}`;
  }
  return undefined;
}

/** Erases a disk, and adds it to a mirror that has one working disk. */
export async function addToMirror(machine: DiskMachine, mirror: Mirror, disk: Disk): Promise<void> {
  const { run } = machine;
  const source = { name: mirror.members[0]?.disk.name ?? '' };
  // Without the identifiers and the disk's size, sfdisk creates new ones.
  const table = (await run(['sfdisk', '--dump', `/dev/${source.name}`])).replaceAll(
    /^(?:label-id|device|last-lba):.*\n|^\S+ : |, uuid=[^,\n]+/gm,
    '',
  );
  await checkUnchanged(machine, [disk]);
  await eraseDisk(machine, disk, table);
  const isSystem = mirror.name === 'system';
  if (isSystem) {
    await run(['dd', `if=${partitionOf(source, 1)}`, `of=${partitionOf(disk, 1)}`, 'bs=1M', 'conv=fsync']);
    await addBootEntry(run, disk);
  }
  for (const name of isSystem ? (['boot', 'system'] as const) : [mirror.name]) {
    const array = `/dev/md/${name}`;
    await run(['mdadm', array, '--remove', 'failed', '--remove', 'detached']);
    await run(['mdadm', array, '--add', partitionOf(disk, PARTITIONS[name])]);
    if (!(await run(['mdadm', '--detail', array])).includes('Raid Devices : 2'))
      await run(['mdadm', '--grow', array, '--raid-devices=2']);
  }
}

/** The size that the members can have. The last gigabyte stays free, so that a slightly smaller replacement disk fits. */
export function planMemberBytes({ members }: Mirror): number {
  return (
    Math.floor(Math.min(...members.map(({ disk, startBytes }) => disk.size - GB - startBytes)) / MIB) * MIB
  );
}

/**
 * Enlarges each layer of a complete mirror while it is in use. No data moves, and a second run finishes an interrupted one.
 * @param readKey Called only if the encrypted volume must grow.
 */
export async function growMirror(
  machine: DiskMachine,
  mirror: Mirror,
  readKey: () => Promise<string>,
): Promise<void> {
  const { run } = machine;
  const { name, members, top } = mirror;
  const [number, array, memberBytes] = [String(PARTITIONS[name]), `/dev/md/${name}`, planMemberBytes(mirror)];
  for (const { disk } of members.filter(({ sizeBytes }) => sizeBytes < memberBytes)) {
    const keep = ['--no-reread', '--no-tell-kernel', '--wipe=never', '--wipe-partitions=never'];
    await run(['sfdisk', '--lock', ...keep, '-N', number, `/dev/${disk.name}`], `,${memberBytes / MIB}MiB\n`);
    await run(['partx', '--update', '--nr', number, `/dev/${disk.name}`]);
  }
  await run(['udevadm', 'settle']);
  // As at the installation, the new blocks are never read before they are written.
  if (memberBytes - mirror.arrayBytes > HEADER_BYTES_MAX)
    await run(['mdadm', '--grow', array, '--size=max', '--assume-clean']);
  const arrayBytes = Number(await run(['blockdev', '--getsize64', array]));
  const isEncrypted = top.type === 'crypt';
  if (isEncrypted && arrayBytes - top.size > HEADER_BYTES_MAX)
    await run(
      ['cryptsetup', 'resize', '--disable-external-tokens', '--key-file=-', top.name],
      await readKey(),
    );
  await run(['resize2fs', isEncrypted ? `/dev/mapper/${top.name}` : array]);
}
