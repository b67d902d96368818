/** Plays music on hold and announcements to the legs of one call, and blocks the other media during playback. */
import type { Audio, MediaLeg } from '../ports/media-port.js';
import type { CallContext } from './call-context.js';
import type { CallSessionOptions } from './call-session.js';
import { staysConnected } from './model/call-draft.js';

/** Repeat count for music on hold, high enough to outlast any wait. */
const MOH_REPEATS = 1000;
/** Delay before the greeting; no person answers faster than this. */
const GREETING_AFTER_MS = 300;
/** Upper limit on the wait for each file of a closing announcement. */
const CLOSING_ANNOUNCEMENT_MS_MAX = 15_000;
/** rtpengine may need a moment after a restart or a takeover. */
const PROMPT_TRIES = 4;
const PROMPT_RETRY_MS = 500;
/** A shared abort reason; otherwise each abort creates an error with a stack trace. */
const GONE = new Error('the caller has hung up or the call was handed off');

export class PromptPlayer {
  readonly #call: CallContext;
  readonly #options: CallSessionOptions;
  /** Legs that are on music on hold. */
  readonly #music = new Set<string>();
  /** Legs to which rtpengine is playing a file. */
  readonly #playing = new Set<string>();
  /** Those of the legs whose own media is blocked towards the party that holds them. */
  readonly #silenced = new Set<string>();
  #isGreeted = false;
  /** Files to play once the caller has been answered and greeted. */
  readonly #afterGreeting: Audio[] = [];
  /**
   * The announcements queued for the caller before music resumes. Played concurrently, they would cut each other off.
   */
  #announcements: { readonly files: Audio[]; readonly stopped: AbortController } | undefined;
  /** The notice that is playing. Music and announcements wait until it is over. */
  #notice: { readonly over: Promise<void>; isDue: boolean } | undefined;
  /** Aborted to play the prompts of the call application again from their beginning. */
  #promptsCutOff: AbortController | undefined;
  #closingAnnouncement: Promise<void> = Promise.resolve();
  readonly #hasHungUp = new AbortController();

  constructor(call: CallContext, options: CallSessionOptions) {
    this.#call = call;
    this.#options = options;
  }

  /** Settles when the closing announcement, if there is one, has finished. Never rejects. */
  get closingAnnouncement(): Promise<void> {
    return this.#closingAnnouncement;
  }

  /** Makes the caller's music on hold start without the greeting. */
  skipGreeting(): void {
    this.#isGreeted = true;
  }

  /** Plays the closing announcement and then ends the leg. */
  startClosingAnnouncement(legId: string, reason: string): void {
    this.#closingAnnouncement = this.#call.logOnError(() => this.#playClosingAnnouncement(legId, reason));
  }

  abortClosingAnnouncement(): void {
    this.#hasHungUp.abort(GONE);
  }

  /** Prevents further music on hold and queued announcements. Sends no command to rtpengine. */
  forgetMusic(): void {
    this.#music.clear();
  }

  /** Music for a leg that has left would block the remaining legs. */
  forgetDepartedLegs(): void {
    for (const legId of this.#music) if (!this.#call.isHere(legId)) this.#music.delete(legId);
  }

  /**
   * Plays an announcement to a waiting caller; music on hold resumes afterwards.
   * @param ifBusy `skip` drops a time-sensitive announcement if the caller is hearing another one or is not answered
   *   yet.
   */
  announce(files: readonly Audio[], ifBusy: 'wait' | 'skip'): void {
    const { caller } = this.#call.state();
    if (!this.#music.has(caller.legId)) {
      if (ifBusy === 'wait') this.#afterGreeting.push(...files);
    } else if (ifBusy === 'wait' || this.#announcements === undefined)
      void this.#call.logOnError(() => this.#playAnnouncements(caller.legId, files));
  }

  /**
   * Restores playback after an rtpengine restart. rtpengine saves the bridges but not the playback, and restores the
   * media blocks of its last save.
   */
  restorePlayback(): void {
    // The restart cut the notice off, so it is played again.
    if (this.#notice !== undefined) this.#notice.isDue = true;
    this.#promptsCutOff?.abort();
    if (this.#call.state().wasSilenced) void this.#call.logOnError(() => this.unblock());
    for (const legId of this.#music) void this.#call.logOnError(() => this.playMusic(legId));
  }

  /**
   * Plays audio to a caller who has no peer and no music. The prompts take the place of the greeting.
   * @throws If it is stopped or rtpengine cannot play it.
   */
  async playPrompts(audio: readonly Audio[], stopped: AbortSignal): Promise<void> {
    if (audio.length === 0) return;
    const { media, clock } = this.#options;
    const { legId } = this.#call.state().caller;
    const stop = (): void =>
      void this.#call.logOnError(() =>
        this.#call.inOrder(async () => {
          if (this.#call.isHere(legId)) await media.stopPlaying(this.#call.mediaLeg(legId), []);
        }),
      );
    if (!this.#isGreeted) {
      this.#isGreeted = true;
      await clock.sleep(GREETING_AFTER_MS, stopped);
    }
    stopped.addEventListener('abort', stop);
    try {
      for (let failures = 0; ;) {
        const cutOff = (this.#promptsCutOff = new AbortController()).signal;
        try {
          await this.#playPromptsOnce(legId, audio, AbortSignal.any([stopped, cutOff]));
          return;
        } catch (error) {
          stopped.throwIfAborted();
          if (cutOff.aborted) continue;
          failures += 1;
          if (failures >= PROMPT_TRIES) throw error;
          await clock.sleep(PROMPT_RETRY_MS, stopped);
        }
      }
    } finally {
      stopped.removeEventListener('abort', stop);
    }
  }

  async #playPromptsOnce(legId: string, audio: readonly Audio[], stopped: AbortSignal): Promise<void> {
    const { media, clock } = this.#options;
    for (const file of audio) {
      const { lengthMs } = await this.#call.inOrder(() => {
        stopped.throwIfAborted();
        return media.play(this.#call.mediaLeg(legId), [], { file });
      });
      await clock.sleep(lengthMs, stopped);
    }
  }

  /**
   * Plays files to a queued caller, ahead of the greeting, or to both connected parties, who cannot hear each other
   * meanwhile. Abort `stopped` before the parties or their hold state change.
   * @throws If it is stopped or rtpengine cannot play a file, so that the notice has not been heard in full.
   */
  async playNotice(files: readonly string[], stopped: AbortSignal): Promise<void> {
    const { clock } = this.#options;
    const { caller, other } = this.#call.state();
    const legIds = other === undefined ? [caller.legId] : [caller.legId, other.legId];
    let release = (): void => undefined;
    const notice = { over: new Promise<void>((resolve) => (release = resolve)), isDue: true };
    const finish = (): void => {
      if (this.#notice !== notice) return;
      this.#notice = undefined;
      release();
      void this.#call.logOnError(() => this.#endNotice(legIds));
    };
    this.#notice = notice;
    stopped.addEventListener('abort', finish);
    try {
      await clock.sleep(GREETING_AFTER_MS, stopped);
      if (other !== undefined) this.#call.apply({ kind: 'silenced' });
      while (notice.isDue) {
        notice.isDue = false;
        for (const file of files)
          await clock.sleep(await this.#playNoticeFile(legIds, file, stopped), stopped);
      }
    } finally {
      finish();
    }
  }

  /** @returns The duration of the file. */
  #playNoticeFile(legIds: readonly string[], file: string, stopped: AbortSignal): Promise<number> {
    return this.#call.inOrder(async () => {
      stopped.throwIfAborted();
      const legs = legIds.map(this.#call.mediaLeg);
      if (legs.length === 1) for (const legId of legIds) this.#playing.add(legId);
      let lengthMs = 0;
      for (const leg of legs) {
        const others = legs.filter((one) => one !== leg);
        ({ lengthMs } = await this.#options.media.play(leg, others, { file }));
      }
      return lengthMs;
    });
  }

  async #endNotice(legIds: readonly string[]): Promise<void> {
    if (this.#call.state().name === 'ended') return;
    if (legIds.length > 1)
      await this.#call.inOrder(async () => {
        for (const leg of legIds.map(this.#call.mediaLeg)) await this.#options.media.stopPlaying(leg, [leg]);
      });
    else if (this.#announcements === undefined) await this.playMusic(legIds[0] ?? '');
  }

  async startMusic(legId: string): Promise<void> {
    if (this.#music.has(legId)) return;
    this.#music.add(legId);
    const { caller, answeredWallMs, direction } = this.#call.state();
    const isNew = answeredWallMs === undefined && legId === caller.legId && direction === 'inbound';
    if (isNew && !this.#isGreeted) {
      this.#isGreeted = true;
      // Delay the greeting, so that a caller who is connected immediately does not hear a fragment of it.
      await this.#options.clock.sleep(GREETING_AFTER_MS);
      if (this.#call.state().answeredWallMs !== undefined) return;
      await this.#playAnnouncements(legId, [
        ...this.#options.services.greeting(this.#call.state()),
        ...this.#afterGreeting,
      ]);
    } else await this.playMusic(legId);
  }

  async playMusic(legId: string): Promise<void> {
    const { media, prompts } = this.#options;
    await this.#call.inOrder(async () => {
      if (!this.#music.has(legId) || this.#notice !== undefined) return;
      this.#playing.add(legId);
      await media.play(this.#call.mediaLeg(legId), this.#silence(legId), {
        file: prompts.music,
        repeatTimes: MOH_REPEATS,
      });
    });
  }

  async stopMusic(legId: string): Promise<void> {
    if (!this.#music.delete(legId)) return;
    if (legId === this.#call.state().caller.legId) {
      this.#announcements?.stopped.abort();
      this.#announcements = undefined;
    }
    const { media } = this.#options;
    await this.#call.inOrder(async () => {
      if (this.#playing.delete(legId))
        await media.stopPlaying(this.#call.mediaLeg(legId), this.#unsilence(legId));
    });
  }

  /** Plays files in order and then resumes music on hold. Stops when the caller is connected. */
  async #playAnnouncements(legId: string, files: readonly Audio[]): Promise<void> {
    if (!this.#music.has(legId)) return;
    if (this.#announcements !== undefined) {
      this.#announcements.files.push(...files);
      return;
    }
    const speech = { files: [...files], stopped: new AbortController() };
    this.#announcements = speech;
    try {
      await this.#playFiles(legId, speech.files, speech.stopped.signal);
    } finally {
      if (this.#announcements === speech) this.#announcements = undefined;
    }
    if (!speech.stopped.signal.aborted) await this.playMusic(legId);
  }

  /**
   * Plays the queued files.
   * @param files May grow during playback.
   */
  async #playFiles(legId: string, files: Audio[], stopped: AbortSignal): Promise<void> {
    for (let file = files.shift(); file !== undefined; file = files.shift()) {
      while (this.#notice !== undefined) await this.#notice.over;
      if (!this.#music.has(legId) || stopped.aborted) return;
      this.#playing.add(legId);
      const lengthMs = await this.#playFile(legId, file, () => this.#silence(legId));
      await this.#options.clock.sleep(lengthMs, stopped).catch(() => undefined);
    }
  }

  /**
   * Plays one file.
   * @returns Its duration, or 0 if it cannot be played; later files are still played.
   */
  async #playFile(legId: string, file: Audio, others: () => readonly MediaLeg[]): Promise<number> {
    const { media } = this.#options;
    try {
      const { lengthMs } = await this.#call.inOrder(() =>
        media.play(this.#call.mediaLeg(legId), others(), { file }),
      );
      return lengthMs;
    } catch (error) {
      this.#call.log.error(
        { err: error, ...(typeof file === 'string' && { file }) },
        'failed to play an announcement file',
      );
      return 0;
    }
  }

  async #playClosingAnnouncement(legId: string, reason: string): Promise<void> {
    const { prompts, signalling, clock } = this.#options;
    this.#music.delete(legId);
    try {
      for (const file of prompts.spoken(reason)) {
        if (this.#hasHungUp.signal.aborted) return;
        const lengthMs = await this.#playFile(legId, file, () => []);
        await clock
          .sleep(Math.min(lengthMs, CLOSING_ANNOUNCEMENT_MS_MAX), this.#hasHungUp.signal)
          .catch(() => undefined);
      }
    } finally {
      signalling.end(legId);
    }
  }

  async unblock(): Promise<void> {
    const { caller, other } = this.#call.state();
    const legs = [caller, other].flatMap((leg) =>
      leg === undefined ? [] : [this.#call.mediaLeg(leg.legId)],
    );
    await this.#call.inOrder(() => this.#options.media.unblock(legs));
  }

  #otherLegs(legId: string): readonly MediaLeg[] {
    const { caller, other } = this.#call.state();
    return [caller, ...(other === undefined ? [] : [other])]
      .filter((leg) => leg.legId !== legId)
      .map((leg) => this.#call.mediaLeg(leg.legId));
  }

  /**
   * Returns the legs to block while this leg hears playback. During hold that includes the leg itself, because the
   * holding party must hear nothing (RFC 3264 8.4).
   */
  #silence(legId: string): readonly MediaLeg[] {
    const others = this.#otherLegs(legId);
    const state = this.#call.state();
    const { name, caller, other } = state;
    if (!caller.isHolding && other?.isHolding !== true) return others;
    this.#silenced.add(legId);
    // A caller who is being transferred sends to the placeholder peer, and a block would stop the detection of its tones
    // and its taps.
    const isTransferred = name === 'waiting' && legId === caller.legId && !staysConnected(state);
    if (isTransferred) return others;
    return [this.#call.mediaLeg(legId), ...others];
  }

  /** Returns the legs to unblock after playback; the peer may have changed in the meantime. */
  #unsilence(legId: string): readonly MediaLeg[] {
    const others = this.#otherLegs(legId);
    return this.#silenced.delete(legId) ? [this.#call.mediaLeg(legId), ...others] : others;
  }
}
