/**
 * Automatic promotion in the two-two-one layout (continuity rule 24, docs/adr/0059). The store survives the loss of a
 * site there, so the DR site's phase is a row in it, which the nodes of the primary site renew like a lease.
 *
 * A primary node counts its lease from before it sent the renewal. A DR node counts from when it first read that renewal,
 * and promotes only if the row is still unchanged. No clocks are compared.
 */
import type { Clock } from '../base/clock.js';
import type { Log } from '../base/log.js';
import type { DrPhase, EpochState, PeerStatus } from '../contracts/node-service.js';
import type { DrRole } from './decide-site-role.js';
import { drRoleOf } from './dr-query.js';
import { queryRows } from '../store/result-rows.js';
import type { Statement, StorePort } from '../store/store-port.js';
import type { EpochFile } from '../dr/epoch-file.js';
import { drErrors } from '../dr/errors.js';
import { automaticPromotionPrefix } from '../dr/preconditions.js';

declare module '../store/table-rows.js' {
  interface ColumnValues {
    'site_lease.phase': DrPhase;
  }
}

export interface SiteLeaseOptions {
  readonly nodeId: string;
  readonly isDrNode: boolean;
  readonly store: StorePort;
  /** A DR node copies the phase there, so that it keeps serving without a quorum. */
  readonly file: Pick<EpochFile, 'state' | 'update'>;
  /** The nodes of the other site. */
  readonly readOtherSite: () => Promise<readonly PeerStatus[]>;
  readonly clock: Clock;
  readonly log: Log;
}

interface Lease {
  readonly renewals: number;
  readonly phase: DrPhase;
  readonly promotionId: string;
  readonly isDrill: boolean;
}

const POLL_INTERVAL_MS = 1000;
const STORE_TIMEOUT_MS = 2000;
export const LEASE_MS = 10_000;
/** Rule 24 asks for 10 s after the end of the lease. The further second lets a primary node publish its role. */
const PROMOTE_AFTER_MS = LEASE_MS + 10_000 + 1000;

export class SiteLease {
  readonly #options: SiteLeaseOptions;
  readonly #stopping = new AbortController();
  readonly #startedMs: number;
  /** On a primary node: its last renewal. On a DR node: the last change that it saw. */
  #last: { readonly lease: Lease; readonly atMs: number } | undefined;
  #isConfirmed = false;
  #queue: Promise<unknown> = Promise.resolve();

  constructor(options: SiteLeaseOptions) {
    this.#options = options;
    this.#startedMs = options.clock.monotonicMs();
  }

  start(): void {
    void this.#pollLoop();
  }

  stop(): void {
    this.#stopping.abort();
  }

  /**
   * On a primary node, returns what the DR site is or may be doing.
   * @returns Undefined if the node keeps its role: its process has just started, or two people have confirmed the role.
   */
  async findDrRole(): Promise<DrRole | undefined> {
    const { readOtherSite, clock } = this.#options;
    const isRecent = (atMs: number): boolean => clock.monotonicMs() - atMs < LEASE_MS;
    if (this.#last !== undefined && isRecent(this.#last.atMs)) return drRoleOf(this.#last.lease);
    // A DR node does not promote while this site responds, so a broken store alone stops no registration.
    const roles = (await readOtherSite()).map(({ report }) => report && drRoleOf(report));
    if (roles.includes('serving')) return 'serving';
    if (roles.every((role) => role === 'waiting')) return 'waiting';
    return this.#isConfirmed || isRecent(this.#startedMs) ? undefined : 'promoting';
  }

  /**
   * On a primary node, records that two people have confirmed that the DR site does not serve the hospital. Without a
   * quorum this lasts until the next renewal. Never rejects.
   */
  async confirm(): Promise<void> {
    const { store, readOtherSite, log } = this.#options;
    this.#isConfirmed = true;
    const reports = (await readOtherSite()).flatMap(({ report }) => report ?? []);
    if (reports.some((report) => drRoleOf(report) !== 'waiting')) return;
    await store
      .execute([["UPDATE site_lease SET phase = 'waiting'"]], STORE_TIMEOUT_MS)
      .catch((error: unknown) => {
        log.warn({ err: error }, 'cannot record in the store that the DR site is not serving');
      });
  }

  /**
   * On a DR node, changes the phase for the whole site. Like `EpochFile.update`, but the epoch and the store mode stay.
   * @throws DR_NO_QUORUM, DR_NOT_READY, DR_EPOCH_FILE, or the error of `change`.
   */
  update(change: (state: EpochState) => EpochState): Promise<void> {
    return this.#inTurn(async () => {
      await this.#follow();
      const { state } = this.#options.file;
      const { phase, promotionId = '', isDrill = false } = change(state);
      if (phase === state.phase) return;
      const sql = 'UPDATE site_lease SET phase = ?, promotion_id = ?, is_drill = ? WHERE phase = ?';
      await this.#write([sql, phase, promotionId, Number(isDrill), state.phase]);
      if ((await this.#follow()).phase !== phase) throw drErrors.DR_NOT_READY({ what: 'rqlited' });
    });
  }

  /** Keeps a slow read from overwriting the result of a later one. */
  #inTurn(work: () => Promise<void>): Promise<void> {
    const done = this.#queue.then(work);
    this.#queue = done.catch(() => undefined);
    return done;
  }

  async #pollLoop(): Promise<void> {
    const { isDrNode, clock, log } = this.#options;
    const { signal } = this.#stopping;
    while (!signal.aborted) {
      await this.#inTurn(() => (isDrNode ? this.#watch() : this.#renew())).catch((error: unknown) => {
        log.debug({ err: error }, 'cannot reach the site lease');
      });
      await clock.sleep(POLL_INTERVAL_MS, signal).catch(() => undefined);
    }
  }

  async #renew(): Promise<void> {
    const atMs = this.#options.clock.monotonicMs();
    await this.#write(['UPDATE site_lease SET renewals = renewals + 1']);
    this.#last = { lease: await this.#read(), atMs };
    this.#isConfirmed = false;
  }

  async #watch(): Promise<void> {
    const { nodeId, readOtherSite, clock, log } = this.#options;
    const lease = await this.#follow();
    const { renewals, phase } = lease;
    const nowMs = clock.monotonicMs();
    if (this.#last?.lease.renewals !== renewals || this.#last.lease.phase !== phase)
      this.#last = { lease, atMs: nowMs };
    if (phase === 'serving' || nowMs - this.#last.atMs < PROMOTE_AFTER_MS) return;
    if ((await readOtherSite()).some(({ silentMs }) => silentMs !== null && silentMs < PROMOTE_AFTER_MS))
      return;
    log.warn({}, 'the primary site has not renewed its lease and does not respond; promoting the DR site');
    await this.#write([
      "UPDATE site_lease SET phase = 'serving', promotion_id = ?, is_drill = 0 WHERE renewals = ? AND phase = ?",
      `${automaticPromotionPrefix(nodeId)}${String(renewals)}`,
      renewals,
      phase,
    ]);
    await this.#follow();
  }

  /** Reads the lease and copies its phase to the epoch file. */
  async #follow(): Promise<Lease> {
    const lease = await this.#read();
    const { phase, promotionId, isDrill } = lease;
    await this.#options.file.update((state) =>
      state.phase === phase && (state.promotionId ?? '') === promotionId
        ? state
        : { ...state, phase, promotionId, isDrill },
    );
    return lease;
  }

  async #read(): Promise<Lease> {
    const [row] = await queryRows(
      this.#options.store,
      ['SELECT * FROM site_lease'],
      'weak',
      STORE_TIMEOUT_MS,
    ).catch(noQuorum);
    if (row === undefined) return noQuorum(new Error('the table site_lease is empty'));
    return {
      renewals: row.renewals,
      phase: row.phase,
      promotionId: row.promotion_id,
      isDrill: row.is_drill === 1,
    };
  }

  #write(statement: Statement): Promise<void> {
    return this.#options.store.execute([statement], STORE_TIMEOUT_MS).catch(noQuorum);
  }
}

function noQuorum(cause: unknown): never {
  throw drErrors.DR_NO_QUORUM({}, cause);
}
