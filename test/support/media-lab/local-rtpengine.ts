/** Runs a real rtpengine on loopback. Tests can kill it and restart it with or without its saved sessions. */
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { promisify } from 'node:util';
import { findFreePort } from '../free-port.js';
import { RELAY_ENVIRONMENT } from '#firmware-config/services/plan-services.js';
import { RunningProgram } from '../running-program.js';
import { readProcessUsage } from '../sip/line-process.js';
import type { TestContext } from '../spec.js';

/** A loopback address unique to this process, because rtpengine lets other processes bind the same ports. */
export const ADDRESS = `127.77.${String((process.pid >> 8) & 0xff)}.${String(process.pid & 0xff)}`;

export class LocalRtpengine {
  readonly #words: readonly string[];
  readonly #redisPort: string;
  readonly url: string;
  #program: RunningProgram | undefined;

  private constructor(args: readonly string[], redisPort: string, url: string) {
    this.#words = args;
    this.#redisPort = redisPort;
    this.url = url;
  }

  /**
   * Starts rtpengine and its Redis.
   * @param keysPort The port to which rtpengine reports DTMF events.
   */
  static async start(t: TestContext, keysPort: number): Promise<LocalRtpengine> {
    const [http, redis] = [String(await findFreePort()), String(await findFreePort())];
    const store = ['--port', redis, '--bind', '127.0.0.1', '--save', ''];
    new RunningProgram('redis-server', store).endWith(t, 'SIGKILL');
    const relay = new LocalRtpengine(
      [
        '--config-file=none',
        '--foreground',
        '--log-stderr',
        '--log-level=3',
        '--table=-1',
        `--interface=lo/${ADDRESS}`,
        `--listen-http=127.0.0.1:${http}`,
        `--listen-ng=127.0.0.1:${http}`,
        '--num-threads=2',
        '--port-min=10000',
        '--port-max=29999',
        '--delete-delay=0',
        `--dtmf-log-dest=127.0.0.1:${String(keysPort)}`,
        `--redis=127.0.0.1:${redis}/1`,
        '--no-redis-required',
        '--redis-num-threads=2',
      ],
      redis,
      `ws://127.0.0.1:${http}`,
    );
    t.defer(() => relay.kill());
    relay.#start();
    return relay;
  }

  /** True if rtpengine has exited unexpectedly. */
  get hasFailed(): boolean {
    const child = this.#program?.child;
    return child !== undefined && (child.exitCode ?? child.signalCode) !== null;
  }

  /** CPU time used since rtpengine started. */
  get cpuMs(): number {
    return readProcessUsage(this.#program?.child.pid ?? 0).cpuMs;
  }

  /** Lists the RTP and RTCP ports that are open. */
  async listPorts(): Promise<readonly number[]> {
    const { stdout } = await promisify(execFile)('ss', ['-Huanp', 'src', ADDRESS]);
    return [...stdout.matchAll(/:(\d+) .*"rtpengine"/g)].map(([, port]) => Number(port));
  }

  get outputTail(): string {
    return this.#program?.output.slice(-600) ?? '';
  }

  async kill(): Promise<void> {
    const child = this.#program?.child;
    this.#program = undefined;
    if (child === undefined || (child.exitCode ?? child.signalCode) !== null) return;
    child.kill('SIGKILL');
    await once(child, 'exit');
  }

  /** Stalls or resumes rtpengine. While stalled it stays connected but does not reply. */
  setStalled(isStalled: boolean): void {
    this.#program?.child.kill(isStalled ? 'SIGSTOP' : 'SIGCONT');
  }

  async restart(): Promise<void> {
    await this.kill();
    this.#start();
  }

  /** Restarts rtpengine without any of the sessions that it had saved in Redis. */
  async restartEmpty(): Promise<void> {
    await this.kill();
    await this.#askRedis('flushall');
    this.#start();
  }

  /** Returns a function that restarts rtpengine with the session as it is now, as a partner has it that missed its updates. */
  async freezeRecord(mediaCallId: string): Promise<() => Promise<void>> {
    const record = await this.#askRedis('get', mediaCallId);
    return async () => {
      await this.kill();
      await this.#askRedis('set', mediaCallId, record);
      this.#start();
    };
  }

  async #askRedis(...command: readonly string[]): Promise<string> {
    const { stdout } = await promisify(execFile)('redis-cli', ['-p', this.#redisPort, '-n', '1', ...command]);
    return stdout.trim();
  }

  #start(): void {
    const environment = Object.entries(RELAY_ENVIRONMENT).map((pair) => pair.join('='));
    this.#program = new RunningProgram('env', [...environment, 'rtpengine', ...this.#words]);
  }
}
