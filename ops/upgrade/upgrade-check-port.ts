/** A check that a feature adds to an upgrade, with `upgradeChecks` in its manifest. */
import type { Findings, StepContext } from '../runner/plan.js';

/** Each half has three minutes, and may run on any node. */
export interface UpgradeCheck {
  /** Runs before anything is changed. Throws to refuse the upgrade. */
  readonly before: (context: StepContext) => Promise<Findings>;
  /** Runs when every machine has the new release. Throws to roll the site back. */
  readonly after: (context: StepContext, before: Findings) => Promise<Findings>;
}
