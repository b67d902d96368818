/** Routes for forecasts, rosters and routing suggestions. Everything is computed on request, the costly parts in a worker. */
import {
  fillRoster,
  Forecasts,
  parseWeek,
  publishRoster,
  readSuggestions,
  saveAvailability,
  saveRules,
  saveShifts,
  viewAdherence,
  viewOwnShifts,
  viewRoster,
  type StaffingContext,
} from '#appliance/business/workforce/staffing/index.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';

export function addStaffingRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { commands, live, workers } = parts;
  const { audit } = parts.context;
  const context: StaffingContext = {
    ...parts.context,
    readRouting: () => commands.ask('calls', 'routing'),
    snapshot: () => live.siteSnapshot(),
  };
  const forecasts = new Forecasts(context);
  routes.add('GET /api/forecasts/:week', ({ params, query, session }) =>
    forecasts.view(session.account, parseWeek(params), query, (input) =>
      workers.run('sizeDepartment', input),
    ),
  );
  routes.add('GET /api/routing/suggestions', ({ session }) => readSuggestions(context, session.account));
  routes.add('GET /api/rosters/:week', ({ params, session, pageStore }) =>
    viewRoster(
      { ...context, store: pageStore, describeCoverage: (input) => workers.run('describeCoverage', input) },
      forecasts,
      session.account,
      parseWeek(params),
    ),
  );
  routes.add('GET /api/rosters/:week/adherence', async ({ params, session, pageStore }) => ({
    agents: await viewAdherence({ ...context, store: pageStore }, session.account, parseWeek(params)),
  }));
  routes.add('GET /api/rosters/:week/own', ({ params, session, pageStore }) =>
    viewOwnShifts({ ...context, store: pageStore }, session.account, parseWeek(params)),
  );
  routes.add('POST /api/rosters/:week/fill', async ({ params, body, session: { account }, job }) => {
    await fillRoster(
      { ...context, proposeShifts: (input) => workers.run('proposeShifts', input, job) },
      forecasts,
      account,
      parseWeek(params),
      body,
    );
    audit(account.accountId, 'rosterFilled', params.week, 'done', { rosterSource: body.source });
    return { done: true };
  });
  routes.add('PUT /api/rosters/:week/agents/:agentId', async ({ params, body, session: { account } }) => {
    await saveShifts(context, account, parseWeek(params), params.agentId, body);
    audit(account.accountId, 'shiftsChanged', params.agentId, 'done', { rosterWeek: params.week });
    return { done: true };
  });
  routes.add('POST /api/rosters/:week/publish', async ({ params, body, session: { account } }) => {
    const count = await publishRoster(context, account, parseWeek(params), body);
    audit(account.accountId, 'rosterPublished', params.week, 'done', { rosterViolations: String(count) });
    return { done: true };
  });
  routes.add('PUT /api/roster-rules', async ({ body, session: { account } }) => {
    await saveRules(context, body);
    audit(account.accountId, 'rosterRulesChanged', String(body.revision + 1), 'done', {});
    return { done: true };
  });
  routes.add('PUT /api/availability/:agentId', async ({ params, body, session: { account } }) => {
    await saveAvailability(context, account, params.agentId, body);
    audit(account.accountId, 'availabilityChanged', params.agentId, 'done', {});
    return { done: true };
  });
}
