/** Lists and signals the members of a process group, so that no process of one test file survives into the next. */
import { readdirSync, readFileSync } from 'node:fs';

function readText(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}

export interface ProcessStat {
  readonly pid: number;
  readonly parentPid: number;
  readonly groupId: number;
  readonly isAlive: boolean;
  /** User and system time, including that of the children that the process has waited for. */
  readonly cpuTicks: number;
}

/** Reads /proc/pid/stat (proc(5)). @returns Undefined if the process is gone. */
export function readStat(pid: number): ProcessStat | undefined {
  const stat = readText(`/proc/${String(pid)}/stat`);
  if (stat === '') return undefined;
  // The parenthesised name may contain spaces.
  const [state = '', parent, group, ...rest] = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return {
    pid,
    parentPid: Number(parent),
    groupId: Number(group),
    isAlive: !'ZX'.includes(state),
    cpuTicks: rest.slice(8, 12).reduce((sum, ticks) => sum + Number(ticks), 0),
  };
}

/** Returns the PID and command line of each running member. Zombies are excluded. */
export function livingGroupMembers(groupId: number): string[] {
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .filter((pid) => {
      const stat = readStat(Number(pid));
      return stat?.groupId === groupId && stat.isAlive;
    })
    .map((pid) => {
      const command = readText(`/proc/${pid}/cmdline`).replaceAll('\0', ' ').trim();
      return `${pid} ${command === '' ? readText(`/proc/${pid}/comm`).trim() : command}`;
    });
}

/** Signals every member of the group. Does nothing if the group no longer exists. */
export function signalGroup(groupId: number, signal: NodeJS.Signals): void {
  try {
    process.kill(-groupId, signal);
  } catch (error) {
    if (!(error instanceof Error && 'code' in error && error.code === 'ESRCH')) throw error;
  }
}
