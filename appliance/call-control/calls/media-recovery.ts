/**
 * Changes the media of an established call: answers and sends re-INVITEs, rebuilds a session that rtpengine has lost,
 * and renews SRTP keys.
 */
import type { Timer } from '#cluster/base/clock.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { mediaErrors } from '../media/errors.js';
import { answerSameMedia } from '../media/sdp/answers.js';
import { codecOf, offerOwnEventType, withOfferedEvents, withoutEvents } from '../media/sdp/codecs.js';
import { isHold } from '../media/sdp/direction.js';
import { hasMoved, isAtOtherPort } from '../media/sdp/endpoint.js';
import { isSameKey, profileOf } from '../media/sdp/srtp.js';
import type { JoinedLeg, MediaLeg } from '../ports/media-port.js';
import type { CallContext } from './call-context.js';
import type { CallSessionOptions } from './call-session.js';
import {
  connectedLegs,
  isCallerWaiting,
  isSrtp,
  isSrtpPaused,
  isTwoWayAudio,
  srtpGapMsMax,
  srtpLegTags,
} from './model/call-media.js';
import type { CallState, Leg } from './model/call-types.js';
import type { PromptPlayer } from './prompt-player.js';

/** Delay before a rekey, because our INVITE is rejected if it crosses the party's (RFC 3261 14.2). */
const REKEY_AFTER_MS = 200;
/** A phone answers a re-INVITE within this time. */
const REINVITE_TIMEOUT_MS = 1000;
/** Within this time a party has accepted new media or is unreachable. */
const MEDIA_RENEWAL_TIMEOUT_MS = 2000;
/** Interval times tries exceeds the longest time until a phone re-registers. */
const RETRY_MS = 1000;
const TRIES = 130;

export function isRelayUnavailable(error: unknown): boolean {
  return isOperatingError(error, 'MEDIA_TIMEOUT') || isOperatingError(error, 'MEDIA_UNREACHABLE');
}

/**
 * Whether the failure is transient: the party has its own offer pending (491) or lost its connection to a failed node
 * (503).
 */
function isTransientFailure(error: unknown): boolean {
  return (
    isOperatingError(error, 'SIGNALLING_REFUSED') && [491, 503].includes(Number(error.details['status']))
  );
}

export class MediaRecovery {
  readonly #call: CallContext;
  readonly #options: CallSessionOptions;
  readonly #player: PromptPlayer;
  /**
   * Serialises operations that give both parties new media. A phone that gets two offers at once keeps the wrong one.
   */
  #renewal: Promise<void> = Promise.resolve();
  #renewals = 0;
  /** Legs whose rtpengine media has changed and that have not accepted the re-INVITE yet. */
  readonly #reinvitePending = new Set<string>();
  /** Legs that are back from a consultation and still have its port. */
  readonly #returnedLegIds = new Set<string>();
  /** The new media call ID of a pending SRTP rekey. */
  #pendingRekeyId: string | undefined;
  /** Runs while `isSrtpPaused`. */
  #pauseTimer: Timer | undefined;
  /** Ends the wait for the last re-INVITE on each leg, keyed by leg ID. */
  readonly #abandon = new Map<string, () => void>();

  constructor(call: CallContext, options: CallSessionOptions, player: PromptPlayer) {
    this.#call = call;
    this.#options = options;
    this.#player = player;
  }

  /** Records that the SDP last sent to the leg does not match its media in rtpengine. */
  requireReinvite(legId: string): void {
    this.#reinvitePending.add(legId);
  }

  isReinvitePending(legId: string): boolean {
    return this.#reinvitePending.has(legId);
  }

  /**
   * Handles an SDP offer in a re-INVITE or UPDATE.
   * @param ours The SDP last sent on this leg.
   * @returns The SDP answer, or undefined while a leg is being bridged or media is being rebuilt; the request is then
   *   rejected with 491 (RFC 3261 section 14).
   * @throws Any rtpengine error.
   */
  async answerOffer(legId: string, sdp: string, ours: string): Promise<string | undefined> {
    const { caller, other, joining } = this.#call.state();
    // rtpengine would bridge the leg using its previous SDP.
    if (joining?.leg.legId === legId) return undefined;
    const leg = caller.legId === legId ? caller : other;
    if (leg?.legId !== legId) return ours;
    const same = this.#reinvitePending.has(legId) ? undefined : answerSameMedia(ours, leg.sdp, sdp);
    if (same === undefined) return this.#renewAtRelay(leg, sdp);
    this.#call.apply({ kind: 'legRenegotiated', legId, sdp, isHold: isHold(sdp) });
    return same;
  }

  /**
   * Passes a party's new offer to rtpengine.
   * @returns undefined while both parties are getting new media, or while a third party is joining. An offer from one
   *   of three parties crashes rtpengine 10.5.3 and with it the media of all calls (measured).
   */
  async #renewAtRelay(leg: Leg, sdp: string): Promise<string | undefined> {
    if (this.isRenewing) return undefined;
    const { legId } = leg;
    const previousCodec = codecOf(this.#call.agreed(leg));
    // Both parties may offer at once, so read the state only after the first offer has been applied.
    return this.#call.offerInOrder(async () => {
      const { name, caller, other, joining } = this.#call.state();
      const isTalking = name === 'talking' && other !== undefined;
      if (!isTalking && (other ?? joining) !== undefined) return undefined;
      const counterpart = legId === caller.legId ? other : caller;
      const party = isTalking && counterpart ? this.#asJoined(counterpart) : undefined;
      const own = { ...this.#call.mediaLeg(legId), hasMoved: hasMoved(leg.sdp, sdp) };
      const answer = await this.#options.media.renew(own, sdp, party);
      this.#call.onBridged();
      this.#reinvitePending.delete(legId);
      this.#call.apply({ kind: 'legRenegotiated', legId, sdp, isHold: isHold(sdp) });
      if (codecOf(answer) !== previousCodec) {
        // Restart playback, which otherwise continues in its original codec.
        void this.#call.logOnError(() => this.#player.playMusic(legId));
        this.#call.onCodecChanged(legId);
      }
      return answer;
    });
  }

  /**
   * Describes the peer for `renew`. The peer gets a re-INVITE only if it has returned from a consultation, or if
   * rtpengine no longer has its SRTP key.
   */
  #asJoined(party: Leg): JoinedLeg {
    const { legId, sdp } = party;
    const { signalling, clock } = this.#options;
    const agreed = this.#call.agreed(party);
    const answerTo = async (offer: string): Promise<string> => {
      const lastSdp = signalling.lastSentSdp(legId);
      const hasReturned = this.#returnedLegIds.delete(legId) && this.#call.isHere(legId);
      if (!hasReturned && (lastSdp === undefined || isSameKey(sdp, lastSdp, offer))) return agreed;
      const reinvite = this.reinvite(legId, offer, 0).catch((error: unknown) => {
        this.#call.log.warn({ err: error, leg: legId }, 'the other party did not accept its new media');
      });
      // Limit the wait, because the offering party and all rtpengine commands of this call are blocked meanwhile.
      const answered = await Promise.race([reinvite, clock.sleep(REINVITE_TIMEOUT_MS)]);
      if (typeof answered === 'string') {
        // It is too late to give a new key to a party that moves in its answer, so the session is replaced.
        if (isSrtp(party) && hasMoved(sdp, answered)) this.#requestMediaRebuild(legId);
        return answered;
      }
      void reinvite
        .then(() => clock.sleep(RETRY_MS))
        .then(() => {
          this.#requestMediaRebuild(legId);
        });
      return agreed;
    };
    return { leg: this.#call.mediaLeg(legId), sdp: agreed, answerTo };
  }

  /** Rebuilds both parties' media, which corrects any stale SDP that they hold. */
  #requestMediaRebuild(legId: string): void {
    if (this.#call.state().name === 'talking' && this.#call.isHere(legId))
      this.#call.apply({ kind: 'mediaLost' });
  }

  /** Restores the bridge between the two parties once earlier renewals have finished. */
  restoreBridge(returnedLegId?: string): void {
    if (returnedLegId !== undefined) this.#returnedLegIds.add(returnedLegId);
    void this.#renew(() => this.#restoreBridge());
  }

  /** Like `restoreBridge`, but ahead of the rtpengine commands that the current transition is about to queue. */
  bridgeNow(): Promise<void> {
    return this.#restoreBridge();
  }

  /**
   * Negotiates the bridge of two connected parties again inside rtpengine, with DTMF conversion. Never rejects.
   * @param eventlessLegId A party that rtpengine is told has no telephone events, until the next renewal.
   * @returns false if the parties are not connected or rtpengine failed.
   */
  async renewBridge(eventlessLegId?: string): Promise<boolean> {
    let isRenewed = false;
    await this.#renew(async () => {
      if (connectedLegs(this.#call.state()).length === 0) return;
      await this.#restoreBridge(true, eventlessLegId);
      isRenewed = true;
    });
    return isRenewed;
  }

  /**
   * Offers a connected party the event type with which it has answered, so that it uses only that one
   * (docs/developer/media-relay.md, "Differences in 12.5"). A party that refuses keeps its media.
   */
  agreeOnEventType(legId: string): void {
    const { signalling } = this.#options;
    void this.#renew(async () => {
      const leg = connectedLegs(this.#call.state()).find((one) => one.legId === legId);
      const offer = leg && offerOwnEventType(signalling.lastSentSdp(legId) ?? '', leg.sdp);
      if (offer === undefined) return;
      const sdp = await this.#renegotiate(legId, offer, true);
      if (sdp === '' || !this.#call.isHere(legId)) return;
      this.#call.apply({ kind: 'mediaRenewed', mediaCallId: this.#call.state().mediaCallId, legId, sdp });
      if (connectedLegs(this.#call.state()).length > 0) await this.#restoreBridge(true);
    });
  }

  /** Rebuilds the current rtpengine session once earlier renewals have finished. */
  rebuild(): void {
    const { mediaCallId } = this.#call.state();
    void this.#renew(async () => {
      // A rekey may have replaced the session in the meantime, or the call may have ended.
      const { name, mediaCallId: known } = this.#call.state();
      if (name !== 'ended' && known === mediaCallId) await this.#rebuild();
    });
  }

  /** Call this after each transition. A deferred rekey starts once two parties are connected and neither is on hold. */
  update(state: CallState): void {
    this.#abandon.get(state.silentLegId ?? '')?.();
    if (this.#pendingRekeyId !== undefined && isTwoWayAudio(state)) this.#rekeyLater(this.#pendingRekeyId);
    this.#watchPause(state);
  }

  /** Renews the keys during a hold or a consultation that is too long for the SRTP counters. */
  #watchPause(state: CallState): void {
    if (!isSrtpPaused(state)) {
      this.#pauseTimer?.cancel();
      this.#pauseTimer = undefined;
      return;
    }
    this.#pauseTimer ??= this.#options.clock.schedule(srtpGapMsMax(state), () => {
      this.#pauseTimer = undefined;
      this.rebuild();
    });
  }

  /**
   * Sends one re-INVITE. A silent phone is dropped instead: it has no audio without the new media, and no colleague can be
   * connected while the renewal waits for it.
   * @throws For a silent phone, and as `SignallingPort.renegotiate`.
   */
  async #renegotiate(legId: string, sdp: string | undefined, hasNewTypes?: boolean): Promise<string> {
    const { signalling, services } = this.#options;
    const abandoned = new Promise<undefined>((resolve) => {
      this.#abandon.set(legId, () => {
        resolve(undefined);
      });
    });
    const isSilent = this.#call.state().silentLegId === legId;
    const answer = isSilent
      ? undefined
      : await Promise.race([signalling.renegotiate(legId, sdp, hasNewTypes), abandoned]);
    if (answer !== undefined) return answer;
    services.partyLost(legId);
    throw new Error('the phone is silent and has been dropped');
  }

  /** Delays the rekey, because a party that has just resumed from hold has not received our answer yet. */
  #rekeyLater(rekeyId: string): void {
    this.#pendingRekeyId = undefined;
    this.#options.clock.schedule(REKEY_AFTER_MS, () => void this.rekey(rekeyId));
  }

  /**
   * Rebuilds the media if the caller's port has changed. An offer that waited for an rtpengine that restarted empty
   * recreates the session under its old ID, so the loss goes undetected and the caller would keep sending to the old
   * port.
   * @param answer The SDP that rtpengine would now give the caller.
   */
  checkPort(answer: string): void {
    const { legId, isAnswered } = this.#call.state().caller;
    if (!isAnswered || this.isRenewing || this.#reinvitePending.has(legId)) return;
    if (!isAtOtherPort(this.#options.signalling.lastSentSdp(legId) ?? '', answer)) return;
    this.#call.log.warn({ leg: legId }, 'rtpengine changed the port of the caller; rebuilding the media');
    this.#call.apply({ kind: 'mediaLost' });
  }

  /**
   * Restores the bridge, because an offer to another party has disconnected the caller's media from its peer
   * (measured).
   */
  async #restoreBridge(isConverted = false, eventlessLegId?: string): Promise<void> {
    const { caller, other, wasSilenced } = this.#call.state();
    if (other === undefined) return this.#renewAlone();
    const { media, signalling } = this.#options;
    // Only an offer removes a party's telephone events; an answer without them does not (measured).
    const [offerer, answerer] = other.legId === eventlessLegId ? [other, caller] : [caller, other];
    const agreed = this.#call.agreed(offerer);
    const sdp = offerer.legId === eventlessLegId ? withoutEvents(agreed) : agreed;
    const own = this.#call.mediaLeg(offerer.legId);
    const answer = await this.#call.inOrder(() =>
      media.renew(own, sdp, { ...this.#asJoined(answerer), isConverted }),
    );
    this.#call.onBridged();
    if (wasSilenced && isTwoWayAudio(this.#call.state())) await this.#player.unblock();
    // A caller on hold was unblocked so that its tones are detected. Playing the music blocks it again.
    else await this.#player.playMusic(caller.legId);
    const lastSdp = signalling.lastSentSdp(offerer.legId);
    if (lastSdp === undefined || isSameKey(offerer.sdp, lastSdp, answer)) return;
    const answered = await this.reinvite(offerer.legId, answer);
    // A phone may answer with a new key that the other party does not know.
    if (!isSameKey(answered, offerer.sdp, answered)) this.#requestMediaRebuild(offerer.legId);
  }

  /** A waiting caller has no bridge, but a restored call needs an offer and answer for its tap. */
  async #renewAlone(): Promise<void> {
    const call = this.#call.state();
    if (!isCallerWaiting(call)) return;
    const { media, signalling } = this.#options;
    const { legId, sdp } = call.caller;
    const answer = await this.#call.offerInOrder(() =>
      media.renew(this.#call.mediaLeg(legId), this.#call.agreed(call.caller), undefined),
    );
    const lastSdp = signalling.lastSentSdp(legId);
    if (lastSdp !== undefined && !isSameKey(sdp, lastSdp, answer)) this.#call.apply({ kind: 'mediaLost' });
  }

  /** Recreates a session that rtpengine has lost; all parties get new ports. */
  async #rebuild(): Promise<void> {
    const { media, services } = this.#options;
    const { callId, caller, mediaCallId: lost } = this.#call.state();
    // Use a new ID: the partner's rtpengine may still have the lost session and would keep its ports if the call moved
    // there.
    const mediaCallId = services.newMediaCallId(callId);
    try {
      if (caller.isAnswered) await this.#moveAll(caller, mediaCallId);
      // A ringing leg is offered the new session when it answers.
      else this.#call.apply({ kind: 'mediaRenewed', mediaCallId, legId: caller.legId, sdp: caller.sdp });
    } finally {
      // A hang-up in the meantime has closed only the session that the call had at that moment.
      await media.close(this.#call.state().mediaCallId === mediaCallId ? lost : mediaCallId);
    }
  }

  async #moveAll({ legId, sdp }: Leg, mediaCallId: string): Promise<void> {
    const { media } = this.#options;
    const own = { ...this.#call.mediaLeg(legId), mediaCallId };
    const offer = await this.#call.inOrder(() => media.offerAlone(own, profileOf(sdp)));
    const answered = await this.#reinviteCaller(legId, offer);
    await this.#call.inOrder(() => media.answerAlone(own, answered));
    try {
      const { other } = this.#call.state();
      if (other !== undefined) await this.#bridgeInNewSession(own, answered, other);
    } finally {
      // Record the new session only now; otherwise a process that adopts the call after a failure would assume that it
      // is complete.
      this.#call.apply({ kind: 'mediaRenewed', mediaCallId, legId, sdp: answered });
      this.#player.restorePlayback();
    }
  }

  /**
   * Bridges the other party into the new session.
   * @param own The caller's leg, so far alone in that session.
   * @param sdp The caller's answer.
   */
  async #bridgeInNewSession(own: MediaLeg, sdp: string, other: Leg): Promise<void> {
    const { media } = this.#options;
    const joined = { ...own, legTag: other.legId };
    const agreed = this.#call.agreed({ legId: own.legTag, sdp });
    const offer = await this.#call.inOrder(() =>
      media.offerFrom(own, agreed, other.legId, profileOf(other.sdp)),
    );
    const answered = await this.reinvite(other.legId, offer);
    const answer = withOfferedEvents(answered, this.#options.signalling.lastSentSdp(other.legId));
    await this.#call.inOrder(() => media.joinTo(own, agreed, joined, answer, undefined));
  }

  /**
   * Sends the caller a re-INVITE, and ends a caller who is unreachable and sends no media so that the queue position is
   * not held indefinitely.
   */
  async #reinviteCaller(legId: string, sdp: string): Promise<string> {
    try {
      return await this.reinvite(legId, sdp);
    } catch (error) {
      // The caller hung up unnoticed. The entry would otherwise stay queued, and the agent who answered would hear
      // silence.
      if (isOperatingError(error, 'SIGNALLING_GONE'))
        this.#call.apply({ kind: 'legEnded', legId, by: 'network' });
      else if (isTransientFailure(error) && this.#call.state().name === 'waiting')
        this.#options.services.partyLost(legId);
      throw error;
    }
  }

  /**
   * Sends a re-INVITE that gives the party the call's current service address; its media is unchanged. Never rejects.
   */
  refreshContact(legId: string): Promise<void> {
    return this.#call.logOnError(async () => {
      await this.reinvite(legId, undefined);
    });
  }

  /**
   * Sends a re-INVITE with the party's new media, retrying on transient failures.
   * @param sdp The offer; undefined repeats the previous one.
   * @returns The party's answer.
   */
  async reinvite(legId: string, sdp: string | undefined, tries = TRIES): Promise<string> {
    if (sdp !== undefined) this.#reinvitePending.add(legId);
    for (let triesLeft = tries; ; triesLeft -= 1) {
      try {
        const answered = await this.#renegotiate(legId, sdp);
        this.#reinvitePending.delete(legId);
        const { mediaCallId } = this.#call.state();
        if (answered !== '') this.#call.apply({ kind: 'mediaRenewed', mediaCallId, legId, sdp: answered });
        return answered;
      } catch (error) {
        if (!isTransientFailure(error) || triesLeft === 0) throw error;
        await this.#options.clock.sleep(RETRY_MS);
        // If the leg has moved to another call, a retry would break its media there.
        if (!this.#call.isHere(legId)) throw error;
      }
    }
  }

  /**
   * Renews the SRTP keys after a restart of rtpengine or call control, or after a takeover with a stale replica
   * (srtp-counter-sync.ts; continuity rule 17). Each party that uses SRTP is rekeyed.
   * This needs a new rtpengine session, because keys and counters restart only with new ports (RFC 4568 7.1.4). A held
   * or queued call keeps its music and is rekeyed once two parties are talking. A phone whose connection was lost with
   * the node is retried until it reconnects. Never rejects.
   * @param rekeyId The ID of the new rtpengine session.
   */
  rekey(rekeyId: string, triesLeft = TRIES): Promise<void> {
    return this.#renew(() => this.#rekey(rekeyId, triesLeft));
  }

  async #rekey(rekeyId: string, triesLeft: number): Promise<void> {
    const { caller, other, mediaCallId, rekeyDueMediaCallId } = this.#call.state();
    if (mediaCallId === rekeyId) return;
    // Record that a rekey is due: the call may move to the partner first, where wrong counters would look continuous.
    if (rekeyDueMediaCallId !== mediaCallId && srtpLegTags(this.#call.state()).length > 0)
      this.#call.apply({ kind: 'countLost' });
    if (other === undefined || !isTwoWayAudio(this.#call.state())) {
      this.#pendingRekeyId = rekeyId;
      return;
    }
    const renewKeys = this.#planRekey(rekeyId, caller, other);
    if (renewKeys === undefined) return;
    try {
      await renewKeys();
    } catch (error) {
      if (!(isTransientFailure(error) || isRelayUnavailable(error)) || triesLeft === 0) throw error;
      const { clock, services } = this.#options;
      // Use a new ID, because it is unknown what a hung rtpengine did with the command.
      const nextId = isRelayUnavailable(error) ? services.newMediaCallId(this.#call.state().callId) : rekeyId;
      clock.schedule(RETRY_MS, () => void this.rekey(nextId, triesLeft - 1));
    } finally {
      // A hang-up in the meantime has closed only the session that the call had at that moment.
      const unused = this.#call.state().mediaCallId === rekeyId ? mediaCallId : rekeyId;
      await this.#call.inOrder(() => this.#options.media.close(unused));
    }
  }

  /** Returns the operation that renews the keys that rtpengine holds; undefined if it holds none. */
  #planRekey(rekeyId: string, caller: Leg, other: Leg): (() => Promise<void>) | undefined {
    if (isSrtp(caller) && isSrtp(other)) return () => this.#rekeyBoth(rekeyId, caller, other);
    if (isSrtp(caller)) return () => this.#rekeyOne(rekeyId, caller, other);
    return isSrtp(other) ? () => this.#rekeyOne(rekeyId, other, caller) : undefined;
  }

  async #rekeyOne(rekeyId: string, srtp: Leg, rtp: Leg): Promise<void> {
    const { media, signalling } = this.#options;
    const plain = { ...this.#replacementLeg(rtp, rekeyId), isPortUnannounced: true };
    const encrypted = this.#replacementLeg(srtp, rekeyId);
    const agreed = this.#call.agreed(rtp);
    const offer = await this.#call.inOrder(() => media.offerFrom(plain, agreed, srtp.legId, 'srtp'));
    const sdp = await this.#renegotiate(srtp.legId, offer);
    const answered = withOfferedEvents(sdp, signalling.lastSentSdp(srtp.legId));
    const answer = await this.#call.inOrder(() =>
      media.joinTo(plain, agreed, encrypted, answered, undefined),
    );
    this.#call.apply({ kind: 'mediaRenewed', mediaCallId: rekeyId, legId: srtp.legId, sdp });
    await this.reinvite(rtp.legId, answer);
  }

  /**
   * Rekeys the caller first, without a peer, and then offers the result to the other party. The caller's side then
   * stays unchanged (measured).
   */
  async #rekeyBoth(rekeyId: string, caller: Leg, other: Leg): Promise<void> {
    const { media } = this.#options;
    const own = this.#replacementLeg(caller, rekeyId);
    const first = await this.#call.inOrder(() => media.offerAlone(own, 'srtp'));
    const sdp = await this.#renegotiate(caller.legId, first);
    await this.#call.inOrder(() => media.answerAlone(own, sdp));
    this.#call.apply({ kind: 'mediaRenewed', mediaCallId: rekeyId, legId: caller.legId, sdp });
    try {
      await this.#bridgeInNewSession(own, sdp, other);
    } catch (error) {
      // The parties are now in different sessions, so rebuild the media for both.
      this.#call.apply({ kind: 'mediaLost' });
      throw error;
    }
  }

  get isRenewing(): boolean {
    return this.#renewals > 0;
  }

  /** Settles when the renewals that have been requested so far are finished. Never rejects. */
  get renewal(): Promise<void> {
    return this.#renewal;
  }

  /**
   * Waits for a media renewal, because rtpengine knows a party's new media only once the party has answered.
   * @throws MEDIA_UNREACHABLE on timeout.
   */
  async untilRenewed(): Promise<void> {
    if (!this.isRenewing) return;
    const isLate = this.#options.clock.sleep(MEDIA_RENEWAL_TIMEOUT_MS).then(() => true);
    if ((await Promise.race([this.#renewal, isLate])) === true)
      throw mediaErrors.MEDIA_UNREACHABLE({ command: 'offer' });
  }

  #renew(act: () => Promise<void>): Promise<void> {
    this.#renewals += 1;
    this.#renewal = this.#renewal
      .then(() => this.#call.logOnError(act))
      .then(() => {
        this.#renewals -= 1;
      });
    return this.#renewal;
  }

  /**
   * A connected call without audio takes priority over music, because after a node failure a hundred commands are
   * queued for rtpengine (ADR 16).
   */
  #replacementLeg({ legId }: Leg, rekeyId: string): MediaLeg {
    return { ...this.#call.mediaLeg(legId), mediaCallId: rekeyId, isReplacement: true };
  }
}
