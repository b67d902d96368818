/** Requests that the engine sends on its own account: the BYE that ends a session, and what refreshes it. */
import type { Dialog } from '../../dialog/dialog.js';
import { startTimer, type SessionTimer } from '../../dialog/session-timer.js';
import type { SipMessage } from '../../message/sip-message.js';
import { ignoringSyntax } from '../../message/sip-syntax-error.js';
import { Deadline } from '../../transaction/deadline.js';
import type { SipFlow } from '../../transport/sip-flow.js';
import type { ApplicationHeader } from '../application-message.js';
import { buildRequest } from './build-request.js';
import type { ClientAcks, ClientParts } from './client-acks.js';
import { ClientRequest, type OwnRequestWatcher } from './client-request.js';
import type { ClientRequests } from './client-requests.js';
import type { OwnRequests } from '../dialogs/dialog-keeper.js';

const NO_BODY = Buffer.alloc(0);

/** Nobody is there any more, or nobody who knows the call. */
const REFRESH_FAILED = { cause: 408, text: 'Session refresh failed', record: 'session-expired' } as const;

/** Refreshes the session after so many seconds, with what is to change of its timer. */
type Again = (seconds: number, changes?: Partial<SessionTimer>) => void;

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
    // No way to the peer, or its name has to be asked for: the application hears of the end all the same.
    const { planner } = this.#parts;
    const { flow } = dialog;
    const plan = planner.planInDialog(dialog, { method: 'BYE', ...content }, dialog.localSeq + 1, flow);
    return { bytes: buildRequest(plan, planner.via(dialog, flow)), flow };
  }

  /**
   * A phone that has lost its connection is back within seconds, and would stay in a call that is over, or ring on. It gets
   * the BYE then, for as long as one is repeated over UDP (RFC 3261 17.1.2.2).
   */
  repeatBye(failed: ClientRequest): void {
    const { dialog, flow, plan } = failed;
    if (dialog === undefined || flow?.isReliable !== true) return;
    const { clock, wheel, settings, routes, identities } = this.#parts.context;
    const nowMs = clock.monotonicMs();
    dialog.underWay.byeUntilMs ??= nowMs + 64 * settings.t1Ms;
    if (nowMs >= dialog.underWay.byeUntilMs) return;
    const onDue = new Deadline(() => {
      const way = routes.findReconnected(dialog.planRoute().nextHop, dialog.flow.localAddress);
      // With its address the call may have gone to the partner, where it goes on.
      if (way === undefined || !identities.holdsHome(dialog.addressId)) this.repeatBye(failed);
      else this.#sendOn(dialog, 'BYE', plan, () => undefined, way);
    });
    wheel.schedule(settings.t1Ms, onDue);
  }

  /**
   * By UPDATE where the peer knows it: the answer to a re-INVITE may bring other media, such as a new SRTP key, and no
   * application hears of it (RFC 4028 7.4).
   */
  refresh(dialog: Dialog, method = dialog.takesUpdate ? 'UPDATE' : 'INVITE'): void {
    const { sessionTimer } = dialog;
    if (sessionTimer === undefined) return;
    // One of ours or of the peer is under way and refreshes by itself when it succeeds (RFC 4028 7.4).
    const isBusy = dialog.underWay.outgoingInvites > 0 || dialog.underWay.incomingInvite !== undefined;
    const { settings, clock } = this.#parts.context;
    const again: Again = (seconds, changes = {}) => {
      const deadlineWallMs = clock.wallMs() + seconds * 1000;
      this.#parts.keeper.setSessionTimer(dialog, { ...sessionTimer, ...changes, deadlineWallMs });
    };
    if (isBusy) {
      again(4);
      return;
    }
    const said = method === 'INVITE' ? dialog.localSdp : undefined;
    const headers = [
      { name: 'Supported', value: 'timer' },
      { name: 'Session-Expires', value: `${String(sessionTimer.interval)};refresher=uac` },
      { name: 'Min-SE', value: String(settings.sessionTimers.minSe) },
      ...(said === undefined ? [] : [{ name: 'Content-Type', value: said.contentType }]),
    ];
    const body = Buffer.from(said?.body ?? '', 'latin1');
    // Meanwhile the timer must not end: the answer may take its time.
    again(sessionTimer.interval / 2);
    this.#send(dialog, method, { headers, body }, (status, response) => {
      const isDone = status >= 200 && status < 300;
      if (isDone && method === 'INVITE') this.#parts.acks.acknowledgeOwn(dialog, dialog.inviteSeq);
      // Some say that they know it, and do not.
      if (!isDone && method === 'UPDATE') this.refresh(dialog, 'INVITE');
      else this.#onRefreshed(dialog, status, response, again);
    });
  }

  /**
   * Sends a request of the engine itself, of which no application hears.
   * @returns undefined when there is no way to the other side, or it has to be asked for
   */
  #send(
    dialog: Dialog,
    method: string,
    content: { readonly headers: readonly ApplicationHeader[]; readonly body: Buffer },
    watcher: OwnRequestWatcher,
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
    watcher: OwnRequestWatcher,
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
    dialog.underWay.count(method, 1);
    const bytes = this.#parts.clients.startOwn(request, flow);
    return bytes && { bytes, flow };
  }

  #onRefreshed(dialog: Dialog, status: number, response: SipMessage | undefined, again: Again): void {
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
    if (status === 408 || status === 481) this.#parts.keeper.endByEngine(dialog, REFRESH_FAILED);
    else if (response === undefined) this.#onNoWay(dialog, again);
    else this.#refreshLater(dialog, status, response, again);
  }

  /** A phone that has lost its connection is back within seconds; one that is not has left its session (RFC 4028 10). */
  #onNoWay(dialog: Dialog, again: Again): void {
    const { sessionTimer } = dialog;
    if (sessionTimer === undefined) return;
    const nowMs = this.#parts.context.clock.monotonicMs();
    const { interval, lostSinceMs = nowMs } = sessionTimer;
    // The first refresh is due at half of the interval.
    const isExpired = nowMs - lostSinceMs >= (interval * 1000) / 2;
    if (isExpired) this.#parts.keeper.endByEngine(dialog, REFRESH_FAILED);
    else again(4, { lostSinceMs });
  }

  /** Whoever refuses is there, and the call goes on as it is (RFC 4028 10, RFC 5057 5.1). */
  #refreshLater({ sessionTimer }: Dialog, status: number, response: SipMessage, again: Again): void {
    if (sessionTimer === undefined) return;
    const { interval } = sessionTimer;
    const minSe = status === 422 ? (ignoringSyntax(() => response.minSe) ?? 0) : 0;
    // RFC 3261 14.1: the owner of the Call-ID waits 2.1 to 4 s; longer is right for both. Others are asked several times
    // before they would end the session themselves.
    const isPassing = status === 491 || status === 503 || minSe > interval;
    again(isPassing ? 4 : interval / 8, { interval: Math.max(interval, minSe), lostSinceMs: undefined });
  }
}
