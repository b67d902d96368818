/** Refuses a machine that a release before 1.4 has configured (docs/adr/0191). */
import { findFileText } from '#cluster/base/durable-file.js';
import { defineErrors } from '#cluster/base/errors.js';
import { findJson } from '#cluster/base/json.js';
import { isOfReleaseBefore } from './config-checksum.js';

/** The `SCHEMA_RELEASE` of 1.4.0. */
const OLDEST_SCHEMA_RELEASE = 41;

export const originErrors = defineErrors({
  // The panel of the older release shows only the last 600 characters of this.
  UPGRADE_RELEASE_TOO_OLD: {
    message: 'this machine was configured by a release before 1.4, and upgrades start at 1.4',
    action: 'Upgrade to 1.4 first, or install the site again and restore its backup. Nothing was changed.',
    retryable: false,
    note: '[Data from an earlier release](administrator/earlier-releases.md).',
  },
});

/**
 * Each release renders the node's config again, so its checksum tells which one has run here last, even after the package
 * has been purged. A missing or edited file passes; `applyMigrations` then still refuses an older store.
 * @param path The machine's `node.json`.
 * @throws UPGRADE_RELEASE_TOO_OLD
 */
export async function assertUpgradable(path: string): Promise<void> {
  const input = findJson((await findFileText(path)) ?? '');
  if (isOfReleaseBefore(OLDEST_SCHEMA_RELEASE, 'node', input)) throw originErrors.UPGRADE_RELEASE_TOO_OLD();
}
