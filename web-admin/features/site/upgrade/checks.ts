/** The checks that other features add to an upgrade. */
import type { Findings, StepContext } from '#ops/runner/plan.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';

/** Each half has three minutes, and may run on any node. */
export interface UpgradeCheck {
  /** Runs before anything is changed. Throws to refuse the upgrade. */
  readonly before: (context: StepContext) => Promise<Findings>;
  /** Runs when every machine has the new release. Throws to roll the site back. */
  readonly after: (context: StepContext, before: Findings) => Promise<Findings>;
}

export function createChecks(parts: RouteParts): Readonly<Record<string, UpgradeCheck>> {
  const declared = parts.features.flatMap(({ upgradeChecks = {} }) => Object.entries(upgradeChecks));
  return Object.fromEntries(declared.map(([name, create]) => [name, create(parts)]));
}
