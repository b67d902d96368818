/** The requirements of the site and of each queue, and the overrides that suspend them for one agent. */
import { endOfDay } from '#cluster/base/calendar.js';
import { nowOf } from '#cluster/base/clock.js';
import { HOUR_MS } from '#cluster/base/durations.js';
import { badField } from '#cluster/base/request-errors.js';
import { decideEligibility, type Gap } from '#cluster/rules/qualifications/eligibility.js';
import type { Actor } from '../../base/model/actor.js';
import { getDepartment } from '../../base/model/directory-lookups.js';
import { supervises } from '../../base/model/supervised.js';
import { checkImpact, getAgent, refuseSelfApproval, type QualificationContext } from './access.js';
import { findCourse } from './courses.js';
import { planSetting, readFacts, TOUCH } from './qualification-store.js';
import { PolicyInput, QueueRuleInput } from './schemas.js';
import { qualificationHints } from './model/hints.js';

const OVERRIDE = `INSERT INTO qualification_overrides (changed_wall_ms, agent_id, department, until_wall_ms, granted_by, reason)
  VALUES (?1, ?2, ?3, ?4, ?5, ?6) ON CONFLICT (agent_id, department) DO UPDATE
  SET until_wall_ms = ?4, granted_by = ?5, reason = ?6, ${TOUCH}`;
const END_OVERRIDE = `UPDATE qualification_overrides SET until_wall_ms = 0, ${TOUCH} WHERE agent_id = ?2 AND department = ?3`;

type OverrideKey = Readonly<Record<'agentId' | 'departmentId', string>>;

/** @returns The number of agents whom the change bars from a queue. */
export async function savePolicy(context: QualificationContext, input: PolicyInput): Promise<string> {
  const { isConfirmed, transitionEndsOn, ...recheck } = input;
  const policy = { ...recheck, transitionEndsWallMs: endOfDay(transitionEndsOn, context.timeZone) };
  const barredAgents = await checkImpact(context, () => ({ policy }), isConfirmed);
  await context.store.write([planSetting(context, 'policy', JSON.stringify(policy))]);
  return barredAgents;
}

/** @returns The number of agents whom the change bars from the queue. */
export async function saveQueueRule(
  context: QualificationContext,
  departmentId: string,
  { isConfirmed, ...given }: QueueRuleInput,
): Promise<string> {
  const rule = { ...given, departmentId: getDepartment(context.directory(), departmentId).id };
  const courses = await Promise.all(rule.courseIds.map((courseId) => findCourse(context, courseId)));
  if (courses.some((course) => course?.isArchived !== false))
    throw badField('courseIds', 'a course does not exist or is archived', qualificationHints.activeCourse.en);
  const barredAgents = await checkImpact(context, ({ rules }) => ({ rules: [rule, ...rules] }), isConfirmed);
  await context.store.write([planSetting(context, `queue:${rule.departmentId}`, JSON.stringify(rule))]);
  return barredAgents;
}

/** @returns The requirements that the agent does not meet. */
export async function grantOverride(
  context: QualificationContext,
  actor: Actor,
  { agentId, departmentId }: OverrideKey,
  { hours, reason }: { readonly hours: number; readonly reason: string },
): Promise<readonly Gap[]> {
  const { isOwn } = getAgent(context, actor, agentId);
  const queue = getDepartment(context.directory(), departmentId, supervises(actor, [departmentId]));
  if (isOwn) throw refuseSelfApproval(context, actor, 'overrideGranted', agentId);
  const nowWallMs = nowOf(context.clock);
  const { gaps } = decideEligibility(await readFacts(context), agentId, queue, nowWallMs);
  await context.store.write([
    [OVERRIDE, nowWallMs, agentId, queue.id, nowWallMs + hours * HOUR_MS, actor.accountId, reason],
  ]);
  return gaps;
}

export async function endOverride(
  context: QualificationContext,
  actor: Actor,
  { agentId, departmentId }: OverrideKey,
): Promise<void> {
  getAgent(context, actor, agentId);
  getDepartment(context.directory(), departmentId, supervises(actor, [departmentId]));
  await context.store.write([[END_OVERRIDE, nowOf(context.clock), agentId, departmentId]]);
}
