/**
 * Keeps one user's form from overwriting another's, for settings whose own storage cannot compare and swap: sealed rows,
 * and the files of the host service, the recorders and the vaults (docs/adr/0147).
 */
import { randomUUID } from 'node:crypto';
import { nowOf, type Clock } from '#cluster/base/clock.js';
import { MINUTE_MS } from '#cluster/base/durations.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import type { Store } from '#cluster/store/store.js';

/** Longer than the slowest save, which tests a backup share from every node. It matters only if a panel dies while it saves. */
const LEASE_MS = 2 * MINUTE_MS;
/** Short, so that a save without a quorum ends before the page gives up. */
const LEASE_DEADLINE_MS = 2000;
/** A lease is a write receipt named `<form> <end> <ID>`, because receipts are neither backed up nor merged. */
const TAKE_LEASE = `INSERT INTO write_receipts (id) SELECT ?1
  WHERE NOT EXISTS (SELECT 1 FROM write_receipts WHERE id > ?2 AND id < ?3)`;

interface Save<Result> {
  /** Names the settings in the whole site. It has no spaces. */
  readonly form: string;
  /** The revision that the user has edited. */
  readonly edited: string;
  readonly readRevision: () => Promise<string>;
  readonly save: () => Result | Promise<Result>;
}

/** @throws PANEL_CONFLICT if the settings have changed, or if another request is saving them, on any node. */
export async function saveUnlessChanged<Result>(
  parts: { readonly store: Store; readonly clock: Clock },
  { form, edited, readRevision, save }: Save<Result>,
): Promise<Result> {
  const [store, clock] = [parts.store.within(LEASE_DEADLINE_MS), parts.clock];
  const endingAt = (wallMs: number): string => `${form} ${String(wallMs).padStart(16, '0')}`;
  const lease = `${endingAt(nowOf(clock) + LEASE_MS)} ${randomUUID()}`;
  const takeLease = async (): Promise<boolean> => {
    await store.writeOnce([[TAKE_LEASE, lease, endingAt(nowOf(clock)), `${form} :`]]);
    return (await store.readOnce(['SELECT 1 FROM write_receipts WHERE id = ?', lease])).length > 0;
  };
  // A node without a quorum must still be able to correct its network or its login settings.
  const isUnavailable = (error: unknown): boolean => {
    if (!isOperatingError(error) || !error.retryable) throw error;
    return true;
  };
  try {
    if (!(await takeLease().catch(isUnavailable)) || (await readRevision()) !== edited)
      throw requestErrors.PANEL_CONFLICT({ what: form });
    return await save();
  } finally {
    // If this fails, the lease expires.
    await store.writeOnce([['DELETE FROM write_receipts WHERE id = ?', lease]]).catch(() => undefined);
  }
}
