/** How the `wardline` command and the console screen show that a joining machine gets the site's release. */
import type { ReleaseProgress } from './contract.js';

/** The text changes in steps of ten percent, because the command prints each change. */
export function formatReleaseProgress({ version, percent }: ReleaseProgress): string {
  return percent < 100
    ? `Downloading the site's release ${version}: ${String(percent - (percent % 10))}%`
    : `Installing the site's release ${version}`;
}
