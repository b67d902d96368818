/**
 * Tells the service manager (systemd, or the laboratory's supervisor) that this process is ready and alive. The
 * only file that knows the package systemd-notify.
 *
 * A process must never fail, wait or die because nobody listens: without NOTIFY_SOCKET nothing is sent, and a
 * message that fails is logged once. The package starts a program per message and cannot feed the watchdog; that is
 * fed over a line of its own (watchdog-line.ts), and only after a real check of liveness (never from a bare timer,
 * which would keep a deaf process alive).
 *
 * The program waits up to 5 s until the manager has read its message, because the manager cannot tell to which unit
 * a sender belongs that has ended already (systemd-notify(1), --no-block). A unit needs NotifyAccess=all: messages come
 * from the programs' own process ids.
 */
import { closeSync, openSync } from 'node:fs';
import systemdNotify from 'systemd-notify';
import type { Clock, Timer } from './clock.js';
import type { Log } from './log.js';
import { WatchdogLine } from './watchdog-line.js';

export interface ServiceNotifyOptions {
  /** process.env.NOTIFY_SOCKET; the package reads the variable itself, so no other value works for it */
  readonly socketPath: string | undefined;
  /** process.env.WATCHDOG_USEC: microseconds within which the manager wants a sign of life */
  readonly watchdogUsec: string | undefined;
  readonly clock: Clock;
  readonly log: Log;
}

/** No method waits or throws. */
export interface ServiceNotify {
  /** Says READY=1, with a first sentence. */
  ready(status?: string): void;
  /** One sentence for `systemctl status` and the panel. Sentences arrive in order; of many at once, the last. */
  status(sentence: string): void;
  /**
   * Asks `isAlive` now and every third of the watchdog's time, and feeds the watchdog when it answers true. One
   * check at a time: while one hangs, nothing is fed. Does nothing when the manager wants no sign of life.
   */
  startWatchdog(isAlive: () => Promise<boolean>): void;
  /** Ends the watchdog's checks. Sentences can still be sent. */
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

/** Starting a program with three pipes takes 9. */
const SPARE_DESCRIPTORS = 16;

/**
 * The package survives a program that cannot be started, except for want of file descriptors: then it trips over
 * pipes that were never made and leaves the error event unheard, which ends the process and with it every call.
 * Nothing else of this process runs between this check and the start.
 */
function hasSpareDescriptors(): boolean {
  const opened: number[] = [];
  try {
    while (opened.length < SPARE_DESCRIPTORS) opened.push(openSync('/dev/null', 'r'));
    return true;
  } catch {
    return false;
  } finally {
    for (const descriptor of opened) closeSync(descriptor);
  }
}

async function sendMessage(message: Message): Promise<void> {
  if (!hasSpareDescriptors()) throw new Error('too few file descriptors are left to start systemd-notify');
  await systemdNotify(message);
}

/** A line break would begin another variable of the protocol, MAINPID=1 for example (sd_notify(3)). */
function oneLine(sentence: string): string {
  return sentence.replaceAll(/\p{Cc}+/gu, ' ').slice(0, 1000);
}

class SystemdServiceNotify implements ServiceNotify {
  readonly #options: ServiceNotifyOptions & { readonly socketPath: string };
  readonly #watchdog: WatchdogLine;
  #unsent: Message | undefined;
  #isSending = false;
  #isFailing = false;
  /** Checks in a row. */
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
    this.#say({ ready: true, status: oneLine(status) });
  }

  status(sentence: string): void {
    this.#say({ status: oneLine(sentence) });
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

  /** One program at a time: two started together may arrive in either order, and an old sentence would stay. */
  #say(message: Message): void {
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
   * The log says why the manager killed the process, which it does after three misses. One is no trouble: whoever has no core
   * for a second answers late.
   */
  async #check(isAlive: () => Promise<boolean>, intervalMs: number): Promise<boolean> {
    const { clock, log } = this.#options;
    const overdue = clock.schedule(intervalMs, () => {
      log.error({ intervalMs }, 'liveness check timed out; watchdog not fed');
    });
    const answer = await askIfAlive(isAlive);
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

  /** Never rejects. Of failures in a row only the first is logged. */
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

async function askIfAlive(isAlive: () => Promise<boolean>): Promise<{ isAlive: boolean; err?: unknown }> {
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
