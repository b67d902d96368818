/** A feature-code call such as `*13`: the command is executed, a prompt announces the result, and the call ends. */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { Rng } from '#cluster/base/rng.js';
import type { TelephonySeat } from '#cluster/schema/telephony.js';
import type { LegOwner } from '../calls/leg-router.js';
import type { MediaLeg, MediaPort } from '../ports/media-port.js';
import type { IncomingCall, LegEvent, SignallingPort } from '../ports/signalling-port.js';
import type { PromptResolver } from '../prompts/prompt-resolver.js';
import { makeCommand, type FeatureCommand } from '../routing/model/feature-codes.js';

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

/** The seat gets no calls while it dials, so an abandoned login must end soon. */
const KEY_TIMEOUT_MS = 8000;
/** An agent number and a PIN of 16 digits, each with its `#`. */
const KEYS_MAX = 34;

export class FeatureCodeCall implements LegOwner {
  readonly #options: FeatureCodeCallOptions;
  readonly #hasHungUp = new AbortController();
  #keyPressed = new AbortController();
  /** The keys that have not been read yet. They may be a PIN, so never log them. */
  #keys = '';
  #keyTransport: 'info' | 'media' | undefined;

  constructor(options: FeatureCodeCallOptions) {
    this.#options = options;
  }

  get seatId(): string {
    return this.#options.seat.id;
  }

  onLeg(event: LegEvent): void {
    if (event.kind === 'ended') this.#hasHungUp.abort();
    else if (event.kind === 'key') this.#onKey('info', event.key);
  }

  onMediaKey(key: string): void {
    this.#onKey('media', key);
  }

  /** Answers, asks for the agent's number and PIN, plays the result of the login and hangs up. Never rejects. */
  askForLogin(logIn: (command: FeatureCommand) => Promise<string>): Promise<void> {
    return this.#withMedia(async (leg) => {
      if (!(await this.#answer(leg))) return;
      const agentId = await this.#collect(leg, 'loginAgent');
      const pin = agentId === undefined ? undefined : await this.#collect(leg, 'loginPin');
      const command = makeCommand('login', [agentId ?? '', pin ?? '']);
      const refusal = pin === undefined ? 'ivrNoInput' : 'loginWrong';
      await this.#playPrompt(leg, command === undefined ? refusal : await logIn(command));
    });
  }

  /**
   * Answers, plays the result and hangs up. Never rejects.
   * @param outcome Resolves to the name of the prompt.
   */
  run(outcome: Promise<string>): Promise<void> {
    return this.#withMedia(async (leg) => {
      const prompt = await outcome;
      if (await this.#answer(leg)) await this.#playPrompt(leg, prompt);
    });
  }

  /** A phone may send each key in two ways, so only the way of its first key counts. */
  #onKey(transport: 'info' | 'media', key: string): void {
    this.#keyTransport ??= transport;
    if (transport !== this.#keyTransport || this.#keys.length >= KEYS_MAX) return;
    this.#keys += key;
    this.#keyPressed.abort();
  }

  /**
   * Plays a prompt, which a key interrupts, and reads the keys up to the next `#`.
   * @returns Undefined if the agent stops typing or hangs up.
   */
  async #collect(leg: MediaLeg, prompt: string): Promise<string | undefined> {
    const { media, clock } = this.#options;
    const nextKey = (): AbortSignal => {
      this.#keyPressed = new AbortController();
      return AbortSignal.any([this.#keyPressed.signal, this.#hasHungUp.signal]);
    };
    if (this.#keys === '') {
      await this.#playPrompt(leg, prompt, nextKey());
      await media.stopPlaying(leg, []);
    }
    while (!this.#keys.includes('#')) {
      const before = this.#keys;
      await clock.sleep(KEY_TIMEOUT_MS, nextKey()).catch(() => undefined);
      if (this.#keys === before) return undefined;
    }
    const [entry, ...rest] = this.#keys.split('#');
    this.#keys = rest.join('#');
    return entry;
  }

  async #withMedia(converse: (leg: MediaLeg) => Promise<void>): Promise<void> {
    const { incoming, homeNodeId, media, signalling, rng, log, onEnd } = this.#options;
    const { callId, legId } = incoming;
    const mediaCallId = `${callId}-${Buffer.from(rng.bytes(8)).toString('hex')}`;
    const leg = { mediaCallId, legTag: legId, homeNodeId };
    try {
      await converse(leg);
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

  async #playPrompt(leg: MediaLeg, prompt: string, signal = this.#hasHungUp.signal): Promise<void> {
    const { media, prompts, clock } = this.#options;
    for (const file of prompts.spoken(prompt)) {
      if (signal.aborted) return;
      const { lengthMs } = await media.play(leg, [], { file });
      await clock.sleep(lengthMs, signal).catch(() => undefined);
    }
  }
}
