/** The results of a programme. */
import Type, { type Static } from 'typebox';
import { requestHints } from '#cluster/base/request-hints.js';
import { QuestionSchema } from '#cluster/schema/questionnaire.js';
import { frozen, nullable, strict, text } from '../../../base/schemas.js';
import { RATED } from '../model/figures.js';

const day = Type.String({ pattern: '^\\d{4}-\\d\\d-\\d\\d$', description: requestHints.day.en });

export const ResultDays = Type.Object({ from: day, to: day }, strict);
export type ResultDays = Static<typeof ResultDays>;

export const ResultFilter = Type.Object(
  {
    ...ResultDays.properties,
    /** The `key` of the question to rank by. Default: the first. */
    question: Type.Optional(text(64, requestHints.listedValue.en)),
  },
  strict,
);
export type ResultFilter = Static<typeof ResultFilter>;

const figures = {
  answers: Type.Integer(),
  average: nullable(
    Type.Number({
      description: "Of the values, or of a choice's scores. Null for too few answers, or without scores.",
    }),
  ),
  satisfied: nullable(Type.Number({ description: 'The share of 4 and 5 in a rating, from 0 to 1.' })),
};

const QuestionResult = Type.Object({
  key: Type.String(),
  question: QuestionSchema,
  isCurrent: Type.Boolean({ description: 'False for a wording that has been replaced or removed.' }),
  asked: nullable(
    Type.Object(
      { from: Type.String(), to: Type.String() },
      { description: 'The first and the last day with an answer, or their months if `closedUntil` is set.' },
    ),
  ),
  ...figures,
  counts: Type.Array(Type.Object({ value: Type.Number(), count: Type.Integer() }), {
    description: 'Empty for too few answers.',
  }),
  trend: Type.Array(Type.Object(figures), { description: 'One for each of `periods`.' }),
});

const Ranked = Type.Object({
  id: Type.String({
    description: 'Empty for the answers whose department, ward, doctor or agent is not known.',
  }),
  name: Type.String({ description: "As the HIS gives it. Empty for Wardline's own departments and agents." }),
  rank: nullable(Type.Integer()),
  ...figures,
});

export const Results = frozen(
  Type.Object({
    reach: Type.Array(
      Type.Object({
        channel: Type.String({ description: 'The last that was used. Empty if none could be.' }),
        due: Type.Integer(),
        answered: Type.Integer({ description: 'Those with at least one answer.' }),
        completed: Type.Integer(),
      }),
    ),
    closedUntil: nullable(
      Type.String({
        description: 'A department that is rated gets only whole months, up to this day. Otherwise null.',
      }),
    ),
    waiting: nullable(
      Type.Object(
        { answers: Type.Integer(), until: Type.String() },
        {
          description:
            'The answered questionnaires after `closedUntil`, and the day from which all are shown.',
        },
      ),
    ),
    periods: Type.Array(Type.String(), { description: 'The first day of each point of the trends.' }),
    questions: Type.Array(QuestionResult),
    rankings: Type.Array(Type.Object({ by: Type.Enum(RATED), rows: Type.Array(Ranked) })),
  }),
);
export type Results = Static<typeof Results>;
export type QuestionResult = Results['questions'][number];
export type Ranking = Results['rankings'][number];

export const Remark = Type.Object({
  text: Type.String(),
  contactId: Type.Optional(Type.String({ description: 'The call or chat that was rated.' })),
});
export type Remark = Static<typeof Remark>;
