/** Handles the requests of phones that are not ordinary calls: REGISTER, SUBSCRIBE and feature codes. */
import type { Clock } from '#cluster/base/clock.js';
import type { RefusedRegistration } from '#cluster/contracts/sip-engine.js';
import type { Log } from '#cluster/base/log.js';
import type { Rng } from '#cluster/base/rng.js';
import type { PhoneCommand } from '#cluster/contracts/phone-control.js';
import type { TelephonySeat } from '#cluster/schema/telephony.js';
import type { LegClaims } from '../calls/leg-router.js';
import type { MediaPort } from '../ports/media-port.js';
import type {
  IncomingCall,
  RegisterAnswer,
  RegisterRequest,
  SignallingListener,
  SignallingPort,
} from '../ports/signalling-port.js';
import type { PromptResolver } from '../prompts/prompt-resolver.js';
import { PROMPTED_LOGIN, type FeatureCommand, type SeatCommand } from '../routing/model/feature-codes.js';
import type { Triggers } from '../routing/triggers.js';
import type { BlfNotifier } from './blf-notifier.js';
import { FeatureCodeCall } from './feature-code-call.js';
import { executeCommand } from './forward-command.js';
import type { SeatRegistry } from './seat-registry.js';

export interface PhoneRequestsOptions {
  /** Finds a seat by the SIP user name of its phone. */
  readonly peers: { findSeat(user: string | undefined): TelephonySeat | undefined };
  readonly seats: Pick<
    SeatRegistry,
    'command' | 'findByExtension' | 'isFirstCallAtPartner' | 'register' | 'setDialling'
  >;
  readonly isTlsRequired: () => boolean;
  readonly blf: Pick<BlfNotifier, 'statusOf'>;
  readonly triggers: Pick<Triggers, 'hotKey'>;
  /** Executes a recording command on the seat's call and returns the prompt. */
  readonly commandRecording: (seatId: string, command: 'record' | 'pauseRecording') => string;
  /** Applies the disposition code of an emergency's outcome, and returns the prompt; undefined for any other code. */
  readonly enterWordCode: (seatId: string, code: string) => string | undefined;
  readonly phoneControl: () => {
    execute(seatId: string, command: PhoneCommand): string;
    cancelConsultation(seatId: string): void;
  };
  readonly legs: LegClaims;
  readonly partner: {
    command(seatId: string, command: SeatCommand): Promise<string | undefined>;
    send(message: { readonly kind: 'dialling'; readonly seatIds: readonly string[] }): void;
  };
  readonly media: MediaPort;
  readonly signalling: SignallingPort;
  readonly prompts: PromptResolver;
  readonly clock: Clock;
  readonly rng: Rng;
  readonly log: Log;
}

export class PhoneRequests {
  readonly #options: PhoneRequestsOptions;
  /** Feature-code calls in progress, keyed by leg ID. */
  readonly #featureCodeCalls = new Map<string, FeatureCodeCall>();
  readonly #refused = new Map<string, RefusedRegistration>();

  constructor(options: PhoneRequestsOptions) {
    this.#options = options;
  }

  /** The seats that are in a feature-code call. */
  get dialling(): readonly string[] {
    return [...this.#featureCodeCalls.values()].map(({ seatId }) => seatId);
  }

  /** The last REGISTER that was refused despite its right password, by SIP user. */
  get refused(): ReadonlyMap<string, RefusedRegistration> {
    return this.#refused;
  }

  onSubscribe({ user, target, event }: Parameters<SignallingListener['onSubscribe']>[0]): number {
    const { peers, blf } = this.#options;
    return peers.findSeat(user) === undefined ? 403 : blf.statusOf(target, event);
  }

  /** Handles a REGISTER (RFC 3261 10.3, steps 4 and 5). */
  onRegister(request: RegisterRequest): RegisterAnswer {
    const { peers, seats, clock, log } = this.#options;
    const { user, aor, source } = request;
    const seat = peers.findSeat(user);
    if (seat === undefined) return { status: 404, contacts: [] };
    const note = (reason: RefusedRegistration['reason']): void => {
      this.#refused.set(user, { reason, address: source.address, atWallMs: clock.wallMs() });
    };
    if (this.#options.isTlsRequired() && source.protocol !== 'tls') {
      note('tlsRequired');
      log.warn({ seat: seat.id, address: source.address }, 'registration rejected: the policy requires TLS');
      return { status: 403, contacts: [] };
    }
    // An AOR that belongs to no seat is harmless, and the phone may have used it for years.
    const named = peers.findSeat(aor) ?? seats.findByExtension(aor) ?? seat;
    if (named.id === seat.id) {
      const answer = seats.register(seat, request);
      // Most phones answer a 423 with a longer expiry at once, which is no fault.
      if (answer.status === 423) note('expiry');
      else if (this.#refused.get(user)?.reason === 'expiry') this.#refused.delete(user);
      return answer;
    }
    note('otherSeat');
    // Otherwise the phone would show as registered while calls to its name rang a different phone.
    log.warn(
      {
        method: 'REGISTER',
        ...source,
        seat: seat.id,
        userName: aor,
        reason:
          'the phone authenticated as this seat but uses the user name of another; set its user name to the SIP user of this seat',
      },
      'request refused with 403',
    );
    return { status: 403, contacts: [] };
  }

  /**
   * Executes a dialled feature code and announces the result.
   * @param homeNodeId Home node ID of the service address on which the call arrived.
   */
  onFeatureCode(
    incoming: IncomingCall,
    seat: TelephonySeat,
    command: FeatureCommand,
    homeNodeId: string,
  ): void {
    const call = this.#openCall(incoming, seat, homeNodeId);
    if (command === PROMPTED_LOGIN) void call.askForLogin((login) => this.command(seat.id, login));
    else void call.run(this.command(seat.id, command));
  }

  /** Answers a phone's call with a prompt, and executes nothing. */
  announce(incoming: IncomingCall, seat: TelephonySeat, prompt: string, homeNodeId: string): void {
    void this.#openCall(incoming, seat, homeNodeId).run(Promise.resolve(prompt));
  }

  #openCall(incoming: IncomingCall, seat: TelephonySeat, homeNodeId: string): FeatureCodeCall {
    const { legs, signalling, media, prompts, clock, rng, log } = this.#options;
    const { legId } = incoming;
    const call: FeatureCodeCall = new FeatureCodeCall({
      incoming,
      media,
      signalling,
      prompts,
      clock,
      rng,
      log,
      homeNodeId,
      seat,
      onEnd: () => {
        legs.release(legId, call);
        this.#featureCodeCalls.delete(legId);
        this.#publishDialling();
      },
    });
    legs.claim(legId, call);
    this.#featureCodeCalls.set(legId, call);
    // Publish this before the command runs; otherwise an agent who becomes ready would be rung immediately.
    this.#publishDialling();
    return call;
  }

  #publishDialling(): void {
    const seatIds = this.dialling;
    this.#options.seats.setDialling('here', seatIds);
    this.#options.partner.send({ kind: 'dialling', seatIds });
  }

  /**
   * Executes a feature-code command that the seat's agent dialled or that was sent on the agent's behalf.
   * @returns The name of the prompt that announces the result.
   */
  command(seatId: string, command: SeatCommand): Promise<string> {
    // These codes name no call. They mean the patient's, not a consultation that the phone has dialled since.
    const isForFirstCall = ['emergency', 'record', 'pauseRecording'].includes(command.kind);
    return executeCommand({
      isPartnerFirst: isForFirstCall && this.#options.seats.isFirstCallAtPartner(seatId),
      here: () => this.executeLocally(seatId, command),
      atPartner: () => this.#options.partner.command(seatId, command),
      clock: this.#options.clock,
    });
  }

  /** Executes a command dialled on this node or the partner, as far as this node is able to. */
  executeLocally(seatId: string, command: SeatCommand): Promise<string> {
    const { phoneControl, triggers } = this.#options;
    if (command.kind === 'phone') return Promise.resolve(phoneControl().execute(seatId, command.command));
    if (command.kind === 'emergency') {
      // The emergency is that of the held caller, not of the consulted colleague.
      phoneControl().cancelConsultation(seatId);
      return Promise.resolve(triggers.hotKey(seatId));
    }
    if (command.kind === 'record' || command.kind === 'pauseRecording')
      return Promise.resolve(this.#options.commandRecording(seatId, command.kind));
    const prompt =
      command.kind === 'disposition' ? this.#options.enterWordCode(seatId, command.code) : undefined;
    return prompt === undefined ? this.#options.seats.command(seatId, command) : Promise.resolve(prompt);
  }
}
