/** What the promotion and failback plans share. */
import type { Clock } from '#cluster/base/clock.js';
import { isOperatingError } from '#cluster/base/errors.js';
import type { CallControlContract } from '#cluster/contracts/call-control.js';
import type { Client } from '#cluster/base/contract.js';
import type { NodeServiceContract } from '#cluster/contracts/node-service.js';
import type { Findings, Step, StepContext } from '../runner/plan.js';

export interface SiteNodeState {
  readonly nodeId: string;
  /** Call control, the SIP engine and the media relay respond. */
  readonly canServe: boolean;
  readonly isIsolated: boolean;
  /** It responds and is not fenced. */
  readonly takesCalls: boolean;
  /** Records in the journal that the store does not have yet. */
  readonly backlog: number;
}

/** The processes of the DR node, and its view of the primary site. */
export interface DrServices {
  readonly node: Client<NodeServiceContract>;
  readonly calls: Client<CallControlContract>;
  readonly readSiteNodes: () => readonly SiteNodeState[];
  /** The layout is two-two-one, whose store needs no recovery. */
  readonly isAutomatic?: boolean;
  readonly clock: Clock;
}

const RETRY_INTERVAL_MS = 200;
/** Longer than one request, so that a step fails with its own error instead of a timeout. */
const LAST_ATTEMPT_MS = 15_000;

/**
 * Repeats an attempt while it fails with a retryable error, for example because a process is restarting.
 * @throws The last error, after `patienceMs`.
 */
export async function retry<T>(
  { clock }: DrServices,
  patienceMs: number,
  signal: AbortSignal,
  attempt: () => Promise<T>,
): Promise<T> {
  const endMs = clock.monotonicMs() + patienceMs;
  for (;;) {
    try {
      return await attempt();
    } catch (error) {
      if (!isOperatingError(error) || !error.retryable || clock.monotonicMs() >= endMs) throw error;
    }
    await clock.sleep(RETRY_INTERVAL_MS, signal);
  }
}

export function retryingStep(
  services: DrServices,
  id: string,
  patienceMs: number,
  attempt: (context: StepContext) => Promise<Findings>,
): Step {
  return {
    id,
    deadlineMs: patienceMs + LAST_ATTEMPT_MS,
    run: (context) => retry(services, patienceMs, context.signal, () => attempt(context)),
  };
}
