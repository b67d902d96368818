/** The layout of an installed release (docs/developer/packaging.md). */
import { DEFAULTS } from '#firmware-config/schema/defaults.js';

/** The contents of `release.json` in a release's folder. */
export interface Release {
  /** The package's version, which is also the name of the folder. It differs between any two builds. */
  readonly version: string;
  readonly node: string;
  readonly rqlited: string;
  /** Why the release must not be used in a hospital; empty if it may. */
  readonly labOnlyReasons: readonly string[];
}

/** The link to the active release. */
export const ACTIVE_RELEASE = DEFAULTS.paths.wardline;

/** The public keys that may sign the next release: a file in a release's folder, or in the config folder. */
export const RELEASE_KEYS_FILE = 'release-keys.pem';

/** Orders versions by their numbers, and so by the time of the build. Positive if `one` is newer. */
export function compareVersions(one: string, other: string): number {
  return one.localeCompare(other, 'en', { numeric: true });
}
