/**
 * This node's part in "Check this phone": it rings the phone, and notes what the phone does in the current step. Every node
 * watches, because the phone may send a code to any of them. Nothing is replicated, and a check that the panel abandons ends
 * by itself.
 */
import type { Timer } from '#cluster/base/clock.js';
import { dialStringOf, type PhoneObservations, type PhoneStep } from '#cluster/contracts/phone-check.js';
import type { Telephony, TelephonySeat } from '#cluster/schema/telephony.js';
import type { PhoneRequests } from '../agents/phone-requests.js';
import type { SeatRegistry } from '../agents/seat-registry.js';
import type { IncomingCall, Referral, SignallingPort } from '../ports/signalling-port.js';
import { EchoCall, type EchoCallPorts } from './echo-call.js';
import { isRehearsal } from './model/rehearsal.js';

export type PhoneCheckOptions = EchoCallPorts & {
  readonly telephony: Pick<Telephony, 'featureCodes' | 'prompts'>;
  readonly seats: Pick<SeatRegistry, 'agentOf' | 'devicesOf' | 'isBusy'>;
  readonly phones: Pick<PhoneRequests, 'announce'>;
  readonly signalling: Pick<SignallingPort, 'notifyReferral'>;
  readonly localAddress: () => string | undefined;
  readonly nextCallId: () => string;
};

interface Check {
  step?: PhoneStep;
  expected?: string | undefined;
  seen: PhoneObservations;
  call?: EchoCall;
  lease?: Timer;
}

/** The panel reads the observations several times a second. */
const LEASE_MS = 10_000;
const RING_MS = 25_000;
const CALLER_NAMES = { zh: '话机检测', en: 'Phone check' } as const;

export class PhoneCheck {
  readonly #options: PhoneCheckOptions;
  /** Keyed by seat ID. */
  readonly #checks = new Map<string, Check>();

  constructor(options: PhoneCheckOptions) {
    this.#options = options;
  }

  /**
   * Begins a step or continues it, and returns what has been seen in it.
   * @param step Undefined ends the check.
   * @param hasCall Whether this node should have a call with the phone. It rings once for each step that finds none.
   */
  follow(seat: TelephonySeat, step: PhoneStep | undefined, hasCall: boolean): PhoneObservations {
    if (step === undefined) {
      this.#end(seat.id);
      return { call: 'none' };
    }
    const { telephony, clock } = this.#options;
    const check: Check = this.#checks.get(seat.id) ?? { seen: { call: 'none' } };
    this.#checks.set(seat.id, check);
    check.lease?.cancel();
    check.lease = clock.schedule(LEASE_MS, () => {
      this.#end(seat.id);
    });
    if (check.step === step) return check.seen;
    if (!hasCall) check.call?.end();
    check.step = step;
    check.expected = dialStringOf(step, seat.extension, telephony.featureCodes);
    check.seen = { call: check.seen.call === 'failed' ? 'none' : check.seen.call };
    if (hasCall && check.seen.call === 'none') this.#ring(seat, check);
    return check.seen;
  }

  /** Answers a code that is dialled as a rehearsal, and returns whether it was one. */
  claims(incoming: IncomingCall, seat: TelephonySeat, homeNodeId: string): boolean {
    const { seats, phones } = this.#options;
    const check = this.#checks.get(seat.id);
    if (check === undefined) return false;
    const isInUse = seats.isBusy(seat.id) || seats.agentOf(seat.id) !== undefined;
    if (!isRehearsal(incoming.dialled, check.expected, isInUse)) return false;
    check.seen = { ...check.seen, dialled: incoming.dialled.replace(/#$/, '') };
    phones.announce(incoming, seat, 'emergencyTestOver', homeNodeId);
    return true;
  }

  /** @returns The response status, or undefined if the leg is no check call. The target is never called. */
  onReferral(legId: string, { number }: Referral): number | undefined {
    const { signalling, clock } = this.#options;
    const check = this.#checks.values().find(({ call }) => call?.legId === legId);
    if (check === undefined) return undefined;
    if (check.expected?.startsWith(number) === true) check.seen = { ...check.seen, dialled: number };
    if (check.step !== 'transfer') return 603;
    // The NOTIFY must follow the response.
    clock.schedule(0, () => {
      signalling.notifyReferral(legId, 200);
    });
    return 202;
  }

  #ring(seat: TelephonySeat, check: Check): void {
    const { seats, telephony, localAddress, nextCallId } = this.#options;
    const devices = seats.devicesOf(seat.id);
    check.seen = devices.length === 0 ? { call: 'failed', status: 404 } : { call: 'calling' };
    if (devices.length === 0) return;
    check.call = new EchoCall(nextCallId(), this.#options, (seen) => {
      check.seen = { ...check.seen, ...seen };
    });
    const from = { number: seat.extension, name: CALLER_NAMES[telephony.prompts.languageOrder[0] ?? 'zh'] };
    check.call.ring(
      { devices, from, headers: {}, localAddress: localAddress(), credentials: undefined, ringMs: RING_MS },
      seat.media,
    );
  }

  #end(seatId: string): void {
    const check = this.#checks.get(seatId);
    check?.lease?.cancel();
    check?.call?.end();
    this.#checks.delete(seatId);
  }
}
