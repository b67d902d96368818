/** The layout of an installed release (docs/developer/packaging.md). */
import { DEFAULTS } from '../../firmware-config/defaults/defaults.js';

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
