/**
 * Emulates a WAN link in user space: forwards IP packets between the TUNs of the primary site and another location,
 * delaying or dropping them. One process runs per link, in the hub namespace. The TUN ends are socat processes that use
 * UDP on loopback, because Node cannot open a TUN.
 *
 * Argument: one JSON object {udpPorts, impairment, seed}. Reads one JSON impairment change per line from standard input
 * and replies on standard output with {"applied":{...},"counts":{...}}. Exits when standard input ends.
 */
import { createSocket, type Socket } from 'node:dgram';
import { createInterface } from 'node:readline';
import { RealClock } from '#cluster/base/clock.js';
import { seededRng } from '#cluster/base/rng.js';
import { decideDeparture, mergeImpairment, type Impairment } from './impairment.js';
import type { WanPlan } from '../box-plan.js';

interface ShuttleArguments {
  readonly udpPorts: WanPlan['udpPorts'];
  readonly impairment: Impairment;
  readonly seed: string;
}

/** Maximum packets in flight per direction. Further packets are dropped, as in a router's queue. */
const HELD_MAX = 20_000;

const clock = new RealClock();
const { udpPorts, impairment, seed } = JSON.parse(process.argv[2] ?? '{}') as ShuttleArguments;
let link: Impairment = impairment;
const counts = { passed: 0, lost: 0 };

interface Held {
  readonly atMs: number;
  readonly packet: Buffer;
}

/** Forwards one direction: packets received on `inlet` are sent through `outlet` to `targetPort`. */
function carry(name: string, inlet: Socket, outlet: Socket, targetPort: number): void {
  const rng = seededRng(`${seed}:${name}`);
  const held: Held[] = [];
  let lastDepartureMs = 0;
  let isArmed = false;
  const release = (): void => {
    isArmed = false;
    const nowMs = clock.monotonicMs();
    let count = 0;
    // Sending half a millisecond early is more accurate than waiting for the next timer tick.
    for (; count < held.length && (held[count]?.atMs ?? Infinity) <= nowMs + 0.5; count += 1) {
      const packet = held[count]?.packet;
      if (packet !== undefined) outlet.send(packet, targetPort, '127.0.0.1');
    }
    held.splice(0, count);
    counts.passed += count;
    arm();
  };
  const arm = (): void => {
    const next = held[0];
    if (isArmed || next === undefined) return;
    isArmed = true;
    clock.schedule(Math.max(0, next.atMs - clock.monotonicMs()), release);
  };
  inlet.on('message', (packet) => {
    const nowMs = clock.monotonicMs();
    const atMs = held.length >= HELD_MAX ? undefined : decideDeparture(link, lastDepartureMs, nowMs, rng);
    if (atMs === undefined) {
      counts.lost += 1;
      return;
    }
    lastDepartureMs = atMs;
    held.push({ atMs, packet });
    arm();
  });
}

async function bindLoopback(port: number): Promise<Socket> {
  const socket = createSocket({
    type: 'udp4',
    recvBufferSize: 4 * 1024 * 1024,
    sendBufferSize: 4 * 1024 * 1024,
  });
  // A restarting TUN end briefly refuses datagrams. Treat that as packet loss.
  socket.on('error', () => undefined);
  await new Promise<void>((resolve) => {
    socket.bind(port, '127.0.0.1', resolve);
  });
  return socket;
}

const near = await bindLoopback(udpPorts.nearShuttle);
const far = await bindLoopback(udpPorts.farShuttle);
carry('outward', near, far, udpPorts.farTun);
carry('homeward', far, near, udpPorts.nearTun);

const lines = createInterface({ input: process.stdin });
lines.on('line', (line) => {
  const merged = mergeImpairment(link, JSON.parse(line) as Record<string, unknown>);
  if (typeof merged !== 'string') link = merged;
  process.stdout.write(
    `${JSON.stringify(typeof merged === 'string' ? { refused: merged } : { applied: link, counts })}\n`,
  );
});
lines.on('close', () => {
  process.exit(0);
});
process.stdout.write(`${JSON.stringify({ ready: true })}\n`);
