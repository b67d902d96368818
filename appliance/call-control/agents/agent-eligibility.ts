/**
 * Withholds a queue's calls from agents who lack its licence or courses. Emergency calls are never withheld: such an
 * agent is only rung after the qualified ones.
 */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import {
  listBarredQueues,
  NO_QUALIFICATIONS,
  type Qualifications,
  type Queue,
} from '#cluster/rules/qualifications/eligibility.js';
import type { SeatUpdate } from '../acd/model/seat.js';
import type { RoutingConfig } from '../routing/model/routing-types.js';

export interface AgentEligibilityOptions {
  readonly routing: () => RoutingConfig;
  /** Called when an agent has become barred from a queue, or eligible for it again. */
  readonly onChange: () => void;
  readonly clock: Clock;
  readonly log: Log;
}

export class AgentEligibility {
  readonly #options: AgentEligibilityOptions;
  #qualifications = NO_QUALIFICATIONS;
  /** The department IDs from which each agent was barred at the last `update`, keyed by agent ID. Filled on demand. */
  readonly #barred = new Map<string, readonly string[]>();

  constructor(options: AgentEligibilityOptions) {
    this.#options = options;
  }

  /** Decides again for every agent. Call it regularly even if the facts are the same, because licences expire. */
  update(qualifications: Qualifications): void {
    const { onChange, log } = this.#options;
    this.#qualifications = qualifications;
    const queues = this.#queues();
    let hasChanged = false;
    for (const [agentId, before] of this.#barred) {
      const barredFrom = this.#decide(agentId, queues);
      if (barredFrom.join() === before.join()) continue;
      log.info({ agent: agentId, barredFrom }, "the agent's eligibility for queues has changed");
      this.#barred.set(agentId, barredFrom);
      hasChanged = true;
    }
    if (hasChanged) onChange();
  }

  /** Returns the IDs of the departments whose ordinary calls the agent may not take, including other agents' queues. */
  barredFrom(agentId: string | undefined): readonly string[] {
    if (agentId === undefined) return [];
    const barred = this.#barred.get(agentId) ?? this.#decide(agentId, this.#queues());
    this.#barred.set(agentId, barred);
    return barred;
  }

  /** Returns the seat as the ACD should see it. */
  restrict(seat: SeatUpdate): SeatUpdate {
    const barred = this.barredFrom(seat.agentId);
    if (barred.length === 0) return seat;
    const departmentIds = seat.departmentIds.filter((id) => !barred.includes(id));
    const isUnqualified = this.#queues().some(
      ({ id, isEmergency }) => isEmergency === true && barred.includes(id),
    );
    return { ...seat, departmentIds, ...(isUnqualified && { isUnqualifiedForEmergencies: true }) };
  }

  #decide(agentId: string, queues: readonly Queue[]): readonly string[] {
    return listBarredQueues(this.#qualifications, agentId, queues, this.#options.clock.wallMs());
  }

  #queues(): readonly Queue[] {
    const { departments, numbers } = this.#options.routing();
    const emergencies = numbers.filter(({ isEmergency }) => isEmergency);
    return departments.map(({ id }) => ({
      id,
      isEmergency: emergencies.some(({ departmentId }) => departmentId === id),
    }));
  }
}
