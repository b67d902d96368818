/** Writes to one node's store in the background during a test and records when each write is acknowledged. */
import { spawn, type ChildProcess } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { getSpace } from '../../../ops/lab/box-plan.js';
import type { Box } from '../../../ops/lab/box.js';
import { diesWithParent, inNamespace } from '../../../ops/lab/shell.js';
import { clock, nodeAt } from './test-box.js';

const PROGRAM = fileURLToPath(new URL('./store-writer-main.js', import.meta.url));

export class StoreWriter {
  readonly #child: ChildProcess;
  /** Monotonic time of each acknowledgement, in milliseconds. */
  readonly acksMs: number[] = [];

  constructor(box: Box, nodeAddress: string) {
    const { namespace } = getSpace(box.plan, nodeAt(nodeAddress));
    const argv = [process.execPath, PROGRAM, nodeAddress, '4001'];
    const [program, ...args] = diesWithParent(inNamespace(namespace, argv));
    this.#child = spawn(program, args, { stdio: ['ignore', 'pipe', 'inherit'] });
    this.#child.stdout?.setEncoding('utf8').on('data', (chunk: string) => {
      const nowMs = clock.monotonicMs();
      for (const line of chunk.split('\n')) if (line.startsWith('ack')) this.acksMs.push(nowMs);
    });
  }

  /** Returns the monotonic time of the first acknowledgement after `atMs`. */
  findAckAfter(atMs: number): number | undefined {
    return this.acksMs.find((ackMs) => ackMs > atMs);
  }

  stop(): void {
    this.#child.kill('SIGKILL');
  }
}
