/** The store as the features use it: with deadlines, and with retries that outlast a leader election. */
import type { Clock } from '#cluster/base/clock.js';
import { RqliteConfigVersions } from '#cluster/store/config/rqlite-config-versions.js';
import { retryDuringElection } from '#cluster/store/retry-during-election.js';
import type { Row, Statement, StorePort } from '#cluster/store/store-port.js';

const DEADLINE_MS = 2000;

/** Each method throws the errors of `StorePort`. */
export class BusinessStore {
  readonly configVersions: RqliteConfigVersions;
  readonly #store: StorePort;
  readonly #clock: Clock;

  constructor(store: StorePort, clock: Clock) {
    this.#store = store;
    this.#clock = clock;
    this.configVersions = new RqliteConfigVersions({ store, clock, deadlineMs: DEADLINE_MS });
  }

  /** Executes one transaction, which must be safe to repeat. */
  write(statements: readonly Statement[]): Promise<void> {
    return retryDuringElection(this.#clock, () => this.#store.execute(statements, DEADLINE_MS));
  }

  /** Reads from the leader. */
  read(statement: Statement): Promise<readonly Row[]> {
    return retryDuringElection(this.#clock, () => this.#store.query(statement, 'weak', DEADLINE_MS));
  }

  /** Reads from this node's replica, which needs no leader and may lack the latest writes. */
  readReplica(statement: Statement): Promise<readonly Row[]> {
    return this.#store.query(statement, 'none', DEADLINE_MS);
  }

  /** Reads from the leader or, if that fails, from the replica. */
  readLatest(statement: Statement): Promise<readonly Row[]> {
    return this.#store.query(statement, 'weak', DEADLINE_MS).catch(() => this.readReplica(statement));
  }
}
