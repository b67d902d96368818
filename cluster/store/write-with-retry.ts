/**
 * Retries a write without applying it twice (docs/adr/0125). When a response is lost, the sender cannot know whether the
 * transaction was committed. The transaction therefore starts by inserting its ID as a receipt. A repeat fails on that
 * row and changes nothing, whatever other writers have done in between.
 */
import { randomUUID } from 'node:crypto';
import type { Clock } from '../base/clock.js';
import { isOperatingError } from '../base/errors.js';
import { retryDuringElection } from './retry-during-election.js';
import type { Statement, StorePort } from './store-port.js';

const ADD_RECEIPT = 'INSERT INTO write_receipts (id) VALUES (?)';

interface WriteOptions {
  readonly clock: Clock;
  /** Timeout for each attempt. */
  readonly deadlineMs: number;
  /** Default: a random ID. */
  readonly writeId?: string | undefined;
}

/** Makes one attempt at a transaction, which is applied at most once however often it reaches the store. */
export async function writeWithReceipt(
  store: StorePort,
  statements: readonly Statement[],
  deadlineMs: number,
  writeId: string = randomUUID(),
): Promise<void> {
  try {
    await store.execute([[ADD_RECEIPT, writeId], ...statements], deadlineMs);
  } catch (error) {
    const problem = isOperatingError(error) ? String(error.details['problem']) : '';
    if (!problem.includes('UNIQUE constraint failed: write_receipts.id')) throw error;
  }
}

/**
 * Executes one transaction, and retries it during an election.
 * @throws The errors of `StorePort`. After STORE_UNAVAILABLE or STORE_NO_LEADER, it may have been committed once.
 */
export function writeWithRetry(
  store: StorePort,
  statements: readonly Statement[],
  { clock, deadlineMs, writeId = randomUUID() }: WriteOptions,
): Promise<void> {
  return retryDuringElection(clock, () => writeWithReceipt(store, statements, deadlineMs, writeId));
}
