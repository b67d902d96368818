/** Decides whose qualifications an account may see, and guards changes that would stop calls. */
import type { Connector } from '#cluster/outbound/connector.js';
import type { ServiceContext } from '../../base/context.js';
import type { Actor } from '../../base/model/actor.js';
import { findAgent } from '../../base/model/directory-lookups.js';
import { nowOf } from '#cluster/base/clock.js';
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import { fillHint } from '#cluster/base/text-table.js';
import {
  listBarredQueues,
  type Qualifications,
  type Queue,
} from '#cluster/rules/qualifications/eligibility.js';
import { supervises } from '../../base/model/supervised.js';
import type { Files } from '../../patients/tickets/attachments.js';
import { qualificationErrors } from './errors.js';
import { readFacts } from './qualification-store.js';
import { qualificationHints } from './model/hints.js';

export interface QualificationContext extends ServiceContext {
  /** Returns the departments of the seat at which an agent is logged in. */
  readonly seatDepartmentsOf: (agentId: string) => readonly string[];
  /** Holds the certificates. */
  readonly files: Files;
  readonly connector: Connector;
}

interface QualifiedAgent {
  readonly agentId: string;
  readonly name: string;
  readonly queues: readonly Queue[];
}

export interface VisibleAgent extends QualifiedAgent {
  /** The agent is linked to the account. */
  readonly isOwn: boolean;
}

/** An agent without departments serves those of the seat. */
export function listAgents({
  directory,
  seatDepartmentsOf,
}: QualificationContext): readonly QualifiedAgent[] {
  const { agents, departments } = directory();
  return agents.map(({ id, name, departments: own }) => {
    const ids = own.length > 0 ? own : seatDepartmentsOf(id);
    return { agentId: id, name, queues: departments.filter((one) => ids.includes(one.id)) };
  });
}

export function listVisibleAgents(context: QualificationContext, actor: Actor): readonly VisibleAgent[] {
  const ownId = findAgent(context.directory(), actor.name)?.id;
  const seesAll = actor.roles.includes('complianceOfficer');
  return listAgents(context).flatMap((agent) => {
    const isOwn = agent.agentId === ownId;
    const queueIds = agent.queues.map(({ id }) => id);
    return isOwn || seesAll || supervises(actor, queueIds) ? { ...agent, isOwn } : [];
  });
}

/** @throws PANEL_NOT_FOUND, also for an agent whom the account may not see. */
export function getAgent(context: QualificationContext, actor: Actor, agentId: string): VisibleAgent {
  const agent = listVisibleAgents(context, actor).find((one) => one.agentId === agentId);
  if (agent === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'agent', id: agentId });
  return agent;
}

/** Audits an attempt at self-approval and returns its error. */
export function refuseSelfApproval(
  context: QualificationContext,
  actor: Actor,
  action: string,
  agentId: string,
): Error {
  context.audit(actor.accountId, action, agentId, 'refused', {});
  return qualificationErrors.QUALIFICATION_SECOND_PERSON();
}

/**
 * Checks whether a change of the requirements bars agents from their queues.
 * @returns The number of such agents, for the audit entry.
 * @throws PANEL_BAD_REQUEST if there are any and the user has not confirmed it.
 */
export async function checkImpact(
  context: QualificationContext,
  change: (before: Qualifications) => Partial<Qualifications>,
  isConfirmed = false,
): Promise<string> {
  const before = await readFacts(context);
  const after = { ...before, ...change(before) };
  const affected = listAgents(context).filter(({ agentId, queues }) => {
    const barred = listBarredQueues(before, agentId, queues, nowOf(context.clock));
    return listBarredQueues(after, agentId, queues, nowOf(context.clock)).some((id) => !barred.includes(id));
  });
  const count = String(affected.length);
  if (affected.length === 0 || isConfirmed) return count;
  const fix = fillHint(qualificationHints.stopsCalls, { count });
  throw badField('isConfirmed', 'the change stops calls to agents', fix);
}
