/** Routes for quality reviews: the forms, sampling, scoring and the results. */
import {
  listOwnPending,
  readForm,
  readScores,
  sampleCalls,
  saveForm,
  scoreReview,
  skipReview,
  viewReview,
} from '#appliance/business/workforce/quality/index.js';
import type { ReviewSummary } from '#appliance/business/workforce/quality/schemas.js';
import { panelErrors } from '#web-admin/errors.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { recentRequests } from '../../recording/recordings/access-rules.js';
import { requestsFor, stateOf } from '../../recording/recordings/model/access-request.js';

export function addQualityRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { context, clock } = parts;
  const { audit } = context;
  /** Returns the account's requests for the recording of a reviewed call, the most useful first. */
  const requestsOf = (accountId: string, { callId, callWallMs, talkedMs }: ReviewSummary) => {
    const span = { callId, startedWallMs: callWallMs, endedWallMs: callWallMs + talkedMs };
    return requestsFor(recentRequests(parts), accountId, span, clock.wallMs());
  };
  routes.add('GET /api/quality/forms/:department', ({ params, session }) =>
    readForm(context, session.account, params.department),
  );
  routes.add('POST /api/quality/forms/:department', async ({ params, body, session: { account } }) => {
    await saveForm(context, account, params.department, body);
    audit(account.accountId, 'reviewFormChanged', params.department, 'done', {});
    return { done: true };
  });
  routes.add('POST /api/quality/samples', async ({ body, session: { account } }) => {
    const sampled = await sampleCalls(context, account, body);
    if (sampled === undefined) return { sampled: 0 };
    const subject = body.agent ?? body.department ?? '';
    audit(account.accountId, 'callsSampled', subject, 'done', { sampled: String(sampled) });
    return { sampled };
  });
  routes.add('GET /api/quality/pending', async ({ session: { account }, pageStore }) =>
    (await listOwnPending({ ...context, store: pageStore }, account)).map((review) => {
      const [request] = requestsOf(account.accountId, review);
      return { ...review, access: request === undefined ? 'none' : stateOf(request, clock.wallMs()) };
    }),
  );
  routes.add('GET /api/quality/reviews/:callId', ({ params, session }) =>
    viewReview(context, session.account, params.callId),
  );
  routes.add('POST /api/quality/reviews/:callId', async ({ params, body, session: { account } }) => {
    const { before, score } = await scoreReview(context, account, params.callId, body, (review) => {
      // An expired grant is enough, because the reviewer may have listened shortly before it expired.
      if (requestsOf(account.accountId, review).every(({ approval }) => approval === undefined))
        throw panelErrors.PANEL_NO_GRANT({ action: 'play' });
    });
    const reviewScore = before === null ? String(score) : `${String(before)} → ${String(score)}`;
    audit(account.accountId, 'reviewScored', params.callId, 'done', { reviewScore });
    return { done: true };
  });
  routes.add('DELETE /api/quality/reviews/:callId', async ({ params: { callId }, session: { account } }) => {
    await skipReview(context, account, callId);
    audit(account.accountId, 'reviewSkipped', callId, 'done', {});
    return { done: true };
  });
  routes.add('GET /api/quality/scores', ({ query, session: { account }, pageStore }) =>
    readScores({ ...context, store: pageStore }, account, query),
  );
}
