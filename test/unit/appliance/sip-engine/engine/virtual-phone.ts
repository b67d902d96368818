/**
 * A scripted phone for engine tests. It sends exactly what the test specifies and records what arrives at its address.
 * It never responds automatically, so a test can express any race between messages.
 */
import type { SipMessage } from '#appliance/sip-engine/message/sip-message.js';
import type { SipFlow } from '#appliance/sip-engine/transport/sip-flow.js';

export type Headers = Readonly<Record<string, string | readonly string[]>>;

export interface PhoneRequestOptions {
  readonly headers?: Headers;
  readonly body?: string;
  /** Defaults to the call's last CSeq plus one. */
  readonly cseq?: number;
  /** Defaults to a new branch. */
  readonly branch?: string;
  readonly uri?: string;
  /** Defaults to the phone's address and transport, with rport. */
  readonly via?: string;
  /** Defaults to the phone's address. An empty string omits the header. */
  readonly contact?: string;
}

export interface PhoneResponseOptions {
  readonly headers?: Headers;
  readonly body?: string;
  /** Defaults to the call's local tag. An empty string omits the tag. */
  readonly toTag?: string;
  readonly contact?: string;
}

/** The interface through which a phone sends to the engine. */
export interface PhoneNetwork {
  deliver(bytes: Buffer, flow: SipFlow): void;
}

export const SDP = 'v=0\r\no=- 1 1 IN IP4 10.77.1.50\r\ns=-\r\nt=0 0\r\nm=audio 4000 RTP/AVP 8\r\n';

/** Returns a short label for a message, such as `INVITE` or `200 INVITE`. */
export function nameOf(message: SipMessage): string {
  return message.isRequest ? message.method : `${String(message.status)} ${message.cseq.method}`;
}

function headerLines(headers: Headers = {}): string[] {
  return Object.entries(headers).flatMap(([name, values]) =>
    (typeof values === 'string' ? [values] : values).map((value) => `${name}: ${value}`),
  );
}

function textOf(lines: readonly string[], body: string, contentType?: string): string {
  const typed = body === '' || contentType !== undefined ? [] : ['Content-Type: application/sdp'];
  const all = [...lines, ...typed, `Content-Length: ${String(Buffer.byteLength(body))}`];
  return `${all.join('\r\n')}\r\n\r\n${body}`;
}

export class VirtualPhone {
  /** The phone's flow, as the engine sees it. */
  flow: SipFlow;
  readonly user: string;
  /** All received messages, oldest first. */
  readonly received: SipMessage[] = [];
  /** Replaced when the service address moves to another engine. */
  network: PhoneNetwork;
  #numbers = 0;
  #taken = 0;

  constructor(network: PhoneNetwork, user: string, flow: SipFlow) {
    this.network = network;
    this.user = user;
    this.flow = flow;
  }

  /** Returns the next number for unique Call-IDs, tags and branches. */
  nextNumber(): number {
    this.#numbers += 1;
    return this.#numbers;
  }

  get hostPort(): string {
    return `${this.flow.remoteAddress}:${String(this.flow.remotePort)}`;
  }

  get contact(): string {
    const { protocol } = this.flow;
    return `<sip:${this.user}@${this.hostPort}${protocol === 'udp' ? '' : `;transport=${protocol}`}>`;
  }

  /** Returns the names of the messages received since the last call, such as `100 INVITE, 180 INVITE`. */
  take(): string {
    const news = this.received.slice(this.#taken);
    this.#taken = this.received.length;
    return news.map(nameOf).join(', ');
  }

  /**
   * Returns the latest message with this name.
   * @throws If there is none.
   */
  last(name: string): SipMessage {
    const found = this.received.findLast((message) => nameOf(message) === name);
    if (found === undefined) {
      throw new Error(`no ${name} was received; got: ${this.received.map(nameOf).join(', ')}`);
    }
    return found;
  }

  all(name: string): readonly SipMessage[] {
    return this.received.filter((message) => nameOf(message) === name);
  }

  /** Creates an outgoing call, or the answering side of the request `incoming`. */
  call(incoming?: SipMessage): PhoneCall {
    return new PhoneCall(this, incoming);
  }

  send(text: string): void {
    this.network.deliver(Buffer.from(text), this.flow);
  }

  via(branch: string): string {
    return `SIP/2.0/${this.flow.protocol.toUpperCase()} ${this.hostPort};branch=${branch};rport`;
  }
}

/** The phone's side of a dialog or of an out-of-dialog request. */
export class PhoneCall {
  readonly phone: VirtualPhone;
  readonly callId: string;
  localTag: string;
  remoteTag = '';
  /** The local and remote From/To values, without tags. */
  readonly local: string;
  readonly remote: string;
  seq: number;
  /** The Request-URI for outgoing requests. */
  target: string;
  routes: readonly string[] = [];
  /** The text of the last request sent. */
  sentText = '';
  respondedText = '';
  branch = '';

  constructor(phone: VirtualPhone, incoming: SipMessage | undefined) {
    const number = phone.nextNumber();
    this.phone = phone;
    this.callId = incoming?.callId ?? `call-${String(number)}@${phone.user}`;
    this.localTag = `${phone.user}-${String(number)}`;
    this.remoteTag = incoming?.from.tag ?? '';
    this.local = incoming === undefined ? `<sip:${phone.user}@hospital.example>` : `<${incoming.to.uri}>`;
    this.remote = `<${incoming?.from.uri ?? 'sip:100@10.77.0.11'}>`;
    this.seq = incoming === undefined ? 0 : 500;
    this.target = incoming?.contacts[0] === undefined ? 'sip:100@10.77.0.11' : contactOf(incoming);
  }

  /** Sends a request and stores its CSeq number in `seq`. */
  request(method: string, options: PhoneRequestOptions = {}): void {
    this.seq = options.cseq ?? this.seq + 1;
    this.#send(method, this.seq, options);
  }

  /** Sends the initial INVITE, with an SDP offer unless another body is given. */
  invite(options: PhoneRequestOptions = {}): void {
    this.request('INVITE', { body: SDP, ...options });
  }

  /** Retransmits the last request. */
  repeat(): void {
    this.phone.send(this.sentText);
  }

  /** Retransmits the last response. */
  repeatResponse(): void {
    this.phone.send(this.respondedText);
  }

  /** Cancels the last INVITE, reusing its branch (RFC 3261 9.1). */
  cancel(options: PhoneRequestOptions = {}): void {
    const { seq, sentText, branch } = this;
    this.#send('CANCEL', seq, { branch, contact: '', ...options });
    this.sentText = sentText;
    this.branch = branch;
  }

  /**
   * Sends the ACK for a 2xx.
   * @param response The 2xx. Its Contact and route set apply to later requests.
   */
  ack(response: SipMessage, options: PhoneRequestOptions = {}): void {
    this.learn(response);
    this.#send('ACK', response.cseq.number, { contact: '', ...options });
  }

  /** Sends the hop-by-hop ACK for a non-2xx response, within the INVITE transaction (RFC 3261 17.1.1.3). */
  ackRefusal(response: SipMessage, options: PhoneRequestOptions = {}): void {
    this.remoteTag = response.to.tag ?? '';
    this.#send('ACK', response.cseq.number, { branch: response.via.branch ?? '', contact: '', ...options });
  }

  /** Takes the remote tag, target and route set from a dialog-creating response (RFC 3261 12.1.2). */
  learn(response: SipMessage): void {
    this.remoteTag = response.to.tag ?? '';
    const contact = response.contacts[0];
    if (contact !== undefined) this.target = contactOf(response);
    this.routes = response.headerList('Record-Route').reverse();
  }

  /** Responds to a request from the engine. */
  respond(request: SipMessage, status: number, options: PhoneResponseOptions = {}): void {
    const toTag = request.to.tag ?? options.toTag ?? this.localTag;
    const to = (request.header('To') ?? '').replace(/;tag=.*$/, '');
    const contact = options.contact ?? this.phone.contact;
    const lines = [
      `SIP/2.0 ${String(status)} Whatever`,
      ...request.headerAll('Via').map((value) => `Via: ${value}`),
      `From: ${request.header('From') ?? ''}`,
      `To: ${to}${toTag === '' ? '' : `;tag=${toTag}`}`,
      `Call-ID: ${request.callId}`,
      `CSeq: ${request.header('CSeq') ?? ''}`,
      ...(contact === '' ? [] : [`Contact: ${contact}`]),
      ...headerLines(options.headers),
    ];
    this.respondedText = textOf(
      lines,
      options.body ?? '',
      options.headers?.['Content-Type'] as string | undefined,
    );
    this.phone.send(this.respondedText);
  }

  #send(method: string, seq: number, options: PhoneRequestOptions): void {
    const branch = options.branch ?? `z9hG4bK-${this.phone.user}-${String(this.phone.nextNumber())}`;
    const contact = options.contact ?? this.phone.contact;
    const to = this.remoteTag === '' ? this.remote : `${this.remote};tag=${this.remoteTag}`;
    const lines = [
      `${method} ${options.uri ?? this.target} SIP/2.0`,
      `Via: ${options.via ?? this.phone.via(branch)}`,
      ...this.routes.map((route) => `Route: ${route}`),
      'Max-Forwards: 70',
      `From: ${this.local};tag=${this.localTag}`,
      `To: ${to}`,
      `Call-ID: ${this.callId}`,
      `CSeq: ${String(seq)} ${method}`,
      ...(contact === '' ? [] : [`Contact: ${contact}`]),
      ...headerLines(options.headers),
    ];
    this.branch = branch;
    this.sentText = textOf(
      lines,
      options.body ?? '',
      options.headers?.['Content-Type'] as string | undefined,
    );
    this.phone.send(this.sentText);
  }
}

function contactOf({ contacts }: SipMessage): string {
  return contacts === '*' ? '' : (contacts[0]?.uri ?? '');
}
