/** API contract for satisfaction surveys. The business process keeps the settings. */
import Type from 'typebox';
import { editedSettings, frozen, nullable } from '#appliance/business/base/schemas.js';
import { SurveyFilter, SurveyResponse, SurveyResults } from '#appliance/business/channels/surveys/schemas.js';
import { SurveySettingsSchema } from '#cluster/schema/surveys.js';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { CONFIG_BYTES_MAX, type Endpoint } from '#web-admin/http/endpoint.js';
import { contactParams } from '../../telephony/calls/api.js';
import { RESULT_READERS, SURVEY_VIEWERS } from './model/roles.js';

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
    body: editedSettings(SurveySettingsSchema),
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
    query: SurveyFilter,
    response: frozen(SurveyResults),
  },
  'GET /api/contacts/:contactId/survey': {
    summary: 'Get the survey response to a call or a conversation; audited',
    access: RESULT_READERS,
    params: contactParams,
    response: frozen(Type.Object({ response: nullable(SurveyResponse) })),
  },
  'GET /api/surveys/responses': {
    summary: 'List the latest 200 responses of a period with their comments; audited',
    access: RESULT_READERS,
    query: SurveyFilter,
    response: frozen(Type.Array(SurveyResponse)),
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof SURVEYS_API> {}
}
