/** Routes for the survey settings and results. */
import {
  countUnsentLinks,
  findResponse,
  listResponses,
  readResults,
  readSurveySettings,
  saveSurveySettings,
} from '#appliance/business/channels/surveys/index.js';
import { withWordingApproval } from '#web-admin/http/approve-wording.js';
import { checkDestinations } from '#web-admin/http/check-destinations.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';

export function addSurveyRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { context } = parts;
  const { business, audit } = context;

  routes.add('GET /api/surveys/settings', () => readSurveySettings(context));

  routes.add(
    'POST /api/surveys/settings',
    async ({ body: { version, ...settings }, session: { account } }) => {
      const { isOutside, url = '' } = settings.links;
      if (isOutside) await checkDestinations(parts, account, { 'links.url': url });
      const link = {
        saved: (await readSurveySettings(context)).settings.links.url,
        next: settings.links.url,
      };
      const view = await withWordingApproval(parts, account, link, () =>
        saveSurveySettings(context, { settings, version, by: account.name }),
      );
      const details = isOutside ? { destination: url } : {};
      audit(account.accountId, 'surveySettingsSaved', String(view.version), 'done', details);
      return view;
    },
  );

  routes.add('GET /api/surveys/status', async () => ({
    waiting: await countUnsentLinks(context),
    ...(await business('surveyServiceStatus')),
  }));

  routes.add('POST /api/surveys/test', () => business('testSurveyService'));

  routes.add('GET /api/surveys/results', ({ query, session: { account } }) =>
    readResults(context, account, query),
  );

  routes.add(
    'GET /api/contacts/:contactId/survey',
    async ({ params: { contactId }, session: { account } }) => {
      const response = await findResponse(context, account, contactId);
      if (response !== undefined) audit(account.accountId, 'surveyResponsesRead', contactId, 'done', {});
      return { response: response ?? null };
    },
  );
  routes.add('GET /api/surveys/responses', async ({ query, session: { account } }) => {
    const responses = await listResponses(context, account, query);
    audit(account.accountId, 'surveyResponsesRead', query.department ?? '', 'done', {});
    return responses;
  });
}
