/**
 * Receives what supervised processes say through NOTIFY_SOCKET (sd_notify(3)). Node has no Unix datagram sockets, so
 * systemd-socket-activate opens one for each service, and dd reads it (ADR 4).
 */
import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { chmod, rm } from 'node:fs/promises';
import { diesWithParent } from '../shell.js';
import type { Clock } from '../../../cluster/base/clock.js';

/** One datagram: `READY=1`, `STATUS=...`, `WATCHDOG=1`, `MAINPID=...` by key. */
export type NotifyMessage = Readonly<Record<string, string>>;

export function parseNotifyMessage(text: string): NotifyMessage {
  const fields: Record<string, string> = {};
  for (const line of text.split('\n')) {
    const at = line.indexOf('=');
    if (at > 0) fields[line.slice(0, at)] = line.slice(at + 1);
  }
  return fields;
}

/** systemd takes no longer message. */
const BLOCK_BYTES = 4096;

/** dd fills each datagram up to a block with zeros: "STATUS=x" and "READY=1" would else become one line. */
export class BlockReader {
  readonly #onDatagram: (text: string) => void;
  #pending = Buffer.alloc(0);

  constructor(onDatagram: (text: string) => void) {
    this.#onDatagram = onDatagram;
  }

  /** As it comes; calls back for each whole datagram. */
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

const OPEN_MS_MAX = 5000;

export interface NotifyReceiver {
  readonly socketPath: string;
  /** False once its program has ended: nothing is heard any more. */
  readonly isOpen: boolean;
  close(): void;
}

/**
 * Waits until the socket exists, so that a process started next can be heard from its first word.
 * @throws Error when it cannot be opened
 */
export async function openNotifyReceiver(
  socketPath: string,
  onMessage: (message: NotifyMessage) => void,
  clock: Clock,
): Promise<NotifyReceiver> {
  // What a receiver that was killed has left would count as the new one's.
  await rm(socketPath, { force: true });
  const read = `exec dd bs=${String(BLOCK_BYTES)} conv=sync <&3`;
  const words = ['systemd-socket-activate', '--datagram', `--listen=${socketPath}`, 'sh', '-c', read];
  const [program, ...args] = diesWithParent(words);
  const child = spawn(program, args, { stdio: ['ignore', 'pipe', 'pipe'] });
  const reader = new BlockReader((text) => {
    onMessage(parseNotifyMessage(text));
  });
  child.stdout.on('data', (chunk: Buffer) => {
    reader.feed(chunk);
  });
  const ending: { how?: string } = {};
  child.on('error', (error) => (ending.how = error.message));
  let complaint = '';
  child.stderr.setEncoding('utf8').on('data', (text: string) => (complaint += text));
  child.on('close', (code, signal) => (ending.how = `${String(signal ?? code)} ${complaint.trim()}`));
  for (let waitedMs = 0; !existsSync(socketPath); waitedMs += 5) {
    if (ending.how !== undefined || waitedMs >= OPEN_MS_MAX) {
      child.kill('SIGKILL');
      throw new Error(`${socketPath} cannot be opened: ${ending.how ?? 'it takes too long'}`);
    }
    await clock.sleep(5);
  }
  // Services run as users of their own.
  await chmod(socketPath, 0o666);
  return {
    socketPath,
    get isOpen() {
      return ending.how === undefined;
    },
    close: () => child.kill('SIGKILL'),
  };
}
