/** Writes to one node's store in the background during a test and records when each write is acknowledged. */
import { spawn, type ChildProcess } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import type { Box } from '#ops/tooling/lab/box.js';
import { diesWithParent } from '#ops/tooling/lab/shell.js';
import { clock } from './test-box.js';

const PROGRAM = fileURLToPath(new URL('./store-writer-main.js', import.meta.url));

export class StoreWriter {
  readonly #child: ChildProcess;
  /** Monotonic time of each acknowledgement, in milliseconds. */
  readonly acksMs: number[] = [];

  static async start(box: Box, nodeId: string): Promise<StoreWriter> {
    return new StoreWriter(await box.commandOn(nodeId, [process.execPath, PROGRAM]));
  }

  private constructor(command: readonly string[]) {
    const [program, ...args] = diesWithParent(command);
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
