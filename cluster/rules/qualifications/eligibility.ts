/** Decides whether an agent may take the calls of a queue. Pure; routing and the panel use the same rules. */
import { DAY_MS } from '../../base/durations.js';
import type { GapReason, LicenceScope, LicenceState } from '../../schema/qualifications.js';

export interface QualificationPolicy {
  /** Until then, an agent who has never had a licence verified needs none. Null if no end has been set yet. */
  readonly transitionEndsWallMs: number | null;
  /** A licence must be verified again after this many days. */
  readonly recheckDays: number;
  /** Whether a licence stops being valid when its re-verification is overdue. */
  readonly isRecheckEnforced: boolean;
}

export interface QueueRule {
  readonly departmentId: string;
  /** A clinical queue requires a valid licence. */
  readonly isClinical: boolean;
  /** The accepted scopes; empty for any. */
  readonly scopes: readonly LicenceScope[];
  readonly courseIds: readonly string[];
}

export interface LicenceFacts {
  readonly scope: LicenceScope;
  readonly state: LicenceState;
  readonly expiresWallMs: number;
  readonly verifiedWallMs: number | null;
}

export interface AgentFacts {
  readonly licences: readonly LicenceFacts[];
  /** The latest completion of each course. */
  readonly completions: readonly { readonly courseId: string; readonly wallMs: number }[];
  readonly overrides: readonly { readonly departmentId: string; readonly untilWallMs: number }[];
}

/**
 * Everything that routing needs, as plain JSON without licence numbers. It holds deadlines instead of verdicts, so a copy
 * stays correct while the store is unavailable.
 */
export interface Qualifications {
  /** Changes with every write. */
  readonly stamp: string;
  readonly changedWallMs: number;
  readonly policy: QualificationPolicy;
  readonly rules: readonly QueueRule[];
  readonly courses: readonly { readonly courseId: string; readonly validDays: number | null }[];
  /** Keyed by agent ID. */
  readonly agents: Readonly<Record<string, AgentFacts>>;
}

export interface Queue {
  readonly id: string;
  /** The queue is the destination of an emergency number. */
  readonly isEmergency?: boolean | undefined;
}

export interface Gap {
  readonly reason: GapReason;
  readonly courseId?: string;
}

export interface Eligibility {
  /** The requirements that the agent does not meet. */
  readonly gaps: readonly Gap[];
  /** Why the agent gets the queue's calls despite the gaps. */
  readonly exemption: 'override' | 'transition' | null;
  readonly isBarred: boolean;
}

export const NO_QUALIFICATIONS: Qualifications = {
  stamp: '',
  changedWallMs: 0,
  policy: { transitionEndsWallMs: null, recheckDays: 180, isRecheckEnforced: false },
  rules: [],
  courses: [],
  agents: {},
};

const NO_FACTS: AgentFacts = { licences: [], completions: [], overrides: [] };
/** The clinical departments of the example routing. Emergency departments are clinical whatever their ID. */
const CLINICAL_BY_DEFAULT: readonly string[] = ['fever-clinic', 'pharmacy'];
/** If an agent has several licences and none is valid, the first of these reasons is reported. */
const LICENCE_GAPS: readonly GapReason[] = [
  'licencePending',
  'licenceRevoked',
  'recheckOverdue',
  'licenceRejected',
  'licenceExpired',
];

export function ruleOf({ rules }: Qualifications, { id, isEmergency = false }: Queue): QueueRule {
  const isClinical = isEmergency || CLINICAL_BY_DEFAULT.includes(id);
  const stored = rules.find(({ departmentId }) => departmentId === id);
  return stored ?? { departmentId: id, isClinical, scopes: [], courseIds: [] };
}

/** Returns why a licence is not valid, or undefined if it is. */
function findLicenceGap(
  { state, expiresWallMs, verifiedWallMs }: LicenceFacts,
  { recheckDays, isRecheckEnforced }: QualificationPolicy,
  nowWallMs: number,
): GapReason | undefined {
  if (state === 'replaced') return 'licenceMissing';
  if (state === 'revoked') return 'licenceRevoked';
  if (state === 'rejected') return 'licenceRejected';
  if (expiresWallMs <= nowWallMs) return 'licenceExpired';
  if (state === 'pending') return 'licencePending';
  const isOverdue = (verifiedWallMs ?? 0) + recheckDays * DAY_MS <= nowWallMs;
  return isRecheckEnforced && isOverdue ? 'recheckOverdue' : undefined;
}

function licenceGaps(
  licences: readonly LicenceFacts[],
  { isClinical, scopes }: QueueRule,
  policy: QualificationPolicy,
  nowWallMs: number,
): readonly Gap[] {
  const gapOf = (licence: LicenceFacts): GapReason | undefined => findLicenceGap(licence, policy, nowWallMs);
  const gaps = licences.filter(({ scope }) => scopes.length === 0 || scopes.includes(scope)).map(gapOf);
  if (!isClinical || gaps.includes(undefined)) return [];
  const otherwise = licences.map(gapOf).includes(undefined) ? 'licenceScope' : 'licenceMissing';
  return [{ reason: LICENCE_GAPS.find((reason) => gaps.includes(reason)) ?? otherwise }];
}

/** Returns until when an agent's completion of a course counts: Infinity for ever, undefined if there is none. */
export function findCourseValidUntil(
  { agents, courses }: Qualifications,
  agentId: string,
  courseId: string,
): number | undefined {
  const completion = agents[agentId]?.completions.find((one) => one.courseId === courseId);
  const validDays = courses.find((one) => one.courseId === courseId)?.validDays ?? Infinity;
  return completion === undefined ? undefined : completion.wallMs + validDays * DAY_MS;
}

export function decideEligibility(
  qualifications: Qualifications,
  agentId: string,
  queue: Queue,
  nowWallMs: number,
): Eligibility {
  const { policy, agents } = qualifications;
  const { licences, overrides } = agents[agentId] ?? NO_FACTS;
  const rule = ruleOf(qualifications, queue);
  const courseGaps = rule.courseIds.flatMap((courseId): readonly Gap[] => {
    const untilWallMs = findCourseValidUntil(qualifications, agentId, courseId);
    if (untilWallMs === undefined) return [{ reason: 'courseMissing', courseId }];
    return untilWallMs > nowWallMs ? [] : [{ reason: 'courseExpired', courseId }];
  });
  const gaps = [...licenceGaps(licences, rule, policy, nowWallMs), ...courseGaps];
  if (gaps.length === 0) return { gaps, exemption: null, isBarred: false };
  const isInTransition =
    nowWallMs < (policy.transitionEndsWallMs ?? Infinity) &&
    licences.every(({ state, verifiedWallMs }) => verifiedWallMs === null && state !== 'revoked');
  if (isInTransition && courseGaps.length === 0) return { gaps, exemption: 'transition', isBarred: false };
  const isOverridden = overrides.some((one) => one.departmentId === queue.id && one.untilWallMs > nowWallMs);
  return { gaps, exemption: isOverridden ? 'override' : null, isBarred: !isOverridden };
}

/** Returns the IDs of the queues whose calls the agent may not take. */
export function listBarredQueues(
  qualifications: Qualifications,
  agentId: string,
  queues: readonly Queue[],
  nowWallMs: number,
): readonly string[] {
  return queues
    .filter((queue) => decideEligibility(qualifications, agentId, queue, nowWallMs).isBarred)
    .map(({ id }) => id);
}

/** Whether a licence that has expired or was revoked bars the agent from one of the queues. */
export function hasLapsedLicence(
  qualifications: Qualifications,
  agentId: string,
  queues: readonly Queue[],
  nowWallMs: number,
): boolean {
  return queues
    .map((queue) => decideEligibility(qualifications, agentId, queue, nowWallMs))
    .some(
      ({ isBarred, gaps }) =>
        isBarred && gaps.some(({ reason }) => reason === 'licenceExpired' || reason === 'licenceRevoked'),
    );
}
