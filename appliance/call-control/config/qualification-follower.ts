/**
 * Follows the agents' licences and training in the store. The last version is kept in a signed file, so the rules still
 * apply after a restart without the store (continuity rule 21).
 */
import type { Clock } from '#cluster/base/clock.js';
import { every } from '#cluster/base/every.js';
import type { Log } from '#cluster/base/log.js';
import { JobRunner, type Changes } from '#cluster/jobs/job.js';
import { NO_QUALIFICATIONS, type Qualifications } from '#cluster/rules/qualifications/eligibility.js';
import { readQualifications } from '#cluster/store/read-qualifications.js';
import { queryRows } from '#cluster/store/result-rows.js';
import type { SignedFile } from './signed-file.js';
import type { ReadLevel, StorePort } from '#cluster/store/store-port.js';

export interface QualificationFollowerOptions {
  readonly store: Pick<StorePort, 'query'>;
  readonly file: Pick<SignedFile, 'read' | 'write'>;
  /** Receives the current facts after each read, and every few seconds, because licences expire. */
  readonly onPoll: (qualifications: Qualifications) => void;
  readonly clock: Clock;
  readonly log: Log;
}

const TOPICS = [
  'licences',
  'courses',
  'course_attempts',
  'qualification_overrides',
  'qualification_settings',
];
const DECISION_INTERVAL_MS = 5000;
const QUERY_TIMEOUT_MS = 2000;

export class QualificationFollower {
  readonly #options: QualificationFollowerOptions;
  readonly #reader: JobRunner;
  #current = NO_QUALIFICATIONS;
  readonly #stopping = new AbortController();

  constructor(options: QualificationFollowerOptions) {
    this.#options = options;
    this.#reader = new JobRunner(options, {
      name: 'qualifications',
      topics: TOPICS,
      run: () => this.#load(),
    });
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

  start(changes: Changes): void {
    const { onPoll, clock } = this.#options;
    void this.#reader.follow(changes);
    every(DECISION_INTERVAL_MS, { clock, signal: this.#stopping.signal }, () => {
      onPoll(this.#current);
    });
  }

  stop(): void {
    this.#stopping.abort();
    void this.#reader.stop();
  }

  /** Checks the store once. Never rejects. */
  poll(): Promise<void> {
    return this.#reader.run();
  }

  async #load(): Promise<void> {
    const { file, onPoll, log } = this.#options;
    const before = this.#current;
    this.#current = await this.#read(before);
    onPoll(this.#current);
    if (this.#current === before) return;
    await file.write(this.#current).catch((error: unknown) => {
      log.error(
        { err: error },
        'failed to save the qualifications; a restart without the store will use older ones',
      );
    });
  }

  /** A replica that has just started may be days old, so only the leader can replace the facts with older ones. */
  async #read(known: Qualifications): Promise<Qualifications> {
    const readAt = (level: ReadLevel): Promise<Qualifications> =>
      readQualifications(
        (statement) => queryRows(this.#options.store, statement, level, QUERY_TIMEOUT_MS),
        known,
      );
    const local = await readAt('none');
    return local === known || local.changedWallMs > known.changedWallMs ? local : readAt('weak');
  }
}
