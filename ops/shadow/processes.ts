/** Runs the services of the isolated instance as child processes. A service that exits fails the drill. */
import { spawn, type ChildProcess } from 'node:child_process';
import { createInterface } from 'node:readline';
import type { Log } from '#cluster/base/log.js';
import type { ServiceSpec } from '#firmware-config/services/service-spec.js';
import { shadowErrors } from './errors.js';

export interface ProcessesOptions {
  readonly services: readonly ServiceSpec[];
  readonly timeZone: string;
  /** No process is started once this is aborted. */
  readonly signal: AbortSignal;
  readonly onFailed: (error: Error) => void;
  readonly log: Log;
}

const PATH = '/usr/sbin:/usr/bin:/sbin:/bin';
const LINE_LENGTH_MAX = 300;

export class Processes {
  readonly #options: ProcessesOptions;
  readonly #running = new Map<string, { readonly child: ChildProcess; readonly ended: Promise<void> }>();

  constructor(options: ProcessesOptions) {
    this.#options = options;
  }

  start(...names: readonly string[]): void {
    const { services, signal } = this.#options;
    signal.throwIfAborted();
    for (const spec of services) if (names.includes(spec.name)) this.#spawn(spec);
  }

  /** Resolves when the process has exited. */
  async stop(name: string, signal: NodeJS.Signals = 'SIGTERM'): Promise<void> {
    const running = this.#running.get(name);
    running?.child.kill(signal);
    await running?.ended;
  }

  async killAll(): Promise<void> {
    await Promise.all([...this.#running.keys()].map((name) => this.stop(name, 'SIGKILL')));
  }

  #spawn({ name: service, command: [program, ...args], environment }: ServiceSpec): void {
    const { timeZone, onFailed, log } = this.#options;
    const env = { PATH, TZ: timeZone, ...environment };
    const child = spawn(program, args, { env, stdio: ['ignore', 'pipe', 'pipe'] });
    let lastLine = '';
    for (const input of [child.stdout, child.stderr])
      createInterface({ input }).on('line', (line) => {
        lastLine = line.slice(0, LINE_LENGTH_MAX);
        log.info({ service, line }, 'output of the isolated instance');
      });
    child.on('error', (error) => (lastLine = error.message));
    const ended = new Promise<void>((resolve) => {
      child.on('close', (code, signal) => {
        const problem = `exit status ${String(signal ?? code)}${lastLine === '' ? '' : `, ${lastLine}`}`;
        if (!child.killed) onFailed(shadowErrors.SHADOW_SERVICE_FAILED({ service, problem }));
        resolve();
      });
    });
    this.#running.set(service, { child, ended });
  }
}
