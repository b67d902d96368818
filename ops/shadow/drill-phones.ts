/** The simulated carrier and phones of the isolated instance, and the calls between them. */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import { systemRng } from '#cluster/base/rng.js';
import type { CallControlContract } from '#cluster/contracts/call-control.js';
import type { ControlCall } from '#cluster/contracts/call-control-status.js';
import type { Client } from '#cluster/base/contract.js';
import { HostedAgents } from '../softphone/hosted-agents.js';
import type { CallReport } from '../softphone/ua-call.js';
import { shadowErrors } from './errors.js';
import type { DrillCalls } from './plan-calls.js';
import { ADDRESSES } from './plan-instance.js';

export const TONES_HZ = { caller: 600, agent: 1400 };

/**
 * Waits until `findProblem` returns undefined.
 * @throws The result of `fail` for the last problem, after `forMs`.
 */
export type WaitFor = (
  forMs: number,
  findProblem: () => Promise<string | undefined>,
  fail: (problem: string) => Error,
) => Promise<void>;

export interface DrillPhonesOptions {
  readonly configs: DrillCalls;
  readonly sipPort: number;
  readonly calls: Client<CallControlContract>;
  readonly waitFor: WaitFor;
  readonly clock: Clock;
  readonly log: Log;
}

const CARRIER = 'carrier';
/** The hospital's own greeting and recording notice are played first. */
const ANSWER_TIMEOUT_MS = 90_000;
const TIMEOUT_MS = 20_000;
/** Five samples are a second. The recorded call is longer, because a busy node's new recorder can miss its first seconds. */
const TONE_SAMPLES_MIN = { ordinary: 5, emergency: 30 };

type CallKind = keyof typeof TONE_SAMPLES_MIN;

function hears({ audio }: CallReport, hz: number, kind: CallKind): boolean {
  return audio.heard.filter((tone) => tone.hz === hz).length >= TONE_SAMPLES_MIN[kind];
}

export class DrillPhones {
  readonly #options: DrillPhonesOptions;
  readonly #agents: HostedAgents;

  constructor(options: DrillPhonesOptions) {
    const { clock, log } = options;
    this.#options = options;
    this.#agents = new HostedAgents({
      clock,
      rng: systemRng(),
      onEvent: (event) => {
        if (event.event === 'fault') log.warn(event, 'a simulated phone failed');
      },
    });
  }

  /** Opens the carrier, and registers the phones. */
  async open(): Promise<void> {
    const { configs, sipPort } = this.#options;
    const { telephony, password } = configs;
    const server = { address: ADDRESSES.service, port: sipPort };
    await this.#agents.execute({
      do: 'open',
      agent: CARRIER,
      address: ADDRESSES.carrier,
      port: telephony.trunks[0]?.port ?? 0,
      server,
      hz: TONES_HZ.caller,
      // The promotion's test call goes out over a trunk and must come back.
      policy: { kind: 'return' },
    });
    for (const { user: agent } of telephony.seats) {
      await this.#agents.execute({
        do: 'open',
        agent,
        address: ADDRESSES.phones,
        server,
        password,
        hz: TONES_HZ.agent,
        policy: { kind: 'answer', afterMs: 0 },
      });
      const status = await this.#agents.execute({ do: 'register', agent });
      const problem = `a phone's REGISTER got the response ${String(status)}`;
      if (status !== 200) throw shadowErrors.SHADOW_SERVICE_FAILED({ service: 'sip-engine', problem });
    }
  }

  close(): void {
    this.#agents.close();
  }

  /**
   * Calls the hospital from the carrier, and hangs up once the caller and an agent have heard each other. An emergency
   * call continues until it has been recorded for six seconds.
   * @returns The call as call control saw it, and when the agent answered, on the monotonic clock.
   * @throws SHADOW_CALL_FAILED
   */
  async call(kind: CallKind): Promise<ControlCall & { readonly answeredMs: number }> {
    const { configs, calls, waitFor } = this.#options;
    const { [kind]: number, caller: from } = configs.numbers;
    const fail = (problem: string): Error => shadowErrors.SHADOW_CALL_FAILED({ number, problem });
    const findLogins = async (): Promise<string | undefined> =>
      (await calls('seats')).some(({ agentId }) => agentId === undefined)
        ? "the agents' logins were not restored"
        : undefined;
    await waitFor(TIMEOUT_MS, findLogins, fail);
    await this.#agents.execute({ do: 'forgetEnded' });
    const id = String(await this.#agents.execute({ do: 'call', agent: CARRIER, to: number, from }));
    const findAnswer = async (): Promise<string | undefined> => {
      const { caller, agent } = await this.#parties(id);
      if (caller?.progress === 'over') throw fail(`it ended with the SIP status ${String(caller.status)}`);
      return agent === undefined ? 'no agent received it' : undefined;
    };
    await waitFor(ANSWER_TIMEOUT_MS, findAnswer, fail);
    const findCall = async (): Promise<ControlCall | undefined> =>
      (await calls('calls')).find(({ dialled }) => dialled === number);
    const findRecording = async (): Promise<string | undefined> => {
      const { recording = 'off' } = (await findCall()) ?? {};
      return recording === 'recording' ? undefined : `it is not being recorded (${recording})`;
    };
    if (kind === 'emergency') await waitFor(TIMEOUT_MS, findRecording, fail);
    await waitFor(TIMEOUT_MS, await this.#listen(id, kind), fail);
    const [call, { agent }] = [await findCall(), await this.#parties(id)];
    await this.#agents.execute({ do: 'hangUp', call: id });
    if (call?.departmentId === undefined) throw fail('it did not pass through a queue');
    if ((call.isEmergency === true) !== (kind === 'emergency')) throw fail(`it was not routed as ${kind}`);
    const findEnd = async (): Promise<string | undefined> =>
      (await this.#parties(id)).agent === undefined ? undefined : 'the agent was not disconnected';
    await waitFor(TIMEOUT_MS, findEnd, fail);
    return { ...call, answeredMs: agent?.times.up ?? 0 };
  }

  /** Forgets what has been heard so far, and returns the check for audio in both directions. */
  async #listen(id: string, kind: CallKind): Promise<() => Promise<string | undefined>> {
    for (const party of Object.values(await this.#parties(id)))
      if (party !== undefined) await this.#agents.execute({ do: 'reset', call: party.id });
    return async () => {
      const { caller, agent } = await this.#parties(id);
      if (agent === undefined || !hears(agent, TONES_HZ.caller, kind))
        return 'the agent did not hear the caller';
      return caller !== undefined && hears(caller, TONES_HZ.agent, kind)
        ? undefined
        : 'the caller did not hear the agent';
    };
  }

  async #parties(id: string): Promise<Readonly<Record<'caller' | 'agent', CallReport | undefined>>> {
    const all = (await this.#agents.execute({ do: 'allCalls' })) as readonly CallReport[];
    return {
      caller: all.find((call) => call.id === id),
      agent: all.find(({ agent, progress }) => agent !== CARRIER && progress === 'up'),
    };
  }
}
