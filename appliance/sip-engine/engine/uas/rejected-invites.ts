/**
 * Remembers the initial INVITEs that the engine has ended by itself, until an application has dealt with them. Only the
 * application can tell which of them were emergency calls.
 */
import type { Clock } from '#cluster/base/clock.js';
import type { RejectedInvite } from '#cluster/contracts/sip-engine.js';
import type { SipMessage } from '../../message/sip-message.js';
import { ignoringSyntax } from '../../message/sip-syntax-error.js';
import type { SipFlow } from '../../transport/sip-flow.js';

export interface RejectedInvitesOptions {
  readonly isCarrier: (address: string) => boolean;
  /** Returns the user of a phone that is registered from this IP address. */
  readonly findPhoneAt: (address: string) => string | undefined;
  /** Whether the dialled number has a fallback route. May throw `SipSyntaxError`. */
  readonly isListed: (invite: SipMessage) => boolean;
  /** Whether this node holds a local address. The partner continues the calls of one that has moved. */
  readonly holds: (localAddress: string) => boolean;
  readonly clock: Clock;
}

interface Entry {
  readonly invite: RejectedInvite;
  readonly isListed: boolean;
  readonly atMs: number;
}

/** A caller that can satisfy a 401, 420 or 422 sends its INVITE again within this time. */
const RETRY_MS = 3000;
const REQUEST_TIMEOUT = 408;
const ENTRIES_MAX = 200;
const VALUE_CHARACTERS_MAX = 512;
/** The headers that identify the caller, the dialled number and a test call. */
const HEADERS = [
  'Via',
  'From',
  'To',
  'P-Asserted-Identity',
  'Privacy',
  'Diversion',
  'History-Info',
  'User-to-User',
];

function readHeader(message: SipMessage, name: string): string {
  return (ignoringSyntax(() => message.headerAll(name)) ?? []).join(', ').slice(0, VALUE_CHARACTERS_MAX);
}

function keyOf(message: SipMessage): string {
  return readHeader(message, 'Call-ID') || readHeader(message, 'From') || 'unknown';
}

export class RejectedInvites {
  readonly #options: RejectedInvitesOptions;
  /** Keyed by Call-ID, oldest first. */
  readonly #entries = new Map<string, Entry>();

  constructor(options: RejectedInvitesOptions) {
    this.#options = options;
  }

  /**
   * Ignores other requests, and unknown sources: anyone could otherwise raise alarms and have numbers called back.
   * @param message May be malformed.
   */
  add(message: SipMessage, flow: SipFlow, status: number): void {
    if (this.#options.holds(flow.localAddress)) this.#remember(message, flow, status);
  }

  /** Like `add`, for an INVITE that got no final response because its address moved to a partner that may not have it. */
  addLost(invite: SipMessage, flow: SipFlow): void {
    this.#remember(invite, flow, REQUEST_TIMEOUT);
  }

  #remember(message: SipMessage, flow: SipFlow, status: number): void {
    if (!message.isRequest || message.method !== 'INVITE') return;
    if (ignoringSyntax(() => message.to.tag) !== undefined) return;
    const { isCarrier, findPhoneAt, clock } = this.#options;
    const { remoteAddress: address, remotePort: port, protocol, localAddress } = flow;
    const isTrunk = isCarrier(address);
    const user = isTrunk ? undefined : findPhoneAt(address);
    if (!isTrunk && user === undefined) return;
    const invite = {
      sipCallId: keyOf(message),
      status,
      source: { address, port, protocol },
      localAddress,
      user,
      uri: message.requestUri.slice(0, VALUE_CHARACTERS_MAX),
      headers: Object.fromEntries(
        HEADERS.map((name) => [name, readHeader(message, name)] as const).filter(([, value]) => value !== ''),
      ),
    };
    const isListed = ignoringSyntax(() => this.#options.isListed(message)) === true;
    this.#entries.set(invite.sipCallId, { invite, isListed, atMs: clock.monotonicMs() });
    if (this.#entries.size > ENTRIES_MAX) this.#evict();
  }

  /** Forgets the earlier attempts of a call that has now been accepted. */
  onAccepted(invite: SipMessage): void {
    if (this.#entries.size > 0) this.#entries.delete(keyOf(invite));
  }

  /**
   * Lists the INVITEs that their callers have not sent again.
   * @param handled The Call-IDs from an earlier list, which are forgotten first.
   */
  list(handled: readonly string[]): readonly RejectedInvite[] {
    for (const sipCallId of handled) this.#entries.delete(sipCallId);
    const nowMs = this.#options.clock.monotonicMs();
    return [...this.#entries.values()]
      .filter(({ atMs }) => nowMs - atMs >= RETRY_MS)
      .map(({ invite }) => invite);
  }

  /** A flood of ordinary calls must not displace a number that has a fallback route. */
  #evict(): void {
    const entries = [...this.#entries.values()];
    const oldest = entries.find(({ isListed }) => !isListed) ?? entries[0];
    if (oldest !== undefined) this.#entries.delete(oldest.invite.sipCallId);
  }
}
