/**
 * Plays call control and rtpengine for waves of calls on node a, from their start to their end (recorder-site.ts).
 *
 *     node place-calls-main.js <recorder socket> <waves as JSON>
 */
import { createSocket, type Socket } from 'node:dgram';
import { once } from 'node:events';
import { RealClock } from '#cluster/base/clock.js';
import { socketClient, type ResultOf } from '#cluster/base/contract.js';
import { every } from '#cluster/base/every.js';
import { createIdSource } from '#cluster/base/ids.js';
import { systemRng } from '#cluster/base/rng.js';
import type { RecordedCall, RecorderContract } from '#cluster/contracts/recorder.js';
import type { PlacedCall, Wave } from './recorder-site.js';
import { rtpDatagram } from './rtp-datagram.js';
import { stampAudio } from './stamped-audio.js';

const ADDRESS = '127.0.0.29';
const PACKET_MS = 20;
const SAMPLES = Buffer.alloc(160, 1);
const [path = '', waves = ''] = process.argv.slice(2);
const clock = new RealClock();
const nextId = createIdSource({ node: 'a', clock, rng: systemRng() });
const recorder = socketClient<RecorderContract>({ path, deadlineMs: 60_000, clock });
const live = new Set<{ readonly call: RecordedCall; readonly startMs: number; unstoredMs: number }>();
const ended: { readonly callId: string; readonly reason: 'ended' }[] = [];
let nextPort = 10_000;
let running = Promise.resolve();
let next: Promise<void> | undefined;

async function send(): Promise<void> {
  next = undefined;
  const listed = [...live];
  const { segmentAgesMs } = await recorder('sync', {
    calls: listed.map(({ call }) => call),
    ended: ended.splice(0),
    // Calls continue while the recorder is down.
  }).catch((): ResultOf<RecorderContract['sync']> => ({ segmentAgesMs: {} }));
  for (const state of listed) {
    const ageMs = segmentAgesMs[state.call.callId] ?? clock.monotonicMs() - state.startMs;
    state.unstoredMs = Math.max(state.unstoredMs, ageMs);
  }
}

/** Concurrent requests share one message, as in call control. */
function sync(): Promise<void> {
  next ??= running.then(() => (running = send()));
  return next;
}

async function openSource(): Promise<Socket> {
  const socket = createSocket('udp4');
  await once(socket.bind((nextPort += 1), ADDRESS), 'listening');
  socket.connect(7000, '127.0.0.31');
  await once(socket, 'connect');
  // A connected socket reports that nothing listens at its destination.
  socket.on('error', () => undefined);
  return socket;
}

async function placeCall({ talkMs, isStamped = false }: Wave): Promise<PlacedCall> {
  const callId = nextId();
  const sockets = [await openSource(), await openSource()];
  const call: RecordedCall = {
    callId,
    generation: 0,
    retentionClass: 'outpatient',
    state: 'recording',
    streams: sockets.map((socket, party) => ({
      channel: party === 0 ? 'caller' : 'callee',
      address: ADDRESS,
      port: socket.address().port,
    })),
  };
  const state = { call, startMs: clock.monotonicMs(), unstoredMs: 0 };
  live.add(state);
  // Like call control, it waits only briefly for the recorder.
  await Promise.race([sync(), clock.sleep(250)]);
  // All calls send at the same instants, which saves wake-ups.
  const firstTick = Math.ceil(clock.monotonicMs() / PACKET_MS);
  const startWallMs = Math.round(firstTick * PACKET_MS + clock.wallMs() - clock.monotonicMs());
  for (let index = 0; index < talkMs / PACKET_MS; index += 1) {
    const waitMs = (firstTick + index) * PACKET_MS - clock.monotonicMs();
    if (waitMs > 0) await clock.sleep(waitMs);
    const samples = isStamped ? stampAudio(startWallMs + index * PACKET_MS, PACKET_MS) : SAMPLES;
    const datagram = rtpDatagram({ ssrc: 1, timestamp: index * SAMPLES.length }, samples);
    for (const socket of sockets) socket.send(datagram);
  }
  live.delete(state);
  ended.push({ callId, reason: 'ended' });
  await sync();
  for (const socket of sockets) socket.close();
  return { callId, startWallMs, unstoredMs: state.unstoredMs };
}

const finished = new AbortController();
every(1000, { clock, signal: finished.signal }, sync);
const placed: Promise<PlacedCall[]>[] = [];
for (const wave of JSON.parse(waves) as Wave[]) {
  const { calls, callsPerSecond } = wave;
  const starts = Array.from({ length: calls }, (_, index) => clock.sleep((index * 1000) / callsPerSecond));
  placed.push(Promise.all(starts.map((start) => start.then(() => placeCall(wave)))));
  await Promise.all(starts);
}
process.stdout.write(JSON.stringify(await Promise.all(placed)));
finished.abort();
