/** Runs Debian's linphonec as a seat's phone with TLS and SRTP, in the phones' namespace of a lab site. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { getSpace } from '#ops/tooling/lab/box-plan.js';
import type { Box } from '#ops/tooling/lab/box.js';
import { examplePassword } from '#ops/tooling/lab/example-telephony.js';
import { RunningProgram } from '../running-program.js';
import type { TestContext } from '../spec.js';
import { makeFolder } from '../store/make-folder.js';
import { notYet, waitFor } from '../wait.js';
import { countPrinted, untilPrinted, writeToneFile, type RealPhone } from './real-phone.js';

export interface LinphoneOptions {
  readonly extension: string;
  readonly server: string;
  readonly hz: number;
}

const CONNECTED = /Call \d+ with .* connected/;

export class LabLinphone implements RealPhone {
  readonly extension: string;
  readonly hz: number;
  readonly program: RunningProgram;
  readonly folder: string;
  readonly #server: string;
  #rings = 0;

  constructor(t: TestContext, box: Box, { extension, server, hz }: LinphoneOptions) {
    const folder = makeFolder(t);
    this.extension = extension;
    this.hz = hz;
    this.folder = folder;
    this.#server = server;
    writeToneFile(join(folder, 'tone.wav'), hz);
    mkdirSync(join(folder, '.local/share/linphone'), { recursive: true });
    const settings = `
      [sip]
      sip_port=0
      sip_tcp_port=0
      sip_tls_port=-1
      default_proxy=0
      media_encryption=srtp
      media_encryption_mandatory=1
      verify_server_certs=0
      verify_server_cn=0
      [rtp]
      audio_rtp_port=-1
      [sound]
      echocancellation=0
      [proxy_0]
      reg_proxy=<sip:${server}:5061;transport=tls>
      reg_route=<sip:${server}:5061;transport=tls;lr>
      reg_identity=sip:${extension}@${server}
      reg_expires=90
      reg_sendregister=1
      [auth_info_0]
      username=${extension}
      passwd=${examplePassword(extension)}
    `;
    writeFileSync(join(folder, 'linphonerc'), settings.replaceAll(/^ +/gm, ''));
    const { namespace } = getSpace(box.plan, 'phones');
    const words = ['env', `HOME=${folder}`, 'stdbuf', '-oL', 'linphonec', '-c', join(folder, 'linphonerc')];
    this.program = new RunningProgram('ip', ['netns', 'exec', namespace, ...words]).endWith(t, 'SIGKILL');
    this.#type('soundcard use files');
    this.#type(`play ${folder}/tone.wav`);
    this.#type(`record ${folder}/dec.wav`);
  }

  async untilRegistered(): Promise<void> {
    await waitFor(
      `${this.extension} registers`,
      () => {
        this.#type('status register');
        return (
          this.program.output.includes('registered, identity') || notYet(this.program.output.slice(-600))
        );
      },
      { deadlineMs: 20_000, intervalMs: 500 },
    );
  }

  dial(number: string): Promise<void> {
    return this.#do(`call ${this.#uriOf(number)}`, CONNECTED);
  }

  async answer(): Promise<void> {
    this.#rings += 1;
    await untilPrinted(this.program, /Receiving new incoming call/, this.#rings);
    await this.#do('answer', CONNECTED);
  }

  hold(): Promise<void> {
    return this.#do('pause', /Call \d+ with .* is now paused/);
  }

  resume(): Promise<void> {
    return this.#do('resume', /Media streams established/);
  }

  transfer(number: string): Promise<void> {
    this.#type(`transfer ${this.#uriOf(number)}`);
    return Promise.resolve();
  }

  /** Completes an attended transfer between the two newest calls, by REFER with Replaces. */
  transferAttended(): void {
    const ids = [...this.program.output.matchAll(/Call (\d+) with .* connected/g)].map(([, id = '']) => id);
    this.#type(`transfer ${ids.at(-2) ?? ''} --to-call ${ids.at(-1) ?? ''}`);
  }

  async hangUp(): Promise<void> {
    this.#type('terminate all');
    await this.untilIdle();
  }

  untilIdle(): Promise<void> {
    return untilPrinted(this.program, /Call \d+ with .* ended/, countPrinted(this.program, CONNECTED));
  }

  #uriOf(number: string): string {
    return `sip:${number.replace('#', '%23')}@${this.#server}`;
  }

  #type(line: string): void {
    this.program.child.stdin?.write(`${line}\n`);
  }

  async #do(line: string, result: RegExp): Promise<void> {
    const before = countPrinted(this.program, result);
    this.#type(line);
    await untilPrinted(this.program, result, before + 1);
  }
}
