/**
 * A desk phone or carrier of the lab. It registers, calls, answers, holds and transfers, sends real media, and accepts
 * any Request-URI. No input stops it: it ignores malformed messages and reports errors as events.
 */
import type { Clock } from '#cluster/base/clock.js';
import type { Rng } from '#cluster/base/rng.js';
import { CarrierRegistrar, type Subscriber } from './carrier-registrar.js';
import { findRefusal } from './carrier-rules.js';
import { answerChallenge, chooseChallenge, isValidAuthorization, type Credentials } from './digest.js';
import type { MediaTicker } from './media-ticker.js';
import { createHairpinMedia, type MediaFaults } from './hairpin-media.js';
import {
  branchOf,
  buildResponse,
  cseqOf,
  headerOf,
  parseSip,
  endpointOf,
  splitValues,
  tagOf,
  userIn,
  type HeaderLines,
  type SipMessage,
} from './sip-text.js';
import { ServerList } from './server-list.js';
import { openWire, type HostPort, type Wire, type WireCertificate, type WireProtocol } from './sip-wire.js';
import { UaCall, type CallOptions, type CallReport, type OutgoingCall } from './ua-call.js';
import { parseReplaces } from './ua-dialog.js';
import type { UaEvent } from './ua-commands.js';
import { Registration } from './ua-registration.js';
import type { MediaOptions } from './ua-media.js';
import type { OfferedCodec } from './ua-sdp.js';
import { readNotice, type ReceivedNotify } from './ua-subscription.js';
import { Transactions } from './ua-transactions.js';

/** How incoming calls are handled. */
export type Policy =
  /** Rings for `afterMs` (not at all if 0), then answers. */
  | { readonly kind: 'answer'; readonly afterMs: number; readonly hangUpAfterMs?: number }
  /** Rings until a command answers or rejects the call. */
  | { readonly kind: 'ring' }
  | { readonly kind: 'refuse'; readonly status: number }
  /** Plays an announcement before rejecting, as carriers do (early media, RFC 3960). */
  | { readonly kind: 'announce'; readonly forMs: number; readonly status: number }
  /**
   * Hairpins calls to hospital numbers (those with this prefix) back to the appliance, as a carrier does. Other calls
   * follow `others`, or ring.
   */
  | (MediaFaults & {
      readonly kind: 'return';
      readonly prefix?: string;
      /** Passes on User-to-User, which has the mark of a test call. */
      readonly keepsMark?: boolean;
      readonly others?: Extract<Policy, { readonly kind: 'answer' }>;
      /** Calls to this number ring despite `others`. */
      readonly except?: string;
    })
  /** Neither sends nor responds, as if it had lost power. */
  | { readonly kind: 'vanish' };

export interface UserAgentOptions {
  readonly name: string;
  readonly address: string;
  /** 0 picks a free port. */
  readonly port: number;
  readonly protocol: WireProtocol;
  readonly certificate: WireCertificate | undefined;
  readonly server: HostPort;
  /** A second registrar. */
  readonly backup: HostPort | undefined;
  /** See `OpenUaCommand`. */
  readonly fallbacks: readonly HostPort[] | undefined;
  readonly retriesServers?: boolean | undefined;
  /** User part of its own URI. */
  readonly user: string;
  readonly credentials: Credentials | undefined;
  readonly instance: string | undefined;
  readonly regId: number;
  readonly hz: number;
  readonly rtpEvery: number;
  readonly firstSequence: number | undefined;
  readonly loseEvery: number;
  readonly rtcpIntervalMs: number;
  readonly codecs: readonly OfferedCodec[];
  readonly isSecure: boolean;
  /** See `OpenUaCommand`. */
  readonly isStrictSrtp?: boolean;
  /** For a carrier: the account that may register with it. */
  readonly subscriber: Subscriber | undefined;
  readonly policy: Policy;
  /** See `OpenUaCommand`. */
  readonly remoteAnswer: 'talk' | 'header' | 'none';
  readonly challengesResync?: boolean | undefined;
  readonly clock: Clock;
  readonly rng: Rng;
  readonly ticker: MediaTicker;
  readonly onEvent: (event: UaEvent) => void;
}

const ALLOW = 'INVITE, ACK, CANCEL, BYE, OPTIONS, REFER, NOTIFY, INFO, UPDATE, MESSAGE';

export class UserAgent {
  readonly options: UserAgentOptions;
  readonly calls = new Map<string, UaCall>();
  readonly transactions: Transactions;
  readonly #registration: Registration;
  readonly #backup: Registration | undefined;
  readonly #fallbacks: readonly Registration[];
  readonly servers: ServerList;
  readonly registrar: CarrierRegistrar | undefined;
  readonly notices: ReceivedNotify[] = [];
  /** Call-IDs of its subscriptions. */
  readonly #subscriptions = new Set<string>();
  readonly #byDialog = new Map<string, UaCall>();
  readonly #byBranch = new Map<string, UaCall>();
  #wire: Wire | undefined;
  #policy: Policy;
  #made = 0;

  constructor(options: UserAgentOptions) {
    this.options = options;
    this.#policy = options.policy;
    this.transactions = new Transactions({
      clock: options.clock,
      isReliable: options.protocol !== 'udp',
      send: (text, to) => {
        this.send(text, to);
      },
      via: (branch) => this.#via(branch),
      newBranch: () => `z9hG4bK${this.token(8)}`,
    });
    this.#registration = new Registration(this, options.server);
    const { subscriber, backup, fallbacks = [], clock } = options;
    this.#fallbacks = fallbacks.map((server) => new Registration(this, server));
    this.servers = new ServerList([options.server, ...fallbacks], clock);
    this.#backup = backup === undefined ? undefined : new Registration(this, backup);
    this.registrar =
      subscriber === undefined ? undefined : new CarrierRegistrar(subscriber, this.token(), clock);
  }

  async open(): Promise<void> {
    const { protocol, address, port, certificate } = this.options;
    const onMessage = (text: string, from: HostPort): void => {
      this.attempt(() => {
        this.#receive(text, from);
      });
    };
    const onLost = (peer: HostPort): void => {
      for (const registration of [this.#registration, this.#backup, ...this.#fallbacks])
        registration?.onLost(peer);
    };
    this.#wire = await openWire({ protocol, local: { address, port }, certificate, onMessage, onLost });
  }

  close(): void {
    this.#registration.close();
    this.#backup?.close();
    for (const registration of this.#fallbacks) registration.close();
    this.transactions.close();
    for (const call of this.calls.values()) call.stop();
    this.#wire?.close();
  }

  get policy(): Policy {
    return this.#policy;
  }

  set policy(policy: Policy) {
    this.#policy = policy;
    for (const call of this.calls.values()) call.rtp.isMuted = policy.kind === 'vanish';
  }

  get local(): HostPort {
    return this.#wire?.local ?? { address: this.options.address, port: 0 };
  }

  get contactUri(): string {
    const { user, protocol } = this.options;
    const { address, port } = this.local;
    const transport = protocol === 'udp' ? '' : `;transport=${protocol}`;
    return `sip:${user}@${address}:${String(port)}${transport}`;
  }

  /** Headers for messages that create a dialog or refresh its target. */
  get capabilityHeaders(): HeaderLines {
    return [
      ['Contact', `<${this.contactUri}>`],
      ['Allow', ALLOW],
      ['Supported', 'replaces'],
      ...(this.options.remoteAnswer === 'talk' ? [['Allow-Events', 'talk'] as const] : []),
    ];
  }

  get mediaOptions(): Omit<MediaOptions, 'onKey'> {
    const { hz, clock, rng, address, codecs, isSecure, firstSequence, rtpEvery } = this.options;
    const { loseEvery, rtcpIntervalMs, isStrictSrtp = false } = this.options;
    return {
      hz,
      clock,
      rng,
      address,
      codecs,
      isSecure,
      isStrictSrtp,
      firstSequence,
      rtpEvery,
      loseEvery,
      rtcpIntervalMs,
    };
  }

  token(bytes = 6): string {
    return Buffer.from(this.options.rng.bytes(bytes)).toString('hex');
  }

  /** Accepts NOTIFYs with this Call-ID as part of a local subscription. */
  expectNotices(callId: string): void {
    this.#subscriptions.add(callId);
  }

  /**
   * Registers, keeps the registration refreshed and returns the final status.
   * @param expires In seconds; 0 unregisters.
   */
  async register(expires: number): Promise<number> {
    // A fallback server may be unreachable, so its response is not awaited.
    for (const registration of this.#fallbacks) void registration.register(expires);
    const [status] = await Promise.all([
      this.#registration.register(expires),
      this.#backup?.register(expires),
    ]);
    return status;
  }

  async call(call: OutgoingCall): Promise<UaCall> {
    const made = this.#newCall(call);
    try {
      await made.call(call);
    } catch (error) {
      made.stop();
      this.#forget(made);
      throw error;
    }
    this.#byDialog.set(dialogKey(made.sipCallId, made.localTag), made);
    return made;
  }

  /** Returns the servers to try for a call, in order. */
  serversFor(to: string): readonly HostPort[] {
    const { server, fallbacks } = this.options;
    if (fallbacks === undefined || /^sips?:/i.test(to)) return [server];
    return this.servers.inOrder(this.registrar?.contacts ?? []);
  }

  /** Resolves a call's destination: a number goes to the server, a URI with an IP address goes to that address. */
  resolveTarget(
    to: string,
    server = this.options.server,
  ): {
    readonly target: string;
    readonly remoteUri: string;
    readonly peer: HostPort;
  } {
    if (/^sips?:/i.test(to)) return { target: to, remoteUri: `<${to}>`, peer: endpointOf(to) ?? server };
    const target = `sip:${to}@${server.address}:${String(server.port)}`;
    return { target, remoteUri: `<sip:${to}@${server.address}>`, peer: server };
  }

  reports(): readonly CallReport[] {
    return [...this.calls.values()].map((call) => call.report());
  }

  /** Forgets ended calls and returns their final reports. */
  forgetEnded(): readonly CallReport[] {
    const ended = [...this.calls.values()].filter((call) => call.isOver);
    return ended.map((call) => {
      this.#forget(call);
      return call.report();
    });
  }

  /**
   * Returns the authorization header for a challenge, or no headers if it cannot be answered.
   * @param attempts Number of failed attempts. A retry is made only for a stale nonce.
   */
  authorize(response: SipMessage, method: string, uri: string, attempts: number): HeaderLines {
    const { credentials } = this.options;
    if (response.status !== 401 && response.status !== 407) return [];
    const isProxy = response.status === 407;
    const values = response.headers.get(isProxy ? 'proxy-authenticate' : 'www-authenticate') ?? [];
    const challenge = chooseChallenge(values);
    if (challenge === undefined || credentials === undefined) return [];
    if (attempts > 0 && !challenge.isStale) return [];
    const value = answerChallenge(challenge, credentials, method, uri, this.token(8));
    return [[isProxy ? 'Proxy-Authorization' : 'Authorization', value]];
  }

  respond(
    request: SipMessage,
    from: HostPort,
    status: number,
    toTag: string,
    more: HeaderLines = [],
    body = '',
  ): void {
    const headers = [...(status > 100 ? this.capabilityHeaders : []), ...more];
    this.transactions.respond(request, from, buildResponse(request, status, toTag, headers, body));
  }

  respondUntilAck(
    request: SipMessage,
    from: HostPort,
    status: number,
    toTag: string,
    more: HeaderLines,
    body: string,
    onNoAck: () => void,
  ): void {
    const text = buildResponse(request, status, toTag, [...this.capabilityHeaders, ...more], body);
    this.transactions.respondUntilAck(request, from, text, onNoAck);
  }

  /** Sends a serialised message. */
  send(text: string, to: HostPort): void {
    if (this.#policy.kind !== 'vanish') this.#wire?.send(text, to);
  }

  /**
   * Runs `act` and reports any error as a `fault` event, so that one message cannot stop the user agent or the process.
   */
  attempt(act: () => void | Promise<void>): void {
    const reportFault = (error: unknown): void => {
      const { name, clock, onEvent } = this.options;
      const text = error instanceof Error ? error.message : String(error);
      onEvent({ event: 'fault', agent: name, atMs: clock.monotonicMs(), text });
    };
    try {
      act()?.catch(reportFault);
    } catch (error) {
      reportFault(error);
    }
  }

  #via(branch: string): string {
    const { address, port } = this.local;
    return `SIP/2.0/${this.options.protocol.toUpperCase()} ${address}:${String(port)};branch=${branch};rport`;
  }

  #receive(text: string, from: HostPort): void {
    if (this.#policy.kind === 'vanish') return;
    const message = parseSip(text);
    if (message === undefined) return;
    if (message.status > 0) this.#onResponse(message);
    else this.#onRequest(message, from);
  }

  #onResponse(response: SipMessage): void {
    if (this.transactions.onResponse(response) || cseqOf(response).method !== 'INVITE') return;
    const tag = tagOf(headerOf(response, 'from'));
    this.#byDialog.get(dialogKey(headerOf(response, 'call-id'), tag))?.onLateResponse(response);
  }

  #onRequest(request: SipMessage, from: HostPort): void {
    if (request.method === 'ACK') this.transactions.onAck(request);
    else if (this.transactions.isRepeated(request)) return;
    const tag = tagOf(headerOf(request, 'to'));
    const call =
      request.method === 'CANCEL'
        ? this.#byBranch.get(branchOf(request))
        : this.#byDialog.get(dialogKey(headerOf(request, 'call-id'), tag));
    if (call !== undefined && !call.isOver) call.onRequest(request, from);
    else if (request.method === 'NOTIFY' && this.#subscriptions.has(headerOf(request, 'call-id'))) {
      this.notices.push(readNotice(request));
      this.respond(request, from, 200, '');
    } else if (headerOf(request, 'event').startsWith('check-sync')) this.#onResync(request, from);
    else if (request.method === 'INVITE' && tag === '') this.#onInvite(request, from);
    else if (request.method === 'REGISTER' && this.registrar !== undefined) {
      const { status, headers } = this.registrar.answer(request, from);
      this.transactions.respond(request, from, buildResponse(request, status, this.token(4), headers, ''));
    } else if (request.method !== 'ACK')
      this.respond(request, from, outOfDialogStatus(request.method, tag), this.token(4));
  }

  #onResync(request: SipMessage, from: HostPort): void {
    const { challengesResync = false, credentials } = this.options;
    const [realm, nonce] = ['phone', headerOf(request, 'call-id').replaceAll(/\W/g, '')];
    const digest = {
      realm,
      nonce,
      algorithm: 'MD5',
      opaque: undefined,
      hasQop: false,
      isStale: false,
    } as const;
    const isAllowed =
      !challengesResync ||
      (credentials !== undefined &&
        isValidAuthorization(headerOf(request, 'authorization'), digest, credentials, 'NOTIFY'));
    if (isAllowed) this.notices.push(readNotice(request));
    const challenge = [
      'WWW-Authenticate',
      `Digest realm="${realm}", nonce="${nonce}", algorithm=MD5`,
    ] as const;
    this.respond(request, from, isAllowed ? 200 : 401, this.token(4), isAllowed ? [] : [challenge]);
  }

  #onInvite(request: SipMessage, from: HostPort): void {
    const unknown = splitValues(request.headers.get('require') ?? []).filter((one) => one !== 'replaces');
    if (unknown.length > 0) {
      this.#reject(request, from, 420, [['Unsupported', unknown.join(', ')]]);
      return;
    }
    const rules = this.options.subscriber?.rules;
    const isRegistered = this.registrar?.contacts.some(({ address }) => address === from.address) === true;
    const refusal = rules && findRefusal(rules, request, isRegistered);
    if (refusal !== undefined) {
      this.#reject(request, from, refusal);
      return;
    }
    const replaces = headerOf(request, 'replaces');
    const replaced = replaces === '' ? undefined : this.#findReplaced(replaces);
    if (replaces !== '' && replaced === undefined) this.#reject(request, from, 481);
    else this.attempt(() => this.#takeCall(request, from, replaced));
  }

  async #takeCall(request: SipMessage, from: HostPort, replaced: UaCall | undefined): Promise<void> {
    const isAutoAnswer = replaced !== undefined || this.#isAskedToAnswer(request);
    const policy: Policy = isAutoAnswer ? { kind: 'answer', afterMs: 0 } : this.#policy;
    if (policy.kind === 'return' && userIn(request.uri).startsWith(policy.prefix ?? '')) {
      await this.#returnCall(request, from, policy);
      return;
    }
    const call = this.#newCall({});
    const { others = policy, except } = policy.kind === 'return' ? policy : {};
    const isExcepted = except !== undefined && userIn(request.uri).endsWith(except);
    const isTaken = call.ringFor(request, from, isExcepted ? policy : others);
    this.#byDialog.set(dialogKey(call.sipCallId, call.localTag), call);
    this.#byBranch.set(call.inviteBranch, call);
    try {
      await isTaken;
    } catch (error) {
      call.reject(500);
      throw error;
    }
    // RFC 3891 3: the recipient of Replaces sends a BYE on the replaced dialog.
    if (call.isUp) replaced?.hangUp();
  }

  #isAskedToAnswer(request: SipMessage): boolean {
    const wouldRing = this.#policy.kind === 'ring' || this.#policy.kind === 'answer';
    const isAsked = /;\s*answer-after=0/.test(headerOf(request, 'call-info'));
    return this.options.remoteAnswer !== 'none' && wouldRing && isAsked;
  }

  async #returnCall(
    request: SipMessage,
    from: HostPort,
    { keepsMark = false, ...faults }: Extract<Policy, { kind: 'return' }>,
  ): Promise<void> {
    const [inside, outside] = createHairpinMedia({ ...this.mediaOptions, onKey: () => undefined }, faults);
    const back: { call?: UaCall } = {};
    const call = this.#newCall({
      media: inside,
      onOver: () => {
        back.call?.hangUp();
      },
    });
    const isTaken = call.ringFor(request, from, { kind: 'ring' });
    this.#byDialog.set(dialogKey(call.sipCallId, call.localTag), call);
    this.#byBranch.set(call.inviteBranch, call);
    await isTaken;
    inside.acceptOffer(request.body);
    const { caller, dialled } = call.report();
    const mark = keepsMark ? headerOf(request, 'user-to-user') : '';
    back.call = await this.call({
      to: dialled,
      from: caller,
      headers: mark === '' ? [] : [['User-to-User', mark]],
      media: outside,
      onStatus: (status) => {
        if (status >= 300) call.reject(status);
        else if (status >= 200 && !call.isOver) call.answer();
      },
      onOver: () => {
        call.hangUp();
      },
    });
    // A CANCEL may have arrived while the second leg was being opened.
    if (call.isOver) back.call.hangUp();
  }

  #reject(request: SipMessage, from: HostPort, status: number, more: HeaderLines = []): void {
    this.respondUntilAck(request, from, status, this.token(4), more, '', () => undefined);
  }

  #findReplaced(value: string): UaCall | undefined {
    const dialog = parseReplaces(value);
    if (dialog === undefined) return undefined;
    return [...this.calls.values()].find((call) => call.isUp && call.isDialog(dialog));
  }

  #newCall(options: CallOptions): UaCall {
    this.#made += 1;
    const call = new UaCall(this, `${this.options.name}-${String(this.#made)}`, options);
    this.calls.set(call.id, call);
    return call;
  }

  #forget(call: UaCall): void {
    this.calls.delete(call.id);
    this.#byDialog.delete(dialogKey(call.sipCallId, call.localTag));
    this.#byBranch.delete(call.inviteBranch);
  }
}

function dialogKey(callId: string, localTag: string): string {
  return `${callId} ${localTag}`;
}

/** Returns the response status for a request that matches no call. */
function outOfDialogStatus(method: string, toTag: string): number {
  if (method === 'OPTIONS' || method === 'MESSAGE') return 200;
  // MWI and BLF notifications may be unsolicited.
  return method === 'NOTIFY' && toTag === '' ? 200 : 481;
}
