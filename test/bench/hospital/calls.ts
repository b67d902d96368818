/** The callers and the agents' phones. They are SIPp, which sends and echoes G.711 for little CPU time. */
import { getSpace } from '#ops/tooling/lab/box-plan.js';
import type { Box } from '#ops/tooling/lab/box.js';
import { largeSeats, PASSWORD } from '#test/support/box/large-hospital.js';
import { SERVICE_ADDRESSES, serviceAddressOf } from '#test/support/box/test-box.js';
import {
  agentScenario,
  PROBE_LOG_LINE,
  registerScenario,
  scheduledCallerScenario,
} from '#test/support/sip/sipp-scenarios.js';
import { Sipp } from '#test/support/sip/sipp.js';
import { injectionFile } from '../asterisk/sipp-load.js';
import { AGENTS, FAILED_MS, type PlannedCall } from './plan.js';

/** The index of the first caller among the demo patients. */
export const FIRST_CALLER = 10;
const RECEPTION = '01065129000';
const PHONES = { address: '10.77.0.100', port: 5060 } as const;
const TARGET = { address: SERVICE_ADDRESSES.a, port: 5060, protocol: 'udp' } as const;
const RING_MS = 1500;
/** Each phone registers once a minute. */
const REGISTERS_PER_SECOND = AGENTS / 60;

function register(box: Box, calls: number, callsPerSecond: number): Sipp {
  const rows = largeSeats(AGENTS, box.site.layout).map(({ node, extension }) => [
    SERVICE_ADDRESSES[node],
    extension,
    `[authentication username=${extension} password=${PASSWORD}]`,
  ]);
  return new Sipp({
    // The phones' own port belongs to the SIPp that answers.
    scenario: registerScenario().replaceAll(/(?<=^Contact: .*)\[local_port\]/gm, String(PHONES.port)),
    namespace: getSpace(box.plan, 'phones').namespace,
    address: PHONES.address,
    port: PHONES.port + 2,
    target: TARGET,
    calls,
    callsPerSecond,
    files: { 'seats.csv': injectionFile(rows) },
    extra: ['-inf', 'seats.csv', '-mp', '7000'],
  });
}

export class Calls {
  readonly #box: Box;
  readonly #phones: Sipp;
  #registrations: Sipp | undefined;
  #callers: Sipp | undefined;

  constructor(box: Box) {
    this.#box = box;
    this.#phones = new Sipp({
      ...PHONES,
      scenario: agentScenario(RING_MS),
      namespace: getSpace(box.plan, 'phones').namespace,
      isHighPriority: true,
      extra: ['-aa', '-rtp_echo', '-buff_size', '4000000'],
    });
  }

  /** The processes that send and echo the audio. Their work is fixed, so their CPU time shows the machine's speed. */
  get mediaPids(): readonly string[] {
    return [this.#phones, this.#callers].flatMap((sipp) => (sipp === undefined ? [] : String(sipp.pid)));
  }

  async logInAgents(): Promise<void> {
    const { successful, errors } = await register(this.#box, AGENTS, 50).report();
    if (successful < AGENTS) throw new Error(`only ${String(successful)} phones have registered: ${errors}`);
    this.#registrations = register(this.#box, 1_000_000, REGISTERS_PER_SECOND);
    for (const { node, extension, agent } of largeSeats(AGENTS, this.#box.site.layout)) {
      const login = { seat: `seat-${extension}`, command: 'login', numbers: [agent], isAuthenticated: true };
      const { outcome } = await this.#box.requestCallControl(node, 'commandSeat', login);
      if (outcome !== 'loginOk') throw new Error(`agent ${agent} cannot log in: ${outcome}`);
    }
  }

  /** Resolves after the last call. A call has failed unless an agent has answered it and the caller has ended it. */
  async place(plan: readonly PlannedCall[]): Promise<{ readonly failed: number; readonly errors: string }> {
    const rows = plan.map(({ startMs, durationMs }, index) => [
      serviceAddressOf(this.#box, index % 2 === 0 ? 'a' : 'b'),
      `139${String(FIRST_CALLER + index).padStart(8, '0')}`,
      String(startMs),
      String(durationMs),
    ]);
    this.#callers = new Sipp({
      scenario: scheduledCallerScenario(),
      namespace: getSpace(this.#box.plan, 'trunk').namespace,
      isHighPriority: true,
      address: '10.77.0.20',
      port: 5080,
      target: TARGET,
      service: RECEPTION,
      calls: plan.length,
      callsPerSecond: 1000,
      callsAtOnceMax: plan.length,
      files: {
        'calls.csv': injectionFile(rows),
        'audio.alaw': Buffer.alloc(8000, '34212134b4a1a1b4', 'hex'),
      },
      extra: ['-aa', '-default_behaviors', 'all', '-inf', 'calls.csv'],
      deadlineMs: Math.max(...plan.map(({ startMs, durationMs }) => startMs + durationMs)) + FAILED_MS,
    });
    const callers = await this.#callers.report();
    const phones = await this.#phones.stop();
    const probes = phones.logLines.filter((line) => line === PROBE_LOG_LINE).length;
    return {
      failed: plan.length - Math.min(callers.successful, phones.successful - probes),
      errors: `${callers.errors}\n${phones.errors}`,
    };
  }

  async stop(): Promise<void> {
    // A SIPp that has given its report rejects.
    await Promise.allSettled([this.#callers?.stop(), this.#phones.stop(), this.#registrations?.stop()]);
  }
}
