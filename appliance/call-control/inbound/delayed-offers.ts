/**
 * Handles INVITEs without SDP (RFC 3261 13.2.1): the caller gets our offer and then waits as an answered call. An
 * emergency gets an offer even while rtpengine is failing, and its media then bypasses rtpengine (continuity rule
 * 19c).
 */
import type { Log } from '#cluster/base/log.js';
import type { LegClaims, LegOwner } from '../calls/leg-router.js';
import type { MediaLeg, MediaPort, MediaProfile } from '../ports/media-port.js';
import type { LegEvent, SignallingPort } from '../ports/signalling-port.js';
import { placeholderOfferAt } from '../media/sdp/placeholders.js';

export interface DelayedOffersOptions {
  readonly legs: LegClaims;
  readonly media: Pick<MediaPort, 'offerAlone' | 'answerAlone' | 'close'>;
  readonly signalling: Pick<SignallingPort, 'answerWithOffer' | 'refuse' | 'end'>;
  readonly log: Log;
}

export type DelayedOffer =
  /** @property hasRelay If false, the caller is not sending to rtpengine and needs a re-INVITE once it is available. */
  | { readonly kind: 'answered'; readonly sdp: string; readonly hasRelay: boolean }
  | { readonly kind: 'abandoned' }
  | { readonly kind: 'refused'; readonly status: number };

export class DelayedOffers implements LegOwner {
  readonly #options: DelayedOffersOptions;
  /** Legs that are being answered and belong to no call yet. */
  readonly #open = new Set<string>();

  constructor(options: DelayedOffersOptions) {
    this.#options = options;
  }

  onLeg({ kind, legId }: LegEvent): void {
    if (kind === 'ended') this.#open.delete(legId);
  }

  /**
   * Answers the caller with our offer. Never rejects.
   * @param localAddress The local address that the caller dialled.
   */
  async answer(leg: MediaLeg, profile: MediaProfile, localAddress: string): Promise<DelayedOffer> {
    const { legs, media, signalling, log } = this.#options;
    const { legTag: legId, mediaCallId } = leg;
    this.#open.add(legId);
    legs.claim(legId, this);
    let outcome: DelayedOffer = { kind: 'abandoned' };
    try {
      const offer = await this.#tryRelay(leg, () => media.offerAlone(leg, profile));
      const sdp = await signalling.answerWithOffer(legId, offer ?? placeholderOfferAt(localAddress));
      if (sdp !== undefined) {
        const isKnown = offer !== undefined && (await this.#tryRelay(leg, () => this.#connect(leg, sdp)));
        // The caller may have hung up during the rtpengine command.
        if (this.#open.has(legId)) return { kind: 'answered', sdp, hasRelay: isKnown === true };
      }
    } catch (error) {
      log.warn({ err: error, leg: legId }, 'failed to answer an INVITE without SDP');
      outcome = { kind: 'refused', status: 503 };
      signalling.refuse(legId, outcome.status);
    } finally {
      this.#open.delete(legId);
      legs.release(legId, this);
    }
    signalling.end(legId);
    await media.close(mediaCallId).catch(() => undefined);
    return outcome;
  }

  async #connect(leg: MediaLeg, sdp: string): Promise<true> {
    await this.#options.media.answerAlone(leg, sdp);
    return true;
  }

  /**
   * Runs an rtpengine command, tolerating failure for an emergency.
   * @returns undefined if the command failed and the emergency continues without rtpengine.
   * @throws The rtpengine error, for any other call.
   */
  async #tryRelay<T>(leg: MediaLeg, act: () => Promise<T>): Promise<T | undefined> {
    try {
      return await act();
    } catch (error) {
      if (leg.isEmergency !== true) throw error;
      this.#options.log.error({ err: error, leg: leg.legTag }, 'answering an emergency without rtpengine');
      return undefined;
    }
  }
}
