/**
 * Plays call control and rtpengine for calls of node a, which costs far less CPU than real calls. Both parties send a
 * repeated marker every 20 ms, and each call's transcript gets a line of markers. The calls are left open. With the
 * marker `speech`, the parties take turns to speak instead, and the calls start over 2 s, as their segments then do.
 * Such calls are ended.
 *
 *     node feed-recorder-main.js <recorder socket> <marker> <packets> <call ID>...
 */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { RealClock } from '#cluster/base/clock.js';
import { socketClient } from '#cluster/base/contract.js';
import type { RecordedCall, RecorderContract } from '#cluster/contracts/recorder.js';
import { readTurn } from './conversation.js';
import { rtpDatagram } from './rtp-datagram.js';

const ADDRESS = '127.0.0.29';
const PACKET_MS = 20;
const PACKETS_PER_SYNC = 50;
const PACKETS_PER_SEGMENT = 100;
const [path = '', marker = '', packets = '', ...callIds] = process.argv.slice(2);
const clock = new RealClock();
const recorder = socketClient<RecorderContract>({ path, deadlineMs: 20_000, clock });

const sockets = callIds.flatMap(() => [createSocket('udp4'), createSocket('udp4')]);
for (const socket of sockets) {
  await once(socket.bind(0, ADDRESS), 'listening');
  await new Promise<void>((resolve) => {
    socket.connect(7000, '127.0.0.31', resolve);
  });
}
const calls = callIds.map((callId, index): RecordedCall => ({
  callId,
  generation: 1,
  retentionClass: 'outpatient',
  mayCompress: true,
  state: 'recording',
  streams: sockets.slice(2 * index, 2 * index + 2).map((socket, party) => ({
    channel: party === 0 ? 'caller' : 'callee',
    address: ADDRESS,
    port: socket.address().port,
  })),
}));

const turn = marker === 'speech' ? readTurn() : undefined;

/** Returns undefined if the call has not started. The sockets of a call are neighbours, the caller's first. */
function findPayload(socket: number, packet: number): Buffer | undefined {
  if (turn === undefined) return Buffer.alloc(160, marker);
  const turnPackets = Math.floor(turn.length / 160);
  const played = packet - ((socket >> 1) % PACKETS_PER_SEGMENT);
  const start = 160 * ((played + (socket % 2) * (turnPackets >> 1)) % turnPackets);
  return played < 0 ? undefined : turn.subarray(start, start + 160);
}

await recorder('sync', { calls, ended: [] });
const startMs = clock.monotonicMs();
for (let index = 1; index <= Number(packets); index += 1) {
  for (const [at, socket] of sockets.entries()) {
    const payload = findPayload(at, index);
    if (payload !== undefined) socket.send(rtpDatagram({ ssrc: 1, timestamp: index * 160 }, payload));
  }
  if (index % PACKETS_PER_SYNC === 0) void recorder('sync', { calls, ended: [] });
  await clock.sleep(startMs + index * PACKET_MS - clock.monotonicMs());
}
for (const { callId, generation, retentionClass } of packets === '0' ? [] : calls) {
  const times = { startWallMs: Math.floor(clock.wallMs()) - 1000, durationMs: 1000 };
  const line = { ...times, id: '1', speaker: 'caller', text: marker.repeat(6), marks: [] } as const;
  await recorder('addLine', { callId, generation, retentionClass, line });
}
await clock.sleep(200);
const ended = callIds.map((callId) => ({ callId, reason: 'ended' }) as const);
await recorder('sync', turn === undefined ? { calls, ended: [] } : { calls: [], ended });
for (const socket of sockets) socket.close();
