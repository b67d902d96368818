/**
 * Routes for quality reviews: the forms, sampling, scoring and the results. The recordings feature grants access to
 * the calls and plays them.
 */
import Type from 'typebox';
import { SUPERVISOR_ROLES } from '#appliance/business/base/model/supervised.js';
import { frozen, strict, text } from '#appliance/business/base/schemas.js';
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
import { REVIEW_READERS } from '#appliance/business/workforce/quality/model/review-form.js';
import {
  AgentScores,
  FormView,
  ReviewInput,
  ReviewSummary,
  ReviewView,
  summaryFields,
} from '#appliance/business/workforce/quality/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { panelErrors } from '#web-admin/errors.js';
import { routeWith } from '#web-admin/http/route.js';
import { recentRequests } from '../../recording/recordings/access-rules.js';
import { requestsFor, stateOf } from '../../recording/recordings/model/access-request.js';
import type { Parts } from './feature.js';
import { hints } from './messages.js';

const wallMs = Type.Integer({
  minimum: 0,
  maximum: 8.64e15,
  description: requestHints.unixTime.en,
});
const department = text(64, requestHints.department.en);
const agent = text(16, requestHints.agentNumber.en);
const callParams = Type.Object({ callId: text(64, requestHints.callId.en) }, strict);
const departmentParams = Type.Object({ department }, strict);

/** Returns the account's requests for the recording of a reviewed call, the most useful first. */
function requestsOf(parts: Parts, accountId: string, { callId, callWallMs, talkedMs }: ReviewSummary) {
  const { clock } = parts;
  const span = { callId, startedWallMs: callWallMs, endedWallMs: callWallMs + talkedMs };
  return requestsFor(recentRequests(parts), accountId, span, clock.wallMs());
}

const route = routeWith<Parts>();

export const routes = {
  'GET /api/quality/forms/:department': route({
    summary: "Get a department's review form",
    access: SUPERVISOR_ROLES,
    params: departmentParams,
    response: frozen(FormView),
    handle: ({ context, account, params }) => readForm(context, account, params.department),
  }),
  'POST /api/quality/forms/:department': route({
    summary: "Change a department's review form, for the calls that are sampled from now on",
    access: SUPERVISOR_ROLES,
    params: departmentParams,
    body: FormView,
    async handle({ context, account, params, body, audit }) {
      await saveForm(context, account, params.department, body);
      audit('reviewFormChanged', params.department);
    },
  }),
  'POST /api/quality/samples': route({
    summary: "Add randomly chosen recorded calls to the account's pending reviews",
    access: SUPERVISOR_ROLES,
    body: Type.Object(
      {
        from: wallMs,
        to: wallMs,
        department: Type.Optional(department),
        agent: Type.Optional(agent),
        count: Type.Integer({ minimum: 1, maximum: 50, description: hints.sampleSize.en }),
      },
      strict,
    ),
    response: Type.Object({ sampled: Type.Integer() }),
    async handle({ context, account, body, audit }) {
      const sampled = await sampleCalls(context, account, body);
      if (sampled === undefined) return { sampled: 0 };
      const subject = body.agent ?? body.department ?? '';
      audit('callsSampled', subject, { sampled: String(sampled) });
      return { sampled };
    },
  }),
  'GET /api/quality/pending': route({
    summary: "List the account's pending reviews, oldest call first",
    access: SUPERVISOR_ROLES,
    response: frozen(
      Type.Array(
        Type.Object({
          ...summaryFields,
          access: Type.String({
            description: "`none`, or the state of the account's request for the recording.",
          }),
        }),
      ),
    ),
    handle: async ({ parts, context, clock, account, pageStore }) =>
      (await listOwnPending({ ...context, store: pageStore }, account)).map((review) => {
        const [request] = requestsOf(parts, account.accountId, review);
        return { ...review, access: request === undefined ? 'none' : stateOf(request, clock.wallMs()) };
      }),
  }),
  'GET /api/quality/scores': route({
    summary: "Get each agent's scores for the calls of a period, and the latest 200 reviews",
    access: REVIEW_READERS,
    query: Type.Object({ from: wallMs, to: wallMs, agent: Type.Optional(agent) }, strict),
    response: frozen(Type.Object({ agents: Type.Array(AgentScores), reviews: Type.Array(ReviewSummary) })),
    handle: ({ context, account, query, pageStore }) =>
      readScores({ ...context, store: pageStore }, account, query),
  }),
  'GET /api/quality/reviews/:callId': route({
    summary: 'Get the review of a call',
    access: REVIEW_READERS,
    params: callParams,
    response: frozen(ReviewView),
    handle: ({ context, account, params }) => viewReview(context, account, params.callId),
  }),
  'POST /api/quality/reviews/:callId': route({
    summary: 'Score a sampled call, which needs a grant for its recording, or correct the score',
    access: SUPERVISOR_ROLES,
    params: callParams,
    body: ReviewInput,
    async handle({ parts, context, account, params, body, audit }) {
      const { before, score } = await scoreReview(context, account, params.callId, body, (review) => {
        // An expired grant is enough, because the reviewer may have listened shortly before it expired.
        if (requestsOf(parts, account.accountId, review).every(({ approval }) => approval === undefined))
          throw panelErrors.PANEL_NO_GRANT({ action: 'play' });
      });
      const reviewScore = before === null ? String(score) : `${String(before)} → ${String(score)}`;
      audit('reviewScored', params.callId, { reviewScore });
    },
  }),
  'DELETE /api/quality/reviews/:callId': route({
    summary: 'Skip a pending review; the call is not sampled again',
    access: SUPERVISOR_ROLES,
    params: callParams,
    async handle({ context, account, params: { callId }, audit }) {
      await skipReview(context, account, callId);
      audit('reviewSkipped', callId);
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
