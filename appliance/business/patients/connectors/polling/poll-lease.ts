/** Lets one node at a time poll. Each of its writes fails once another node has taken over. */
import { randomUUID } from 'node:crypto';
import type { Statement } from '#cluster/store/store-port.js';
import { Deadline } from '../../../base/deadline.js';
import type { FeatureContext } from '../../../base/feature.js';

const LEASE_MS = 45_000;

/** A lease that ends too far ahead was taken under a wrong clock. */
const TAKE = `INSERT INTO his_poll_lease (id, owner, node_id, until_wall_ms) VALUES (1, ?1, ?2, ?3 + ?4)
  ON CONFLICT DO UPDATE SET owner = ?1, node_id = ?2, until_wall_ms = ?3 + ?4
  WHERE owner = ?1 OR until_wall_ms NOT BETWEEN ?3 + 1 AND ?3 + 2 * ?4`;
/** Violates NOT NULL, and so fails the transaction, if the lease is another's. */
const RENEW = 'UPDATE his_poll_lease SET owner = iif(owner = ?, owner, NULL), until_wall_ms = ?';

export class PollLease {
  readonly #context: FeatureContext;
  readonly #owner = randomUUID();
  #untilWallMs = 0;

  constructor(context: FeatureContext) {
    this.#context = context;
  }

  /** Takes or renews the lease. Returns false, without a write, while another node has it. */
  async take(): Promise<boolean> {
    const { store, clock, nodeId } = this.#context;
    const isOwn = await this.#read();
    const nowWallMs = Math.floor(clock.wallMs());
    const leftMs = this.#untilWallMs - nowWallMs;
    if (leftMs > (isOwn ? (LEASE_MS * 2) / 3 : 0) && leftMs <= 2 * LEASE_MS) return isOwn;
    await store.write([[TAKE, this.#owner, nodeId, nowWallMs, LEASE_MS]]);
    return this.#read();
  }

  /**
   * Renews the lease while it waits. Otherwise the nodes would take turns at a slow HIS, and neither would finish a round.
   * @throws STORE_REFUSED if the lease is lost.
   */
  async keepDuring<Result>(start: () => Promise<Result>): Promise<Result> {
    const { clock } = this.#context;
    for (let work: Promise<readonly [Result]> | undefined; ;) {
      if (this.#untilWallMs - clock.wallMs() < LEASE_MS / 2) await this.write([]);
      work ??= start().then((result) => [result] as const);
      const done = await new Deadline(clock, LEASE_MS / 4).race(work, undefined);
      if (done !== undefined) return done[0];
    }
  }

  /** @throws STORE_REFUSED if the lease is lost. */
  async write(statements: readonly Statement[]): Promise<void> {
    const untilWallMs = Math.floor(this.#context.clock.wallMs()) + LEASE_MS;
    await this.#context.store.write([[RENEW, this.#owner, untilWallMs], ...statements]);
    this.#untilWallMs = untilWallMs;
  }

  release(): Promise<void> {
    return this.#context.store.write([[RENEW, this.#owner, 0]]);
  }

  async #read(): Promise<boolean> {
    const [row] = await this.#context.store.read(['SELECT owner, until_wall_ms FROM his_poll_lease']);
    this.#untilWallMs = row?.until_wall_ms ?? 0;
    return row?.owner === this.#owner;
  }
}
