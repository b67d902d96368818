/** Decides what a restore does with a setting that root keeps. Pure. */
import { isDeepStrictEqual } from 'node:util';
import type { SavedSettings } from '#cluster/contracts/site-settings.js';
import type { SettingKind } from './setting-kind.js';

type Saved = SavedSettings[string];

/** Returns the version that applies after the restore. */
export function decideRestored(
  rule: SettingKind['restore'],
  saved: Saved,
  present: Saved | undefined,
  { hostId, nowWallMs }: { readonly hostId: string; readonly nowWallMs: number },
): Saved {
  if (present !== undefined && isDeepStrictEqual(present.value, saved.value)) return present;
  // The backup's own version also loses against a later one on a node that is off now.
  if (rule === 'laterStays')
    return present !== undefined && present.version > saved.version ? present : saved;
  return { version: Math.max(nowWallMs, (present?.version ?? 0) + 1), hostId, value: saved.value };
}
