/** The requests and views of quality reviews. */
import Type, { type Static } from 'typebox';
import { requestHints } from '#cluster/base/request-hints.js';
import { flag, nullable, strict, text, type Frozen } from '../../base/schemas.js';
import { RATINGS } from './model/review-form.js';
import { qualityHints } from './model/hints.js';

const revision = Type.Integer({ minimum: 0, description: requestHints.revision.en });
const percent = Type.Integer({
  minimum: 1,
  maximum: 100,
  description: requestHints.wholeUpTo100.en,
});
const name = text(64, requestHints.name64.en);

const formFields = {
  passMark: percent,
  criteria: Type.Array(
    Type.Object(
      {
        names: Type.Object({ zh: name, en: name }, strict),
        weight: percent,
        isCritical: flag,
      },
      strict,
    ),
    { minItems: 1, maxItems: 30, description: qualityHints.criteria.en },
  ),
};
export const FormView = Type.Object({ ...formFields, revision }, strict);

const ratings = Type.Array(Type.Enum(RATINGS, { description: qualityHints.rating.en }), {
  maxItems: 30,
  description: qualityHints.allRated.en,
});

export const summaryFields = {
  callId: Type.String(),
  callWallMs: Type.Number(),
  talkedMs: Type.Number(),
  agentId: Type.String(),
  departmentId: Type.String(),
  reviewer: Type.String({ description: 'Display name.' }),
  score: nullable(Type.Integer({ description: '0 to 100; null until the call has been scored.' })),
  passMark: Type.Integer(),
};
export const ReviewSummary = Type.Object(summaryFields);
export type ReviewSummary = Frozen<Static<typeof ReviewSummary>>;

export const ReviewView = Type.Object({
  ...summaryFields,
  revision,
  criteria: formFields.criteria,
  ratings,
  comment: Type.String(),
  mayScore: Type.Boolean(),
});
export type ReviewView = Frozen<Static<typeof ReviewView>>;

export const AgentScores = Type.Object({
  agentId: Type.String(),
  reviews: Type.Integer(),
  passed: Type.Integer(),
  average: Type.Number(),
  weeks: Type.Array(Type.Object({ fromWallMs: Type.Number(), average: Type.Number() }), {
    description: 'Average for each seven days from the start of the period, where there are reviews.',
  }),
});
export type AgentScores = Frozen<Static<typeof AgentScores>>;

export const ReviewInput = Type.Object(
  { ratings, comment: text(2000, qualityHints.comment.en, 0), revision },
  strict,
);
export type ReviewInput = Static<typeof ReviewInput>;
