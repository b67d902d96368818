/**
 * Checks that an rtpengine session that was restored from a record is the one that the parties send to. The record can be
 * older than the call's state, for example from before the agent answered. Audio then flows one way, or both ways while
 * the taps copy only one party (docs/developer/media-relay.md, "Outdated sessions").
 */
import { isDeepStrictEqual } from 'node:util';
import type { Timer } from '#cluster/base/clock.js';
import { findEndpoint } from '../media/sdp/endpoint.js';
import type { CallContext } from './call-context.js';
import type { CallSessionOptions } from './call-session.js';
import { isRelayUnavailable, type MediaRecovery } from './media-recovery.js';
import { connectedLegs } from './model/call-media.js';

/** Keeps the check out of the busiest moment of a takeover. */
const CHECK_AFTER_MS = 1000;
const TRIES = 10;

export class RestoredSession {
  readonly #call: CallContext;
  readonly #options: CallSessionOptions;
  readonly #recovery: MediaRecovery;
  #timer: Timer | undefined;

  constructor(call: CallContext, options: CallSessionOptions, recovery: MediaRecovery) {
    this.#call = call;
    this.#options = options;
    this.#recovery = recovery;
  }

  /** Call this after a takeover or an rtpengine restart. A waiting caller's port is checked with the next offer instead. */
  onRestored(): void {
    const { other, joining } = this.#call.state();
    if ((other ?? joining) !== undefined) this.#checkLater(TRIES);
  }

  #checkLater(triesLeft: number): void {
    this.#timer?.cancel();
    if (triesLeft === 0) return;
    const check = async (): Promise<void> => {
      if (!(await this.#check())) this.#checkLater(triesLeft - 1);
    };
    this.#timer = this.#options.clock.schedule(CHECK_AFTER_MS, () => void this.#call.logOnError(check));
  }

  /** @returns false if the check must be repeated. */
  async #check(): Promise<boolean> {
    const { name, mediaCallId } = this.#call.state();
    if (name === 'ended') return true;
    const ports = this.#findAnnouncedPorts();
    if (ports === undefined) return false;
    try {
      if (await this.#call.inOrder(() => this.#options.media.receivesAt(mediaCallId, ports))) return true;
    } catch (error) {
      // A session that is missing altogether is reported as lost.
      return !isRelayUnavailable(error);
    }
    if (!isDeepStrictEqual(ports, this.#findAnnouncedPorts())) return false;
    this.#call.log.warn({}, 'the restored rtpengine session is outdated; rebuilding the media');
    this.#call.apply({ kind: 'mediaLost' });
    return true;
  }

  /** Returns the rtpengine port that each party was given, keyed by leg ID; undefined while the media is changing. */
  #findAnnouncedPorts(): ReadonlyMap<string, number> | undefined {
    const legs = connectedLegs(this.#call.state());
    const isChanging =
      this.#recovery.isRenewing || legs.some(({ legId }) => this.#recovery.isReinvitePending(legId));
    if (legs.length === 0 || isChanging) return undefined;
    const ports = new Map<string, number>();
    for (const { legId } of legs) {
      const announced = findEndpoint(this.#options.signalling.lastSentSdp(legId) ?? '');
      const isDirectMedia = legs.some(({ sdp }) => isDeepStrictEqual(findEndpoint(sdp), announced));
      if (announced !== undefined && announced.port > 0 && !isDirectMedia) ports.set(legId, announced.port);
    }
    return ports;
  }
}
