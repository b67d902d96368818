/**
 * Implements `SignallingPort` with drachtio-srf; the only file that connects to an engine. Each leg is in exactly one
 * state:
 *
 *     incoming ──answer──► dialog ──BYE──► (gone)          outgoing ──2xx──► dialog
 *        └──refuse, CANCEL──► (gone)                          └──failed, end──► (gone)
 *
 * An exception in a handler ends only the leg concerned. Uncaught in a drachtio-srf event, it would crash the process
 * that handles every call.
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
  reclaimDialogs,
  forgetDialog,
  isConnected,
  readDialog,
  reportServing,
  sendElsewhere,
  storePayload,
  takeDialog,
  adoptOrphanedDialogs,
  whileConnected,
} from './adopted-dialog.js';
import { answerOnce } from './answer-challenge.js';
import { CAPABILITY_HEADERS, OutgoingLeg } from './outgoing-leg.js';
import { signallingErrors } from './errors.js';
import {
  authenticatedUser,
  callerOf,
  grantedSeconds,
  hostOfUri,
  isUnreadable,
  dtmfDigitOfInfo,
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
  /** Whether a ringing response has been sent. */
  isRungBack?: boolean;
  /** Timer for the next `serving` keepalive to the engine. */
  serving?: Timer;
  /** Called when the INVITE has been redelivered or the leg is removed. */
  onBack?: () => void;
  outgoing?: OutgoingLeg;
  dialog?: SrfDialog;
  /** The Event header for NOTIFYs about the leg's last REFER. */
  referral?: string;
  /** Serialises re-INVITEs (RFC 3261 14.1), because another call may still be offering media to the same party. */
  negotiation?: Promise<unknown>;
}

const TAG = 'calls';
const SDP_CONTENT_TYPE = 'application/sdp';
const PROBE_TIMEOUT_MS = 4000;
/** The reason phrase with which our engine reports an untrusted certificate (docs/integrator/sip-engine.md). */
const UNTRUSTED = 'Certificate Not Trusted';
/** Longer than the transaction timeout (64 T1, RFC 3261 17.1.1.2). */
const RESPONSE_TIMEOUT_MS = 40_000;
/** 64 T1, after which the engine abandons the dialog (RFC 3261 13.3.1.4). */
const ACK_TIMEOUT_MS = 32_000;
/** How long to wait for unanswered INVITEs. The engine redelivers them as soon as an application connects. */
const REDELIVERY_TIMEOUT_MS = 3000;
/**
 * Long enough for call control, which polls the addresses every 50 ms, to hand off the calls of one that has moved
 * (own-generation.ts).
 */
const HANDOFF_GRACE_MS = 1000;
/** Live state that hangs or restarts is back within this time. */
const RECLAIM_TIMEOUT_MS = 10_000;
const RECLAIM_RETRY_MS = 500;
/** A quarter of the engine's fallback timeout (firmware-config/render/sip-fallback.ts). */
const SERVING_INTERVAL_MS = 500;
/** Maximum number of contacts in one REGISTER, which the limit on bindings does not cover. */
const CONTACTS_MAX = 10;
const SUBSCRIPTION_BATCH_SIZE = 20;

function header(message: SrfMessage, name: string): string | undefined {
  return message.has(name) ? message.get(name) : undefined;
}

/** Returns the host of `host:port`; an IPv6 address is given in brackets. */
function hostOf(hostPort: string): string {
  return hostPort.replace(/:\d+$/, '').replace(/^\[(.*)\]$/, '$1');
}

/** Whether the status means that the remote party no longer has the dialog (RFC 3261 12.2.1.2). */
function isGone(status: number): boolean {
  return status === 481 || status === 408;
}

/**
 * Whether the engine does not know the dialog: it crashed and found no record in live state, or the call has just ended
 * (drachtio-srf 5.0.29).
 */
function isUnknownToEngine(error: unknown): boolean {
  return error instanceof Error && (error as { readonly code?: unknown }).code === 'ENODIALOG';
}

/** Whether this is the engine's own BYE for an expired session (RFC 4028 10, RFC 3326) rather than a hang-up. */
function isSessionExpiry(bye: SrfRequest | undefined): boolean {
  return /cause=408\b/.test((bye && header(bye, 'Reason')) ?? '');
}

function sourceOf(request: SrfRequest): Source {
  const { source_address: address, source_port: port, protocol } = request;
  return { address, port: Number(port), protocol };
}

/** Waits for the final response. drachtio-srf's promise resolves on the first response, which may be a 100 (5.0.29). */
function finalResponseTo(dialog: SrfDialog, options: object): Promise<SrfResponse> {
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
  /**
   * Rejections issued while the engine was unavailable, keyed by the Call-ID of the INVITE that will be redelivered.
   */
  readonly #refusals = new Map<string, Refusal>();
  #callersDue: Timer | undefined;
  #listener: SignallingListener | undefined;
  /** Resolves once our dialogs have been reclaimed after an engine restart. */
  #claimed: Promise<void> | undefined;

  /** Serialises the adoption of subscriptions. */
  #subscriptionAdoption: Promise<void> = Promise.resolve();

  constructor(options: DrachtioSignallingOptions) {
    this.#options = options;
    this.#subscriptions = new Subscriptions(this.#srf, options.clock, options.log);
  }

  /** Connects to the engine and reconnects whenever the connection is lost. */
  start(listener: SignallingListener): void {
    this.#listener = listener;
    const { host, port, secret, log } = this.#options;
    this.#srf.on('connect', (error: unknown) => {
      if (error !== null && error !== undefined) log.error({ err: error }, 'the SIP engine refuses us');
      else {
        this.#claimed = this.#reclaimDialogs();
        this.#awaitCallers();
        for (const { outgoing } of this.#legs.values()) outgoing?.ringAgain();
      }
      listener.onEngine(error === null || error === undefined);
    });
    this.#srf.on('close', () => {
      // Which callers are still there is known only after the engine returns.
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
        response.send(200, undefined, { headers: { ...CAPABILITY_HEADERS, Accept: SDP_CONTENT_TYPE } });
      }),
    );
    this.#srf.connect({ host, port, secret });
  }

  stop(): void {
    try {
      this.#srf.disconnect();
    } catch (error) {
      // drachtio-srf throws if it is not connected, which in a signal handler would prevent an orderly shutdown.
      this.#options.log.debug({ err: error }, 'there is no SIP engine to take leave of');
    }
  }

  /** The current number of legs, for health reporting. */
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
    // Each provisional response cancels the engine's fallback timer, so arm it again.
    if (leg.serving !== undefined) this.keepServing(legId);
  }

  keepServing(legId: string): void {
    const leg = this.#legs.get(legId);
    if (leg?.incoming === undefined) return;
    leg.serving?.cancel();
    const next = this.#options.clock.schedule(SERVING_INTERVAL_MS, () => {
      this.keepServing(legId);
    });
    leg.serving = next;
    // This fails if the dialled number has no fallback or the call has been answered.
    reportServing(this.#srf, leg.incoming.request).catch(() => {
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
        headers: CAPABILITY_HEADERS,
      });
      const dialog = await whileConnected(this.#srf, answered);
      delete leg.incoming;
      // The leg was ended while the 200 OK was being sent.
      if (this.#legs.get(legId) !== leg) {
        this.#destroy(dialog);
        return false;
      }
      this.#registerDialog(leg, dialog);
      return this.#legs.get(legId) === leg;
    } catch (error) {
      if (!isConnected(this.#srf, incoming.request)) {
        await this.#untilRedelivered(leg, incoming);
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
        await this.#untilRedelivered(leg, incoming);
        return this.answerWithOffer(legId, offer);
      }
      this.#options.log.info({ leg: legId, err: error }, 'the caller has gone before our offer');
      return undefined;
    }
  }

  /**
   * Sends our offer in the 200 OK.
   * @returns Once it is sent, a promise of the SDP answer in the ACK; undefined if there is none.
   */
  #offer(
    leg: Leg,
    { request, response }: Incoming,
    offer: string,
  ): Promise<{ readonly answer: Promise<string | undefined> }> {
    return new Promise((resolve, reject) => {
      // Use the callback form, because the ACK may be read in the same turn as the engine's confirmation of the 200 OK.
      this.#srf.createUAS(
        request,
        response,
        { localSdp: offer, headers: CAPABILITY_HEADERS },
        (error, dialog) => {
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
          this.#registerDialog(leg, dialog);
        },
      );
    });
  }

  #answerInAck(dialog: SrfDialog): Promise<string | undefined> {
    return new Promise((resolve) => {
      const settle = (sdp: string | undefined): void => {
        timer.cancel();
        resolve(sdp);
      };
      const timer = this.#options.clock.schedule(ACK_TIMEOUT_MS, () => {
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
      ...(status === 415 ? { Accept: SDP_CONTENT_TYPE } : {}),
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
          if (isOurs())
            this.#emitLegEvent({ kind: 'ringing', legId, ...(early === undefined ? {} : { early }) });
        },
        onNoResponse: () => {
          if (isOurs()) this.#emitLegEvent({ kind: 'unheard', legId });
        },
        onAnswered: (dialog, earlySdp) => {
          delete leg.outgoing;
          if (!isOurs()) {
            this.#destroy(dialog);
            return;
          }
          this.#registerDialog(leg, dialog);
          // Some parties send their SDP only in a provisional response.
          const sdp = sdpIn(dialog.remote.sdp);
          if (isOurs()) this.#emitLegEvent({ kind: 'answered', legId, sdp: sdp === '' ? earlySdp : sdp });
        },
        onFailed: (status, forwardTo) => {
          if (!isOurs()) return;
          this.#legs.delete(legId);
          this.#emitLegEvent({ kind: 'failed', legId, status, forwardTo });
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
      // The tags are from the phone's point of view: to-tag is its peer's tag, which is ours (RFC 3891 3).
      const tags = [toTag, fromTag];
      // Some versions of baresip send only the Call-ID.
      const isNamed = `${toTag}${fromTag}` === '' || (tags.includes(localTag) && tags.includes(remoteTag));
      return callId === sipCallId && isNamed;
    });
    return leg?.legId;
  }

  addressOf(legId: string): string | undefined {
    const contact = this.#legs.get(legId)?.dialog?.local.contact;
    return contact === undefined ? undefined : hostOfUri(contact);
  }

  lastSentSdp(legId: string): string | undefined {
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
    this.#registerDialog(leg, dialog);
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
    this.#setCredentials(legId, leg.dialog);
    this.#destroy(leg.dialog);
  }

  /**
   * Sets the dialog's credentials. A carrier may challenge any request (RFC 3261 22), even in an inbound or adopted
   * call.
   */
  #setCredentials(legId: string, dialog: SrfDialog): void {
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
    // Avoid `modify()`, which never sends another re-INVITE after one was rejected (5.0.29).
    const { status, body = '' } = await this.#requestWithin(legId, dialog, {
      method: 'INVITE',
      body: sdp,
      headers,
    });
    if (status !== 200) throw signallingErrors.SIGNALLING_REFUSED({ leg: legId, status });
    dialog.local.sdp = sdp;
    return sdpIn(body);
  }

  probeDialog(legId: string): void {
    const dialog = this.#legs.get(legId)?.dialog;
    if (dialog?.connected !== true) return;
    // Send no offer, because a phone may answer one with a new SRTP key that the other party would not know.
    const headers = { Contact: dialog.local.contact };
    this.#requestWithin(legId, dialog, { method: 'UPDATE', headers }).catch((error: unknown) => {
      this.#options.log.debug({ err: error, leg: legId }, 'nobody says whether the call is there');
    });
  }

  async #requestWithin(legId: string, dialog: SrfDialog, options: object): Promise<SrfResponse> {
    this.#setCredentials(legId, dialog);
    const asked = finalResponseTo(dialog, options).catch(async (error: unknown) => {
      if (isUnknownToEngine(error)) await this.#endUnknown(legId, dialog);
      throw error;
    });
    const response = await this.#awaitResponse(legId, asked);
    if (isGone(response.status)) {
      this.#destroy(dialog);
      this.#ended(legId, 'the other side does not know the call', true);
    }
    return response;
  }

  /** Retries, because a newly started engine knows its dialogs only once its live state responds. */
  async #reclaimDialogs(): Promise<void> {
    const { clock } = this.#options;
    const untilMs = clock.monotonicMs() + RECLAIM_TIMEOUT_MS;
    let unknown = await reclaimDialogs(this.#srf, this.#dialogs());
    while (unknown.length > 0 && clock.monotonicMs() < untilMs) {
      await clock.sleep(RECLAIM_RETRY_MS);
      const ours = new Set(this.#dialogs());
      unknown = await reclaimDialogs(
        this.#srf,
        unknown.filter((dialog) => ours.has(dialog)),
      );
    }
  }

  /**
   * Ends a leg whose dialog the engine has lost.
   * @throws SIGNALLING_GONE always.
   */
  async #endUnknown(legId: string, dialog: SrfDialog): Promise<never> {
    // Wait first, because the dialog may have moved to the partner with its address.
    await Promise.all([this.#options.clock.sleep(HANDOFF_GRACE_MS), this.#claimed]);
    const isOurs = (): boolean => this.#legs.get(legId)?.dialog === dialog;
    const isLost = isOurs() && (await reclaimDialogs(this.#srf, [dialog])).length > 0;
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
      const timer = this.#options.clock.schedule(PROBE_TIMEOUT_MS, () => {
        resolve({ status: 408, isUntrusted: false });
      });
      const end = (status: number, reason = ''): void => {
        timer.cancel();
        resolve({ status, isUntrusted: reason === UNTRUSTED });
      };
      // Avoid the promise form: a response read together with the request's echo is emitted before a listener could be
      // attached.
      this.#request(uri, { method: 'OPTIONS', headers: {} }, (error, request) => {
        if (error !== null || request === undefined) end(503);
        else
          request.on('response', ({ status, reason }: SrfResponse) => {
            if (status >= 200) end(status, reason);
          });
      });
    });
  }

  /**
   * drachtio-srf throws synchronously without a connection to the engine, which would crash the process from a periodic
   * request.
   */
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
      const timer = this.#options.clock.schedule(PROBE_TIMEOUT_MS, () => {
        resolve({ status: 408, expiresSeconds: 0 });
      });
      // The callback is called again for the request that answers a challenge.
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
    // The engine treats an empty list as all addresses.
    if (homes?.size === 0) return adopted;
    const isOurs = (dialogId: string): boolean => this.#hasDialog(dialogId);
    const wanted = { homes: [...(homes ?? [])], kind: 'INVITE' } as const;
    await adoptDialogs(this.#srf, TAG, wanted, isOurs, (found) => {
      const { dialog, state, isComing, payload } = found;
      if (isComing) {
        // Do not send a BYE, which would disconnect a caller who has not been answered yet.
        this.#srf.removeDialog(dialog);
        return;
      }
      const legId = payload === '' ? (findCaller(dialog.sip.callId) ?? '') : payload;
      // End a seat's leg that is still ringing or whose answer was never recorded; the seat is rung again.
      if (legId === '' || state === 'early' || this.#legs.has(legId)) this.#destroy(dialog);
      else {
        const leg: Leg = { legId };
        this.#legs.set(legId, leg);
        if (payload === '') this.#registerDialog(leg, dialog);
        else this.#watch(leg, dialog);
        adopted.add(legId);
      }
    });
    // Serialise this, because the method is called repeatedly while a leg is missing.
    this.#subscriptionAdoption = this.#subscriptionAdoption.then(() =>
      this.#adoptSubscriptions(wanted.homes),
    );
    return adopted;
  }

  /** Adopts subscriptions in the background, because BLF can produce thousands. Never rejects. */
  async #adoptSubscriptions(homes: readonly string[]): Promise<void> {
    const wanted = { homes, kind: 'SUBSCRIBE', portion: SUBSCRIPTION_BATCH_SIZE } as const;
    const isOurs = (dialogId: string): boolean => this.#subscriptions.has(dialogId);
    try {
      await adoptDialogs(this.#srf, TAG, wanted, isOurs, ({ dialog, payload }) => {
        this.#subscriptions.resume(dialog, payload, this.#listener);
      });
    } catch (error) {
      this.#options.log.debug({ err: error }, 'who watches seats is not known yet');
    }
  }

  /**
   * Ends dialogs that belong to no local leg and that no other process could still adopt.
   * @returns How many there were.
   */
  async endOrphanedDialogs(): Promise<number> {
    const isKnown = (dialogId: string, legId: string): boolean =>
      this.#legs.has(legId) || this.#hasDialog(dialogId);
    const orphans = await adoptOrphanedDialogs(this.#srf, TAG, isKnown);
    for (const dialog of orphans) this.#destroy(dialog);
    return orphans.length;
  }

  #dialogs(): readonly SrfDialog[] {
    const legs = [...this.#legs.values()].flatMap(({ dialog }) => (dialog === undefined ? [] : [dialog]));
    return [...legs, ...this.#subscriptions.dialogs];
  }

  #hasDialog(dialogId: string): boolean {
    if (this.#subscriptions.has(dialogId)) return true;
    return [...this.#legs.values()].some(({ dialog }) => dialog?.id === dialogId);
  }

  /**
   * Awaits a response with a timeout. It would never arrive from a phone that sends only 100 or from a crashed engine.
   */
  async #awaitResponse(legId: string, asked: Promise<SrfResponse>): Promise<SrfResponse> {
    const { clock } = this.#options;
    const refused = (status: number, cause?: unknown): Error =>
      signallingErrors.SIGNALLING_REFUSED({ leg: legId, status }, cause);
    const isOver = new AbortController();
    const late = clock.sleep(RESPONSE_TIMEOUT_MS, isOver.signal).then(() => {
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

  /** Ends the callers whose unanswered INVITE a restarted engine does not redeliver; they hung up in the meantime. */
  #awaitCallers(): void {
    this.#callersDue?.cancel();
    this.#callersDue = this.#options.clock.schedule(REDELIVERY_TIMEOUT_MS, () => {
      this.#refusals.clear();
      for (const leg of this.#legs.values()) if (this.#isCutOff(leg)) this.#ended(leg.legId, 'cancelled');
    });
  }

  /** Whether the caller is unanswered and the engine that received the INVITE has crashed. */
  #isCutOff({ incoming }: Leg): boolean {
    return incoming !== undefined && !isConnected(this.#srf, incoming.request);
  }

  /**
   * Handles a redelivered INVITE by resuming its leg or sending its pending rejection.
   * @returns false if the INVITE is new.
   */
  #handleRedelivery(request: SrfRequest, response: SrfResponse): boolean {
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
    this.#trackIncoming(leg, request, response);
    if (leg.isRungBack === true) this.ringBack(leg.legId);
    leg.onBack?.();
    return true;
  }

  /** Waits for redelivery of the INVITE after the engine crashed before sending our answer. */
  #untilRedelivered(leg: Leg, before: Incoming): Promise<void> {
    if (leg.incoming !== before || this.#legs.get(leg.legId) !== leg) return Promise.resolve();
    return new Promise((resolve) => {
      leg.onBack = resolve;
    });
  }

  /**
   * While the engine is unavailable the rejection is saved; otherwise the redelivered INVITE would start a new call.
   */
  #refuse({ request, response }: Incoming, refusal: Refusal): void {
    if (isConnected(this.#srf, request))
      response.send(refusal.status, undefined, { headers: refusal.headers });
    else this.#refusals.set(request.get('Call-ID'), refusal);
  }

  /** Removes a leg and releases anything that is waiting for it. */
  #remove(legId: string): Leg | undefined {
    const leg = this.#legs.get(legId);
    this.#legs.delete(legId);
    leg?.onBack?.();
    return leg;
  }

  #trackIncoming(leg: Leg, request: SrfRequest, response: SrfResponse): void {
    leg.incoming = { request, response };
    request.on('cancel', (cancel: SrfMessage) => {
      if (leg.incoming === undefined) return;
      delete leg.incoming;
      // Our own engine cancels an INVITE that it has rerouted to the fallback.
      const isElsewhere = header(cancel, 'Reason')?.includes('Sent elsewhere') === true;
      this.#ended(leg.legId, isElsewhere ? 'sent elsewhere' : 'cancelled');
    });
  }

  #onInvite(request: SrfRequest, response: SrfResponse, listener: SignallingListener): void {
    if (this.#handleRedelivery(request, response)) return;
    const sipCallId = request.get('Call-ID');
    const callId = listener.callIdFor(sipCallId, header(request, 'X-Relayed-For') !== undefined);
    const legId = `${callId}-0`;
    const leg: Leg = { legId };
    this.#legs.set(legId, leg);
    this.#trackIncoming(leg, request, response);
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

  /** Stores the leg ID with the dialog so that the next process can adopt it. */
  #registerDialog(leg: Leg, dialog: SrfDialog): void {
    this.#watch(leg, dialog);
    storePayload(this.#srf, dialog.id, leg.legId).catch((error: unknown) => {
      this.#options.log.debug({ err: error, leg: leg.legId }, 'the engine keeps nothing with the dialog');
    });
  }

  #watch(leg: Leg, dialog: SrfDialog): void {
    const { legId } = leg;
    leg.dialog = dialog;
    dialog.on('destroy', (request: SrfRequest | undefined, reason?: string) => {
      this.#ended(legId, reason ?? 'hung up', isSessionExpiry(request));
    });
    const onOffer = this.#guarded((request, response) => {
      this.#onOffer(leg, dialog, request, response);
    }, legId);
    dialog.on('modify', onOffer);
    dialog.on('update', onOffer);
    dialog.on(
      'refer',
      this.#guarded((request, response) => {
        // From the second REFER on, the `id` parameter tells the phone which one is meant (RFC 3515 2.4.6).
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
        const key = dtmfDigitOfInfo(request.body);
        if (key !== undefined) this.#emitLegEvent({ kind: 'key', legId, key });
      }, legId),
    );
    // A BYE read together with the message that created the dialog was emitted before the listeners were attached.
    if (!dialog.connected) this.#ended(legId, 'hung up at once');
  }

  /**
   * Handles a re-INVITE or UPDATE. A re-INVITE without SDP gets our sendrecv offer, even after a hold, and its answer
   * arrives in the ACK (RFC 3261 14.2).
   */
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
      // An UPDATE without a body only refreshes the session timer.
      if (method === 'UPDATE') response.send(200, undefined, { headers });
      else {
        const offer = this.#listener?.onOfferAsked(dialog.local.sdp) ?? dialog.local.sdp;
        const sequence = Number.parseInt(request.get('CSeq'), 10);
        const onAck = (ack: SrfRequest): void => {
          // Skip the ACK of the previous INVITE, which may have been read together with this one.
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

  /** Applies the answer in an ACK as if it were an offer. The party already has the SDP that we would respond with. */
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

  /** Delivers a leg event. An exception must not propagate into a drachtio-srf timer or promise. */
  #emitLegEvent(event: LegEvent): void {
    try {
      this.#listener?.onLeg(event);
    } catch (error) {
      this.#options.log.error({ err: error, leg: event.legId }, 'an event of the leg was lost');
    }
  }

  #ended(legId: string, cause: string, isLost = false): void {
    if (this.#remove(legId) === undefined) return;
    this.#emitLegEvent({ kind: 'ended', legId, cause, isLost });
  }

  #destroy(dialog: SrfDialog): void {
    dialog.destroy().catch((error: unknown) => {
      // The remote party hung up at the same moment.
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
        this.#emitLegEvent({ kind: 'ended', legId, cause: 'internal error' });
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
