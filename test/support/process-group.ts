/** Lists and signals the members of a process group, so that no process of one test file survives into the next. */
import { readdirSync, readFileSync } from 'node:fs';

function readText(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}

/** In /proc/pid/stat, the parenthesised name is followed by state, parent PID and process group (proc(5)). */
function groupIfAlive(stat: string): number | undefined {
  const [state, , group] = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return state === undefined || 'ZX'.includes(state) ? undefined : Number(group);
}

/** Returns the PID and command line of each running member. Zombies are excluded. */
export function livingGroupMembers(groupId: number): string[] {
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .filter((pid) => groupIfAlive(readText(`/proc/${pid}/stat`)) === groupId)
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
