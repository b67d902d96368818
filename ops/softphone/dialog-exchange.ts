/** Sends the requests and responses of one dialog, handling CSeq, next hop, digest authentication and ACK. */
import { cseqOf, endpointOf, type HeaderLines, type SipMessage } from './sip-text.js';
import type { HostPort } from './sip-wire.js';
import type { UaDialog } from './ua-dialog.js';
import type { UserAgent } from './user-agent.js';

export const SDP_HEADER: HeaderLines = [['Content-Type', 'application/sdp']];
/** One challenge, plus one for a stale nonce. */
const CHALLENGES_MAX = 2;

export interface ExchangeRequest {
  readonly method: string;
  readonly headers?: HeaderLines;
  readonly body?: string;
  readonly onResponse?: (response: SipMessage) => void;
}

export class DialogExchange {
  readonly dialog: UaDialog;
  /** Source of the peer's most recent message. */
  peer: HostPort;
  readonly #agent: UserAgent;
  readonly #acks = new Map<number, string>();
  /** Branch of the last INVITE sent, needed for its CANCEL. */
  inviteBranch = '';

  constructor(agent: UserAgent, dialog: UaDialog, peer: HostPort) {
    this.#agent = agent;
    this.dialog = dialog;
    this.peer = peer;
  }

  /**
   * The next hop. TCP and TLS use the Contact, because the peer's connection may be closed and nothing listens on its
   * source port.
   */
  get #next(): HostPort {
    const isStream = this.#agent.options.protocol !== 'udp';
    return (isStream ? endpointOf(this.dialog.target) : undefined) ?? this.peer;
  }

  /**
   * Sends a request and answers digest challenges.
   * @param mayAuthenticate If it returns false, a challenge is passed on like any other response.
   */
  request(request: ExchangeRequest, mayAuthenticate: () => boolean = () => true): void {
    this.#send(request, mayAuthenticate, [], 0);
  }

  /** Sends a request and resolves to its final status, or to a local 408 on timeout. */
  requestStatus(method: string, headers: HeaderLines = [], body = ''): Promise<number> {
    return new Promise((resolve) => {
      const onResponse = ({ status }: SipMessage): void => {
        if (status >= 200) resolve(status);
      };
      this.request({ method, headers, body, onResponse });
    });
  }

  cancel(): void {
    this.#agent.transactions.cancel(this.inviteBranch);
  }

  /**
   * Acknowledges a 2xx response to an INVITE.
   * @param response The ACK uses its CSeq number, regardless of later requests (RFC 3261 13.2.2.4).
   * @param sdp The answer to an offer in the response.
   */
  ack(response: SipMessage, sdp = ''): void {
    const { number } = cseqOf(response);
    const headers = [...this.dialog.headers('ACK', number), ...(sdp === '' ? [] : SDP_HEADER)];
    this.#acks.set(number, this.#agent.transactions.ack(this.dialog.target, headers, this.#next, sdp));
  }

  /** Resends the ACK for a retransmitted 2xx. */
  resendAck(response: SipMessage): void {
    const ack = this.#acks.get(cseqOf(response).number);
    if (ack !== undefined && response.status >= 200 && response.status < 300)
      this.#agent.send(ack, this.#next);
  }

  respond(request: SipMessage, from: HostPort, status: number, sdp = ''): void {
    const more = sdp === '' ? [] : SDP_HEADER;
    this.#agent.respond(request, from, status, this.dialog.localTag, more, sdp);
  }

  /**
   * Retransmits a response until its ACK arrives.
   * @param onNoAck Called if no ACK arrives.
   */
  respondUntilAck(
    request: SipMessage,
    from: HostPort,
    status: number,
    sdp = '',
    onNoAck: () => void = () => undefined,
  ): void {
    const more = sdp === '' ? [] : SDP_HEADER;
    this.#agent.respondUntilAck(request, from, status, this.dialog.localTag, more, sdp, onNoAck);
  }

  #send(
    request: ExchangeRequest,
    mayAuthenticate: () => boolean,
    authorization: HeaderLines,
    challenges: number,
  ): void {
    const { method, headers = [], body = '', onResponse } = request;
    const { target: uri } = this.dialog;
    const branch = this.#agent.transactions.request({
      method,
      uri,
      body,
      to: this.#next,
      headers: [...this.dialog.nextHeaders(method), ...headers, ...authorization],
      onResponse: (response) => {
        const proof =
          challenges < CHALLENGES_MAX && mayAuthenticate()
            ? this.#agent.authorize(response, method, uri, challenges)
            : [];
        if (proof.length > 0) this.#send(request, mayAuthenticate, proof, challenges + 1);
        else onResponse?.(response);
      },
    });
    if (method === 'INVITE') this.inviteBranch = branch;
  }
}
