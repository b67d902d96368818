/** Reads the facts on which eligibility is decided from the store. */
import type { ReadRows, ResultRow } from './result-rows.js';
import {
  NO_QUALIFICATIONS,
  type AgentFacts,
  type QualificationPolicy,
  type Qualifications,
  type QueueRule,
} from '../rules/qualifications/eligibility.js';

const TABLES = [
  'licences',
  'courses',
  'course_attempts',
  'qualification_overrides',
  'qualification_settings',
];
const CHANGES = TABLES.map((table) => `SELECT changed_wall_ms AS at FROM ${table}`).join(' UNION ALL ');
const STAMP =
  `SELECT COUNT(*) || ' ' || COALESCE(SUM(at), 0) AS stamp, COALESCE(MAX(at), 0) AS changed FROM (${CHANGES})` as const;

/** One statement, so that all parts are from the same moment. */
const FACTS = `SELECT stamp /* string */, changed /* number */,
  (SELECT json FROM qualification_settings WHERE name = 'policy') AS policy,
  (SELECT json_group_array(json(json)) FROM qualification_settings WHERE name LIKE 'queue:%') AS rules /* string */,
  (SELECT json_group_array(json_object('courseId', course_id, 'validDays', valid_days)) FROM courses) AS courses /* string */,
  (SELECT json_group_array(json_array(agent_id, 'licences', json_object('scope', scope, 'state', state,
      'expiresWallMs', expires_wall_ms, 'verifiedWallMs', verified_wall_ms)))
    FROM licences WHERE state <> 'replaced') AS licences /* string */,
  (SELECT json_group_array(json_array(agent_id, 'completions', json_object('courseId', course_id, 'wallMs', at)))
    FROM (SELECT agent_id, course_id, MAX(wall_ms) AS at FROM course_attempts WHERE is_passed GROUP BY 1, 2)) AS completions /* string */,
  (SELECT json_group_array(json_array(agent_id, 'overrides',
      json_object('departmentId', department, 'untilWallMs', until_wall_ms)))
    FROM qualification_overrides) AS overrides /* string */
  FROM (${STAMP})` as const;

const LISTS = ['licences', 'completions', 'overrides'] as const;
type List = (typeof LISTS)[number];

function groupByAgent(row: ResultRow<typeof FACTS>): Qualifications['agents'] {
  const agents = new Map<string, Record<List, unknown[]>>();
  const entries = LISTS.flatMap((list) => JSON.parse(row[list]) as [string, List, unknown][]);
  for (const [agentId, list, fact] of entries) {
    const facts = agents.get(agentId) ?? { licences: [], completions: [], overrides: [] };
    facts[list].push(fact);
    agents.set(agentId, facts);
  }
  return Object.fromEntries(agents) as Record<string, AgentFacts>;
}

/**
 * @param known The result of an earlier call. It is returned if nothing has changed, which takes one small query.
 * @throws The error of `query`.
 */
export async function readQualifications(
  query: ReadRows,
  known = NO_QUALIFICATIONS,
): Promise<Qualifications> {
  const [current] = await query([STAMP]);
  if (current?.stamp === known.stamp) return known;
  const [row] = await query([FACTS]);
  if (row === undefined) return known;
  const { policy } = row;
  return {
    stamp: row.stamp,
    changedWallMs: row.changed,
    policy:
      typeof policy === 'string' ? (JSON.parse(policy) as QualificationPolicy) : NO_QUALIFICATIONS.policy,
    rules: JSON.parse(row.rules) as readonly QueueRule[],
    courses: JSON.parse(row.courses) as Qualifications['courses'],
    agents: groupByAgent(row),
  };
}
