/** Places calls with SIPp from the trunk into a queue, and answers them with SIPp. Both parties send G.711. */
import { readFileSync } from 'node:fs';
import { clock } from '#test/support/box/test-box.js';
import { agentScenario, talkingCallerScenario } from '#test/support/sip/sipp-scenarios.js';
import { Sipp } from '#test/support/sip/sipp.js';
import { AGENTS } from './contender.js';

const RING_MS = 200;
const LISTEN_MS = 300;
const PACKET_MS = 20;
/** One second of a 1 kHz tone in A-law. */
const AUDIO = Buffer.alloc(8000, Buffer.from([0x34, 0x21, 0x21, 0x34, 0xb4, 0xa1, 0xa1, 0xb4]));

/** The network namespaces of the two parties. */
export interface Parties {
  readonly trunk: string;
  readonly phones: string;
}

export interface Load {
  readonly dialled: string;
  readonly calls: number;
  readonly callsPerSecond: number;
  /** Time from the answer until the caller hangs up. */
  readonly talkMs: number;
}

export interface LoadReport {
  readonly failed: number;
  /** For each call that rang, the time from the trunk's INVITE to the INVITE at the agent. */
  readonly ringMs: readonly number[];
  /** The average length of a conversation, from the packets that reached the agents. It excludes notices and queueing. */
  readonly heardMs: number;
  readonly errors: string;
}

export function injectionFile(rows: readonly (readonly string[])[]): string {
  return `SEQUENTIAL\n${rows.map((row) => `${row.join(';')}\n`).join('')}`;
}

/** Returns the first logged time of each caller number, in milliseconds. */
function parseTimes(logLines: readonly string[]): ReadonlyMap<string, number> {
  const entries = logLines.map((line) => {
    const [number = '', seconds, microseconds] = line.split(' ');
    return [number, Number(seconds) * 1000 + Number(microseconds) / 1000] as const;
  });
  return new Map(entries.toReversed());
}

/** Returns the number of packets that the host of a running SIPp has received. */
function readReceivedPackets({ pid }: Sipp): number {
  return Number(/eth0:\s*\d+\s+(\d+)/.exec(readFileSync(`/proc/${String(pid)}/net/dev`, 'latin1'))?.[1]);
}

export class SippLoad {
  /** Each call has a new number, so that later trials do not measure the handling of repeat callers. */
  static #placedCalls = 0;
  readonly #load: Load;
  readonly #agents: Sipp;
  readonly #callers: Sipp;
  readonly #agentPacketsBefore: number;

  private constructor(load: Load, agents: Sipp, callers: Sipp) {
    this.#load = load;
    this.#agents = agents;
    this.#callers = callers;
    this.#agentPacketsBefore = readReceivedPackets(agents);
  }

  /** @param addresses The callers use them in turn. */
  static async start(parties: Parties, addresses: readonly string[], load: Load): Promise<SippLoad> {
    const { dialled, calls, callsPerSecond, talkMs } = load;
    const agents = new Sipp({
      ...AGENTS,
      scenario: agentScenario(RING_MS),
      namespace: parties.phones,
      isHighPriority: true,
      extra: ['-aa', '-rtp_echo', '-buff_size', '4000000'],
    });
    await clock.sleep(LISTEN_MS);
    const rows = Array.from({ length: calls }, (_, index) => [
      addresses[index % addresses.length] ?? '',
      `139${String(SippLoad.#placedCalls + index).padStart(8, '0')}`,
    ]);
    SippLoad.#placedCalls += calls;
    const callers = new Sipp({
      scenario: talkingCallerScenario(talkMs),
      namespace: parties.trunk,
      isHighPriority: true,
      address: '10.77.0.20',
      port: 5080,
      target: { address: addresses[0] ?? '', port: 5060, protocol: 'udp' },
      service: dialled,
      calls,
      callsPerSecond,
      callsAtOnceMax: calls,
      files: { 'calls.csv': injectionFile(rows), 'audio.alaw': AUDIO },
      extra: ['-aa', '-default_behaviors', 'all', '-inf', 'calls.csv'],
      deadlineMs: (calls / callsPerSecond) * 1000 + talkMs + 10_000,
    });
    return new SippLoad(load, agents, callers);
  }

  /** Returns the number of packets that the callers' host and the agents' host have received. */
  readReceivedPackets(): readonly number[] {
    return [this.#callers, this.#agents].map(readReceivedPackets);
  }

  /** Waits until the last call has ended. */
  async report(): Promise<LoadReport> {
    const callers = await this.#callers.report();
    const agentPackets = readReceivedPackets(this.#agents) - this.#agentPacketsBefore;
    const agents = await this.#agents.stop();
    const rang = parseTimes(agents.logLines);
    const ringMs = [...parseTimes(callers.logLines)].flatMap(([number, sentMs]) => {
      const rangMs = rang.get(number);
      return rangMs === undefined ? [] : rangMs - sentMs;
    });
    const failed = this.#load.calls - Math.min(callers.successful, ringMs.length);
    const heardMs = (agentPackets * PACKET_MS) / this.#load.calls;
    return { failed, ringMs, heardMs, errors: `${callers.errors}\n${agents.errors}` };
  }
}
