/** The filter and the views of survey results, and the view of the settings. */
import Type, { type Static } from 'typebox';
import { id } from '#cluster/schema/fields.js';
import { configHints } from '#cluster/schema/hints.js';
import { SURVEY_CHANNELS } from '#cluster/schema/survey-types.js';
import type { SurveySettings } from '#cluster/schema/surveys.js';
import { nullable, strict, type Frozen } from '../../base/schemas.js';

const wallMs = Type.Integer({ minimum: 0 });
const Channel = Type.Enum(SURVEY_CHANNELS, { description: configHints.surveyChannel.en });

export const SurveyFilter = Type.Object(
  {
    from: wallMs,
    to: wallMs,
    department: Type.Optional(id(configHints.departmentId.en)),
    channel: Type.Optional(Channel),
    agent: Type.Optional(Type.String({ minLength: 1, maxLength: 64 })),
  },
  strict,
);
export type SurveyFilter = Static<typeof SurveyFilter>;

const Tally = Type.Object({
  key: Type.String(),
  offered: Type.Integer(),
  scores: Type.Array(Type.Integer(), { description: 'The number of answers with each score from 1 to 5.' }),
});
export type Tally = Frozen<Static<typeof Tally>>;

export const SurveyResults = Type.Object({
  days: Type.Array(Tally, { description: 'The key counts the days from the start of the period.' }),
  departments: Type.Array(Tally),
  agents: Type.Array(Tally),
  channels: Type.Array(Tally),
  questions: Type.Array(
    Type.Object({
      questionnaireId: Type.String(),
      questionId: Type.String(),
      answers: Type.Integer(),
      average: Type.Number({ description: 'From 1 to 5 for a rating, and from 0 to 1 for yes or no.' }),
    }),
  ),
});
export type SurveyResults = Frozen<Static<typeof SurveyResults>>;

export const SurveyResponse = Type.Object({
  contactId: Type.String(),
  channel: Channel,
  department: Type.String(),
  agent: nullable(Type.String()),
  answeredWallMs: Type.Number(),
  score: Type.Integer(),
  comment: Type.String(),
  ticketId: nullable(Type.String()),
});
export type SurveyResponse = Static<typeof SurveyResponse>;

export interface SurveySettingsView {
  /** 0 until the settings are saved for the first time. */
  readonly version: number;
  /** Without the access key. */
  readonly settings: SurveySettings;
  readonly hasKey: boolean;
}
