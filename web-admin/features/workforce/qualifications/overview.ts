/** Describes licences, training and eligibility for an account. */
import { dayOf, daysLeftUntil } from '#cluster/base/calendar.js';
import { nowOf } from '#cluster/base/clock.js';
import {
  decideEligibility,
  findCourseValidUntil,
  ruleOf,
  type QualificationPolicy,
  type Qualifications,
} from '#cluster/qualifications/eligibility.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import { NOTICE_DAYS } from '#firmware-config/schema/qualifications.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import { listVisibleAgents, type VisibleAgent } from './access.js';
import type { AgentView, LicenceView, Notice, Overview, QueueStanding } from './api.js';
import { findRecheck, readFacts, readLicences, showDetails, type LicenceRow } from './qualification-store.js';
import { hasRegistry } from './registry.js';

type Courses = Overview['courses'];

async function readCourses(parts: RouteParts): Promise<Courses> {
  const sql = `SELECT course_id, title, valid_days, is_archived, json_array_length(questions) AS count
    FROM courses ORDER BY is_archived, title`;
  return (await parts.store.readLatest([sql])).map((row) => ({
    courseId: String(row['course_id']),
    title: String(row['title']),
    validDays: row['valid_days'] === null ? null : Number(row['valid_days']),
    questionCount: Number(row['count']),
    isArchived: row['is_archived'] === 1,
  }));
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
  parts: RouteParts,
  row: LicenceRow,
  policy: QualificationPolicy,
  mayVerify: boolean,
): LicenceView {
  const { cache } = parts.identity.options;
  const nowWallMs = nowOf(parts.clock);
  const { number, fileType } = showDetails(parts, row);
  const recheck = findRecheck(row, policy, nowWallMs);
  return {
    licenceId: row.licence_id,
    number,
    scope: row.scope,
    state: row.state,
    expiresOn: row.expires_on,
    daysLeft: daysLeftUntil(row.expires_wall_ms, nowWallMs),
    fileType,
    uploadedBy: cache.nameOf(row.uploaded_by),
    uploadedWallMs: row.uploaded_wall_ms,
    decidedBy: row.decided_by === null ? null : cache.nameOf(row.decided_by),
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

export async function readOverview(parts: RouteParts, account: AccountRecord): Promise<Overview> {
  const { live, identity, settings } = parts;
  const nowWallMs = nowOf(parts.clock);
  const [facts, courses, licences, overrides, isRegistrySet] = await Promise.all([
    readFacts(parts),
    readCourses(parts),
    readLicences(parts, ["sealed <> ''"]),
    parts.store.readLatest(['SELECT * FROM qualification_overrides WHERE until_wall_ms > ?', nowWallMs]),
    hasRegistry(parts),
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
          describeLicence(parts, row, facts.policy, !isOwn && row.uploaded_by !== account.accountId),
        ),
      completions: describeCompletions(facts, agentId, nowWallMs),
      overrides: overrides
        .filter((row) => row['agent_id'] === agentId)
        .map((row) => ({
          departmentId: String(row['department']),
          untilWallMs: Number(row['until_wall_ms']),
          grantedBy: identity.options.cache.nameOf(String(row['granted_by'])),
          reason: String(row['reason']),
        })),
    };
  };
  return {
    policy: {
      transitionEndsOn: endsWallMs === null ? null : dayOf(endsWallMs - 1, settings.zone),
      isInTransition: nowWallMs < (endsWallMs ?? Infinity),
      recheckDays,
      isRecheckEnforced,
    },
    hasRegistry: isRegistrySet,
    rules: live.directory.departments.map((department) => {
      const rule = ruleOf(facts, department);
      return { ...rule, scopes: [...rule.scopes], courseIds: [...rule.courseIds] };
    }),
    courses,
    agents: listVisibleAgents(parts, account).map(describeAgent),
  };
}

/** Every open page of an agent polls this, so it reads no licence rows and decrypts nothing. */
export async function readNotices(parts: RouteParts, account: AccountRecord): Promise<readonly Notice[]> {
  const nowWallMs = nowOf(parts.clock);
  const facts = await readFacts(parts);
  const courses = facts.rules.some(({ courseIds }) => courseIds.length > 0) ? await readCourses(parts) : [];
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
      return isSoon ? { expiresOn: dayOf(expiresWallMs - 1, parts.settings.zone), daysLeft } : [];
    }),
  });
  return listVisibleAgents(parts, account)
    .map(describe)
    .filter(({ queues, expiring }) => queues.length + expiring.length > 0);
}
