/**
 * The thread that reads the recorder's RTP sockets (rtp-receiver.ts). Packets wait in the kernel until the main thread
 * asks for them, because a wake-up costs more CPU than many packets.
 */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { parentPort, workerData } from 'node:worker_threads';
import { BatchWriter } from './rtp-batch.js';
import type { RtpWorkerData, RtpWorkerMessage } from './rtp-receiver.js';

/** About a second of 100 calls, which bridges a stall of this process. */
const RECEIVE_BUFFER_BYTES = 4 * 2 ** 20;
/** No audio packet takes more of that buffer. */
const PACKET_BYTES_MAX = 4096;
/** When the sockets are read without a request. The buffer is small if net.core.rmem_max has not been raised. */
const SLEEP_MS = { idle: 2000, receiving: 150, smallBuffer: 20 };
/** More than the buffers hold. It keeps a flood from holding up the main thread. */
const BATCH_PACKETS_MAX = 30_000;

const { addresses, port, requests } = workerData as RtpWorkerData;
const batch = new BatchWriter();
let bufferBytes = Infinity;
let packets = 0;
let knownDrops = 0;

/** Returns the packets dropped since the last call. The kernel's count is the last column for each socket. */
function countDrops(): number {
  const suffix = `:${port.toString(16).toUpperCase().padStart(4, '0')}`;
  const before = knownDrops;
  knownDrops = readFileSync('/proc/self/net/udp', 'latin1')
    .split('\n')
    .map((line) => line.trim().split(/\s+/))
    .filter(([, local]) => local?.endsWith(suffix) === true)
    .reduce((sum, columns) => sum + Number(columns.at(-1)), 0);
  return knownDrops - before;
}

for (const address of addresses) {
  const socket = createSocket({ type: 'udp4', recvBufferSize: RECEIVE_BUFFER_BYTES });
  socket.on('message', (datagram, sender) => {
    batch.add(datagram, sender);
    packets += 1;
  });
  await once(socket.bind(port, address), 'listening');
  bufferBytes = socket.getRecvBufferSize();
}
const receivingSleepMs = bufferBytes < RECEIVE_BUFFER_BYTES ? SLEEP_MS.smallBuffer : SLEEP_MS.receiving;

for (;;) {
  Atomics.wait(requests, 0, 0, packets > 0 ? receivingSleepMs : SLEEP_MS.idle);
  const answeredRequests = Atomics.exchange(requests, 0, 0);
  packets = 0;
  // The sockets are empty when a turn of the event loop reads nothing.
  for (let before = -1; before < packets && packets < BATCH_PACKETS_MAX;) {
    before = packets;
    await nextTurn();
  }
  if (packets === 0 && answeredRequests === 0) continue;
  const message: RtpWorkerMessage = {
    atNs: process.hrtime.bigint(),
    ...batch.take(),
    answeredRequests,
    droppedPackets: packets * PACKET_BYTES_MAX >= bufferBytes ? countDrops() : 0,
  };
  parentPort?.postMessage(message, [message.samples.buffer]);
}
