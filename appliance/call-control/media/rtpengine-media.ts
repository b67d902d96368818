/**
 * The media of calls at the local rtpengine 10.5.3. One rtpengine call for one telephone call, a tag for each leg, a
 * branch for each leg that may answer (docs/adr/0012). Measured with it: `port-latching` keeps the caller's port
 * through every offer and answer, a former party goes on being heard until it is blocked.
 */
import type { Clock } from '../../../cluster/base/clock.js';
import type { Log } from '../../../cluster/base/log.js';
import { isOperatingError } from '../../../cluster/base/errors.js';
import type {
  JoinedLeg,
  MediaEvent,
  MediaLeg,
  MediaPort,
  MediaProfile,
  MediaStatistics,
  PlayOptions,
  Playing,
} from '../ports/media-port.js';
import { mediaErrors } from './errors.js';
import { openDtmfListener, type DtmfListener } from './dtmf-listener.js';
import type { NgAnswer } from './ng-connection.js';
import { NgPool, type Rank } from './ng-pool.js';
import { readStatistics } from './read-statistics.js';
import { readSessions, type RelaySessions } from './model/relay-sessions.js';
import {
  answerOfNobody,
  asTalk,
  codecOf,
  completeAnswer,
  fromDiscardPort,
  OFFER_OF_NOBODY,
  profileOf,
  withOneCodec,
} from './sdp.js';

export interface RtpengineMediaOptions {
  readonly url: string;
  /** Name of its interface on this machine's loopback. */
  readonly loopback: string;
  /** Name of its interface on the service address of a home. */
  readonly interfaceOf: (home: string) => string;
  /** Lets rtpengine read what the partner's has written down of a call. @returns false: nothing */
  readonly readCopy: (mediaCallId: string) => Promise<boolean>;
  /** Where rtpengine says which keys were pressed (dtmf-log-dest); port 0 takes a free one. */
  readonly dtmfPort: number;
  readonly clock: Clock;
  readonly log: Log;
  readonly onEvent: (event: MediaEvent) => void;
}

const COMMON = {
  flags: ['trust-address', 'port-latching'],
  replace: ['origin'],
  ICE: 'remove',
  'rtcp-mux': ['demux'],
} as const;

/**
 * `pad`: keys of 38 and 44 bytes with their "=", without which a strict phone reads 42 of 44 (baresip 1.0.0) and decrypts
 * nothing. Without the others an offer of rtpengine has ciphers that encrypt nothing; `only-...` is ignored (facts
 * section 7).
 */
const SDES = [
  'pad',
  'no-NULL_HMAC_SHA1_80',
  'no-NULL_HMAC_SHA1_32',
  'no-F8_128_HMAC_SHA1_80',
  'no-F8_128_HMAC_SHA1_32',
] as const;

const TRANSCODED = ['PCMA', 'PCMU', 'G722', 'opus'] as const;
const TRANSPORTS: Readonly<Record<MediaProfile, string>> = { rtp: 'RTP/AVP', srtp: 'RTP/SAVP' };
/** Tag of nobody who calls a party. */
const NOBODY = 'nobody';
/** Tag of nobody who listens to a call. A party's own would take from it what it hears. */
const BYSTANDER = 'bystander';
const LIST_EVERY_MS = 10_000;
const LIST_AGAIN_MS = 200;
const ORDER_MS_MAX = 1500;
const LIST_MAX = 20_000;

function securityOf(profile: MediaProfile): object {
  return profile === 'srtp' ? { DTLS: 'off', SDES } : {};
}

function rankOf({ isEmergency, isReplacement }: MediaLeg): Rank {
  if (isEmergency === true) return 'emergency';
  return isReplacement === true ? 'silentTalk' : 'ordinary';
}

function sdpOf(answer: NgAnswer): string {
  const { sdp } = answer;
  return typeof sdp === 'string' ? sdp : '';
}

export class RtpengineMedia implements MediaPort {
  readonly #options: RtpengineMediaOptions;
  readonly #ng: NgPool;
  readonly #open = new Set<string>();
  /** Those whose first offer has no answer yet: missing from the list of rtpengine they are not lost. */
  readonly #opening = new Set<string>();
  #keys: DtmfListener | undefined;
  #hasBeenReachable = false;
  #returns = 0;
  #isStopped = false;

  constructor(options: RtpengineMediaOptions) {
    this.#options = options;
    const { url, clock, log, onEvent } = options;
    this.#ng = new NgPool({
      url,
      clock,
      log,
      onReachable: (isReachable) => {
        onEvent({ kind: 'reachable', isReachable });
        // A relay that was restarted may have forgotten everything.
        if (isReachable) void this.#findReturned(this.#hasBeenReachable);
        this.#hasBeenReachable ||= isReachable;
      },
    });
  }

  /** Waits for nothing: rtpengine may come later, and again. */
  async start(): Promise<void> {
    const { dtmfPort, log, onEvent } = this.#options;
    this.#ng.open();
    this.#keys = await openDtmfListener(dtmfPort, log, (press) => {
      if (this.#open.has(press.leg.mediaCallId)) onEvent({ kind: 'dtmf', ...press });
    });
    void this.#watch();
  }

  stop(): void {
    this.#isStopped = true;
    this.#ng.close();
    this.#keys?.close();
  }

  get isReachable(): boolean {
    return this.#ng.isOpen;
  }

  get isHung(): boolean {
    return this.#ng.isHung;
  }

  readSlownessMs(): number {
    return this.#ng.readSlownessMs();
  }

  adopt(mediaCallId: string): void {
    this.#open.add(mediaCallId);
  }

  /** What the calls of this node have there, or should have. */
  get openCalls(): ReadonlySet<string> {
    return this.#open;
  }

  /** As `rtpengine-ctl active` does it; without it a node that comes back finds its calls nowhere (ADR 42). */
  async takeOver(): Promise<void> {
    await this.#order('active');
  }

  /** Should the address come here between the two, the call would be silent: nobody else is waited for (ADR 47). */
  async giveBack(mediaCallId: string): Promise<boolean> {
    const { readCopy, log } = this.#options;
    this.#open.delete(mediaCallId);
    try {
      await this.#ng.send('delete', { 'call-id': mediaCallId }).catch((error: unknown) => {
        // It has ended it by itself.
        if (!isOperatingError(error, 'MEDIA_REFUSED')) throw error;
      });
      return await readCopy(mediaCallId);
    } catch (error) {
      log.debug({ err: error, mediaCallId }, 'the relay has made no copy of the call');
      return false;
    }
  }

  async findLost(): Promise<void> {
    await this.#findLost(false);
  }

  /** @throws MEDIA_UNREACHABLE, MEDIA_REFUSED */
  async sessions(): Promise<RelaySessions> {
    return readSessions(await this.#order('list/sessions/all'));
  }

  /** What people ask with `rtpengine-ctl`. */
  async #order(command: string): Promise<string> {
    const address = this.#options.url.replace(/^ws/, 'http');
    try {
      const answer = await fetch(`${address}/cli/${command}`, {
        signal: AbortSignal.timeout(ORDER_MS_MAX),
        // docs/media-relay.md, trap R
        headers: { connection: 'close' },
      });
      if (answer.ok) return await answer.text();
      throw mediaErrors.MEDIA_REFUSED({ command, reason: `HTTP ${String(answer.status)}` });
    } catch (error) {
      throw isOperatingError(error) ? error : mediaErrors.MEDIA_UNREACHABLE({ command }, error);
    }
  }

  async openAlone(leg: MediaLeg, sdp: string): Promise<string> {
    const { mediaCallId, legTag } = leg;
    const own = asTalk(withOneCodec(sdp));
    // One for each codec: nobody who has offered, or has come back with the relay, agrees on another than he had (measured).
    const nobody = `${NOBODY}-${codecOf(own) ?? ''}`;
    // A branch of its own: whom the call was offered to meanwhile would lose the keys that he was offered (measured).
    const call = { ...COMMON, 'call-id': mediaCallId, 'from-tag': legTag, 'via-branch': nobody };
    const toRtp = {
      ...call,
      ...this.#placeOf(leg),
      'transport-protocol': TRANSPORTS.rtp,
      sdp: own,
      // Keys that a carrier sends as tones are heard, too; who has telephone events is not translated for it (measured).
      codec: { transcode: ['telephone-event'] },
    };
    const answered = answerOfNobody(await this.#offer(mediaCallId, toRtp, rankOf(leg)));
    const answer = await this.#ng.send('answer', { ...call, 'to-tag': nobody, sdp: answered }, rankOf(leg));
    return completeAnswer(sdpOf(answer), sdp);
  }

  async offerAlone(leg: MediaLeg, profile: MediaProfile): Promise<string> {
    const { mediaCallId, legTag } = leg;
    const offer = {
      ...COMMON,
      ...this.#placeOf(leg),
      ...securityOf(profile),
      'call-id': mediaCallId,
      'from-tag': NOBODY,
      'via-branch': legTag,
      sdp: OFFER_OF_NOBODY,
      'transport-protocol': TRANSPORTS[profile],
      codec: { transcode: TRANSCODED },
    };
    return this.#offer(mediaCallId, offer, rankOf(leg));
  }

  async answerAlone(leg: MediaLeg, sdp: string): Promise<void> {
    const { mediaCallId, legTag } = leg;
    const call = { ...COMMON, 'call-id': mediaCallId, 'from-tag': NOBODY };
    const answer = { ...call, 'to-tag': legTag, 'via-branch': legTag, sdp: asTalk(sdp) };
    await this.#ng.send('answer', answer, rankOf(leg));
  }

  /** As `offerFrom`, between two parties on this machine: it needs no service address. */
  async offerInside({ mediaCallId, legTag }: MediaLeg, sdp: string, branch: string): Promise<string> {
    const { loopback } = this.#options;
    return this.#offer(mediaCallId, {
      ...COMMON,
      'call-id': mediaCallId,
      'from-tag': legTag,
      'via-branch': branch,
      sdp,
      direction: [loopback, loopback],
    });
  }

  async offerFrom(leg: MediaLeg, sdp: string, branch: string, profile: MediaProfile): Promise<string> {
    const { mediaCallId, legTag } = leg;
    const own = asTalk(withOneCodec(sdp));
    const offer = {
      ...COMMON,
      ...this.#placeOf(leg),
      ...securityOf(profile),
      'call-id': mediaCallId,
      'from-tag': legTag,
      'via-branch': branch,
      sdp: own,
      'transport-protocol': TRANSPORTS[profile],
      codec: { transcode: TRANSCODED },
    };
    return this.#offer(mediaCallId, offer, rankOf(leg));
  }

  async joinTo(
    leg: MediaLeg,
    offered: string,
    other: MediaLeg,
    sdp: string,
    former: MediaLeg | undefined,
  ): Promise<string> {
    const { mediaCallId, legTag } = leg;
    const answered = {
      ...COMMON,
      'call-id': mediaCallId,
      'from-tag': legTag,
      'to-tag': other.legTag,
      'via-branch': other.legTag,
      sdp: asTalk(sdp),
    };
    // The relay counts the packets of who waits for whoever encrypts from the offer on, who counts from his answer on. With another
    // address it begins anew (docs/media-relay.md, trap N).
    if (profileOf(sdp) === 'srtp' && leg.isUntold !== true)
      await this.#ng.send('answer', { ...answered, sdp: fromDiscardPort(answered.sdp) }, rankOf(leg));
    const answer = await this.#ng.send('answer', answered, rankOf(leg));
    if (former !== undefined) await this.#block([former]);
    return completeAnswer(sdpOf(answer), offered);
  }

  async renew(leg: MediaLeg, sdp: string, other: JoinedLeg | undefined): Promise<string> {
    if (other === undefined) return this.openAlone(leg, sdp);
    const own = asTalk(withOneCodec(sdp));
    const call = { ...COMMON, 'call-id': leg.mediaCallId };
    const profile = profileOf(other.sdp);
    const [spoken, ownCodec] = [codecOf(other.sdp), codecOf(own)];
    const offer = await this.#ng.send('offer', {
      ...call,
      ...this.#placeOf(leg),
      ...securityOf(profile),
      'from-tag': leg.legTag,
      'to-tag': other.leg.legTag,
      sdp: own,
      'transport-protocol': TRANSPORTS[profile],
      // Not more than is needed: rtpengine 10.5.3 ends with a fault at some of these offers when all codecs are asked for.
      ...(spoken === undefined || spoken === ownCodec ? {} : { codec: { transcode: [spoken] } }),
    });
    const answered = await other.answerTo(sdpOf(offer));
    const answer = await this.#ng.send('answer', {
      ...call,
      'from-tag': leg.legTag,
      'to-tag': other.leg.legTag,
      sdp: asTalk(answered),
    });
    return completeAnswer(sdpOf(answer), sdp);
  }

  async play(leg: MediaLeg, others: readonly MediaLeg[], options: PlayOptions): Promise<Playing> {
    await this.#block(others);
    const { file, repeatTimes } = options;
    const { duration } = await this.#ng.send('playMedia', {
      'call-id': leg.mediaCallId,
      'from-tag': leg.legTag,
      file,
      ...(repeatTimes === undefined ? {} : { 'repeat-times': repeatTimes }),
    });
    return { lengthMs: typeof duration === 'number' ? duration : 0 };
  }

  async stopPlaying(leg: MediaLeg, others: readonly MediaLeg[]): Promise<void> {
    // What was played has ended with an offer to the next party; the others are to be heard all the same.
    await this.#tellIfThere('stopMedia', leg);
    await this.unblock(others);
  }

  /** What rtpengine 10.5.3 writes for its partner at an offer or answer has the blocks of that moment, and no later change. */
  async unblock(legs: readonly MediaLeg[]): Promise<void> {
    for (const leg of legs) await this.#tellIfThere('unblockMedia', leg);
  }

  /** The one order that changes nothing and is written down at once (docs/media-relay.md, trap Q). It finds silent talks. */
  async writeDown(mediaCallId: string): Promise<void> {
    await this.#ng.send('unsubscribe', { 'call-id': mediaCallId, 'to-tag': BYSTANDER }, 'silentTalk');
  }

  async close(mediaCallId: string): Promise<MediaStatistics | undefined> {
    this.#open.delete(mediaCallId);
    // By call-id alone: with a tag a call that was taken over stays (docs/media-relay.md, trap E).
    const call = { 'call-id': mediaCallId };
    try {
      // The answer to a delete says nothing of them (measured).
      const told = await this.#ng.send('query', call);
      await this.#ng.send('delete', call);
      return readStatistics(told);
    } catch (error) {
      if (isOperatingError(error, 'MEDIA_REFUSED')) return undefined;
      throw error;
    }
  }

  /** The first offer of a call opens it there. */
  async #offer(mediaCallId: string, offer: object, rank?: Rank): Promise<string> {
    if (!this.#open.has(mediaCallId)) this.#opening.add(mediaCallId);
    this.#open.add(mediaCallId);
    try {
      return sdpOf(await this.#ng.send('offer', offer, rank));
    } finally {
      this.#opening.delete(mediaCallId);
    }
  }

  #placeOf({ home }: MediaLeg): object {
    if (home === undefined) return {};
    const place = this.#options.interfaceOf(home);
    return { direction: [place, place] };
  }

  async #block(legs: readonly MediaLeg[]): Promise<void> {
    for (const leg of legs) await this.#tellIfThere('blockMedia', leg);
  }

  /** An offer to somebody else may have taken the tag of a party that has gone (measured): it is heard by nobody any more. */
  async #tellIfThere(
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
      await clock.sleep(LIST_EVERY_MS);
      await this.#findLost(false);
    }
  }

  /** Until it says what it has: for a moment after its restart it counts as one that hangs. */
  async #findReturned(hasReturned: boolean): Promise<void> {
    this.#returns += 1;
    const turn = this.#returns;
    while (!this.#isStopped && turn === this.#returns && !(await this.#findLost(hasReturned)))
      await this.#options.clock.sleep(LIST_AGAIN_MS);
  }

  /**
   * Calls that we have opened and rtpengine does not know: it ended them for want of media, or was restarted.
   * @returns whether it has said so
   */
  async #findLost(hasReturned: boolean): Promise<boolean> {
    const { log, onEvent } = this.#options;
    const before = [...this.#open].filter((mediaCallId) => !this.#opening.has(mediaCallId));
    if (before.length === 0) return true;
    try {
      const { calls } = await this.#ng.send('list', { limit: LIST_MAX });
      const known = new Set(Array.isArray(calls) ? calls.map(String) : []);
      for (const mediaCallId of before)
        if (this.#open.has(mediaCallId) && !known.has(mediaCallId)) onEvent({ kind: 'lost', mediaCallId });
      if (hasReturned)
        onEvent({ kind: 'returned', mediaCallIds: before.filter((mediaCallId) => known.has(mediaCallId)) });
      return true;
    } catch (error) {
      log.warn({ err: error }, 'rtpengine does not say which calls it has');
      return false;
    }
  }
}
