/** Requests that the engine originates: the BYE that ends a session, and session refreshes. */
import type { Dialog } from '../../dialog/dialog.js';
import { startTimer, type SessionTimer } from '../../dialog/session-timer.js';
import type { SipMessage } from '../../message/sip-message.js';
import { ignoringSyntax } from '../../message/sip-syntax-error.js';
import { Deadline } from '../../transaction/deadline.js';
import type { SipFlow } from '../../transport/sip-flow.js';
import type { ApplicationHeader } from '../application-message.js';
import { buildRequest } from './build-request.js';
import type { ClientAcks, ClientParts } from './client-acks.js';
import { ClientRequest, type OwnRequestCallback } from './client-request.js';
import type { ClientRequests } from './client-requests.js';
import type { OwnRequests } from '../dialogs/dialog-keeper.js';

const NO_BODY = Buffer.alloc(0);

/** The peer is unreachable or no longer knows the call. */
const REFRESH_FAILED = { cause: 408, text: 'Session refresh failed', record: 'session-expired' } as const;

/** Schedules the next refresh in `seconds`, optionally changing the timer. */
type Reschedule = (seconds: number, changes?: Partial<SessionTimer>) => void;

export interface EngineRequestsParts extends ClientParts {
  readonly acks: ClientAcks;
  readonly clients: ClientRequests;
}

export class EngineRequests implements OwnRequests {
  readonly #parts: EngineRequestsParts;

  constructor(parts: EngineRequestsParts) {
    this.#parts = parts;
  }

  cancelWithin(dialog: Dialog): void {
    this.#parts.clients.cancelWithin(dialog);
  }

  sendBye(dialog: Dialog, reason: string): { readonly bytes: Buffer; readonly flow: SipFlow } {
    const content = { headers: [{ name: 'Reason', value: reason }], body: NO_BODY };
    const sent = this.#send(dialog, 'BYE', content, () => undefined);
    if (sent !== undefined) return sent;
    // There is no flow, or DNS is pending. Build a BYE anyway so that the application is notified.
    const { planner } = this.#parts;
    const { flow } = dialog;
    const plan = planner.planInDialog(dialog, { method: 'BYE', ...content }, dialog.localSeq + 1, flow);
    return { bytes: buildRequest(plan, planner.via(dialog, flow)), flow };
  }

  /**
   * Retries a BYE that failed on a lost connection. The phone usually reconnects within seconds and would otherwise
   * stay in the call or keep ringing. Retries last as long as UDP retransmissions would (RFC 3261 17.1.2.2).
   */
  repeatBye(failed: ClientRequest): void {
    const { dialog, flow, plan } = failed;
    if (dialog === undefined || flow?.isReliable !== true) return;
    const { clock, wheel, settings, routes, identities } = this.#parts.context;
    const nowMs = clock.monotonicMs();
    dialog.pending.byeUntilMs ??= nowMs + 64 * settings.t1Ms;
    if (nowMs >= dialog.pending.byeUntilMs) return;
    const onDue = new Deadline(() => {
      const reconnected = routes.findReconnected(dialog.planRoute().nextHop, dialog.flow.localAddress);
      // The address may have moved to the partner, where the call continues.
      if (reconnected === undefined || !identities.holdsAddressId(dialog.addressId)) this.repeatBye(failed);
      else this.#sendOn(dialog, 'BYE', plan, () => undefined, reconnected);
    });
    wheel.schedule(settings.t1Ms, onDue);
  }

  /**
   * Refreshes the session, preferring UPDATE if the peer supports it (RFC 4028 7.4). The answer to a re-INVITE may
   * change the media, such as the SRTP key, without any application being notified.
   */
  refresh(dialog: Dialog, method = dialog.supportsUpdate ? 'UPDATE' : 'INVITE'): void {
    const { sessionTimer } = dialog;
    if (sessionTimer === undefined) return;
    // A re-INVITE is in progress in either direction and will refresh the session if it succeeds (RFC 4028 7.4).
    const isBusy = dialog.pending.outgoingInvites > 0 || dialog.pending.incomingInvite !== undefined;
    const { settings, clock } = this.#parts.context;
    const reschedule: Reschedule = (seconds, changes = {}) => {
      const deadlineWallMs = clock.wallMs() + seconds * 1000;
      this.#parts.keeper.setSessionTimer(dialog, { ...sessionTimer, ...changes, deadlineWallMs });
    };
    if (isBusy) {
      reschedule(4);
      return;
    }
    const sdp = method === 'INVITE' ? dialog.localSdp : undefined;
    const headers = [
      { name: 'Supported', value: 'timer' },
      { name: 'Session-Expires', value: `${String(sessionTimer.interval)};refresher=uac` },
      { name: 'Min-SE', value: String(settings.sessionTimers.minSe) },
      ...(sdp === undefined ? [] : [{ name: 'Content-Type', value: sdp.contentType }]),
    ];
    const body = Buffer.from(sdp?.body ?? '', 'latin1');
    // Keep the timer running while the response is pending.
    reschedule(sessionTimer.interval / 2);
    this.#send(dialog, method, { headers, body }, (status, response) => {
      const isDone = status >= 200 && status < 300;
      if (isDone && method === 'INVITE') this.#parts.acks.acknowledgeOwn(dialog, dialog.inviteSeq);
      // Some peers advertise UPDATE but do not support it.
      if (!isDone && method === 'UPDATE') this.refresh(dialog, 'INVITE');
      else this.#onRefreshed(dialog, status, response, reschedule);
    });
  }

  /**
   * Sends a request that the engine originates and no application sees.
   * @returns undefined if there is no flow to the peer or a DNS lookup is needed first.
   */
  #send(
    dialog: Dialog,
    method: string,
    content: { readonly headers: readonly ApplicationHeader[]; readonly body: Buffer },
    watcher: OwnRequestCallback,
  ): { readonly bytes: Buffer; readonly flow: SipFlow } | undefined {
    const flow = this.#parts.routes.findFlow(dialog);
    if (!(flow instanceof Promise)) return this.#sendOn(dialog, method, content, watcher, flow);
    void flow.then((found) => this.#sendOn(dialog, method, content, watcher, found));
    return undefined;
  }

  #sendOn(
    dialog: Dialog,
    method: string,
    content: { readonly headers: readonly ApplicationHeader[]; readonly body: Buffer },
    watcher: OwnRequestCallback,
    flow: SipFlow | undefined,
  ): { readonly bytes: Buffer; readonly flow: SipFlow } | undefined {
    if (flow === undefined) {
      watcher(503, undefined);
      return undefined;
    }
    const { names } = this.#parts.context;
    const plan = this.#parts.planner.planInDialog(dialog, { method, ...content }, dialog.nextSeq(), flow);
    const { localTag, addressId } = dialog;
    const request = new ClientRequest({ id: names.id(), plan, localTag, addressId, dialog, watcher });
    dialog.pending.count(method, 1);
    const bytes = this.#parts.clients.startOwn(request, flow);
    return bytes && { bytes, flow };
  }

  #onRefreshed(
    dialog: Dialog,
    status: number,
    response: SipMessage | undefined,
    reschedule: Reschedule,
  ): void {
    if (dialog.isOver) return;
    if (status >= 200 && status < 300) {
      const { sessionTimer } = dialog;
      if (sessionTimer === undefined) return;
      const expires = response?.sessionExpires;
      const isRefresher = expires?.refresher !== 'uas';
      const interval = expires?.interval ?? sessionTimer.interval;
      const next = startTimer(interval, isRefresher, this.#parts.context.clock.wallMs());
      this.#parts.keeper.setSessionTimer(dialog, next);
      this.#parts.keeper.publish(dialog);
      return;
    }
    const { keeper } = this.#parts;
    if (status === 408 && keeper.isKept(dialog)) reschedule(4, {});
    else if (status === 408 || status === 481) keeper.endByEngine(dialog, REFRESH_FAILED);
    else if (response === undefined) this.#onUnreachable(dialog, reschedule);
    else this.#refreshLater(dialog, status, response, reschedule);
  }

  /**
   * Retries a refresh that could not be sent. A phone that lost its connection usually reconnects within seconds;
   * otherwise the session expires (RFC 4028 10).
   */
  #onUnreachable(dialog: Dialog, reschedule: Reschedule): void {
    const { sessionTimer } = dialog;
    if (sessionTimer === undefined) return;
    const nowMs = this.#parts.context.clock.monotonicMs();
    const { interval, lostSinceMs = nowMs } = sessionTimer;
    // The first refresh is due at half the interval, so half of it remains.
    const isExpired = nowMs - lostSinceMs >= (interval * 1000) / 2;
    if (isExpired && !this.#parts.keeper.isKept(dialog))
      this.#parts.keeper.endByEngine(dialog, REFRESH_FAILED);
    else reschedule(4, { lostSinceMs });
  }

  /** Retries a rejected refresh. The peer is alive, so the call continues unchanged (RFC 4028 10, RFC 5057 5.1). */
  #refreshLater(
    { sessionTimer }: Dialog,
    status: number,
    response: SipMessage,
    reschedule: Reschedule,
  ): void {
    if (sessionTimer === undefined) return;
    const { interval } = sessionTimer;
    const minSe = status === 422 ? (ignoringSyntax(() => response.minSe) ?? 0) : 0;
    // RFC 3261 14.1: the owner of the Call-ID waits 2.1 to 4 s, so 4 s suits both roles. Other errors are retried
    // several times before the peer would expire the session.
    const isTransient = status === 491 || status === 503 || minSe > interval;
    reschedule(isTransient ? 4 : interval / 8, {
      interval: Math.max(interval, minSe),
      lostSinceMs: undefined,
    });
  }
}
