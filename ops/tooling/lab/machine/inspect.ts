/** Reads system information from inside a machine. */
import { readFile } from 'node:fs/promises';
import type { Clock } from '#cluster/base/clock.js';
import { run } from '../shell.js';

interface IpAddressEntry {
  readonly addr_info?: readonly { readonly family: string; readonly local: string }[];
}

/** Returns the IPv4 addresses of an interface, without prefix lengths. */
export async function findAddresses(interfaceName: string, clock: Clock): Promise<readonly string[]> {
  const output = await run(['ip', '-json', 'address', 'show', 'dev', interfaceName], { clock });
  const entries = JSON.parse(output) as readonly IpAddressEntry[];
  return entries
    .flatMap((entry) => entry.addr_info ?? [])
    .flatMap((info) => (info.family === 'inet' ? [info.local] : []));
}

/** Returns the hard limit on open files. In a container even root cannot always raise it. */
export async function findOpenFilesHardMax(): Promise<number> {
  const limits = await readFile('/proc/self/limits', 'utf8');
  const hard = /^Max open files\s+\S+\s+(\S+)/m.exec(limits)?.[1];
  return Number(hard === 'unlimited' ? Infinity : hard);
}
