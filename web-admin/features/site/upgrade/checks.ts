/** The checks that other features add to an upgrade. */
import type { UpgradeCheck } from '#ops/upgrade/upgrade-check-port.js';
import type { Parts } from './feature.js';

export function listChecks({ hooks }: Parts): Readonly<Record<string, UpgradeCheck>> {
  return Object.fromEntries(hooks.flatMap(({ upgradeChecks = {} }) => Object.entries(upgradeChecks)));
}
