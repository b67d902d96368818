/**
 * SIP by drachtio-srf: the only file that connects to an engine. Each leg is in exactly one state:
 *
 *     incoming ──answer──► dialog ──BYE──► (gone)          outgoing ──2xx──► dialog
 *        └──refuse, CANCEL──► (gone)                          └──failed, end──► (gone)
 *
 * Whatever a handler throws ends the one leg that it was for: an exception in an event of drachtio-srf would end the
 * process, and with it every call.
 */
import { isOperatingError } from '../../../cluster/base/errors.js';
import type { Clock, Timer } from '../../../cluster/base/clock.js';
import type { Log } from '../../../cluster/base/log.js';
import type {
  LegEvent,
  Notice,
  OutgoingCall,
  OutgoingRegistration,
  ProbeAnswer,
  Referral,
  RegisterAnswer,
  ReplacedDialog,
  SignallingListener,
  SignallingPort,
  Source,
  EarlyMedia,
} from '../ports/signalling-port.js';
import {
  adoptDialogs,
  claimAgain,
  forgetDialog,
  isConnected,
  readDialog,
  sayServing,
  sendElsewhere,
  storePayload,
  takeDialog,
  takeStrangers,
  whileConnected,
} from './adopted-dialog.js';
import { answerOnce } from './answer-challenge.js';
import { ABILITIES, OutgoingLeg } from './outgoing-leg.js';
import { signallingErrors } from './errors.js';
import {
  authenticatedUser,
  callerOf,
  grantedSeconds,
  hostOfUri,
  isUnreadable,
  keyOfInfo,
  listeningPortOf,
  readContacts,
  replacedBy,
  replacedIn,
  sdpIn,
  sinceTimeOfDay,
  userOf,
} from './sip-values.js';
import { Subscriptions } from './subscriptions.js';
import {
  newSrf,
  type SrfApi,
  type SrfDialog,
  type SrfMessage,
  type SrfRequest,
  type SrfResponse,
} from './srf-types.js';

export interface DrachtioSignallingOptions {
  readonly host: string;
  readonly port: number;
  readonly secret: string;
  readonly clock: Clock;
  readonly log: Log;
}

/** An INVITE that has no final response. */
interface Incoming {
  readonly request: SrfRequest;
  readonly response: SrfResponse;
}

interface Refusal {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
}

interface Leg {
  readonly legId: string;
  incoming?: Incoming;
  /** He hears ringing. */
  isRungBack?: boolean;
  /** Until the engine is told again that he is being served. */
  serving?: Timer;
  /** His INVITE is here again, or nobody waits for it any more. */
  onBack?: () => void;
  outgoing?: OutgoingLeg;
  dialog?: SrfDialog;
  /** Event of what is told about the last REFER in it. */
  referral?: string;
  /** One re-INVITE at a time (RFC 3261 14.1): another call may be offering media to the same party still. */
  negotiation?: Promise<unknown>;
}

const TAG = 'calls';
const READABLE = 'application/sdp';
const PROBE_MS = 4000;
/** How our engine says that it was the certificate (docs/sip-engine.md). */
const UNTRUSTED = 'Certificate Not Trusted';
/** Longer than a phone has for an answer (64 T1, RFC 3261 17.1.1.2). */
const ANSWER_MS_MAX = 40_000;
/** 64 T1: then the engine gives the dialog up (RFC 3261 13.3.1.4). */
const ACK_MS_MAX = 32_000;
/** The engine gives an INVITE that nobody has answered to whoever connects at once. */
const AGAIN_MS_MAX = 3000;
/** Call control looks each 50 ms where the addresses are, and lets go of the calls of one that has left (address-ownership.ts). */
const LEFT_MS_MAX = 1000;
/** Live state that hangs, or is started anew, is back by then. */
const CLAIMED_MS_MAX = 10_000;
const CLAIM_EVERY_MS = 500;
/** A quarter of the engine's patience (firmware-config/render/sip-fallback.ts). */
const SERVING_EVERY_MS = 500;
/** Registrations that no binding of ours bounds: what a phone may ask for in one request. */
const CONTACTS_MAX = 10;
const SUBSCRIPTIONS_AT_ONCE = 20;

function header(message: SrfMessage, name: string): string | undefined {
  return message.has(name) ? message.get(name) : undefined;
}

/** @param hostPort an IPv6 address is in brackets */
function hostOf(hostPort: string): string {
  return hostPort.replace(/:\d+$/, '').replace(/^\[(.*)\]$/, '$1');
}

/** A party that answers so, or not at all, is not in the call any more (RFC 3261 12.2.1.2). */
function isGone(status: number): boolean {
  return status === 481 || status === 408;
}

/** The engine has died and found nothing of the call in live state, or the call has just ended (drachtio-srf 5.0.29). */
function isUnknownToEngine(error: unknown): boolean {
  return error instanceof Error && (error as { readonly code?: unknown }).code === 'ENODIALOG';
}

/** The engine's own BYE, after a session that nobody has refreshed (RFC 4028 10, RFC 3326): he has not hung up. */
function isGivenUp(bye: SrfRequest | undefined): boolean {
  return /cause=408\b/.test((bye && header(bye, 'Reason')) ?? '');
}

function sourceOf(request: SrfRequest): Source {
  const { source_address: address, source_port: port, protocol } = request;
  return { address, port: Number(port), protocol };
}

/** The promise of drachtio-srf is kept with the first response, which may be a 100 (5.0.29). */
function finalAnswerTo(dialog: SrfDialog, options: object): Promise<SrfResponse> {
  return new Promise((resolve, reject) => {
    dialog.request(options, (error, response) => {
      if (response === undefined) reject(error ?? new Error('no response'));
      else if (response.status >= 200) resolve(response);
    });
  });
}

export class DrachtioSignalling implements SignallingPort {
  readonly #options: DrachtioSignallingOptions;
  readonly #srf: SrfApi = newSrf(TAG);
  readonly #legs = new Map<string, Leg>();
  readonly #subscriptions: Subscriptions;
  /** Of callers who were refused while the engine was away, by the Call-ID of the INVITE that comes once more. */
  readonly #refusals = new Map<string, Refusal>();
  #callersDue: Timer | undefined;
  #listener: SignallingListener | undefined;
  /** After the engine was restarted: until it knows again whose the calls are. */
  #claimed: Promise<void> | undefined;

  /** Subscriptions that are being adopted. */
  #lamps: Promise<void> = Promise.resolve();

  constructor(options: DrachtioSignallingOptions) {
    this.#options = options;
    this.#subscriptions = new Subscriptions(this.#srf, options.clock, options.log);
  }

  /** Connects, and again whenever the engine has been away. */
  start(listener: SignallingListener): void {
    this.#listener = listener;
    const { host, port, secret, log } = this.#options;
    this.#srf.on('connect', (error: unknown) => {
      if (error !== null && error !== undefined) log.error({ err: error }, 'the SIP engine refuses us');
      else {
        this.#claimed = this.#claimAgain();
        this.#awaitCallers();
        for (const { outgoing } of this.#legs.values()) outgoing?.ringAgain();
      }
      listener.onEngine(error === null || error === undefined);
    });
    this.#srf.on('close', () => {
      // Who is still there is known when it is back.
      this.#callersDue?.cancel();
      listener.onEngine(false);
    });
    this.#srf.on('error', (error: unknown) => {
      log.warn({ err: error }, 'connection to the SIP engine');
    });
    this.#srf.invite(
      this.#guarded((request, response) => {
        this.#onInvite(request, response, listener);
      }),
    );
    this.#srf.register(
      this.#guarded((request, response) => {
        this.#onRegister(request, response, listener);
      }),
    );
    this.#srf.subscribe(
      this.#guarded((request, response) => {
        this.#subscriptions.onSubscribe(request, response, listener);
      }),
    );
    this.#srf.options(
      this.#guarded((_request, response) => {
        response.send(200, undefined, { headers: { ...ABILITIES, Accept: READABLE } });
      }),
    );
    this.#srf.connect({ host, port, secret });
  }

  stop(): void {
    try {
      this.#srf.disconnect();
    } catch (error) {
      // drachtio-srf insists on a connection; out of a signal it would keep the others from stopping in order.
      this.#options.log.debug({ err: error }, 'there is no SIP engine to take leave of');
    }
  }

  /** Legs that exist now, for the health of the process. */
  get legs(): number {
    return this.#legs.size;
  }

  ringBack(legId: string, early?: EarlyMedia): void {
    const leg = this.#legs.get(legId);
    if (leg?.incoming === undefined) return;
    leg.isRungBack = true;
    const { response } = leg.incoming;
    if (early === undefined) response.send(180, undefined, {});
    else {
      const headers = { 'Content-Type': 'application/sdp' };
      response.send(early.status, undefined, { headers, body: early.sdp });
    }
    // Each provisional response ends the engine's wait.
    if (leg.serving !== undefined) this.keepServing(legId);
  }

  keepServing(legId: string): void {
    const leg = this.#legs.get(legId);
    if (leg?.incoming === undefined) return;
    leg.serving?.cancel();
    const next = this.#options.clock.schedule(SERVING_EVERY_MS, () => {
      this.keepServing(legId);
    });
    leg.serving = next;
    // His number has no other way, or he has his answer.
    sayServing(this.#srf, leg.incoming.request).catch(() => {
      next.cancel();
    });
  }

  async answer(legId: string, sdp: string): Promise<boolean> {
    const leg = this.#legs.get(legId);
    if (leg?.incoming === undefined) return false;
    const { incoming } = leg;
    try {
      const answered = this.#srf.createUAS(incoming.request, incoming.response, {
        localSdp: sdp,
        headers: ABILITIES,
      });
      const dialog = await whileConnected(this.#srf, answered);
      delete leg.incoming;
      // Ended while the 200 was on its way out.
      if (this.#legs.get(legId) !== leg) {
        this.#destroy(dialog);
        return false;
      }
      this.#keep(leg, dialog);
      return this.#legs.get(legId) === leg;
    } catch (error) {
      if (!isConnected(this.#srf, incoming.request)) {
        await this.#untilBack(leg, incoming);
        return this.answer(legId, sdp);
      }
      this.#options.log.info({ leg: legId, err: error }, 'the caller has gone before the answer');
      this.#ended(legId, 'cancelled');
      return false;
    }
  }

  async answerWithOffer(legId: string, offer: string): Promise<string | undefined> {
    const leg = this.#legs.get(legId);
    if (leg?.incoming === undefined) return undefined;
    const { incoming } = leg;
    try {
      const { answer } = await whileConnected(this.#srf, this.#offer(leg, incoming, offer));
      return await answer;
    } catch (error) {
      if (!isConnected(this.#srf, incoming.request)) {
        await this.#untilBack(leg, incoming);
        return this.answerWithOffer(legId, offer);
      }
      this.#options.log.info({ leg: legId, err: error }, 'the caller has gone before our offer');
      return undefined;
    }
  }

  /** @returns when the 200 is out: what he answers in his ACK; undefined: nothing */
  #offer(
    leg: Leg,
    { request, response }: Incoming,
    offer: string,
  ): Promise<{ readonly answer: Promise<string | undefined> }> {
    return new Promise((resolve, reject) => {
      // By callback: the ACK may be read in the same turn as the engine's word that the 200 is out.
      this.#srf.createUAS(request, response, { localSdp: offer, headers: ABILITIES }, (error, dialog) => {
        if (dialog === undefined) {
          reject(error ?? new Error('the engine has made no dialog'));
          return;
        }
        delete leg.incoming;
        if (this.#legs.get(leg.legId) !== leg) {
          this.#destroy(dialog);
          resolve({ answer: Promise.resolve(undefined) });
          return;
        }
        resolve({ answer: this.#answerInAck(dialog) });
        this.#keep(leg, dialog);
      });
    });
  }

  #answerInAck(dialog: SrfDialog): Promise<string | undefined> {
    return new Promise((resolve) => {
      const settle = (sdp: string | undefined): void => {
        timer.cancel();
        resolve(sdp);
      };
      const timer = this.#options.clock.schedule(ACK_MS_MAX, () => {
        settle(undefined);
      });
      dialog.once('ack', ({ body }: { readonly body?: string }) => {
        settle(body === '' ? undefined : body);
      });
      dialog.once('destroy', () => {
        settle(undefined);
      });
    });
  }

  refuse(legId: string, status: number, retryAfterSeconds?: number): void {
    const leg = this.#legs.get(legId);
    if (leg?.incoming === undefined) return;
    this.#remove(legId);
    const headers = {
      ...(retryAfterSeconds === undefined ? {} : { 'Retry-After': String(retryAfterSeconds) }),
      ...(status === 415 ? { Accept: READABLE } : {}),
    };
    this.#refuse(leg.incoming, { status, headers });
  }

  sendElsewhere(legId: string): void {
    const { incoming } = this.#legs.get(legId) ?? {};
    if (incoming === undefined) return;
    sendElsewhere(this.#srf, incoming.request).catch((error: unknown) => {
      this.#options.log.debug({ err: error, leg: legId }, 'the caller has no other way');
    });
  }

  call(outgoing: OutgoingCall): void {
    const { legId } = outgoing;
    const leg: Leg = { legId };
    this.#legs.set(legId, leg);
    const isOurs = (): boolean => this.#legs.get(legId) === leg;
    leg.outgoing = new OutgoingLeg(
      this.#srf,
      outgoing,
      {
        onRinging: (early) => {
          if (isOurs()) this.#tell({ kind: 'ringing', legId, ...(early === undefined ? {} : { early }) });
        },
        onUnheard: () => {
          if (isOurs()) this.#tell({ kind: 'unheard', legId });
        },
        onAnswered: (dialog, said) => {
          delete leg.outgoing;
          if (!isOurs()) {
            this.#destroy(dialog);
            return;
          }
          this.#keep(leg, dialog);
          // Some have said it before, and nothing new in the answer.
          const sdp = sdpIn(dialog.remote.sdp);
          if (isOurs()) this.#tell({ kind: 'answered', legId, sdp: sdp === '' ? said : sdp });
        },
        onFailed: (status, forwardTo) => {
          if (!isOurs()) return;
          this.#legs.delete(legId);
          this.#tell({ kind: 'failed', legId, status, forwardTo });
        },
      },
      this.#options.clock,
    );
    leg.outgoing.start();
  }

  forget(legId: string): void {
    const leg = this.#remove(legId);
    if (leg?.dialog === undefined) return;
    leg.dialog.removeAllListeners();
    this.#srf.removeDialog(leg.dialog);
  }

  findReplaced({ sipCallId, toTag, fromTag }: ReplacedDialog): string | undefined {
    const leg = [...this.#legs.values()].find(({ dialog }) => {
      if (dialog === undefined) return false;
      const { callId, localTag, remoteTag } = dialog.sip;
      // Written from where the phone stands: to-tag is the tag of its peer, which is us (RFC 3891 3).
      const tags = [toTag, fromTag];
      // Some versions of baresip write the Call-ID alone.
      const isNamed = `${toTag}${fromTag}` === '' || (tags.includes(localTag) && tags.includes(remoteTag));
      return callId === sipCallId && isNamed;
    });
    return leg?.legId;
  }

  addressOf(legId: string): string | undefined {
    const contact = this.#legs.get(legId)?.dialog?.local.contact;
    return contact === undefined ? undefined : hostOfUri(contact);
  }

  toldTo(legId: string): string | undefined {
    return this.#legs.get(legId)?.dialog?.local.sdp;
  }

  readLeg(legId: string): Promise<object> {
    const dialog = this.#legs.get(legId)?.dialog;
    if (dialog === undefined) return Promise.reject(signallingErrors.SIGNALLING_GONE({ leg: legId }));
    return readDialog(this.#srf, dialog.id);
  }

  async takeLeg(legId: string, record: object, home: string): Promise<void> {
    const known = this.#legs.get(legId);
    const dialog = await takeDialog(this.#srf, record, home, known?.dialog);
    if (known !== undefined) return;
    const leg: Leg = { legId };
    this.#legs.set(legId, leg);
    this.#keep(leg, dialog);
  }

  giveLeg(legId: string): void {
    const dialog = this.#legs.get(legId)?.dialog;
    this.forget(legId);
    if (dialog === undefined) return;
    forgetDialog(this.#srf, dialog.id).catch((error: unknown) => {
      this.#options.log.warn({ err: error, leg: legId }, 'the engine keeps a dialog that has gone');
    });
  }

  end(legId: string, isTaken = false): void {
    const leg = this.#remove(legId);
    if (leg === undefined) return;
    if (leg.incoming !== undefined) this.#refuse(leg.incoming, { status: 480, headers: {} });
    leg.outgoing?.cancel(isTaken);
    if (leg.dialog === undefined) return;
    this.#identify(legId, leg.dialog);
    this.#destroy(leg.dialog);
  }

  /** A carrier may ask who we are in any request (RFC 3261 22), also in a call that it has begun, or that another process had. */
  #identify(legId: string, dialog: SrfDialog): void {
    const credentials = this.#listener?.credentialsFor(legId);
    if (credentials !== undefined) dialog.auth = answerOnce(credentials);
  }

  renegotiate(legId: string, newSdp: string | undefined): Promise<string> {
    const leg = this.#legs.get(legId);
    const asked = (leg?.negotiation ?? Promise.resolve()).then(() => this.#renegotiate(legId, newSdp));
    if (leg !== undefined) leg.negotiation = asked.catch(() => undefined);
    return asked;
  }

  async #renegotiate(legId: string, newSdp: string | undefined): Promise<string> {
    const dialog = this.#legs.get(legId)?.dialog;
    if (dialog?.connected !== true) throw signallingErrors.SIGNALLING_GONE({ leg: legId });
    const sdp = newSdp ?? dialog.local.sdp;
    const headers = { Contact: dialog.local.contact };
    // Not its modify(): after a refused re-INVITE that never sends another one (5.0.29).
    const { status, body = '' } = await this.#requestWithin(legId, dialog, {
      method: 'INVITE',
      body: sdp,
      headers,
    });
    if (status !== 200) throw signallingErrors.SIGNALLING_REFUSED({ leg: legId, status });
    dialog.local.sdp = sdp;
    return sdpIn(body);
  }

  ask(legId: string): void {
    const dialog = this.#legs.get(legId)?.dialog;
    if (dialog?.connected !== true) return;
    // Without an offer: phones may answer one with another key, which nobody else would know.
    const headers = { Contact: dialog.local.contact };
    this.#requestWithin(legId, dialog, { method: 'UPDATE', headers }).catch((error: unknown) => {
      this.#options.log.debug({ err: error, leg: legId }, 'nobody says whether the call is there');
    });
  }

  async #requestWithin(legId: string, dialog: SrfDialog, options: object): Promise<SrfResponse> {
    this.#identify(legId, dialog);
    const asked = finalAnswerTo(dialog, options).catch(async (error: unknown) => {
      if (isUnknownToEngine(error)) await this.#endUnknown(legId, dialog);
      throw error;
    });
    const response = await this.#answerTo(legId, asked);
    if (isGone(response.status)) {
      this.#destroy(dialog);
      this.#ended(legId, 'the other side does not know the call', true);
    }
    return response;
  }

  /** An engine that has just started knows its calls when its live state answers. */
  async #claimAgain(): Promise<void> {
    const { clock } = this.#options;
    const untilMs = clock.monotonicMs() + CLAIMED_MS_MAX;
    let unknown = await claimAgain(this.#srf, this.#dialogs());
    while (unknown.length > 0 && clock.monotonicMs() < untilMs) {
      await clock.sleep(CLAIM_EVERY_MS);
      const ours = new Set(this.#dialogs());
      unknown = await claimAgain(
        this.#srf,
        unknown.filter((dialog) => ours.has(dialog)),
      );
    }
  }

  /** @throws SIGNALLING_GONE */
  async #endUnknown(legId: string, dialog: SrfDialog): Promise<never> {
    // Its address may have gone to the partner, and the dialog with it.
    await Promise.all([this.#options.clock.sleep(LEFT_MS_MAX), this.#claimed]);
    const isOurs = (): boolean => this.#legs.get(legId)?.dialog === dialog;
    const isLost = isOurs() && (await claimAgain(this.#srf, [dialog])).length > 0;
    if (isLost && isOurs()) {
      this.#srf.removeDialog(dialog);
      this.#ended(legId, 'the SIP engine has lost the call', true);
    }
    throw signallingErrors.SIGNALLING_GONE({ leg: legId });
  }

  notifyReferral(legId: string, status: number): void {
    const { dialog, referral = 'refer' } = this.#legs.get(legId) ?? {};
    if (dialog?.connected !== true) return;
    const state = status < 200 ? 'active;expires=60' : 'terminated;reason=noresource';
    const headers = {
      Event: referral,
      'Subscription-State': state,
      'Content-Type': 'message/sipfrag;version=2.0',
    };
    dialog
      .request({ method: 'NOTIFY', headers, body: `SIP/2.0 ${String(status)} ${phraseOf(status)}\r\n` })
      .catch(() => undefined);
  }

  notify(subscriptionId: string, notice: Notice): void {
    this.#subscriptions.notify(subscriptionId, notice);
  }

  forgetSubscriptions(localAddress: string): void {
    this.#subscriptions.forgetAt(localAddress);
  }

  probe(uri: string): Promise<ProbeAnswer> {
    return new Promise((resolve) => {
      const timer = this.#options.clock.schedule(PROBE_MS, () => {
        resolve({ status: 408, isUntrusted: false });
      });
      const end = (status: number, reason = ''): void => {
        timer.cancel();
        resolve({ status, isUntrusted: reason === UNTRUSTED });
      };
      // Not its promise: an answer that comes in one piece with the echo is told before whoever awaits that can listen.
      this.#request(uri, { method: 'OPTIONS', headers: {} }, (error, request) => {
        if (error !== null || request === undefined) end(503);
        else
          request.on('response', ({ status, reason }: SrfResponse) => {
            if (status >= 200) end(status, reason);
          });
      });
    });
  }

  /** Without a connection to the engine drachtio-srf throws, and whoever asks again and again would end the process. */
  #request(uri: string, options: object, callback: Parameters<SrfApi['request']>[2]): void {
    try {
      this.#srf.request(uri, options, callback);
    } catch (error) {
      callback(error as Error, undefined);
    }
  }

  register(registration: OutgoingRegistration): Promise<{ status: number; expiresSeconds: number }> {
    const { registrar, aor, contact, localAddress, expiresSeconds, credentials, sipCallId, cseq } =
      registration;
    const options = {
      method: 'REGISTER',
      headers: {
        To: `<${aor}>`,
        From: `<${aor}>`,
        Contact: `<${contact}>`,
        Expires: String(expiresSeconds),
        'Call-ID': sipCallId,
        CSeq: `${String(cseq)} REGISTER`,
        'X-Send-From': localAddress,
      },
      ...(credentials === undefined ? {} : { auth: answerOnce(credentials) }),
    };
    return new Promise((resolve) => {
      const timer = this.#options.clock.schedule(PROBE_MS, () => {
        resolve({ status: 408, expiresSeconds: 0 });
      });
      // Called once more for the request that answers a challenge.
      this.#request(registrar, options, (error, request) => {
        if (error !== null || request === undefined) {
          timer.cancel();
          resolve({ status: 503, expiresSeconds: 0 });
          return;
        }
        request.on('response', (response: SrfResponse) => {
          const { status } = response;
          if (status < 200) return;
          timer.cancel();
          const isTooBrief = status === 423 && response.has('Min-Expires');
          const seconds = isTooBrief
            ? Number.parseInt(response.get('Min-Expires'), 10)
            : grantedSeconds(response, contact, expiresSeconds);
          resolve({ status, expiresSeconds: seconds });
        });
      });
    });
  }

  async adoptLegs(
    findCaller: (sipCallId: string) => string | undefined,
    homes?: ReadonlySet<string>,
  ): Promise<ReadonlySet<string>> {
    const adopted = new Set<string>();
    // The engine takes an empty list for all of them.
    if (homes?.size === 0) return adopted;
    const isOurs = (dialogId: string): boolean => this.#hasDialog(dialogId);
    const wanted = { homes: [...(homes ?? [])], kind: 'INVITE' } as const;
    await adoptDialogs(this.#srf, TAG, wanted, isOurs, (found) => {
      const { dialog, state, isComing, payload } = found;
      if (isComing) {
        // A BYE would cut off the caller before anybody has spoken to him.
        this.#srf.removeDialog(dialog);
        return;
      }
      const legId = payload === '' ? (findCaller(dialog.sip.callId) ?? '') : payload;
      // A seat that still rings, or whose answer nobody has noted: it is rung again.
      if (legId === '' || state === 'early' || this.#legs.has(legId)) this.#destroy(dialog);
      else {
        const leg: Leg = { legId };
        this.#legs.set(legId, leg);
        if (payload === '') this.#keep(leg, dialog);
        else this.#watch(leg, dialog);
        adopted.add(legId);
      }
    });
    // One after the other: whoever waits for a party asks again and again.
    this.#lamps = this.#lamps.then(() => this.#adoptSubscriptions(wanted.homes));
    return adopted;
  }

  /** There may be thousands, for the lamps of all phones: no call waits for them. Never rejects. */
  async #adoptSubscriptions(homes: readonly string[]): Promise<void> {
    const wanted = { homes, kind: 'SUBSCRIBE', portion: SUBSCRIPTIONS_AT_ONCE } as const;
    const isOurs = (dialogId: string): boolean => this.#subscriptions.has(dialogId);
    try {
      await adoptDialogs(this.#srf, TAG, wanted, isOurs, ({ dialog, payload }) => {
        this.#subscriptions.resume(dialog, payload, this.#listener);
      });
    } catch (error) {
      this.#options.log.debug({ err: error }, 'who watches seats is not known yet');
    }
  }

  /** Dialogs that no leg here has, and no process that could still ask for them. @returns how many there were */
  async endStrangers(): Promise<number> {
    const isKnown = (dialogId: string, legId: string): boolean =>
      this.#legs.has(legId) || this.#hasDialog(dialogId);
    const strangers = await takeStrangers(this.#srf, TAG, isKnown);
    for (const dialog of strangers) this.#destroy(dialog);
    return strangers.length;
  }

  #dialogs(): readonly SrfDialog[] {
    const legs = [...this.#legs.values()].flatMap(({ dialog }) => (dialog === undefined ? [] : [dialog]));
    return [...legs, ...this.#subscriptions.dialogs];
  }

  #hasDialog(dialogId: string): boolean {
    if (this.#subscriptions.has(dialogId)) return true;
    return [...this.#legs.values()].some(({ dialog }) => dialog?.id === dialogId);
  }

  /** A phone that has said 100 and then nothing may take for ever, and so does an engine that died. */
  async #answerTo(legId: string, asked: Promise<SrfResponse>): Promise<SrfResponse> {
    const { clock } = this.#options;
    const refused = (status: number, cause?: unknown): Error =>
      signallingErrors.SIGNALLING_REFUSED({ leg: legId, status }, cause);
    const isOver = new AbortController();
    const late = clock.sleep(ANSWER_MS_MAX, isOver.signal).then(() => {
      throw refused(504);
    });
    try {
      return await Promise.race([whileConnected(this.#srf, asked), late]);
    } catch (error) {
      throw isOperatingError(error) ? error : refused(503, error);
    } finally {
      isOver.abort();
      late.catch(() => undefined);
    }
  }

  /** An engine that was restarted gives us the INVITEs again that nobody has answered. Who does not come has hung up meanwhile. */
  #awaitCallers(): void {
    this.#callersDue?.cancel();
    this.#callersDue = this.#options.clock.schedule(AGAIN_MS_MAX, () => {
      this.#refusals.clear();
      for (const leg of this.#legs.values()) if (this.#isCutOff(leg)) this.#ended(leg.legId, 'cancelled');
    });
  }

  /** He waits for an answer, and the engine that had his INVITE has died. */
  #isCutOff({ incoming }: Leg): boolean {
    return incoming !== undefined && !isConnected(this.#srf, incoming.request);
  }

  /** @returns whether he is known: the same call goes on, or is over for him now */
  #isBack(request: SrfRequest, response: SrfResponse): boolean {
    const sipCallId = request.get('Call-ID');
    const refusal = this.#refusals.get(sipCallId);
    if (refusal !== undefined) {
      this.#refusals.delete(sipCallId);
      this.#refuse({ request, response }, refusal);
      return true;
    }
    const leg = [...this.#legs.values()].find(
      (one) => this.#isCutOff(one) && one.incoming?.request.get('Call-ID') === sipCallId,
    );
    if (leg === undefined) return false;
    this.#await(leg, request, response);
    if (leg.isRungBack === true) this.ringBack(leg.legId);
    leg.onBack?.();
    return true;
  }

  /** The engine died before it had the answer: the caller gets it when his INVITE is here again. */
  #untilBack(leg: Leg, before: Incoming): Promise<void> {
    if (leg.incoming !== before || this.#legs.get(leg.legId) !== leg) return Promise.resolve();
    return new Promise((resolve) => {
      leg.onBack = resolve;
    });
  }

  /** While the engine is away it is kept for him: his INVITE would come again as that of a new call. */
  #refuse({ request, response }: Incoming, refusal: Refusal): void {
    if (isConnected(this.#srf, request))
      response.send(refusal.status, undefined, { headers: refusal.headers });
    else this.#refusals.set(request.get('Call-ID'), refusal);
  }

  /** Nothing is done for it any more. */
  #remove(legId: string): Leg | undefined {
    const leg = this.#legs.get(legId);
    this.#legs.delete(legId);
    leg?.onBack?.();
    return leg;
  }

  #await(leg: Leg, request: SrfRequest, response: SrfResponse): void {
    leg.incoming = { request, response };
    request.on('cancel', (cancel: SrfMessage) => {
      if (leg.incoming === undefined) return;
      delete leg.incoming;
      // By our own engine, which withdraws what nobody here could take.
      const isElsewhere = header(cancel, 'Reason')?.includes('Sent elsewhere') === true;
      this.#ended(leg.legId, isElsewhere ? 'sent elsewhere' : 'cancelled');
    });
  }

  #onInvite(request: SrfRequest, response: SrfResponse, listener: SignallingListener): void {
    if (this.#isBack(request, response)) return;
    const sipCallId = request.get('Call-ID');
    const callId = listener.callIdFor(sipCallId, header(request, 'X-Relayed-For') !== undefined);
    const legId = `${callId}-0`;
    const leg: Leg = { legId };
    this.#legs.set(legId, leg);
    this.#await(leg, request, response);
    const replaces = header(request, 'Replaces');
    listener.onIncoming({
      callId,
      sipCallId,
      legId,
      replaced: replaces === undefined ? undefined : replacedIn(replaces),
      source: sourceOf(request),
      listeningPort: listeningPortOf(header(request, 'Via') ?? ''),
      localAddress: hostOf(request.receivedOn ?? ''),
      user: authenticatedUser(header(request, 'Authorization')),
      dialled: userOf(request.uri),
      to: userOf(header(request, 'To') ?? ''),
      ...callerOf(
        header(request, 'From') ?? '',
        header(request, 'P-Asserted-Identity'),
        header(request, 'Privacy'),
      ),
      sdp: sdpIn(request.body ?? ''),
      isUnreadable: isUnreadable(request.body ?? '', header(request, 'Content-Disposition')),
      waitedMs: sinceTimeOfDay(request.stackTime, this.#options.clock.wallMs()),
    });
  }

  #onRegister(request: SrfRequest, response: SrfResponse, listener: SignallingListener): void {
    const user = authenticatedUser(header(request, 'Authorization'));
    const isRemoveAll = header(request, 'Contact')?.trim() === '*';
    const parsed = request.has('Contact') && !isRemoveAll ? request.getParsedHeader('Contact') : [];
    const contacts = readContacts(parsed);
    if (user === undefined || contacts === undefined || contacts.length > CONTACTS_MAX) {
      response.send(user === undefined ? 403 : 400, undefined, {});
      return;
    }
    const expires = header(request, 'Expires');
    const asked = expires !== undefined && /^\d{1,10}$/.test(expires) ? Number(expires) : undefined;
    const answer = listener.onRegister({
      user,
      aor: userOf(header(request, 'To') ?? ''),
      isRemoveAll: isRemoveAll && asked === 0,
      contacts: contacts.map((one) => ({ ...one, expiresSeconds: one.expiresSeconds ?? asked })),
      sipCallId: request.get('Call-ID'),
      cseq: Number.parseInt(request.get('CSeq'), 10) || 0,
      source: sourceOf(request),
    });
    response.send(answer.status, undefined, { headers: registerHeaders(answer) });
  }

  /** From now on whoever comes after this process can go on with the leg. */
  #keep(leg: Leg, dialog: SrfDialog): void {
    this.#watch(leg, dialog);
    storePayload(this.#srf, dialog.id, leg.legId).catch((error: unknown) => {
      this.#options.log.debug({ err: error, leg: leg.legId }, 'the engine keeps nothing with the dialog');
    });
  }

  #watch(leg: Leg, dialog: SrfDialog): void {
    const { legId } = leg;
    leg.dialog = dialog;
    dialog.on('destroy', (request: SrfRequest | undefined, reason?: string) => {
      this.#ended(legId, reason ?? 'hung up', isGivenUp(request));
    });
    const onOffer = this.#guarded((request, response) => {
      this.#onOffer(leg, dialog, request, response);
    }, legId);
    dialog.on('modify', onOffer);
    dialog.on('update', onOffer);
    dialog.on(
      'refer',
      this.#guarded((request, response) => {
        // From the second one on a phone knows by its number which of them is meant (RFC 3515 2.4.6).
        const id = Number.parseInt(request.get('CSeq'), 10);
        leg.referral = leg.referral === undefined ? 'refer' : `refer;id=${String(id)}`;
        const status = this.#listener?.onReferral(legId, this.#referralOf(request)) ?? 503;
        response.send(status, undefined, {});
      }, legId),
    );
    dialog.on(
      'info',
      this.#guarded((request, response) => {
        response.send(200, undefined, {});
        const key = keyOfInfo(request.body);
        if (key !== undefined) this.#tell({ kind: 'key', legId, key });
      }, legId),
    );
    // A BYE that came in one piece with what made the dialog was told before anybody could listen.
    if (!dialog.connected) this.#ended(legId, 'hung up at once');
  }

  /** A re-INVITE without an offer gets ours: to talk, whoever has held before. His answer comes in the ACK (RFC 3261 14.2). */
  #onOffer(leg: Leg, dialog: SrfDialog, request: SrfRequest, response: SrfResponse): void {
    const { legId } = leg;
    const { body, method } = request;
    const headers = { Contact: dialog.local.contact };
    const accept = (sdp: string): void => {
      response.send(200, undefined, {
        headers: { ...headers, 'Content-Type': 'application/sdp' },
        body: sdp,
      });
    };
    if (body === undefined || body === '') {
      // An UPDATE without a body refreshes the session timer, nothing else.
      if (method === 'UPDATE') response.send(200, undefined, { headers });
      else {
        const offer = this.#listener?.onOfferAsked(dialog.local.sdp) ?? dialog.local.sdp;
        const sequence = Number.parseInt(request.get('CSeq'), 10);
        const onAck = (ack: SrfRequest): void => {
          // That of the INVITE before may have come in one piece with this one.
          if (Number.parseInt(ack.get('CSeq'), 10) < sequence) return;
          dialog.off('ack', onAck);
          this.#onAnswer(leg, dialog, offer, sdpIn(ack.body ?? ''));
        };
        dialog.on('ack', onAck);
        accept(offer);
      }
      return;
    }
    const answered =
      this.#listener?.onRenegotiation(legId, sdpIn(body), dialog.local.sdp) ??
      Promise.resolve({ status: 503 });
    answered.then(
      (answer) => {
        if ('status' in answer) {
          response.send(answer.status, undefined, {});
          return;
        }
        dialog.local.sdp = answer.sdp;
        accept(answer.sdp);
      },
      (error: unknown) => {
        this.#options.log.error({ leg: legId, err: error }, 're-INVITE could not be answered');
        response.send(500, undefined, {});
      },
    );
  }

  /** It says no more than an offer of his would; what we answer to that he has had from us before. */
  #onAnswer({ legId }: Leg, dialog: SrfDialog, offer: string, sdp: string): void {
    if (sdp === '') return;
    this.#listener?.onRenegotiation(legId, sdp, offer).then(
      (answer) => {
        if ('sdp' in answer) dialog.local.sdp = answer.sdp;
      },
      (error: unknown) => {
        this.#options.log.error({ leg: legId, err: error }, 'the answer to our offer is lost');
      },
    );
  }

  #referralOf(request: SrfRequest): Referral {
    const referTo = header(request, 'Refer-To') ?? '';
    return { number: userOf(referTo), replaced: replacedBy(referTo) };
  }

  /** What is told out of a timer or a promise of drachtio-srf must not come back as an exception. */
  #tell(event: LegEvent): void {
    try {
      this.#listener?.onLeg(event);
    } catch (error) {
      this.#options.log.error({ err: error, leg: event.legId }, 'an event of the leg was lost');
    }
  }

  #ended(legId: string, cause: string, isLost = false): void {
    if (this.#remove(legId) === undefined) return;
    this.#tell({ kind: 'ended', legId, cause, isLost });
  }

  #destroy(dialog: SrfDialog): void {
    dialog.destroy().catch((error: unknown) => {
      // The other side has hung up at the same moment.
      this.#options.log.debug({ err: error }, 'BYE was not needed');
    });
  }

  #guarded(
    handle: (request: SrfRequest, response: SrfResponse) => void,
    legId?: string,
  ): (request: SrfRequest, response: SrfResponse) => void {
    return (request, response) => {
      try {
        handle(request, response);
      } catch (error) {
        this.#options.log.error({ err: error, leg: legId, method: request.method }, 'request given up');
        if (!response.finalResponseSent) response.send(500, undefined, {});
        if (legId === undefined) return;
        this.end(legId);
        this.#tell({ kind: 'ended', legId, cause: 'internal error' });
      }
    };
  }
}

function registerHeaders({ status, contacts, minExpiresSeconds }: RegisterAnswer): Record<string, string> {
  if (status === 423) return { 'Min-Expires': String(minExpiresSeconds ?? 60) };
  if (status !== 200 || contacts.length === 0) return {};
  const list = contacts.map(({ uri, expiresSeconds }) => `<${uri}>;expires=${String(expiresSeconds)}`);
  return { Contact: list.join(', ') };
}

const PHRASES: Readonly<Record<number, string>> = {
  100: 'Trying',
  180: 'Ringing',
  200: 'OK',
  408: 'Request Timeout',
  480: 'Temporarily Unavailable',
  481: 'Call/Transaction Does Not Exist',
  486: 'Busy Here',
  487: 'Request Terminated',
  488: 'Not Acceptable Here',
  603: 'Decline',
};

function phraseOf(status: number): string {
  return PHRASES[status] ?? 'Failed';
}
