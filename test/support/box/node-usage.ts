/** Reads the CPU time and memory of the processes of a lab node. */
import { readdirSync, readFileSync, readlinkSync, statSync } from 'node:fs';

/** One clock tick: USER_HZ is 100 on every Linux that Node runs on (proc(5)). */
const TICK_MS = 10;

export function cpuMsOf(pid: string): number {
  const stat = readFileSync(`/proc/${pid}/stat`, 'latin1');
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  // User and system time of the process, and of the children that have exited.
  return fields.slice(11, 15).reduce((sum, ticks) => sum + Number(ticks), 0) * TICK_MS;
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

/** Returns CPU milliseconds by program, such as `sip-engine`, `calls`, `rtpengine` or `redis`. See `nameOf`. */
export function readNodeUsage(namespace: string): Readonly<Record<string, number>> {
  const usage: Record<string, number> = {};
  for (const { name, cpuMs } of readProcessUsage(namespace)) usage[name] = (usage[name] ?? 0) + cpuMs;
  return usage;
}

interface ProcessUsage {
  readonly pid: string;
  readonly name: string;
  readonly cpuMs: number;
}

/** Like `readNodeUsage`, by process. */
export function readProcessUsage(namespace: string): readonly ProcessUsage[] {
  return listProcesses(namespace).flatMap(
    (one) => tryRead(() => ({ ...one, cpuMs: cpuMsOf(one.pid) })) ?? [],
  );
}

export function readRssMiB(namespace: string, program: 'recorder' | 'business' | 'admin'): number {
  const sizesKiB = listProcesses(namespace)
    .filter(({ name }) => name === program)
    .map(({ pid }) => Number(/^VmRSS:\s+(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]));
  return sizesKiB.reduce((sum, size) => sum + size, sizesKiB.length > 0 ? 0 : NaN) / 1024;
}

/** Returns the proportional set size in MiB by program. A page that several processes share is divided among them. */
export function readPssMiB(namespace: string): Readonly<Record<string, number>> {
  const sizes: Record<string, number> = {};
  for (const { pid, name } of listProcesses(namespace)) {
    const text = tryRead(() => readFileSync(`/proc/${pid}/smaps_rollup`, 'latin1')) ?? '';
    sizes[name] = (sizes[name] ?? 0) + Number(/^Pss:\s+(\d+)/m.exec(text)?.[1] ?? 0) / 1024;
  }
  return sizes;
}

/** Names a Wardline program, a third-party daemon, or the lab's `supervisor`, which stands in for systemd. */
function nameOf(words: string): string {
  if (words.includes('machine-main.js')) return 'supervisor';
  if (words.includes('opus-worker-main.js')) return 'recorder';
  const program = /programs\/([a-z-]+)\.js/.exec(words)?.[1];
  return program ?? /asterisk(?=\0)|rtpengine|redis|rqlited|keepalived|chromium/.exec(words)?.[0] ?? 'other';
}
