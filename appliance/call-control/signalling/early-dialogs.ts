/** Tracks offer and answer in the early dialogs of an outgoing INVITE, of which a forking carrier creates several. */
import { answerEarlyOffer, withOrigin } from '../media/sdp/dialog.js';
import { header, SDP_CONTENT_TYPE } from './sip-message.js';
import { sdpIn } from './sip-values.js';
import type { SrfMessage, SrfRequest, SrfResponse } from './srf-types.js';

interface EarlyDialog {
  /** The SDP of the last response that had one. */
  readonly answer: string;
  /** The last offer in an UPDATE; empty if there was none. */
  readonly offer: string;
  /** The callee's current media, from the newer of the two. */
  readonly remoteSdp: string;
  readonly localSdp: string;
}

function tagIn(message: SrfMessage, name: 'From' | 'To'): string {
  return /;\s*tag=([^;\s]+)/i.exec(header(message, name) ?? '')?.[1] ?? '';
}

export class EarlyDialogs {
  readonly #offer: string;
  /** The dialogs in which our offer has been answered, keyed by the callee's tag. */
  readonly #dialogs = new Map<string, EarlyDialog>();

  /** @param offer The SDP of the INVITE. */
  constructor(offer: string) {
    this.#offer = offer;
  }

  /** @returns The callee's current media; empty if the response has no SDP. */
  onProvisional(response: SrfResponse): string {
    const sdp = sdpIn(response.body ?? '');
    return sdp === '' ? '' : this.onResponse(tagIn(response, 'To'), sdp).remoteSdp;
  }

  /**
   * Returns both sides' current SDP after a response. A response repeats the first answer even after an UPDATE has
   * replaced it (RFC 6337 3.1.1), or repeats that UPDATE's offer. Neither is a change.
   * @param sdp The SDP of the response; empty if it has none.
   */
  onResponse(tag: string, sdp: string): Pick<EarlyDialog, 'localSdp' | 'remoteSdp'> {
    const known = this.#dialogs.get(tag);
    if (known !== undefined && ['', known.answer.trim(), known.offer.trim()].includes(sdp.trim()))
      return known;
    const dialog = { answer: sdp, offer: '', remoteSdp: sdp, localSdp: known?.localSdp ?? this.#offer };
    this.#dialogs.set(tag, dialog);
    return dialog;
  }

  /**
   * Responds to the callee's UPDATE (RFC 3311 5.2).
   * @returns The callee's new media; empty if nothing was accepted.
   */
  onUpdate(request: SrfRequest, response: SrfResponse): string {
    const [tag, offer] = [tagIn(request, 'From'), sdpIn(request.body ?? '')];
    const known = this.#dialogs.get(tag);
    const accepted = answerEarlyOffer(this.#offer, offer);
    if (offer === '') response.send(200, undefined, {});
    // Our own offer has not been answered yet.
    else if (known === undefined) response.send(491, undefined, {});
    else if (accepted === undefined) response.send(488, undefined, {});
    else {
      const localSdp = withOrigin(accepted.localSdp, known.localSdp);
      this.#dialogs.set(tag, { ...known, offer, remoteSdp: accepted.remoteSdp, localSdp });
      response.send(200, undefined, { headers: { 'Content-Type': SDP_CONTENT_TYPE }, body: localSdp });
      return accepted.remoteSdp;
    }
    return '';
  }
}
