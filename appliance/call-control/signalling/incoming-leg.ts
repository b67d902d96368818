/**
 * Handles incoming INVITEs until their final response, including those that a restarted engine redelivers.
 */
import type { Clock, Timer } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import { HAND_OVER_HEADER, type EarlyMedia, type SignallingListener } from '../ports/signalling-port.js';
import { isConnected, reportServing, sendElsewhere, whileConnected } from './adopted-dialog.js';
import type { InDialogRequests } from './in-dialog.js';
import { stampSdp, type Incoming, type Leg, type LegTable } from './leg-table.js';
import { CAPABILITY_HEADERS } from './outgoing-leg.js';
import { header, localAddressOf, logForbidden, SDP_CONTENT_TYPE, sourceOf } from './sip-message.js';
import {
  authenticatedUser,
  isUnreadable,
  readInviteHeaders,
  replacedIn,
  sdpIn,
  sinceTimeOfDay,
} from './sip-values.js';
import type { SrfApi, SrfDialog, SrfRequest, SrfResponse } from './srf-types.js';

export interface IncomingLegsOptions {
  readonly srf: SrfApi;
  readonly legs: LegTable;
  readonly inDialog: InDialogRequests;
  readonly clock: Clock;
  readonly log: Log;
}

interface Refusal {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
}

/** 64 T1, after which the engine abandons the dialog (RFC 3261 13.3.1.4). */
const ACK_TIMEOUT_MS = 32_000;
/** How long to wait for unanswered INVITEs. The engine redelivers them as soon as an application connects. */
const REDELIVERY_TIMEOUT_MS = 3000;
/** A quarter of the engine's fallback timeout (firmware-config/render/sip-fallback.ts). */
const SERVING_INTERVAL_MS = 500;
const UPDATE_RETRY_SECONDS = '2';

export class IncomingLegs {
  readonly #options: IncomingLegsOptions;
  readonly #srf: SrfApi;
  readonly #legs: LegTable;
  readonly #inDialog: InDialogRequests;
  /**
   * Rejections issued while the engine was unavailable, keyed by the Call-ID of the INVITE that will be redelivered.
   */
  readonly #refusals = new Map<string, Refusal>();
  #callersDue: Timer | undefined;

  constructor(options: IncomingLegsOptions) {
    this.#options = options;
    this.#srf = options.srf;
    this.#legs = options.legs;
    this.#inDialog = options.inDialog;
  }

  onInvite(request: SrfRequest, response: SrfResponse, listener: SignallingListener): void {
    if (this.#handleRedelivery(request, response)) return;
    const sipCallId = request.get('Call-ID');
    const callId = listener.callIdFor(sipCallId, header(request, 'X-Relayed-For') !== undefined);
    const legId = `${callId}-0`;
    const leg = this.#legs.add(legId);
    this.#legs.onSipCallId?.(legId, sipCallId);
    this.#trackIncoming(leg, request, response);
    const replaces = header(request, 'Replaces');
    listener.onIncoming({
      callId,
      sipCallId,
      legId,
      replaced: replaces === undefined ? undefined : replacedIn(replaces),
      source: sourceOf(request),
      localAddress: localAddressOf(request),
      handOver: header(request, HAND_OVER_HEADER),
      user: authenticatedUser(header(request, 'Authorization')),
      ...readInviteHeaders(request.uri, (name) => header(request, name)),
      sdp: sdpIn(request.body ?? ''),
      isUnreadable: isUnreadable(request.body ?? '', header(request, 'Content-Disposition')),
      waitedMs: sinceTimeOfDay(request.stackTime, this.#options.clock.wallMs()),
    });
  }

  /** Finds the leg whose unanswered INVITE has the Call-ID of this request. */
  findUnanswered(request: SrfRequest): Leg | undefined {
    const sipCallId = request.get('Call-ID');
    return [...this.#legs.values()].find(({ incoming }) => incoming?.request.get('Call-ID') === sipCallId);
  }

  /** Handles the engine's notice that it has sent an INVITE to its fallback. An ordinary CANCEL follows, and finds no leg. */
  onWithdrawn(cancel: SrfRequest): void {
    const leg = this.findUnanswered(cancel);
    if (leg === undefined || cancel.source !== 'application') return;
    delete leg.incoming;
    this.#legs.ended(leg.legId, { cause: 'sent elsewhere', by: 'wardline', isElsewhere: true });
  }

  ringBack(legId: string, early?: EarlyMedia): void {
    const leg = this.#legs.get(legId);
    if (leg?.incoming === undefined) return;
    leg.isRungBack = true;
    const { response } = leg.incoming;
    if (early === undefined) response.send(180, undefined, {});
    else {
      const headers = { 'Content-Type': 'application/sdp' };
      response.send(early.status, undefined, { headers, body: this.#stamp(leg, leg.incoming, early.sdp) });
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
        localSdp: this.#stamp(leg, incoming, sdp),
        headers: CAPABILITY_HEADERS,
      });
      const dialog = await whileConnected(this.#srf, answered);
      delete leg.incoming;
      // The leg was ended while the 200 OK was being sent.
      if (this.#legs.get(legId) !== leg) {
        this.#inDialog.destroy(dialog);
        return false;
      }
      this.#inDialog.registerDialog(leg, dialog);
      return this.#legs.get(legId) === leg;
    } catch (error) {
      if (!isConnected(this.#srf, incoming.request)) {
        await this.#untilRedelivered(leg, incoming);
        return this.answer(legId, sdp);
      }
      this.#options.log.info({ leg: legId, err: error }, 'caller hung up before the call was answered');
      this.#legs.ended(legId, { cause: 'cancelled', by: 'party' });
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
      this.#options.log.info({ leg: legId, err: error }, 'caller hung up before the SDP offer was sent');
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
            reject(error ?? new Error('the SIP engine created no dialog'));
            return;
          }
          delete leg.incoming;
          if (this.#legs.get(leg.legId) !== leg) {
            this.#inDialog.destroy(dialog);
            resolve({ answer: Promise.resolve(undefined) });
            return;
          }
          resolve({ answer: this.#answerInAck(dialog) });
          this.#inDialog.registerDialog(leg, dialog);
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

  refuse(
    legId: string,
    status: number,
    retryAfterSeconds?: number,
    reason = 'the callee refused the call',
  ): void {
    const leg = this.#legs.get(legId);
    if (leg?.incoming === undefined) return;
    if (status === 403) logForbidden(this.#options.log, leg.incoming.request, reason);
    this.#legs.remove(legId);
    const headers = {
      ...(retryAfterSeconds === undefined ? {} : { 'Retry-After': String(retryAfterSeconds) }),
      ...(status === 415 ? { Accept: SDP_CONTENT_TYPE } : {}),
    };
    this.sendRefusal(leg.incoming, { status, headers });
  }

  sendElsewhere(legId: string): void {
    const { incoming } = this.#legs.get(legId) ?? {};
    if (incoming === undefined) return;
    sendElsewhere(this.#srf, incoming.request).catch((error: unknown) => {
      this.#options.log.debug({ err: error, leg: legId }, 'failed to redirect the caller to the fallback');
    });
  }

  /** Stops waiting for redelivered INVITEs. Which callers are still there is known only after the engine returns. */
  stopAwaitingCallers(): void {
    this.#callersDue?.cancel();
  }

  /** Ends the callers whose unanswered INVITE a restarted engine does not redeliver; they hung up in the meantime. */
  awaitCallers(): void {
    this.#callersDue?.cancel();
    this.#callersDue = this.#options.clock.schedule(REDELIVERY_TIMEOUT_MS, () => {
      this.#refusals.clear();
      for (const leg of this.#legs.values())
        if (this.#isCutOff(leg)) this.#legs.ended(leg.legId, { cause: 'cancelled', by: 'wardline' });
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
      this.sendRefusal({ request, response }, refusal);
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
  sendRefusal({ request, response }: Incoming, refusal: Refusal): void {
    if (isConnected(this.#srf, request))
      response.send(refusal.status, undefined, { headers: refusal.headers });
    else this.#refusals.set(request.get('Call-ID'), refusal);
  }

  #stamp(leg: Leg, { request }: Incoming, sdp: string): string {
    const sipCallId = request.get('Call-ID');
    leg.sentSdp ??= this.#legs.earlyAnswers.get(sipCallId);
    this.#legs.earlyAnswers.delete(sipCallId);
    return stampSdp(leg, sdp);
  }

  /** Responds to the UPDATE of a caller who has not been answered yet (RFC 3311 5.2). */
  async #onEarlyUpdate(leg: Leg, { body = '' }: SrfRequest, response: SrfResponse): Promise<void> {
    const { listener } = this.#legs;
    const offer = sdpIn(body);
    if (offer === '') response.send(200, undefined, {});
    // The offer in the INVITE has no answer yet.
    else if (leg.sentSdp === undefined || listener === undefined)
      response.send(500, undefined, { headers: { 'Retry-After': UPDATE_RETRY_SECONDS } });
    else {
      const answer = await listener.onRenegotiation(leg.legId, offer, leg.sentSdp);
      if ('status' in answer) response.send(answer.status, undefined, {});
      else {
        const sdp = stampSdp(leg, answer.sdp);
        response.send(200, undefined, { headers: { 'Content-Type': SDP_CONTENT_TYPE }, body: sdp });
      }
    }
  }

  #trackIncoming(leg: Leg, request: SrfRequest, response: SrfResponse): void {
    leg.incoming = { request, response };
    request.on('update', (update: SrfRequest, toUpdate: SrfResponse) => {
      this.#onEarlyUpdate(leg, update, toUpdate).catch((error: unknown) => {
        this.#options.log.error({ err: error, leg: leg.legId }, 'failed to answer an early UPDATE');
      });
    });
    request.on('cancel', () => {
      if (leg.incoming === undefined) return;
      delete leg.incoming;
      this.#legs.ended(leg.legId, { cause: 'cancelled', by: 'party' });
    });
  }
}
