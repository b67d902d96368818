/** One call of a user agent: its progress, its dialog and its media. */
import type { Timer } from '#cluster/base/clock.js';
import type { RtpReport, RtpStream } from './rtp-stream.js';
import { DialogExchange, SDP_HEADER, type ExchangeRequest } from './dialog-exchange.js';
import { FAILOVER_MS } from './server-list.js';
import { branchOf, headerOf, userIn, type HeaderLines, type SipMessage } from './sip-text.js';
import type { HostPort } from './sip-wire.js';
import { UaDialog, type ReplacedDialog } from './ua-dialog.js';
import { UaMedia, type MediaOptions } from './ua-media.js';
import type { CallEvent } from './ua-commands.js';
import { UaTransfer } from './ua-transfer.js';
import type { Policy, UserAgent } from './user-agent.js';

export type CallProgress = 'calling' | 'ringing' | 'up' | 'over';
type Moment = 'invite' | 'ringing' | 'up' | 'over';

export interface CallReport {
  readonly id: string;
  readonly agent: string;
  readonly isIncoming: boolean;
  readonly progress: CallProgress;
  /** Final response status, also of a rejected incoming call. 0 until there is one. */
  readonly status: number;
  /** User part of From. */
  readonly caller: string;
  /** User part of the Request-URI. */
  readonly dialled: string;
  readonly sipCallId: string;
  /**
   * Times of the INVITE, the 180, the 2xx and the end, in CLOCK_MONOTONIC ms, which is comparable between processes.
   */
  readonly times: Readonly<Partial<Record<Moment, number>>>;
  readonly isHeld: boolean;
  /** Status codes of NOTIFYs about a transfer. */
  readonly referred: readonly number[];
  readonly endedBy: 'us' | 'them' | undefined;
  readonly audio: RtpReport;
}

export interface CallOptions {
  /** If undefined, the call creates its own media. */
  readonly media?: UaMedia;
  readonly onOver?: () => void;
  /** Sends one RTP packet every this many 20 ms ticks; 0 sends none. */
  readonly rtpEvery?: number;
  /** Measured from the answer. */
  readonly hangUpAfterMs?: number;
}

export interface OutgoingCall extends CallOptions {
  /** A number, or a URI that includes the destination. */
  readonly to: string;
  /** User part of To, if it differs from `to`. */
  readonly dialled?: string;
  /** User part of From. */
  readonly from?: string;
  readonly headers?: HeaderLines;
  /** Sends no offer and answers the offer in the 200 (RFC 3261 13.2.1). */
  readonly isDelayedOffer?: boolean;
  /** Called for each provisional response and for the final one. */
  readonly onStatus?: (status: number) => void;
}

export class UaCall {
  readonly id: string;
  readonly #agent: UserAgent;
  readonly #media: UaMedia;
  readonly #hangUpAfterMs: number | undefined;
  readonly #onOver: (() => void) | undefined;
  #exchange: DialogExchange;
  #transfer: UaTransfer;
  #isIncoming = false;
  #progress: CallProgress = 'calling';
  #status = 0;
  #caller = '';
  #dialled = '';
  #times: Partial<Record<Moment, number>> = {};
  #endedBy: 'us' | 'them' | undefined;
  /** The INVITE of an incoming call. */
  #invite: SipMessage | undefined;
  #isCancelled = false;
  #isReinviting = false;
  /** Set when the local offer went into a 2xx, so that the ACK carries the answer. */
  #awaitsAnswer = false;
  #isDelayedOffer = false;
  #onStatus: (status: number) => void = () => undefined;
  #timer: Timer | undefined;

  constructor(agent: UserAgent, id: string, options: CallOptions = {}) {
    this.#agent = agent;
    this.id = id;
    this.#hangUpAfterMs = options.hangUpAfterMs;
    this.#onOver = options.onOver;
    this.#media = options.media ?? new UaMedia(this.#mediaOptions(options));
    const { server } = agent.options;
    const placeholder = { callId: '', localTag: '', localUri: '', remoteUri: '', target: '' };
    this.#exchange = new DialogExchange(agent, UaDialog.calling(placeholder), server);
    this.#transfer = this.#newTransfer();
  }

  #mediaOptions({ rtpEvery }: CallOptions): MediaOptions {
    return {
      ...this.#agent.mediaOptions,
      ...(rtpEvery === undefined ? {} : { rtpEvery }),
      onKey: (key) => {
        this.#emit({ event: 'key', key });
      },
    };
  }

  get rtp(): RtpStream {
    return this.#media.rtp;
  }

  get isOver(): boolean {
    return this.#progress === 'over';
  }

  get isUp(): boolean {
    return this.#progress === 'up';
  }

  get progress(): CallProgress {
    return this.#progress;
  }

  get invite(): SipMessage | undefined {
    return this.#invite;
  }

  /** The Call-ID, used to match messages to this call. */
  get sipCallId(): string {
    return this.#exchange.dialog.callId;
  }

  get localTag(): string {
    return this.#exchange.dialog.localTag;
  }

  get inviteBranch(): string {
    return this.#isIncoming && this.#invite !== undefined
      ? branchOf(this.#invite)
      : this.#exchange.inviteBranch;
  }

  isDialog({ callId, localTag, remoteTag }: ReplacedDialog): boolean {
    const { dialog } = this.#exchange;
    return dialog.callId === callId && dialog.localTag === localTag && dialog.remoteTag === remoteTag;
  }

  /** Reports the received audio as events from now on. */
  listen(): void {
    this.rtp.onAudio = (audio) => {
      this.#emit({ event: 'audio', audio: Buffer.from(audio).toString('base64') });
    };
  }

  report(): CallReport {
    return {
      id: this.id,
      agent: this.#agent.options.name,
      isIncoming: this.#isIncoming,
      progress: this.#progress,
      status: this.#status,
      caller: this.#caller,
      dialled: this.#dialled,
      sipCallId: this.sipCallId,
      times: this.#times,
      isHeld: this.#media.isHeld,
      referred: this.#transfer.referred,
      endedBy: this.#endedBy,
      audio: this.rtp.report(),
    };
  }

  /**
   * Places the call.
   * @throws A system error if no media port can be bound.
   */
  async call({
    to,
    from,
    dialled,
    headers = [],
    isDelayedOffer = false,
    onStatus,
  }: OutgoingCall): Promise<void> {
    const { server, user, address } = this.#agent.options;
    const { target, peer, ...way } = this.#agent.resolveTarget(to);
    const remoteUri = dialled === undefined ? way.remoteUri : `<sip:${dialled}@${server.address}>`;
    this.#caller = from ?? user;
    this.#dialled = userIn(target);
    if (onStatus !== undefined) this.#onStatus = onStatus;
    const dialog = UaDialog.calling({
      callId: `${this.#agent.token(12)}@${address}`,
      localTag: this.#agent.token(5),
      target,
      remoteUri,
      localUri: `<sip:${this.#caller}@${server.address}>`,
    });
    this.#begin(dialog, peer);
    await this.#media.open();
    this.#mark('invite');
    this.#isDelayedOffer = isDelayedOffer;
    const request = {
      method: 'INVITE',
      headers: [...this.#agent.capabilityHeaders, ...headers, ...(isDelayedOffer ? [] : SDP_HEADER)],
      body: isDelayedOffer ? '' : this.#media.offer(),
    };
    this.#sendInvite(request, to, this.#agent.serversFor(to));
  }

  /** Sends the INVITE to the first server, and to the next after a 503 or if there is no response (RFC 3263 4.3). */
  #sendInvite(request: ExchangeRequest, to: string, [server, ...others]: readonly HostPort[]): void {
    const { target, peer } = this.#agent.resolveTarget(to, server);
    this.#exchange.dialog.retarget(target);
    this.#exchange.peer = peer;
    const mayFailOver = (): boolean => others.length > 0 && !this.#isCancelled;
    let isAbandoned = false;
    const onResponse = (response: SipMessage): void => {
      if (isAbandoned) return;
      if (others.length > 0 && !this.isOver) this.#timer?.cancel();
      if (response.status === 503 && mayFailOver()) this.#sendInvite(request, to, others);
      else this.#onInviteResponse(response);
    };
    this.#exchange.request({ ...request, onResponse }, () => !this.#isCancelled && !isAbandoned);
    if (others.length === 0) return;
    const branch = this.#exchange.inviteBranch;
    this.#later(FAILOVER_MS, () => {
      // A new branch means that the server has responded with a challenge.
      if (!mayFailOver() || branch !== this.#exchange.inviteBranch) return;
      isAbandoned = true;
      this.#agent.transactions.abandon(branch);
      this.#agent.servers.onSilent(peer);
      this.#sendInvite(request, to, this.#agent.options.retriesServers === true ? [...others, peer] : others);
    });
  }

  #begin(dialog: UaDialog, peer: HostPort): void {
    this.#exchange = new DialogExchange(this.#agent, dialog, peer);
    this.#transfer = this.#newTransfer();
  }

  #newTransfer(): UaTransfer {
    return new UaTransfer({
      agent: this.#agent,
      exchange: this.#exchange,
      emit: (event) => {
        this.#emit(event);
      },
      isOver: () => this.isOver,
    });
  }

  #onInviteResponse(response: SipMessage): void {
    const { status } = response;
    if (this.isOver) return;
    if (status < 200) {
      // Early media: an announcement or the carrier's ringback tone.
      if (response.body !== '') this.#media.acceptAnswer(response.body);
      if (status > 100) this.#become('ringing');
    } else if (status >= 300) {
      this.#status = status;
      this.#end(this.#isCancelled ? 'us' : 'them');
    } else {
      this.#exchange.dialog.learn(response);
      this.#status = status;
      if (this.#isDelayedOffer) {
        const isTaken = this.#media.acceptOffer(response.body);
        this.#exchange.ack(response, this.#media.answer());
        this.#goUp(isTaken);
      } else {
        this.#exchange.ack(response);
        this.#goUp(this.#media.acceptAnswer(response.body));
      }
      if (this.#isCancelled) this.hangUp();
    }
    this.#onStatus(status);
  }

  /** Handles a retransmitted 2xx by resending the ACK. */
  onLateResponse(response: SipMessage): void {
    this.#exchange.resendAck(response);
  }

  /**
   * Handles an incoming INVITE according to the policy.
   * @throws A system error if no media port can be bound.
   */
  async ringFor(request: SipMessage, from: HostPort, policy: Policy): Promise<void> {
    this.#isIncoming = true;
    this.#invite = request;
    this.#begin(UaDialog.called(request, this.#agent.token(5)), from);
    this.#caller = userIn(headerOf(request, 'from'));
    this.#dialled = userIn(request.uri);
    this.#mark('invite');
    this.#emit({ event: 'incoming', caller: this.#caller, dialled: this.#dialled, uri: request.uri });
    this.#exchange.respond(request, from, 100);
    await this.#media.open();
    // The caller may have hung up in the meantime.
    if (!this.isOver) this.#applyPolicy(policy);
  }

  #applyPolicy(policy: Policy): void {
    if (policy.kind === 'refuse') {
      this.reject(policy.status);
      return;
    }
    if (policy.kind === 'answer' && policy.afterMs === 0) {
      this.answer(policy.hangUpAfterMs);
      return;
    }
    if (policy.kind === 'announce') {
      this.#announce(policy);
      return;
    }
    // Record the time before sending the 180, so that the peer cannot see it earlier than reported.
    this.#become('ringing');
    if (this.#invite !== undefined) this.#exchange.respond(this.#invite, this.#exchange.peer, 180);
    if (policy.kind === 'answer')
      this.#later(policy.afterMs, () => {
        this.answer(policy.hangUpAfterMs);
      });
  }

  #announce({ forMs, status }: Extract<Policy, { readonly kind: 'announce' }>): void {
    const request = this.#invite;
    if (request === undefined || !this.#media.acceptOffer(request.body)) {
      this.reject(488);
      return;
    }
    this.#become('ringing');
    this.#exchange.respond(request, this.#exchange.peer, 183, this.#media.answer());
    this.#agent.options.ticker.add(this.rtp);
    this.#later(forMs, () => {
      this.reject(status);
    });
  }

  /**
   * Answers an incoming call.
   * @throws Error if the call is not incoming and unanswered.
   */
  answer(hangUpAfterMs?: number): void {
    const request = this.#invite;
    const isOpen = this.#progress === 'ringing' || this.#progress === 'calling';
    if (request === undefined || !isOpen) throw new Error('there is nothing to answer');
    this.#timer?.cancel();
    this.#awaitsAnswer = request.body === '';
    if (!this.#awaitsAnswer && !this.#media.acceptOffer(request.body)) {
      this.reject(488);
      return;
    }
    this.#status = 200;
    this.#mark('up');
    this.#accept(request, this.#exchange.peer);
    this.#goUp(true, hangUpAfterMs);
  }

  /** Rejects an incoming call. Does nothing if it has been answered or has ended. */
  reject(status: number): void {
    if (this.#isIncoming && this.#progress !== 'up') this.#sendRejection(status, 'us');
  }

  /** Ends the call with a BYE, a CANCEL or a rejection, depending on its state. */
  hangUp(): void {
    if (this.isOver) return;
    if (this.isUp) {
      this.#exchange.request({ method: 'BYE' });
      this.#end('us');
    } else if (this.#isIncoming) this.reject(480);
    else {
      this.#isCancelled = true;
      this.#exchange.cancel();
    }
  }

  /**
   * Holds or resumes the call and returns the final status of the re-INVITE.
   * @param direction SDP direction while on hold.
   */
  hold(isHolding: boolean, direction: 'sendonly' | 'inactive' = 'sendonly'): Promise<number> {
    this.#assertUp();
    this.#media.direction = isHolding ? direction : 'sendrecv';
    return this.reinvite();
  }

  /** Sends a re-INVITE and returns its final status. */
  reinvite(): Promise<number> {
    this.#assertUp();
    this.#isReinviting = true;
    const { dialog } = this.#exchange;
    return new Promise((resolve) => {
      const onResponse = (response: SipMessage): void => {
        if (response.status < 200) return;
        this.#isReinviting = false;
        if (response.status < 300) {
          dialog.refreshTarget(response);
          this.#exchange.ack(response);
          this.#media.acceptAnswer(response.body);
        }
        resolve(response.status);
      };
      const headers = [...this.#agent.capabilityHeaders, ...SDP_HEADER];
      this.#exchange.request({ method: 'INVITE', headers, body: this.#media.offer(), onResponse });
    });
  }

  /**
   * Transfers the call with a REFER and returns its final status.
   * @param to A number or a URI.
   * @param replaced The call to replace, for an attended transfer.
   */
  refer(to: string, replaced?: UaCall): Promise<number> {
    this.#assertUp();
    const replaces = replaced === undefined ? undefined : replaced.#exchange.dialog.replaces;
    return this.#transfer.refer(to, replaces);
  }

  /** Sends any other in-dialog request and returns its final status. */
  request(method: string, headers: HeaderLines = [], body = ''): Promise<number> {
    this.#assertUp();
    return this.#exchange.requestStatus(method, headers, body);
  }

  onRequest(request: SipMessage, from: HostPort): void {
    if (this.#agent.options.protocol === 'udp') this.#exchange.peer = from;
    switch (request.method) {
      case 'ACK':
        if (this.#awaitsAnswer && request.body !== '') this.#media.acceptAnswer(request.body);
        this.#awaitsAnswer = false;
        return;
      case 'CANCEL':
      case 'BYE':
        this.#onEnd(request, from);
        return;
      case 'INVITE':
        this.#onReinvite(request, from);
        return;
      case 'UPDATE':
        this.#onUpdate(request, from);
        return;
      case 'REFER':
        this.#transfer.onRefer(request, from);
        return;
      default:
        if (request.method === 'NOTIFY') this.#transfer.onNotify(request);
        this.#exchange.respond(request, from, 200);
        if (request.method === 'NOTIFY' && headerOf(request, 'event') === 'talk') this.#onTalk();
    }
  }

  /** The `talk` event answers a ringing call and resumes a held one. */
  #onTalk(): void {
    if (this.#isIncoming && this.#progress === 'ringing') this.answer();
    else if (this.isUp && this.#media.direction !== 'sendrecv') void this.hold(false);
  }

  /** Stops media and timers without sending anything. */
  stop(): void {
    this.#timer?.cancel();
    this.#agent.options.ticker.remove(this.rtp);
    this.#media.close();
  }

  /** Handles BYE and CANCEL. A CANCEL after the answer has no effect (RFC 3261 9.2). */
  #onEnd(request: SipMessage, from: HostPort): void {
    this.#exchange.respond(request, from, 200);
    if (this.#isIncoming && !this.isUp) this.#sendRejection(487, 'them');
    else if (request.method === 'BYE') this.#end('them');
  }

  #onUpdate(request: SipMessage, from: HostPort): void {
    const exchange = this.#exchange;
    if (request.body === '') exchange.respond(request, from, 200);
    else if (this.#acceptOffer(request)) exchange.respond(request, from, 200, this.#media.answer());
    else exchange.respond(request, from, 488);
  }

  #onReinvite(request: SipMessage, from: HostPort): void {
    if (!this.isUp || this.#isReinviting) {
      this.#exchange.respondUntilAck(request, from, 491);
      return;
    }
    // Send 100 Trying first, as carriers do, and phones that must consult their media layer.
    this.#exchange.respond(request, from, 100);
    this.#awaitsAnswer = request.body === '';
    if (this.#awaitsAnswer || this.#acceptOffer(request)) this.#accept(request, from);
    else this.#exchange.respondUntilAck(request, from, 488);
  }

  #acceptOffer(request: SipMessage): boolean {
    const wasHeld = this.#media.isHeld;
    if (!this.#media.acceptOffer(request.body)) return false;
    this.#exchange.dialog.refreshTarget(request);
    if (this.#media.isHeld !== wasHeld) this.#emit({ event: wasHeld ? 'resumed' : 'held' });
    return true;
  }

  /** Sends a 2xx with the SDP offer or answer, and hangs up if no ACK arrives. */
  #accept(request: SipMessage, from: HostPort): void {
    const sdp = this.#awaitsAnswer ? this.#media.offer() : this.#media.answer();
    this.#exchange.respondUntilAck(request, from, 200, sdp, () => {
      this.hangUp();
    });
  }

  #sendRejection(status: number, by: 'us' | 'them'): void {
    if (this.isOver || this.#invite === undefined) return;
    this.#status = status;
    this.#exchange.respondUntilAck(this.#invite, this.#exchange.peer, status);
    this.#end(by);
  }

  #assertUp(): void {
    if (!this.isUp) throw new Error(`the call "${this.id}" is not up`);
  }

  #goUp(hasMedia: boolean, hangUpAfterMs = this.#hangUpAfterMs): void {
    this.#become('up');
    this.#agent.options.ticker.add(this.rtp);
    // Media negotiation failed.
    if (!hasMedia) this.hangUp();
    else if (hangUpAfterMs !== undefined)
      this.#later(hangUpAfterMs, () => {
        this.hangUp();
      });
  }

  #mark(what: Moment): void {
    this.#times[what] ??= this.#agent.options.clock.monotonicMs();
  }

  #become(progress: 'ringing' | 'up'): void {
    if (this.#progress === progress) return;
    this.#progress = progress;
    this.#mark(progress);
    this.#emit({ event: progress });
  }

  #end(by: 'us' | 'them'): void {
    if (this.isOver) return;
    this.#progress = 'over';
    this.#endedBy = by;
    this.#mark('over');
    this.stop();
    this.#emit({ event: 'over', status: this.#status, by });
    this.#onOver?.();
  }

  #emit(event: CallEvent): void {
    const { name, clock, onEvent } = this.#agent.options;
    onEvent({ agent: name, call: this.id, atMs: clock.monotonicMs(), ...event });
  }

  #later(afterMs: number, act: () => void): void {
    this.#timer?.cancel();
    this.#timer = this.#agent.options.clock.schedule(afterMs, act);
  }
}
