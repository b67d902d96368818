/** Measures the CPU and wall time of each test file, also where several files share a process. */
import { readdirSync } from 'node:fs';
import { relative } from 'node:path';
import { readStat } from './process-group.js';
import type { FileCost } from './test-result.js';

/** USER_HZ is 100 on every architecture that Debian has. */
const MS_PER_TICK = 10;

/**
 * The CPU time of this process and all its descendants, such as a store, a browser or a lab site. A process that has
 * ended counts through the parent that waited for it, so the time of an orphan is missing.
 */
function readTreeCpuMs(): number {
  const processes = readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .flatMap((pid) => readStat(Number(pid)) ?? []);
  const tree = processes.filter(({ pid }) => pid === process.pid);
  for (const member of tree) tree.push(...processes.filter(({ parentPid }) => parentPid === member.pid));
  return tree.reduce((sum, { cpuTicks }) => sum + cpuTicks, 0) * MS_PER_TICK;
}

/** The runner starts every test in the project's folder. */
const startFolder = process.cwd();
const costs: Record<string, FileCost> = {};
let current = { file: process.argv[1] ?? '', cpuMs: 0, wallMs: 0 };

/** Charges the time since the last call to the current file. @returns The costs so far, keyed by the source's path. */
export function settleCosts(): Readonly<Record<string, FileCost>> {
  const now = { cpuMs: readTreeCpuMs(), wallMs: Math.round(performance.now()) };
  const source = relative(startFolder, current.file).replace(/^dist\/(.*)\.js$/, '$1.ts');
  const before = costs[source] ?? { cpuMs: 0, wallMs: 0 };
  costs[source] = {
    cpuMs: before.cpuMs + Math.max(0, now.cpuMs - current.cpuMs),
    wallMs: before.wallMs + now.wallMs - current.wallMs,
  };
  current = { ...now, file: current.file };
  return costs;
}

/** Charges all time from now on to this compiled file. A shared module counts for the first file that loads it. */
export function chargeTo(file: string): void {
  if (file === current.file) return;
  settleCosts();
  current.file = file;
}

/** Returns the path of the compiled file that is being loaded or run. */
export function getChargedFile(): string {
  return current.file;
}
