/**
 * Receives the RTP copies in a worker thread. Node reads at most 32 datagrams per turn of an event loop, so on a busy
 * machine the main thread, which also encrypts and replicates, fell seconds behind its sockets (measured).
 */
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { readBatch, type DatagramHandler, type RtpEndpoints } from './rtp-batch.js';

/**
 * Resolves once the sockets are bound. A later failure of the thread ends the process, which is then restarted.
 * @returns A function that stops receiving.
 * @throws The socket error if an address cannot be bound.
 */
export async function receiveRtp(
  endpoints: RtpEndpoints,
  handle: DatagramHandler,
): Promise<() => Promise<unknown>> {
  const worker = new Worker(new URL('./rtp-worker-main.js', import.meta.url), { workerData: endpoints });
  worker.on('message', (bytes: Uint8Array) => {
    readBatch(bytes, handle);
  });
  await once(worker, 'message');
  return () => worker.terminate();
}
