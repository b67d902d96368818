/** Decides which backups the site keeps. Every node decides alike from the same list. Pure. */
import { DAY_MS } from '#cluster/base/durations.js';
import type { BackupInfo } from './contract.js';

export interface Retention {
  /** The newest backup of this many days and months is kept. Days without a backup do not count. */
  readonly keepDays: number;
  readonly keepMonths: number;
  /** The ID of the site's own key. */
  readonly keyId: string | undefined;
  /** Its keys from before a rotation, whose backups expire as usual. */
  readonly formerKeyIds?: readonly string[] | undefined;
  /** A backup from well after this time was made under a wrong clock. It stays, and displaces no other. */
  readonly nowWallMs?: number;
}

const EXTRA_KEPT_MS = 30 * DAY_MS;
const FORMER_KEPT_MS = 365 * DAY_MS;
const MONTH_MS = 31 * DAY_MS;
/** IDs start with the local date. */
const DAY_DIGITS = 8;
const MONTH_DIGITS = 6;

/** @param backups Newest first. */
export function decideKept<T extends BackupInfo>(
  backups: readonly T[],
  { keepDays, keepMonths, keyId, formerKeyIds = [], nowWallMs = Infinity }: Retention,
): readonly T[] {
  const isExtra = ({ origin }: T): boolean => origin === 'safety' || origin === 'uploaded';
  const isOwn = (one: T): boolean => [keyId, ...formerKeyIds].includes(one.keyId);
  const regular = backups.filter(
    (one) => isOwn(one) && !isExtra(one) && one.addedWallMs < nowWallMs + DAY_MS,
  );
  const newestOf = (digits: number, count: number): readonly T[] => {
    const periods = regular.map(({ backupId }) => backupId.slice(0, digits));
    return regular.filter((_, index) => periods[index] !== periods[index - 1]).slice(0, count);
  };
  const kept = new Set([...newestOf(DAY_DIGITS, keepDays), ...newestOf(MONTH_DIGITS, keepMonths)]);
  // Ages count from the newest backup, so that nothing expires while no backups are made.
  const newestWallMs = regular[0]?.addedWallMs ?? 0;
  const keptMsOf = (one: T): number => {
    if (isExtra(one)) return EXTRA_KEPT_MS;
    // The backups of an empty store must not displace those from before it was lost. Any writer of the store can make a key
    // look like a former one, so its backups stay at least as long as the schedule says.
    return isOwn(one) ? DAY_MS / 2 : Math.max(FORMER_KEPT_MS, keepMonths * MONTH_MS);
  };
  return backups.filter((one) => kept.has(one) || newestWallMs - one.addedWallMs < keptMsOf(one));
}
