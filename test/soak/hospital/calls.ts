/** The demo's callers and agents. The carrier's report of each call is compared with the CDRs. */
import { seededRng, systemRng } from '#cluster/base/rng.js';
import { HospitalTraffic } from '#ops/tooling/lab/traffic/hospital-traffic.js';
import type { CallReport } from '#ops/softphone/ua-call.js';
import { clock, DR_ADDRESSES, SERVICE_ADDRESSES, SITE_NODES } from '#test/support/box/test-box.js';
import { notYet, waitFor } from '#test/support/wait.js';
import { countBy } from './count.js';
import { SLOW, type Day, type Traffic } from './day.js';

interface Cdr {
  readonly callId: string;
  readonly direction: string;
  /** The patient's number, in national format. */
  readonly number: string;
  readonly endReason: string | null;
  readonly isAnswered: boolean;
  readonly isRecorded: boolean;
}

/** The softphones sample the audio that they receive at this interval. */
export const SAMPLE_MS = 200;
const SETTINGS = { callsPerMinute: 10, talkMsMean: 14_000, ivrShare: 0.3, nodes: SITE_NODES };
const [EMERGENCY, IVR] = ['01065129120', '01065129100'];
const QUEUES = ['01065129000', '01065129114'];
const AGENT_HZ_MIN = 1100;
/** A longer silence counts as a lost call. */
const SILENCE_MS_MAX = 5000;
const NORMAL_ENDS = ['completed', 'abandoned', 'selfService', 'callback', 'transferred'];

const national = (number: unknown): string => String(number).slice(-11);
const numberOf = ({ isIncoming, caller, dialled }: CallReport): string =>
  national(isIncoming ? dialled : caller);

/** Returns the samples that have an agent's tone. Prompts reach its frequency, but do not hold it. */
export function filterAgentTones<T extends { readonly hz: number }>(samples: readonly T[]): readonly T[] {
  return samples.filter(
    ({ hz }, index) => hz >= AGENT_HZ_MIN && samples[index - 1]?.hz === hz && samples[index + 1]?.hz === hz,
  );
}

const isConnected = ({ audio }: CallReport): boolean => filterAgentTones(audio.heard).length > 0;

/** Returns the longest time without a tone or music, from the agent's first audio to the end of the call. */
function measureSilenceMs({ audio, times }: CallReport): number {
  const fromMs = filterAgentTones(audio.heard)[0]?.atMs ?? 0;
  const heard = audio.heard.filter(({ atMs, hz }) => atMs >= fromMs && hz !== 0).map(({ atMs }) => atMs);
  return Math.max(...heard.map((atMs, index) => (heard[index + 1] ?? times.over ?? atMs) - atMs));
}

function describe(call: CallReport): string {
  const { caller, dialled, status, endedBy = '' } = call;
  return `${caller} to ${dialled}: status ${String(status)}, ended by ${endedBy}`;
}

export class Calls implements Traffic {
  readonly name = 'calls';
  /** The carrier's reports. An incoming call is one that the site has placed. */
  readonly #ended: CallReport[] = [];
  readonly #day: Day;
  readonly #traffic: HospitalTraffic;

  constructor(day: Day) {
    this.#day = day;
    this.#traffic = new HospitalTraffic({
      box: day.box,
      settings: SETTINGS,
      addresses: SERVICE_ADDRESSES,
      drAddresses: DR_ADDRESSES,
      hasGuests: false,
      clock,
      // A quick run is too short for every random sequence to have enough calls of each kind.
      rng: day.context.quick ? seededRng('hospital') : systemRng(),
      report: (message) => {
        day.log(`  ${message}`);
      },
      onCallEnded: (call) => this.#ended.push(call),
    });
  }

  /** The inbound calls in which the caller has heard an agent. */
  get connected(): readonly CallReport[] {
    return this.#ended.filter((call) => !call.isIncoming && isConnected(call));
  }

  /** The number of each call that the site has placed. */
  get dialled(): readonly string[] {
    return this.#ended.filter(({ isIncoming }) => isIncoming).map(numberOf);
  }

  async start(): Promise<void> {
    this.#day.log(await this.#traffic.start());
  }

  count(): number {
    return this.#traffic.report().waitsMs.length;
  }

  /** Keeps two calls connected on node a throughout an event. The random calls alone may leave it without any. */
  async talkThrough(event: () => Promise<void>): Promise<void> {
    const calls = await Promise.all(QUEUES.map((number) => this.#traffic.placeLongCall('a', number)));
    try {
      await waitFor('agents have answered', () => calls.every((call) => call.isTalking()), SLOW);
      await event();
    } finally {
      for (const call of calls) await call.hangUp();
    }
  }

  async finish(): Promise<void> {
    this.#traffic.stopDialling();
    const isQuiet = async () => {
      const { talking, waiting } = this.#traffic.report();
      const left = await Promise.all(
        SITE_NODES.map((node) => this.#day.box.requestCallControl(node, 'calls')),
      );
      return talking + waiting + left.flat().length === 0 || notYet({ talking, waiting, left });
    };
    await waitFor('every call has ended', isQuiet, { ...SLOW, deadlineMs: 180_000 });
    // The reports of the last calls arrive with the next poll.
    await clock.sleep(2000);
  }

  close(): Promise<void> {
    return this.#traffic.stop();
  }

  async readCdrs(): Promise<readonly Cdr[]> {
    const rows = await this.#day.query(
      'SELECT call_id, direction, caller, dialled, end_reason, agent, recording FROM calls',
    );
    return rows.map(([callId, direction, caller, dialled, endReason, agent, recording]) => ({
      callId: String(callId),
      direction: String(direction),
      number: national(direction === 'inbound' ? caller : dialled),
      endReason: endReason as string | null,
      isAnswered: agent !== null,
      isRecorded: recording === 1,
    }));
  }

  async check(): Promise<void> {
    const day = this.#day;
    await day.keep('calls', {
      ended: this.#ended,
      cdrs: await day.query('SELECT caller, * FROM calls'),
    });
    const { connected } = this;
    const inbound = this.#ended.filter(({ isIncoming }) => !isIncoming);
    const to = (number: string, calls: readonly CallReport[]) =>
      calls.filter(({ dialled }) => dialled === number);
    day.expectRate('calls', inbound.length, 6);
    day.expectRate('connectedCalls', connected.length, 4);
    day.expectRate('emergencyCalls', to(EMERGENCY, connected).length, 0.8);
    day.expectRate('ivrCalls', to(IVR, inbound).filter(({ status }) => status === 200).length, 1);
    for (const call of connected) day.context.add('silenceMs', measureSilenceMs(call));

    // Only callers hang up on an agent's call.
    const lost = connected.filter(
      (call) => call.endedBy === 'them' || measureSilenceMs(call) > SILENCE_MS_MAX,
    );
    day.expectNone('connected calls that were lost', lost.map(describe));
    const unserved = inbound.filter((call) =>
      call.dialled === IVR ? call.status !== 200 : !isConnected(call),
    );
    day.expectNone('calls that reached neither an agent nor the IVR', unserved.map(describe));
    await this.#checkCdrs();
  }

  async #checkCdrs(): Promise<void> {
    const day = this.#day;
    const all = await this.readCdrs();
    day.log(
      `  CDRs: ${JSON.stringify([...countBy(all, (one) => `${one.direction} ${String(one.endReason)}`)])}`,
    );
    // The others are feature codes and self-tests, which do not pass the carrier.
    const cdrs = all.filter(({ direction, number }) => direction === 'inbound' || /^1\d{10}$/.test(number));
    const keyOf = (isInbound: boolean, number: string): string => `${isInbound ? 'from' : 'to'} ${number}`;
    const made = countBy(this.#ended, (call) => keyOf(!call.isIncoming, numberOf(call)));
    const stored = countBy(cdrs, ({ direction, number }) => keyOf(direction === 'inbound', number));
    day.expectNone(
      'calls without exactly one CDR',
      [...new Set([...made.keys(), ...stored.keys()])]
        .map((key) => ({ key, calls: made.get(key) ?? 0, cdrs: stored.get(key) ?? 0 }))
        .filter((one) => one.calls !== one.cdrs),
    );
    day.expectNone(
      'open CDRs',
      all.filter(({ endReason }) => endReason === null),
    );
    const inbound = cdrs.filter(({ direction }) => direction === 'inbound');
    const connected = new Set(this.connected.map(numberOf));
    day.expectNone(
      'CDRs with an abnormal end, or without the agent',
      inbound.filter(
        (one) => !NORMAL_ENDS.includes(one.endReason ?? '') || (connected.has(one.number) && !one.isAnswered),
      ),
    );
  }
}
