/** Connects the parties of one call: answers the caller, rings targets, relays early media and bridges the legs. */
import { isOperatingError } from '#cluster/base/errors.js';
import { withOfferedEvents, withOneCodec } from '../media/sdp/codecs.js';
import { isHold } from '../media/sdp/direction.js';
import { findKeyInUse, profileOf } from '../media/sdp/srtp.js';
import type { MediaProfile } from '../ports/media-port.js';
import type { EarlyMedia } from '../ports/signalling-port.js';
import { AcceptancePrompt } from './acceptance-prompt.js';
import type { CallContext } from './call-context.js';
import type { CallSessionOptions } from './call-session.js';
import type { DtmfRelay } from './dtmf-relay.js';
import { isRelayUnavailable, type MediaRecovery } from './media-recovery.js';
import { staysConnected } from './model/call-draft.js';
import { isSrtp } from './model/call-media.js';
import type { Leg, Target } from './model/call-types.js';
import { isUrgent } from './model/shown-number.js';
import type { PromptPlayer } from './prompt-player.js';

export interface CallBridgeDependencies {
  readonly dtmf: DtmfRelay;
  readonly player: PromptPlayer;
  readonly recovery: MediaRecovery;
  /** Registers a new leg as belonging to this call. */
  readonly ownLeg: (legId: string) => void;
}

/** By this time the ACD has offered a seat, including one of the partner's. */
const OFFER_DELAY_MS = 50;
/**
 * Pause before the next seat is tried. A hung rtpengine fails immediately, so without it a caller would be offered to
 * every seat on both nodes within milliseconds, overloading the partner too (measured: 1645 offers in eight outages of
 * 2 s).
 */
const NEXT_SEAT_DELAY_MS = 500;
/** Fewer tries for a party that joins from another call, because others are waiting. */
const JOIN_TRIES = 3;
/** How long a phone may still be ringing for a node that has failed. */
const OLD_RING_MS = 2000;
/** The engine cancels the INVITEs of a crashed call control after 5 s (sip-engine-json.ts). */
const OLD_INVITE_MS = 6000;

function statusOf(error: unknown): number {
  if (isOperatingError(error, 'MEDIA_NO_CODEC')) return 488;
  return isOperatingError(error) ? 503 : 500;
}

export class CallBridge {
  readonly #call: CallContext;
  readonly #options: CallSessionOptions;
  readonly #dtmf: DtmfRelay;
  readonly #player: PromptPlayer;
  readonly #recovery: MediaRecovery;
  readonly #ownLeg: (legId: string) => void;
  /** Legs that exchange media directly with the caller, bypassing rtpengine. */
  readonly #directMediaLegs = new Set<string>();
  /** Legs that must press a key and have not yet. To the call they are still ringing, so the seats ring on. */
  readonly #unaccepted = new Set<string>();
  /** The prompts of those among them that have answered, keyed by leg ID. */
  readonly #prompts = new Map<string, AcceptancePrompt>();
  #adoptedMs = -Infinity;
  /**
   * The rtpengine session offered in each ringing leg's INVITE. A leg gets a separate session while the other parties
   * stay connected.
   */
  readonly #offeredAt = new Map<string, string>();
  /** The leg whose early media the caller has heard, and its SDP. */
  #early: Pick<Leg, 'legId' | 'sdp'> | undefined;
  /** Whether the caller has changed its media by UPDATE since legs were offered the call. */
  #hasCallerUpdated = false;
  /** The pending or completed answer to the caller; undefined if none was requested. */
  #answering: Promise<boolean> | undefined;

  constructor(call: CallContext, options: CallSessionOptions, dependencies: CallBridgeDependencies) {
    this.#call = call;
    this.#options = options;
    this.#dtmf = dependencies.dtmf;
    this.#player = dependencies.player;
    this.#recovery = dependencies.recovery;
    this.#ownLeg = dependencies.ownLeg;
  }

  /** Records that the call has just been adopted, so phones may still be ringing for the previous process. */
  markAdopted(): void {
    this.#adoptedMs = this.#options.clock.monotonicMs();
  }

  /** Sends ringback to the caller. */
  ringBack(): void {
    const { signalling, services } = this.#options;
    const { legId } = this.#call.state().caller;
    signalling.ringBack(legId);
    // Without a partner, a seat ringing here is more reliable than an external line that may be down.
    if (isUrgent(this.#call.state()) && services.hasPartnerForCalls()) signalling.keepServing(legId);
  }

  /** Answers a queued caller once the ACD has had time to offer a seat. */
  scheduleGreeting(): void {
    this.#options.clock.schedule(OFFER_DELAY_MS, () => {
      this.#greet();
    });
  }

  /** Answers the caller without a peer, unless an answer was already requested. */
  answerCaller(): void {
    this.#answering ??= this.#answerCaller(this.#call.state().caller);
  }

  /** Answers a waiting emergency caller, who can still be connected with direct media if rtpengine fails. */
  answerIfPossible(): void {
    if (this.#options.media.isHung) return;
    this.#player.skipGreeting();
    this.#answering ??= this.#answerCaller(this.#call.state().caller, true);
  }

  /** Applies only to direct calls, which have no alternative target. The ACD has other seats and retries a busy one. */
  get #oldInviteUntilMs(): number {
    return this.#call.state().queuePosition === undefined ? this.#adoptedMs + OLD_INVITE_MS : -Infinity;
  }

  /**
   * Recognises a transient failure: rtpengine or the phone's connection failed, or the phone is still ringing from
   * before a takeover.
   */
  findTransientReason(status: number): 'forNow' | 'takeover' | undefined {
    const isFresh = this.#options.clock.monotonicMs() - this.#adoptedMs < OLD_RING_MS;
    const isFailure = status >= 500 && status < 600;
    if (isFresh && (isFailure || status === 486)) return 'takeover';
    return isFailure ? 'forNow' : undefined;
  }

  #greet(): void {
    const { signalling, clock, ringFirstMs } = this.#options;
    if (!this.#needsGreeting()) return;
    const answer = (): void => {
      if (this.#needsGreeting()) this.#answering = this.#answerCaller(this.#call.state().caller);
    };
    if (ringFirstMs > OFFER_DELAY_MS && Object.keys(this.#call.state().ringing).length > 0) {
      signalling.ringBack(this.#call.state().caller.legId);
      clock.schedule(ringFirstMs - OFFER_DELAY_MS, answer);
    } else answer();
  }

  /**
   * Whether an ordinary caller is queued and not answered yet. An emergency keeps hearing ringback until a person
   * answers.
   */
  #needsGreeting(): boolean {
    const { name, caller, queuePosition } = this.#call.state();
    const isWaiting =
      name === 'waiting' && queuePosition !== undefined && queuePosition.trigger === undefined;
    return isWaiting && !caller.isAnswered && this.#answering === undefined;
  }

  /**
   * Answers the caller.
   * @param isOptional A failure of rtpengine leaves the caller unanswered instead of ending the call.
   * @returns Whether the 200 OK was sent.
   */
  async #answerCaller({ legId, sdp }: Leg, isOptional = false): Promise<boolean> {
    const { media, signalling } = this.#options;
    const { mediaCallId } = this.#call.state();
    try {
      const answer = await this.#call.inOrder(() => media.openAlone(this.#call.mediaLeg(legId), sdp));
      const isOut = await signalling.answer(legId, answer);
      this.#dtmf.onOpenedAlone(mediaCallId);
      if (isOut) this.#call.apply({ kind: 'callerAnswered' });
      this.#rebuildIfSessionChanged(isOut, mediaCallId);
      return isOut;
    } catch (error) {
      this.#call.log.error({ err: error }, 'failed to answer the caller');
      if (isOptional && isRelayUnavailable(error)) this.#answering = undefined;
      else this.#call.apply({ kind: 'callerAnswerFailed', status: statusOf(error) });
      return false;
    }
  }

  async ring(legId: string, target: Target): Promise<void> {
    const { signalling, services } = this.#options;
    const route = services.findRoute(target, this.#call.state());
    if (route === undefined) {
      this.#call.apply({ kind: 'legFailed', legId, status: 480 });
      return;
    }
    this.#ownLeg(legId);
    const { media: profile, needsAcceptance = false, ...rest } = route;
    if (needsAcceptance) this.#unaccepted.add(legId);
    try {
      await this.#recovery.untilRenewed();
      const sdp = await (needsAcceptance || staysConnected(this.#call.state())
        ? this.#offerInSeparateSession(legId, profile)
        : this.#offerInSession(legId, profile));
      // The offer may have been withdrawn in the meantime.
      if (this.#call.state().ringing[legId] !== undefined)
        signalling.call({ ...rest, legId, sdp, oldInviteUntilMs: this.#oldInviteUntilMs });
    } catch (error) {
      this.#call.log.error({ err: error, leg: legId }, 'failed to create an SDP offer for the leg');
      const { caller, ringing } = this.#call.state();
      // The caller's own offer is at fault, so no other seat could take it. After a 488 the caller may try another
      // offer.
      if (isOperatingError(error, 'MEDIA_NO_CODEC') && !caller.isAnswered)
        this.#call.apply({ kind: 'callerAnswerFailed', status: 488 });
      else if (!this.#canUseDirectMedia(error, profile)) {
        this.#sendElsewhere(error);
        const isQueued = this.#call.state().queuePosition !== undefined && !isUrgent(this.#call.state());
        if (isQueued && isRelayUnavailable(error)) await this.#options.clock.sleep(NEXT_SEAT_DELAY_MS);
        this.#call.apply({ kind: 'legFailed', legId, status: statusOf(error), isUnsent: true });
      } else if (ringing[legId] !== undefined) {
        this.#directMediaLegs.add(legId);
        signalling.call({ ...rest, legId, sdp: caller.sdp });
      }
    }
  }

  /**
   * Holds an answer back until the party has accepted the call. Without rtpengine nothing can ask, and the answer counts.
   * @returns false if the answer counts now.
   */
  asksForAcceptance({ legId, sdp }: Pick<Leg, 'legId' | 'sdp'>): boolean {
    const mediaCallId = this.#offeredAt.get(legId);
    if (mediaCallId === undefined || !this.#unaccepted.has(legId) || this.#directMediaLegs.has(legId))
      return false;
    const prompt = new AcceptancePrompt({ ...this.#call.mediaLeg(legId), mediaCallId }, this.#options);
    this.#prompts.set(legId, prompt);
    void this.#call.logOnError(async () => {
      const isAccepted = await prompt.ask(sdp);
      this.#prompts.delete(legId);
      this.#unaccepted.delete(legId);
      if (this.#call.state().ringing[legId] === undefined) return;
      if (!isAccepted) this.#options.signalling.end(legId);
      this.#call.apply(
        isAccepted ? { kind: 'legAnswered', legId, sdp } : { kind: 'legFailed', legId, status: 480 },
      );
    });
    return true;
  }

  findPrompt(legId: string): AcceptancePrompt | undefined {
    return this.#prompts.get(legId);
  }

  #offerInSession(legId: string, profile: MediaProfile): Promise<string> {
    this.#offeredAt.set(legId, this.#call.state().mediaCallId);
    const offered = this.#offerFromCaller(legId, profile);
    const isHeard = this.#call.state().caller.isAnswered || this.#answering !== undefined;
    if (isHeard) void this.#call.logOnError(() => this.#dtmf.detectCallerDigits(offered));
    return offered;
  }

  #offerFromCaller(legId: string, profile: MediaProfile, srtpKey?: string): Promise<string> {
    const { caller } = this.#call.state();
    const [own, sdp] = [this.#call.mediaLeg(caller.legId), this.#call.agreed(caller)];
    return this.#call.offerInOrder(() => this.#options.media.offerFrom(own, sdp, legId, profile, srtpKey));
  }

  /**
   * Offers from a separate session. An offer from the connected session would cut the patient's audio to the current
   * agent (measured).
   */
  #offerInSeparateSession(legId: string, profile: MediaProfile): Promise<string> {
    const mediaCallId = `${this.#call.state().mediaCallId}-${legId}`;
    this.#offeredAt.set(legId, mediaCallId);
    return this.#options.media.offerAlone({ ...this.#call.mediaLeg(legId), mediaCallId }, profile);
  }

  /**
   * Releases the sessions that were created for ringing legs.
   * @param except Legs that still need theirs.
   */
  forgetOffers(except: readonly string[] = []): void {
    for (const [legId, mediaCallId] of this.#offeredAt) {
      if (except.includes(legId)) continue;
      this.#offeredAt.delete(legId);
      this.#prompts.get(legId)?.stop();
      if (mediaCallId === this.#call.state().mediaCallId) continue;
      void this.#call.logOnError(async () => {
        await this.#options.media.close(mediaCallId);
      });
    }
  }

  /**
   * Whether an emergency can bypass a failing rtpengine with direct media, which requires matching RTP profiles (rule
   * 19c).
   */
  #canUseDirectMedia(error: unknown, profile: MediaProfile): boolean {
    const { queuePosition, caller } = this.#call.state();
    return (
      isRelayUnavailable(error) &&
      queuePosition?.trigger !== undefined &&
      isSrtp(caller) === (profile === 'srtp')
    );
  }

  /**
   * Sends an emergency that no seat can take without rtpengine to the partner, unless another seat is still ringing
   * here.
   */
  #sendElsewhere(error: unknown): void {
    const { signalling, services } = this.#options;
    const { name, caller, ringing } = this.#call.state();
    const isLast = name === 'waiting' && Object.keys(ringing).length <= 1;
    if (isRelayUnavailable(error) && isUrgent(this.#call.state()) && isLast && services.hasPartnerForCalls())
      signalling.sendElsewhere(caller.legId);
  }

  /**
   * Bridges the caller with a leg.
   * @param answered The leg's SDP answer; undefined if the leg comes from another call.
   */
  async join(legId: string, answered: string | undefined): Promise<void> {
    const { signalling } = this.#options;
    try {
      await this.#recovery.untilRenewed();
      const { caller, mediaCallId } = this.#call.state();
      const isDirectMedia = this.#directMediaLegs.has(legId);
      const isElsewhere = !isDirectMedia && (this.#offeredAt.get(legId) ?? mediaCallId) !== mediaCallId;
      const sdp = answered === undefined || isElsewhere ? await this.#inviteIntoSession(legId) : answered;
      const answer = isDirectMedia ? sdp : await this.#connect(caller, legId, sdp);
      // A caller who was already answered with rtpengine's SDP needs a re-INVITE with the other party's.
      if (isDirectMedia && caller.isAnswered) await signalling.renegotiate(caller.legId, sdp);
      else if (this.#recovery.isReinvitePending(caller.legId))
        void this.#call.logOnError(async () => {
          await this.#recovery.reinvite(caller.legId, answer);
        });
      if (!(await this.#ensureCallerAnswered(caller, answer, mediaCallId))) return;
      // A party that could not be asked for the key may be a mailbox, so no conversation is assumed.
      const isUnmetered = isDirectMedia && !this.#unaccepted.has(legId);
      this.#call.apply({ kind: 'joined', legId, sdp, ...(isUnmetered && { isUnmetered }) });
      if (!isDirectMedia) this.#recovery.checkPort(answer);
      this.#hasCallerUpdated = false;
    } catch (error) {
      this.#call.log.error({ err: error, leg: legId }, 'failed to bridge the legs');
      this.#call.apply({ kind: 'joinFailed', legId, status: statusOf(error) });
    }
  }

  /**
   * Offers this call's media to a party whose media is in another session. The party keeps its SRTP key.
   * @returns The party's answer.
   */
  async #inviteIntoSession(legId: string): Promise<string> {
    const theirs = this.#call.state().joining?.leg.sdp ?? '';
    const srtpKey = findKeyInUse(theirs, this.#options.signalling.lastSentSdp(legId));
    const offer = await this.#offerFromCaller(legId, profileOf(theirs), srtpKey);
    return this.#recovery.reinvite(legId, offer, JOIN_TRIES);
  }

  /**
   * Answers the caller if necessary.
   * @returns false if the caller left meanwhile, which is reported as an ended leg.
   */
  async #ensureCallerAnswered(
    { legId, isAnswered }: Leg,
    answer: string,
    mediaCallId: string,
  ): Promise<boolean> {
    // A seat may answer while our own 200 OK is still in progress.
    if (isAnswered || (this.#answering !== undefined && (await this.#answering))) return true;
    // An optional answer that has failed leaves `#answering` unset.
    if (this.#answering !== undefined) return false;
    const isOut = await this.#options.signalling.answer(legId, answer);
    this.#rebuildIfSessionChanged(isOut, mediaCallId);
    return isOut;
  }

  /** Rebuilds the media if rtpengine lost the session while the caller was being answered with its ports. */
  #rebuildIfSessionChanged(isOut: boolean, mediaCallId: string): void {
    if (isOut && this.#call.state().mediaCallId !== mediaCallId)
      this.#options.clock.schedule(0, () => {
        this.#call.apply({ kind: 'mediaLost' });
      });
  }

  async playEarlyMedia(legId: string, { status, sdp }: EarlyMedia): Promise<void> {
    const { caller } = this.#call.state();
    const { signalling } = this.#options;
    try {
      const heard = this.#connect(caller, legId, sdp);
      this.#early = { legId, sdp };
      const answer = await heard;
      // The leg may have answered or ended in the meantime.
      if (!caller.isAnswered && this.#call.state().ringing[legId] !== undefined)
        signalling.ringBack(caller.legId, { status, sdp: answer });
    } catch (error) {
      // Fall back to plain ringback or the music, without the early media.
      if (!caller.isAnswered) signalling.ringBack(caller.legId);
      else if (this.#call.state().ringing[legId] !== undefined) await this.#player.startMusic(caller.legId);
      throw error;
    }
  }

  /** Whether the leg is a caller who has our SDP answer from early media but no final response. */
  hasEarlyAnswer(legId: string): boolean {
    const { name, caller } = this.#call.state();
    return name === 'waiting' && caller.legId === legId && !caller.isAnswered && this.#early !== undefined;
  }

  /**
   * Applies the offer in an UPDATE from a caller who hears early media.
   * @returns The SDP answer.
   * @throws MEDIA_NO_CODEC or another rtpengine error; the caller then keeps its media.
   */
  async answerEarlyOffer(sdp: string): Promise<string | undefined> {
    const { caller } = this.#call.state();
    const early = this.#early;
    if (early === undefined) return undefined;
    const record = (offer: string): void => {
      this.#call.apply({ kind: 'legRenegotiated', legId: caller.legId, sdp: offer, isHold: isHold(offer) });
    };
    // Reject an unusable offer before it is recorded, because the callee may answer at any moment.
    withOneCodec(sdp);
    record(sdp);
    this.#hasCallerUpdated = true;
    const answer = this.#connect({ ...caller, sdp }, early.legId, early.sdp);
    this.#early = early;
    return answer.catch((error: unknown) => {
      record(caller.sdp);
      throw error;
    });
  }

  /**
   * Bridges the two legs in rtpengine.
   * @returns The SDP answer for the caller.
   */
  #connect(caller: Leg, legId: string, sdp: string): Promise<string> {
    const { media, signalling } = this.#options;
    const { other, wasSilenced } = this.#call.state();
    const [own, joined, before] = [
      this.#call.mediaLeg(caller.legId),
      this.#call.mediaLeg(legId),
      other?.legId ?? this.#early?.legId,
    ];
    const former = before === undefined || before === legId ? undefined : this.#call.mediaLeg(before);
    const isOfferStale = this.#early?.legId === legId || this.#hasCallerUpdated;
    this.#early = undefined;
    return this.#call.offerInOrder(async () => {
      // Offer again: a second answer to the same offer may name another codec, which rtpengine would not transcode
      // (measured).
      const offered = this.#call.agreed(caller);
      if (isOfferStale) await media.offerFrom(own, offered, legId, profileOf(sdp));
      const answered = withOfferedEvents(sdp, signalling.lastSentSdp(legId));
      const answer = await media.joinTo(own, offered, joined, answered, former);
      // The new leg may inherit the block of a leg that left while blocked, and the party that held that leg is blocked
      // too.
      if (wasSilenced) await media.unblock([own, joined]);
      return answer;
    });
  }
}
