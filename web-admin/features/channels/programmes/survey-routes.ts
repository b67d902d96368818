/** Routes for the settings of the surveys after a call or chat, and for one contact's response. */
import Type from 'typebox';
import type { ServiceContext } from '#appliance/business/base/context.js';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { editedSettings, frozen, nullable, SavedVersion } from '#appliance/business/base/schemas.js';
import {
  countUnsentLinks,
  listResponses,
  readSurveySettings,
  saveSurveySettings,
  sendsLinks,
} from '#appliance/business/channels/programmes/index.js';
import { SurveyResponse } from '#appliance/business/channels/programmes/schemas.js';
import { SurveySettingsSchema, type SurveySettings } from '#cluster/schema/surveys.js';
import { withWordingApproval } from '#web-admin/http/approve-wording.js';
import { checkDestinations } from '#web-admin/http/check-destinations.js';
import { CONFIG_BYTES_MAX } from '#web-admin/http/endpoint.js';
import { routeWith } from '#web-admin/http/route.js';
import { contactParams } from '../../telephony/calls/schemas.js';
import { findCommonAddress, readUses } from '../public-address/uses.js';
import type { Parts } from './feature.js';
import { RESULT_READERS, SURVEY_VIEWERS } from '#appliance/business/channels/programmes/model/roles.js';

const SettingsView = Type.Object({
  version: Type.Integer(),
  settings: SurveySettingsSchema,
  hasKey: Type.Boolean(),
});

/** A rule for SMS links takes the site's address, so the user does not enter it a second time. */
async function withAddress(
  context: ServiceContext,
  settings: SurveySettings,
  saved: SurveySettings['links'],
): Promise<SurveySettings> {
  const { links } = settings;
  if (links.isOutside || links.url !== undefined || !sendsLinks(settings)) return settings;
  const url = (saved.isOutside ? undefined : saved.url) ?? findCommonAddress(await readUses(context));
  return url === undefined ? settings : { ...settings, links: { ...links, url } };
}

const route = routeWith<Parts>();

export const surveyRoutes = {
  'GET /api/surveys/settings': route({
    summary: 'Get the questionnaires, the sampling rules and the link settings, without the access key',
    access: SURVEY_VIEWERS,
    response: SettingsView,
    handle: ({ context }) => readSurveySettings(context),
  }),
  'POST /api/surveys/settings': route({
    summary: 'Replace the survey settings; an omitted access key is kept unless the address changes',
    access: OPERATOR_ROLES,
    bodyBytesMax: CONFIG_BYTES_MAX,
    body: editedSettings(SurveySettingsSchema),
    response: SavedVersion,
    async handle({ parts, context, account, body: { version, ...input }, audit }) {
      const { isOutside, url = '' } = input.links;
      if (isOutside) await checkDestinations(parts, account, { 'links.url': url });
      const saved = (await readSurveySettings(context)).settings.links;
      const settings = await withAddress(context, input, saved);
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
  'GET /api/surveys/status': route({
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
  'POST /api/surveys/test': route({
    summary: 'Test the connection to the outside survey service with the saved settings',
    access: OPERATOR_ROLES,
    response: Type.Object({ problem: nullable(Type.String()) }),
    handle: ({ context }) => context.business('testSurveyService'),
  }),
  'GET /api/contacts/:contactId/survey': route({
    summary: 'Get the survey response to a call or a conversation; audited',
    access: RESULT_READERS,
    params: contactParams,
    response: frozen(Type.Object({ response: nullable(SurveyResponse) })),
    async handle({ context, account, params: { contactId }, audit }) {
      const [response] = await listResponses(context, account, 'contact_id = ?3', contactId);
      if (response !== undefined) audit('surveyResponsesRead', contactId);
      return { response: response ?? null };
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof surveyRoutes> {}
}
