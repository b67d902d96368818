/** A feature-code call such as `*13`: the command is executed, a prompt announces the result, and the call ends. */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { Rng } from '#cluster/base/rng.js';
import type { TelephonySeat } from '#cluster/schema/telephony.js';
import type { LegOwner } from '../calls/leg-router.js';
import type { MediaLeg, MediaPort } from '../ports/media-port.js';
import type { IncomingCall, LegEvent, SignallingPort } from '../ports/signalling-port.js';
import type { PromptResolver } from '../prompts/prompt-resolver.js';

export interface FeatureCodeCallOptions {
  readonly incoming: IncomingCall;
  /** Home node ID of the service address on which the call arrived. */
  readonly homeNodeId: string;
  /** The calling seat. */
  readonly seat: Pick<TelephonySeat, 'id' | 'media'>;
  readonly media: MediaPort;
  readonly signalling: SignallingPort;
  readonly prompts: PromptResolver;
  readonly clock: Clock;
  readonly rng: Rng;
  readonly log: Log;
  readonly onEnd: () => void;
}

export class FeatureCodeCall implements LegOwner {
  readonly #options: FeatureCodeCallOptions;
  readonly #hasHungUp = new AbortController();

  constructor(options: FeatureCodeCallOptions) {
    this.#options = options;
  }

  get seatId(): string {
    return this.#options.seat.id;
  }

  onLeg({ kind }: LegEvent): void {
    if (kind === 'ended') this.#hasHungUp.abort();
  }

  /**
   * Answers, plays the result and hangs up. Never rejects.
   * @param outcome Resolves to the name of the prompt.
   */
  async run(outcome: Promise<string>): Promise<void> {
    const { incoming, homeNodeId, media, signalling, rng, log, onEnd } = this.#options;
    const { callId, legId } = incoming;
    const mediaCallId = `${callId}-${Buffer.from(rng.bytes(8)).toString('hex')}`;
    const leg = { mediaCallId, legTag: legId, homeNodeId };
    try {
      const prompt = await outcome;
      if (await this.#answer(leg)) await this.#playPrompt(leg, prompt);
    } catch (error) {
      // The command still takes effect; the phone gets a rejection instead of the prompt.
      log.warn({ err: error, leg: legId }, 'failed to play the prompt');
      signalling.refuse(legId, 503);
    } finally {
      signalling.end(legId);
      onEnd();
      await media.close(mediaCallId).catch(() => undefined);
    }
  }

  /**
   * Answers the call.
   * @returns false if the caller has gone.
   */
  async #answer(leg: MediaLeg): Promise<boolean> {
    const { incoming, seat, media, signalling } = this.#options;
    const { legId, sdp } = incoming;
    if (sdp !== '') return signalling.answer(legId, await media.openAlone(leg, sdp));
    // The INVITE has no SDP offer (RFC 3261 13.2.1).
    const answer = await signalling.answerWithOffer(legId, await media.offerAlone(leg, seat.media));
    if (answer === undefined) return false;
    await media.answerAlone(leg, answer);
    return true;
  }

  async #playPrompt(leg: MediaLeg, prompt: string): Promise<void> {
    const { media, prompts, clock } = this.#options;
    const { signal } = this.#hasHungUp;
    for (const file of prompts.spoken(prompt)) {
      if (signal.aborted) return;
      const { lengthMs } = await media.play(leg, [], { file });
      await clock.sleep(lengthMs, signal).catch(() => undefined);
    }
  }
}
