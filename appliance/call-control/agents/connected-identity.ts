/**
 * Tells a phone who is at the other end after a transfer, a forward, a pickup or a change that the carrier reports
 * (RFC 5876 4.2). The call state records which phones are due, so an update that a takeover interrupts is sent again.
 * External parties are not told, because they must not learn extensions or other patients' numbers.
 */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { CallEvents } from '../calls/call-events.js';
import type { CallRegistry } from '../calls/call-registry.js';
import type { CallSession } from '../calls/call-session.js';
import { connectedLegs, isSrtp } from '../calls/model/call-media.js';
import type { Identity, SignallingPort } from '../ports/signalling-port.js';
import type { DestinationResolver } from '../routing/destination-resolver.js';

export interface ConnectedIdentityOptions {
  readonly events: CallEvents;
  readonly calls: Pick<CallRegistry, 'sessions'>;
  readonly destinations: Pick<DestinationResolver, 'identityOf'>;
  readonly signalling: Pick<SignallingPort, 'sendIdentity'>;
  readonly clock: Clock;
  readonly log: Log;
}

/** Lets the phone acknowledge a 200 OK that has just been sent. */
const DELAY_MS = 200;
const RETRY_MS = 2000;
/** Long enough for a TLS phone to reconnect after a takeover. */
const TRIES = 8;
/** The responses of a phone that does not support UPDATE. */
const UNSUPPORTED = [405, 501];
const TRANSIENT = [491, 500, 503];

export class ConnectedIdentity {
  readonly #options: ConnectedIdentityOptions;
  /** IDs of the legs whose update is under way. */
  readonly #updating = new Set<string>();

  constructor(options: ConnectedIdentityOptions) {
    this.#options = options;
    options.events.on('stateChanged', ({ call }) => {
      const session = options.calls.sessions.get(call.callId);
      if (session === undefined || call.name !== 'talking') return;
      for (const leg of [call.caller, call.other])
        if (leg?.isIdentityDue === true && !this.#updating.has(leg.legId))
          void this.#update(session, leg.legId);
    });
  }

  /** Never rejects. */
  async #update(call: CallSession, legId: string): Promise<void> {
    const { clock, log } = this.#options;
    this.#updating.add(legId);
    let isSent = false;
    for (let tries = 0; tries < TRIES && !isSent; tries += 1) {
      await clock.sleep(tries === 0 ? DELAY_MS : RETRY_MS);
      const identity = this.#findIdentity(call, legId);
      if (identity === undefined) break;
      // The party may change again while the phone responds.
      isSent =
        (await this.#send(call, legId, identity)) &&
        this.#findIdentity(call, legId)?.number === identity.number;
    }
    this.#updating.delete(legId);
    if (this.#findIdentity(call, legId) === undefined) return;
    if (!isSent) log.info({ leg: legId }, 'failed to send the connected identity to the phone');
    call.apply({ kind: 'identitySent', legId });
  }

  /** @returns false if the request should be repeated. */
  async #send(call: CallSession, legId: string, identity: Identity): Promise<boolean> {
    const status = await this.#options.signalling.sendIdentity(legId, identity).catch(() => 503);
    const leg = connectedLegs(call.state).find((one) => one.legId === legId);
    // A phone may answer a re-INVITE with a new SRTP key, and a display is not worth the audio.
    if (UNSUPPORTED.includes(status) && leg !== undefined && !isSrtp(leg)) await call.refreshContact(legId);
    return !TRANSIENT.includes(status);
  }

  /** Returns the identity of the party that the leg is connected to, if any. */
  #findIdentity({ state }: CallSession, legId: string): Identity | undefined {
    const { name, caller, other } = state;
    if (name !== 'talking' || other === undefined) return undefined;
    if (legId !== caller.legId && legId !== other.legId) return undefined;
    return this.#options.destinations.identityOf(legId === caller.legId ? other : caller, state);
  }
}
