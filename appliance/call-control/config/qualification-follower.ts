/**
 * Follows the agents' licences and training in the store. The last version is kept in a signed file, so the rules still
 * apply after a restart without the store (continuity rule 21).
 */
import type { Clock, Timer } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import { PersistentErrorLog } from '#cluster/base/persistent-error-log.js';
import { NO_QUALIFICATIONS, type Qualifications } from '#cluster/qualifications/eligibility.js';
import { readQualifications } from '#cluster/qualifications/read-qualifications.js';
import type { SignedFile } from '#cluster/store/config/signed-file.js';
import type { ReadLevel, StorePort } from '#cluster/store/store-port.js';

export interface QualificationFollowerOptions {
  readonly store: Pick<StorePort, 'query'>;
  readonly file: Pick<SignedFile, 'read' | 'write'>;
  /** Receives the current facts after every poll, including one that has failed. */
  readonly onPoll: (qualifications: Qualifications) => void;
  readonly clock: Clock;
  readonly log: Log;
}

const POLL_INTERVAL_MS = 5000;
const QUERY_TIMEOUT_MS = 2000;

export class QualificationFollower {
  readonly #options: QualificationFollowerOptions;
  readonly #errorLog: PersistentErrorLog;
  #current = NO_QUALIFICATIONS;
  #timer: Timer | undefined;
  #isStopped = false;

  constructor(options: QualificationFollowerOptions) {
    this.#options = options;
    this.#errorLog = new PersistentErrorLog(options.clock);
  }

  /** Reports the saved facts. Never rejects. */
  async open(): Promise<void> {
    const { file, onPoll, log } = this.#options;
    try {
      this.#current = ((await file.read()) as Qualifications | undefined) ?? NO_QUALIFICATIONS;
    } catch (error) {
      log.error(
        { err: error },
        'failed to read the saved qualifications; no agent is barred until the store responds',
      );
    }
    onPoll(this.#current);
  }

  start(): void {
    void this.#follow();
  }

  stop(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
  }

  /** Checks the store once. Never rejects. */
  async poll(): Promise<void> {
    const { file, onPoll, log } = this.#options;
    const before = this.#current;
    try {
      this.#current = await this.#read(before);
      this.#errorLog.end();
    } catch (error) {
      if (this.#errorLog.isDue())
        log.warn({ err: error }, 'failed to read the qualifications; using the last known');
    }
    onPoll(this.#current);
    if (this.#current === before) return;
    await file.write(this.#current).catch((error: unknown) => {
      log.error(
        { err: error },
        'failed to save the qualifications; a restart without the store will use older ones',
      );
    });
  }

  async #follow(): Promise<void> {
    await this.poll();
    if (!this.#isStopped)
      this.#timer = this.#options.clock.schedule(POLL_INTERVAL_MS, () => void this.#follow());
  }

  /** A replica that has just started may be days old, so only the leader can replace the facts with older ones. */
  async #read(known: Qualifications): Promise<Qualifications> {
    const readAt = (level: ReadLevel): Promise<Qualifications> =>
      readQualifications((statement) => this.#options.store.query(statement, level, QUERY_TIMEOUT_MS), known);
    const local = await readAt('none');
    return local === known || local.changedWallMs > known.changedWallMs ? local : readAt('weak');
  }
}
