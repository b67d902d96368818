/** The `quality_reviews` table. A call has at most one review, which holds its own copy of the form. */
import { DAY_MS } from '#cluster/base/durations.js';
import { sum } from '#cluster/base/lists.js';
import type { ResultRow } from '#cluster/store/result-rows.js';
import type { Statement } from '#cluster/store/store-port.js';
import { LISTED, type Store } from '#cluster/store/store.js';
import type { ReviewForm } from './model/review-form.js';
import { ReviewSummary, type AgentScores } from './schemas.js';

declare module '#cluster/store/table-rows.js' {
  interface ColumnValues {
    'quality_reviews.state': 'pending' | 'scored' | 'skipped';
  }
}

/** Shorter calls are mostly wrong numbers and transfers, with nothing to score. */
const TALKED_MS_MIN = 10_000;
const WEEK_MS = 7 * DAY_MS;

/** In `calls` they may be null, but not for a call that can be reviewed. */
const CALL_COLUMNS = `call_id AS callId, talked_ms AS talkedMs /* number */, agent AS agentId /* string */,
  department AS departmentId /* string */`;
const REVIEWS = `SELECT ${CALL_COLUMNS}, call_wall_ms AS callWallMs, pass_mark AS passMark, reviewer, state, revision,
  criteria, ratings, score, comment FROM quality_reviews`;

/** `callWallMs` is when the call was answered. */
type SampledCall = Omit<ReviewSummary, 'reviewer' | 'score' | 'passMark'>;

/** `reviewer` is an account ID, and `criteria` and `ratings` are JSON. `comment` is encrypted, or empty while pending. */
export type ReviewRow = ResultRow<typeof REVIEWS>;

export interface ReviewFilter {
  readonly from: number;
  readonly to: number;
  readonly departmentIds: readonly string[];
  /** Only this agent's calls. */
  readonly agentId: string | undefined;
  /** The user's own agent, whose reviews are visible in any department and whose calls are never sampled. */
  readonly ownAgentId: string;
}

/** Chooses recorded queue calls at random. A call that two agents shared is left out, because a score has one owner. */
export function chooseCalls(
  store: Store,
  filter: ReviewFilter,
  count: number,
): Promise<readonly SampledCall[]> {
  const { from, to, departmentIds, agentId = null, ownAgentId } = filter;
  const sql = `SELECT ${CALL_COLUMNS}, answered_wall_ms AS callWallMs /* number */ FROM calls
    WHERE opened_wall_ms BETWEEN ? AND ? AND department IN ${LISTED} AND agent = IFNULL(?, agent) AND agent <> ?
      AND answered_wall_ms IS NOT NULL AND talked_ms >= ?
      AND EXISTS (SELECT 1 FROM recording_parts WHERE call_id = calls.call_id)
      AND NOT EXISTS (SELECT 1 FROM quality_reviews WHERE call_id = calls.call_id)
      AND NOT EXISTS (SELECT 1 FROM call_steps WHERE call_id = calls.call_id AND kind = 'answered'
        AND json_extract(detail, '$.agent') <> calls.agent)
    ORDER BY random() LIMIT ?`;
  const values = [from, to, JSON.stringify(departmentIds), agentId, ownAgentId, TALKED_MS_MIN, count];
  return store.readReplica([sql, ...values]);
}

/** Plans a pending review. It has no effect if the call has been sampled in the meantime. */
export function planSample(call: SampledCall, form: ReviewForm, reviewer: string, wallMs: number): Statement {
  const { callId, callWallMs, talkedMs, agentId, departmentId } = call;
  const sql = `INSERT INTO quality_reviews (call_id, call_wall_ms, talked_ms, agent, department, reviewer, pass_mark, criteria,
    changed_wall_ms) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING`;
  const criteria = JSON.stringify(form.criteria);
  return [
    sql,
    callId,
    callWallMs,
    talkedMs,
    agentId,
    departmentId,
    reviewer,
    form.passMark,
    criteria,
    wallMs,
  ];
}

type ReviewChange = Pick<ReviewRow, 'callId' | 'revision' | 'state' | 'ratings' | 'score' | 'comment'>;

/** Plans a change that has no effect unless the review still has the given revision. */
export function planChange(change: ReviewChange, wallMs: number): Statement {
  const { callId, revision, state, ratings, score, comment } = change;
  const sql = `UPDATE quality_reviews SET state = ?, ratings = ?, score = ?, comment = ?, changed_wall_ms = ?,
    revision = revision + 1 WHERE call_id = ? AND revision = ?`;
  return [sql, state, ratings, score, comment, wallMs, callId, revision];
}

export async function findReview(store: Store, callId: string): Promise<ReviewRow | undefined> {
  return (await store.readLatest([`${REVIEWS} WHERE call_id = ?`, callId]))[0];
}

export function listPending(store: Store, reviewer: string): Promise<readonly ReviewRow[]> {
  const sql = `${REVIEWS} WHERE state = 'pending' AND reviewer = ? ORDER BY call_wall_ms`;
  return store.readLatest([sql, reviewer]);
}

function scoredIn({ from, to, departmentIds, agentId, ownAgentId }: ReviewFilter): Statement {
  const sql = `state = 'scored' AND call_wall_ms BETWEEN ? AND ? AND (department IN ${LISTED} OR agent = ?)
    AND agent = IFNULL(?, agent)`;
  return [sql, from, to, JSON.stringify(departmentIds), ownAgentId, agentId ?? null];
}

export function listScored(store: Store, filter: ReviewFilter): Promise<readonly ReviewRow[]> {
  const [condition, ...values] = scoredIn(filter);
  return store.readLatest([`${REVIEWS} WHERE ${condition} ORDER BY call_wall_ms DESC LIMIT 200`, ...values]);
}

export async function summariseScores(store: Store, filter: ReviewFilter): Promise<readonly AgentScores[]> {
  const [condition, ...values] = scoredIn(filter);
  const sql =
    `SELECT agent, CAST((call_wall_ms - ?) / ? AS INTEGER) AS week /* number */, COUNT(*) AS reviews,
      SUM(score >= pass_mark) AS passed /* number */, SUM(score) AS total /* number */
    FROM quality_reviews WHERE ${condition} GROUP BY agent, week ORDER BY agent, week` as const;
  const rows = await store.readLatest([sql, filter.from, WEEK_MS, ...values]);
  return [...new Set(rows.map(({ agent }) => agent))].map((agentId) => {
    const own = rows.filter(({ agent }) => agent === agentId);
    const sumOf = (name: 'reviews' | 'passed' | 'total'): number => sum(own.map((row) => row[name]));
    return {
      agentId,
      reviews: sumOf('reviews'),
      passed: sumOf('passed'),
      average: sumOf('total') / sumOf('reviews'),
      weeks: own.map(({ week, total, reviews }) => ({
        fromWallMs: filter.from + week * WEEK_MS,
        average: total / reviews,
      })),
    };
  });
}
