/**
 * The extension point for features that listen to a call (docs/developer/call-flow.md). A tap is a named RTP copy of
 * what each connected party sends. This class compares the wanted taps with `CallState.tapStreams` after every
 * transition, and attaches or removes the difference.
 *
 * Invariant: no copy is attached when rtpengine gets an offer for a new party, which it would mistake for that party
 * (docs/developer/media-relay.md, trap S). Such offers are made only while the call is not connected or is being
 * renewed, and `update` queues the removal before the effects of the transition run. The copy of a waiting caller is
 * detached for each offer instead, which costs it a packet or two.
 */
import type { PreparedTap, RtpEndpoint } from '../ports/tap-port.js';
import type { CallContext } from './call-context.js';
import type { CallSessionOptions } from './call-session.js';
import type { MediaRecovery } from './media-recovery.js';
import { connectedLegs, isCallerWaiting, isTakingMessage, tappedLegs } from './model/call-media.js';
import type { Leg, TapStream } from './model/call-types.js';

export interface MediaTap {
  /** Receives PCMA or PCMU, one stream for each party. `CallState.tapStreams` has their sources. */
  readonly destination: RtpEndpoint;
  /** Tells the receiver the current sources. New streams start when this settles, or after 50 ms. */
  readonly announce: () => Promise<void>;
  /** Whether a caller is also copied in a queue and in a call application. */
  readonly includesWaiting?: boolean;
}

/** What a feature uses. Taps are not replicated, so add them again on the first state change of an adopted call. */
export interface CallTaps {
  /** Copies the call whenever two parties are connected or the caller leaves a message. Does nothing if the name is in use. */
  add(name: string, tap: MediaTap): void;
  remove(name: string): void;
}

/** An idle receiver answers well within this. Waiting longer for a busy one would only lose the first words. */
const ANNOUNCE_TIMEOUT_MS = 50;
const RETRY_MS = 1000;
/** Each attempt may keep loopback ports until the call ends, so the attempts for one pair of parties are limited. */
const ATTEMPTS_MAX = 20;
/** Keeps the check of restored copies out of the busiest moment of a takeover. */
const VERIFY_AFTER_MS = 1500;

type MissingStream = Pick<TapStream, 'name' | 'legId' | 'mediaCallId'>;

export class MediaTaps implements CallTaps {
  readonly #call: CallContext;
  readonly #options: CallSessionOptions;
  readonly #recovery: MediaRecovery;
  readonly #wanted = new Map<string, MediaTap>();
  /** Whether rtpengine may have any copy of this call. */
  #mayHaveCopies = false;
  /** Whether rtpengine may have a copy that is not in the call state. */
  #isRemovalDue = false;
  #isRemovalQueued = false;
  #isVerifyDue = false;
  #isAttaching = false;
  #attempts = { parties: '', count: 0 };

  constructor(call: CallContext, options: CallSessionOptions, recovery: MediaRecovery) {
    this.#call = call;
    this.#options = options;
    this.#recovery = recovery;
  }

  add(name: string, tap: MediaTap): void {
    if (this.#wanted.has(name)) return;
    this.#wanted.set(name, tap);
    this.update();
  }

  remove(name: string): void {
    if (this.#wanted.delete(name)) this.update();
  }

  /** Checks the copies after a takeover or an rtpengine restart. They normally continue from the saved call. */
  onRestored(): void {
    const { answeredWallMs, voicemail, tapStreams } = this.#call.state();
    this.#mayHaveCopies ||= (answeredWallMs ?? voicemail ?? tapStreams) !== undefined;
    if (this.#streams.length === 0) return;
    this.#options.clock.schedule(VERIFY_AFTER_MS, () => {
      this.#isVerifyDue = true;
      this.update();
    });
  }

  /** Replaces the copies of a leg, which were set up for its previous codec. */
  onCodecChanged(legId: string): void {
    this.#drop(this.#streams.filter((stream) => stream.legId === legId));
  }

  /** Runs an offer, after detaching any copy of a waiting caller. Call this only in the call's command queue. */
  withoutWaitingCopies<T>(offer: () => Promise<T>): Promise<T> {
    const call = this.#call.state();
    if (!this.#mayHaveCopies || connectedLegs(call).length > 0 || isTakingMessage(call)) return offer();
    this.#drop(this.#streams);
    return this.#call
      .logOnError(async () => {
        await this.#removeUnlisted();
      })
      .then(offer);
  }

  update(): void {
    const call = this.#call.state();
    if (call.name === 'ended') return;
    this.#drop(this.#streams.filter((stream) => !this.#isWanted(stream)));
    const hasNoUse = tappedLegs(call).length === 0 && this.#streams.length === 0;
    if (this.#isRemovalDue || (this.#mayHaveCopies && hasNoUse)) this.#queueRemoval();
    if (!this.#isAttaching && (this.#isVerifyDue || this.#findMissing().length > 0)) void this.#attachAll();
  }

  get #streams(): readonly TapStream[] {
    return this.#call.state().tapStreams ?? [];
  }

  #legsOf(name: string): readonly Leg[] {
    const call = this.#call.state();
    const isWaiting = this.#wanted.get(name)?.includesWaiting === true && isCallerWaiting(call);
    return isWaiting ? [call.caller] : tappedLegs(call);
  }

  #isWanted({ name, legId, mediaCallId }: MissingStream): boolean {
    const call = this.#call.state();
    const isConnected = this.#legsOf(name).some((leg) => leg.legId === legId);
    return this.#wanted.has(name) && mediaCallId === call.mediaCallId && isConnected;
  }

  /** Nothing is attached during hold, when no audio flows. */
  #findMissing(): readonly MissingStream[] {
    const { mediaCallId } = this.#call.state();
    return [...this.#wanted.keys()]
      .filter((name) => !this.#legsOf(name).some(({ isHolding }) => isHolding))
      .flatMap((name) => this.#legsOf(name).map(({ legId }) => ({ name, legId, mediaCallId })))
      .filter(({ name, legId }) => !this.#streams.some((one) => one.name === name && one.legId === legId));
  }

  #drop(streams: readonly TapStream[]): void {
    if (streams.length === 0) return;
    this.#isRemovalDue = true;
    this.#call.apply({ kind: 'tapsRemoved', tapIds: streams.map(({ tapId }) => tapId) });
  }

  #queueRemoval(): void {
    if (this.#isRemovalQueued) return;
    this.#isRemovalQueued = true;
    void this.#call.logOnError(async () => {
      await this.#call.inOrder(() => {
        this.#isRemovalQueued = false;
        return this.#removeUnlisted();
      });
    });
  }

  /** @returns The IDs of the copies that are flowing. */
  async #removeUnlisted(): Promise<readonly string[]> {
    const kept = this.#streams.map(({ tapId }) => tapId);
    this.#isRemovalDue = false;
    try {
      const flowing = await this.#options.media.taps.removeExcept(this.#call.state().mediaCallId, kept);
      this.#mayHaveCopies = kept.length > 0;
      return flowing;
    } catch (error) {
      this.#isRemovalDue = true;
      throw error;
    }
  }

  /** Never rejects. */
  async #attachAll(): Promise<void> {
    this.#isAttaching = true;
    while (this.#call.state().name !== 'ended') {
      try {
        await this.#recovery.renewal;
        if (this.#recovery.isRenewing) continue;
        if (this.#isVerifyDue) await this.#verify();
        if (this.#findMissing().length === 0 || !this.#countAttempt()) break;
        await this.#attach();
      } catch (error) {
        this.#call.log.warn({ err: error }, 'failed to attach a media tap; the call continues');
        await this.#options.clock.sleep(RETRY_MS);
      }
    }
    this.#isAttaching = false;
  }

  /** @returns false if the attempts for the current parties are used up. */
  #countAttempt(): boolean {
    const { mediaCallId, caller, other, legsMade } = this.#call.state();
    const parties = [mediaCallId, caller.legId, other?.legId ?? legsMade].join(' ');
    if (this.#attempts.parties !== parties) this.#attempts = { parties, count: 0 };
    this.#attempts.count += 1;
    return this.#attempts.count <= ATTEMPTS_MAX;
  }

  async #verify(): Promise<void> {
    const flowing = await this.#call.inOrder(() => this.#removeUnlisted());
    this.#isVerifyDue = false;
    this.#drop(this.#streams.filter(({ tapId }) => !flowing.includes(tapId)));
  }

  async #attach(): Promise<void> {
    const prepared = new Map<TapStream, PreparedTap>();
    try {
      for (const missing of this.#findMissing())
        await this.#call.inOrder(() => this.#prepare(missing, prepared));
      const names = new Set([...prepared.keys()].map(({ name }) => name));
      // Wait outside the call's command queue, so that a slow receiver does not delay the call.
      const announced = Promise.allSettled(
        [...names].map(async (name) => this.#wanted.get(name)?.announce()),
      );
      await Promise.race([announced, this.#options.clock.sleep(ANNOUNCE_TIMEOUT_MS)]);
      if (prepared.size === 0) return;
      for (const [stream, tap] of prepared) {
        await this.#call.inOrder(async () => {
          if (this.#isWanted(stream) && this.#streams.some(({ tapId }) => tapId === stream.tapId))
            await tap.start();
        });
        prepared.delete(stream);
      }
      // One write after all streams, so that it delays none of them.
      await this.#call.inOrder(() => this.#options.media.persistCall(this.#call.state().mediaCallId));
    } catch (error) {
      this.#isRemovalDue = true;
      this.#drop([...prepared.keys()]);
      throw error;
    }
  }

  async #prepare(missing: MissingStream, prepared: Map<TapStream, PreparedTap>): Promise<void> {
    const { media, services } = this.#options;
    const { name, legId, mediaCallId } = missing;
    const destination = this.#wanted.get(name)?.destination;
    if (destination === undefined || !this.#isWanted(missing) || this.#recovery.isRenewing) return;
    const tapId = services.newMediaCallId(`tap-${name}`);
    const { homeNodeId } = this.#call.state();
    this.#mayHaveCopies = true;
    const tap = await media.taps.prepare({ mediaCallId, legTag: legId, homeNodeId, tapId, destination });
    if (tap === undefined) {
      // A restored call can be copied only after a new offer and answer (trap U). The empty subscription goes first.
      await this.#removeUnlisted();
      if (this.#isWanted(missing)) this.#recovery.restoreBridge();
      return;
    }
    const stream = { ...missing, tapId, source: tap.source };
    prepared.set(stream, tap);
    this.#call.apply({ kind: 'tapAdded', stream });
  }
}
