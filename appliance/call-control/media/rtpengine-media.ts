/**
 * Implements `MediaPort` on the local rtpengine 10.5 or 12.5. Each telephone call is one rtpengine call, with a tag per leg
 * and a branch per leg that may answer (docs/adr/0012). Measured: `port-latching` keeps the caller's port across all
 * offers and answers, and a former party stays audible until it is blocked.
 */
import { urlToHttpOptions } from 'node:url';
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { requestHttp } from '#cluster/base/request-http.js';
import type {
  JoinedLeg,
  MediaEvent,
  MediaLeg,
  MediaPort,
  MediaProfile,
  MediaStatistics,
  MixedLeg,
  PlayOptions,
  Playing,
} from '../ports/media-port.js';
import type { RtpEndpoint, TapPort } from '../ports/tap-port.js';
import { mediaErrors } from './errors.js';
import { openDtmfListener, type DtmfEvent, type DtmfListener } from './dtmf-listener.js';
import type { NgAnswer } from './ng-connection.js';
import { NgPool, type NgPoolOptions, type Rank } from './ng-pool.js';
import { isVersion12, readLocalPorts, readSource, readStatistics } from './read-statistics.js';
import { completeAnswer } from './sdp/answers.js';
import {
  BUILT_IN_CODECS,
  codecOf,
  withAgreedCodec,
  withOneCodec,
  withoutEvents,
  type CodecName,
} from './sdp/codecs.js';
import { needsConversion, planConversionOffers, withTypesOf } from './sdp/conversion.js';
import { forRelay, withSendRecv } from './sdp/direction.js';
import { endpointOf, findEndpoint, withDiscardPort } from './sdp/endpoint.js';
import {
  PLACEHOLDER_OFFER,
  placeholderAnswer,
  placeholderOfferWith,
  receiverAnswer,
} from './sdp/placeholders.js';
import { profileOf, withKeyFor } from './sdp/srtp.js';
import { RtpengineKeys, type Dialogue } from './rtpengine-keys.js';
import { RtpengineTaps } from './rtpengine-taps.js';
import { ToneListener } from './tone-listener.js';
import { readSessions, type RelaySessions } from './model/relay-sessions.js';

export interface RtpengineMediaOptions extends Pick<NgPoolOptions, 'connect'> {
  readonly url: string;
  /** Name of the rtpengine interface on the loopback address. */
  readonly loopback: string;
  /** Returns the name of the loopback interface from which a home node's calls are copied to media taps. */
  readonly loopbackOf: (homeNodeId: string) => string;
  /** Returns the name of the rtpengine interface on a home node's service address. */
  readonly interfaceOf: (homeNodeId: string) => string;
  /**
   * Makes rtpengine load the partner's record of a call.
   * @returns false if there is no such record.
   */
  readonly readReplica: (mediaCallId: string) => Promise<boolean>;
  /** Whether a party with this address in its SDP must send from exactly that address and port. */
  readonly isPinned: (sdpAddress: string) => boolean;
  /** The port to which rtpengine sends DTMF events (dtmf-log-dest), and audio for the tone listener; 0 picks a free port. */
  readonly dtmfPort: number;
  readonly clock: Clock;
  readonly log: Log;
  readonly onEvent: (event: MediaEvent) => void;
}

const COMMON = {
  replace: ['origin'],
  ICE: 'remove',
  'rtcp-mux': ['demux'],
} as const;

/**
 * `strict-source` drops packets from any source but the stream's endpoint, which rtpengine normally learns from the
 * packets. `asymmetric` turns learning off, so that the endpoint is always the one in the SDP
 * (docs/developer/media-relay.md, trap M).
 */
const LEARNING_FLAGS = ['trust-address', 'port-latching', 'strict-source'] as const;
const PINNED_FLAGS = [...LEARNING_FLAGS, 'asymmetric'] as const;
/** In rtpengine 12.5, `asymmetric` ties a stream for good to the source of its first packet, whatever the SDP says. */
const PINNED_FLAGS_12 = [...LEARNING_FLAGS, 'endpoint-learning-off'] as const;
/** Makes rtpengine decode the audio even if both parties use the same codec, so that it can insert digits. */
const CONVERSION_FLAGS = ['inject-DTMF'] as const;

/** An offer or answer command. */
interface Negotiation extends Dialogue {
  readonly sdp: string;
  /** In addition to the flags for source pinning. */
  readonly flags?: readonly string[];
  readonly [option: string]: unknown;
}

/**
 * `pad` adds the base64 "=" padding to keys, in offers and in answers. Without it baresip 1.0.0 and Linphone 5.1 lose a
 * key's last bytes and cannot decrypt. The other flags remove ciphers from rtpengine's offers, which would otherwise
 * include some that do not encrypt; `only-...` is ignored.
 */
const SDES = [
  'pad',
  'no-NULL_HMAC_SHA1_80',
  'no-NULL_HMAC_SHA1_32',
  'no-F8_128_HMAC_SHA1_80',
  'no-F8_128_HMAC_SHA1_32',
] as const;

const TRANSPORTS: Readonly<Record<MediaProfile, string>> = { rtp: 'RTP/AVP', srtp: 'RTP/SAVP' };
/** Tag of the placeholder peer of a leg that has no real one. */
const PLACEHOLDER_TAG = 'nobody';
/** Prefix of the tags of the placeholders through which SRTP keys are set. */
const KEY_TAG = 'keys';
/** Tag of a placeholder subscriber. Unsubscribing a real party's tag would cut off its audio. */
const DUMMY_SUBSCRIBER_TAG = 'bystander';
/** In -dBm0. rtpengine 10.5.3 has no usable default. */
const DTMF_VOLUME = 8;
const LIST_INTERVAL_MS = 10_000;
const LIST_RETRY_MS = 200;
const CLI_TIMEOUT_MS = 1500;
const LIST_MAX = 20_000;

function securityOf(profile: MediaProfile): object {
  return profile === 'srtp' ? { DTLS: 'off' } : {};
}

function rankOf({ isEmergency, isReplacement }: MediaLeg): Rank {
  if (isEmergency === true) return 'emergency';
  return isReplacement === true ? 'silentCall' : 'ordinary';
}

/**
 * Names the two parties of an offer or answer. Without the peer's tag and branch, rtpengine would mistake the leg's
 * previous peer for the new one, and give the new one its SRTP key (docs/developer/media-relay.md, trap S).
 */
function dialogueOf(
  { mediaCallId, legTag }: MediaLeg,
  peerTag: string,
): Dialogue & Readonly<Record<string, unknown>> {
  return { ...COMMON, 'call-id': mediaCallId, 'from-tag': legTag, 'to-tag': peerTag, 'via-branch': peerTag };
}

function sdpOf(answer: NgAnswer): string {
  const { sdp } = answer;
  return typeof sdp === 'string' ? sdp : '';
}

export class RtpengineMedia implements MediaPort {
  readonly taps: TapPort;
  readonly #options: RtpengineMediaOptions;
  readonly #ng: NgPool;
  readonly #tones: ToneListener;
  readonly #keys = new RtpengineKeys((leg, sdp) => this.#exchangeKeys(leg, sdp));
  readonly #open = new Set<string>();
  /** Calls whose first offer is still pending. They are not lost if missing from rtpengine's list. */
  readonly #opening = new Set<string>();
  /** The codecs that rtpengine is known to transcode. */
  readonly #codecs = new Set<CodecName>(BUILT_IN_CODECS);
  #dtmfListener: DtmfListener | undefined;
  #hasBeenReachable = false;
  #isVersion12: boolean | undefined;
  #returns = 0;
  #isStopped = false;

  constructor(options: RtpengineMediaOptions) {
    this.#options = options;
    const { url, connect, clock, log, onEvent } = options;
    this.#ng = new NgPool({
      url,
      connect,
      clock,
      log,
      onReachable: (isReachable) => {
        this.#keys.forgetAll();
        onEvent({ kind: 'reachable', isReachable });
        // After a restart rtpengine may have lost all its calls.
        if (isReachable) void this.#findReturned(this.#hasBeenReachable);
        this.#hasBeenReachable ||= isReachable;
      },
    });
    this.#tones = new ToneListener({ ng: this.#ng, onPress: this.#reportAs('tone'), clock, log });
    this.taps = new RtpengineTaps({
      ng: this.#ng,
      loopbackOf: options.loopbackOf,
      tones: this.#tones,
      pinnedFlags: async () => ((await this.#hasVersion12('tap')) ? PINNED_FLAGS_12 : PINNED_FLAGS),
    });
  }

  #reportAs(transport: 'rtp' | 'tone'): (press: DtmfEvent) => void {
    return (press) => {
      if (this.#open.has(press.leg.mediaCallId)) this.#options.onEvent({ kind: 'dtmf', transport, ...press });
    };
  }

  /** Starts without waiting for rtpengine, which may come up later or restart. */
  async start(): Promise<void> {
    const { dtmfPort, log } = this.#options;
    this.#ng.open();
    this.#dtmfListener = await openDtmfListener(dtmfPort, log, this.#reportAs('rtp'));
    await this.#tones.open(dtmfPort);
    void this.#watch();
  }

  stop(): void {
    this.#isStopped = true;
    this.#ng.close();
    this.#dtmfListener?.close();
    this.#tones.close();
  }

  get toneListener(): RtpEndpoint {
    return this.#tones.endpoint;
  }

  get isReachable(): boolean {
    return this.#ng.isOpen;
  }

  get isHung(): boolean {
    return this.#ng.isHung;
  }

  /** The version is known from the first offer on. */
  get needsOneEventType(): boolean {
    return this.#isVersion12 === true;
  }

  readSlownessMs(): number {
    return this.#ng.readSlownessMs();
  }

  adopt(mediaCallId: string, wasRinging = false): void {
    if (wasRinging) this.#ng.hurry(mediaCallId);
    this.#open.add(mediaCallId);
    this.#tones.adopt(mediaCallId);
  }

  /** The media call IDs that this node's calls have, or should have, in rtpengine. */
  get openCalls(): ReadonlySet<string> {
    return this.#open;
  }

  /** Equivalent to `rtpengine-ctl active`. Without it, a returning node would find no record of its calls (ADR 16). */
  async takeOver(): Promise<void> {
    await this.#runCli('active');
  }

  /**
   * Deletes the call and reloads it as a replica without waiting for the partner, because the call would be silent if
   * the address moved here between the two steps (ADR 16).
   */
  async giveBack(mediaCallId: string): Promise<boolean> {
    const { readReplica, log } = this.#options;
    this.#open.delete(mediaCallId);
    this.#tones.forget(mediaCallId);
    this.#keys.forget(mediaCallId);
    try {
      await this.#ng.send('delete', { 'call-id': mediaCallId }).catch((error: unknown) => {
        // MEDIA_REFUSED means that rtpengine has already deleted the call.
        if (!isOperatingError(error, 'MEDIA_REFUSED')) throw error;
      });
      return await readReplica(mediaCallId);
    } catch (error) {
      log.debug({ err: error, mediaCallId }, 'failed to replace the rtpengine session with a replica');
      return false;
    }
  }

  async findLost(): Promise<void> {
    await this.#findLost(false);
  }

  /**
   * Lists rtpengine's own and replicated calls.
   * @throws MEDIA_UNREACHABLE or MEDIA_REFUSED.
   */
  async sessions(): Promise<RelaySessions> {
    return readSessions(await this.#runCli('list/sessions/all'));
  }

  /** Runs an `rtpengine-ctl` command over HTTP. */
  async #runCli(command: string): Promise<string> {
    const address = this.#options.url.replace(/^ws/, 'http');
    try {
      const answer = await requestHttp(this.#options.clock, {
        ...urlToHttpOptions(new URL(`${address}/cli/${command}`)),
        deadlineMs: CLI_TIMEOUT_MS,
        // docs/developer/media-relay.md, trap R
        headers: { connection: 'close' },
      });
      if (answer.status === 200) return answer.body.toString();
      throw mediaErrors.MEDIA_REFUSED({ command, reason: `HTTP ${String(answer.status)}` });
    } catch (error) {
      throw isOperatingError(error) ? error : mediaErrors.MEDIA_UNREACHABLE({ command }, error);
    }
  }

  async openAlone(leg: MediaLeg, sdp: string): Promise<string> {
    const { mediaCallId } = leg;
    const own = await this.#prepareOffer(leg, sdp);
    // One placeholder per codec: a placeholder that has made an offer, or was restored with rtpengine, accepts only its
    // previous codec (measured).
    const placeholderTag = `${PLACEHOLDER_TAG}-${codecOf(own) ?? ''}`;
    // Use a separate branch; otherwise a party that the call is being offered to would lose its offered SRTP keys
    // (measured).
    const call = dialogueOf(leg, placeholderTag);
    const toRtp = {
      ...call,
      // From the service address, the SDP would name the public address instead of the source of the packets.
      ...this.#interfaceOptions(leg, this.#options.loopbackOf),
      'transport-protocol': TRANSPORTS.rtp,
      sdp: own,
      // This also detects in-band DTMF from a carrier, and causes no transcoding for a party that sends telephone
      // events (measured).
      codec: { transcode: ['telephone-event'] },
    };
    // rtpengine 12.5 does not detect tones for an event type that it has restored, so remove that type first.
    if (withoutEvents(own) === own && this.#open.has(mediaCallId) && (await this.#hasVersion12(rankOf(leg))))
      await this.#offer(mediaCallId, { ...toRtp, codec: {} }, rankOf(leg));
    const offer = await this.#offer(mediaCallId, toRtp, rankOf(leg));
    // rtpengine does not look for tones from a party that has telephone events, so the placeholder does.
    const isListenedTo = withoutEvents(own) !== own && ['PCMA', 'PCMU'].includes(codecOf(own) ?? '');
    if (isListenedTo) this.#tones.expect(endpointOf(offer), leg);
    const answered = isListenedTo
      ? withSendRecv(receiverAnswer(offer, this.#tones.endpoint))
      : placeholderAnswer(offer);
    const answer = await this.#negotiate('answer', { ...call, sdp: answered }, rankOf(leg));
    return completeAnswer(answer, sdp);
  }

  async offerAlone(leg: MediaLeg, profile: MediaProfile, srtpKey?: string): Promise<string> {
    const { legTag } = leg;
    const offer = {
      ...dialogueOf({ ...leg, legTag: PLACEHOLDER_TAG }, legTag),
      ...this.#interfaceOptions(leg),
      ...securityOf(profile),
      sdp: PLACEHOLDER_OFFER,
      'transport-protocol': TRANSPORTS[profile],
      codec: { transcode: [...this.#codecs, 'telephone-event'] },
    };
    return this.#offerTo(leg, offer, srtpKey);
  }

  async answerAlone(leg: MediaLeg, sdp: string): Promise<void> {
    const answer = { ...dialogueOf({ ...leg, legTag: PLACEHOLDER_TAG }, leg.legTag), sdp: forRelay(sdp) };
    await this.#negotiate('answer', answer, rankOf(leg));
  }

  /** Like `offerFrom`, for two parties on this machine. Needs no service address. */
  async offerInside(leg: MediaLeg, sdp: string, branch: string): Promise<string> {
    const { loopback } = this.#options;
    return this.#offer(leg.mediaCallId, {
      ...dialogueOf(leg, branch),
      sdp,
      direction: [loopback, loopback],
    });
  }

  async offerFrom(
    leg: MediaLeg,
    sdp: string,
    branch: string,
    profile: MediaProfile,
    srtpKey?: string,
  ): Promise<string> {
    const own = await this.#prepareOffer(leg, sdp);
    const offer = {
      ...dialogueOf(leg, branch),
      ...this.#interfaceOptions(leg),
      ...securityOf(profile),
      sdp: own,
      'transport-protocol': TRANSPORTS[profile],
      codec: { transcode: [...this.#codecs, 'telephone-event'] },
    };
    return this.#offerTo({ ...leg, legTag: branch }, offer, srtpKey);
  }

  async joinTo(
    leg: MediaLeg,
    offered: string,
    other: MediaLeg,
    sdp: string,
    former: MediaLeg | undefined,
  ): Promise<string> {
    const dialogue = dialogueOf(leg, other.legTag);
    const chosen = forRelay(withOneCodec(offered));
    const agreed = forRelay(withAgreedCodec(sdp, sdp));
    const isConverted = codecOf(agreed) !== undefined && needsConversion(chosen, agreed);
    if (isConverted) await this.#offerConversion(leg, dialogue, chosen, agreed);
    const answered = {
      ...dialogue,
      sdp: isConverted ? agreed : forRelay(sdp),
      flags: isConverted ? CONVERSION_FLAGS : [],
    };
    // rtpengine advances the SRTP counter for the waiting party's packets from the offer onwards, but the receiver
    // counts from its answer. A change of address resets the counter (docs/developer/media-relay.md, trap N).
    if (profileOf(sdp) === 'srtp' && leg.isPortUnannounced !== true)
      await this.#negotiate('answer', { ...answered, sdp: withDiscardPort(answered.sdp) }, rankOf(leg));
    const answer = await this.#negotiate('answer', answered, rankOf(leg));
    if (former !== undefined) await this.#block([former]);
    return completeAnswer(answer, offered);
  }

  async renew(leg: MediaLeg, sdp: string, other: JoinedLeg | undefined): Promise<string> {
    if (other === undefined) return this.openAlone(leg, sdp);
    // An offer with a key must carry the peer's too, which is unknown after a takeover.
    if (profileOf(sdp) === 'srtp') await this.#prepareOffer(other.leg, other.sdp);
    const own = await this.#prepareOffer(leg, sdp);
    const dialogue = {
      ...COMMON,
      'call-id': leg.mediaCallId,
      'from-tag': leg.legTag,
      'to-tag': other.leg.legTag,
    };
    const profile = profileOf(other.sdp);
    const peerCodec = codecOf(other.sdp);
    // Request only the codec needed: rtpengine 10.5.3 crashes on some of these offers if all codecs are requested.
    const transcode = [
      ...(peerCodec === undefined || peerCodec === codecOf(own) ? [] : [peerCodec]),
      ...(needsConversion(own, other.sdp) ? ['telephone-event'] : []),
    ];
    const offer = await this.#negotiate('offer', {
      ...dialogue,
      ...this.#interfaceOptions(leg),
      ...securityOf(profile),
      sdp: own,
      'transport-protocol': TRANSPORTS[profile],
      ...(transcode.length === 0 ? {} : { codec: { transcode } }),
    });
    const answered = await other.answerTo(offer);
    const agreed = forRelay(withAgreedCodec(answered, answered));
    const isConverted = other.isConverted === true || needsConversion(own, agreed);
    if (other.isConverted === true) {
      // Replace the transcoders, because each event that they have forwarded shortens the digits played later (trap Y).
      await this.#offerConversion(leg, dialogue, withoutEvents(own), withoutEvents(agreed));
      await this.#negotiate('answer', { ...dialogue, sdp: withoutEvents(agreed), flags: CONVERSION_FLAGS });
    }
    if (isConverted) await this.#offerConversion(leg, dialogue, own, agreed);
    const answer = await this.#negotiate('answer', {
      ...dialogue,
      sdp: isConverted ? agreed : forRelay(answered),
      flags: isConverted ? CONVERSION_FLAGS : [],
    });
    return completeAnswer(answer, sdp);
  }

  /** The party is the offerer, because an answer keeps its port and SRTP key (docs/developer/media-relay.md, trap Z). */
  async joinMixer(leg: MediaLeg, sdp: string, mixer: RtpEndpoint): Promise<MixedLeg> {
    const { interfaceOf, loopbackOf } = this.#options;
    const { mediaCallId, legTag, homeNodeId = '' } = leg;
    const own = await this.#prepareOffer(leg, sdp);
    const dialogue = dialogueOf(leg, `${legTag}-mixer`);
    const request = {
      ...dialogue,
      direction: [interfaceOf(homeNodeId), loopbackOf(homeNodeId)],
      sdp: own,
      'transport-protocol': TRANSPORTS.rtp,
      ...(codecOf(own) === 'PCMA' ? {} : { codec: { transcode: ['PCMA'] } }),
    };
    const offer = withAgreedCodec(
      await this.#offer(mediaCallId, request, rankOf(leg)),
      'm=audio 9 RTP/AVP 8',
    );
    const answered = { ...dialogue, sdp: withSendRecv(receiverAnswer(offer, mixer)) };
    const answer = await this.#negotiate('answer', answered, rankOf(leg));
    return { source: endpointOf(offer), answer: completeAnswer(answer, sdp) };
  }

  async leaveMixer(leg: MediaLeg): Promise<void> {
    await this.#ng.send('unsubscribe', { 'call-id': leg.mediaCallId, 'to-tag': leg.legTag }, 'silentCall');
  }

  /**
   * Repeats an offer so that rtpengine accepts the answer's payload types and converts DTMF in both directions
   * (docs/developer/media-relay.md, trap X). The resulting SDP is not sent to anyone.
   */
  async #offerConversion(leg: MediaLeg, dialogue: Dialogue, sdp: string, answer: string): Promise<void> {
    const profile = profileOf(answer);
    const offer = {
      ...dialogue,
      ...this.#interfaceOptions(leg),
      ...securityOf(profile),
      sdp: withTypesOf(sdp, answer),
      'transport-protocol': TRANSPORTS[profile],
      codec: { accept: ['all'], transcode: withoutEvents(answer) === answer ? [] : ['telephone-event'] },
      flags: CONVERSION_FLAGS,
    };
    const offers = (await this.#hasVersion12(rankOf(leg)))
      ? planConversionOffers(offer, sdp, answer)
      : [offer];
    for (const one of offers) await this.#negotiate('offer', { ...dialogue, ...one }, rankOf(leg));
  }

  async #hasVersion12(rank: Rank | undefined): Promise<boolean> {
    return (this.#isVersion12 ??= isVersion12(await this.#ng.send('statistics', {}, rank)));
  }

  /** Installs a party's SRTP key, and returns its SDP with one codec. */
  async #prepareOffer(leg: MediaLeg, sdp: string): Promise<string> {
    const own = await this.#chooseCodec(leg, sdp);
    await this.#keys.install(leg, own, !this.#open.has(leg.mediaCallId));
    return own;
  }

  async #exchangeKeys(leg: MediaLeg, sdp: string): Promise<string> {
    const dialogue = dialogueOf(leg, `${KEY_TAG}-${leg.legTag}-${codecOf(sdp) ?? ''}`);
    const request = {
      ...dialogue,
      ...this.#interfaceOptions(leg, this.#options.loopbackOf),
      'transport-protocol': TRANSPORTS.rtp,
      sdp,
    };
    const offer = await this.#offer(leg.mediaCallId, request, rankOf(leg));
    return this.#negotiate('answer', { ...dialogue, sdp: placeholderAnswer(offer) }, rankOf(leg));
  }

  /**
   * Sends the offer for a leg that is new to the session.
   * @param srtpKey The only key to offer. rtpengine copies it to the leg from a placeholder's offer.
   */
  async #offerTo(leg: MediaLeg, offer: Negotiation, srtpKey: string | undefined): Promise<string> {
    const { mediaCallId, legTag } = leg;
    if (srtpKey === undefined) return this.#offer(mediaCallId, offer, rankOf(leg));
    const preset = {
      ...COMMON,
      // With a branch, rtpengine would take the leg itself for an offerer that it does not know yet.
      'call-id': mediaCallId,
      'from-tag': `${KEY_TAG}-${legTag}`,
      'to-tag': legTag,
      ...this.#interfaceOptions(leg),
      ...securityOf('srtp'),
      sdp: placeholderOfferWith(srtpKey),
      'transport-protocol': TRANSPORTS.srtp,
    };
    await this.#offer(mediaCallId, preset, rankOf(leg));
    return withKeyFor(await this.#offer(mediaCallId, offer, rankOf(leg)), preset.sdp);
  }

  /**
   * Reduces an offer to one codec.
   * @throws MEDIA_NO_CODEC unless rtpengine can both decode and encode it.
   */
  async #chooseCodec(leg: MediaLeg, sdp: string): Promise<string> {
    const own = forRelay(withOneCodec(sdp));
    const codec = codecOf(own);
    if (codec === undefined || this.#codecs.has(codec)) return own;
    // rtpengine leaves a codec that it cannot transcode out of its offer.
    const probe = dialogueOf(
      { mediaCallId: `${leg.mediaCallId}-codec`, legTag: PLACEHOLDER_TAG },
      leg.legTag,
    );
    const request = { ...probe, sdp: PLACEHOLDER_OFFER, codec: { mask: ['all'], transcode: [codec] } };
    const offer = await this.#negotiate('offer', request, rankOf(leg));
    await this.#ng.send('delete', { 'call-id': probe['call-id'] }, rankOf(leg)).catch(() => undefined);
    if (codecOf(offer) !== codec) throw mediaErrors.MEDIA_NO_CODEC({ offered: codec });
    this.#codecs.add(codec);
    return own;
  }

  async playDtmf({ mediaCallId, legTag }: MediaLeg, key: string, durationMs: number): Promise<void> {
    await this.#ng.send('playDTMF', {
      'call-id': mediaCallId,
      'from-tag': legTag,
      code: key,
      duration: durationMs,
      volume: DTMF_VOLUME,
    });
  }

  async play(leg: MediaLeg, others: readonly MediaLeg[], options: PlayOptions): Promise<Playing> {
    await this.#block(others);
    const { file, repeatTimes } = options;
    const { duration } = await this.#ng.send('playMedia', {
      'call-id': leg.mediaCallId,
      'from-tag': leg.legTag,
      ...(typeof file === 'string' ? { file } : { blob: file }),
      ...(repeatTimes === undefined ? {} : { 'repeat-times': repeatTimes }),
    });
    return { lengthMs: typeof duration === 'number' ? duration : 0 };
  }

  async stopPlaying(leg: MediaLeg, others: readonly MediaLeg[]): Promise<void> {
    // Playback may already have ended with an offer to the next party; the other legs must still be unblocked.
    await this.#sendIfTagExists('stopMedia', leg);
    await this.unblock(others);
  }

  /**
   * The record that rtpengine 10.5.3 writes for its partner has the blocks as of the last offer or answer, and no later
   * changes.
   */
  async unblock(legs: readonly MediaLeg[]): Promise<void> {
    for (const leg of legs) await this.#sendIfTagExists('unblockMedia', leg);
  }

  /**
   * `unsubscribe` is the only command that changes nothing yet is saved immediately (docs/developer/media-relay.md, trap Q). It
   * has raised priority because it is used to detect silent calls.
   */
  async persistCall(mediaCallId: string): Promise<void> {
    const subscription = { 'call-id': mediaCallId, 'to-tag': DUMMY_SUBSCRIBER_TAG };
    await this.#ng.send('unsubscribe', subscription, 'silentCall');
  }

  async close(mediaCallId: string): Promise<MediaStatistics | undefined> {
    this.#open.delete(mediaCallId);
    this.#tones.forget(mediaCallId);
    this.#keys.forget(mediaCallId);
    // Identify the call by call-id only: with a tag, a call that was taken over is not deleted (docs/developer/media-relay.md,
    // trap E).
    const call = { 'call-id': mediaCallId };
    try {
      // Query first, because the response to `delete` has no statistics (measured).
      const queryResponse = await this.#ng.send('query', call);
      await this.#ng.send('delete', call);
      return readStatistics(queryResponse);
    } catch (error) {
      if (isOperatingError(error, 'MEDIA_REFUSED')) return undefined;
      throw error;
    }
  }

  async readStatistics(mediaCallId: string): Promise<MediaStatistics> {
    return readStatistics(await this.#ng.send('query', { 'call-id': mediaCallId }));
  }

  /** Returns the only `address:port` from which rtpengine accepts the leg's RTP; undefined if it has no such leg. */
  async findSource({ mediaCallId, legTag }: MediaLeg): Promise<string | undefined> {
    return readSource(await this.#ng.send('query', { 'call-id': mediaCallId }), legTag);
  }

  async receivesAt(mediaCallId: string, ports: ReadonlyMap<string, number>): Promise<boolean> {
    const session = await this.#ng.send('query', { 'call-id': mediaCallId });
    return [...ports].every(([legTag, port]) => readLocalPorts(session, legTag).includes(port));
  }

  /** Sends an offer. The first offer of a call creates it in rtpengine. */
  async #offer(mediaCallId: string, offer: Negotiation, rank?: Rank): Promise<string> {
    if (!this.#open.has(mediaCallId)) this.#opening.add(mediaCallId);
    this.#open.add(mediaCallId);
    try {
      return await this.#negotiate('offer', offer, rank);
    } finally {
      this.#opening.delete(mediaCallId);
    }
  }

  /** Sends an offer or answer. Its flags apply to the streams of the party that wrote the SDP. */
  async #negotiate(command: 'offer' | 'answer', message: Negotiation, rank?: Rank): Promise<string> {
    const endpoint = findEndpoint(message.sdp);
    const isPinned = endpoint === undefined || this.#options.isPinned(endpoint.address);
    const pinnedFlags =
      (this.#isVersion12 ?? (await this.#hasVersion12(this.#ng.rankOf(message, rank))))
        ? PINNED_FLAGS_12
        : PINNED_FLAGS;
    const flags = [...(isPinned ? pinnedFlags : LEARNING_FLAGS), ...(message.flags ?? [])];
    const send = async (sdp: string): Promise<string> =>
      sdpOf(await this.#ng.send(command, { ...message, sdp, flags, SDES }, rank));
    return command === 'offer'
      ? this.#keys.offer(message, message.sdp, message['transport-protocol'] === TRANSPORTS.srtp, send)
      : this.#keys.answer(message, message.sdp, send);
  }

  #interfaceOptions({ homeNodeId }: MediaLeg, peerInterfaceOf = this.#options.interfaceOf): object {
    if (homeNodeId === undefined) return {};
    return { direction: [this.#options.interfaceOf(homeNodeId), peerInterfaceOf(homeNodeId)] };
  }

  async #block(legs: readonly MediaLeg[]): Promise<void> {
    for (const leg of legs) await this.#sendIfTagExists('blockMedia', leg);
  }

  /**
   * Ignores a refusal: an offer to another party may have replaced the tag of one that has left (measured), which is
   * then inaudible anyway.
   */
  async #sendIfTagExists(
    command: 'stopMedia' | 'blockMedia' | 'unblockMedia',
    { mediaCallId, legTag }: MediaLeg,
  ): Promise<void> {
    try {
      await this.#ng.send(command, { 'call-id': mediaCallId, 'from-tag': legTag });
    } catch (error) {
      if (!isOperatingError(error, 'MEDIA_REFUSED')) throw error;
    }
  }

  async #watch(): Promise<void> {
    const { clock } = this.#options;
    while (!this.#isStopped) {
      await clock.sleep(LIST_INTERVAL_MS);
      await this.#findLost(false);
    }
  }

  /** Retries until rtpengine lists its calls, because it briefly counts as hung after a restart. */
  async #findReturned(hasReturned: boolean): Promise<void> {
    this.#returns += 1;
    const turn = this.#returns;
    while (!this.#isStopped && turn === this.#returns && !(await this.#findLost(hasReturned)))
      await this.#options.clock.sleep(LIST_RETRY_MS);
  }

  /**
   * Reports calls that we opened but rtpengine no longer has, because their media timed out or it restarted.
   * @returns Whether the check succeeded.
   */
  async #findLost(hasReturned: boolean): Promise<boolean> {
    const { log, onEvent } = this.#options;
    const before = [...this.#open].filter((mediaCallId) => !this.#opening.has(mediaCallId));
    if (before.length === 0) return true;
    try {
      const { calls } = await this.#ng.send('list', { limit: LIST_MAX });
      const known = new Set(Array.isArray(calls) ? calls.map(String) : []);
      for (const mediaCallId of before)
        if (this.#open.has(mediaCallId) && !known.has(mediaCallId)) {
          this.#keys.forget(mediaCallId);
          onEvent({ kind: 'lost', mediaCallId });
        }
      if (hasReturned)
        onEvent({ kind: 'returned', mediaCallIds: before.filter((mediaCallId) => known.has(mediaCallId)) });
      return true;
    } catch (error) {
      log.warn({ err: error }, 'failed to list the rtpengine sessions');
      return false;
    }
  }
}
