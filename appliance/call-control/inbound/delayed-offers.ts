/**
 * Callers who have offered nothing (RFC 3261 13.2.1): each gets our offer, and waits as one who is answered. An emergency gets
 * one also while the relay is ill, and is heard without it by whoever takes him (continuity.md, rule 19c).
 */
import type { Log } from '../../../cluster/base/log.js';
import type { MediaLeg, MediaPort, MediaProfile } from '../ports/media-port.js';
import type { LegEvent, SignallingPort } from '../ports/signalling-port.js';
import { offerOfNobodyAt } from '../media/sdp.js';

export interface LateOffersOptions {
  readonly media: Pick<MediaPort, 'offerAlone' | 'answerAlone' | 'close'>;
  readonly signalling: Pick<SignallingPort, 'answerWithOffer' | 'refuse' | 'end'>;
  readonly log: Log;
}

export type LateOffer =
  /** @property hasRelay false: he does not send to the relay, and has to be told of it when it is there */
  | { readonly kind: 'answered'; readonly sdp: string; readonly hasRelay: boolean }
  | { readonly kind: 'abandoned' }
  | { readonly kind: 'refused'; readonly status: number };

export class LateOffers {
  readonly #options: LateOffersOptions;
  /** Legs that are in no call yet. */
  readonly #open = new Set<string>();

  constructor(options: LateOffersOptions) {
    this.#options = options;
  }

  /** @returns whether it was of a leg that is being answered */
  onLeg({ kind, legId }: LegEvent): boolean {
    return kind === 'ended' ? this.#open.delete(legId) : this.#open.has(legId);
  }

  /**
   * Never rejects.
   * @param localAddress of ours that he has called
   */
  async answer(leg: MediaLeg, profile: MediaProfile, localAddress: string): Promise<LateOffer> {
    const { media, signalling, log } = this.#options;
    const { legTag: legId, mediaCallId } = leg;
    this.#open.add(legId);
    let outcome: LateOffer = { kind: 'abandoned' };
    try {
      const offer = await this.#unlessIll(leg, () => media.offerAlone(leg, profile));
      const sdp = await signalling.answerWithOffer(legId, offer ?? offerOfNobodyAt(localAddress));
      if (sdp !== undefined) {
        const isKnown = offer !== undefined && (await this.#unlessIll(leg, () => this.#connect(leg, sdp)));
        // He may have hung up while the relay was asked.
        if (this.#open.has(legId)) return { kind: 'answered', sdp, hasRelay: isKnown === true };
      }
    } catch (error) {
      log.warn({ err: error, leg: legId }, 'a caller who offers nothing cannot be answered');
      outcome = { kind: 'refused', status: 503 };
      signalling.refuse(legId, outcome.status);
    } finally {
      this.#open.delete(legId);
    }
    signalling.end(legId);
    await media.close(mediaCallId).catch(() => undefined);
    return outcome;
  }

  async #connect(leg: MediaLeg, sdp: string): Promise<true> {
    await this.#options.media.answerAlone(leg, sdp);
    return true;
  }

  /** @returns undefined: the relay is ill, and an emergency goes on without it @throws what the relay throws for all others */
  async #unlessIll<T>(leg: MediaLeg, act: () => Promise<T>): Promise<T | undefined> {
    try {
      return await act();
    } catch (error) {
      if (leg.isEmergency !== true) throw error;
      this.#options.log.error({ err: error, leg: leg.legTag }, 'an emergency is answered without the relay');
      return undefined;
    }
  }
}
