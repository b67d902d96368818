/** Registration of a user agent (RFC 3261 10, RFC 5626), with digest authentication and refresh. */
import type { Timer } from '#cluster/base/clock.js';
import { headerOf, splitValues, uriIn, type HeaderLines, type SipMessage } from './sip-text.js';
import type { HostPort } from './sip-wire.js';
import type { UserAgent } from './user-agent.js';

const CHALLENGES_MAX = 2;
/** Delay after a failed refresh. A phone neither gives up nor floods the registrar. */
const RETRY_MS = 5000;
/** Delay after a lost connection. The new owner of the service address is ready by then. */
const RECONNECT_DELAY_MS = 500;

export class Registration {
  readonly #agent: UserAgent;
  readonly #server: HostPort;
  #callId = '';
  #tag = '';
  #cseq = 0;
  #refresh: Timer | undefined;
  /** Counts calls of `register`, so that only the latest one schedules a refresh. */
  #turn = 0;
  #expires = 0;
  status = 0;

  constructor(agent: UserAgent, server: HostPort) {
    this.#agent = agent;
    this.#server = server;
  }

  /**
   * Registers and returns the final status, or a local 408 on timeout.
   * @param expires In seconds.
   */
  register(expires: number): Promise<number> {
    this.#turn += 1;
    this.#expires = expires;
    const turn = this.#turn;
    this.#refresh?.cancel();
    return new Promise((resolve) => {
      this.#send(expires, [], 0, (response) => {
        const { status } = response;
        this.status = status;
        if (turn === this.#turn && expires > 0) this.#scheduleRefresh(expires, response);
        this.#emit(status);
        resolve(status);
      });
    });
  }

  /** Re-registers after the registered flow has failed, because calls can no longer arrive over it (RFC 5626 4.5). */
  onLost(peer: HostPort): void {
    const isOurs = peer.address === this.#server.address && peer.port === this.#server.port;
    if (!isOurs || this.#expires === 0 || this.status !== 200) return;
    this.status = 0;
    this.#refresh?.cancel();
    this.#refresh = this.#agent.options.clock.schedule(
      RECONNECT_DELAY_MS,
      () => void this.register(this.#expires),
    );
  }

  close(): void {
    this.#refresh?.cancel();
  }

  /** Schedules the refresh at half the granted expiry. Stops if the registrar has rejected the credentials. */
  #scheduleRefresh(expires: number, response: SipMessage): void {
    const { status } = response;
    if (status === 401 || status === 403 || status === 407) return;
    const granted = grantedSeconds(response, this.#agent.contactUri) ?? expires;
    const delayMs = status === 200 ? (granted * 1000) / 2 : RETRY_MS;
    // If the connection broke during this request, it was resent over a new one and already counts as the
    // re-registration.
    this.#refresh?.cancel();
    this.#refresh = this.#agent.options.clock.schedule(delayMs, () => void this.register(expires));
  }

  #send(
    expires: number,
    authorization: HeaderLines,
    challenges: number,
    onDone: (response: SipMessage) => void,
  ): void {
    const uri = `sip:${this.#server.address}`;
    this.#agent.transactions.request({
      method: 'REGISTER',
      uri,
      body: '',
      to: this.#server,
      headers: [...this.#headers(expires), ...authorization],
      onResponse: (response) => {
        if (response.status < 200) return;
        const again =
          challenges >= CHALLENGES_MAX ? [] : this.#agent.authorize(response, 'REGISTER', uri, challenges);
        if (again.length > 0) this.#send(expires, again, challenges + 1, onDone);
        else onDone(response);
      },
    });
  }

  #headers(expires: number): HeaderLines {
    const { user, instance, regId } = this.#agent.options;
    if (this.#callId === '') [this.#callId, this.#tag] = [this.#agent.token(12), this.#agent.token(4)];
    this.#cseq += 1;
    const aor = `<sip:${user}@${this.#server.address}>`;
    const device =
      instance === undefined ? '' : `;+sip.instance="<urn:uuid:${instance}>";reg-id=${String(regId)}`;
    return [
      ['User-Agent', 'Wardline softphone'],
      ['From', `${aor};tag=${this.#tag}`],
      ['To', aor],
      ['Call-ID', this.#callId],
      ['CSeq', `${String(this.#cseq)} REGISTER`],
      ['Contact', `<${this.#agent.contactUri}>${device}`],
      ['Expires', String(expires)],
      ...(instance === undefined ? [] : [['Supported', 'path, outbound'] as const]),
    ];
  }

  #emit(status: number): void {
    const { name, clock, onEvent } = this.#agent.options;
    onEvent({ event: 'registered', agent: name, atMs: clock.monotonicMs(), status });
  }
}

/** Returns the expiry that the registrar granted to this contact (RFC 3261 10.2.4). Pure. */
export function grantedSeconds(response: SipMessage, contactUri: string): number | undefined {
  const ours = splitValues(response.headers.get('contact') ?? []).find((one) => uriIn(one) === contactUri);
  const text = /;\s*expires=(\d+)/i.exec(ours ?? '')?.[1] ?? headerOf(response, 'expires');
  return /^[1-9]\d*$/.test(text) ? Number(text) : undefined;
}
