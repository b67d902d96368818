/** The thread that reads the recorder's RTP sockets (rtp-receiver.ts). */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { parentPort, workerData } from 'node:worker_threads';
import { BatchWriter, type RtpEndpoints } from './rtp-batch.js';

/** About a second of 100 calls, which bridges a stall of this process. */
const RECEIVE_BUFFER_BYTES = 4 * 2 ** 20;
/** Sleeping between batches costs less CPU than being woken for each packet. */
const SLEEP_MS = 20;

const { addresses, port } = workerData as RtpEndpoints;
const batch = new BatchWriter((bytes) => parentPort?.postMessage(bytes, [bytes.buffer]));
const sleeper = new Int32Array(new SharedArrayBuffer(4));
let hasReceived = false;
let isDraining = false;

/** Keeps the event loop turning until a turn reads nothing, which means that the sockets are empty. */
function drain(): void {
  if (hasReceived) {
    hasReceived = false;
    setImmediate(drain);
    return;
  }
  isDraining = false;
  batch.flush();
  Atomics.wait(sleeper, 0, 0, SLEEP_MS);
}

for (const address of addresses) {
  const socket = createSocket({ type: 'udp4', recvBufferSize: RECEIVE_BUFFER_BYTES });
  socket.on('message', (datagram, sender) => {
    batch.add(datagram, sender);
    hasReceived = true;
    if (!isDraining) setImmediate(drain);
    isDraining = true;
  });
  await once(socket.bind(port, address), 'listening');
}
// An empty batch tells the main thread that the sockets are bound.
parentPort?.postMessage(new Uint8Array());
