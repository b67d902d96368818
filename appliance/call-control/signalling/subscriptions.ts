/**
 * Phone subscriptions (RFC 6665). Each is a dialog that receives NOTIFYs until it expires. Its parameters are stored
 * with the dialog in the engine so that the next process or the partner can continue notifying; a phone that gets no
 * NOTIFY assumes that nothing has changed.
 */
import type { Clock, Timer } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { Notice, SignallingListener } from '../ports/signalling-port.js';
import { storePayload } from './adopted-dialog.js';
import { authenticatedUser, hostOfUri, userOf } from './sip-values.js';
import { logForbidden } from './sip-message.js';
import type { SrfApi, SrfDialog, SrfRequest, SrfResponse } from './srf-types.js';

interface SubscriptionRequest {
  /** User part of the Request-URI. */
  readonly target: string;
  /** The Event header for NOTIFYs, e.g. `dialog` or `dialog;id=7`. */
  readonly event: string;
}

interface Subscription extends SubscriptionRequest {
  readonly dialog: SrfDialog;
  readonly listener: SignallingListener;
  untilMs: number;
  timer: Timer;
  /** Serialises NOTIFYs, because a phone that gets two at once may keep the older one. */
  notifyQueue: Promise<unknown>;
}

const SECONDS = { least: 60, most: 3600, default: 600 } as const;
/** Limit per node. Further subscriptions are rejected so that they cannot exhaust the memory needed for calls. */
const SUBSCRIPTIONS_MAX = 5000;
const EVENTS = 'dialog, message-summary';
/** Delays and paces NOTIFYs after a takeover, when there are thousands of subscriptions and calls come first. */
const RESUME_DELAY_MS = 500;
const RESUME_INTERVAL_MS = 1;

export class Subscriptions {
  readonly #srf: SrfApi;
  readonly #clock: Clock;
  readonly #log: Log;
  /** Active subscriptions, keyed by dialog ID. */
  readonly #open = new Map<string, Subscription>();
  /** When the most recently resumed subscription is scheduled to be notified. */
  #resumedMs = -Infinity;

  constructor(srf: SrfApi, clock: Clock, log: Log) {
    this.#srf = srf;
    this.#clock = clock;
    this.#log = log;
  }

  has(dialogId: string): boolean {
    return this.#open.has(dialogId);
  }

  get dialogs(): readonly SrfDialog[] {
    return [...this.#open.values()].map(({ dialog }) => dialog);
  }

  onSubscribe(request: SrfRequest, response: SrfResponse, listener: SignallingListener): void {
    const user = authenticatedUser(request.has('Authorization') ? request.get('Authorization') : undefined);
    const event = eventOf(request);
    const target = userOf(request.uri);
    const isFull = this.#open.size >= SUBSCRIPTIONS_MAX;
    const asked = { user, target, event: nameOf(event) };
    const status = user === undefined ? 403 : isFull ? 503 : listener.onSubscribe(asked);
    if (status === 202) {
      void this.#accept(request, response, { target, event }, listener);
      return;
    }
    if (status === 403) logForbidden(this.#log, request, 'only the phone of a seat may subscribe');
    response.send(status, undefined, status === 489 ? { headers: { 'Allow-Events': EVENTS } } : {});
  }

  /** Sends a NOTIFY. Never rejects. If the phone no longer knows the subscription, it is ended. */
  notify(subscriptionId: string, notice: Notice): void {
    const known = this.#open.get(subscriptionId);
    if (known === undefined) return;
    const seconds = Math.max(0, Math.ceil((known.untilMs - this.#clock.monotonicMs()) / 1000));
    known.notifyQueue = known.notifyQueue.then(() =>
      this.#send(subscriptionId, known, `active;expires=${String(seconds)}`, notice),
    );
  }

  async #accept(
    request: SrfRequest,
    response: SrfResponse,
    asked: SubscriptionRequest,
    listener: SignallingListener,
  ): Promise<void> {
    const seconds = secondsOf(request);
    try {
      const headers = { Expires: String(seconds) };
      const dialog = await this.#srf.createUAS(request, response, { headers });
      this.#add(dialog, asked, seconds * 1000, listener);
      this.#store(dialog.id);
      listener.onSubscribed(dialog.id, asked.target, nameOf(asked.event), false);
      if (seconds === 0) this.#expire(dialog.id);
    } catch (error) {
      this.#log.debug({ err: error }, 'failed to accept a subscription');
    }
  }

  /**
   * Resumes a subscription from a process that is gone.
   * @param payload As written by `#store`. Without a valid payload the subscription ends at the phone's next refresh.
   */
  resume(dialog: SrfDialog, payload: string, listener: SignallingListener | undefined): void {
    const [event, target, untilWallMs] = payload.split(' ');
    if (event === undefined || target === undefined || listener === undefined) {
      this.#srf.removeDialog(dialog);
      return;
    }
    const nowMs = this.#clock.monotonicMs();
    this.#add(dialog, { event, target }, Math.max(0, Number(untilWallMs) - this.#clock.wallMs()), listener);
    this.#resumedMs = Math.max(nowMs + RESUME_DELAY_MS, this.#resumedMs + RESUME_INTERVAL_MS);
    this.#clock.schedule(this.#resumedMs - nowMs, () => {
      if (this.#open.has(dialog.id)) listener.onSubscribed(dialog.id, target, nameOf(event), true);
    });
  }

  /** Drops the subscriptions of a local address; they continue on the node that now holds it. */
  forgetAt(localAddress: string): void {
    for (const [id, { dialog }] of this.#open) {
      if (hostOfUri(dialog.local.contact) !== localAddress) continue;
      dialog.removeAllListeners();
      this.#srf.removeDialog(dialog);
      this.#end(id);
    }
  }

  #add(
    dialog: SrfDialog,
    { event, target }: SubscriptionRequest,
    forMs: number,
    listener: SignallingListener,
  ): void {
    const { id } = dialog;
    const untilMs = this.#clock.monotonicMs() + forMs;
    const timer = this.#clock.schedule(forMs, () => {
      this.#expire(id);
    });
    this.#open.set(id, { dialog, listener, event, target, untilMs, timer, notifyQueue: Promise.resolve() });
    dialog.on('destroy', () => {
      this.#end(id);
    });
    dialog.on('unsubscribe', () => {
      this.#expire(id);
    });
    dialog.on('subscribe', (again: SrfRequest, answer: SrfResponse) => {
      this.#refresh(id, again, answer);
    });
  }

  /** Stores the subscription's parameters for the next process. */
  #store(id: string): void {
    const known = this.#open.get(id);
    if (known === undefined) return;
    const { event, target, untilMs } = known;
    const untilWallMs = Math.round(this.#clock.wallMs() + untilMs - this.#clock.monotonicMs());
    storePayload(this.#srf, id, `${event} ${target} ${String(untilWallMs)}`).catch((error: unknown) => {
      this.#log.debug(
        { err: error, subscription: id },
        'failed to store the subscription state in the SIP engine',
      );
    });
  }

  #refresh(id: string, request: SrfRequest, response: SrfResponse): void {
    const known = this.#open.get(id);
    const seconds = secondsOf(request);
    response.send(known === undefined ? 481 : 202, undefined, { headers: { Expires: String(seconds) } });
    if (known === undefined) return;
    known.timer.cancel();
    known.untilMs = this.#clock.monotonicMs() + seconds * 1000;
    known.timer = this.#clock.schedule(seconds * 1000, () => {
      this.#expire(id);
    });
    this.#store(id);
    known.listener.onRefreshed(id);
  }

  /** Sends the terminating NOTIFY; the phone may then subscribe again. */
  #expire(id: string): void {
    const known = this.#open.get(id);
    if (known === undefined) return;
    const last = known.notifyQueue.then(() => this.#send(id, known, 'terminated;reason=timeout', undefined));
    void last.then(() => {
      this.#srf.removeDialog(known.dialog);
    });
    this.#end(id);
  }

  #end(id: string): void {
    const known = this.#open.get(id);
    if (known === undefined) return;
    known.timer.cancel();
    this.#open.delete(id);
    known.listener.onUnsubscribed(id);
  }

  async #send(
    id: string,
    { dialog, event }: Subscription,
    state: string,
    notice: Notice | undefined,
  ): Promise<void> {
    const headers = {
      Event: event,
      'Subscription-State': state,
      ...(notice === undefined ? {} : { 'Content-Type': notice.contentType }),
    };
    const body = notice === undefined ? {} : { body: notice.body };
    try {
      const { status } = await dialog.request({ method: 'NOTIFY', headers, ...body });
      if (isSubscriptionGone(status) && this.has(id)) {
        this.#srf.removeDialog(dialog);
        this.#end(id);
      }
    } catch (error) {
      this.#log.debug({ err: error, subscription: id }, 'failed to send a NOTIFY');
    }
  }
}

/**
 * Returns the event with its `id`, by which a phone distinguishes subscriptions (RFC 6665 8.2.1). Other parameters are
 * dropped.
 */
function eventOf(request: SrfRequest): string {
  const value = request.has('Event') ? request.get('Event') : '';
  const id = /;\s*id\s*=\s*([^\s;]{1,64})/i.exec(value)?.[1];
  return `${nameOf(value)}${id === undefined ? '' : `;id=${id}`}`;
}

function nameOf(event: string): string {
  return event.split(';', 1)[0]?.trim().toLowerCase() ?? '';
}

/** Whether the phone no longer has the subscription or is unreachable (RFC 6665 4.2.2). */
function isSubscriptionGone(status: number): boolean {
  return status === 481 || status === 408;
}

/** Returns the granted expiry. 0 requests a one-time fetch (RFC 6665 4.4.3). */
function secondsOf(request: SrfRequest): number {
  const text = request.has('Expires') ? request.get('Expires').trim() : '';
  if (!/^\d{1,10}$/.test(text)) return SECONDS.default;
  const asked = Number(text);
  return asked === 0 ? 0 : Math.min(SECONDS.most, Math.max(SECONDS.least, asked));
}
