/** The `quality_reviews` table. A call has at most one review, which holds its own copy of the form. */
import type { SqlValue, Statement } from '#cluster/store/store-port.js';
import { LISTED, type Store } from '#cluster/store/store.js';
import type { AgentScores } from './api.js';
import type { ReviewForm } from './model/review-form.js';

/** Shorter calls are mostly wrong numbers and transfers, with nothing to score. */
const TALKED_MS_MIN = 10_000;
const WEEK_MS = 7 * 86_400_000;

export interface SampledCall {
  readonly call_id: string;
  /** When the call was answered. */
  readonly call_wall_ms: number;
  readonly talked_ms: number;
  readonly agent: string;
  readonly department: string;
}

export interface ReviewRow extends SampledCall {
  /** An account ID. */
  readonly reviewer: string;
  readonly state: 'pending' | 'scored' | 'skipped';
  readonly revision: number;
  readonly pass_mark: number;
  /** JSON, like `ratings`. */
  readonly criteria: string;
  readonly ratings: string;
  readonly score: number | null;
  /** Encrypted, or empty while the review is pending. */
  readonly comment: string;
}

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
export async function chooseCalls(
  store: Store,
  filter: ReviewFilter,
  count: number,
): Promise<readonly SampledCall[]> {
  const { from, to, departmentIds, agentId = null, ownAgentId } = filter;
  const sql = `SELECT call_id, answered_wall_ms AS call_wall_ms, talked_ms, agent, department FROM calls
    WHERE opened_wall_ms BETWEEN ? AND ? AND department IN ${LISTED} AND agent = IFNULL(?, agent) AND agent <> ?
      AND answered_wall_ms IS NOT NULL AND talked_ms >= ?
      AND EXISTS (SELECT 1 FROM recording_parts WHERE call_id = calls.call_id)
      AND NOT EXISTS (SELECT 1 FROM quality_reviews WHERE call_id = calls.call_id)
      AND NOT EXISTS (SELECT 1 FROM call_steps WHERE call_id = calls.call_id AND kind = 'answered'
        AND json_extract(detail, '$.agent') <> calls.agent)
    ORDER BY random() LIMIT ?`;
  const values = [from, to, JSON.stringify(departmentIds), agentId, ownAgentId, TALKED_MS_MIN, count];
  return (await store.readReplica([sql, ...values])) as unknown as readonly SampledCall[];
}

/** Plans a pending review. It has no effect if the call has been sampled in the meantime. */
export function planSample(call: SampledCall, form: ReviewForm, reviewer: string, wallMs: number): Statement {
  return [
    `INSERT INTO quality_reviews (call_id, call_wall_ms, talked_ms, agent, department, reviewer, pass_mark, criteria,
      changed_wall_ms) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING`,
    call.call_id,
    call.call_wall_ms,
    call.talked_ms,
    call.agent,
    call.department,
    reviewer,
    form.passMark,
    JSON.stringify(form.criteria),
    Math.floor(wallMs),
  ];
}

type ReviewChange = Pick<ReviewRow, 'call_id' | 'revision' | 'state' | 'ratings' | 'score' | 'comment'>;

/** Plans a change that has no effect unless the review still has the given revision. */
export function planChange(change: ReviewChange, wallMs: number): Statement {
  return [
    `UPDATE quality_reviews SET state = ?, ratings = ?, score = ?, comment = ?, changed_wall_ms = ?,
      revision = revision + 1 WHERE call_id = ? AND revision = ?`,
    change.state,
    change.ratings,
    change.score,
    change.comment,
    Math.floor(wallMs),
    change.call_id,
    change.revision,
  ];
}

async function select(
  store: Store,
  condition: string,
  ...values: readonly SqlValue[]
): Promise<readonly ReviewRow[]> {
  const rows = await store.readLatest([`SELECT * FROM quality_reviews WHERE ${condition}`, ...values]);
  return rows as unknown as readonly ReviewRow[];
}

export async function findReview(store: Store, callId: string): Promise<ReviewRow | undefined> {
  return (await select(store, 'call_id = ?', callId))[0];
}

export function listPending(store: Store, reviewer: string): Promise<readonly ReviewRow[]> {
  return select(store, "state = 'pending' AND reviewer = ? ORDER BY call_wall_ms", reviewer);
}

function scoredIn({ from, to, departmentIds, agentId, ownAgentId }: ReviewFilter): Statement {
  return [
    `state = 'scored' AND call_wall_ms BETWEEN ? AND ? AND (department IN ${LISTED} OR agent = ?)
      AND agent = IFNULL(?, agent)`,
    from,
    to,
    JSON.stringify(departmentIds),
    ownAgentId,
    agentId ?? null,
  ];
}

export function listScored(store: Store, filter: ReviewFilter): Promise<readonly ReviewRow[]> {
  const [condition, ...values] = scoredIn(filter);
  return select(store, `${condition} ORDER BY call_wall_ms DESC LIMIT 200`, ...values);
}

interface WeekRow {
  readonly agent: string;
  readonly week: number;
  readonly reviews: number;
  readonly passed: number;
  readonly total: number;
}

export async function summariseScores(store: Store, filter: ReviewFilter): Promise<readonly AgentScores[]> {
  const [condition, ...values] = scoredIn(filter);
  const sql = `SELECT agent, CAST((call_wall_ms - ?) / ? AS INTEGER) AS week, COUNT(*) AS reviews,
      SUM(score >= pass_mark) AS passed, SUM(score) AS total
    FROM quality_reviews WHERE ${condition} GROUP BY agent, week ORDER BY agent, week`;
  const rows = (await store.readLatest([
    sql,
    filter.from,
    WEEK_MS,
    ...values,
  ])) as unknown as readonly WeekRow[];
  return [...new Set(rows.map(({ agent }) => agent))].map((agentId) => {
    const own = rows.filter(({ agent }) => agent === agentId);
    const sum = (name: 'reviews' | 'passed' | 'total'): number =>
      own.reduce((all, row) => all + row[name], 0);
    return {
      agentId,
      reviews: sum('reviews'),
      passed: sum('passed'),
      average: sum('total') / sum('reviews'),
      weeks: own.map(({ week, total, reviews }) => ({
        fromWallMs: filter.from + week * WEEK_MS,
        average: total / reviews,
      })),
    };
  });
}
