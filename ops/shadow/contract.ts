/** The contracts between the shadow service and the panel of its node (docs/adr/0057). */
import { method } from '#cluster/base/contract.js';
import { KEY_VAULT_CONTRACT } from '#cluster/contracts/key-vault.js';
import { integer, oneOf, text } from '#cluster/base/params.js';
import type { Failure, Findings } from '../runner/plan.js';

/** The steps of the promotion plan that the instance runs. */
export const PROMOTION_STEPS = ['fenceSite', 'recoverStore', 'openCalls', 'placeSiteTestCall'] as const;

export const SHADOW_STEPS = [
  'createInstance',
  'restoreCopy',
  'startInstance',
  ...PROMOTION_STEPS,
  'placeQueueCall',
  'placeEmergencyCall',
  'decryptRecording',
] as const;

export type ShadowStep = (typeof SHADOW_STEPS)[number];

/** Both fields are absent while the step is running. A failure is a result, because RPC errors lose their details. */
export interface StepOutcome {
  readonly findings?: Findings;
  readonly failure?: Failure;
}

const operationId = text(64);

/** Served at `<run>/shadow/admin.sock`. */
export const SHADOW_CONTRACT = {
  /**
   * Starts a step unless this operation has started it already, and waits up to 5 s for its outcome. The instance is
   * removed if this is not called for a minute.
   * @param sinceWallMs The start of the period whose records are counted in the copy.
   */
  runStep: method({
    operationId,
    step: oneOf(...SHADOW_STEPS),
    sinceWallMs: integer(0),
  }).returns<StepOutcome>(),
  /** Stops the operation's processes and deletes its files. Idempotent. */
  removeInstance: method({ operationId }).returns<{ readonly done: true }>(),
};

export type ShadowContract = typeof SHADOW_CONTRACT;

/** The only methods of the DR site's vault that the panel passes on to the shadow service. */
export const DRILL_KEY_CONTRACT = {
  drillCertificate: KEY_VAULT_CONTRACT.drillCertificate,
  unwrapDrillKey: KEY_VAULT_CONTRACT.unwrapDrillKey,
};

export type DrillKeyContract = typeof DRILL_KEY_CONTRACT;
