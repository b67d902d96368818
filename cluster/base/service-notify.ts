/**
 * Notifies the service manager (systemd, or the lab supervisor) that this process is ready and alive. This is the only
 * file that imports the systemd-notify package.
 *
 * A missing listener must never fail, block or crash the process: without NOTIFY_SOCKET nothing is sent, and a failed
 * message is logged once. The package spawns a program per message and cannot feed the watchdog. The watchdog is fed
 * over a separate channel (watchdog-line.ts), and only after a real liveness check; a bare timer would keep an
 * unresponsive process alive.
 *
 * The program waits up to 5 s for the manager to read its message, because the manager cannot attribute a sender that
 * has already exited to a unit (systemd-notify(1), --no-block). The unit needs NotifyAccess=all, because messages come
 * from the PIDs of the spawned programs.
 */
import systemdNotify from 'systemd-notify';
import type { Clock, Timer } from './clock.js';
import type { Log } from './log.js';
import { hasSpareDescriptors } from './spare-descriptors.js';
import { endOwnStart } from './start-progress.js';
import { WatchdogLine } from './watchdog-line.js';

export interface ServiceNotifyOptions {
  /** The value of process.env.NOTIFY_SOCKET. The package reads that variable itself, so no other value works. */
  readonly socketPath: string | undefined;
  /** The value of process.env.WATCHDOG_USEC: the watchdog timeout in microseconds. */
  readonly watchdogUsec: string | undefined;
  readonly clock: Clock;
  readonly log: Log;
}

/** No method blocks or throws. */
export interface ServiceNotify {
  /** Sends READY=1 with an initial status line. */
  ready(status?: string): void;
  /**
   * Sets the status line for `systemctl status` and the panel. Updates arrive in order; a burst is coalesced to the
   * latest.
   */
  status(text: string): void;
  /**
   * Calls `isAlive` now and then every third of the watchdog timeout, and feeds the watchdog when it returns true.
   * Checks never overlap, so the watchdog is not fed while one hangs. Does nothing if the manager has no watchdog
   * configured.
   */
  startWatchdog(isAlive: () => Promise<boolean>): void;
  /** Stops the liveness checks. Status lines can still be sent. */
  stop(): void;
}

interface Message {
  readonly ready?: true;
  readonly status: string;
}

const SILENT: ServiceNotify = {
  ready: () => undefined,
  status: () => undefined,
  startWatchdog: () => undefined,
  stop: () => undefined,
};

/**
 * The package handles spawn failures, except when file descriptors run out. It then accesses pipes that were never
 * created and leaves the error event unhandled, which crashes the process and drops every call. No other code in this
 * process runs between the check and the spawn.
 */
async function sendMessage(message: Message): Promise<void> {
  if (!hasSpareDescriptors()) throw new Error('too few file descriptors are left to start systemd-notify');
  await systemdNotify(message);
}

/** Removes control characters: a line break would start another protocol variable, such as MAINPID=1 (sd_notify(3)). */
function oneLine(text: string): string {
  return text.replaceAll(/\p{Cc}+/gu, ' ').slice(0, 1000);
}

class SystemdServiceNotify implements ServiceNotify {
  readonly #options: ServiceNotifyOptions & { readonly socketPath: string };
  readonly #watchdog: WatchdogLine;
  #unsent: Message | undefined;
  #isSending = false;
  #isFailing = false;
  /** Consecutive failed liveness checks. */
  #misses = 0;
  #isStopped = false;
  #timer: Timer | undefined;

  constructor(options: ServiceNotifyOptions & { readonly socketPath: string }) {
    this.#options = options;
    this.#watchdog = new WatchdogLine(options.socketPath, (error) => {
      if (!this.#isStopped) this.#noteFailure(error);
    });
  }

  ready(status = 'ready'): void {
    endOwnStart();
    this.#send({ ready: true, status: oneLine(status) });
  }

  status(text: string): void {
    this.#send({ status: oneLine(text) });
  }

  startWatchdog(isAlive: () => Promise<boolean>): void {
    const { watchdogUsec, log } = this.#options;
    if (watchdogUsec === undefined) return;
    const intervalMs = Number(watchdogUsec) / 1000 / 3;
    if (intervalMs > 0) void this.#watch(isAlive, intervalMs);
    else log.warn({ watchdogUsec }, 'watchdog interval is not a positive number; watchdog disabled');
  }

  stop(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
    this.#watchdog.close();
  }

  /**
   * Sends one message at a time. Messages from two concurrent programs could arrive in either order and leave a stale
   * status.
   */
  #send(message: Message): void {
    this.#unsent = { ...this.#unsent, ...message };
    if (!this.#isSending) void this.#sendAll();
  }

  async #sendAll(): Promise<void> {
    this.#isSending = true;
    for (let message = this.#unsent; message !== undefined; message = this.#unsent) {
      this.#unsent = undefined;
      await this.#logFailure(sendMessage(message));
    }
    this.#isSending = false;
  }

  async #watch(isAlive: () => Promise<boolean>, intervalMs: number): Promise<void> {
    const { clock } = this.#options;
    const nextMs = clock.monotonicMs() + intervalMs;
    const isFed = await this.#check(isAlive, intervalMs);
    if (this.#isStopped) return;
    if (isFed) this.#watchdog.feed();
    this.#timer = clock.schedule(nextMs - clock.monotonicMs(), () => void this.#watch(isAlive, intervalMs));
  }

  /**
   * Runs one liveness check and logs failures, to explain why the manager kills the process after three misses. A
   * single miss is not an error: a process that gets no CPU for a second responds late.
   */
  async #check(isAlive: () => Promise<boolean>, intervalMs: number): Promise<boolean> {
    const { clock, log } = this.#options;
    const overdue = clock.schedule(intervalMs, () => {
      log.error({ intervalMs }, 'liveness check timed out; watchdog not fed');
    });
    const answer = await checkLiveness(isAlive);
    overdue.cancel();
    if (answer.isAlive) {
      if (this.#misses > 0) log.info('liveness check passed again, watchdog fed');
      this.#misses = 0;
      return true;
    }
    this.#misses += 1;
    const text = 'liveness check failed, watchdog not fed';
    if (this.#misses === 1) log.info(answer, text);
    else if (this.#misses === 2) log.error(answer, text);
    return false;
  }

  /** Logs only the first of consecutive failures. Never rejects. */
  async #logFailure(sent: Promise<void>): Promise<void> {
    try {
      await sent;
      this.#isFailing = false;
    } catch (error) {
      // The package rejects with the program's output, which may be empty.
      this.#noteFailure(
        error instanceof Error ? error : new Error(`systemd-notify failed: ${String(error)}`),
      );
    }
  }

  #noteFailure(err: Error): void {
    if (!this.#isFailing)
      this.#options.log.warn(
        { err },
        'could not notify the service manager; further failures are not logged',
      );
    this.#isFailing = true;
  }
}

async function checkLiveness(isAlive: () => Promise<boolean>): Promise<{ isAlive: boolean; err?: unknown }> {
  try {
    return { isAlive: await isAlive() };
  } catch (err) {
    return { isAlive: false, err };
  }
}

export function openServiceNotify(options: ServiceNotifyOptions): ServiceNotify {
  const { socketPath } = options;
  return socketPath === undefined || socketPath === ''
    ? SILENT
    : new SystemdServiceNotify({ ...options, socketPath });
}
