/**
 * Measures how many concurrent calls this machine can carry. It sends the audio of a few calls, each with one SRTP leg,
 * through the node's rtpengine on loopback, and extrapolates from the CPU time used. This process handles four packets
 * for every two that are relayed, and so stands in for the recorder and its tap. CPU time is used instead of packet
 * loss, because saturating the machine would endanger emergency calls.
 */
import { randomUUID } from 'node:crypto';
import { createSocket, type Socket } from 'node:dgram';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { request, type IncomingMessage } from 'node:http';
import { availableParallelism, totalmem } from 'node:os';
import type { Clock } from '#cluster/base/clock.js';
import type { MeasuredCapacity } from '#cluster/contracts/host.js';
import { opsErrors } from '../errors.js';

export interface CapacityOptions {
  /** rtpengine's HTTP port, process ID and loopback interface. */
  readonly port: number;
  readonly pid: number;
  readonly interfaceName: string;
  readonly clock: Clock;
}

const LOOPBACK = '127.0.0.1';
const CALLS = 12;
const FRAME_MS = 20;
/** The sessions must be gone within 10 s, or call control would remove them as orphans. */
const [WARM_UP_FRAMES, MEASURED_FRAMES] = [25, 125];
const RETURNED_SHARE_MIN = 0.9;
/** The rest is left for call set-up, the store, the panel and a takeover. */
const CPU_SHARE = 0.5;
/** From docs/performance.md: the idle services, and the recorder's memory for each call. */
const [BASE_BYTES, CALL_BYTES] = [1.5 * 2 ** 30, 2 * 2 ** 20];
/** The unit of the times in /proc (USER_HZ). */
const TICK_MS = 10;

/** Sends a command of the ng protocol in its JSON encoding, and returns the SDP of the response. */
async function askRelay(port: number, command: object): Promise<string> {
  const body = `${randomUUID()} ${JSON.stringify(command)}`;
  // With "Connection: close", rtpengine closes the connection before a slow command has answered (measured).
  const headers = { 'content-type': 'application/x-rtpengine-ng', connection: 'keep-alive' };
  const signal = AbortSignal.timeout(3000);
  const sent = request({ host: LOOPBACK, port, path: '/ng', method: 'POST', headers, signal }).end(body);
  const [response] = (await once(sent, 'response')) as [IncomingMessage];
  const text = Buffer.concat((await response.toArray()) as Buffer[]).toString();
  const answer = JSON.parse(text.slice(text.indexOf(' '))) as Readonly<Record<string, string>>;
  if (answer['result'] !== 'ok') throw new Error(answer['error-reason']);
  return answer['sdp'] ?? '';
}

function sdpOf(socket: Socket, crypto?: string): string {
  const media = `m=audio ${String(socket.address().port)} RTP/${crypto === undefined ? 'AVP' : 'SAVP'} 8`;
  const lines = ['v=0', `o=- 1 1 IN IP4 ${LOOPBACK}`, 's=-', `c=IN IP4 ${LOOPBACK}`, 't=0 0', media];
  return `${[...lines, crypto ?? 'a=sendrecv'].join('\r\n')}\r\n`;
}

async function connectTo(socket: Socket, sdp: string): Promise<void> {
  socket.connect(Number(/^m=audio (\d+)/m.exec(sdp)?.[1]), /^c=IN IP4 (\S+)/m.exec(sdp)?.[1]);
  await once(socket, 'connect');
}

class LoadCalls {
  readonly #options: CapacityOptions;
  readonly #sockets: Socket[] = [];
  readonly #callers: Socket[] = [];
  readonly #callIds: string[] = [];
  #frame = 0;
  returned = 0;

  constructor(options: CapacityOptions) {
    this.#options = options;
  }

  /** The callee answers with the relay's own key, so that it can echo the packets without decrypting them. */
  async add(): Promise<void> {
    const { port, interfaceName } = this.#options;
    const [caller, callee] = [await this.#openSocket(), await this.#openSocket()];
    const call = { 'call-id': `capacity-${randomUUID()}`, 'from-tag': 'caller', ICE: 'remove', DTLS: 'off' };
    this.#callIds.push(call['call-id']);
    const offer = await askRelay(port, {
      ...call,
      command: 'offer',
      sdp: sdpOf(caller),
      direction: [interfaceName, interfaceName],
      'transport-protocol': 'RTP/SAVP',
    });
    const sdp = sdpOf(callee, /^a=crypto:\d+ AES_CM_128_HMAC_SHA1_80 \S+/m.exec(offer)?.[0]);
    await connectTo(caller, await askRelay(port, { ...call, command: 'answer', 'to-tag': 'callee', sdp }));
    await connectTo(callee, offer);
    callee.on('message', (packet) => {
      callee.send(packet);
    });
    caller.on('message', () => (this.returned += 1));
    this.#callers.push(caller);
  }

  async talk(frames: number): Promise<void> {
    const { clock } = this.#options;
    const startMs = clock.monotonicMs();
    for (let sent = 1; sent <= frames; sent += 1) {
      this.#frame += 1;
      const packet = Buffer.alloc(172, 0xd5);
      packet.writeUInt16BE(0x8008, 0);
      packet.writeUInt16BE(this.#frame, 2);
      packet.writeUInt32BE(160 * this.#frame, 4);
      for (const caller of this.#callers) caller.send(packet);
      await clock.sleep(Math.max(1, startMs + sent * FRAME_MS - clock.monotonicMs()));
    }
  }

  async close(): Promise<void> {
    for (const socket of this.#sockets) socket.close();
    // Call control removes any session that is left.
    await Promise.allSettled(
      this.#callIds.map((callId) => askRelay(this.#options.port, { command: 'delete', 'call-id': callId })),
    );
  }

  async #openSocket(): Promise<Socket> {
    // A failed send shows as a missing packet.
    const socket = createSocket('udp4').on('error', () => undefined);
    this.#sockets.push(socket);
    await once(socket.bind(0, LOOPBACK), 'listening');
    return socket;
  }
}

/** Returns the CPU time of rtpengine and this process together. */
async function readCpuMs(relayPid: number): Promise<number> {
  const fields = (await readFile(`/proc/${String(relayPid)}/stat`, 'utf8')).split(') ')[1]?.split(' ') ?? [];
  const { user, system } = process.cpuUsage();
  return (Number(fields[11]) + Number(fields[12])) * TICK_MS + (user + system) / 1000;
}

/**
 * Takes about four seconds. Other calls on the node lower the result.
 * @throws HOST_CAPACITY_FAILED
 */
export async function measureCapacity(options: CapacityOptions): Promise<MeasuredCapacity> {
  const { pid, clock } = options;
  const calls = new LoadCalls(options);
  try {
    // In parallel, because a command over HTTP takes a third of a second. All must have ended before the clean-up.
    const added = Array.from({ length: CALLS }, () => calls.add());
    await Promise.allSettled(added);
    await Promise.all(added);
    await calls.talk(WARM_UP_FRAMES);
    const [returnedBefore, cpuBeforeMs] = [calls.returned, await readCpuMs(pid)];
    await calls.talk(MEASURED_FRAMES);
    const cpuMs = (await readCpuMs(pid)) - cpuBeforeMs;
    const frames = calls.returned - returnedBefore;
    if (frames < RETURNED_SHARE_MIN * CALLS * MEASURED_FRAMES)
      throw new Error(`only ${String(frames)} of ${String(CALLS * MEASURED_FRAMES)} packets returned`);
    const coresPerCall = cpuMs / (frames * FRAME_MS);
    const byCpu = (CPU_SHARE * availableParallelism()) / coresPerCall;
    const byMemory = (totalmem() - BASE_BYTES) / CALL_BYTES;
    return {
      callsMax: Math.max(1, Math.floor(Math.min(byCpu, byMemory))),
      limit: byCpu <= byMemory ? 'cpu' : 'memory',
      measuredWallMs: Math.floor(clock.wallMs()),
    };
  } catch (error) {
    throw opsErrors.HOST_CAPACITY_FAILED({ problem: error instanceof Error ? error.message : '' }, error);
  } finally {
    void calls.close();
  }
}
