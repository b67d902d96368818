/**
 * Detects the exit of the parent npm process. A killed npm sends no signal, so the lab site would keep running with no
 * way to press Ctrl-C. npm may start this process through a shell that survives it, so the check watches the parent PID
 * of npm's direct child.
 */
import * as fs from 'node:fs';
import process from 'node:process';

/** Covers npm, an optional shell and this process. */
const GENERATIONS_MAX = 3;

/**
 * Access to /proc, injected for tests.
 * @typedef {object} Processes
 * @property {(pid: number) => number | undefined} parentOf undefined if there is no such process
 * @property {(pid: number) => string} titleOf
 */

/**
 * @param {Processes} processes
 * @param {number} pid
 * @returns {{ readonly child: number, readonly npm: number } | undefined} the npm ancestor and its direct child
 */
export function findNpm(processes, pid) {
  let child = pid;
  for (let generation = 0; generation < GENERATIONS_MAX; generation += 1) {
    const parent = processes.parentOf(child);
    if (parent === undefined || parent <= 1) return undefined;
    if (/^npm\b/.test(processes.titleOf(parent))) return { child, npm: parent };
    child = parent;
  }
  return undefined;
}

/** @type {Processes} */
const REAL = {
  parentOf: (pid) => {
    try {
      // proc(5): "pid (comm) state ppid ...". comm may contain spaces and parentheses, so count from its end.
      const stat = fs.readFileSync(`/proc/${String(pid)}/stat`, 'utf8');
      return Number(stat.slice(stat.lastIndexOf(')') + 2).split(' ')[1]);
    } catch {
      return undefined;
    }
  },
  titleOf: (pid) => {
    try {
      return fs.readFileSync(`/proc/${String(pid)}/cmdline`, 'utf8');
    } catch {
      return '';
    }
  },
};

/**
 * @returns {(() => boolean) | undefined} a check whether npm has exited; undefined if npm did not start this process
 */
export function findNpmWatch() {
  const link = findNpm(REAL, process.pid);
  return link === undefined ? undefined : () => REAL.parentOf(link.child) !== link.npm;
}
