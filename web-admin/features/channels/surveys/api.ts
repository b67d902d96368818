/** API contract for satisfaction surveys. The business process keeps the settings. */
import Type, { type Static } from 'typebox';
import { frozen, nullable, strict, type Frozen } from '#appliance/business/base/schemas.js';
import { id } from '#firmware-config/schema/fields.js';
import { SURVEY_CHANNELS } from '#firmware-config/schema/survey-types.js';
import { SurveySettingsSchema } from '#firmware-config/schema/surveys.js';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { CONFIG_BYTES_MAX, type Endpoint } from '#web-admin/http/endpoint.js';
import { RESULT_READERS, SURVEY_VIEWERS } from './model/roles.js';

const wallMs = Type.Integer({ minimum: 0 });
const Channel = Type.Enum(SURVEY_CHANNELS, { description: 'Choose a survey channel.' });

const Filter = Type.Object(
  {
    from: wallMs,
    to: wallMs,
    department: Type.Optional(id('the department')),
    channel: Type.Optional(Channel),
    agent: Type.Optional(Type.String({ minLength: 1, maxLength: 64 })),
  },
  strict,
);
export type SurveyFilter = Static<typeof Filter>;

const Tally = Type.Object({
  key: Type.String(),
  offered: Type.Integer(),
  scores: Type.Array(Type.Integer(), { description: 'The number of answers with each score from 1 to 5.' }),
});
export type Tally = Frozen<Static<typeof Tally>>;

const Results = Type.Object({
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
export type SurveyResults = Frozen<Static<typeof Results>>;

const Response = Type.Object({
  contactId: Type.String(),
  channel: Channel,
  department: Type.String(),
  agent: nullable(Type.String()),
  answeredWallMs: Type.Number(),
  score: Type.Integer(),
  comment: Type.String(),
  ticketId: nullable(Type.String()),
});
export type SurveyResponse = Static<typeof Response>;

const SettingsView = Type.Object({
  version: Type.Integer(),
  settings: SurveySettingsSchema,
  hasKey: Type.Boolean(),
});

export const SURVEYS_API = {
  'GET /api/surveys/settings': {
    summary: 'Get the questionnaires, the sampling rules and the link settings, without the access key',
    access: SURVEY_VIEWERS,
    response: SettingsView,
  },
  'POST /api/surveys/settings': {
    summary: 'Replace the survey settings; an omitted access key is kept unless the address changes',
    access: OPERATOR_ROLES,
    bodyBytesMax: CONFIG_BYTES_MAX,
    body: Type.Object(
      {
        ...SurveySettingsSchema.properties,
        version: Type.Integer({
          minimum: 0,
          description: 'Give the version of the settings that you have edited.',
        }),
      },
      strict,
    ),
    response: SettingsView,
  },
  'GET /api/surveys/status': {
    summary: "Get the number of unsent links, and this node's last contact with the outside service",
    access: SURVEY_VIEWERS,
    response: Type.Object({
      waiting: Type.Integer(),
      contactedWallMs: nullable(Type.Number()),
      problem: nullable(Type.String()),
    }),
  },
  'POST /api/surveys/test': {
    summary: 'Test the connection to the outside survey service with the saved settings',
    access: OPERATOR_ROLES,
    response: Type.Object({ problem: nullable(Type.String()) }),
  },
  'GET /api/surveys/results': {
    summary: 'Count the surveys that were offered in a period, and their scores',
    access: [...RESULT_READERS, 'integration'],
    query: Filter,
    response: frozen(Results),
  },
  'GET /api/surveys/responses': {
    summary: 'List the latest 200 responses of a period with their comments; audited',
    access: RESULT_READERS,
    query: Filter,
    response: frozen(Type.Array(Response)),
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof SURVEYS_API> {}
}
