/** An INVITE of ours that may become a dialog: to several devices at once, to the contacts of each one after another. */
import type { Clock, Timer } from '../../../cluster/base/clock.js';
import type { OutgoingCall, EarlyMedia } from '../ports/signalling-port.js';
import { EngineGone, whileConnected } from './adopted-dialog.js';
import { answerOnce } from './answer-challenge.js';
import { asUser, displayName, sdpIn, userOf } from './sip-values.js';
import type { SrfApi, SrfDialog, SrfRequest, SrfResponse } from './srf-types.js';

export interface OutgoingLegEvents {
  /** @param early what it says before it answers, once */
  onRinging(early?: EarlyMedia): void;
  /** No device has said a word: every 2 s until one does. */
  onUnheard(): void;
  /** @param said of media before the answer */
  onAnswered(dialog: SrfDialog, said: string): void;
  /** @param forwardTo number to which a phone sends its callers */
  onFailed(status: number, forwardTo?: string): void;
}

/** Of failures of several devices the one that says most: busy before silence, anything before unreachable. */
const WEIGHTS: Readonly<Record<number, number>> = { 486: 5, 600: 5, 603: 4, 488: 3, 480: 2, 408: 1, 503: 0 };

function weightOf(status: number): number {
  return WEIGHTS[status] ?? 2;
}

/**
 * Whoever is there says 100 within 200 ms (RFC 3261 17.2.1). By then three copies of the INVITE have gone; without somebody
 * else to try, silence is waited for until it ends by itself, after 32 s.
 */
const FIRST_WORD_MS = 3000;
/** As many copies have gone by then. It is told only: the INVITE goes on. */
const UNHEARD_MS = 2000;
/** The next machine says 100 although the line behind it is dead. Calls to mobile phones ring after 8 s at most. */
const PROGRESS_MS = 12_000;
/** An engine that was restarted gives up after 5 s what its process before had sent. */
const OLD_INVITE_MS = 6000;
const BUSY_AGAIN_MS = 500;

/** Some phones offer no attended transfer to whoever does not say that he knows it. */
export const ABILITIES = {
  Allow: 'INVITE, ACK, CANCEL, BYE, OPTIONS, INFO, UPDATE, REFER, NOTIFY',
  Supported: 'replaces',
} as const;
const ELSEWHERE = 'SIP;cause=200;text="Call completed elsewhere"';

/** The next contact of the same device is tried only when this one was not reached at all. */
function isUnreached(status: number): boolean {
  return status === 408 || status === 503 || status === 430;
}

function statusOf(error: unknown): number {
  const status: unknown = typeof error === 'object' && error !== null && 'status' in error ? error.status : 0;
  return typeof status === 'number' && status >= 300 && status < 700 ? status : 503;
}

/** A phone whose owner has set it to forward (RFC 3261 21.3.3). */
function forwardOf(error: unknown): string | undefined {
  const { res } = error as { readonly res?: SrfResponse };
  const isForward = [301, 302].includes(statusOf(error)) && res?.has('Contact') === true;
  return isForward ? userOf(res.get('Contact')) || undefined : undefined;
}

export class OutgoingLeg {
  readonly #srf: SrfApi;
  readonly #call: OutgoingCall;
  readonly #events: OutgoingLegEvents;
  readonly #pending = new Set<SrfRequest>();
  readonly #clock: Clock;
  readonly #timer: Timer;
  #silence: Timer;
  #devicesLeft: number;
  #worst = 503;
  #forwardTo: string | undefined;
  /** Contacts. */
  readonly #rung = new Set<string>();
  /** Of media, before the answer. */
  #said = '';
  #isOver = false;
  /** The SIP engine died while it rang. */
  #isCut = false;
  #oldInviteUntilMs: number;

  constructor(srf: SrfApi, call: OutgoingCall, events: OutgoingLegEvents, clock: Clock) {
    this.#srf = srf;
    this.#call = call;
    this.#events = events;
    this.#devicesLeft = call.devices.length;
    this.#oldInviteUntilMs = call.oldInviteUntilMs ?? -Infinity;
    this.#clock = clock;
    this.#timer = clock.schedule(call.ringMs, () => {
      this.#fail(this.#rung.size > 0 ? 480 : 408);
    });
    this.#silence = this.#awaitWord();
  }

  start(): void {
    if (this.#devicesLeft === 0) this.#fail(480);
    for (const contacts of this.#call.devices) void this.#ringDevice(contacts);
  }

  /**
   * The SIP engine is there again, and knows nothing of whom it rang: they ring once more. Nobody has said no, and whoever
   * is told so would take the call for over while its caller is still there.
   */
  ringAgain(): void {
    if (this.#isOver || !this.#isCut) return;
    this.#isCut = false;
    this.#oldInviteUntilMs = this.#clock.monotonicMs() + OLD_INVITE_MS;
    this.#devicesLeft = this.#call.devices.length;
    this.start();
  }

  /** CANCEL to whatever rings; nothing is said any more. @param isTaken somebody has answered elsewhere */
  cancel(isTaken = false): void {
    this.#isOver = true;
    this.#timer.cancel();
    this.#silence.cancel();
    for (const request of this.#pending) cancelRequest(request, isTaken);
    this.#pending.clear();
  }

  #awaitWord(): Timer {
    return this.#clock.schedule(UNHEARD_MS, () => {
      this.#silence = this.#awaitWord();
      // Without the engine nobody could be heard.
      if (!this.#isCut) this.#events.onUnheard();
    });
  }

  async #ringDevice(contacts: readonly string[]): Promise<void> {
    let status = 503;
    for (const [index, uri] of contacts.entries()) {
      if (this.#isOver) return;
      const hasNext = index < contacts.length - 1 || this.#call.hasBackup === true;
      try {
        this.#answered(await this.#inviteFree(uri, hasNext));
        return;
      } catch (error) {
        if (error instanceof EngineGone) {
          this.#isCut = true;
          return;
        }
        this.#forwardTo ??= forwardOf(error);
        // Silence after it has rung is a person's, not the way's.
        status = statusOf(error) === 408 && this.#rung.has(uri) ? 480 : statusOf(error);
        if (!isUnreached(status)) break;
      }
    }
    this.#deviceFailed(status);
  }

  /** A phone that still rings by the INVITE of an engine or a process before is busy with nobody else. */
  async #inviteFree(uri: string, hasNext: boolean): Promise<SrfDialog> {
    for (;;) {
      try {
        return await this.#invite(uri, hasNext);
      } catch (error) {
        const isOldRing = statusOf(error) === 486 && this.#clock.monotonicMs() < this.#oldInviteUntilMs;
        if (isOldRing) await this.#clock.sleep(BUSY_AGAIN_MS);
        if (!isOldRing || this.#isOver) throw error;
      }
    }
  }

  /** @throws whatever has `status`; 408 when nobody is there and somebody else is to be tried */
  async #invite(uri: string, hasNext: boolean): Promise<SrfDialog> {
    const { sdp, from, headers, credentials, localAddress } = this.#call;
    let sent: SrfRequest | undefined;
    let isHeard = false;
    let isGivenUp = false;
    const options = {
      localSdp: sdp,
      callingNumber: from.number === '' ? 'anonymous' : asUser(from.number),
      ...(from.name === undefined ? {} : { callingName: displayName(from.name) }),
      ...(credentials === undefined ? {} : { auth: answerOnce(credentials) }),
      headers: {
        ...ABILITIES,
        ...headers,
        ...(localAddress === undefined ? {} : { 'X-Send-From': localAddress }),
      },
    };
    const progress = {
      cbRequest: (_error: unknown, request: SrfRequest | undefined): void => {
        if (request === undefined) return;
        if (sent !== undefined) this.#pending.delete(sent);
        sent = request;
        if (this.#isOver || isGivenUp) cancelRequest(request);
        else this.#pending.add(request);
      },
      cbProvisional: ({ status, body = '' }: SrfResponse): void => {
        isHeard = true;
        this.#silence.cancel();
        if (this.#isOver || isGivenUp || status <= 100) return;
        this.#rung.add(uri);
        const sdp = sdpIn(body);
        if (sdp === '') {
          this.#events.onRinging();
          return;
        }
        if (sdp !== this.#said) this.#events.onRinging({ status, sdp });
        this.#said = sdp;
      },
    };
    // An engine that dies says nothing of those that rang: the call would wait for them.
    const answered = whileConnected(this.#srf, this.#srf.createUAC(uri, options, progress));
    let timer: Timer | undefined;
    const silence = new Promise<never>((_resolve, reject) => {
      if (!hasNext) return;
      const giveUp = (): void => {
        isGivenUp = true;
        if (sent !== undefined) cancelRequest(sent);
        // It may answer all the same, and nobody wants it any more.
        answered.then(dismiss, ignore);
        reject(Object.assign(new Error('nobody is there'), { status: 408 }));
      };
      timer = this.#clock.schedule(FIRST_WORD_MS, () => {
        if (!isHeard) giveUp();
        else if (this.#call.hasBackup === true)
          timer = this.#clock.schedule(PROGRESS_MS - FIRST_WORD_MS, () => {
            if (!this.#rung.has(uri)) giveUp();
          });
      });
    });
    try {
      return await Promise.race([answered, silence]);
    } finally {
      timer?.cancel();
      if (sent !== undefined) this.#pending.delete(sent);
    }
  }

  #answered(dialog: SrfDialog): void {
    // It crossed our CANCEL, or another device was quicker.
    if (this.#isOver) {
      dismiss(dialog);
      return;
    }
    this.cancel(true);
    this.#events.onAnswered(dialog, this.#said);
  }

  #deviceFailed(status: number): void {
    if (this.#isOver) return;
    if (weightOf(status) > weightOf(this.#worst)) this.#worst = status;
    this.#devicesLeft -= 1;
    // Who declines does so for the seat; the other devices stop ringing (RFC 3261 16.7 for 6xx).
    if (this.#devicesLeft === 0 || status >= 600) this.#fail(this.#worst);
  }

  #fail(status: number): void {
    if (this.#isOver) return;
    this.cancel();
    this.#events.onFailed(status, this.#forwardTo);
  }
}

function dismiss(dialog: SrfDialog): void {
  dialog.destroy({ headers: { Reason: 'SIP;cause=200;text="Call completed elsewhere"' } }).catch(ignore);
}

/** @param isTaken a phone that hears so does not show a missed call (RFC 3326) */
function cancelRequest(request: SrfRequest, isTaken = false): void {
  try {
    request.cancel(isTaken ? { headers: { Reason: ELSEWHERE } } : {}, ignore);
  } catch {
    // drachtio-srf insists on a connection, and the engine that knew of the INVITE has died with it.
  }
}

function ignore(): void {
  // What is to be ended has ended already.
}
