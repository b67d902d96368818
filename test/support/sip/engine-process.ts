/** Runs the SIP engine as a separate process, as systemd would, on free ports. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { projectRoot } from '../project-files.js';
import { LineProcess, type ProcessUsage } from './line-process.js';

export interface EngineOptions {
  readonly secret?: string;
  /** Default `127.0.0.1:0`. */
  readonly control?: string;
  /** Listen addresses. Default: `udp:127.0.0.1:0`. */
  readonly listen?: readonly string[];
  /** Contents of the configuration file. */
  readonly config?: Readonly<Record<string, unknown>>;
  readonly namespace?: string;
}

export interface SipPort {
  readonly protocol: string;
  readonly address: string;
  readonly port: number;
}

const ENGINE = join(projectRoot, 'artefacts/programs/sip-engine.js');
const SECRET = 'cymru';
const READY = /^sip-engine ready control=(\S+) sip=(\S+)$/;

function parseEndpoint(text: string): SipPort {
  const slash = text.indexOf('/');
  const colon = text.lastIndexOf(':');
  const address = text.slice(slash + 1, colon).replace(/^\[(.*)\]$/, '$1');
  return { protocol: text.slice(0, slash), address, port: Number(text.slice(colon + 1)) };
}

export class EngineProcess {
  readonly secret: string;
  readonly control: SipPort;
  readonly sip: readonly SipPort[];
  readonly #process: LineProcess;
  readonly #folder: string;

  private constructor(process: LineProcess, folder: string, secret: string, readyLine: string) {
    const [, control = '', sip = ''] = READY.exec(readyLine) ?? [];
    this.#process = process;
    this.#folder = folder;
    this.secret = secret;
    this.control = parseEndpoint(control);
    this.sip = sip.split(',').map(parseEndpoint);
  }

  /**
   * Starts the engine and waits until it is ready.
   * @throws Error with the engine's log if it does not become ready.
   */
  static async start(options: EngineOptions = {}): Promise<EngineProcess> {
    const secret = options.secret ?? SECRET;
    const folder = mkdtempSync(join(tmpdir(), 'sip-engine-'));
    const listen = (options.listen ?? ['udp:127.0.0.1:0']).flatMap((one) => ['--listen', one]);
    const words = ['--control', options.control ?? '127.0.0.1:0', '--secret', secret, ...listen];
    if (options.config !== undefined) {
      writeFileSync(join(folder, 'engine.json'), JSON.stringify(options.config));
      words.push('--config', join(folder, 'engine.json'));
    }
    const child = new LineProcess({
      command: [process.execPath, ENGINE, ...words],
      ...(options.namespace === undefined ? {} : { namespace: options.namespace }),
    });
    try {
      const line = await child.line('the engine is ready', (one) => READY.test(one));
      return new EngineProcess(child, folder, secret, line);
    } catch (error) {
      await child.kill();
      rmSync(folder, { recursive: true, force: true });
      throw error;
    }
  }

  get pid(): number {
    return this.#process.pid;
  }

  /** Exit code or signal; undefined while the engine runs. */
  get exit(): string | undefined {
    return this.#process.exit;
  }

  /** The engine's log, as JSON lines. */
  get log(): string {
    return this.#process.errors;
  }

  usage(): ProcessUsage {
    return this.#process.usage();
  }

  /**
   * Returns the engine's SIP endpoint for a transport.
   * @throws Error if the engine does not listen on that transport.
   */
  at(protocol: 'udp' | 'tcp' | 'tls' = 'udp'): SipPort {
    const found = this.sip.find((one) => one.protocol === protocol);
    if (found === undefined) throw new Error(`the engine does not listen on ${protocol}`);
    return found;
  }

  signal(signal: NodeJS.Signals): void {
    this.#process.signal(signal);
  }

  /** Waits for the process to exit and returns its exit code or signal. */
  ended(): Promise<string> {
    return this.#process.ended();
  }

  /** Stops the engine gracefully, cutting a long drain short, and returns its exit code or signal. */
  async stop(graceMs = 1_000): Promise<string> {
    const exit = await this.#process.stop(graceMs);
    rmSync(this.#folder, { recursive: true, force: true });
    return exit;
  }

  async kill(): Promise<void> {
    await this.#process.kill();
    rmSync(this.#folder, { recursive: true, force: true });
  }
}
