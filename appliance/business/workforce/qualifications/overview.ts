/** Describes licences, training and eligibility for an account. */
import { dayOf, daysLeftUntil } from '#cluster/base/calendar.js';
import { nowOf } from '#cluster/base/clock.js';
import { revisionOf } from '#cluster/base/sha256.js';
import {
  decideEligibility,
  findCourseValidUntil,
  ruleOf,
  type QualificationPolicy,
  type Qualifications,
} from '#cluster/rules/qualifications/eligibility.js';
import { NOTICE_DAYS } from '#cluster/schema/qualifications.js';
import type { Actor } from '../../base/model/actor.js';
import { listVisibleAgents, type QualificationContext, type VisibleAgent } from './access.js';
import { findRecheck, readFacts, readLicences, showDetails, type LicenceRow } from './qualification-store.js';
import { hasRegistry } from './registry.js';
import type { AgentView, LicenceView, Notice, Overview, QueueStanding } from './schemas.js';

type Courses = Overview['courses'];

const COURSES = `SELECT course_id AS courseId, title, valid_days AS validDays, is_archived AS isArchived,
  json_array_length(questions) AS questionCount /* number */ FROM courses ORDER BY is_archived, title`;
const OVERRIDES = `SELECT agent_id AS agentId, department AS departmentId, until_wall_ms AS untilWallMs,
  granted_by AS grantedBy, reason FROM qualification_overrides WHERE until_wall_ms > ?`;

async function readCourses(context: QualificationContext): Promise<Courses> {
  const rows = await context.store.readLatest([COURSES]);
  return rows.map((row) => ({ ...row, isArchived: row.isArchived === 1 }));
}

function describeQueues(
  facts: Qualifications,
  courses: Courses,
  { agentId, queues }: VisibleAgent,
  nowWallMs: number,
): readonly QueueStanding[] {
  return queues.map((queue) => {
    const { gaps, exemption, isBarred } = decideEligibility(facts, agentId, queue, nowWallMs);
    const ends = {
      transition: facts.policy.transitionEndsWallMs,
      override: facts.agents[agentId]?.overrides.find(({ departmentId }) => departmentId === queue.id)
        ?.untilWallMs,
    };
    return {
      departmentId: queue.id,
      isBarred,
      exemption,
      exemptUntilWallMs: exemption === null ? null : (ends[exemption] ?? null),
      gaps: gaps.map(({ reason, courseId = '' }) => ({
        reason,
        course: courses.find((one) => one.courseId === courseId)?.title ?? courseId,
      })),
    };
  });
}

function describeLicence(
  context: QualificationContext,
  row: LicenceRow,
  policy: QualificationPolicy,
  mayVerify: boolean,
): LicenceView {
  const nowWallMs = nowOf(context.clock);
  const { number, fileType } = showDetails(context, row);
  const recheck = findRecheck(row, policy, nowWallMs);
  return {
    licenceId: row.licence_id,
    number,
    scope: row.scope,
    state: row.state,
    expiresOn: row.expires_on,
    daysLeft: daysLeftUntil(row.expires_wall_ms, nowWallMs),
    fileType,
    uploadedBy: context.accounts.nameOf(row.uploaded_by),
    uploadedWallMs: row.uploaded_wall_ms,
    decidedBy: row.decided_by === null ? null : context.accounts.nameOf(row.decided_by),
    comment: row.comment,
    verifiedWallMs: row.verified_wall_ms,
    recheckWallMs: recheck?.deadlineWallMs ?? null,
    isRecheckDue: recheck !== undefined && recheck.dueWallMs <= nowWallMs,
    registryResult: row.registry_result,
    registryWallMs: row.registry_wall_ms,
    mayVerify,
  };
}

function describeCompletions(
  facts: Qualifications,
  agentId: string,
  nowWallMs: number,
): AgentView['completions'] {
  return (facts.agents[agentId]?.completions ?? []).map(({ courseId, wallMs }) => {
    const untilWallMs = findCourseValidUntil(facts, agentId, courseId) ?? 0;
    const validUntilWallMs = untilWallMs === Infinity ? null : untilWallMs;
    return { courseId, wallMs, validUntilWallMs, isValid: untilWallMs > nowWallMs };
  });
}

export async function readOverview(context: QualificationContext, actor: Actor): Promise<Overview> {
  const { directory, accounts, timeZone } = context;
  const nowWallMs = nowOf(context.clock);
  const [facts, courses, licences, overrides, isRegistrySet] = await Promise.all([
    readFacts(context),
    readCourses(context),
    readLicences(context, ["sealed <> ''"]),
    context.store.readLatest([OVERRIDES, nowWallMs]),
    hasRegistry(context),
  ]);
  const { transitionEndsWallMs: endsWallMs, recheckDays, isRecheckEnforced } = facts.policy;
  const describeAgent = (agent: VisibleAgent): AgentView => {
    const { agentId, isOwn } = agent;
    return {
      agentId,
      isOwn,
      queues: describeQueues(facts, courses, agent, nowWallMs),
      licences: licences
        .filter((row) => row.agent_id === agentId)
        .map((row) =>
          describeLicence(context, row, facts.policy, !isOwn && row.uploaded_by !== actor.accountId),
        ),
      completions: describeCompletions(facts, agentId, nowWallMs),
      overrides: overrides
        .filter((row) => row.agentId === agentId)
        .map((row) => ({ ...row, grantedBy: accounts.nameOf(row.grantedBy) })),
    };
  };
  return {
    policy: {
      transitionEndsOn: endsWallMs === null ? null : dayOf(endsWallMs - 1, timeZone),
      isInTransition: nowWallMs < (endsWallMs ?? Infinity),
      recheckDays,
      isRecheckEnforced,
      revision: revisionOf(facts.policy),
    },
    hasRegistry: isRegistrySet,
    rules: directory()
      .departments.map((department) => ruleOf(facts, department))
      .map((rule) => ({ ...rule, revision: revisionOf(rule) })),
    courses,
    agents: listVisibleAgents(context, actor).map(describeAgent),
  };
}

/** Every open page of an agent polls this, so it reads no licence rows and decrypts nothing. */
export async function readNotices(context: QualificationContext, actor: Actor): Promise<readonly Notice[]> {
  const nowWallMs = nowOf(context.clock);
  const facts = await readFacts(context);
  const courses = facts.rules.some(({ courseIds }) => courseIds.length > 0) ? await readCourses(context) : [];
  const describe = (agent: VisibleAgent): Notice => ({
    agentId: agent.agentId,
    isOwn: agent.isOwn,
    queues: describeQueues(facts, courses, agent, nowWallMs).filter(
      // An exemption has no end only in the first minute, until the transition period has been started.
      ({ isBarred, exemptUntilWallMs }) => isBarred || exemptUntilWallMs !== null,
    ),
    expiring: (facts.agents[agent.agentId]?.licences ?? []).flatMap(({ state, expiresWallMs }) => {
      const daysLeft = daysLeftUntil(expiresWallMs, nowWallMs);
      const isSoon = state === 'verified' && daysLeft >= 0 && daysLeft <= Math.max(...NOTICE_DAYS);
      return isSoon ? { expiresOn: dayOf(expiresWallMs - 1, context.timeZone), daysLeft } : [];
    }),
  });
  return listVisibleAgents(context, actor)
    .map(describe)
    .filter(({ queues, expiring }) => queues.length + expiring.length > 0);
}
