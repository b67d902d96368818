/** Sends and receives the requests within an established dialog: re-INVITE, UPDATE, REFER, NOTIFY, INFO and BYE. */
import { isOperatingError } from '#cluster/base/errors.js';
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import { asLaterOffer } from '../media/sdp/dialog.js';
import type { Identity, Referral } from '../ports/signalling-port.js';
import { keepDialog, storePayload, whileConnected } from './adopted-dialog.js';
import { answerOnce } from './answer-challenge.js';
import { signallingErrors } from './errors.js';
import { stampSdp, type Leg, type LegTable } from './leg-table.js';
import { allowsTalk, TALK_HEADERS } from './remote-answer.js';
import { findAssertedNumber, header, logForbidden } from './sip-message.js';
import {
  asUser,
  displayName,
  dtmfDigitOfInfo,
  dtmfDurationMsOfInfo,
  isNormalClearing,
  replacedBy,
  sdpIn,
  userOf,
} from './sip-values.js';
import type { SrfApi, SrfDialog, SrfRequest, SrfResponse } from './srf-types.js';

type RequestHandler = (request: SrfRequest, response: SrfResponse) => void;

export interface InDialogOptions {
  readonly srf: SrfApi;
  readonly legs: LegTable;
  /** Wraps a handler so that an exception ends only this leg. */
  readonly guarded: (handle: RequestHandler, legId: string) => RequestHandler;
  /** Ends the leg if the engine has lost its dialog. Always rejects with SIGNALLING_GONE. */
  readonly endUnknown: (legId: string, dialog: SrfDialog) => Promise<never>;
  readonly clock: Clock;
  readonly log: Log;
}

/** Longer than the transaction timeout (64 T1, RFC 3261 17.1.1.2). */
const RESPONSE_TIMEOUT_MS = 40_000;
/** Shorter than the transaction timeout, so that only audio since the request outweighs a missing response. */
const KEEP_MS = 30_000;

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

/** Whether the status means that the remote party no longer has the dialog (RFC 3261 12.2.1.2). */
function isGone(status: number): boolean {
  return status === 481 || status === 408;
}

/**
 * Whether the engine does not know the dialog: it crashed and found no record in live state, or the call has just ended
 * (drachtio-srf 5.0.32).
 */
function isUnknownToEngine(error: unknown): boolean {
  return error instanceof Error && (error as { readonly code?: unknown }).code === 'ENODIALOG';
}

/** The engine's own BYE is told by its source. Its Reason header is for the peer, and may name a normal cause. */
function readBye(bye: SrfRequest | undefined, cause = 'hung up'): Parameters<LegTable['ended']>[1] {
  const text = (bye && header(bye, 'Reason')) ?? '';
  const known = { cause, ...(text !== '' && { text }) };
  if (bye?.source !== 'network') return { ...known, by: 'wardline', isLost: true };
  // The peer's session timer has expired (RFC 4028 10).
  const isLost = /cause=408\b/.test(text);
  return { ...known, by: isLost || !isNormalClearing(text) ? 'network' : 'party', isLost };
}

/** Waits for the final response. drachtio-srf's promise resolves on the first response, which may be a 100 (5.0.32). */
function finalResponseTo(dialog: SrfDialog, options: object): Promise<SrfResponse> {
  return new Promise((resolve, reject) => {
    dialog.request(options, (error, response) => {
      if (response === undefined) reject(error ?? new Error('no response'));
      else if (response.status >= 200) resolve(response);
    });
  });
}

export class InDialogRequests {
  readonly #options: InDialogOptions;
  readonly #srf: SrfApi;
  readonly #legs: LegTable;

  constructor(options: InDialogOptions) {
    this.#options = options;
    this.#srf = options.srf;
    this.#legs = options.legs;
  }

  /** Stores the leg ID with the dialog so that the next process can adopt it. */
  registerDialog(leg: Leg, dialog: SrfDialog): void {
    this.watch(leg, dialog);
    storePayload(this.#srf, dialog.id, leg.legId).catch((error: unknown) => {
      this.#options.log.debug({ err: error, leg: leg.legId }, 'failed to store the leg ID with the dialog');
    });
  }

  watch(leg: Leg, dialog: SrfDialog): void {
    const { legId } = leg;
    leg.dialog = dialog;
    this.#legs.onSipCallId?.(legId, dialog.sip.callId);
    dialog.on('destroy', (request: SrfRequest | undefined, reason?: string) => {
      this.#legs.ended(legId, readBye(request, reason));
    });
    const onOffer = this.#options.guarded((request, response) => {
      leg.allowsTalk ||= allowsTalk(request);
      this.#onOffer(leg, dialog, request, response);
      const number = findAssertedNumber(request);
      if (number !== undefined) this.#legs.emit({ kind: 'identity', legId, number });
    }, legId);
    dialog.on('modify', onOffer);
    dialog.on('update', onOffer);
    dialog.on(
      'refer',
      this.#options.guarded((request, response) => {
        this.onRefer(leg, request, response);
      }, legId),
    );
    dialog.on(
      'info',
      this.#options.guarded((request, response) => {
        response.send(200, undefined, {});
        const key = dtmfDigitOfInfo(request.body);
        const durationMs = dtmfDurationMsOfInfo(request.body);
        if (key !== undefined) this.#legs.emit({ kind: 'key', legId, key, durationMs });
      }, legId),
    );
    // A BYE read together with the message that created the dialog may have been emitted before the listeners were attached.
    if (!dialog.connected) this.#legs.ended(legId, { cause: 'hung up immediately', by: 'party' });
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
      dialog.local.sdp = stampSdp(leg, sdp);
      response.send(200, undefined, {
        headers: { ...headers, 'Content-Type': 'application/sdp' },
        body: dialog.local.sdp,
      });
    };
    if (body === undefined || body === '') {
      // An UPDATE without a body only refreshes the session timer.
      if (method === 'UPDATE') response.send(200, undefined, { headers });
      else {
        const offer = this.#legs.listener?.onOfferAsked(dialog.local.sdp) ?? dialog.local.sdp;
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
      this.#legs.listener?.onRenegotiation(legId, sdpIn(body), dialog.local.sdp) ??
      Promise.resolve({ status: 503 });
    answered.then(
      (answer) => {
        if ('status' in answer) {
          response.send(answer.status, undefined, {});
          return;
        }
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
    this.#legs.listener?.onRenegotiation(legId, sdp, offer).then(
      (answer) => {
        if ('sdp' in answer) dialog.local.sdp = answer.sdp;
      },
      (error: unknown) => {
        this.#options.log.error({ leg: legId, err: error }, 'failed to apply the SDP answer in an ACK');
      },
    );
  }

  /** Handles a REFER in the leg's dialog, which may be an early one. */
  onRefer(leg: Leg, request: SrfRequest, response: SrfResponse): void {
    const { log } = this.#options;
    // From the second REFER on, the `id` parameter tells the phone which one is meant (RFC 3515 2.4.6).
    const id = Number.parseInt(request.get('CSeq'), 10);
    leg.referral = leg.referral === undefined ? 'refer' : `refer;id=${String(id)}`;
    const respond = (status: number): void => {
      if (status === 403)
        logForbidden(log, request, 'only a seat may transfer, and only to a number that it may call');
      response.send(status, undefined, {});
    };
    const status = this.#legs.listener?.onReferral(leg.legId, this.#referralOf(request)) ?? 503;
    if (typeof status === 'number') respond(status);
    else
      status.then(respond).catch((error: unknown) => {
        log.error({ err: error, leg: leg.legId }, 'failed to answer a REFER');
      });
  }

  #referralOf(request: SrfRequest): Referral {
    const referTo = header(request, 'Refer-To') ?? '';
    return { number: userOf(referTo), replaced: replacedBy(referTo) };
  }

  /**
   * Sets the dialog's credentials. A carrier may challenge any request (RFC 3261 22), even in an inbound or adopted
   * call.
   */
  setCredentials(legId: string, dialog: SrfDialog): void {
    const credentials = this.#legs.listener?.credentialsFor(legId);
    if (credentials !== undefined) dialog.auth = answerOnce(credentials);
  }

  renegotiate(legId: string, newSdp: string | undefined, hasNewTypes: boolean): Promise<string> {
    const leg = this.#legs.get(legId);
    const asked = (leg?.negotiation ?? Promise.resolve()).then(() =>
      this.#renegotiate(legId, newSdp, hasNewTypes),
    );
    if (leg !== undefined) leg.negotiation = asked.catch(() => undefined);
    return asked;
  }

  async #renegotiate(legId: string, newSdp: string | undefined, hasNewTypes: boolean): Promise<string> {
    const leg = this.#legs.get(legId);
    const dialog = leg?.dialog;
    if (leg === undefined || dialog?.connected !== true)
      throw signallingErrors.SIGNALLING_GONE({ leg: legId });
    const sdp = stampSdp(leg, asLaterOffer(newSdp ?? dialog.local.sdp, dialog.local.sdp, hasNewTypes));
    const headers = { Contact: dialog.local.contact, ...leg.identity };
    // Avoid `modify()`, which never sends another re-INVITE after one was rejected (5.0.32).
    const { status, body = '' } = await this.#requestWithin(legId, dialog, {
      method: 'INVITE',
      body: sdp,
      headers,
    });
    if (status !== 200) throw signallingErrors.SIGNALLING_REFUSED({ leg: legId, status });
    dialog.local.sdp = sdp;
    return sdpIn(body);
  }

  async sendIdentity(legId: string, { number, name }: Identity): Promise<number> {
    const leg = this.#legs.get(legId);
    await leg?.negotiation;
    if (leg?.dialog?.connected !== true) throw signallingErrors.SIGNALLING_GONE({ leg: legId });
    const uri = number === '' ? 'anonymous@anonymous.invalid' : `${asUser(number)}@localhost`;
    leg.identity = { 'P-Asserted-Identity': `"${displayName(name ?? number)}" <sip:${uri}>` };
    const headers = { Contact: leg.dialog.local.contact, ...leg.identity };
    // Unlike a re-INVITE, this request never ends the leg: a phone that ignores UPDATE still has the call.
    const asked = finalResponseTo(leg.dialog, { method: 'UPDATE', headers });
    return (await this.#awaitResponse(legId, asked)).status;
  }

  probeDialog(legId: string): void {
    const dialog = this.#legs.get(legId)?.dialog;
    if (dialog?.connected !== true) return;
    // Send no offer, because a phone may answer one with a new SRTP key that the other party would not know.
    const headers = { Contact: dialog.local.contact };
    this.#requestWithin(legId, dialog, { method: 'UPDATE', headers }).catch((error: unknown) => {
      this.#options.log.debug({ err: error, leg: legId }, 'dialog probe failed');
    });
  }

  keepDialog(legId: string): void {
    const leg = this.#legs.get(legId);
    if (leg?.dialog?.connected !== true) return;
    leg.heardMs = this.#options.clock.monotonicMs();
    keepDialog(this.#srf, leg.dialog.id).catch((error: unknown) => {
      this.#options.log.debug({ err: error, leg: legId }, 'failed to tell the SIP engine that audio flows');
    });
  }

  async confirmDialog(legId: string): Promise<void> {
    const dialog = this.#legs.get(legId)?.dialog;
    if (dialog?.connected !== true) return;
    this.setCredentials(legId, dialog);
    await this.#endIfForgotten(legId, dialog);
  }

  async pingDialog(legId: string): Promise<'responded' | 'silent' | 'notAsked'> {
    const dialog = this.#legs.get(legId)?.dialog;
    if (dialog?.connected !== true) return 'notAsked';
    try {
      // Every phone must support OPTIONS (RFC 3261 11), whereas some ignore UPDATE.
      const response = await this.#awaitResponse(legId, finalResponseTo(dialog, { method: 'OPTIONS' }));
      // The engine reports a timeout or a transport error as a response without a source.
      if (response.source_address === '') return 'silent';
      if (response.status === 481) void this.#endIfForgotten(legId, dialog);
      return 'responded';
    } catch (error) {
      this.#options.log.debug({ err: error, leg: legId }, 'failed to send an OPTIONS within the dialog');
      return 'notAsked';
    }
  }

  /** A 481 to OPTIONS comes from a phone that has restarted, but also from one that does not expect OPTIONS in a dialog. */
  async #endIfForgotten(legId: string, dialog: SrfDialog): Promise<void> {
    const asked = finalResponseTo(dialog, { method: 'UPDATE', headers: { Contact: dialog.local.contact } });
    const response = await this.#awaitResponse(legId, asked).catch(() => undefined);
    if (response?.status === 481) this.#endLost(legId, dialog);
  }

  #endLost(legId: string, dialog: SrfDialog): void {
    // A BYE has crossed our request. drachtio-srf reports it only in the next turn of the event loop (5.0.32).
    if (!dialog.connected) return;
    this.destroy(dialog);
    this.#legs.ended(legId, {
      cause: 'the remote party no longer has the dialog',
      by: 'network',
      isLost: true,
    });
  }

  async #requestWithin(legId: string, dialog: SrfDialog, options: object): Promise<SrfResponse> {
    this.setCredentials(legId, dialog);
    const asked = finalResponseTo(dialog, options).catch(async (error: unknown) => {
      if (isUnknownToEngine(error)) await this.#options.endUnknown(legId, dialog);
      throw error;
    });
    const response = await this.#awaitResponse(legId, asked);
    const unheardMs = this.#options.clock.monotonicMs() - (this.#legs.get(legId)?.heardMs ?? -Infinity);
    const isKept = response.status === 408 && unheardMs < KEEP_MS;
    if (isGone(response.status) && !isKept) this.#endLost(legId, dialog);
    return response;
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

  sendDtmf(legId: string, key: string, durationMs: number): void {
    const dialog = this.#legs.get(legId)?.dialog;
    if (dialog?.connected !== true) return;
    const headers = { 'Content-Type': 'application/dtmf-relay' };
    const body = `Signal=${key}\r\nDuration=${String(durationMs)}\r\n`;
    this.#requestWithin(legId, dialog, { method: 'INFO', headers, body })
      .then(({ status }) => {
        if (status >= 300) throw signallingErrors.SIGNALLING_REFUSED({ leg: legId, status });
      })
      .catch((error: unknown) => {
        this.#options.log.warn({ err: error, leg: legId }, 'failed to send a DTMF digit by INFO');
      });
  }

  resumeRemotely(legId: string): boolean {
    const leg = this.#legs.get(legId);
    if (leg?.allowsTalk !== true || leg.dialog?.connected !== true) return false;
    leg.dialog.request({ method: 'NOTIFY', headers: TALK_HEADERS }).catch((error: unknown) => {
      this.#options.log.warn({ err: error, leg: legId }, 'failed to ask the phone to resume the call');
    });
    return true;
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

  forget(legId: string): void {
    const leg = this.#legs.remove(legId);
    if (leg?.dialog === undefined) return;
    leg.dialog.removeAllListeners();
    this.#srf.removeDialog(leg.dialog);
  }

  destroy(dialog: SrfDialog): void {
    dialog.destroy().catch((error: unknown) => {
      // The remote party hung up at the same moment.
      this.#options.log.debug({ err: error }, 'BYE was not needed');
    });
  }
}
