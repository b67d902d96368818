/** Groups outbox entries into batches and classifies store errors. Pure. */
import { describeErrorChain, isOperatingError } from '../base/errors.js';
import type { JournalledEntry, OutboxEntry } from './journal-line.js';
import type { Statement } from './store-port.js';

/** @throws If the entry cannot be converted to statements. */
export type PlanStatements = (entry: OutboxEntry) => readonly Statement[];

export interface BatchLimits {
  readonly statementsMax: number;
  /** Size limit of the request's JSON body. */
  readonly bytesMax: number;
}

export interface PlannedEntry {
  readonly entry: JournalledEntry;
  readonly statements: readonly Statement[];
  /** Why the entry could not be converted to statements. */
  readonly problem: string | undefined;
}

function planEntry(entry: JournalledEntry, plan: PlanStatements): PlannedEntry {
  try {
    return { entry, statements: plan(entry), problem: undefined };
  } catch (error) {
    return { entry, statements: [], problem: describeErrorChain(error) };
  }
}

/** Returns the leading entries that fit into one request. The first entry is always included. */
export function planBatch(
  entries: readonly JournalledEntry[],
  plan: PlanStatements,
  limits: BatchLimits,
): readonly PlannedEntry[] {
  const batch: PlannedEntry[] = [];
  let statements = 0;
  let bytes = 0;
  for (const entry of entries) {
    const planned = planEntry(entry, plan);
    statements += planned.statements.length;
    bytes += Buffer.byteLength(JSON.stringify(planned.statements));
    const isTooMuch = statements > limits.statementsMax || bytes > limits.bytesMax;
    if (isTooMuch && batch.length > 0) break;
    batch.push(planned);
  }
  return batch;
}

/**
 * Classes of store failure:
 * - unavailable: the request may have been executed and should be retried later.
 * - schema: tables are missing.
 * - content: the same request will always be rejected.
 */
export type StoreFailure = 'unavailable' | 'schema' | 'content';

/**
 * Classifies a store error. A rejection that is not known to be transient counts as `content`: setting the entry aside
 * with its reason is better than blocking the queue.
 */
export function decideFailure(error: unknown): StoreFailure {
  if (isOperatingError(error, 'STORE_NO_TABLES')) return 'schema';
  return isOperatingError(error, 'STORE_REFUSED') ? 'content' : 'unavailable';
}
