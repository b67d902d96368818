/**
 * Holds in-dialog requests until an application adopts the dialog. After a takeover or an application restart, a
 * connection with the right tags exists before the application knows its calls. drachtio-srf responds 481 to requests
 * in unknown dialogs, which makes the phone hang up.
 *
 * Requests are held only if the application stored a payload with the dialog, as the documentation requires of
 * applications that adopt calls. All others receive requests immediately.
 */
import type { Dialog } from '../../dialog/dialog.js';
import { Deadline } from '../../transaction/deadline.js';
import type { EngineContext } from '../engine-context.js';
import type { ServerRequest } from '../uas/server-request.js';

/** More held requests than this in one dialog are treated as a flood. */
const REQUESTS_MAX = 16;

interface Held {
  readonly request: ServerRequest;
  /** Delivers the request to the application. */
  readonly give: () => void;
}

export class AdoptionQueue {
  readonly #context: EngineContext;
  readonly #onGivenUp: (request: ServerRequest, dialog: Dialog) => void;
  readonly #held = new Map<Dialog, readonly Held[]>();

  /** @param onGivenUp Called if the dialog is not adopted in time. It must respond to the request. */
  constructor(context: EngineContext, onGivenUp: (request: ServerRequest, dialog: Dialog) => void) {
    this.#context = context;
    this.#onGivenUp = onGivenUp;
  }

  /** Checks whether the dialog is still waiting to be adopted. */
  isAwaited({ id, payload, isOver }: Dialog): boolean {
    return payload !== '' && !isOver && !this.#context.router.isHandled(id);
  }

  /** Holds a request until `release`, for at most `pendingInviteMs`. */
  hold(request: ServerRequest, dialog: Dialog, give: () => void): void {
    const others = this.#held.get(dialog) ?? [];
    if (others.length >= REQUESTS_MAX) {
      this.#onGivenUp(request, dialog);
      return;
    }
    this.#held.set(dialog, [...others, { request, give }]);
    const { wheel, settings } = this.#context;
    request.deadline?.cancel();
    const onDue = new Deadline(() => {
      this.#onGivenUp(request, dialog);
    });
    request.deadline = wheel.schedule(settings.pendingInviteMs, onDue);
  }

  /** Delivers the held requests in arrival order once the dialog has been adopted. */
  release(dialog: Dialog): void {
    const held = this.#held.get(dialog) ?? [];
    this.#held.delete(dialog);
    for (const { request, give } of held) {
      request.deadline?.cancel();
      if (!request.isAnswered) give();
    }
  }

  /** Removes a request that no longer needs delivery because it timed out, was cancelled or was abandoned. */
  forget(request: ServerRequest): void {
    const { dialog } = request;
    if (dialog === undefined || !this.#held.has(dialog)) return;
    const others = (this.#held.get(dialog) ?? []).filter((one) => one.request !== request);
    if (others.length === 0) this.#held.delete(dialog);
    else this.#held.set(dialog, others);
  }
}
