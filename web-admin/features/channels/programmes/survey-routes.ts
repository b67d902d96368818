/** Routes for the links of the surveys after a call, and for one contact's response. */
import Type from 'typebox';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { editedSettings, frozen, nullable, SavedVersion } from '#appliance/business/base/schemas.js';
import {
  countUnsentLinks,
  findResponse,
  readSurveySettings,
  saveSurveySettings,
} from '#appliance/business/channels/programmes/index.js';
import { SurveyResponse } from '#appliance/business/channels/programmes/schemas.js';
import { SurveySettingsSchema } from '#cluster/schema/surveys.js';
import { withWordingApproval } from '#web-admin/http/approve-wording.js';
import { checkDestinations } from '#web-admin/http/check-destinations.js';
import { CONFIG_BYTES_MAX } from '#web-admin/http/endpoint.js';
import { routeWith } from '#web-admin/http/route.js';
import { contactParams } from '../../telephony/calls/schemas.js';
import type { Parts } from './feature.js';
import { RESPONSE_READERS, SURVEY_VIEWERS } from '#appliance/business/channels/programmes/model/roles.js';

const SettingsView = Type.Object({
  version: Type.Integer(),
  settings: SurveySettingsSchema,
  hasKey: Type.Boolean(),
});

const route = routeWith<Parts>();

export const surveyRoutes = {
  'GET /api/programme-links': route({
    summary: 'Get the settings for the links of surveys after a call, without the access key',
    access: SURVEY_VIEWERS,
    response: SettingsView,
    handle: ({ context }) => readSurveySettings(context),
  }),
  'POST /api/programme-links': route({
    summary:
      'Replace the settings for survey links; an omitted access key is kept unless the address changes',
    access: OPERATOR_ROLES,
    bodyBytesMax: CONFIG_BYTES_MAX,
    body: editedSettings(SurveySettingsSchema),
    response: SavedVersion,
    async handle({ parts, context, account, body: { version, ...settings }, audit }) {
      const { isOutside, url = '' } = settings.links;
      if (isOutside) await checkDestinations(parts, account, { 'links.url': url });
      const saved = (await readSurveySettings(context)).settings.links;
      const next = await withWordingApproval(
        parts,
        account,
        { saved: saved.url, next: settings.links.url },
        () => saveSurveySettings(context, { settings, version, by: account.name }),
      );
      const details = isOutside ? { destination: url } : {};
      audit('surveySettingsSaved', next, details);
      return { version: next };
    },
  }),
  'GET /api/programme-links/status': route({
    summary: "Get the number of unsent links, and this node's last contact with the outside service",
    access: SURVEY_VIEWERS,
    response: Type.Object({
      waiting: Type.Integer(),
      contactedWallMs: nullable(Type.Number()),
      problem: nullable(Type.String()),
    }),
    handle: async ({ context }) => ({
      waiting: await countUnsentLinks(context),
      ...(await context.business('surveyServiceStatus')),
    }),
  }),
  'POST /api/programme-links/test': route({
    summary: 'Test the connection to the outside survey service with the saved settings',
    access: OPERATOR_ROLES,
    response: Type.Object({ problem: nullable(Type.String()) }),
    handle: ({ context }) => context.business('testSurveyService'),
  }),
  'GET /api/contacts/:contactId/survey': route({
    summary:
      'Get the survey response to a call or a conversation, unless it rates a department of the user; audited',
    access: RESPONSE_READERS,
    params: contactParams,
    response: frozen(Type.Object({ response: nullable(SurveyResponse) })),
    async handle({ context, account, params: { contactId }, audit }) {
      const response = await findResponse(context, account, contactId);
      if (response !== undefined) audit('surveyResponsesRead', contactId);
      return { response: response ?? null };
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof surveyRoutes> {}
}
