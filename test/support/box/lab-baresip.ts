/** Runs Debian's baresip as a seat's phone, in the phones' namespace of a lab site or in another one. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { examplePassword } from '#ops/tooling/lab/example-telephony.js';
import { getSpace } from '#ops/tooling/lab/box-plan.js';
import type { Box } from '#ops/tooling/lab/box.js';
import { run } from '#ops/tooling/lab/shell.js';
import { RunningProgram } from '../running-program.js';
import type { TestContext } from '../spec.js';
import { makeFolder } from '../store/make-folder.js';
import { notYet, waitFor } from '../wait.js';
import { countPrinted, untilPrinted, writeToneFile, type RealPhone } from './real-phone.js';
import { clock } from './test-box.js';

export const BARESIP_HZ = 1000;
/** baresip sends RTP from the first address of the namespace, whichever address it is given. */
const LAB_ADDRESS = '10.77.0.100';

type Place = Readonly<Record<'namespace' | 'address', string>>;

export interface BaresipOptions {
  readonly extension: string;
  readonly server: string;
  readonly transport: 'udp' | 'tcp' | 'tls';
  /** Default: that of the demo seat. */
  readonly password?: string;
  /** Additional account parameters, each starting with ";". */
  readonly more?: string;
  /** Default: `BARESIP_HZ`. */
  readonly hz?: number;
}

const ESTABLISHED = /Call established/;

export class LabBaresip implements RealPhone {
  readonly extension: string;
  readonly hz: number;
  readonly folder: string;
  /** Its output includes every SIP message. */
  readonly program: RunningProgram;
  readonly #namespace: string;
  readonly #controlPort: string;
  readonly #server: string;
  #rings = 0;

  static encrypted(
    t: TestContext,
    place: Box | Place,
    options: Omit<BaresipOptions, 'transport'>,
  ): LabBaresip {
    return new LabBaresip(t, place, { ...options, transport: 'tls', more: ';mediaenc=srtp-mand' });
  }

  constructor(t: TestContext, place: Box | Place, options: BaresipOptions) {
    const { extension, server, transport, password = examplePassword(extension), more = '' } = options;
    const { namespace, address } =
      'plan' in place ? { namespace: getSpace(place.plan, 'phones').namespace, address: LAB_ADDRESS } : place;
    const folder = makeFolder(t);
    const file = (name: string, lines: readonly string[]): void => {
      writeFileSync(join(folder, name), `${lines.join('\n')}\n`);
    };
    this.#namespace = namespace;
    this.#controlPort = extension;
    this.#server = server;
    this.extension = extension;
    this.hz = options.hz ?? BARESIP_HZ;
    this.folder = folder;
    writeToneFile(join(folder, 'tone.wav'), this.hz);
    file('config', [
      `sip_listen ${address}:${String(Number(extension) * 2)}`,
      `net_interface ${address}`,
      `audio_source aufile,${folder}/tone.wav`,
      'audio_player aubridge,nowhere',
      'audio_alert aubridge,nowhere',
      `snd_path ${folder}`,
      `ctrl_tcp_listen 127.0.0.1:${this.#controlPort}`,
      'module_path /usr/lib/baresip/modules',
      ...['g711', 'srtp', 'aufile', 'aubridge', 'sndfile', 'uuid'].map((name) => `module ${name}.so`),
      'module_tmp account.so',
      'module_app menu.so',
      'module_app ctrl_tcp.so',
    ]);
    const account = `<sip:${extension}@${server};transport=${transport}>;auth_pass=${password}`;
    file('accounts', [`${account};regint=90${more}`]);
    const words = ['netns', 'exec', this.#namespace, 'stdbuf', '-oL', 'baresip', '-s', '-f', folder];
    this.program = new RunningProgram('ip', words).endWith(t, 'SIGKILL');
  }

  /** The numbers of the calls that have rung, in order. */
  get callers(): readonly string[] {
    return [...this.program.output.matchAll(/Incoming call from:.*?sip:(\d+)@/g)].map(
      ([, number = '']) => number,
    );
  }

  untilRegistered(): Promise<void> {
    return this.program.shows(/200 OK.*binding/);
  }

  dial(number: string): Promise<void> {
    return this.#do('dial', number, ESTABLISHED);
  }

  async answer(): Promise<void> {
    this.#rings += 1;
    await untilPrinted(this.program, /Incoming call from/, this.#rings);
    await this.#do('accept', '', ESTABLISHED);
  }

  hold(): Promise<void> {
    return this.command('hold');
  }

  resume(): Promise<void> {
    return this.command('resume');
  }

  /** Sends back what it receives until `check` has settled. */
  async echoDuring(check: () => Promise<void>): Promise<void> {
    await this.command('ausrc', 'aubridge,nowhere');
    await check();
    await this.command('ausrc', `aufile,${this.folder}/tone.wav`);
  }

  transfer(number: string): Promise<void> {
    return this.command('transfer', `sip:${number}@${this.#server}`);
  }

  async hangUp(): Promise<void> {
    await this.command('hangup');
    await this.untilIdle();
  }

  async untilIdle(): Promise<void> {
    await waitFor(`every call of ${this.extension} has had a BYE`, () => {
      const byes = this.program.output.matchAll(/^BYE sip[^]*?^Call-ID: (\S+)/gm);
      const ended = new Set([...byes].map(([, callId]) => callId));
      return (
        ended.size >= countPrinted(this.program, ESTABLISHED) || notYet(this.program.output.slice(-1500))
      );
    });
  }

  async #do(command: string, params: string, result: RegExp): Promise<void> {
    const before = countPrinted(this.program, result);
    await this.command(command, params);
    await untilPrinted(this.program, result, before + 1);
  }

  async command(command: string, params = ''): Promise<void> {
    const json = JSON.stringify({ command, params });
    const send = `printf '%s' '${String(json.length)}:${json},' | socat -t 0.3 - TCP:127.0.0.1:${this.#controlPort}`;
    await run(['ip', 'netns', 'exec', this.#namespace, 'sh', '-c', send], { clock });
  }
}
