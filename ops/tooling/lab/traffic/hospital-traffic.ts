/**
 * Generates traffic for the demonstration hospital, with phones and a carrier that send real audio. A call counts as
 * answered by its audio, never by signalling. Errors here end calls, not the lab site.
 */
import type { Clock } from '#cluster/base/clock.js';
import type { Rng } from '#cluster/base/rng.js';
import type { ControlSeat } from '#cluster/contracts/call-control-status.js';
import { DEMO_PHONE_NUMBER } from '#cluster/contracts/demo-phone.js';
import { examplePassword, examplePin } from '../example-telephony.js';
import type { Box } from '../box.js';
import { getSpace, lanOf } from '../box-plan.js';
import type { HostPort } from '../../../softphone/sip-wire.js';
import type { CallReport } from '../../../softphone/ua-call.js';
import { connectImsLine, IMS_CARRIER } from '../reference-carrier.js';
import { UaFarm } from '../ua-farm.js';
import { connectDemoPbx } from './demo-pbx.js';
import { TOPICS } from './demo-script.js';
import { BYTES_PER_MS, planDialogue, type DemoSpeech, type Dialogue } from './demo-speech.js';
import { answerMobiles, VACANT_NUMBER } from './demo-surge.js';
import { planEmergency, planOrdinaryCall, type PlannedCall, type TrafficSettings } from './plan-traffic.js';
import type { SeatLine, TrafficReport } from './traffic-report.js';

interface Caller {
  readonly plan: PlannedCall;
  readonly id: string;
  readonly sinceMs: number;
  talkingSinceMs: number | undefined;
  readonly dialogue: Dialogue | undefined;
  /** The phone's call that has been given the agent's part of the dialogue. */
  agentLeg?: string;
  hasMetVisitor?: true;
  isTransferAsked: boolean;
  /** How many entries the caller has made in the IVR, and when the next is due. */
  entriesMade: number;
  nextEntryMs: number;
}

interface LongCall {
  readonly isTalking: () => boolean;
  readonly hangUp: () => Promise<void>;
}

export interface Softphones {
  readonly phones: UaFarm;
  readonly trunk: UaFarm;
  /** The user agent in `trunk` that serves the main trunk. */
  readonly carrier: string;
}

export interface TrafficOptions {
  readonly box: Box;
  readonly settings: TrafficSettings;
  /** Service addresses by node. */
  readonly addresses: Readonly<Record<string, string>>;
  /** Service addresses of the DR site, by node. */
  readonly drAddresses: Readonly<Record<string, string>>;
  /** Whether phones on an external LAN may register. */
  readonly hasGuests: boolean;
  /** Whether the main trunk is the reference hospital's IMS account, on which all patients then call. */
  readonly hasImsLine?: boolean;
  /** Whether the hospital has wards on a PBX, which answer every call. */
  readonly hasPbx?: boolean;
  /** If set, callers and agents hold a short conversation instead of sending test tones. */
  readonly speech?: DemoSpeech | undefined;
  /** Default: starts softphones in that space of the lab. */
  readonly startFarm?: (spaceId: string) => Promise<UaFarm>;
  readonly clock: Clock;
  readonly rng: Rng;
  readonly report: (message: string) => void;
  /** Receives the carrier's final report of each call, in either direction. */
  readonly onCallEnded?: (call: CallReport) => void;
}

const POLL_INTERVAL_MS = 500;
const SIP_PORT = 5060;
const SIP_TLS_PORT = 5061;
const CARRIER_HZ = 900;
/** Phone tones lie above the carrier's tone; prompts and music on hold lie below it. */
const PHONE_HZ_BASE = 1000;
const PHONES_FIRST_HOST = 100;
const CARRIER_HOST = 20;
/** Prefix of the demonstration hospital's numbers. */
const HOSPITAL_PREFIX = '+861065129';
const MOBILE_DIGITS = 11;
const ANSWER_MS = { min: 1200, max: 3500 };
/** Answer policy of external numbers, including callers who are called back. */
const ANSWER = { kind: 'answer', afterMs: ANSWER_MS.min, hangUpAfterMs: 15_000 } as const;
/** An agent hangs up after hearing nothing for this long. */
const SILENCE_MS = 15_000;
const IVR_PAUSE_MS = 5000;
const WRAP_UP_MS = 5000;
/** Long enough for a visitor to start a chat and to answer it. */
const CHAT_PAUSE_MS = 90_000;
/** Without simulated callers, the extensions above this one are left free for the user's own phones. */
const LAST_SIMULATED_EXTENSION = 8004;
/**
 * Extensions left free for external phones while simulated calls run. They belong to reception, which is always open.
 */
const GUESTS = ['8005', '8006'];

/** The phone of the agent who has the demo account. */
const VISITOR_EXTENSION = '8001';

const ORDINARY_TOPICS = TOPICS.filter((topic) => topic !== 'emergency');

/** Returns the newest of the phones' calls that has received audio from a caller's number. */
export function findAgentLeg(calls: readonly CallReport[], number: string): CallReport | undefined {
  return calls
    .filter(
      ({ caller, progress, audio }) => caller.endsWith(number) && progress === 'up' && audio.received > 0,
    )
    .sort((one, other) => (other.times.up ?? 0) - (one.times.up ?? 0))[0];
}

export class HospitalTraffic {
  /** A visitor works at the demo agent's seat: its callers stay on the line, and its wrap-up is left to the visitor. */
  isSeatTaken = false;
  /** The number of the caller who is talking to the visitor. */
  visitorCaller: string | undefined;
  readonly #options: TrafficOptions;
  #phones: UaFarm | undefined;
  #trunk: UaFarm | undefined;
  /** The backup's E1 gateway, which stays on the LAN when the carrier has its own cable. */
  #gateway: UaFarm | undefined;
  readonly #callers = new Map<string, Caller>();
  readonly #wrapUps = new Map<string, number>();
  /** For each connected call of a phone: its count of received packets, and since when that has been unchanged. */
  #heard = new Map<string, { readonly received: number; readonly sinceMs: number }>();
  #seats: readonly SeatLine[] = [];
  #counts = { ended: 0, gaveUp: 0, failed: 0, transferred: 0 };
  readonly #waitsMs: number[] = [];
  readonly #emergencyWaitsMs: number[] = [];
  #made = 0;
  readonly #stopping = new AbortController();
  #isDialling = true;
  #pausedUntilMs = -Infinity;
  #isFailing = false;

  constructor(options: TrafficOptions) {
    this.#options = options;
  }

  /** Starts the phones, the carrier and the call generator, and returns a one-line summary. */
  async start(): Promise<string> {
    const { box, clock, addresses } = this.#options;
    const farm =
      this.#options.startFarm ?? ((id: string) => UaFarm.start(getSpace(box.plan, id).namespace, clock));
    const ims = this.#options.hasImsLine === true ? await connectImsLine(box, clock) : undefined;
    [this.#phones, this.#trunk, this.#gateway] = await Promise.all([
      farm('phones'),
      ims === undefined ? farm('trunk') : UaFarm.start(ims.namespace, clock),
      ims && farm('trunk'),
    ]);
    const seats = (await this.#querySeats()).filter(({ extension }) => this.#isStaffed(extension));
    for (const seat of seats) await this.#startPhone(seat);
    // The second carrier serves the backup trunk, also on a site with one node.
    const carriers = Object.entries(addresses);
    if (carriers.length === 1) carriers.push(['backup', carriers[0]?.[1] ?? '']);
    for (const [index, [node, address]] of carriers.entries()) {
      const carrier = {
        agent: `carrier-${node}`,
        address: `${lanOf(box.site)}.${String(CARRIER_HOST)}`,
        port: SIP_PORT + index * 10,
        hz: this.#hasTones ? CARRIER_HZ : 0,
        // An emergency call from the hospital keeps ringing at the carrier until a seat answers it.
        policy: {
          kind: 'return',
          prefix: HOSPITAL_PREFIX,
          // A test call from before the carrier started arrives late. Without its mark it would be an abandoned emergency.
          keepsMark: true,
          ...(this.#hasCallers ? {} : { others: ANSWER, except: DEMO_PHONE_NUMBER }),
        },
        server: { address, port: SIP_PORT },
        fallbacks: this.#fallbacksOf(address),
      } as const;
      if (ims === undefined || index > 0) await (this.#gateway ?? this.#trunk).open(carrier);
      else {
        const policy = { ...carrier.policy, ...IMS_CARRIER.policy };
        await this.#trunk.open({ ...carrier, ...IMS_CARRIER, address: ims.address, policy });
      }
    }
    await ims?.enterAccount();
    if (this.#options.hasPbx === true) await connectDemoPbx(box, this.#trunk, ANSWER, clock);
    for (const one of [this.#trunk, this.#gateway])
      if (this.#hasCallers && one !== undefined) answerMobiles(one, clock, this.#stopping.signal);
    void this.#run();
    const entry = ims === undefined ? Object.keys(addresses).join(' and ') : "the carrier's line";
    const callers = this.#hasCallers ? `callers on ${entry}` : 'no callers';
    return `hospital: ${String(seats.length)} agents at their phones, ${callers}`;
  }

  /** Returns the other service address and then the DR site's, as the carrier and the phones are configured. */
  #fallbacksOf(first: string, port = SIP_PORT): readonly HostPort[] {
    const { addresses, drAddresses } = this.#options;
    const all = [...Object.values(addresses), ...Object.values(drAddresses)];
    return all.filter((address) => address !== first).map((address) => ({ address, port }));
  }

  get #hasCallers(): boolean {
    return this.#options.settings.callsPerMinute > 0;
  }

  get #isPaused(): boolean {
    return !this.isSeatTaken && this.#options.clock.monotonicMs() < this.#pausedUntilMs;
  }

  /** An external phone takes no part in a dialogue, so it would hear nothing without the tones. */
  get #hasTones(): boolean {
    return this.#options.speech === undefined || this.#options.hasGuests;
  }

  /** @throws Error before `start`. */
  getSoftphones(): Softphones {
    if (this.#phones === undefined || this.#trunk === undefined)
      throw new Error('the traffic has not started');
    const [node = ''] = this.#options.settings.nodes;
    return { phones: this.#phones, trunk: this.#trunk, carrier: `carrier-${node}` };
  }

  #isVisitor(extension: string | undefined): boolean {
    return this.isSeatTaken && extension === VISITOR_EXTENSION;
  }

  #isStaffed(extension: string): boolean {
    if (!this.#hasCallers) return Number(extension) <= LAST_SIMULATED_EXTENSION;
    return !this.#options.hasGuests || !GUESTS.includes(extension);
  }

  /** Places no more calls. Those in progress continue. */
  stopDialling(): void {
    this.#isDialling = false;
  }

  /** Ends the visitor's call and wrap-up, and pauses new calls, because a busy seat is given no chat. Taking the seat ends the pause. */
  freeSeatForChat(): void {
    this.isSeatTaken = false;
    this.#pausedUntilMs = this.#options.clock.monotonicMs() + CHAT_PAUSE_MS;
  }

  /** Has a free agent dial a number that the carrier rejects, so that there is a failed call to trace. Never rejects. */
  async dialVacantNumber(): Promise<void> {
    const seat = this.#seats.findLast(
      ({ state, extension }) => state === 'ready' && extension !== VISITOR_EXTENSION,
    );
    if (this.#hasCallers && seat !== undefined)
      await this.#tolerateErrors(() => this.#dial(seat.extension, VACANT_NUMBER));
  }

  /** Places one call besides the random ones. Its caller stays on the line until `hangUp`. */
  async placeLongCall(node: string, dialled: string): Promise<LongCall> {
    const { settings, rng } = this.#options;
    const plan = planOrdinaryCall({ ...settings, ivrShare: 0 }, rng, (this.#made += 1));
    await this.#placeCall({ ...plan, node, dialled, talkMs: Infinity });
    const find = () => [...this.#callers.values()].find((one) => one.plan.number === plan.number);
    return {
      isTalking: () => find()?.talkingSinceMs !== undefined,
      hangUp: async () => {
        const caller = find();
        if (caller !== undefined) await this.#hangUp(caller, 'ended');
      },
    };
  }

  async stop(): Promise<void> {
    this.#stopping.abort();
    await Promise.all([this.#phones?.stop(), this.#trunk?.stop(), this.#gateway?.stop()]);
  }

  report(): TrafficReport {
    const callers = [...this.#callers.values()];
    const talking = callers.filter(({ talkingSinceMs }) => talkingSinceMs !== undefined).length;
    return {
      ...this.#counts,
      talking,
      waiting: callers.length - talking,
      seats: this.#seats,
      waitsMs: this.#waitsMs,
      emergencyWaitsMs: this.#emergencyWaitsMs,
    };
  }

  /** A phone uses TLS if its seat has SRTP. */
  #portOf(extension: string): number {
    const seat = this.#options.box.calls.telephony.seats.find((one) => one.extension === extension);
    return seat?.media === 'srtp' ? SIP_TLS_PORT : SIP_PORT;
  }

  async #startPhone({ extension, dispatchNode = '' }: ControlSeat): Promise<void> {
    const { box, addresses, rng } = this.#options;
    const phones = this.#phones;
    const server = addresses[dispatchNode];
    if (phones === undefined || server === undefined) return;
    const index = Number(extension) % 100;
    const port = this.#portOf(extension);
    const isSecure = port === SIP_TLS_PORT;
    await phones.open({
      agent: extension,
      user: extension,
      password: examplePassword(extension),
      address: `${lanOf(box.site)}.${String(PHONES_FIRST_HOST + index)}`,
      protocol: isSecure ? 'tls' : 'udp',
      server: { address: server, port },
      fallbacks: this.#fallbacksOf(server, port),
      hz: this.#hasTones ? PHONE_HZ_BASE + index * 100 : 0,
      isSecure,
      policy: { kind: 'answer', afterMs: rng.integer(ANSWER_MS.min, ANSWER_MS.max) },
    });
    await phones.register(extension);
    const agent = `10${extension.slice(2)}`;
    await this.#dial(extension, `*11*${agent}*${examplePin(agent)}#`);
  }

  /** Dials a feature code. The appliance announces the result and hangs up. */
  async #dial(extension: string, code: string): Promise<void> {
    await this.#phones?.call(extension, code);
  }

  async #run(): Promise<void> {
    const { clock, settings, rng } = this.#options;
    const plans = {
      ordinary: planOrdinaryCall(settings, rng, (this.#made += 1)),
      emergency: { ...planEmergency(settings, rng, (this.#made += 1)), afterMs: 10_000 },
    };
    let [ordinaryMs, emergencyMs] = [plans.ordinary.afterMs, plans.emergency.afterMs].map(
      (afterMs) => clock.monotonicMs() + afterMs,
    ) as [number, number];
    while (!this.#stopping.signal.aborted) {
      const nowMs = clock.monotonicMs();
      const isDialling = this.#hasCallers && this.#isDialling && !this.#isPaused;
      if (isDialling && nowMs >= ordinaryMs) {
        await this.#tolerateErrors(() => this.#placeCall(plans.ordinary));
        plans.ordinary = planOrdinaryCall(settings, rng, (this.#made += 1));
        ordinaryMs = nowMs + plans.ordinary.afterMs;
      }
      if (isDialling && nowMs >= emergencyMs) {
        await this.#tolerateErrors(() => this.#placeCall(plans.emergency));
        plans.emergency = planEmergency(settings, rng, (this.#made += 1));
        emergencyMs = nowMs + plans.emergency.afterMs;
      }
      await this.#tolerateErrors(() => this.#poll());
      await clock.sleep(POLL_INTERVAL_MS);
    }
  }

  async #placeCall(plan: PlannedCall): Promise<void> {
    const carrier = this.#gateway === undefined ? `carrier-${plan.node}` : this.getSoftphones().carrier;
    const id = await this.#trunk?.call(carrier, plan.dialled, plan.number);
    if (id === undefined) return;
    const { clock, speech, rng } = this.#options;
    const sinceMs = clock.monotonicMs();
    const dialogue =
      speech && planDialogue(speech, plan.isEmergency ? 'emergency' : rng.pick(ORDINARY_TOPICS));
    this.#callers.set(id, {
      plan: dialogue === undefined ? plan : { ...plan, talkMs: dialogue.patient.length / BYTES_PER_MS },
      dialogue,
      id,
      sinceMs,
      talkingSinceMs: undefined,
      isTransferAsked: false,
      entriesMade: 0,
      nextEntryMs: sinceMs + IVR_PAUSE_MS,
    });
  }

  async #poll(): Promise<void> {
    const ended = (await this.#trunk?.takeEnded()) ?? [];
    for (const report of ended) this.#options.onCallEnded?.(report);
    await this.#phones?.command({ do: 'forgetEnded' });
    await this.#gateway?.takeEnded();
    const legs = (await this.#phones?.allCalls()) ?? [];
    const own = legs.find(
      ({ agent, isIncoming, progress }) => this.#isVisitor(agent) && isIncoming && progress === 'up',
    );
    this.visitorCaller = own?.caller.slice(-MOBILE_DIGITS);
    for (const report of [...ended, ...((await this.#trunk?.allCalls()) ?? [])]) {
      const caller = this.#callers.get(report.id);
      if (caller === undefined) continue;
      const leg = findAgentLeg(legs, caller.plan.number);
      await this.#converse(caller, report, leg);
      if (this.#isVisitor(leg?.agent)) caller.hasMetVisitor = true;
      if (leg?.agent === VISITOR_EXTENSION && this.#isPaused) {
        await this.#hangUp(caller, 'ended');
        continue;
      }
      // The visitor's phone may leave the call for a while, as it does in a consultation.
      const isKept =
        this.isSeatTaken &&
        caller.hasMetVisitor === true &&
        (leg === undefined || this.#isVisitor(leg.agent));
      if (!isKept || report.progress === 'over') await this.#advanceCaller(caller, report);
    }
    await this.#endSilentCalls(legs);
    await this.#completeWrapUps();
  }

  /** Hangs up the phones' calls that have lost their media, such as those of a site that lost power. */
  async #endSilentCalls(legs: readonly CallReport[]): Promise<void> {
    const nowMs = this.#options.clock.monotonicMs();
    const before = this.#heard;
    this.#heard = new Map();
    for (const { id, progress, isHeld, audio } of legs) {
      if (progress !== 'up' || isHeld) continue;
      const known = before.get(id);
      const sinceMs = known?.received === audio.received ? known.sinceMs : nowMs;
      this.#heard.set(id, { received: audio.received, sinceMs });
      if (nowMs - sinceMs > SILENCE_MS) await this.#phones?.command({ do: 'hangUp', call: id });
    }
  }

  /** Notices that an agent has answered, and gives both parties their lines. */
  async #converse(
    caller: Caller,
    { progress, times, audio }: CallReport,
    leg: CallReport | undefined,
  ): Promise<void> {
    const { plan, id, dialogue } = caller;
    const nowMs = this.#options.clock.monotonicMs();
    if (caller.talkingSinceMs === undefined) {
      // Prompts vary in frequency, whereas a phone sends one constant tone.
      const firstAudio = this.#hasTones
        ? audio.heard.find(({ hz }, index) => hz > PHONE_HZ_BASE && audio.heard[index + 1]?.hz === hz)
        : leg?.audio.heard[0];
      if (firstAudio === undefined) return;
      const waitMs = firstAudio.atMs - (times.invite ?? firstAudio.atMs);
      caller.talkingSinceMs = nowMs;
      this.#waitsMs.push(waitMs);
      if (plan.isEmergency) this.#emergencyWaitsMs.push(waitMs);
    }
    if (dialogue === undefined || progress !== 'up' || leg === undefined || leg.id === caller.agentLeg)
      return;
    caller.agentLeg = leg.id;
    // After a transfer, the colleague continues the dialogue.
    const spoken = Math.round(nowMs - caller.talkingSinceMs) * BYTES_PER_MS;
    await this.#trunk?.say(id, dialogue.patient.subarray(spoken));
    await this.#phones?.say(leg.id, dialogue.agent.subarray(spoken));
  }

  async #advanceCaller(caller: Caller, { progress, endedBy }: CallReport): Promise<void> {
    const { plan, id, sinceMs } = caller;
    const nowMs = this.#options.clock.monotonicMs();
    if (progress === 'over') {
      this.#callers.delete(id);
      // The IVR may end a call on purpose, for example after booking a callback. So may the visitor.
      const isIntended = caller.entriesMade > 0 || caller.hasMetVisitor === true;
      if (endedBy === 'them') this.#counts[isIntended ? 'ended' : 'failed'] += 1;
      return;
    }
    const { talkingSinceMs } = caller;
    if (talkingSinceMs === undefined) {
      if (nowMs - sinceMs > plan.abandonAfterMs) await this.#hangUp(caller, 'gaveUp');
      else if (progress === 'up' && nowMs >= caller.nextEntryMs) await this.#useIvr(caller, nowMs);
    } else if (nowMs - talkingSinceMs > plan.talkMs) await this.#hangUp(caller, 'ended');
    else if (plan.isTransferred && !caller.isTransferAsked && nowMs - talkingSinceMs > plan.talkMs / 2)
      await this.#transfer(caller);
  }

  async #useIvr(caller: Caller, nowMs: number): Promise<void> {
    const { ivr } = caller.plan;
    if (ivr === undefined) return;
    const keys = ivr.entries[caller.entriesMade];
    if (keys === undefined) {
      if (!ivr.waitsForAgent) await this.#hangUp(caller, 'ended');
      return;
    }
    caller.entriesMade += 1;
    caller.nextEntryMs = nowMs + IVR_PAUSE_MS;
    // Sending takes seconds, which must not delay the other callers. It fails only if the call has ended.
    this.#trunk?.command({ do: 'press', call: caller.id, keys }).catch(() => undefined);
  }

  async #hangUp({ id }: Caller, how: 'ended' | 'gaveUp'): Promise<void> {
    this.#callers.delete(id);
    this.#counts[how] += 1;
    await this.#trunk?.command({ do: 'hangUp', call: id });
  }

  /** Transfers the call to a ready agent on the same node. */
  async #transfer(caller: Caller): Promise<void> {
    caller.isTransferAsked = true;
    const call = (await this.#phones?.allCalls())?.find(
      (one) => one.caller === caller.plan.number && one.progress === 'up',
    );
    const colleague = this.#seats.find(
      ({ node, state, extension }) =>
        node === caller.plan.node && state === 'ready' && Number(extension) > 8004,
    );
    if (call === undefined || colleague === undefined) return;
    await this.#phones?.command({ do: 'refer', call: call.id, to: colleague.extension });
    this.#counts.transferred += 1;
  }

  /** Enters a disposition for each agent in wrap-up, which makes the agent ready again. */
  async #completeWrapUps(): Promise<void> {
    const nowMs = this.#options.clock.monotonicMs();
    this.#seats = (await this.#querySeats()).map(({ dispatchNode = '', ...seat }) => ({
      ...seat,
      node: dispatchNode,
    }));
    for (const { extension, state, node } of this.#seats) {
      if (!this.#isStaffed(extension)) continue;
      if (state !== 'wrapUp' || this.#isVisitor(extension)) this.#wrapUps.delete(extension);
      else if (!this.#wrapUps.has(extension)) this.#wrapUps.set(extension, nowMs);
      else if (nowMs - (this.#wrapUps.get(extension) ?? nowMs) > WRAP_UP_MS) {
        this.#wrapUps.delete(extension);
        // After a call on the phone's DR line, the agent dials on that line.
        const drAddress = this.#options.drAddresses[node];
        const port = String(this.#portOf(extension));
        const code = drAddress === undefined ? '*15*1#' : `sip:*15*1%23@${drAddress}:${port}`;
        await this.#dial(extension, code);
      }
    }
  }

  /** Whether a DR node reports that it serves the hospital. This selects the seats to show and routes no call. */
  async #isDrServing(): Promise<boolean> {
    const { box, drAddresses } = this.#options;
    const node = Object.keys(drAddresses).find((id) => box.isOn(id));
    const status =
      node === undefined ? undefined : await box.requestCallControl(node, 'drStatus').catch(() => undefined);
    return status?.isServing === true;
  }

  /** Queries each serving node for the seats that it dispatches, for which it is authoritative. */
  async #querySeats(): Promise<readonly ControlSeat[]> {
    const { box, addresses, drAddresses } = this.#options;
    const answers = await Promise.all(
      Object.keys((await this.#isDrServing()) ? drAddresses : addresses).map(async (node) => {
        if (!box.isOn(node)) return [];
        const seats = await box.requestCallControl(node, 'seats');
        return seats.filter(({ dispatchNode }) => dispatchNode === node);
      }),
    );
    return answers.flat();
  }

  /** Runs `act` and reports only the first of consecutive failures, so that a node outage does not stop the traffic. */
  async #tolerateErrors(act: () => Promise<void>): Promise<void> {
    try {
      await act();
      this.#isFailing = false;
    } catch (error) {
      if (!this.#isFailing && !this.#stopping.signal.aborted)
        this.#options.report(
          `hospital: a node does not answer (${error instanceof Error ? error.message : ''})`,
        );
      this.#isFailing = true;
    }
  }
}
