/** Reads the CPU time and memory of the processes of a lab node. */
import { readdirSync, readFileSync, readlinkSync, statSync } from 'node:fs';

/** One clock tick: USER_HZ is 100 on every Linux that Node runs on (proc(5)). */
const TICK_MS = 10;

function cpuMsOf(pid: string): number {
  const stat = readFileSync(`/proc/${pid}/stat`, 'latin1');
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return (Number(fields[11]) + Number(fields[12])) * TICK_MS;
}

/** A process may exit while its /proc entries are being read. */
function tryRead<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}

function listProcesses(namespace: string): readonly { readonly pid: string; readonly name: string }[] {
  const inode = statSync(`/run/netns/${namespace}`).ino;
  return readdirSync('/proc')
    .filter((pid) => /^\d+$/.test(pid))
    .filter((pid) => tryRead(() => readlinkSync(`/proc/${pid}/ns/net`)) === `net:[${String(inode)}]`)
    .map((pid) => ({ pid, name: nameOf(tryRead(() => readFileSync(`/proc/${pid}/cmdline`, 'utf8')) ?? '') }));
}

/** Returns CPU milliseconds by program: `sip-engine`, `calls`, `recorder`, `business`, `admin`, `rtpengine`, `redis` and `other`. */
export function readNodeUsage(namespace: string): Readonly<Record<string, number>> {
  const usage: Record<string, number> = {};
  for (const { pid, name } of listProcesses(namespace))
    usage[name] = (usage[name] ?? 0) + (tryRead(() => cpuMsOf(pid)) ?? 0);
  return usage;
}

export function readRssMiB(namespace: string, program: 'recorder' | 'business' | 'admin'): number {
  const sizesKiB = listProcesses(namespace)
    .filter(({ name }) => name === program)
    .map(({ pid }) => Number(/^VmRSS:\s+(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]));
  return Math.max(...sizesKiB) / 1024;
}

function nameOf(words: string): string {
  if (words.includes('programs/sip-engine.js')) return 'sip-engine';
  if (words.includes('programs/calls.js')) return 'calls';
  if (words.includes('programs/recorder.js')) return 'recorder';
  if (words.includes('programs/business.js')) return 'business';
  if (words.includes('programs/admin.js')) return 'admin';
  if (words.includes('rtpengine')) return 'rtpengine';
  return words.includes('redis') ? 'redis' : 'other';
}
