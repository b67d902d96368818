/**
 * Sends each member of a conference the sum of the members that it hears. All members share one UDP port and are told
 * apart by their source. The mixer keeps nothing that call control does not repeat with every `sync`.
 */
import { createSocket, type Socket } from 'node:dgram';
import { once } from 'node:events';
import type { Clock, Timer } from '#cluster/base/clock.js';
import type { RpcMethods } from '#cluster/base/local-rpc.js';
import type { Log } from '#cluster/base/log.js';
import type { Rng } from '#cluster/base/rng.js';
import { findRtpAudio } from '#cluster/base/rtp-packet.js';
import { implement } from '#cluster/base/contract.js';
import { createSerialQueue } from '#cluster/base/serial-queue.js';
import { MIXER_ADDRESS, MIXER_CONTRACT, type MixerConference } from '#cluster/contracts/mixer.js';
import { mixerErrors } from './errors.js';
import { JitterBuffer } from './jitter-buffer.js';
import { MixEncoder } from './mix-encoder.js';

export interface MixerOptions {
  /** The UDP port; 0 picks a free one. */
  readonly port: number;
  readonly clock: Clock;
  readonly rng: Rng;
  readonly log: Log;
}

interface Input {
  /** The conference and the member. */
  readonly key: string;
  readonly buffer: JitterBuffer;
  packetAtMs: number;
}

interface Output {
  readonly socket: Socket;
  readonly address: string;
  readonly port: number;
  readonly inputs: readonly Input[];
  readonly encoder: MixEncoder;
}

const FRAME_MS = 20;
/** After a longer stall, the missed frames are skipped. */
const CATCH_UP_FRAMES_MAX = 5;
/** Nothing is sent if all inputs have been quiet for this long, so that a conference whose call has ended falls silent. */
const QUIET_MS = 2000;
/** Without call control and without audio for this long, the conferences are over. */
const ABANDONED_MS = 60_000;

export class Mixer {
  readonly #options: MixerOptions;
  readonly #socket: Socket;
  /** Keyed by source, as `address:port`. */
  #inputs = new Map<string, Input>();
  /** Keyed by conference, member and destination. */
  #outputs = new Map<string, Output>();
  /** Keyed by conference ID. */
  readonly #recordingSockets = new Map<string, Socket>();
  readonly #inTurn = createSerialQueue();
  #activeAtMs = 0;
  #frameNumber = 0;
  #timer: Timer | undefined;

  readonly methods: RpcMethods = implement(
    MIXER_CONTRACT,
    {
      sync: ({ conferences }) => {
        // One at a time, so that an older request cannot undo a newer one.
        return this.#inTurn(() => this.#sync(conferences));
      },
    },
    (invalid) => mixerErrors.MIXER_BAD_COMMAND({ ...invalid }),
  );

  private constructor(options: MixerOptions, socket: Socket) {
    this.#options = options;
    this.#socket = socket;
    socket.on('message', (datagram, { address, port }) => {
      const input = this.#inputs.get(`${address}:${String(port)}`);
      const audio = input && findRtpAudio(datagram);
      if (input === undefined || audio === undefined) return;
      input.packetAtMs = this.#activeAtMs = options.clock.monotonicMs();
      input.buffer.add(audio);
    });
  }

  /** @throws The system error if the port is in use. */
  static async open(options: MixerOptions): Promise<Mixer> {
    return new Mixer(options, await openSocket(options.port, options.log));
  }

  get port(): number {
    return this.#socket.address().port;
  }

  close(): void {
    this.#apply([]);
    this.#socket.close();
  }

  async #sync(
    conferences: readonly MixerConference[],
  ): Promise<{ readonly recordingPorts: Record<string, number> }> {
    for (const { id, recording } of conferences)
      if (recording !== undefined && !this.#recordingSockets.has(id))
        this.#recordingSockets.set(id, await openSocket(0, this.#options.log));
    this.#apply(conferences);
    const ports = [...this.#recordingSockets].map(([id, socket]) => [id, socket.address().port] as const);
    return { recordingPorts: Object.fromEntries(ports) };
  }

  #apply(conferences: readonly MixerConference[]): void {
    const { clock, rng } = this.#options;
    const [knownInputs, knownOutputs] = [this.#inputs, this.#outputs];
    this.#inputs = new Map();
    this.#outputs = new Map();
    for (const { id, members, recording } of conferences) {
      const inputs = new Map<string, Input>();
      for (const member of members) {
        const [key, source] = [`${id} ${member.id}`, `${member.address}:${String(member.port)}`];
        const known = knownInputs.get(source);
        const input = known?.key === key ? known : { key, buffer: new JitterBuffer(), packetAtMs: -Infinity };
        inputs.set(member.id, input);
        this.#inputs.set(source, input);
      }
      for (const to of recording === undefined ? members : [...members, recording]) {
        const { address, port, hears } = to;
        const key = `${id} ${address}:${String(port)}`;
        this.#outputs.set(key, {
          socket: (to === recording ? this.#recordingSockets.get(id) : undefined) ?? this.#socket,
          address,
          port,
          inputs: hears.flatMap((memberId) => inputs.get(memberId) ?? []),
          encoder: knownOutputs.get(key)?.encoder ?? new MixEncoder(rng),
        });
      }
    }
    this.#closeUnusedSockets();
    this.#activeAtMs = clock.monotonicMs();
    if (this.#inputs.size === 0) {
      this.#timer?.cancel();
      this.#timer = undefined;
    } else if (this.#timer === undefined) this.#tick();
  }

  #closeUnusedSockets(): void {
    const used = new Set([...this.#outputs.values()].map(({ socket }) => socket));
    for (const [id, socket] of this.#recordingSockets) {
      if (used.has(socket)) continue;
      this.#recordingSockets.delete(id);
      socket.close();
    }
  }

  #tick(): void {
    const { clock } = this.#options;
    const nowMs = clock.monotonicMs();
    if (nowMs - this.#activeAtMs > ABANDONED_MS) {
      this.#apply([]);
      return;
    }
    const due = Math.floor(nowMs / FRAME_MS);
    if (due - this.#frameNumber > CATCH_UP_FRAMES_MAX) this.#frameNumber = due - 1;
    while (this.#frameNumber < due) this.#mixFrame(nowMs);
    this.#timer = clock.schedule(Math.ceil((due + 1) * FRAME_MS - nowMs), () => {
      this.#tick();
    });
  }

  #mixFrame(nowMs: number): void {
    this.#frameNumber += 1;
    for (const { buffer } of this.#inputs.values()) buffer.advance();
    for (const { socket, address, port, inputs, encoder } of this.#outputs.values()) {
      const frames = inputs.filter((one) => nowMs - one.packetAtMs < QUIET_MS).map((one) => one.buffer.frame);
      if (frames.length > 0) socket.send(encoder.encode(frames, this.#frameNumber), port, address);
    }
  }
}

async function openSocket(port: number, log: Log): Promise<Socket> {
  // The default lookup defers every packet to a later tick, although all addresses are numeric.
  const socket = createSocket({
    type: 'udp4',
    lookup: (address, _options, done) => {
      done(null, address, 4);
    },
  });
  const listening = once(socket, 'listening');
  socket.bind(port, MIXER_ADDRESS);
  await listening;
  return socket.on('error', (error) => {
    log.debug({ err: error }, 'failed to send a packet');
  });
}
