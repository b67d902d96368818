/** What the promotion and failback plans share. */
import type { Clock } from '../../cluster/base/clock.js';
import { isOperatingError } from '../../cluster/base/errors.js';
import type { CallControlContract } from '../../cluster/contracts/call-control.js';
import type { Client } from '../../cluster/contracts/contract.js';
import type { NodeServiceContract } from '../../cluster/contracts/node-service.js';
import type { Findings, Step, StepContext } from '../runner/plan.js';

export interface SiteNodeState {
  readonly nodeId: string;
  /** Call control, the SIP engine and the media relay respond. */
  readonly canServe: boolean;
  readonly isIsolated: boolean;
  /** Records in the journal that the store does not have yet. */
  readonly backlog: number;
}

/** The processes of the DR node, and its view of the primary site. */
export interface DrServices {
  readonly node: Client<NodeServiceContract>;
  readonly calls: Client<CallControlContract>;
  readonly readSiteNodes: () => readonly SiteNodeState[];
  readonly clock: Clock;
}

const RETRY_INTERVAL_MS = 200;
/** Longer than one request, so that a step fails with its own error instead of a timeout. */
const LAST_ATTEMPT_MS = 15_000;

/**
 * Returns a step that repeats its attempt while that fails with a retryable error, for example because a process is
 * restarting. After `patienceMs` it fails with the last error.
 */
export function retryingStep(
  { clock }: DrServices,
  id: string,
  patienceMs: number,
  attempt: (context: StepContext) => Promise<Findings>,
): Step {
  return {
    id,
    deadlineMs: patienceMs + LAST_ATTEMPT_MS,
    run: async (context) => {
      const endMs = clock.monotonicMs() + patienceMs;
      for (;;) {
        try {
          return await attempt(context);
        } catch (error) {
          if (!isOperatingError(error) || !error.retryable || clock.monotonicMs() >= endMs) throw error;
        }
        await clock.sleep(RETRY_INTERVAL_MS, context.signal);
      }
    },
  };
}
