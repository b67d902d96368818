/**
 * Runs the guests of all calls (docs/developer/conferences.md). After every transition it compares a call's guests with
 * the legs that it runs, and asks for the call to be mixed if a guest must be heard and the mixer is up. That also
 * covers a takeover and a failure of the mixer.
 */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { ControlConference, ControlGuest } from '#cluster/contracts/call-control-conference.js';
import type { Client, Unserialised } from '#cluster/base/contract.js';
import type { MixerConference, MixerContract } from '#cluster/contracts/mixer.js';
import type { ServiceAlarm } from '#cluster/contracts/recorder.js';
import type { SeatRegistry } from '../agents/seat-registry.js';
import type { CallEvents } from '../calls/call-events.js';
import type { CallRegistry } from '../calls/call-registry.js';
import type { CallSession, Route } from '../calls/call-session.js';
import type { LegRouter } from '../calls/leg-router.js';
import { guestsOf } from '../calls/model/call-guests.js';
import type { CallState, Guest } from '../calls/model/call-types.js';
import type { SignallingPort } from '../ports/signalling-port.js';
import type { RtpEndpoint } from '../ports/tap-port.js';
import { GuestLeg, type GuestLegOptions } from './guest-leg.js';
import { MixerLink } from './mixer-link.js';
import { MONITOR_TAP, needsMixing, planMix } from './model/plan-mix.js';

/** The connection to this node's mixer. */
export interface MixerAccess {
  readonly client: Client<MixerContract>;
  /** Where the mixer sends and receives RTP. */
  readonly endpoint: RtpEndpoint;
}

export interface ConferencesOptions {
  readonly events: CallEvents;
  readonly calls: Pick<CallRegistry, 'sessions'>;
  readonly legs: Pick<LegRouter, 'attach' | 'claim' | 'detach' | 'release'>;
  readonly seats: Pick<SeatRegistry, 'callBegan' | 'callEnded'>;
  readonly media: GuestLegOptions['media'];
  readonly signalling: GuestLegOptions['signalling'] & Pick<SignallingPort, 'end'>;
  readonly mixer: MixerAccess;
  /** Returns where the recorder receives the calls of a home node. */
  readonly recorderOf: (homeNodeId: string) => RtpEndpoint;
  readonly clock: Clock;
  readonly log: Log;
}

interface Conference {
  readonly session: CallSession;
  /** Keyed by leg ID. */
  readonly guestLegs: Map<string, GuestLeg>;
}

export class Conferences {
  readonly #options: ConferencesOptions;
  readonly #link: MixerLink;
  /** The calls that have guests, keyed by call ID. */
  readonly #conferences = new Map<string, Conference>();
  readonly #sync = (): void => void this.#link.sync();

  constructor(options: ConferencesOptions) {
    this.#options = options;
    const { events, mixer, clock, log } = options;
    this.#link = new MixerLink({
      client: mixer.client,
      conferences: () => [...this.#conferences.values()].map((one) => this.#plan(one)),
      onSynced: (recordingPorts) => {
        for (const { session } of [...this.#conferences.values()]) this.#onSynced(session, recordingPorts);
      },
      clock,
      log,
    });
    events.on('stateChanged', ({ call }) => {
      if (call.name === 'ended') this.#close(call, 'ended');
      else if (call.conference !== undefined) this.#update(call);
    });
    // The call's session is replaced when rtpengine has lost it, and then the guests' are lost too.
    events.on('mediaChanged', ({ call }) => {
      for (const leg of this.#conferences.get(call.callId)?.guestLegs.values() ?? []) leg.connect();
    });
    for (const reason of ['ended', 'released'] as const)
      events.on(reason, ({ call }) => {
        this.#close(call, reason);
      });
  }

  get alarms(): readonly ServiceAlarm[] {
    const { problem } = this.#link;
    return problem === undefined ? [] : [{ code: 'mixerUnreachable', detail: problem }];
  }

  stop(): void {
    this.#link.stop();
  }

  /**
   * Sends the current state to the mixer. Never rejects.
   * @returns Whether the mixer is up.
   */
  async syncMixer(): Promise<boolean> {
    await this.#link.sync();
    return this.#link.isUp;
  }

  /** Adds a guest to the call and rings it. */
  ring(session: CallSession, guest: Guest, route: Route, onFailed: (status: number) => void): void {
    session.apply({ kind: 'guestAdded', guest });
    this.#conferences.get(session.state.callId)?.guestLegs.get(guest.leg.legId)?.ring(route, onFailed);
  }

  describe({ conference }: CallState): Unserialised<ControlConference> | undefined {
    if (conference === undefined) return undefined;
    const { guests, failure } = conference;
    return {
      guests: guests.map(describeGuest),
      isMixerDown: guests.length > 0 && this.#link.problem !== undefined,
      failure: failure && { guest: describeGuest(failure.guest), status: failure.status },
    };
  }

  #update(call: CallState): void {
    const { calls, mixer } = this.#options;
    const { callId, caller, other } = call;
    const session = calls.sessions.get(callId);
    const guests = guestsOf(call);
    if (session === undefined || (guests.length === 0 && !this.#conferences.has(callId))) return;
    const conference = this.#conferences.get(callId) ?? { session, guestLegs: new Map<string, GuestLeg>() };
    const { guestLegs } = conference;
    this.#conferences.set(callId, conference);
    for (const guest of guests) if (!guestLegs.has(guest.leg.legId)) this.#start(conference, guest);
    for (const [legId, leg] of guestLegs) {
      if (guests.some((guest) => guest.leg.legId === legId)) continue;
      guestLegs.delete(legId);
      this.#end(call, leg);
    }
    this.#requestMixing(session);
    this.#sync();
    if (guests.length === 0) this.#conferences.delete(callId);

    const supervisors = guests.filter(({ role }) => role !== 'participant');
    if (supervisors.length === 0) session.taps.remove(MONITOR_TAP);
    else session.taps.add(MONITOR_TAP, { destination: mixer.endpoint, announce: () => this.#link.sync() });
    // The session is in the middle of a transition, so these changes must wait for its end.
    queueMicrotask(() => {
      if (guests.length === 0) this.#setRecordingPort(session, undefined);
      // The supervisor was authorised for this agent only.
      for (const { leg, agentLegId } of supervisors)
        if (agentLegId !== caller.legId && agentLegId !== other?.legId)
          session.apply({ kind: 'guestLeft', legId: leg.legId });
    });
  }

  #start({ session, guestLegs }: Conference, guest: Guest): void {
    const { legs, seats, media, signalling, mixer, clock, log } = this.#options;
    const { legId, party, isAnswered } = guest.leg;
    const options = { media, signalling, mixer: mixer.endpoint, onSource: this.#sync, clock, log };
    const leg = new GuestLeg(session, guest, options);
    guestLegs.set(legId, leg);
    legs.attach(legId, session);
    legs.claim(legId, leg);
    if (party.kind === 'seat') seats.callBegan(party.seatId, session.state.callId);
    if (isAnswered) leg.connect();
  }

  #end({ callId, joining }: CallState, leg: GuestLeg): void {
    const { legs, seats, signalling } = this.#options;
    const { legId, party } = leg.guest.leg;
    legs.release(legId, leg);
    leg.closeMedia();
    // This guest is replacing the agent and is now an ordinary party.
    if (joining?.leg.legId === legId) return;
    legs.detach(legId);
    signalling.end(legId);
    if (party.kind === 'seat') seats.callEnded(party.seatId, callId, false);
  }

  #close(call: CallState, reason: 'ended' | 'released'): void {
    const conference = this.#conferences.get(call.callId);
    if (conference === undefined) return;
    this.#conferences.delete(call.callId);
    for (const [legId, leg] of conference.guestLegs)
      if (reason === 'ended') this.#end(call, leg);
      else this.#options.legs.release(legId, leg);
    this.#sync();
  }

  #requestMixing(session: CallSession): void {
    const isWanted = this.#link.isUp && needsMixing(session.state);
    session.mixing.set(isWanted ? { mixer: this.#options.mixer.endpoint, onSources: this.#sync } : undefined);
  }

  #onSynced(session: CallSession, recordingPorts: Readonly<Record<string, number>>): void {
    this.#requestMixing(session);
    this.#setRecordingPort(session, recordingPorts[session.state.callId]);
  }

  #setRecordingPort(session: CallSession, port: number | undefined): void {
    if (session.state.conference?.recordingSource?.port === port) return;
    const { address } = this.#options.mixer.endpoint;
    session.apply({ kind: 'guestsRecorded', source: port === undefined ? undefined : { address, port } });
  }

  #plan({ session: { state, mixing }, guestLegs }: Conference): MixerConference {
    const guests = [...guestLegs].flatMap(([legId, { source }]) =>
      source ? [[legId, source] as const] : [],
    );
    const recorder = this.#options.recorderOf(state.homeNodeId);
    return planMix(state, { parties: mixing.sources, guests: new Map(guests), recorder });
  }
}

function describeGuest({ leg, role, isOnCall = false, accountId }: Guest): Unserialised<ControlGuest> {
  return { guestId: leg.legId, role, party: leg.party, isAnswered: leg.isAnswered, isOnCall, accountId };
}
