/** Writes acknowledged rows to a site of `EpochNode`s, and checks that they all end up in one store. */
import { randomBytes } from 'node:crypto';
import { RealClock } from '#cluster/base/clock.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import { settleStoreStep } from '#web-admin/features/site/membership/site-change.js';
import { scaledMs } from '../slowness.js';
import { assert } from '../spec.js';
import { notYet, waitFor } from '../wait.js';
import type { EpochNode } from './epoch-node.js';

const WAIT = { deadlineMs: 120_000, intervalMs: 200 };
export const TIMEOUT_MS = 10_000;

export function eventually(what: string, attempt: () => Promise<unknown>): Promise<unknown> {
  return waitFor(
    what,
    () =>
      attempt().then(
        () => true,
        (error: unknown) => notYet(String(error)),
      ),
    WAIT,
  );
}

/** Runs the panel's step on a node. Returns the node that had to take over, if any. */
export async function settle(node: EpochNode, required = node): Promise<unknown> {
  let problem: unknown;
  const command = () => {
    const done = node.storeControl.settle(required.id);
    done.catch((error: unknown) => (problem = error));
    return done;
  };
  const step = settleStoreStep({
    command,
    clock: new RealClock(),
    snapshot: () => ({ node: node.id }),
  } as never);
  const findings = await step
    .run({ signal: AbortSignal.timeout(scaledMs(WAIT.deadlineMs)) } as never)
    .catch(() => {
      throw problem;
    });
  return findings['storeKeptBy'];
}

export class Ledger {
  #count = 0;

  static async create({ store }: EpochNode): Promise<Ledger> {
    await eventually('the tables exist', async () => {
      await applyMigrations(store, { nowWallMs: 0, deadlineMs: TIMEOUT_MS });
      await store.execute(
        [['CREATE TABLE IF NOT EXISTS ledger (id INTEGER PRIMARY KEY, body TEXT)']],
        TIMEOUT_MS,
      );
    });
    return new Ledger();
  }

  /** Each row is a log entry of about 2 kB. */
  async append({ store }: EpochNode, rows = 1): Promise<void> {
    for (const end = this.#count + rows; this.#count < end; this.#count += 1) {
      const body = randomBytes(1500).toString('base64');
      await eventually('the store accepts a write', () =>
        store.execute([['REPLACE INTO ledger VALUES (?, ?)', this.#count, body]], TIMEOUT_MS),
      );
    }
  }

  /** Writes through every node of the site, and expects every row and these voters on each. */
  async assertOneStore({ nodes }: EpochNode, voterIds: string): Promise<void> {
    for (const node of nodes) await this.append(node);
    for (const { id, store } of nodes)
      await eventually(`node ${id} has every row`, async () => {
        const { members } = await store.raftStatus(TIMEOUT_MS);
        const voters = members.filter(({ isVoter }) => isVoter).map(({ nodeId }) => nodeId);
        const [row] = await store.query(['SELECT COUNT(*) AS rows FROM ledger'], 'none', TIMEOUT_MS);
        const found = `${voters.toSorted().join(' ')}; ${members.length} members; ${String(row?.['rows'])} rows`;
        assert.is(found, `${voterIds}; ${nodes.length} members; ${this.#count} rows`, found);
      });
  }
}
