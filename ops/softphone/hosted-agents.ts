/** Hosts the user agents of one process and executes commands on them. */
import type { Clock } from '#cluster/base/clock.js';
import type { Rng } from '#cluster/base/rng.js';
import { MediaTicker } from './media-ticker.js';
import type { CallReport, UaCall } from './ua-call.js';
import type { OpenUaCommand, CallCommand, Totals, UaEvent, UaCommand } from './ua-commands.js';
import { subscribe } from './ua-subscription.js';
import { UserAgent } from './user-agent.js';

export interface HostedAgentsOptions {
  readonly clock: Clock;
  readonly rng: Rng;
  readonly onEvent: (event: UaEvent) => void;
}

type Handlers = {
  readonly [Do in UaCommand['do']]: (command: UaCommand & { readonly do: Do }) => unknown;
};

const DEFAULT_HZ = 440;
const EXPIRES_SECONDS = 120;
/** A DTMF digit lasts 160 ms including its end packets. */
const DTMF_INTERVAL_MS = 300;

export class HostedAgents {
  readonly #options: HostedAgentsOptions;
  readonly #ticker: MediaTicker;
  readonly #agents = new Map<string, UserAgent>();
  readonly #handlers: Handlers = {
    open: (command) => this.#open(command),
    close: ({ agent: name }) => {
      this.#getAgent(name).close();
      this.#agents.delete(name);
    },
    closeAll: () => {
      this.close();
    },
    register: ({ agent, expires }) => this.#getAgent(agent).register(expires ?? EXPIRES_SECONDS),
    subscribe: ({ agent, to, event, expires }) => subscribe(this.#getAgent(agent), to, event, expires),
    notices: ({ agent }) => this.#getAgent(agent).notices,
    registrations: ({ agent }) => this.#getAgent(agent).registrar?.registrations ?? [],
    policy: ({ agent, policy }) => {
      this.#getAgent(agent).policy = policy;
    },
    call: async (command) => (await this.#getAgent(command.agent).call(outgoing(command))).id,
    calls: ({ agent }) => this.#getAgent(agent).reports(),
    allCalls: () => this.#reports(),
    totals: () => sumUp(this.#reports()),
    now: () => this.#options.clock.monotonicMs(),
    stall: () => this.#ticker.takeStallMs(),
    forgetEnded: () => [...this.#agents.values()].flatMap((agent) => agent.forgetEnded()),
    answer: ({ call }) => {
      this.#getCall(call).answer();
    },
    reject: ({ call, status }) => {
      this.#getCall(call).reject(status);
    },
    hangUp: ({ call }) => {
      this.#getCall(call).hangUp();
    },
    hold: ({ call, isHolding, direction }) => this.#getCall(call).hold(isHolding, direction),
    reinvite: ({ call }) => this.#getCall(call).reinvite(),
    refer: ({ call, to, replaced }) =>
      this.#getCall(call).refer(to, replaced === undefined ? undefined : this.#getCall(replaced)),
    ask: ({ call, method, headers, body }) => this.#getCall(call).request(method, headers, body),
    press: ({ call, keys }) => this.#press(this.#getCall(call), keys),
    say: ({ call, audio }) => {
      this.#getCall(call).rtp.say(Buffer.from(audio, 'base64'));
    },
    stream: ({ call, audio }) => {
      this.#getCall(call).rtp.stream(Buffer.from(audio, 'base64'));
    },
    listen: ({ call }) => {
      this.#getCall(call).listen();
    },
    reset: ({ call }) => {
      this.#getCall(call).rtp.reset();
    },
    skip: ({ call, numbers }) => {
      this.#getCall(call).rtp.skip(numbers);
    },
    report: ({ call }) => this.#getCall(call).report(),
    invite: ({ call }) => inviteOf(this.#getCall(call)),
  };

  constructor(options: HostedAgentsOptions) {
    this.#options = options;
    this.#ticker = new MediaTicker(options.clock);
  }

  close(): void {
    for (const agent of this.#agents.values()) agent.close();
    this.#agents.clear();
  }

  /**
   * Executes a command and returns the result documented in ua-commands.ts.
   * @throws Error if the command cannot be executed.
   */
  async execute(command: UaCommand): Promise<unknown> {
    if (!Object.hasOwn(this.#handlers, command.do)) throw new Error(`unknown command "${command.do}"`);
    const handle = this.#handlers[command.do] as (command: UaCommand) => unknown;
    return await handle(command);
  }

  async #open(command: OpenUaCommand): Promise<unknown> {
    const { agent: name } = command;
    if (this.#agents.has(name)) throw new Error(`there is an agent "${name}" already`);
    const agent = new UserAgent({ ...agentOptions(command), ...this.#options, ticker: this.#ticker });
    this.#agents.set(name, agent);
    try {
      await agent.open();
    } catch (error) {
      this.#agents.delete(name);
      throw error;
    }
    return agent.local;
  }

  async #press(call: UaCall, keys: string): Promise<void> {
    for (const key of keys) {
      call.rtp.press(key);
      await this.#options.clock.sleep(DTMF_INTERVAL_MS);
    }
  }

  #reports(): readonly CallReport[] {
    return [...this.#agents.values()].flatMap((agent) => agent.reports());
  }

  #getAgent(name: string): UserAgent {
    const agent = this.#agents.get(name);
    if (agent === undefined) throw new Error(`there is no agent "${name}"`);
    return agent;
  }

  #getCall(id: string): UaCall {
    for (const agent of this.#agents.values()) {
      const call = agent.calls.get(id);
      if (call !== undefined) return call;
    }
    throw new Error(`there is no call "${id}"`);
  }
}

function agentOptions({ agent: name, user = name, password, ...command }: OpenUaCommand) {
  const defaults = {
    port: 0,
    protocol: 'udp' as const,
    certificate: undefined,
    codecs: ['PCMA', 'PCMU'] as const,
    hz: DEFAULT_HZ,
    rtpEvery: 1,
    firstSequence: undefined,
    loseEvery: 0,
    rtcpIntervalMs: 0,
    subscriber: undefined,
    isSecure: false,
    isStrictSrtp: false,
    instance: undefined,
    regId: 1,
    backup: undefined,
    fallbacks: undefined,
    policy: { kind: 'ring' } as const,
    remoteAnswer: 'talk' as const,
  };
  const credentials = password === undefined ? undefined : { username: user, password };
  return { ...defaults, ...command, name, user, credentials };
}

function inviteOf({ id, invite }: UaCall): object {
  if (invite === undefined) throw new Error(`the call "${id}" is not an incoming call`);
  return { ...invite, headers: Object.fromEntries(invite.headers) };
}

function outgoing({ to, from, dialled, headers, rtpEvery, isDelayedOffer, hangUpAfterMs }: CallCommand) {
  return {
    to,
    ...(from === undefined ? {} : { from }),
    ...(dialled === undefined ? {} : { dialled }),
    ...(headers === undefined ? {} : { headers }),
    ...(rtpEvery === undefined ? {} : { rtpEvery }),
    ...(isDelayedOffer === undefined ? {} : { isDelayedOffer }),
    ...(hangUpAfterMs === undefined ? {} : { hangUpAfterMs }),
  };
}

/** Aggregates call reports into totals. Pure. */
export function sumUp(reports: readonly CallReport[]): Totals {
  const sum = (of: (report: CallReport) => number): number =>
    reports.reduce((total, one) => total + of(one), 0);
  return {
    calls: reports.length,
    sent: sum(({ audio }) => audio.sent),
    received: sum(({ audio }) => audio.received),
    lost: sum(({ audio }) => audio.lost),
    refused: sum(({ audio }) => audio.refused),
    longestGapMs: reports.reduce((longest, { audio }) => Math.max(longest, audio.longestGapMs), 0),
  };
}
