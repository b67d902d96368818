/**
 * A node's copy of the agents' logins, for when the store cannot answer (docs/adr/0106). A promoted DR site starts from it,
 * because the store's recovery takes half a minute on a large site. So does a node that returns alone from a power cut.
 *
 * The copy is also kept in a signed file, because a replica that restarts without a leader goes back to its last snapshot,
 * and on a young site to nothing.
 */
import { isDeepStrictEqual } from 'node:util';
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import { JobRunner, type Changes } from '#cluster/jobs/job.js';
import type { SignedFile } from '../config/signed-file.js';
import type { LoginRecord, SiteRecoveryPort } from '../ports/site-recovery-port.js';

export interface WarmLoginsOptions {
  readonly store: Pick<SiteRecoveryPort, 'findLogins' | 'findReplicatedLogins'>;
  /** True on a DR node, whose store returns with the promotion. A lone node of a pair may wait for days. */
  readonly expires: boolean;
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

export class WarmLogins {
  readonly #options: WarmLoginsOptions;
  readonly #reader: JobRunner;
  readonly #writer: JobRunner;
  /** Keyed by seat ID. */
  readonly #logins = new Map<string, LoginRecord>();
  #saved: readonly LoginRecord[] = [];

  constructor(options: WarmLoginsOptions) {
    this.#options = options;
    this.#reader = new JobRunner(options, {
      name: 'warm-logins',
      topics: ['seat_logins', 'config_versions'],
      pauseMs: PAUSE_MS,
      run: () => this.#read(),
    });
    this.#writer = new JobRunner(options, { name: 'save-logins', run: () => this.#save() });
  }

  /** Returns the login of each seat, oldest first, or none if the copy has expired. */
  list(): readonly LoginRecord[] {
    const isExpired = this.#options.expires && this.#reader.findFailure(UNREAD_MS_MAX) !== undefined;
    return isExpired ? [] : this.#sorted;
  }

  /** Loads the file, and starts to follow the replica without waiting for it. Never rejects. */
  async start(changes: Changes): Promise<void> {
    const { file, log } = this.#options;
    try {
      this.#saved = ((await file.read()) as readonly LoginRecord[] | undefined) ?? [];
      this.merge(this.#saved);
    } catch (error) {
      log.error({ err: error }, "failed to read the saved logins; using only the replica's");
    }
    void this.#reader.follow(changes);
  }

  stop(): void {
    void this.#reader.stop();
    void this.#writer.stop();
  }

  /** Keeps the newer login of each seat. Call it with this node's own changes, which reach no replica without a quorum. */
  merge(logins: readonly LoginRecord[]): void {
    for (const login of logins)
      if (login.revision >= (this.#logins.get(login.seatId)?.revision ?? 0))
        this.#logins.set(login.seatId, login);
    void this.#writer.run();
  }

  get #sorted(): readonly LoginRecord[] {
    return [...this.#logins.values()].toSorted((a, b) => a.revision - b.revision);
  }

  async #read(): Promise<void> {
    const { store } = this.#options;
    const replicated = await store.findReplicatedLogins();
    this.merge(replicated);
    const missing = withoutSeatsOf(this.#sorted, replicated);
    if (missing.length === 0) return;
    // A store that was rebuilt from a backup has no logins. Only the leader can tell that from a replica that is behind.
    const stored = await store.findLogins().catch(() => missing);
    for (const login of withoutSeatsOf(missing, stored))
      if (this.#logins.get(login.seatId) === login) this.#logins.delete(login.seatId);
    void this.#writer.run();
  }

  async #save(): Promise<void> {
    const logins = this.#sorted;
    if (isDeepStrictEqual(logins, this.#saved)) return;
    await this.#options.file.write(logins);
    this.#saved = logins;
  }
}

function withoutSeatsOf(
  logins: readonly LoginRecord[],
  others: readonly LoginRecord[],
): readonly LoginRecord[] {
  const seatIds = new Set(others.map(({ seatId }) => seatId));
  return logins.filter(({ seatId }) => !seatIds.has(seatId));
}
