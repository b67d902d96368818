/**
 * An outgoing INVITE that may become a dialog. It forks to several devices in parallel and tries each device's contacts
 * in turn.
 */
import type { Clock, Timer } from '#cluster/base/clock.js';
import type { OutgoingCall, EarlyMedia, Redirect, RefusalDetails } from '../ports/signalling-port.js';
import { EngineGone, whileConnected } from './adopted-dialog.js';
import { answerOnce } from './answer-challenge.js';
import { EarlyDialogs } from './early-dialogs.js';
import { allowsTalk, AUTO_ANSWER_HEADERS, TALK_HEADERS } from './remote-answer.js';
import { refusalOf } from './sip-message.js';
import { asUser, displayName, redirectsIn, sdpIn } from './sip-values.js';
import type { SrfApi, SrfDialog, SrfRequest, SrfResponse } from './srf-types.js';

export interface OutgoingLegEvents {
  /** An INVITE was sent. Each contact gets its own Call-ID. */
  onSent?(request: SrfRequest): void;
  /**
   * A device is ringing.
   * @param early Its early media; reported once per distinct SDP.
   */
  onRinging(early?: EarlyMedia): void;
  /** No device has sent any response. Repeated every 2 s until one does. */
  onNoResponse(): void;
  /**
   * A device has answered.
   * @param sdp Its current media, which may come from a provisional response or an UPDATE.
   */
  onAnswered(dialog: SrfDialog, sdp: string): void;
  /**
   * All devices have failed.
   * @param redirects The targets to which a device redirected the call.
   */
  onFailed(status: number, redirects?: readonly Redirect[], refusal?: RefusalDetails): void;
}

/** Ranks the failures of several devices by how informative they are: busy above timeout, and unreachable last. */
const WEIGHTS: Readonly<Record<number, number>> = { 486: 5, 600: 5, 603: 4, 488: 3, 480: 2, 408: 1, 503: 0 };

function weightOf(status: number): number {
  return WEIGHTS[status] ?? 2;
}

/**
 * Timeout for a first response. A reachable peer sends 100 within 200 ms (RFC 3261 17.2.1), and the INVITE has been
 * sent three times by then. If there is no alternative to try, the transaction runs to its own timeout of 32 s.
 */
const FIRST_RESPONSE_TIMEOUT_MS = 3000;
/**
 * The INVITE has been sent three times by then as well. The lack of a response is only reported; the INVITE continues.
 */
const NO_RESPONSE_INTERVAL_MS = 2000;
/**
 * Timeout for ringing, because the next hop may send 100 although the line behind it is down. Calls to mobile phones
 * ring within 8 s.
 */
const PROGRESS_TIMEOUT_MS = 12_000;
/** A restarted engine cancels the INVITEs of its previous process after 5 s. */
const OLD_INVITE_MS = 6000;
const BUSY_RETRY_MS = 500;
/** A phone that has not answered this long after a NOTIFY with the `talk` event has ignored it. */
const TALK_TIMEOUT_MS = 1500;

/** Some phones offer attended transfer only if the peer advertises support for it. */
export const CAPABILITY_HEADERS = {
  Allow: 'INVITE, ACK, CANCEL, BYE, OPTIONS, INFO, UPDATE, PRACK, REFER, NOTIFY',
  Supported: 'replaces',
} as const;
const ELSEWHERE = 'SIP;cause=200;text="Call completed elsewhere"';

/** A device's next contact is tried only if this one was not reached at all. */
function isUnreached(status: number): boolean {
  return status === 408 || status === 503 || status === 430;
}

function statusOf(error: unknown): number {
  const status: unknown = typeof error === 'object' && error !== null && 'status' in error ? error.status : 0;
  return typeof status === 'number' && status >= 300 && status < 700 ? status : 503;
}

/** Returns the targets of a redirect by a carrier, or by a phone that is set to forward calls (RFC 3261 21.3). */
function redirectsOf(error: unknown): readonly Redirect[] | undefined {
  const { res } = error as { readonly res?: SrfResponse };
  const isForward = [300, 301, 302].includes(statusOf(error)) && res?.has('Contact') === true;
  return isForward ? redirectsIn(res.get('Contact')) : undefined;
}

/** An INVITE for which a contact is ringing. */
interface Ringing {
  readonly request: SrfRequest;
  /** The early dialog, if the phone accepts the `talk` event in it. */
  readonly talkDialogId: string | undefined;
}

export class OutgoingLeg {
  readonly #srf: SrfApi;
  readonly #call: OutgoingCall;
  readonly #events: OutgoingLegEvents;
  readonly #pending = new Set<SrfRequest>();
  readonly #clock: Clock;
  readonly #timer: Timer;
  #noResponseTimer: Timer;
  #devicesLeft: number;
  #worst = 503;
  #redirects: readonly Redirect[] | undefined;
  /** The failure responses, keyed by status. */
  readonly #refusals = new Map<number, RefusalDetails>();
  /** The contacts that have rung. */
  readonly #rung = new Set<string>();
  /** The INVITEs that are ringing now, keyed by contact. */
  readonly #ringing = new Map<string, Ringing>();
  /** The contacts that are asked to answer automatically. Only one device is, or two might pick up. */
  #autoAnswering: readonly string[];
  /** The contact whose INVITE has been cancelled to be sent again with the auto-answer headers. */
  #redialling: string | undefined;
  #talkTimer: Timer | undefined;
  /** The SDP received as early media. */
  #earlySdp = '';
  readonly #earlyDialogs: EarlyDialogs;
  #isOver = false;
  /** Whether the SIP engine crashed while this leg was ringing. */
  #isEngineLost = false;
  #oldInviteUntilMs: number;

  constructor(srf: SrfApi, call: OutgoingCall, events: OutgoingLegEvents, clock: Clock) {
    this.#srf = srf;
    this.#call = call;
    this.#events = events;
    this.#earlyDialogs = new EarlyDialogs(call.sdp);
    this.#devicesLeft = call.devices.length;
    this.#oldInviteUntilMs = call.oldInviteUntilMs ?? -Infinity;
    this.#autoAnswering = call.isAutoAnswer === true ? (call.devices[0] ?? []) : [];
    this.#clock = clock;
    this.#timer = clock.schedule(call.ringMs, () => {
      this.#fail(this.#rung.size > 0 ? 480 : 408);
    });
    this.#noResponseTimer = this.#watchForResponse();
  }

  start(): void {
    if (this.#devicesLeft === 0) this.#fail(480);
    for (const contacts of this.#call.devices) void this.#ringDevice(contacts);
  }

  /**
   * Sends the INVITEs again after an engine restart has lost them. The callee did not reject the call, and reporting a
   * failure would end it while the caller is still waiting.
   */
  ringAgain(): void {
    if (this.#isOver || !this.#isEngineLost) return;
    this.#isEngineLost = false;
    this.#oldInviteUntilMs = this.#clock.monotonicMs() + OLD_INVITE_MS;
    this.#devicesLeft = this.#call.devices.length;
    this.start();
  }

  /** See {@link SignallingPort.answerRemotely}. */
  answerRemotely(): boolean {
    const all = [...this.#ringing];
    const found = all.find(([, { talkDialogId }]) => talkDialogId !== undefined) ?? all[0];
    if (found === undefined) return this.#autoAnswering.length > 0;
    const [uri, { talkDialogId }] = found;
    if (talkDialogId === undefined) this.#redial(uri);
    else if (this.#talkTimer === undefined) {
      const options = { method: 'NOTIFY', stackDialogId: talkDialogId, headers: TALK_HEADERS };
      this.#srf.request('sip:placeholder', options, ignore);
      this.#talkTimer = this.#clock.schedule(TALK_TIMEOUT_MS, () => {
        this.#redial(uri);
      });
    }
    return true;
  }

  #redial(uri: string): void {
    const ringing = this.#ringing.get(uri);
    if (ringing === undefined || this.#autoAnswering.length > 0) return;
    this.#autoAnswering = [uri];
    this.#redialling = uri;
    this.#oldInviteUntilMs = this.#clock.monotonicMs() + OLD_INVITE_MS;
    cancelRequest(ringing.request, true);
  }

  /**
   * Cancels all pending INVITEs; no further events are emitted.
   * @param isTaken Whether the call was answered elsewhere.
   */
  cancel(isTaken = false): void {
    this.#isOver = true;
    this.#timer.cancel();
    this.#noResponseTimer.cancel();
    this.#talkTimer?.cancel();
    for (const request of this.#pending) cancelRequest(request, isTaken);
    this.#pending.clear();
  }

  #watchForResponse(): Timer {
    return this.#clock.schedule(NO_RESPONSE_INTERVAL_MS, () => {
      this.#noResponseTimer = this.#watchForResponse();
      // Without the engine no response could arrive anyway.
      if (!this.#isEngineLost) this.#events.onNoResponse();
    });
  }

  async #ringDevice(contacts: readonly string[]): Promise<void> {
    let status = 503;
    for (const [index, uri] of contacts.entries()) {
      if (this.#isOver) return;
      const hasNext =
        index < contacts.length - 1 || this.#call.hasBackup === true || this.#call.isRetried === true;
      try {
        this.#answered(await this.#inviteWithBusyRetry(uri, hasNext));
        return;
      } catch (error) {
        if (error instanceof EngineGone) {
          this.#isEngineLost = true;
          return;
        }
        this.#redirects ??= redirectsOf(error);
        const { res } = error as { readonly res?: SrfResponse };
        if (res !== undefined) this.#refusals.set(statusOf(error), refusalOf(res));
        // A timeout after ringing means that the callee did not answer, not that the contact is unreachable.
        status = statusOf(error) === 408 && this.#rung.has(uri) ? 480 : statusOf(error);
        if (!isUnreached(status)) break;
      }
    }
    this.#deviceFailed(status);
  }

  /**
   * Retries on 486 while the phone may only be busy with an INVITE from a previous engine or process, and after a CANCEL
   * for a remote answer.
   */
  async #inviteWithBusyRetry(uri: string, hasNext: boolean): Promise<SrfDialog> {
    for (;;) {
      try {
        return await this.#invite(uri, hasNext);
      } catch (error) {
        const isRedial = this.#redialling === uri && statusOf(error) === 487;
        if (isRedial) this.#redialling = undefined;
        const isOldRing = statusOf(error) === 486 && this.#clock.monotonicMs() < this.#oldInviteUntilMs;
        if (isOldRing) await this.#clock.sleep(BUSY_RETRY_MS);
        if (!(isOldRing || isRedial) || this.#isOver) throw error;
      }
    }
  }

  /**
   * Sends one INVITE.
   * @throws An error with a `status`; 408 if there is no response and an alternative can be tried.
   */
  async #invite(uri: string, hasNext: boolean): Promise<SrfDialog> {
    const { sdp, from, headers, credentials, localAddress, proxy } = this.#call;
    const user = from.number === '' ? 'anonymous' : asUser(from.number);
    const name = from.name === undefined ? '' : `"${displayName(from.name)}" `;
    let sent: SrfRequest | undefined;
    let hasResponded = false;
    let isGivenUp = false;
    const options = {
      localSdp: sdp,
      ...(proxy === undefined ? {} : { proxy }),
      callingNumber: user,
      ...(from.name === undefined ? {} : { callingName: displayName(from.name) }),
      ...(credentials === undefined ? {} : { auth: answerOnce(credentials) }),
      headers: {
        ...CAPABILITY_HEADERS,
        // drachtio-srf acknowledges reliable provisional responses (RFC 3262).
        Supported: `${CAPABILITY_HEADERS.Supported}, 100rel`,
        ...(from.domain === undefined ? {} : { From: `${name}<sip:${user}@${from.domain}>` }),
        ...headers,
        ...(this.#autoAnswering.includes(uri) ? AUTO_ANSWER_HEADERS : {}),
        ...(localAddress === undefined ? {} : { 'X-Send-From': localAddress }),
      },
    };
    const progress = {
      cbRequest: (_error: unknown, request: SrfRequest | undefined): void => {
        if (request === undefined) return;
        if (sent !== undefined) this.#pending.delete(sent);
        sent = request;
        this.#events.onSent?.(request);
        if (this.#isOver || isGivenUp) cancelRequest(request);
        else this.#pending.add(request);
      },
      cbProvisional: (provisional: SrfResponse): void => {
        const { status } = provisional;
        hasResponded = true;
        this.#noResponseTimer.cancel();
        if (this.#isOver || isGivenUp || status <= 100) return;
        this.#rung.add(uri);
        const talkDialogId = allowsTalk(provisional) ? provisional.stackDialogId : undefined;
        if (sent !== undefined) this.#ringing.set(uri, { request: sent, talkDialogId });
        // Replace drachtio-srf's listener, which answers every UPDATE with our first offer (5.0.32).
        provisional.req
          ?.removeAllListeners('update')
          .on('update', (update: SrfRequest, response: SrfResponse) => {
            this.#onEarlyMedia(183, this.#earlyDialogs.onUpdate(update, response));
          });
        const sdp = this.#earlyDialogs.onProvisional(provisional);
        if (sdp === '') this.#events.onRinging();
        else this.#onEarlyMedia(status, sdp);
      },
    };
    // A crashed engine never reports the outcome, so the call would wait indefinitely.
    const answered = whileConnected(this.#srf, this.#srf.createUAC(uri, options, progress));
    let timer: Timer | undefined;
    const silence = new Promise<never>((_resolve, reject) => {
      if (!hasNext) return;
      const giveUp = (): void => {
        isGivenUp = true;
        if (sent !== undefined) cancelRequest(sent);
        // Hang up if the callee still answers.
        answered.then(dismiss, ignore);
        reject(Object.assign(new Error('no response from the device'), { status: 408 }));
      };
      timer = this.#clock.schedule(FIRST_RESPONSE_TIMEOUT_MS, () => {
        if (!hasResponded) giveUp();
        else if (this.#call.hasBackup === true)
          timer = this.#clock.schedule(PROGRESS_TIMEOUT_MS - FIRST_RESPONSE_TIMEOUT_MS, () => {
            if (!this.#rung.has(uri)) giveUp();
          });
      });
    });
    try {
      return await Promise.race([answered, silence]);
    } finally {
      timer?.cancel();
      this.#ringing.delete(uri);
      if (sent !== undefined) this.#pending.delete(sent);
    }
  }

  #onEarlyMedia(status: number, sdp: string): void {
    if (this.#isOver || sdp === '' || sdp === this.#earlySdp) return;
    this.#earlySdp = sdp;
    this.#events.onRinging({ status, sdp });
  }

  #answered(dialog: SrfDialog): void {
    // The answer crossed our CANCEL, or another device answered first.
    if (this.#isOver) {
      dismiss(dialog);
      return;
    }
    this.cancel(true);
    const { localSdp, remoteSdp } = this.#earlyDialogs.onResponse(
      dialog.sip.remoteTag,
      sdpIn(dialog.remote.sdp),
    );
    dialog.local.sdp = localSdp;
    // Some parties send their SDP only in a provisional response, even under another tag.
    this.#events.onAnswered(dialog, remoteSdp === '' ? this.#earlySdp : remoteSdp);
  }

  #deviceFailed(status: number): void {
    if (this.#isOver) return;
    if (weightOf(status) > weightOf(this.#worst)) this.#worst = status;
    this.#devicesLeft -= 1;
    // A decline applies to the whole seat, so the other devices stop ringing (RFC 3261 16.7 for 6xx).
    if (this.#devicesLeft === 0 || status >= 600) this.#fail(this.#worst);
  }

  #fail(status: number): void {
    if (this.#isOver) return;
    this.cancel();
    this.#events.onFailed(status, this.#redirects, this.#refusals.get(status));
  }
}

function dismiss(dialog: SrfDialog): void {
  dialog.destroy({ headers: { Reason: 'SIP;cause=200;text="Call completed elsewhere"' } }).catch(ignore);
}

/**
 * Sends a CANCEL.
 * @param isTaken Adds a Reason header so that the phone shows no missed call (RFC 3326).
 */
function cancelRequest(request: SrfRequest, isTaken = false): void {
  try {
    request.cancel(isTaken ? { headers: { Reason: ELSEWHERE } } : {}, ignore);
  } catch {
    // drachtio-srf throws without a connection, and the INVITE was lost with the engine anyway.
  }
}

function ignore(): void {
  // The request or dialog has already ended.
}
