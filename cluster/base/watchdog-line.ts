/**
 * A persistent channel to the service manager's socket: one socat child for the life of this process, and a small write
 * for each watchdog keepalive. Spawning a program per keepalive copies the parent's page tables, which stalled call
 * control for 60 ms (measured with 120 MiB on a virtual machine).
 */
import { spawn, type ChildProcess } from 'node:child_process';
import { Socket } from 'node:net';

/** An address that begins with @ is in the abstract namespace (sd_notify(3)). */
function destinationOf(socketPath: string): string {
  return socketPath.startsWith('@') ? `ABSTRACT-SENDTO:${socketPath.slice(1)}` : `UNIX-SENDTO:${socketPath}`;
}

export class WatchdogLine {
  readonly #socketPath: string;
  readonly #onBroken: (error: Error) => void;
  #program: ChildProcess | undefined;

  /** @param onBroken Called if socat fails to start or exits. The next keepalive starts it again. */
  constructor(socketPath: string, onBroken: (error: Error) => void) {
    this.#socketPath = socketPath;
    this.#onBroken = onBroken;
  }

  /** Sends a watchdog keepalive. Never blocks or throws. */
  feed(): void {
    this.#program ??= this.#start();
    this.#program.stdin?.write('WATCHDOG=1\n');
  }

  /** Closes socat's input, which makes it exit. */
  close(): void {
    this.#program?.stdin?.end();
  }

  #start(): ChildProcess {
    const program = spawn('socat', ['-u', '-', destinationOf(this.#socketPath)], {
      stdio: ['pipe', 'ignore', 'ignore'],
    });
    const onEnded = (error: Error): void => {
      if (this.#program !== program) return;
      this.#program = undefined;
      this.#onBroken(error);
    };
    program.once('error', onEnded);
    program.once('exit', (code, signal) => {
      onEnded(new Error(`socat to the service manager ended with ${String(code ?? signal)}`));
    });
    // The exit handler reports the same failure.
    program.stdin.on('error', () => undefined);
    program.unref();
    if (program.stdin instanceof Socket) program.stdin.unref();
    return program;
  }
}
