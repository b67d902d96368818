/**
 * Reads keepalived's state notifications from vrrp_notify_fifo (keepalived.conf(5)). Each change is one line, such as
 * `INSTANCE "Va" MASTER 200`.
 *
 * Invariant: the last state of each instance is known again after this process restarts. keepalived holds the FIFO open
 * for reading and writing, so notifications sent meanwhile wait there. States read earlier are saved in a file that is
 * emptied when keepalived starts.
 */
import { constants, closeSync, openSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { Socket } from 'node:net';
import type { Clock } from '../base/clock.js';
import type { Log } from '../base/log.js';
import { overwriteFile } from './overwrite-file.js';

export type VrrpState = 'MASTER' | 'BACKUP' | 'FAULT' | 'STOP';

const STATES: readonly string[] = ['MASTER', 'BACKUP', 'FAULT', 'STOP'] satisfies VrrpState[];

function isVrrpState(word: string | undefined): word is VrrpState {
  return word !== undefined && STATES.includes(word);
}

/** @returns undefined for a line about something else, such as a group or a script */
export function parseVrrpLine(
  line: string,
): { readonly instance: string; readonly state: VrrpState } | undefined {
  const [, instance, state] = /^INSTANCE "([^"]+)" ([A-Z]+)\b/.exec(line) ?? [];
  return instance !== undefined && isVrrpState(state) ? { instance, state } : undefined;
}

function parseStates(text: string): Map<string, VrrpState> {
  return new Map(
    text.split('\n').flatMap((line) => {
      const parsed = parseVrrpLine(line);
      return parsed === undefined ? [] : [[parsed.instance, parsed.state] as const];
    }),
  );
}

export interface VrrpNotifyOptions {
  /** Must already exist. It is created when keepalived's start is prepared. */
  readonly fifo: string;
  /** File in which the last states are saved. */
  readonly memory: string;
  /** Called if the FIFO fails. No further notifications will arrive. */
  readonly onLost: () => void;
  readonly clock: Clock;
  readonly log: Log;
}

const LINE_LENGTH_MAX = 4096;

export class VrrpNotify {
  readonly #options: VrrpNotifyOptions;
  readonly #states: Map<string, VrrpState>;
  readonly #reportedMs = new Map<string, number>();
  readonly #openedMs: number;
  readonly #socket: Socket;
  #listener: (instance: string, state: VrrpState) => void = () => undefined;
  #pending = '';
  #isClosed = false;

  private constructor(options: VrrpNotifyOptions, states: Map<string, VrrpState>, fd: number) {
    this.#options = options;
    this.#states = states;
    this.#openedMs = options.clock.monotonicMs();
    this.#socket = new Socket({ fd, readable: true, writable: false });
    this.#socket.setEncoding('utf8').on('data', (chunk: string) => {
      this.#read(chunk);
    });
    this.#socket.on('error', (error) => {
      options.log.error({ err: error }, 'cannot read keepalived notifications');
    });
    this.#socket.on('close', () => {
      if (!this.#isClosed) options.onLost();
    });
  }

  /** @throws The system error if the FIFO does not exist or is not readable. */
  static async open(options: VrrpNotifyOptions): Promise<VrrpNotify> {
    const states = parseStates(await readFile(options.memory, 'utf8').catch(() => ''));
    // Open for writing too. Otherwise the FIFO would reach end of file whenever keepalived, its only writer, exits.
    const fd = openSync(options.fifo, constants.O_RDWR | constants.O_NONBLOCK);
    try {
      return new VrrpNotify(options, states, fd);
    } catch (error) {
      closeSync(fd);
      throw error;
    }
  }

  /** Returns undefined if keepalived has not reported the instance since it started. */
  findState(instance: string): VrrpState | undefined {
    return this.#states.get(instance);
  }

  /**
   * Returns the time since keepalived last reported the instance, which it also does when it starts. If the report
   * predates this process, the time counts from the start of this process.
   */
  unchangedForMs(instance: string): number {
    const { clock } = this.#options;
    return clock.monotonicMs() - (this.#reportedMs.get(instance) ?? this.#openedMs);
  }

  /** Sets the listener, which is called after each new state has been recorded. */
  onState(listener: (instance: string, state: VrrpState) => void): void {
    this.#listener = listener;
  }

  close(): void {
    this.#isClosed = true;
    this.#socket.destroy();
  }

  #read(chunk: string): void {
    const lines = (this.#pending + chunk).split('\n');
    this.#pending = (lines.pop() ?? '').slice(0, LINE_LENGTH_MAX);
    for (const line of lines) {
      const parsed = parseVrrpLine(line);
      if (parsed === undefined) continue;
      this.#states.set(parsed.instance, parsed.state);
      this.#reportedMs.set(parsed.instance, this.#options.clock.monotonicMs());
      // Save before acting: a line that was read from the FIFO but not saved would be lost in a crash.
      this.#save();
      this.#listener(parsed.instance, parsed.state);
    }
  }

  /** Synchronous, because the write takes microseconds on tmpfs. */
  #save(): void {
    const { memory, log } = this.#options;
    const text = [...this.#states]
      .map(([instance, state]) => `INSTANCE "${instance}" ${state.padEnd('MASTER'.length)} 0\n`)
      .join('');
    try {
      overwriteFile(memory, text);
    } catch (error) {
      log.warn({ err: error }, 'could not save the keepalived states for a restart');
    }
  }
}
