/** Routes for forecasts, rosters and routing suggestions. Everything is computed on request; nothing runs in the background. */
import { addDays } from '#cluster/base/calendar.js';
import { sum } from '#cluster/base/lists.js';
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import { maySee } from '#appliance/business/base/model/supervised.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { addDemoRosters } from './demo-rosters.js';
import { Forecasts } from './forecasts.js';
import { readCallGroups } from './history.js';
import { EVIDENCE_DAYS, suggestRouting } from './model/suggestions.js';
import { addRosterChanges, addRosterViews, parseWeek } from './roster-routes.js';
import { readRules } from './roster-week.js';

export function addStaffingRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { commands, identity, live, log } = parts;
  const isDemo = identity.options.hasDemoLogin === true;
  const forecasts = new Forecasts(parts);
  let samples = isDemo ? undefined : Promise.resolve(true);
  const addSamples = async (): Promise<void> => {
    samples ??= addDemoRosters(parts, forecasts).catch((error: unknown) => {
      log.warn({ err: error }, 'could not add the demo rosters; retrying at the next request');
      return false;
    });
    if (!(await samples)) samples = undefined;
  };
  addRosterViews(routes, parts, forecasts, addSamples);
  addRosterChanges(routes, parts, forecasts);

  routes.add('GET /api/forecasts/:week', async ({ params, query, session: { account } }) => {
    const week = parseWeek(params);
    const { department: wanted, lostNode } = query;
    if (
      wanted !== undefined &&
      !(live.directory.departments.some(({ id }) => id === wanted) && maySee(account, [wanted]))
    )
      throw requestErrors.PANEL_NOT_FOUND({ what: 'department', id: wanted });
    if (lostNode !== undefined && !live.siteSnapshot().nodes.some(({ nodeId }) => nodeId === lostNode))
      throw badField('lostNode', 'the node does not exist', 'Choose one of the listed values.');
    const [all, rules] = await Promise.all([forecasts.getWeek(week), readRules(parts)]);
    const [department] = all.departments
      .filter(({ departmentId }) =>
        wanted === undefined ? maySee(account, [departmentId]) : departmentId === wanted,
      )
      .sort((a, b) => sum(b.calls) - sum(a.calls));
    return {
      departmentId: department?.departmentId ?? wanted ?? '',
      historyDays: all.historyDays,
      isDemo,
      forecast:
        department === undefined
          ? null
          : await forecasts.describe(week, all, department, query, rules.value.shrinkagePercent),
    };
  });

  routes.add('GET /api/routing/suggestions', async ({ session: { account } }) => {
    const today = forecasts.today();
    const [{ config: routing, version }, groups] = await Promise.all([
      commands.ask('calls', 'routing'),
      readCallGroups(parts, [addDays(today, -EVIDENCE_DAYS), addDays(today, -1)]),
    ]);
    const suggestions = suggestRouting(routing, groups)
      .filter(({ from }) => maySee(account, [from]))
      .map((suggestion) => {
        const { kind, ruleId } = suggestion;
        const number =
          kind === 'number' ? routing.numbers.find(({ id }) => id === ruleId)?.number : undefined;
        const names =
          kind === 'keyword' ? routing.keywords.find(({ id }) => id === ruleId)?.names : undefined;
        const subject = names ?? { zh: number ?? ruleId, en: number ?? ruleId };
        return { ...suggestion, subject };
      });
    const calls = sum(groups.map((group) => (maySee(account, [group.departmentId]) ? group.calls : 0)));
    return { routingVersion: version, calls, isDemo, suggestions };
  });
}
