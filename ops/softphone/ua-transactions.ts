/**
 * Transaction layer of a user agent (RFC 3261 17): retransmits requests and responses, and absorbs retransmissions. It
 * has no knowledge of dialogs. Covers INVITE and non-INVITE, client and server, as far as a phone needs them.
 */
import type { Clock, Timer } from '#cluster/base/clock.js';
import { RecentMap } from './recent-map.js';
import { branchOf, buildSip, cseqOf, headerOf, type HeaderLines, type SipMessage } from './sip-text.js';
import type { HostPort } from './sip-wire.js';

export const T1_MS = 500;
const T2_MS = 4000;
/** 64 T1: timers B, F, H, and the wait for the ACK of a 2xx. */
export const TRANSACTION_TIMEOUT_MS = 64 * T1_MS;
const RECENT_MAX = 10_000;

export interface ClientRequest {
  readonly method: string;
  readonly uri: string;
  /** Without Via and Max-Forwards. */
  readonly headers: HeaderLines;
  readonly body: string;
  readonly to: HostPort;
  /** Called for each response, or with a local 408 on timeout. */
  readonly onResponse: (response: SipMessage) => void;
}

export interface TransactionsOptions {
  readonly clock: Clock;
  /** True for TCP and TLS, which need no retransmissions. */
  readonly isReliable: boolean;
  readonly send: (text: string, to: HostPort) => void;
  /** Builds a Via value with this branch. */
  readonly via: (branch: string) => string;
  readonly newBranch: () => string;
}

interface Pending {
  readonly request: ClientRequest;
  readonly branch: string;
  readonly text: string;
  hasProvisional: boolean;
  isCancelled: boolean;
  timer: Timer | undefined;
}

interface Unacknowledged {
  timer: Timer | undefined;
}

interface Sent {
  readonly text: string;
  readonly to: HostPort;
}

const NO_ANSWER: SipMessage = { method: '', uri: '', status: 408, headers: new Map(), body: '' };

/** Matches an ACK to its INVITE by Call-ID and CSeq number, regardless of the branch. */
function inviteKey(message: SipMessage): string {
  return `${headerOf(message, 'call-id')} ${String(cseqOf(message).number)}`;
}

export class Transactions {
  readonly #options: TransactionsOptions;
  readonly #pending = new Map<string, Pending>();
  readonly #unacknowledged = new Map<string, Unacknowledged>();
  /** The last response by branch and method, for retransmitted requests. */
  readonly #answered = new RecentMap<Sent>(RECENT_MAX);
  /** ACKs of failed INVITEs, for retransmitted responses. */
  readonly #acks = new RecentMap<Sent>(RECENT_MAX);

  constructor(options: TransactionsOptions) {
    this.#options = options;
  }

  /** Starts a client transaction and returns its branch. */
  request(request: ClientRequest): string {
    return this.#begin(request, this.#options.newBranch());
  }

  /** Cancels an INVITE. It then ends with a 487 from a compliant peer, otherwise with a local 408. */
  cancel(branch: string): void {
    const pending = this.#pending.get(`${branch} INVITE`);
    if (pending === undefined || pending.isCancelled) return;
    pending.isCancelled = true;
    // Wait for a provisional response, or the CANCEL could overtake the INVITE (RFC 3261 9.1).
    if (pending.hasProvisional) this.#sendCancel(pending);
  }

  /** Stops retransmitting an INVITE that has had no response. It is cancelled if the server responds after all. */
  abandon(branch: string): void {
    const pending = this.#pending.get(`${branch} INVITE`);
    if (pending === undefined) return;
    pending.isCancelled = true;
    pending.timer?.cancel();
    pending.timer = this.#options.clock.schedule(TRANSACTION_TIMEOUT_MS, () => {
      this.#giveUp(pending);
    });
  }

  /** Sends the ACK for a 2xx, which belongs to no transaction and is sent once per 2xx. Returns the message text. */
  ack(uri: string, headers: HeaderLines, to: HostPort, body = ''): string {
    const text = this.#write('ACK', uri, headers, body, this.#options.newBranch());
    this.#options.send(text, to);
    return text;
  }

  /** Sends a response, and resends it whenever the request is retransmitted. */
  respond(request: SipMessage, from: HostPort, text: string): void {
    this.#answered.set(`${branchOf(request)} ${request.method}`, { text, to: from });
    this.#options.send(text, from);
  }

  /**
   * Sends a final response to an INVITE and retransmits it until the ACK arrives.
   * @param onNoAck Called after 32 s without an ACK.
   */
  respondUntilAck(request: SipMessage, from: HostPort, text: string, onNoAck: () => void): void {
    this.respond(request, from, text);
    const key = inviteKey(request);
    this.#unacknowledged.get(key)?.timer?.cancel();
    const waiting: Unacknowledged = { timer: undefined };
    this.#unacknowledged.set(key, waiting);
    // A 2xx is end-to-end, so it is retransmitted over TCP as well (RFC 3261 13.3.1.4).
    const isRepeated = !this.#options.isReliable || /^SIP\/2\.0 2/.test(text);
    const again = (afterMs: number, elapsedMs: number): void => {
      const stepMs = isRepeated
        ? Math.min(afterMs, TRANSACTION_TIMEOUT_MS - elapsedMs)
        : TRANSACTION_TIMEOUT_MS;
      waiting.timer = this.#options.clock.schedule(stepMs, () => {
        if (elapsedMs + stepMs >= TRANSACTION_TIMEOUT_MS) {
          this.#unacknowledged.delete(key);
          onNoAck();
          return;
        }
        this.#options.send(text, from);
        again(Math.min(afterMs * 2, T2_MS), elapsedMs + stepMs);
      });
    };
    again(T1_MS, 0);
  }

  onAck(ack: SipMessage): void {
    const key = inviteKey(ack);
    this.#unacknowledged.get(key)?.timer?.cancel();
    this.#unacknowledged.delete(key);
  }

  /** Returns whether the request is a retransmission and, if so, resends the last response. */
  isRepeated(request: SipMessage): boolean {
    const sent = this.#answered.get(`${branchOf(request)} ${request.method}`);
    if (sent === undefined) return false;
    this.#options.send(sent.text, sent.to);
    return true;
  }

  /** Handles a response. Returns false if it matches no transaction. */
  onResponse(response: SipMessage): boolean {
    const { method } = cseqOf(response);
    const key = `${branchOf(response)} ${method}`;
    const pending = this.#pending.get(key);
    if (pending === undefined) return this.#resendAck(key);
    if (response.status < 200) this.#onProvisional(pending);
    else {
      pending.timer?.cancel();
      this.#pending.delete(key);
      if (method === 'INVITE' && response.status >= 300) this.#ackFailure(pending, response);
    }
    pending.request.onResponse(response);
    return true;
  }

  close(): void {
    for (const { timer } of this.#pending.values()) timer?.cancel();
    for (const { timer } of this.#unacknowledged.values()) timer?.cancel();
    this.#pending.clear();
    this.#unacknowledged.clear();
  }

  #begin(request: ClientRequest, branch: string): string {
    const { method, uri, headers, body, to } = request;
    const text = this.#write(method, uri, headers, body, branch);
    const pending: Pending = {
      request,
      branch,
      text,
      timer: undefined,
      hasProvisional: false,
      isCancelled: false,
    };
    this.#pending.set(`${branch} ${method}`, pending);
    this.#scheduleRetransmission(pending, T1_MS, 0);
    this.#options.send(text, to);
    return branch;
  }

  #scheduleRetransmission(pending: Pending, afterMs: number, elapsedMs: number): void {
    const { clock, isReliable, send } = this.#options;
    const { method, to } = pending.request;
    const stepMs = isReliable
      ? TRANSACTION_TIMEOUT_MS
      : Math.min(afterMs, TRANSACTION_TIMEOUT_MS - elapsedMs);
    pending.timer = clock.schedule(stepMs, () => {
      if (elapsedMs + stepMs >= TRANSACTION_TIMEOUT_MS) {
        this.#giveUp(pending);
        return;
      }
      send(pending.text, to);
      const nextMs = method === 'INVITE' ? afterMs * 2 : Math.min(afterMs * 2, T2_MS);
      this.#scheduleRetransmission(pending, nextMs, elapsedMs + stepMs);
    });
  }

  #giveUp(pending: Pending): void {
    this.#pending.delete(`${pending.branch} ${pending.request.method}`);
    pending.request.onResponse(NO_ANSWER);
  }

  /**
   * A provisional response stops the retransmission and timeout of an INVITE. Other requests are retransmitted until
   * their final response.
   */
  #onProvisional(pending: Pending): void {
    if (pending.request.method !== 'INVITE') return;
    if (!pending.hasProvisional) pending.timer?.cancel();
    pending.hasProvisional = true;
    if (pending.isCancelled) this.#sendCancel(pending);
  }

  /** RFC 3261 9.1: a CANCEL has the branch, URI, From, To, Call-ID and CSeq number of the INVITE. */
  #sendCancel(pending: Pending): void {
    const { request, branch } = pending;
    pending.timer?.cancel();
    pending.timer = this.#options.clock.schedule(TRANSACTION_TIMEOUT_MS, () => {
      this.#giveUp(pending);
    });
    if (this.#pending.has(`${branch} CANCEL`)) return;
    const headers = ofSameTransaction(request.headers, 'CANCEL');
    this.#begin({ ...request, method: 'CANCEL', headers, body: '', onResponse: () => undefined }, branch);
  }

  /** RFC 3261 17.1.1.3: the ACK copies the INVITE, but has the To of the response. */
  #ackFailure({ request, branch }: Pending, response: SipMessage): void {
    const headers = ofSameTransaction(request.headers, 'ACK').map(([name, value]) =>
      name === 'To' ? (['To', headerOf(response, 'to')] as const) : ([name, value] as const),
    );
    const text = this.#write('ACK', request.uri, headers, '', branch);
    this.#acks.set(`${branch} INVITE`, { text, to: request.to });
    this.#options.send(text, request.to);
  }

  #resendAck(key: string): boolean {
    const ack = this.#acks.get(key);
    if (ack !== undefined) this.#options.send(ack.text, ack.to);
    return ack !== undefined;
  }

  #write(method: string, uri: string, headers: HeaderLines, body: string, branch: string): string {
    const all: HeaderLines = [['Via', this.#options.via(branch)], ['Max-Forwards', '70'], ...headers];
    return buildSip(`${method} ${uri} SIP/2.0`, all, body);
  }
}

function ofSameTransaction(headers: HeaderLines, method: string): HeaderLines {
  return headers
    .filter(([name]) => ['Route', 'From', 'To', 'Call-ID', 'CSeq'].includes(name))
    .map(([name, value]) => (name === 'CSeq' ? [name, value.replace(/\S+$/, method)] : [name, value]));
}
