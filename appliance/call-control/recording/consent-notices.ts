/** Plays the recording notice and collects the answer. A party who does not press the decline key accepts. */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { CallSession } from '../calls/call-session.js';
import type { PromptResolver } from '../prompts/prompt-resolver.js';

export interface ConsentNoticesOptions {
  readonly prompts: Pick<PromptResolver, 'spoken'>;
  /** Returns a hash of the audio in these files. */
  readonly hashFiles: (files: readonly string[]) => Promise<string>;
  /** @param notice The hash of the notice. */
  readonly onAnswer: (session: CallSession, answer: 'accepted' | 'declined', notice: string) => void;
  readonly onFailed: (session: CallSession) => void;
  readonly clock: Clock;
  readonly log: Log;
}

interface Notice {
  readonly audience: string;
  readonly stopped: AbortController;
  /** Undefined until the files have been read. */
  hash?: string;
  hasFailed?: true;
}

/** Time to press the key after the last word. */
const ANSWER_TIMEOUT_MS = 1500;

export class ConsentNotices {
  readonly #options: ConsentNoticesOptions;
  /** Notices that are playing or have failed, keyed by call ID. */
  readonly #notices = new Map<string, Notice>();

  constructor(options: ConsentNoticesOptions) {
    this.#options = options;
  }

  hasFailed(callId: string): boolean {
    return this.#notices.get(callId)?.hasFailed === true;
  }

  /**
   * Starts, restarts or stops a call's notice.
   * @param audience Who has to hear it; undefined if no notice is to be played now.
   */
  update(session: CallSession, audience: string | undefined): void {
    const { callId } = session.state;
    if (this.#notices.get(callId)?.audience === audience) return;
    this.cancel(callId);
    if (audience === undefined) return;
    const notice = { audience, stopped: new AbortController() };
    this.#notices.set(callId, notice);
    void this.#play(session, notice);
  }

  cancel(callId: string): void {
    this.#notices.get(callId)?.stopped.abort();
    this.#notices.delete(callId);
  }

  /** Records a refusal if the notice is playing. */
  decline(session: CallSession): void {
    const notice = this.#notices.get(session.state.callId);
    if (notice !== undefined) this.#options.onAnswer(session, 'declined', notice.hash ?? '');
  }

  async #play(session: CallSession, notice: Notice): Promise<void> {
    const { prompts, hashFiles, onAnswer, onFailed, clock, log } = this.#options;
    const { signal } = notice.stopped;
    const files = prompts.spoken('recordingNotice');
    try {
      const hashed = hashFiles(files).then((hash) => (notice.hash = hash));
      const [hash] = await Promise.all([hashed, session.playNotice(files, signal)]);
      await clock.sleep(ANSWER_TIMEOUT_MS, signal);
      onAnswer(session, 'accepted', hash);
    } catch (error) {
      if (signal.aborted) return;
      log.error(
        { err: error, call: session.state.callId },
        'failed to play the recording notice; the call is not recorded',
      );
      notice.stopped.abort();
      notice.hasFailed = true;
      onFailed(session);
    }
  }
}
