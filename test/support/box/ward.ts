/**
 * Sets up calls in every state on both nodes, for benchmarks and soak tests that kill nodes. Phones of every kind log
 * in once, and patients are identified by their numbers.
 */
import type { Box } from '#ops/tooling/lab/box.js';
import type { CallReport } from '#ops/softphone/ua-call.js';
import type { UaFarm } from '#ops/tooling/lab/ua-farm.js';
import type { OpenUaCommand } from '#ops/softphone/ua-commands.js';
import type { CallConfigs } from '#firmware-config/render/render-node.js';
import { notYet, waitFor } from '../wait.js';
import { CARRIER_HZ, SEAT_HZ, untilHeard } from './hearing.js';
import { largeHospital, largeSeats, PASSWORD, PIN, type LargeSeat } from './large-hospital.js';
import { clock, isEverythingInSync, SERVICE_ADDRESSES, SITE_NODES, type SiteNodeId } from './test-box.js';

export interface WardSize {
  readonly talking: number;
  readonly held: number;
  readonly ringing: number;
  readonly queued: number;
}

/** A probe INVITE, sent only to measure the response time. */
export interface ProbeResult {
  readonly sipCallId: string;
  readonly protocol: string;
  readonly sentMs: number;
  /** Time to the final response. Undefined if there was none. */
  readonly tookMs: number | undefined;
}

export interface Waiting {
  readonly callId: string;
  readonly arrivedWallMs: number;
  readonly mediaNode?: string;
}

/** The patient numbers of one trial, by call state. */
export interface Scene {
  readonly talking: readonly string[];
  readonly held: readonly string[];
  readonly ringing: readonly string[];
  readonly queued: readonly string[];
  /** The connected SRTP calls that stand for long calls. At least one party of each sends every packet. */
  readonly aged: readonly string[];
  /** The connected SRTP calls whose sequence numbers have jumped in the last seconds. */
  readonly jumped: readonly string[];
}

/** The first two seats are reserved for emergency calls. */
const RESERVED = 2;
const MAIN = '01065129000';
const PHONE_ADDRESSES = 16;
const SETTLE_MS = 4000;
/** Dialling faster would cause calls to be rejected. */
const DIAL_INTERVAL_MS = 60;
/** An extension that does not exist. */
const UNKNOWN_EXTENSION = '7999';
/** A DTMF digit that does not trigger an emergency. */
const DTMF_DIGIT = '5';
/** Operations that leave the call connected. */
const NON_TERMINATING = ['reinvite', 'hold', 'resume', 'dtmf', 'blindTransfer', 'attendedTransfer'] as const;
const OPERATIONS = [...NON_TERMINATING, 'byeBySeat', 'byeByPatient'] as const;
type Operation = (typeof OPERATIONS)[number];
const PROTOCOLS = ['udp', 'tcp', 'tls'] as const;
/**
 * Two cores cannot handle a packet every 20 ms from this many parties. Every fifth party sends at that rate, the others
 * every 100 ms.
 */
const EVERY_PACKET = 5;
const SPARSE = 5;
export const SPARSE_INTERVAL_MS = SPARSE * 20;
const FIRST_SEQUENCE = 1000;
/** Sequence numbers to skip from `FIRST_SEQUENCE` to reach SRTP rollover counters 0, 1 and 2. */
const SKIPPED_NUMBERS = [0, 80_000, 140_000];

/** Returns true if the party sends a packet every 20 ms, so that gaps can be measured to the packet. */
export function sendsAll(index: number): boolean {
  return index % EVERY_PACKET === 0;
}

/**
 * Returns the phone settings of a seat. One third each use RTP, SDES-SRTP, or a codec other than the carrier's; within
 * each group one third each use UDP, TCP and TLS.
 */
function kindOf(index: number, node: SiteNodeId): Partial<OpenUaCommand> {
  const protocol = PROTOCOLS[Math.floor(index / 3) % 3] ?? 'udp';
  const port = protocol === 'tls' ? 5061 : 5060;
  return {
    protocol,
    server: { address: SERVICE_ADDRESSES[node], port },
    // Phones register at both nodes, as described in docs/administrator/reference/telephony.md.
    backup: { address: SERVICE_ADDRESSES[node === 'a' ? 'b' : 'a'], port },
    hz: SEAT_HZ,
    rtpEvery: sendsAll(index) ? 1 : SPARSE,
    firstSequence: FIRST_SEQUENCE,
    isSecure: index % 3 === 1,
    codecs: index % 3 === 2 ? ['PCMU'] : ['PCMA'],
  };
}

/** Returns the numbers of the patients whose calls arrived at `node`. `#dial` alternates between the nodes. */
export function ownedBy(node: SiteNodeId, numbers: readonly string[]): readonly string[] {
  return numbers.filter((_, index) => index % 2 === SITE_NODES.indexOf(node));
}

export class Ward {
  readonly #box: Box;
  readonly #phones: UaFarm;
  readonly #trunk: UaFarm;
  readonly #size: WardSize;
  readonly #seats: readonly LargeSeat[];
  /** The transfer target: a seat with no agent logged in. */
  readonly #colleague: LargeSeat;
  /** ID of the colleague's call after an attended transfer, keyed by patient number. */
  readonly #transferred = new Map<string, string>();
  /** Trunk call IDs, keyed by patient number. */
  readonly #dialled = new Map<string, string>();
  #patients = 0;

  constructor(box: Box, phones: UaFarm, trunk: UaFarm, size: WardSize) {
    this.#box = box;
    this.#phones = phones;
    this.#trunk = trunk;
    this.#size = size;
    const seats = [...largeSeats(seatsOf(size)).slice(RESERVED)];
    const colleague = seats.pop();
    if (colleague === undefined) throw new RangeError('the ward has no seats');
    this.#seats = seats;
    this.#colleague = colleague;
  }

  static hospital(size: WardSize): CallConfigs {
    const { telephony, routing } = largeHospital(seatsOf(size), RESERVED / 2);
    const seats = telephony.seats.map((seat, index) => ({
      ...seat,
      media: (index - RESERVED) % 3 === 1 ? ('srtp' as const) : ('rtp' as const),
    }));
    return { routing, telephony: { ...telephony, seats } };
  }

  /**
   * Registers all phones and logs in the agents that answer automatically. Agents whose phones only ring are logged in
   * later by `arrange`.
   * @param expiresSeconds Registration lifetime. Phones refresh before it ends.
   */
  async open(expiresSeconds = 3600): Promise<void> {
    for (const [index, { extension, node }] of this.#seats.entries()) {
      await this.#phones.open({
        agent: extension,
        password: PASSWORD,
        server: { address: '', port: 0 },
        address: `10.77.0.${String(100 + (index % PHONE_ADDRESSES))}`,
        ...kindOf(index, node),
      });
      const status = await this.#phones.register(extension, expiresSeconds);
      if (status !== 200) throw new Error(`${extension} cannot register: ${String(status)}`);
    }
    for (const [index, node] of SITE_NODES.entries())
      await this.#trunk.open({
        agent: `carrier-${node}`,
        address: '10.77.0.20',
        port: 5060 + index * 10,
        codecs: ['PCMA'],
        hz: CARRIER_HZ,
        firstSequence: FIRST_SEQUENCE,
        server: { address: SERVICE_ADDRESSES[node], port: 5060 },
      });
    await this.#phones.open({
      agent: this.#colleague.extension,
      password: PASSWORD,
      address: '10.77.0.115',
      hz: SEAT_HZ,
      server: { address: SERVICE_ADDRESSES.b, port: 5060 },
      policy: { kind: 'answer', afterMs: 0 },
    });
    await this.#phones.register(this.#colleague.extension, 3600);
    await this.#logIn(this.#seats.slice(0, this.#size.talking + this.#size.held), 'answer');
  }

  /** @param ageingMs How long the aged calls run steadily before the others jump. */
  async arrange(ageingMs = 0): Promise<Scene> {
    const { talking, held, ringing, queued } = this.#size;
    const isHeard = ({ audio, progress }: CallReport): boolean => progress === 'up' && audio.received > 5;
    const isUp = ({ progress }: CallReport): boolean => progress === 'up';
    const busy = await this.#dial(talking + held, isHeard);
    // The audio that a caller receives may still be the greeting, so check the seats too.
    const seats = await waitFor(
      'seats have answered all calls',
      async () => {
        const calls = await this.seats();
        const missing = busy.filter((number) => calls.get(number)?.progress !== 'up');
        return missing.length === 0 ? calls : notYet(missing);
      },
      { deadlineMs: 30_000, intervalMs: 500 },
    );
    const seatOf = (number: string): string | undefined => seats.get(number)?.agent;
    const encrypted = busy.slice(0, talking).filter((number) => this.usesSrtp(seatOf(number)));
    const aged = encrypted.filter(
      (number) => sendsAll(busy.indexOf(number)) || this.sendsAll(seatOf(number)),
    );
    const jumped = encrypted.filter(
      (number) => !aged.includes(number) && this.#skippedAt(seatOf(number)) > 0,
    );
    await this.#advanceRolloverCounters(aged);
    await clock.sleep(ageingMs);
    await this.#advanceRolloverCounters(jumped);
    const heldNumbers = busy.slice(talking);
    for (const number of heldNumbers)
      await this.#phones.command({ do: 'hold', call: seats.get(number)?.id ?? '', isHolding: true });
    await this.#logIn(this.#seats.slice(talking + held), 'ring');
    const rung = await this.#dial(ringing, isUp);
    const waiting = await this.#dial(queued, isUp);
    await clock.sleep(SETTLE_MS);
    return {
      talking: busy.slice(0, talking),
      held: heldNumbers,
      ringing: rung,
      queued: waiting,
      aged,
      jumped,
    };
  }

  /** The transport changes every three seats, so dividing by 9 combines each counter with each transport. */
  #skippedAt(extension: string | undefined): number {
    return SKIPPED_NUMBERS[Math.floor(this.#indexOf(extension) / 9) % 3] ?? 0;
  }

  /** Advances the SRTP calls so that one third each are at rollover counter 0, 1 and 2, in both directions. */
  async #advanceRolloverCounters(encrypted: readonly string[]): Promise<void> {
    const [patients, seats] = [await this.patients(), await this.seats()];
    for (const number of encrypted) {
      const [patient, seat] = [patients.get(number), seats.get(number)];
      if (patient === undefined || seat === undefined) continue;
      const numbers = this.#skippedAt(seat.agent);
      await this.#trunk.command({ do: 'skip', call: patient.id, numbers });
      await this.#phones.command({ do: 'skip', call: seat.id, numbers });
    }
  }

  /** Hangs up all calls and logs out the agents whose phones only rang. */
  async clear(): Promise<void> {
    for (const farm of [this.#trunk, this.#phones])
      for (const { id, progress } of await farm.allCalls())
        if (progress !== 'over') await farm.command({ do: 'hangUp', call: id });
    for (const node of SITE_NODES)
      await waitFor(
        `${node} has no call left`,
        async () => {
          const calls = await this.#box.requestCallControl(node, 'calls');
          return calls.length === 0 || notYet(calls);
        },
        { deadlineMs: 20_000 },
      );
    const { talking, held } = this.#size;
    for (const { extension } of this.#seats.slice(talking + held)) await this.#dialCode(extension, '*12');
    this.#transferred.clear();
    this.#dialled.clear();
    for (const farm of [this.#trunk, this.#phones]) await farm.command({ do: 'forgetEnded' });
  }

  async bringBack(node: SiteNodeId): Promise<void> {
    await this.#box.powerOn(node);
    await waitFor('everything is in sync', () => isEverythingInSync(this.#box), { deadlineMs: 30_000 });
  }

  /** Returns the trunk's call reports keyed by caller number, which both sides of a call know. */
  async patients(): Promise<ReadonlyMap<string, CallReport>> {
    return new Map((await this.#trunk.allCalls()).map((call) => [call.caller, call]));
  }

  async seats(): Promise<ReadonlyMap<string, CallReport>> {
    const calls = (await this.#phones.allCalls()).filter(
      ({ isIncoming, progress }) => isIncoming && progress !== 'over',
    );
    return new Map(calls.map((call) => [call.caller, call]));
  }

  /** Returns the calls for which a phone has begun to ring since a time of `nowMs`, earliest first. */
  async ringsSince(sinceMs: number): Promise<readonly CallReport[]> {
    const rangMs = ({ isIncoming, times }: CallReport): number => (isIncoming ? (times.ringing ?? 0) : 0);
    const calls = await this.#phones.allCalls();
    return calls.filter((call) => rangMs(call) > sinceMs).sort((one, other) => rangMs(one) - rangMs(other));
  }

  async resetAudio(): Promise<void> {
    for (const farm of [this.#trunk, this.#phones])
      for (const { id, progress } of await farm.allCalls())
        if (progress === 'up') await farm.command({ do: 'reset', call: id });
  }

  /** Returns the current time on the clock used in the phones' reports. */
  nowMs(): Promise<number> {
    return this.#phones.nowMs();
  }

  queue(node: SiteNodeId): Promise<readonly Waiting[]> {
    return this.#box.requestCallControl(node, 'queue');
  }

  async callCount(node: SiteNodeId): Promise<number> {
    return (await this.#box.requestCallControl(node, 'status')).calls;
  }

  /** Returns true if the seat's phone uses SRTP. The carrier always uses plain RTP. */
  usesSrtp(extension: string | undefined): boolean {
    return this.#indexOf(extension) % 3 === 1;
  }

  /** Returns true if the seat's media passes through rtpengine unchanged. */
  isPlain(extension: string | undefined): boolean {
    return this.#indexOf(extension) % 3 === 0;
  }

  sendsAll(extension: string | undefined): boolean {
    return sendsAll(this.#indexOf(extension));
  }

  /** Describes the phone's transport and media settings for diagnostics. */
  describe(extension: string | undefined): string {
    const { protocol = 'udp', isSecure, codecs = [] } = kindOf(this.#indexOf(extension), 'a');
    return `${String(extension)} (${protocol}, ${isSecure === true ? 'SRTP' : 'RTP'}, ${codecs.join()})`;
  }

  #indexOf(extension: string | undefined): number {
    return this.#seats.findIndex((seat) => seat.extension === extension);
  }

  /**
   * Returns the number of 100 and 2xx responses that the node's SIP engine sent without an acknowledgement from its
   * partner.
   */
  async unprotectedAt(node: SiteNodeId): Promise<number> {
    const { held } = await this.#box.requestEngine(node, 'status');
    return held.alone;
  }

  /**
   * Probes the response time: the phones of node a take turns dialling an unknown number, which is rejected
   * immediately.
   */
  async probe(forMs: number, everyMs: number, answerMsMax: number): Promise<readonly ProbeResult[]> {
    const phones = this.#seats.flatMap(({ extension, node }, index) =>
      node === 'a' ? [{ extension, protocol: kindOf(index, node).protocol ?? 'udp' }] : [],
    );
    const endMs = clock.monotonicMs() + forMs;
    const calls: { readonly id: string; readonly protocol: string }[] = [];
    for (let index = 0; clock.monotonicMs() < endMs; index += 1) {
      const phone = phones[index % phones.length];
      if (phone === undefined) break;
      const id = await this.#phones.call(phone.extension, UNKNOWN_EXTENSION, undefined, {
        rtpEvery: 0,
      });
      calls.push({ id, protocol: phone.protocol });
      await clock.sleep(everyMs);
    }
    const isOver = ({ progress }: CallReport): boolean => progress === 'over';
    return Promise.all(
      calls.map(async ({ id, protocol }) => {
        await waitFor(
          'an INVITE is answered',
          async () => isOver(await this.#phones.report(id)) || notYet(id),
          { deadlineMs: answerMsMax, intervalMs: 200 },
        ).catch(() => undefined);
        const { times, sipCallId } = await this.#phones.report(id);
        const { invite = 0, over } = times;
        return {
          protocol,
          sipCallId,
          sentMs: invite,
          tookMs: over === undefined ? undefined : over - invite,
        };
      }),
    );
  }

  /**
   * Performs two operations on a connected call and checks the audio after each.
   * @throws Error that names the failed operation and the cause.
   */
  async operate(number: string, pair: number): Promise<void> {
    const first = NON_TERMINATING[Math.floor(pair / OPERATIONS.length) % NON_TERMINATING.length];
    const second = OPERATIONS[pair % OPERATIONS.length];
    let isHeld = false;
    for (const operation of [first, second]) {
      if (operation === undefined) continue;
      try {
        await this.#do(operation, number, isHeld);
        isHeld = operation === 'hold' || (isHeld && (operation === 'reinvite' || operation === 'dtmf'));
        if (NON_TERMINATING.some((one) => one === operation)) await this.#listen(number, isHeld);
      } catch (error) {
        const text = error instanceof Error ? error.message : String(error);
        throw new Error(
          `${number}: ${operation} of ${String(first)}, ${String(second)}: ${text.slice(0, 200)}`,
        );
      }
    }
  }

  /** Fetches a single report, because the user agents send no RTP while they build reports for all calls. */
  #patient(number: string): Promise<CallReport> {
    return this.#trunk.report(this.#dialled.get(number) ?? '');
  }

  /**
   * Returns the reports of both parties.
   * @throws Error if the call is not connected at both ends.
   */
  async #partiesOf(number: string): Promise<{ readonly patient: CallReport; readonly seat: CallReport }> {
    const patient = await this.#patient(number);
    const brought = this.#transferred.get(number);
    const seat =
      brought === undefined ? (await this.seats()).get(number) : await this.#phones.report(brought);
    if (patient.progress !== 'up' || seat?.progress !== 'up') throw new Error('the call is not connected');
    return { patient, seat };
  }

  async #listen(number: string, isHeld: boolean): Promise<void> {
    const { patient, seat } = await this.#partiesOf(number);
    if (isHeld) return untilHeard(this.#trunk, patient.id, 'music', 'the patient');
    await Promise.all([
      untilHeard(this.#trunk, patient.id, SEAT_HZ, 'the patient'),
      untilHeard(this.#phones, seat.id, CARRIER_HZ, 'the seat'),
    ]);
  }

  async #do(operation: Operation, number: string, isHeld: boolean): Promise<void> {
    const { patient, seat } = await this.#partiesOf(number);
    const expect = async (request: Promise<unknown>, wanted: number): Promise<void> => {
      const status = await request;
      if (status !== wanted) throw new Error(`status ${String(status)}`);
    };
    const isOver = async (farm: UaFarm, id: string): Promise<void> => {
      await waitFor(
        'the other party sees the call end',
        async () => (await farm.report(id)).progress === 'over',
      );
    };
    switch (operation) {
      case 'reinvite':
        await expect(this.#phones.command({ do: 'reinvite', call: seat.id }), 200);
        break;
      case 'hold':
        await expect(this.#phones.command({ do: 'hold', call: seat.id, isHolding: true }), 200);
        break;
      case 'resume':
        await expect(this.#phones.command({ do: 'hold', call: seat.id, isHolding: false }), 200);
        break;
      case 'dtmf':
        await this.#trunk.command({ do: 'press', call: patient.id, keys: DTMF_DIGIT });
        if (isHeld) break;
        await waitFor('the seat receives the DTMF digit', async () => {
          const { keys } = (await this.#phones.report(seat.id)).audio;
          return keys === seat.audio.keys + DTMF_DIGIT || notYet(keys);
        });
        break;
      case 'blindTransfer':
        await this.#transfer(seat, number);
        this.#transferred.delete(number);
        break;
      case 'attendedTransfer':
        await this.#transfer(seat, number, await this.#consult(seat, number));
        break;
      case 'byeBySeat':
        await this.#phones.command({ do: 'hangUp', call: seat.id });
        await isOver(this.#trunk, patient.id);
        break;
      case 'byeByPatient':
        await this.#trunk.command({ do: 'hangUp', call: patient.id });
        await isOver(this.#phones, seat.id);
    }
  }

  /** Transfers the call to the colleague's phone, where no agent is logged in. */
  async #transfer(seat: CallReport, number: string, replaced?: string): Promise<void> {
    const request = {
      do: 'refer',
      call: seat.id,
      to: this.#colleague.extension,
    } as const;
    const status = await this.#phones.command(replaced === undefined ? request : { ...request, replaced });
    if (status !== 202) throw new Error(`REFER: ${String(status)}`);
    await waitFor(`${number} stays connected after the transfer`, async () => {
      const patient = await this.#patient(number);
      const { progress } = await this.#phones.report(seat.id);
      return (
        (patient.progress === 'up' && progress === 'over') || notYet(`the transferor's state is ${progress}`)
      );
    });
  }

  async #consult(seat: CallReport, number: string): Promise<string> {
    const id = await this.#phones.call(seat.agent, this.#colleague.extension);
    const call = await waitFor('the colleague answers', async () => {
      const { progress } = await this.#phones.report(id);
      const there = await this.#phones.calls(this.#colleague.extension);
      // The colleague may also consult its own phone, and may have consultations for several patients at once.
      const known = new Set(this.#transferred.values());
      const theirs = there.find(
        (one) => one.isIncoming && one.caller === seat.agent && one.progress === 'up' && !known.has(one.id),
      );
      return progress === 'up' && theirs;
    });
    this.#transferred.set(number, call.id);
    return id;
  }

  /** The number of patients that have called so far. */
  get patientCount(): number {
    return this.#patients;
  }

  async #logIn(seats: readonly LargeSeat[], kind: 'answer' | 'ring'): Promise<void> {
    const policy = kind === 'answer' ? ({ kind, afterMs: 0 } as const) : ({ kind } as const);
    for (const { extension, agent } of seats) {
      await this.#phones.command({ do: 'policy', agent: extension, policy });
      await this.#dialCode(extension, `*11*${agent}*${PIN}#`);
    }
  }

  async #dialCode(extension: string, code: string): Promise<void> {
    const id = await this.#phones.call(extension, code);
    await waitFor(`${code} is answered`, async () => {
      const call = (await this.#phones.calls(extension)).find((one) => one.id === id);
      return call?.progress === 'up' || call?.progress === 'over';
    });
    await this.#phones.command({ do: 'hangUp', call: id });
  }

  /**
   * Places `count` calls, alternating between the nodes, and waits until all of them satisfy `isReady`.
   * @returns The caller numbers.
   */
  async #dial(count: number, isReady: (call: CallReport) => boolean): Promise<readonly string[]> {
    const numbers: string[] = [];
    const dial = async (index: number): Promise<void> => {
      const [carrier, number] = [`carrier-${index % 2 === 0 ? 'a' : 'b'}`, numbers[index] ?? ''];
      const rtpEvery = sendsAll(index) ? 1 : SPARSE;
      this.#dialled.set(number, await this.#trunk.call(carrier, MAIN, number, { rtpEvery }));
    };
    for (let index = 0; index < count; index += 1) {
      this.#patients += 1;
      numbers.push(`139${String(this.#patients).padStart(8, '0')}`);
      await dial(index);
      await clock.sleep(DIAL_INTERVAL_MS);
    }
    await waitFor(
      `${String(count)} calls`,
      async () => {
        const calls = await this.patients();
        const missing = numbers.filter((number) => {
          const call = calls.get(number);
          return call === undefined || !isReady(call);
        });
        // An overloaded node rejects calls; redial them.
        for (const number of missing)
          if (calls.get(number)?.progress === 'over') await dial(numbers.indexOf(number));
        return missing.length === 0 || notYet(missing);
      },
      { deadlineMs: 60_000, intervalMs: 500 },
    );
    return numbers;
  }
}

function seatsOf({ talking, held, ringing }: WardSize): number {
  // One extra seat for the colleague.
  return talking + held + ringing + RESERVED + 1;
}
