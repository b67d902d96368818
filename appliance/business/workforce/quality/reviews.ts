/** Quality reviews: the forms, sampling, scoring and the results. */
import { nowOf } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import { DepartmentSetting } from '../../base/department-settings.js';
import type { ServiceContext } from '../../base/context.js';
import type { Actor } from '../../base/model/actor.js';
import { findAgent, getDepartment } from '../../base/model/directory-lookups.js';
import { supervises } from '../../base/model/supervised.js';
import { DEFAULT_FORM, scoreOf, type Criterion, type Rating, type ReviewForm } from './model/review-form.js';
import {
  chooseCalls,
  findReview,
  listPending,
  listScored,
  planChange,
  planSample,
  summariseScores,
  type ReviewFilter,
  type ReviewRow,
} from './review-store.js';
import { ReviewInput, ReviewSummary, ReviewView } from './schemas.js';
import { qualityHints } from './model/hints.js';

/** Sampling reads every CDR of the period. */
const SAMPLE_DAYS_MAX = 93;
/** One grant can list this many calls. */
const PENDING_MAX = 100;

interface Selection {
  readonly from: number;
  readonly to: number;
  readonly agent?: string;
  readonly department?: string;
}

const formsOf = ({ store }: ServiceContext) => new DepartmentSetting<ReviewForm>(store, 'reviewForm');

function filterFor({ directory }: ServiceContext, actor: Actor, asked: Selection): ReviewFilter {
  const { from, to, agent: agentId, department } = asked;
  const ids = directory().departments.map(({ id }) => id);
  const departmentIds = ids.filter((id) => supervises(actor, [id]) && id === (department ?? id));
  return { from, to, departmentIds, agentId, ownAgentId: findAgent(directory(), actor.name)?.id ?? '' };
}

function summaryOf({ accounts }: ServiceContext, row: ReviewRow): ReviewSummary {
  const { callId, callWallMs, talkedMs, agentId, departmentId, score, passMark } = row;
  const reviewer = accounts.nameOf(row.reviewer);
  return { callId, callWallMs, talkedMs, agentId, departmentId, reviewer, score, passMark };
}

function mayScore(actor: Actor, row: ReviewRow): boolean {
  return row.reviewer === actor.accountId && supervises(actor, [row.departmentId]);
}

async function getReview({ store }: ServiceContext, callId: string, isAllowed: (row: ReviewRow) => boolean) {
  const row = await findReview(store, callId);
  if (row === undefined || row.state === 'skipped' || !isAllowed(row))
    throw requestErrors.PANEL_NOT_FOUND({ what: 'review', id: callId });
  return row;
}

async function change({ store, clock }: ServiceContext, changed: ReviewRow): Promise<void> {
  await store.writeOnce([planChange(changed, nowOf(clock))]);
  // Every encryption gives a different value, so the comment identifies this write.
  const stored = await findReview(store, changed.callId);
  if (stored?.comment !== changed.comment || stored.state !== changed.state)
    throw requestErrors.PANEL_CONFLICT({ what: 'the review' });
}

export async function readForm(context: ServiceContext, actor: Actor, departmentId: string) {
  getDepartment(context.directory(), departmentId, supervises(actor, [departmentId]));
  const { revision = 0, value = DEFAULT_FORM } = (await formsOf(context).readAll()).get(departmentId) ?? {};
  return { ...value, revision };
}

export async function saveForm(
  context: ServiceContext,
  actor: Actor,
  departmentId: string,
  { revision, ...value }: ReviewForm & { readonly revision: number },
): Promise<void> {
  getDepartment(context.directory(), departmentId, supervises(actor, [departmentId]));
  await formsOf(context).save(departmentId, { revision, value });
}

/** @returns The number of reviews that were added, or undefined if no call matches. */
export async function sampleCalls(
  context: ServiceContext,
  actor: Actor,
  asked: Selection & { readonly count: number },
): Promise<number | undefined> {
  const { store, clock } = context;
  const { accountId } = actor;
  if (asked.to < asked.from || asked.to - asked.from > SAMPLE_DAYS_MAX * DAY_MS)
    throw badField('to', 'the period is empty or too long', qualityHints.threeMonths.en);
  const before = (await listPending(store, accountId)).length;
  if (before + asked.count > PENDING_MAX)
    throw badField('count', 'too many reviews would be pending', qualityHints.tooManyPending.en);
  const calls = await chooseCalls(store, filterFor(context, actor, asked), asked.count);
  if (calls.length === 0) return undefined;
  const stored = await formsOf(context).readAll();
  const statements = calls.map((call) =>
    planSample(call, stored.get(call.departmentId)?.value ?? DEFAULT_FORM, accountId, nowOf(clock)),
  );
  await store.writeOnce(statements);
  return (await listPending(store, accountId)).length - before;
}

export async function listOwnPending(context: ServiceContext, actor: Actor): Promise<ReviewSummary[]> {
  const rows = await listPending(context.store, actor.accountId);
  return rows.filter((row) => mayScore(actor, row)).map((row) => summaryOf(context, row));
}

export async function readScores(context: ServiceContext, actor: Actor, asked: Selection) {
  const { store } = context;
  const filter = filterFor(context, actor, asked);
  const [agents, rows] = await Promise.all([summariseScores(store, filter), listScored(store, filter)]);
  return { agents, reviews: rows.map((row) => summaryOf(context, row)) };
}

export async function viewReview(context: ServiceContext, actor: Actor, callId: string): Promise<ReviewView> {
  const ownId = findAgent(context.directory(), actor.name)?.id;
  const isVisible = ({ state, agentId, departmentId }: ReviewRow): boolean =>
    supervises(actor, [departmentId]) || (state === 'scored' && agentId === ownId);
  const row = await getReview(context, callId, isVisible);
  return {
    ...summaryOf(context, row),
    revision: row.revision,
    criteria: JSON.parse(row.criteria) as Criterion[],
    ratings: JSON.parse(row.ratings) as Rating[],
    comment: context.dataKey.decrypt('quality_reviews.comment', row.comment),
    mayScore: mayScore(actor, row),
  };
}

/** @param checkGrant Throws unless the reviewer has been granted the recording. A correction needs no grant. */
export async function scoreReview(
  context: ServiceContext,
  actor: Actor,
  callId: string,
  { ratings, comment, revision }: ReviewInput,
  checkGrant: (review: ReviewSummary) => void,
): Promise<{ readonly before: number | null; readonly score: number }> {
  const row = await getReview(context, callId, (one) => mayScore(actor, one));
  if (row.state === 'pending') checkGrant(row);
  const criteria = JSON.parse(row.criteria) as Criterion[];
  const score = scoreOf({ passMark: row.passMark, criteria }, ratings);
  if (score === undefined || ratings.length !== criteria.length)
    throw badField('ratings', 'they do not match the form', qualityHints.allRated.en);
  await change(context, {
    ...row,
    revision,
    state: 'scored',
    ratings: JSON.stringify(ratings),
    score,
    comment: context.dataKey.encrypt('quality_reviews.comment', comment),
  });
  return { before: row.score, score };
}

export async function skipReview(context: ServiceContext, actor: Actor, callId: string): Promise<void> {
  const row = await getReview(context, callId, (one) => one.state === 'pending' && mayScore(actor, one));
  await change(context, { ...row, state: 'skipped' });
}
