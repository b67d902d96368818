/** API contract for quality reviews. The recordings feature grants access to the calls and plays them. */
import Type from 'typebox';
import { frozen, strict, text } from '#appliance/business/base/schemas.js';
import {
  AgentScores,
  FormView,
  ReviewInput,
  ReviewSummary,
  ReviewView,
  summaryFields,
} from '#appliance/business/workforce/quality/schemas.js';
import { Done, type Endpoint } from '#web-admin/http/endpoint.js';
import { SUPERVISOR_ROLES } from '#appliance/business/base/model/supervised.js';
import { REVIEW_READERS } from '#appliance/business/workforce/quality/model/review-form.js';
import { requestHints } from '#cluster/base/request-hints.js';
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

export const QUALITY_API = {
  'GET /api/quality/forms/:department': {
    summary: "Get a department's review form",
    access: SUPERVISOR_ROLES,
    params: departmentParams,
    response: frozen(FormView),
  },
  'POST /api/quality/forms/:department': {
    summary: "Change a department's review form, for the calls that are sampled from now on",
    access: SUPERVISOR_ROLES,
    params: departmentParams,
    body: FormView,
    response: Done,
  },
  'POST /api/quality/samples': {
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
  },
  'GET /api/quality/pending': {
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
  },
  'GET /api/quality/scores': {
    summary: "Get each agent's scores for the calls of a period, and the latest 200 reviews",
    access: REVIEW_READERS,
    query: Type.Object({ from: wallMs, to: wallMs, agent: Type.Optional(agent) }, strict),
    response: frozen(Type.Object({ agents: Type.Array(AgentScores), reviews: Type.Array(ReviewSummary) })),
  },
  'GET /api/quality/reviews/:callId': {
    summary: 'Get the review of a call',
    access: REVIEW_READERS,
    params: callParams,
    response: frozen(ReviewView),
  },
  'POST /api/quality/reviews/:callId': {
    summary: 'Score a sampled call, which needs a grant for its recording, or correct the score',
    access: SUPERVISOR_ROLES,
    params: callParams,
    body: ReviewInput,
    response: Done,
  },
  'DELETE /api/quality/reviews/:callId': {
    summary: 'Skip a pending review; the call is not sampled again',
    access: SUPERVISOR_ROLES,
    params: callParams,
    response: Done,
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof QUALITY_API> {}
}
