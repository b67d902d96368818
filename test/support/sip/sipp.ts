/**
 * Runs SIPp (Debian's sip-tester) with a scenario given as text. It serves as an independent SIP stack and as the load
 * generator of the benchmarks. Every run ends by itself or at a deadline.
 */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { withHighPriority } from '#ops/tooling/lab/shell.js';
import { scaledMs } from '../slowness.js';
import type { SipPort } from './engine-process.js';
import { LineProcess } from './line-process.js';

export interface SippOptions {
  /** XML. */
  readonly scenario: string;
  /** Absent for a scenario that waits for calls. */
  readonly target?: SipPort;
  readonly address?: string;
  readonly port?: number;
  readonly calls?: number;
  readonly callsPerSecond?: number;
  /** The user part of the request-URI, `[service]` of a scenario. */
  readonly service?: string;
  readonly callsAtOnceMax?: number;
  readonly extra?: readonly string[];
  readonly namespace?: string;
  /** Files that the scenario or `extra` refers to, keyed by name. */
  readonly files?: Readonly<Record<string, string | Buffer>>;
  /** Runs SIPp ahead of a lab site's processes, so that its timestamps are accurate. */
  readonly isHighPriority?: boolean;
  /** Default 30 s. */
  readonly deadlineMs?: number;
}

export interface SippReport {
  /** '0' if every call followed the scenario. */
  readonly exit: string;
  readonly successful: number;
  readonly failed: number;
  readonly retransmissions: number;
  /** Samples of the scenario's response time 1, in whole ms. */
  readonly responseMs: readonly number[];
  /** The lines of the scenario's `log` actions. */
  readonly logLines: readonly string[];
  /** SIPp's error output. */
  readonly errors: string;
}

const ERRORS_SHOWN_MAX = 3_000;

/** Parses the last line of -trace_stat, keyed by the column names in the first line. Pure. */
export function parseSippStatistics(text: string): ReadonlyMap<string, string> {
  const lines = text.trim().split('\n');
  const values = (lines.at(-1) ?? '').split(';');
  return new Map((lines[0] ?? '').split(';').map((name, index) => [name, values[index] ?? '']));
}

/** Returns the times from -trace_rtt, whose columns are date, ms and response time number. Pure. */
export function parseSippTimes(text: string): number[] {
  return text
    .trim()
    .split('\n')
    .slice(1)
    .map((line) => Number(line.split(';')[1]));
}

function findFile(folder: string, ending: RegExp): string {
  const name = readdirSync(folder).find((file) => ending.test(file));
  return name === undefined ? '' : readFileSync(join(folder, name), 'utf8');
}

function wordsOf(options: SippOptions, scenario: string): string[] {
  const { target, address = '127.0.0.1' } = options;
  return [
    ...(target === undefined ? [] : [`${target.address}:${String(target.port)}`]),
    '-sf',
    scenario,
    '-i',
    address,
    '-nostdin',
    '-nd',
    '-trace_stat',
    '-fd',
    '1',
    '-trace_rtt',
    '-rtt_freq',
    '1',
    '-trace_err',
    '-trace_logs',
    ...(options.port === undefined ? [] : ['-p', String(options.port)]),
    ...(options.calls === undefined ? [] : ['-m', String(options.calls)]),
    ...(options.callsPerSecond === undefined ? [] : ['-r', String(options.callsPerSecond)]),
    ...(options.callsAtOnceMax === undefined ? [] : ['-l', String(options.callsAtOnceMax)]),
    ...(options.service === undefined ? [] : ['-s', options.service]),
    ...(options.extra ?? []),
  ];
}

export class Sipp {
  readonly #folder: string;
  readonly #process: LineProcess;
  readonly #deadlineMs: number;

  constructor(options: SippOptions) {
    this.#folder = mkdtempSync(join(tmpdir(), 'sipp-'));
    this.#deadlineMs = options.deadlineMs ?? 30_000;
    const scenario = join(this.#folder, 'scenario.xml');
    writeFileSync(scenario, options.scenario);
    for (const [name, content] of Object.entries(options.files ?? {}))
      writeFileSync(join(this.#folder, name), content);
    const command = ['sipp', ...wordsOf(options, scenario)] as const;
    this.#process = new LineProcess({
      command: options.isHighPriority === true ? ['setsid', ...withHighPriority(command)] : command,
      cwd: this.#folder,
      ...(options.namespace === undefined ? {} : { namespace: options.namespace }),
    });
  }

  get pid(): number {
    return this.#process.pid;
  }

  /** Waits until all calls have ended or the deadline expires. */
  async report(): Promise<SippReport> {
    const timer = setTimeout(() => this.#process.signal('SIGKILL'), scaledMs(this.#deadlineMs));
    const exit = await this.#process.ended();
    clearTimeout(timer);
    return this.#read(exit);
  }

  /** Stops a scenario that waits for calls. SIGUSR1 makes SIPp refuse new calls and then exit. */
  async stop(): Promise<SippReport> {
    this.#process.signal('SIGUSR1');
    const timer = setTimeout(() => this.#process.signal('SIGKILL'), scaledMs(2_000));
    const exit = await this.#process.ended();
    clearTimeout(timer);
    return this.#read(exit);
  }

  #read(exit: string): SippReport {
    const statistics = parseSippStatistics(findFile(this.#folder, /_\d+_\.csv$/));
    const times = parseSippTimes(findFile(this.#folder, /_rtt\.csv$/));
    const errors = findFile(this.#folder, /_errors\.log$/).slice(0, ERRORS_SHOWN_MAX);
    const logLines = findFile(this.#folder, /_logs\.log$/)
      .split('\n')
      .filter(Boolean);
    rmSync(this.#folder, { recursive: true, force: true });
    return {
      exit,
      successful: Number(statistics.get('SuccessfulCall(C)') ?? 0),
      failed: Number(statistics.get('FailedCall(C)') ?? 0),
      retransmissions: Number(statistics.get('Retransmissions(C)') ?? 0),
      responseMs: times,
      logLines,
      errors: errors === '' ? this.#process.errors.slice(-ERRORS_SHOWN_MAX) : errors,
    };
  }
}
