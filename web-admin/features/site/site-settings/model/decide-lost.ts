/** Decides which of a backup's settings a person must enter again. Pure. */
import { ENTERED_ONCE } from './names.js';

/**
 * The settings that a restore does not write, as text. A key is a name, followed by a space and a machine or a field if
 * it has one. An empty text is a setting that is not made, and a missing key one that could not be read.
 */
export type Observed = Readonly<Record<string, string>>;

/** The name that stands for a machine that did not answer, or without a machine for a backup that lists nothing. */
export const UNLISTED = 'unlisted';

export function isEntered(key: string, earlier: string, present: Observed): boolean {
  // A site that has another bucket or target now has chosen it.
  return ENTERED_ONCE.some((name) => name === key) ? Boolean(present[key]) : present[key] === earlier;
}

/** @param isStoreLost False for a restore into the site that has made the backup, and so has lost none of its machines. */
export function decideLost(saved: Observed, present: Observed, isStoreLost: boolean): Observed {
  const isLost = ([key, earlier]: readonly [string, string]): boolean => {
    if (key.startsWith(UNLISTED)) return isStoreLost;
    if (ENTERED_ONCE.some((name) => name === key) && !isStoreLost) return false;
    const isKnown = key in present || key.startsWith('siteFile');
    return earlier !== '' && !isEntered(key, earlier, present) && (isStoreLost || isKnown);
  };
  return Object.fromEntries(Object.entries(saved).filter(isLost));
}
