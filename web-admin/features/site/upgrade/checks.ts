/** The checks that other features add to an upgrade. */
import type { UpgradeCheck } from '#ops/upgrade/upgrade-check-port.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';

export function createChecks(parts: RouteParts): Readonly<Record<string, UpgradeCheck>> {
  const declared = parts.features.flatMap(({ upgradeChecks = {} }) => Object.entries(upgradeChecks));
  return Object.fromEntries(declared.map(([name, create]) => [name, create(parts)]));
}
