/** Host-side client of a process that runs user agents in a lab namespace. The process exits with its parent. */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import type { Clock } from '#cluster/base/clock.js';
import { NODE_FLAGS } from '#firmware-config/services/service-defaults.js';
import { withHighPriority, diesWithParent, inNamespace } from './shell.js';
import type { HostPort } from '../../softphone/sip-wire.js';
import type { OpenUaCommand, CallCommand, Totals, UaEvent, UaCommand } from '../../softphone/ua-commands.js';
import type { CallReport } from '../../softphone/ua-call.js';
import { LAB_PROGRAMS } from './lab-programs.js';

interface PendingCommand {
  readonly resolve: (result: unknown) => void;
  readonly reject: (error: Error) => void;
}

const REPLY_TIMEOUT_MS = 40_000;

export class UaFarm {
  readonly #child: ChildProcess;
  readonly #clock: Clock;
  readonly #waiting = new Map<number, PendingCommand>();
  readonly #listeners = new Set<(event: UaEvent) => void>();
  #lastId = 0;

  private constructor(child: ChildProcess, clock: Clock) {
    this.#child = child;
    this.#clock = clock;
  }

  /**
   * Starts the process and waits until it is ready.
   * @param namespace If undefined, the process runs in the current namespace.
   */
  static async start(namespace: string | undefined, clock: Clock): Promise<UaFarm> {
    const argv = diesWithParent(withHighPriority([process.execPath, ...NODE_FLAGS, LAB_PROGRAMS.userAgents]));
    const [command, ...args] = namespace === undefined ? argv : inNamespace(namespace, argv);
    const child = spawn(command, args, { stdio: ['pipe', 'pipe', 'inherit'], detached: true });
    const farm = new UaFarm(child, clock);
    child.stdin.on('error', () => undefined);
    const lines = createInterface({ input: child.stdout });
    await new Promise<void>((resolve, reject) => {
      lines.once('line', () => {
        resolve();
      });
      child.once('exit', () => {
        reject(new Error('the user agents ended before they were ready'));
      });
    });
    lines.on('line', (line) => {
      farm.#onLine(line);
    });
    child.on('exit', () => {
      for (const { reject } of farm.#waiting.values()) reject(new Error('the user agents have ended'));
      farm.#waiting.clear();
    });
    return farm;
  }

  /**
   * Sends a command and returns its result.
   * @throws The error that the process reports, or a timeout error.
   */
  command(command: UaCommand): Promise<unknown> {
    const { exitCode, signalCode } = this.#child;
    if (exitCode !== null || signalCode !== null)
      return Promise.reject(new Error('the user agents have ended'));
    this.#lastId += 1;
    const id = this.#lastId;
    return new Promise((resolve, reject) => {
      const timer = this.#clock.schedule(REPLY_TIMEOUT_MS, () => {
        this.#waiting.delete(id);
        reject(new Error(`no answer to ${JSON.stringify(command)}`));
      });
      const settle =
        <T>(act: (value: T) => void) =>
        (value: T): void => {
          timer.cancel();
          act(value);
        };
      this.#waiting.set(id, { resolve: settle(resolve), reject: settle(reject) });
      this.#child.stdin?.write(`${JSON.stringify({ id, ...command })}\n`);
    });
  }

  /** PID of the process, for external measurements. */
  get pid(): number | undefined {
    return this.#child.pid;
  }

  /** Adds an event listener and returns a function that removes it. */
  onEvent(listener: (event: UaEvent) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Creates a user agent and returns its local address. */
  async open(command: OpenUaCommand): Promise<HostPort> {
    return (await this.command({ do: 'open', ...command })) as HostPort;
  }

  /** Registers a user agent and returns the final status. */
  async register(agent: string, expires?: number): Promise<number> {
    const command = { do: 'register', agent, ...(expires === undefined ? {} : { expires }) } as const;
    return (await this.command(command)) as number;
  }

  /**
   * Places a call and returns its ID.
   * @param from User part of From.
   */
  async call(
    agent: string,
    to: string,
    from?: string,
    more: Omit<CallCommand, 'agent' | 'to' | 'from'> = {},
  ): Promise<string> {
    const command = { do: 'call', agent, to, ...(from === undefined ? {} : { from }), ...more } as const;
    return (await this.command(command)) as string;
  }

  /** Starts sending mu-law audio instead of the tone. */
  async say(call: string, audio: Buffer): Promise<void> {
    await this.command({ do: 'say', call, audio: audio.toString('base64') });
  }

  async report(call: string): Promise<CallReport> {
    return (await this.command({ do: 'report', call })) as CallReport;
  }

  /** Returns the current time on the clock that reports use, accurate to a millisecond. */
  async nowMs(): Promise<number> {
    return (await this.command({ do: 'now' })) as number;
  }

  async totals(): Promise<Totals> {
    return (await this.command({ do: 'totals' })) as Totals;
  }

  async calls(agent: string): Promise<readonly CallReport[]> {
    return (await this.command({ do: 'calls', agent })) as readonly CallReport[];
  }

  async allCalls(): Promise<readonly CallReport[]> {
    return (await this.command({ do: 'allCalls' })) as readonly CallReport[];
  }

  /** Returns the reports of ended calls and forgets them, so each is returned once. */
  async takeEnded(): Promise<readonly CallReport[]> {
    return (await this.command({ do: 'forgetEnded' })) as readonly CallReport[];
  }

  async stop(): Promise<void> {
    if (this.#child.exitCode !== null || this.#child.signalCode !== null) return;
    const ended = once(this.#child, 'exit');
    this.#child.stdin?.end();
    await ended;
  }

  #onLine(line: string): void {
    const message = JSON.parse(line) as UaEvent | { id: number; result?: unknown; error?: string };
    if ('event' in message) {
      for (const listener of this.#listeners) listener(message);
      return;
    }
    const waiting = this.#waiting.get(message.id);
    this.#waiting.delete(message.id);
    if (message.error === undefined) waiting?.resolve(message.result);
    else waiting?.reject(new Error(message.error));
  }
}
