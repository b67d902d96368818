/**
 * Receives the RTP copies in a worker thread. Node reads at most 32 datagrams per turn of an event loop, so on a busy
 * machine the main thread, which also encrypts and replicates, fell seconds behind its sockets (measured).
 */
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import type { RtpAudio } from '#cluster/base/rtp-packet.js';
import { readBatch, type RtpBatch, type Sender } from './rtp-batch.js';

export interface RtpEndpoints {
  readonly addresses: readonly string[];
  readonly port: number;
}

export interface RtpWorkerData extends RtpEndpoints {
  /** In shared memory: the number of requests to read that the worker has not taken yet. */
  readonly requests: Int32Array;
}

export interface RtpWorkerMessage extends RtpBatch {
  /** When the sockets were read. Unlike `performance.now`, `hrtime` has the same origin in every thread. */
  readonly atNs: bigint;
  readonly answeredRequests: number;
  readonly droppedPackets: number;
}

interface RtpHandlers {
  /** @param ageMs How long ago the audio was read from its socket. */
  readonly onAudio: (audio: RtpAudio, sender: Sender, ageMs: number) => void;
  /** Called when the kernel has dropped packets because a socket's buffer was full. */
  readonly onDropped: (packets: number) => void;
}

interface RtpReceiver {
  /** Resolves when every packet that arrived before this call has been handled. */
  read(): Promise<void>;
  close(): Promise<unknown>;
}

/**
 * Resolves once the sockets are bound. A later failure of the thread ends the process, which is then restarted.
 * @throws The socket error if an address cannot be bound.
 */
export async function receiveRtp(
  endpoints: RtpEndpoints,
  { onAudio, onDropped }: RtpHandlers,
): Promise<RtpReceiver> {
  const requests = new Int32Array(new SharedArrayBuffer(4));
  const workerData: RtpWorkerData = { ...endpoints, requests };
  const worker = new Worker(new URL('./rtp-worker-main.js', import.meta.url), { workerData });
  const readers: (() => void)[] = [];
  worker.on('message', (message: RtpWorkerMessage) => {
    readBatch(message, (audio, sender) => {
      // The age is read for each run, because this thread may be preempted in the middle of a batch.
      // oxlint-disable-next-line no-restricted-properties -- A Clock cannot be shared between threads.
      onAudio(audio, sender, Number(process.hrtime.bigint() - message.atNs) / 1e6);
    });
    if (message.droppedPackets > 0) onDropped(message.droppedPackets);
    for (const resolve of readers.splice(0, message.answeredRequests)) resolve();
  });
  const read = (): Promise<void> =>
    new Promise((resolve) => {
      readers.push(resolve);
      Atomics.add(requests, 0, 1);
      Atomics.notify(requests, 0);
    });
  await Promise.all([read(), once(worker, 'message')]);
  return { read, close: () => read().then(() => worker.terminate()) };
}
