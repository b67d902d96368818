/**
 * A DR node's copy of the agents' logins. A promotion stops the replica, and its recovery takes half a minute on a large
 * site, so the promoted site starts from this copy (docs/adr/0106).
 *
 * The copy is also kept in a signed file, because a replica that restarts without a leader goes back to its last snapshot.
 */
import { isDeepStrictEqual } from 'node:util';
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import { JobRunner, type Changes } from '#cluster/jobs/job.js';
import type { SignedFile } from '../config/signed-file.js';
import type { LoginRecord, SiteRecoveryPort } from '../ports/site-recovery-port.js';

export interface WarmLoginsOptions {
  readonly store: Pick<SiteRecoveryPort, 'findReplicatedLogins'>;
  readonly file: Pick<SignedFile, 'read' | 'write'>;
  readonly clock: Clock;
  readonly log: Log;
}

const PAUSE_MS = 500;
/**
 * A replica that this process cannot read may still be receiving logouts, so the copy expires. This is longer than a
 * promotion may take to open call handling.
 */
const UNREAD_MS_MAX = 60_000;

function newerOf(read: LoginRecord, known: LoginRecord | undefined): LoginRecord {
  return known !== undefined && known.revision > read.revision ? known : read;
}

export class WarmLogins {
  readonly #options: WarmLoginsOptions;
  readonly #reader: JobRunner;
  #logins: readonly LoginRecord[] = [];
  #saved: readonly LoginRecord[] = [];

  constructor(options: WarmLoginsOptions) {
    this.#options = options;
    this.#reader = new JobRunner(options, {
      name: 'warm-logins',
      topics: ['seat_logins', 'config_versions'],
      pauseMs: PAUSE_MS,
      run: () => this.#read(),
    });
  }

  /** Returns the login of each seat, oldest first, or none if the copy has expired. */
  list(): readonly LoginRecord[] {
    return this.#reader.findFailure(UNREAD_MS_MAX) === undefined ? this.#logins : [];
  }

  /** Loads the file, and follows the replica. Never rejects. */
  async start(changes: Changes): Promise<void> {
    const { file, log } = this.#options;
    try {
      this.#logins = ((await file.read()) as readonly LoginRecord[] | undefined) ?? [];
      this.#saved = this.#logins;
    } catch (error) {
      log.error({ err: error }, "failed to read the saved logins; using only the replica's");
    }
    await this.#reader.follow(changes);
  }

  stop(): void {
    void this.#reader.stop();
  }

  async #read(): Promise<void> {
    const { store, file, log } = this.#options;
    const known = new Map(this.#logins.map((login) => [login.seatId, login]));
    // Seats without a row are dropped, because a store that was rebuilt from a backup has no logins.
    const logins = (await store.findReplicatedLogins())
      .map((login) => newerOf(login, known.get(login.seatId)))
      .toSorted((a, b) => a.revision - b.revision);
    this.#logins = logins;
    if (isDeepStrictEqual(logins, this.#saved)) return;
    try {
      await file.write(logins);
      this.#saved = logins;
    } catch (error) {
      log.error({ err: error }, 'failed to save the logins; a restart without a leader will use older ones');
    }
  }
}
