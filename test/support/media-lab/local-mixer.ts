/** Runs the mixer as a process on loopback. Tests can kill, stall and restart it. */
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { MixerAccess } from '#appliance/call-control/conference/conferences.js';
import { openMixer } from '#appliance/call-control/conference/open-mixer.js';
import { RealClock } from '#cluster/base/clock.js';
import { MIXER_FLAGS } from '#firmware-config/services/plan-mixer.js';
import { findFreePort } from '../free-port.js';
import { RunningProgram } from '../running-program.js';
import { readProcessUsage } from '../sip/line-process.js';
import type { TestContext } from '../spec.js';
import { notYet, waitFor } from '../wait.js';

const MAIN = fileURLToPath(new URL('mixer-main.js', import.meta.url));

export class LocalMixer {
  readonly access: MixerAccess;
  readonly #socket: string;
  #program: RunningProgram | undefined;

  private constructor(socket: string, port: number) {
    this.#socket = socket;
    this.access = openMixer(socket, port, new RealClock());
  }

  static async start(t: Pick<TestContext, 'defer'>): Promise<LocalMixer> {
    const directory = await mkdtemp(join(tmpdir(), 'wardline-mixer-'));
    const mixer = new LocalMixer(join(directory, 'admin.sock'), await findFreePort());
    t.defer(async () => {
      await mixer.kill();
      await rm(directory, { recursive: true, force: true });
    });
    mixer.run();
    await waitFor(
      'the mixer responds',
      () => mixer.access.client('sync', { conferences: [] }).catch(notYet),
      {
        deadlineMs: 30_000,
      },
    );
    return mixer;
  }

  get cpuMs(): number {
    return readProcessUsage(this.#program?.child.pid ?? 0).cpuMs;
  }

  run(): void {
    const port = String(this.access.endpoint.port);
    this.#program = new RunningProgram(process.execPath, [...MIXER_FLAGS, MAIN, this.#socket, port]);
  }

  async kill(): Promise<void> {
    const child = this.#program?.child;
    this.#program = undefined;
    if (child?.kill('SIGKILL') === true) await once(child, 'exit');
  }

  setStalled(isStalled: boolean): void {
    this.#program?.child.kill(isStalled ? 'SIGSTOP' : 'SIGCONT');
  }
}
