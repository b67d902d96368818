/** Reads the CPU time used so far by the processes of a lab node. */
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

/** Returns CPU milliseconds by program: `sip-engine`, `calls`, `rtpengine`, `redis` and `other`. */
export function readNodeUsage(namespace: string): Readonly<Record<string, number>> {
  const inode = statSync(`/run/netns/${namespace}`).ino;
  const usage: Record<string, number> = {};
  for (const pid of readdirSync('/proc').filter((name) => /^\d+$/.test(name))) {
    if (tryRead(() => readlinkSync(`/proc/${pid}/ns/net`)) !== `net:[${String(inode)}]`) continue;
    const args = tryRead(() => readFileSync(`/proc/${pid}/cmdline`, 'utf8')) ?? '';
    const name = nameOf(args);
    usage[name] = (usage[name] ?? 0) + (tryRead(() => cpuMsOf(pid)) ?? 0);
  }
  return usage;
}

function nameOf(words: string): string {
  if (words.includes('programs/sip-engine.js')) return 'sip-engine';
  if (words.includes('programs/calls.js')) return 'calls';
  if (words.includes('rtpengine')) return 'rtpengine';
  return words.includes('redis') ? 'redis' : 'other';
}
