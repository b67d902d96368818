/**
 * Gives each SRTP party its own key, and keeps that key for as long as the party is in the session (docs/adr/0182).
 *
 * Left to itself, rtpengine copies the keys of an offer to the party that receives it, and replaces the key with which
 * it encrypts for a party whose SDP has another tag (docs/developer/media-relay.md, trap G). Every offer and answer
 * therefore passes through this class:
 *
 * - A party's SDP gets the tag that rtpengine expects from it.
 * - An offer to an SRTP party gets that party's key as a second line. rtpengine copies both lines, and keeps the one
 *   whose tag is in the answer. The offerer's own key is removed from the offer that comes back.
 */
import { randomBytes } from 'node:crypto';
import type { MediaLeg } from '../ports/media-port.js';
import {
  hasKey,
  profileOf,
  withKeyFor,
  withOtherTag,
  withoutKeys,
  withoutKeysOf,
  withPeerKey,
} from './sdp/srtp.js';

/** The parties of an offer and its answer. */
export interface Dialogue {
  readonly 'call-id': string;
  /** The offerer. */
  readonly 'from-tag': string;
  readonly 'to-tag': string;
}

/** Sends an offer or answer, and returns the resulting SDP. */
type Send = (sdp: string) => Promise<string>;
/** Offers a party's SDP to a placeholder peer without SRTP, and returns rtpengine's answer for the party. */
type Exchange = (leg: MediaLeg, sdp: string) => Promise<string>;

interface Party {
  /** The party's SDP with the one key that it uses; undefined until that is known. */
  theirs?: string;
  /** rtpengine's last SDP for the party. */
  ours?: string;
}

export class RtpengineKeys {
  readonly #exchange: Exchange;
  /** Keyed by media call ID and then by tag. After a takeover, `install` learns a party's keys again. */
  readonly #calls = new Map<string, Map<string, Party>>();

  constructor(exchange: Exchange) {
    this.#exchange = exchange;
  }

  /**
   * Gives rtpengine a party's key unless it is known to have it. That disconnects the party from its peer, so an offer
   * must follow. A party that has moved gets a new key, because rtpengine then resets its packet indexes, and would use
   * them again under the old one.
   * @param isNewSession Whether the session has yet to be created, and so has no key for the party.
   */
  async install(leg: MediaLeg, sdp: string, isNewSession: boolean): Promise<void> {
    const { mediaCallId, legTag, hasMoved = false } = leg;
    if (!hasMoved && hasKey(sdp, this.#calls.get(mediaCallId)?.get(legTag)?.theirs ?? '')) return;
    this.#calls.get(mediaCallId)?.delete(legTag);
    if (profileOf(sdp) === 'rtp') return;
    // The answer to an offer without keys shows the suite and tag that rtpengine already uses for the party.
    const current = isNewSession ? '' : await this.#exchange(leg, withoutKeys(sdp));
    const own = withKeyFor(sdp, current);
    const answer = await this.#exchange(leg, hasMoved ? withOtherTag(own) : own);
    this.#getParty(mediaCallId, legTag).theirs = withKeyFor(sdp, answer);
  }

  /** @returns The offer for the peer. A peer that has answered before is offered only the key that it has. */
  async offer(dialogue: Dialogue, sdp: string, isPeerSecure: boolean, send: Send): Promise<string> {
    const parties = this.#calls.get(dialogue['call-id']);
    const { theirs = '', ours = '' } = parties?.get(dialogue['from-tag']) ?? {};
    const isInstalled = hasKey(sdp, theirs);
    const own = isInstalled ? withKeyFor(withKeyFor(sdp, theirs), ours) : sdp;
    if (!isPeerSecure) return send(own);
    const peer = this.#getParty(dialogue['call-id'], dialogue['to-tag']);
    const offer = isInstalled
      ? withoutKeysOf(await send(withPeerKey(own, peer.ours ?? '', randomBytes)), own)
      : await send(own);
    peer.ours = offer;
    return peer.theirs === undefined ? offer : withKeyFor(offer, peer.theirs);
  }

  /** @returns The answer for the offerer. */
  async answer(dialogue: Dialogue, sdp: string, send: Send): Promise<string> {
    let own = sdp;
    if (profileOf(sdp) === 'srtp') {
      const party = this.#getParty(dialogue['call-id'], dialogue['to-tag']);
      const { theirs = '', ours = '' } = party;
      // The stored SDP of a party that has made an offer since its answer may list several keys.
      own = withKeyFor(hasKey(sdp, theirs) ? withKeyFor(sdp, theirs) : sdp, ours);
      party.theirs = own;
      party.ours = withKeyFor(ours, own);
    }
    const answer = await send(own);
    if (profileOf(answer) === 'srtp') this.#getParty(dialogue['call-id'], dialogue['from-tag']).ours = answer;
    return answer;
  }

  forget(mediaCallId: string): void {
    this.#calls.delete(mediaCallId);
  }

  /** Call this when rtpengine may have restarted. */
  forgetAll(): void {
    this.#calls.clear();
  }

  #getParty(mediaCallId: string, tag: string): Party {
    const parties = this.#calls.get(mediaCallId) ?? new Map<string, Party>();
    const party = parties.get(tag) ?? {};
    this.#calls.set(mediaCallId, parties.set(tag, party));
    return party;
  }
}
