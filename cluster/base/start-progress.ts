/**
 * Extends a service's start deadline while it makes progress (EXTEND_TIMEOUT_USEC in sd_notify(3)). On a starved
 * machine, a service that is killed at a fixed deadline starts over and never becomes ready (docs/adr/0189).
 *
 * A shell does the watching, because loading the program blocks this process's event loop for most of its start.
 */
import { spawn } from 'node:child_process';
import { Socket } from 'node:net';

export interface ProgressWatch {
  readonly pid: number;
  readonly intervalMs: number;
  /** The watch ends after this many intervals, so that an endless loop is killed too. */
  readonly checksMax: number;
  /** Default: that of this process. */
  readonly environment?: NodeJS.ProcessEnv;
}

/** What is left of the deadline after each sign of progress. */
const EXTENSION_MS = 60_000;
/** A process that waits for something else uses less than this share of the time, even if it polls. */
const BUSY_SHARE_MIN = 0.05;

/**
 * The process makes progress if it has run or waited for a CPU (the first two fields of schedstat, in nanoseconds), or
 * is doing so or waiting for the disk now. `read` fails with a status above 128 at its timeout, and with 1 once its
 * input is closed.
 */
const SCRIPT = `
[ -n "$NOTIFY_SOCKET" ] || exit
pid=$1 seconds=$2 checks=$3 busy_min=$4 extension=$5 before=0
while ((checks-- > 0)); do
  read -r -t "$seconds"
  (($? > 128)) || exit
  read -r ran waited _ <"/proc/$pid/schedstat"
  read -r stat <"/proc/$pid/stat"
  if ((ran + waited - before >= busy_min)) || [[ $stat == *') '[RD]' '* ]]; then
    systemd-notify "EXTEND_TIMEOUT_USEC=$extension"
  fi
  before=$((ran + waited))
done`;

/**
 * Starts watching a process. Never throws: without the watch, the service has its fixed deadline.
 * @returns A function that ends the watch.
 */
export function watchProgress({ pid, intervalMs, checksMax, environment }: ProgressWatch): () => void {
  const busyNsMin = Math.round(intervalMs * BUSY_SHARE_MIN * 1_000_000);
  const values = [pid, intervalMs / 1000, checksMax, busyNsMin, EXTENSION_MS * 1000].map(String);
  // Without --norc, bash takes the socket on its input for a remote login, and reads the user's start-up file.
  const shell = spawn('bash', ['--norc', '-c', SCRIPT, 'start-progress', ...values], {
    stdio: ['pipe', 'ignore', 'ignore'],
    env: environment,
  });
  shell.on('error', () => undefined).unref();
  if (shell.stdin instanceof Socket) shell.stdin.unref();
  return () => {
    if (shell.stdin instanceof Socket) shell.stdin.destroy();
  };
}

let endOwnWatch: (() => void) | undefined;

/** Watches this process for up to 15 minutes. */
export function watchOwnStart(): void {
  endOwnWatch = watchProgress({ pid: process.pid, intervalMs: 10_000, checksMax: 90 });
}

/** Call this when the service is ready, because from then on an extension would apply to its watchdog. */
export function endOwnStart(): void {
  endOwnWatch?.();
}
