/**
 * Routes the audio of a call's two parties through the mixer and back, inside rtpengine and without a re-INVITE
 * (docs/developer/conferences.md). Like the taps, it compares what is wanted with the call's state after every transition.
 *
 * Invariant: the parties are mixed only while both are connected and nothing is played to them. `update` queues the
 * return to the direct bridge before the effects of a transition run, so hold and transfers never meet the mixer.
 */
import { isOperatingError } from '#cluster/base/errors.js';
import type { RtpEndpoint } from '../ports/tap-port.js';
import type { CallContext } from './call-context.js';
import type { CallSessionOptions } from './call-session.js';
import type { MediaRecovery } from './media-recovery.js';
import { connectedLegs, srtpGapMsMax, srtpLegTags } from './model/call-media.js';
import type { MixingState } from './model/call-types.js';

export interface MixingRequest {
  readonly mixer: RtpEndpoint;
  /** Called when `sources` has changed. */
  readonly onSources: () => void;
}

/** What a feature uses. The request is not replicated, so repeat it on every state change. */
export interface CallMixing {
  /** The mixer's peer for each party, keyed by leg ID. Empty while the parties are bridged directly. */
  readonly sources: ReadonlyMap<string, RtpEndpoint>;
  /** @param request Undefined bridges the parties directly. */
  set(request: MixingRequest | undefined): void;
}

const RETRY_MS = 1000;

export class MediaMixing implements CallMixing {
  readonly #call: CallContext;
  readonly #options: CallSessionOptions;
  readonly #recovery: MediaRecovery;
  #request: MixingRequest | undefined;
  #sources: ReadonlyMap<string, RtpEndpoint> = new Map();
  #suspensions = 0;
  #isMixing = false;
  #isUnmixing = false;

  constructor(call: CallContext, options: CallSessionOptions, recovery: MediaRecovery) {
    this.#call = call;
    this.#options = options;
    this.#recovery = recovery;
  }

  get sources(): ReadonlyMap<string, RtpEndpoint> {
    return this.#sources;
  }

  set(request: MixingRequest | undefined): void {
    if (request === undefined) this.#setSources(new Map());
    const hasChanged = (request === undefined) !== (this.#request === undefined);
    this.#request = request;
    // The session calls `update` itself during a transition, after it has queued the removal of the taps.
    if (hasChanged)
      queueMicrotask(() => {
        this.update();
      });
  }

  /** Bridges the parties directly until `act` has settled. */
  async suspendDuring(act: () => Promise<void>): Promise<void> {
    this.#suspensions += 1;
    this.update();
    try {
      await act();
    } finally {
      this.#suspensions -= 1;
      this.update();
    }
  }

  /** Reports an offer and answer between the two parties, which rtpengine takes as their new bridge. */
  onBridged(): void {
    this.#setSources(new Map());
    this.update();
  }

  update(): void {
    const { name, mixing, mediaCallId } = this.#call.state();
    if (name === 'ended') return;
    const isDue = this.#findDue() !== undefined;
    if (!isDue || mixing?.mediaCallId !== mediaCallId) this.#setSources(new Map());
    if (this.#isUnmixing) return;
    if (isDue) {
      if (this.#sources.size === 0 && !this.#isMixing) void this.#mix();
    } else if (mixing?.mediaCallId === mediaCallId) void this.#unmix(mixing);
  }

  #findDue(): MixingRequest | undefined {
    const legs = connectedLegs(this.#call.state());
    const isTwoWay = legs.length > 0 && !legs.some(({ isHolding }) => isHolding);
    return isTwoWay && this.#suspensions === 0 ? this.#request : undefined;
  }

  #setSources(sources: ReadonlyMap<string, RtpEndpoint>): void {
    if (sources.size === 0 && this.#sources.size === 0) return;
    this.#sources = sources;
    this.#request?.onSources();
  }

  /** Never rejects. */
  async #mix(): Promise<void> {
    this.#isMixing = true;
    try {
      await this.#recovery.renewal;
      await this.#call.inOrder(() => this.#joinMixer());
    } catch (error) {
      this.#call.log.warn({ err: error }, 'failed to connect the call to the mixer; the call continues');
      await this.suspendDuring(() => this.#options.clock.sleep(RETRY_MS));
    }
    this.#isMixing = false;
    this.update();
  }

  async #joinMixer(): Promise<void> {
    const { media, clock } = this.#options;
    const request = this.#findDue();
    if (request === undefined || this.#recovery.isRenewing || this.#isUnmixing) return;
    const call = this.#call.state();
    const { mediaCallId, mixing } = call;
    const legs = connectedLegs(call);
    const legIds = legs.map(({ legId }) => legId);
    const sinceWallMs = mixing?.mediaCallId === mediaCallId ? mixing.sinceWallMs : clock.wallMs();
    this.#call.apply({ kind: 'mixingChanged', mixing: { mediaCallId, legIds, sinceWallMs } });
    const sources = new Map<string, RtpEndpoint>();
    for (const leg of legs) {
      const own = { ...this.#call.mediaLeg(leg.legId), mediaCallId };
      const { source, answer } = await media.joinMixer(own, this.#call.agreed(leg), request.mixer);
      if (leg === call.caller) this.#recovery.checkPort(answer);
      sources.set(leg.legId, source);
    }
    if (this.#findDue() !== undefined) this.#setSources(sources);
  }

  /** Queues its rtpengine commands before it returns. Never rejects. */
  async #unmix({ mediaCallId, legIds, sinceWallMs }: MixingState): Promise<void> {
    const { media, clock } = this.#options;
    this.#isUnmixing = true;
    const left = this.#call.inOrder(async () => {
      for (const legId of legIds) await media.leaveMixer({ ...this.#call.mediaLeg(legId), mediaCallId });
    });
    const results = await Promise.allSettled([left, this.#recovery.bridgeNow()]);
    const failure = results.find((result) => result.status === 'rejected');
    if (failure === undefined) {
      this.#call.apply({ kind: 'mixingChanged', mixing: undefined });
      const call = this.#call.state();
      const isLongGap = clock.wallMs() - sinceWallMs > srtpGapMsMax(call);
      if (isLongGap && connectedLegs(call).length > 0 && srtpLegTags(call).length > 0)
        this.#recovery.rebuild();
    } else {
      this.#call.log.warn(
        { err: failure.reason },
        'failed to bridge the parties without the mixer; retrying',
      );
      if (isOperatingError(failure.reason, 'MEDIA_REFUSED')) this.#recovery.rebuild();
      await clock.sleep(RETRY_MS);
      // A transfer has given the caller another peer meanwhile, which a retry would disconnect.
      if (connectedLegs(this.#call.state()).length === 0)
        this.#call.apply({ kind: 'mixingChanged', mixing: undefined });
    }
    this.#isUnmixing = false;
    this.update();
  }
}
