/**
 * The interface from call control to the media relay. A *media call* belongs to one telephone call from its first
 * answer to its end; a *leg* is one of its parties. The caller's ports stay the same when the other party changes, so
 * moving from the queue to a seat, or between seats, needs no re-INVITE to the caller.
 *
 *     openAlone(A)            A hears playback and has no peer
 *     offerAlone(B) -> SDP    for an INVITE to B before it has a peer; followed by answerAlone(B)
 *     offerFrom(A) -> SDP     for an INVITE to a seat; repeated for the next seat or another profile
 *     joinTo(A, B, SDP of B)  bridges A and B, replacing A's previous peer
 *     renew(A)                A has changed its address or codecs
 *     close()                 deletes the media call
 *
 * Every method has a deadline, rejects with an operating error (MEDIA_UNREACHABLE, MEDIA_TIMEOUT, MEDIA_REFUSED, or
 * MEDIA_NO_CODEC if there is no common codec) and is safe to retry with the same arguments.
 */
import type { RtpEndpoint, TapPort } from './tap-port.js';

/** The RTP profile of a leg. `srtp` means SDES (RFC 4568), without NULL suites or DTLS. */
export type MediaProfile = 'rtp' | 'srtp';

export interface MediaLeg {
  /** A random ID of the media call. Never a SIP Call-ID and never reused (docs/developer/media-relay.md, trap D). */
  readonly mediaCallId: string;
  /** The tag that identifies the leg within the media call. */
  readonly legTag: string;
  /** Home node ID of the service address that carries the media, so that both move together. Defaults to this node. */
  readonly homeNodeId?: string;
  /** While rtpengine is busy, this call's commands go ahead of all others. */
  readonly isEmergency?: boolean;
  /** Next in priority after emergencies: this media call replaces one in which the parties hear nothing. */
  readonly isReplacement?: boolean;
  /** True if the party does not know any port of this media call yet and so cannot have sent packets to it. */
  readonly isPortUnannounced?: boolean;
  /** True if the party's offer has another address or port than its last SDP. An SRTP party then gets a new key. */
  readonly hasMoved?: boolean;
}

export interface LegStatistics {
  /** Packets received from the leg, including those that were discarded. */
  readonly packets: number;
  /** Their size, with the RTP headers. */
  readonly bytes?: number;
  /** Packets that were discarded because of their source or their encryption. */
  readonly errors?: number;
  /** Averages from RTCP reports (RFC 3550 6.4); undefined unless both parties send them. */
  readonly quality: LegQuality | undefined;
}

export interface LegQuality {
  readonly jitterMs: number;
  readonly roundTripMs: number;
  readonly lossPercent: number;
}

/** Statistics keyed by leg tag. */
export type MediaStatistics = Readonly<Record<string, LegStatistics>>;

export type MediaEvent =
  /** A DTMF digit that has ended. rtpengine (`rtp`) and the tone listener (`tone`) may both report one key press. */
  | {
      readonly kind: 'dtmf';
      readonly transport: 'rtp' | 'tone';
      readonly leg: MediaLeg;
      readonly key: string;
      readonly durationMs: number;
    }
  /** rtpengine no longer has this call: the media timed out, or rtpengine restarted without it. */
  | { readonly kind: 'lost'; readonly mediaCallId: string }
  /** rtpengine is reachable again and has restored these calls from its saved state. */
  | { readonly kind: 'returned'; readonly mediaCallIds: readonly string[] }
  | { readonly kind: 'reachable'; readonly isReachable: boolean };

/** The absolute path of a WAV file that rtpengine can read, or the contents of one. Never log the contents. */
export type Audio = string | Uint8Array;

/** The size limit of audio that is passed as contents, which must fit into one UDP datagram. */
export const AUDIO_BYTES_MAX = 60_000;

export interface PlayOptions {
  readonly file: Audio;
  /** Plays once if undefined. */
  readonly repeatTimes?: number;
}

export interface JoinedLeg {
  readonly leg: MediaLeg;
  /** The leg's SDP, reduced to the one codec that it uses. */
  readonly sdp: string;
  /** Makes `playDtmf` possible between the two parties, at the cost of transcoding their audio. */
  readonly isConverted?: boolean;
  /**
   * Receives rtpengine's new offer for this leg, which is sent to the leg only if the port or the SRTP key has changed.
   * @returns The leg's SDP.
   */
  readonly answerTo: (offer: string) => Promise<string>;
}

export interface Playing {
  /** Duration of one repetition. */
  readonly lengthMs: number;
}

export interface MixedLeg {
  /** Where rtpengine sends the leg's audio from, and accepts the leg's mix. */
  readonly source: RtpEndpoint;
  /** The SDP answer for the leg. Its port and key change only if rtpengine had lost the media call. */
  readonly answer: string;
}

export interface MediaPort {
  readonly taps: TapPort;
  /** A tap to this destination has the keys reported that its leg sends as tones. A leg that is alone needs none. */
  readonly toneListener?: RtpEndpoint;
  /** True if rtpengine is connected but not responding. Calls that can be served elsewhere should be sent there. */
  readonly isHung: boolean;
  /** True if rtpengine cannot convert digits for a party that has two payload types for them. */
  readonly needsOneEventType?: boolean;
  /**
   * Returns the duration of the slowest command, finished or pending, since the previous read. Supports only one
   * reader.
   */
  readSlownessMs(): number;
  /**
   * Takes ownership of a media call that another process opened.
   * @param wasRinging Its commands then go first for some seconds, so that it soon rings again.
   */
  adopt(mediaCallId: string, wasRinging?: boolean): void;
  /** Unblocks the legs' media. A replica of the call may still have a block from its last media change. */
  unblock(legs: readonly MediaLeg[]): Promise<void>;
  /**
   * Makes rtpengine save the call's stream counters now, unless its Redis is failing. The partner's replica is rebuilt
   * from them.
   */
  persistCall(mediaCallId: string): Promise<void>;
  /**
   * Turns the replicas of the partner's calls, whose media is already being relayed, into local calls and saves them.
   */
  takeOver(): Promise<void>;
  /**
   * Makes rtpengine drop a call that it still owns but that now runs on the partner, and load the partner's record
   * instead. Never rejects.
   * @returns false if there is no such record or rtpengine could not be notified; the partner must then publish the
   *   call again.
   */
  giveBack(mediaCallId: string): Promise<boolean>;
  /** Emits `lost` for every call that rtpengine no longer has. This check otherwise runs every 10 s. Never rejects. */
  findLost(): Promise<void>;
  /**
   * Returns whether rtpengine receives each of these legs at the given port.
   * @param ports Keyed by leg tag.
   */
  receivesAt(mediaCallId: string, ports: ReadonlyMap<string, number>): Promise<boolean>;
  /**
   * Answers an offer locally, without a peer.
   * @param sdp The leg's offer.
   * @returns The answer for the leg, with one audio codec and telephone-event.
   */
  openAlone(leg: MediaLeg, sdp: string): Promise<string>;
  /**
   * Creates an offer, with every supported codec, for a leg that has no peer yet.
   * @param srtpKey The crypto line that a leg from another media call keeps. The leg must not have received any of this
   *   call's streams under it, because their packet indexes start again.
   */
  offerAlone(leg: MediaLeg, profile: MediaProfile, srtpKey?: string): Promise<string>;
  /**
   * Applies the leg's answer to an offer from `offerAlone`.
   * @param sdp The leg's answer.
   */
  answerAlone(leg: MediaLeg, sdp: string): Promise<void>;
  /**
   * Creates an offer for a party that may become the peer of `leg`. Nothing changes for `leg`.
   * @param sdp The last offer of `leg`.
   * @param branch The tag that the other party will have.
   * @param srtpKey As for `offerAlone`.
   * @returns An offer under `profile` with every supported codec.
   */
  offerFrom(
    leg: MediaLeg,
    sdp: string,
    branch: string,
    profile: MediaProfile,
    srtpKey?: string,
  ): Promise<string>;
  /**
   * Bridges `leg` with a party that has answered an offer from `offerFrom`.
   * @param offered The SDP that was passed to `offerFrom`.
   * @param other The new peer; its tag is the branch of the offer.
   * @param answer The new peer's answer.
   * @param former The previous peer, which is disconnected.
   * @returns The answer for `leg`, to be sent only if it has not been answered yet.
   */
  joinTo(
    leg: MediaLeg,
    offered: string,
    other: MediaLeg,
    answer: string,
    former: MediaLeg | undefined,
  ): Promise<string>;
  /**
   * Applies a new offer from a party, such as a new address or codecs. Hold is not passed on to rtpengine
   * (docs/adr/0027).
   * @param other The bridged peer, if any.
   * @returns The answer for `leg`.
   */
  renew(leg: MediaLeg, sdp: string, other: JoinedLeg | undefined): Promise<string>;
  /**
   * Makes the mixer the leg's peer, in PCMA. The previous peer no longer hears the leg; `renew` bridges the two again.
   * @param sdp The leg's last offer or answer.
   */
  joinMixer(leg: MediaLeg, sdp: string, mixer: RtpEndpoint): Promise<MixedLeg>;
  /** Stops the mixer's audio to the leg, which then hears nothing until it gets another peer. */
  leaveMixer(leg: MediaLeg): Promise<void>;
  /**
   * Plays an audio file.
   * @param leg The leg that hears it.
   * @param others Legs whose media is blocked meanwhile; may include `leg`.
   */
  play(leg: MediaLeg, others: readonly MediaLeg[], options: PlayOptions): Promise<Playing>;
  /**
   * Inserts a DTMF digit into the audio that `leg` sends, in the form that its peer has negotiated. Unlike the other
   * methods it is not idempotent. The digit is also reported as a `dtmf` event of `leg`.
   */
  playDtmf(leg: MediaLeg, key: string, durationMs: number): Promise<void>;
  /** Stops playback and unblocks `others`. */
  stopPlaying(leg: MediaLeg, others: readonly MediaLeg[]): Promise<void>;
  /** Reads the statistics of a media call that is in progress. */
  readStatistics(mediaCallId: string): Promise<MediaStatistics>;
  /**
   * Deletes the media call. Idempotent.
   * @returns Its statistics, or undefined if rtpengine no longer had it.
   */
  close(mediaCallId: string): Promise<MediaStatistics | undefined>;
}
