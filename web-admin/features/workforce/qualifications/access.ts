/** Decides whose qualifications an account may see, and guards changes that would stop calls. */
import { findAgent } from '#appliance/business/base/model/directory-lookups.js';
import { nowOf } from '#cluster/base/clock.js';
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import { listBarredQueues, type Qualifications, type Queue } from '#cluster/qualifications/eligibility.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import { supervises } from '#appliance/business/base/model/supervised.js';
import { findSeatOf } from '#web-admin/site-state/model/own-seat.js';
import { qualificationErrors } from './errors.js';
import { readFacts } from './qualification-store.js';

export interface QualifiedAgent {
  readonly agentId: string;
  readonly name: string;
  readonly queues: readonly Queue[];
}

export interface VisibleAgent extends QualifiedAgent {
  /** The agent is linked to the account. */
  readonly isOwn: boolean;
}

/** An agent without departments serves those of the seat. */
export function listAgents({ live }: RouteParts): readonly QualifiedAgent[] {
  const { agents, departments } = live.directory;
  return agents.map(({ id, name, departments: own }) => {
    const ids = own.length > 0 ? own : (findSeatOf(live.siteSnapshot().seats, id)?.departmentIds ?? []);
    return { agentId: id, name, queues: departments.filter((one) => ids.includes(one.id)) };
  });
}

export function listVisibleAgents(parts: RouteParts, account: AccountRecord): readonly VisibleAgent[] {
  const ownId = findAgent(parts.live.directory, account.name)?.id;
  const seesAll = account.roles.includes('complianceOfficer');
  return listAgents(parts)
    .map((agent) => ({ ...agent, isOwn: agent.agentId === ownId }))
    .filter(
      ({ isOwn, queues }) =>
        isOwn ||
        seesAll ||
        supervises(
          account,
          queues.map(({ id }) => id),
        ),
    );
}

/** @throws PANEL_NOT_FOUND, also for an agent whom the account may not see. */
export function getAgent(parts: RouteParts, account: AccountRecord, agentId: string): VisibleAgent {
  const agent = listVisibleAgents(parts, account).find((one) => one.agentId === agentId);
  if (agent === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'agent', id: agentId });
  return agent;
}

/** Audits an attempt at self-approval and returns its error. */
export function refuseSelfApproval(
  parts: RouteParts,
  account: AccountRecord,
  action: string,
  agentId: string,
): Error {
  parts.identity.audit(account.accountId, action, agentId, 'refused', {});
  return qualificationErrors.QUALIFICATION_SECOND_PERSON();
}

/**
 * Checks whether a change of the requirements bars agents from their queues.
 * @returns The number of such agents, for the audit entry.
 * @throws PANEL_BAD_REQUEST if there are any and the user has not confirmed it.
 */
export async function checkImpact(
  parts: RouteParts,
  change: (before: Qualifications) => Partial<Qualifications>,
  isConfirmed = false,
): Promise<string> {
  const before = await readFacts(parts);
  const after = { ...before, ...change(before) };
  const affected = listAgents(parts).filter(({ agentId, queues }) => {
    const barred = listBarredQueues(before, agentId, queues, nowOf(parts.clock));
    return listBarredQueues(after, agentId, queues, nowOf(parts.clock)).some((id) => !barred.includes(id));
  });
  const count = String(affected.length);
  if (affected.length === 0 || isConfirmed) return count;
  const fix = `Agents who would stop getting calls of a queue: ${count}. Confirm to save anyway.`;
  throw badField('isConfirmed', 'the change stops calls to agents', fix);
}
