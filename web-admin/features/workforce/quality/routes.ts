/** Routes for quality reviews: the forms, sampling, scoring and the results. */
import { findAgent } from '#appliance/business/base/model/directory-lookups.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import { DepartmentSetting } from '#cluster/store/department-settings.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import { supervises } from '#appliance/business/base/model/supervised.js';
import { panelErrors } from '#web-admin/errors.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { recentRequests } from '../../recording/recordings/access-rules.js';
import { requestsFor, stateOf } from '../../recording/recordings/model/access-request.js';
import type { ReviewSummary } from './api.js';
import { addDemoReviews } from './demo-reviews.js';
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

/** Sampling reads every CDR of the period. */
const SAMPLE_DAYS_MAX = 93;
/** One grant can list this many calls. */
const PENDING_MAX = 100;

function ownAgentId({ live }: RouteParts, account: AccountRecord): string {
  return findAgent(live.directory, account.name)?.id ?? '';
}

function filterFor(
  parts: RouteParts,
  account: AccountRecord,
  asked: {
    readonly from: number;
    readonly to: number;
    readonly agent?: string;
    readonly department?: string;
  },
): ReviewFilter {
  const departmentIds = parts.live.directory.departments
    .map(({ id }) => id)
    .filter((id) => supervises(account, [id]) && id === (asked.department ?? id));
  return {
    from: asked.from,
    to: asked.to,
    departmentIds,
    agentId: asked.agent,
    ownAgentId: ownAgentId(parts, account),
  };
}

function summaryOf({ identity }: RouteParts, row: ReviewRow): ReviewSummary {
  return {
    callId: row.call_id,
    callWallMs: row.call_wall_ms,
    talkedMs: row.talked_ms,
    agentId: row.agent,
    departmentId: row.department,
    reviewer: identity.options.cache.findAccount(row.reviewer)?.displayName ?? row.reviewer,
    score: row.score,
    passMark: row.pass_mark,
  };
}

function mayScore(account: AccountRecord, row: ReviewRow): boolean {
  return row.reviewer === account.accountId && supervises(account, [row.department]);
}

/** Returns the account's requests for the recording of a reviewed call, the most useful first. */
function requestsOf(parts: RouteParts, { accountId }: AccountRecord, row: ReviewRow) {
  const startedWallMs = row.call_wall_ms;
  const span = { callId: row.call_id, startedWallMs, endedWallMs: startedWallMs + row.talked_ms };
  return requestsFor(recentRequests(parts), accountId, span, parts.clock.wallMs());
}

function addForms(
  routes: RouteRegistry,
  { live, identity }: RouteParts,
  forms: DepartmentSetting<ReviewForm>,
): void {
  const checkDepartment = (account: AccountRecord, id: string): void => {
    if (!supervises(account, [id]) || !live.directory.departments.some((one) => one.id === id))
      throw requestErrors.PANEL_NOT_FOUND({ what: 'department', id });
  };
  routes.add('GET /api/quality/forms/:department', async ({ params: { department }, session }) => {
    checkDepartment(session.account, department);
    const { revision = 0, value = DEFAULT_FORM } = (await forms.readAll()).get(department) ?? {};
    return { ...value, revision };
  });
  routes.add('POST /api/quality/forms/:department', async ({ params: { department }, body, session }) => {
    checkDepartment(session.account, department);
    const { revision, ...value } = body;
    await forms.save(department, { revision, value });
    identity.audit(session.account.accountId, 'reviewFormChanged', department, 'done', {});
    return { done: true };
  });
}

function addSampling(routes: RouteRegistry, parts: RouteParts, forms: DepartmentSetting<ReviewForm>): void {
  const { store, identity, clock } = parts;
  routes.add('POST /api/quality/samples', async ({ body, session: { account } }) => {
    const { accountId } = account;
    if (body.to < body.from || body.to - body.from > SAMPLE_DAYS_MAX * DAY_MS)
      throw badField('to', 'the period is empty or too long', 'Choose a period of at most three months.');
    const before = (await listPending(store, accountId)).length;
    if (before + body.count > PENDING_MAX)
      throw badField(
        'count',
        'too many reviews would be pending',
        'Score or skip some calls first; at most 100 can be pending.',
      );
    const calls = await chooseCalls(store, filterFor(parts, account, body), body.count);
    if (calls.length === 0) return { sampled: 0 };
    const stored = await forms.readAll();
    const statements = calls.map((call) =>
      planSample(call, stored.get(call.department)?.value ?? DEFAULT_FORM, accountId, clock.wallMs()),
    );
    await store.writeOnce(statements);
    const sampled = (await listPending(store, accountId)).length - before;
    identity.audit(accountId, 'callsSampled', body.agent ?? body.department ?? '', 'done', {
      sampled: String(sampled),
    });
    return { sampled };
  });
  routes.add('GET /api/quality/pending', async ({ session: { account } }) =>
    (await listPending(store, account.accountId))
      .filter((row) => mayScore(account, row))
      .map((row) => {
        const [request] = requestsOf(parts, account, row);
        return {
          ...summaryOf(parts, row),
          access: request === undefined ? 'none' : stateOf(request, clock.wallMs()),
        };
      }),
  );
}

function addReviews(routes: RouteRegistry, parts: RouteParts): void {
  const { store, identity, clock, dataKey } = parts;
  const getReview = async (callId: string, isAllowed: (row: ReviewRow) => boolean): Promise<ReviewRow> => {
    const row = await findReview(store, callId);
    if (row === undefined || row.state === 'skipped' || !isAllowed(row))
      throw requestErrors.PANEL_NOT_FOUND({ what: 'review', id: callId });
    return row;
  };
  const change = async (changed: ReviewRow): Promise<void> => {
    await store.writeOnce([planChange(changed, clock.wallMs())]);
    // Every encryption gives a different value, so the comment identifies this write.
    const stored = await findReview(store, changed.call_id);
    if (stored?.comment !== changed.comment || stored.state !== changed.state)
      throw requestErrors.PANEL_CONFLICT({ what: 'the review' });
  };
  routes.add('GET /api/quality/reviews/:callId', async ({ params, session: { account } }) => {
    const row = await getReview(
      params.callId,
      ({ state, agent, department }) =>
        supervises(account, [department]) || (state === 'scored' && agent === ownAgentId(parts, account)),
    );
    return {
      ...summaryOf(parts, row),
      revision: row.revision,
      criteria: JSON.parse(row.criteria) as Criterion[],
      ratings: JSON.parse(row.ratings) as Rating[],
      comment: dataKey.decrypt('quality_reviews.comment', row.comment),
      mayScore: mayScore(account, row),
    };
  });
  routes.add(
    'POST /api/quality/reviews/:callId',
    async ({ params: { callId }, body, session: { account } }) => {
      const row = await getReview(callId, (one) => mayScore(account, one));
      // An expired grant is enough, because the reviewer may have listened shortly before it expired.
      if (
        row.state === 'pending' &&
        requestsOf(parts, account, row).every(({ approval }) => approval === undefined)
      )
        throw panelErrors.PANEL_NO_GRANT({ action: 'play' });
      const criteria = JSON.parse(row.criteria) as Criterion[];
      const score = scoreOf({ passMark: row.pass_mark, criteria }, body.ratings);
      if (score === undefined || body.ratings.length !== criteria.length)
        throw badField(
          'ratings',
          'they do not match the form',
          'Rate every criterion; at least one must apply.',
        );
      await change({
        ...row,
        revision: body.revision,
        state: 'scored',
        ratings: JSON.stringify(body.ratings),
        score,
        comment: dataKey.encrypt('quality_reviews.comment', body.comment),
      });
      const reviewScore = row.score === null ? String(score) : `${String(row.score)} → ${String(score)}`;
      identity.audit(account.accountId, 'reviewScored', callId, 'done', { reviewScore });
      return { done: true };
    },
  );
  routes.add('DELETE /api/quality/reviews/:callId', async ({ params: { callId }, session: { account } }) => {
    const row = await getReview(callId, (one) => one.state === 'pending' && mayScore(account, one));
    await change({ ...row, state: 'skipped' });
    identity.audit(account.accountId, 'reviewSkipped', callId, 'done', {});
    return { done: true };
  });
}

export function addQualityRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { store, identity, log } = parts;
  const forms = new DepartmentSetting<ReviewForm>(store, 'reviewForm');
  addForms(routes, parts, forms);
  addSampling(routes, parts, forms);
  addReviews(routes, parts);
  let needsDemoReviews = identity.options.hasDemoLogin === true;
  routes.add('GET /api/quality/scores', async ({ query, session: { account } }) => {
    if (needsDemoReviews)
      try {
        await addDemoReviews(parts);
        needsDemoReviews = false;
      } catch (error) {
        log.warn({ err: error }, 'cannot add the demo reviews');
      }
    const filter = filterFor(parts, account, query);
    const [agents, rows] = await Promise.all([summariseScores(store, filter), listScored(store, filter)]);
    return { agents, reviews: rows.map((row) => summaryOf(parts, row)) };
  });
}
