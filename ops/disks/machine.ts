/** What the work on an appliance's disks reads and changes. */
import { readFile, realpath, rm } from 'node:fs/promises';
import { basename } from 'node:path';
import type { Clock } from '#cluster/base/clock.js';
import { findFileText, ifMissing, replaceFile } from '#cluster/base/durable-file.js';
import { HOUR_MS } from '#cluster/base/durations.js';
import { runCommand } from '#cluster/base/run-command.js';
import type { ArrayStatus } from '#cluster/contracts/hardware.js';
import { parseMdstat } from '../hardware/parse-mdstat.js';
import type { Run } from '../installer/read-machine.js';

/** Each is an array in /dev/md and, if it is encrypted, a volume in /dev/mapper. */
export type MirrorName = 'system' | 'recordings';

export interface DiskMachine {
  readonly run: Run;
  readonly findArray: (name: MirrorName | 'boot') => Promise<ArrayStatus | undefined>;
  readonly findText: (path: string) => Promise<string | undefined>;
  readonly write: (path: string, content: string, mode?: number) => Promise<void>;
  readonly remove: (path: string) => Promise<void>;
}

export function openDiskMachine(clock: Clock): DiskMachine {
  return {
    // In its own session, a command survives the loss of the console's line.
    run: (command, input = '') =>
      runCommand(command, { clock, input, deadlineMs: HOUR_MS, inOwnSession: true }),
    async findArray(name) {
      const device = await realpath(`/dev/md/${name}`).catch(ifMissing);
      if (device === undefined) return undefined;
      return parseMdstat(await readFile('/proc/mdstat', 'utf8')).find((one) => one.name === basename(device));
    },
    findText: findFileText,
    write: (path, content, mode = 0o644) => replaceFile(path, content, { mode }),
    remove: (path) => rm(path, { recursive: true, force: true }),
  };
}

export interface Volume {
  readonly name: string;
  readonly kname: string;
  readonly type: string;
  readonly size: number;
  readonly mountpoint: string | null;
  readonly children?: readonly Volume[];
}

/** Returns the disks, each with what lies on it. */
export async function readVolumes({ run }: DiskMachine): Promise<readonly Volume[]> {
  const listing = await run(['lsblk', '--json', '--bytes', '--output=NAME,KNAME,TYPE,SIZE,MOUNTPOINT']);
  return (JSON.parse(listing) as { blockdevices: Volume[] }).blockdevices;
}

/** Lists a volume and everything on it, topmost first. It leaves out the arrays in `except`, and what is on those. */
export function layersOf(volume: Volume, except: readonly string[] = []): readonly Volume[] {
  if (except.includes(volume.kname)) return [];
  return [...(volume.children ?? []).flatMap((child) => layersOf(child, except)), volume];
}
