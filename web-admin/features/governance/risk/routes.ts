/** Routes and scheduled tasks of the fraud and risk rules. */
import type { FeatureAlarm } from '#appliance/business/base/alarm.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { badField } from '#cluster/base/request-errors.js';
import { AGAIN } from '#cluster/jobs/job.js';
import { checkDestinations } from '#web-admin/http/check-destinations.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { liftEvent, listEvents, readAlarms, readOverview } from './events.js';
import { URL_FIX } from './model/fixes-zh.js';
import { addNumberRoutes } from './numbers.js';
import { takeStep } from './pack-steps.js';
import { checkFeed, listPacks, planSetting, readSettings, receivePack } from './packs.js';

function isFeedUrl(url: string): boolean {
  return URL.canParse(url) && new URL(url).username + new URL(url).password === '';
}

function addTasks(parts: RouteParts): void {
  let alarms: readonly FeatureAlarm[] = [];
  parts.live.addAlarms(() => alarms);
  parts.schedule({
    name: 'risk alarms',
    topics: ['risk_events', 'risk_packs', 'risk_settings'],
    pauseMs: 30_000,
    run: async () => {
      alarms = await readAlarms(parts);
      // Events age, and a pack expires at midnight UTC.
      return alarms.length > 0 ? AGAIN : Math.ceil(parts.clock.wallMs() / DAY_MS) * DAY_MS;
    },
  });
  parts.schedule({
    name: 'risk feed',
    scope: 'site',
    cron: '23 * * * *',
    run: async () => {
      if ((await readSettings(parts)).source.feedUrl !== '') await checkFeed(parts);
    },
  });
}

export function addRiskRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { identity, log } = parts;
  addTasks(parts);
  addNumberRoutes(routes, parts);

  let samples = identity.options.hasDemoLogin === true ? undefined : Promise.resolve();
  routes.add('GET /api/risk', async () => {
    await (samples ??= import('./demo-risk.js')
      .then(({ addDemoRisk }) => addDemoRisk(parts))
      .catch((error: unknown) => {
        log.warn({ err: error }, 'cannot add the demo risk data; the next request tries again');
        samples = undefined;
      }));
    return readOverview(parts);
  });
  routes.add('GET /api/risk/events', async ({ query, session }) => ({
    events: await listEvents(parts, session.account, query),
  }));
  routes.add('POST /api/risk/events/:eventId/lift', async ({ params, body, session }) => {
    await liftEvent(parts, session.account.accountId, params.eventId, body.isAllowed);
    return { done: true };
  });

  routes.add('GET /api/risk/packs', async ({ session }) => {
    const settings = await readSettings(parts);
    return { ...settings, packs: await listPacks(parts, settings.source, session.account.accountId) };
  });
  routes.add('POST /api/risk/packs', ({ body, session }) =>
    receivePack(parts, body.file, session.account.accountId),
  );
  routes.add('POST /api/risk/packs/:packId/:step', async ({ params, session }) => {
    await takeStep(parts, session.account.accountId, params.packId, params.step);
    return { done: true };
  });
  routes.add('POST /api/risk/feed', () => checkFeed(parts));
  routes.add('PUT /api/risk/source', async ({ body, session: { account } }) => {
    if (body.feedUrl !== '' && !isFeedUrl(body.feedUrl)) throw badField('feedUrl', 'is not valid', URL_FIX);
    await checkDestinations(parts, account, { feedUrl: body.feedUrl });
    await parts.store.write([planSetting(parts, 'source', body), planSetting(parts, 'feedCheck', null)]);
    identity.audit(
      account.accountId,
      'riskSourceSaved',
      URL.canParse(body.feedUrl) ? new URL(body.feedUrl).host : '',
      'done',
      {
        riskPublishers: body.publishers.map(({ name, publicKey }) => `${name} ${publicKey}`).join(', '),
      },
    );
    return { done: true };
  });
}
