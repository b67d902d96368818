/**
 * Receives the NOTIFY_SOCKET messages of supervised processes (sd_notify(3)). Node has no Unix datagram sockets, so
 * systemd-socket-activate opens one per service and dd reads it (ADR 1).
 */
import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { chmod, rm } from 'node:fs/promises';
import { diesWithParent } from '../shell.js';
import type { Clock } from '#cluster/base/clock.js';

/** The fields of one datagram by key: `READY=1`, `STATUS=...`, `WATCHDOG=1`, `MAINPID=...`. */
export type NotifyMessage = Readonly<Record<string, string>>;

export function parseNotifyMessage(text: string): NotifyMessage {
  const fields: Record<string, string> = {};
  for (const line of text.split('\n')) {
    const at = line.indexOf('=');
    if (at > 0) fields[line.slice(0, at)] = line.slice(at + 1);
  }
  return fields;
}

/** The largest message that systemd accepts. */
const BLOCK_BYTES = 4096;

/**
 * Splits the output of dd into datagrams. dd pads each one to a full block with zeros; otherwise "STATUS=x" and
 * "READY=1" would merge into one line.
 */
export class BlockReader {
  readonly #onDatagram: (text: string) => void;
  #pending = Buffer.alloc(0);

  constructor(onDatagram: (text: string) => void) {
    this.#onDatagram = onDatagram;
  }

  /** Consumes a chunk of any size and invokes the callback for each complete datagram. */
  feed(chunk: Buffer): void {
    this.#pending = Buffer.concat([this.#pending, chunk]);
    while (this.#pending.length >= BLOCK_BYTES) {
      const end = this.#pending.subarray(0, BLOCK_BYTES).indexOf(0);
      const text = this.#pending.toString('utf8', 0, end === -1 ? BLOCK_BYTES : end);
      this.#pending = this.#pending.subarray(BLOCK_BYTES);
      this.#onDatagram(text);
    }
  }
}

const OPEN_TIMEOUT_MS = 5000;

export interface NotifyReceiver {
  readonly socketPath: string;
  /** False once the receiver is closed or its process has exited; no more messages arrive then. */
  readonly isOpen: boolean;
  close(): void;
}

/**
 * Opens a notification socket and waits until it exists, so that no message of the process started next is lost.
 * @throws Error if the socket cannot be opened.
 */
export async function openNotifyReceiver(
  socketPath: string,
  onMessage: (message: NotifyMessage) => void,
  clock: Clock,
): Promise<NotifyReceiver> {
  // A socket left by a killed receiver would be mistaken for the new one.
  await rm(socketPath, { force: true });
  const read = `exec dd bs=${String(BLOCK_BYTES)} conv=sync <&3`;
  const argv = ['systemd-socket-activate', '--datagram', `--listen=${socketPath}`, 'sh', '-c', read];
  const [program, ...args] = diesWithParent(argv);
  const child = spawn(program, args, { stdio: ['ignore', 'pipe', 'pipe'] });
  const reader = new BlockReader((text) => {
    onMessage(parseNotifyMessage(text));
  });
  child.stdout.on('data', (chunk: Buffer) => {
    reader.feed(chunk);
  });
  const ending: { how?: string } = {};
  child.on('error', (error) => (ending.how = error.message));
  let stderr = '';
  child.stderr.setEncoding('utf8').on('data', (text: string) => (stderr += text));
  child.on('close', (code, signal) => (ending.how = `${String(signal ?? code)} ${stderr.trim()}`));
  for (let waitedMs = 0; !existsSync(socketPath); waitedMs += 5) {
    if (ending.how !== undefined || waitedMs >= OPEN_TIMEOUT_MS) {
      child.kill('SIGKILL');
      throw new Error(`${socketPath} cannot be opened: ${ending.how ?? 'timed out'}`);
    }
    await clock.sleep(5);
  }
  // Services run under their own users.
  await chmod(socketPath, 0o666);
  return {
    socketPath,
    get isOpen() {
      return ending.how === undefined;
    },
    close: () => {
      // A restart asks at once whether the receiver is open, before its exit has been reported.
      ending.how = 'closed';
      child.kill('SIGKILL');
    },
  };
}
