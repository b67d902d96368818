/** Runs a program as a user would, and captures its output and exit code. */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import type { TestContext } from './spec.js';
import { notYet, waitFor } from './wait.js';

export interface Ended {
  readonly code: number | null;
  readonly output: string;
}

export class RunningProgram {
  readonly child: ChildProcess;
  /** Combined stdout and stderr. */
  output = '';

  constructor(command: string, words: readonly string[]) {
    // Run it in its own session, as `npm start` does.
    this.child = spawn(command, words, { detached: true });
    for (const stream of [this.child.stdout, this.child.stderr])
      stream?.setEncoding('utf8').on('data', (chunk: string) => (this.output += chunk));
  }

  /** Sends `signal` and waits for the program to exit when the test ends, even if the test fails. */
  endWith(t: Pick<TestContext, 'defer'>, signal: NodeJS.Signals): this {
    t.defer(async () => {
      this.child.kill(signal);
      await this.ended();
    });
    return this;
  }

  async ended(): Promise<Ended> {
    if (this.child.exitCode === null && this.child.signalCode === null) await once(this.child, 'close');
    return { code: this.child.exitCode, output: this.output };
  }

  async shows(pattern: RegExp, deadlineMs = 20_000): Promise<void> {
    await waitFor(
      `the output matches ${String(pattern)}`,
      () => pattern.test(this.output) || notYet(this.output.slice(-800)),
      { deadlineMs },
    );
  }
}
