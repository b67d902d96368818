/** The checks that other features add to an upgrade. */
import type { Findings, StepContext } from '#ops/runner/plan.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import { checkInterfaces } from '../../patients/his/upgrade-check.js';

/** Each half has three minutes, and may run on any node. */
export interface UpgradeCheck {
  /** Runs before anything is changed. Throws to refuse the upgrade. */
  readonly before: (context: StepContext) => Promise<Findings>;
  /** Runs when every machine has the new release. Throws to roll the site back. */
  readonly after: (context: StepContext, before: Findings) => Promise<Findings>;
}

/** Each entry needs the texts `operationStep.<name>Before` and `operationStep.<name>After`. */
export const UPGRADE_CHECKS: Readonly<Record<string, (parts: RouteParts) => UpgradeCheck>> = {
  interfaces: checkInterfaces,
};
