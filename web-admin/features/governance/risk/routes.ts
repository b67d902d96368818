/** Routes and scheduled tasks of the fraud and risk rules. */
import type { FeatureAlarm } from '#appliance/business/base/alarm.js';
import type { Actor } from '#appliance/business/base/model/actor.js';
import {
  addEntry,
  checkFeed,
  liftEvent,
  listEvents,
  listPacks,
  parseCsv,
  readAlarms,
  readOverview,
  readSettings,
  receivePack,
  removeEntry,
  riskErrors,
  saveEntries,
  saveSource,
  searchNumbers,
  takeStep,
} from '#appliance/business/governance/risk/index.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { badField } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { AGAIN } from '#cluster/jobs/job.js';
import { assertSecondPerson, findRefusal } from '#web-admin/auth/approvals.js';
import { checkDestinations } from '#web-admin/http/check-destinations.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';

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
      alarms = await readAlarms(parts.context);
      // Events age, and a pack expires at midnight UTC.
      return alarms.length > 0 ? AGAIN : Math.ceil(parts.clock.wallMs() / DAY_MS) * DAY_MS;
    },
  });
  // Not in the business process, where loading the validator would delay the callers' self-service.
  parts.schedule({
    name: 'risk feed',
    scope: 'site',
    cron: '23 * * * *',
    run: async () => {
      if ((await readSettings(parts.context)).source.feedUrl !== '')
        await checkFeed(parts.context, parts.connector);
    },
  });
}

function addNumberRoutes(routes: RouteRegistry, { context }: RouteParts): void {
  const { audit } = context;
  routes.add('POST /api/risk/numbers/search', async ({ body, session: { account } }) => {
    const { entries, searchedKey } = await searchNumbers(context, account, body);
    if (searchedKey !== undefined) audit(account.accountId, 'riskNumberSearched', searchedKey, 'done', {});
    return { entries };
  });
  routes.add('POST /api/risk/numbers', async ({ body, session: { account } }) => {
    const entryId = await addEntry(context, account, body);
    audit(account.accountId, 'riskNumberListed', entryId, 'done', { riskList: body.list });
    return { done: true };
  });
  routes.add('DELETE /api/risk/numbers/:entryId', async ({ params: { entryId }, session: { account } }) => {
    await removeEntry(context, account, entryId);
    audit(account.accountId, 'riskNumberRemoved', entryId, 'done', {});
    return { done: true };
  });
  routes.add('POST /api/risk/numbers/import', async ({ body: { csv }, session: { account } }) => {
    const entries = await parseCsv(context, csv);
    let outcome: 'done' | 'failed' = 'failed';
    try {
      await saveEntries(context, account.accountId, entries);
      outcome = 'done';
    } finally {
      audit(account.accountId, 'riskNumbersImported', '', outcome, { riskEntries: String(entries.length) });
    }
    return { count: entries.length };
  });
}

function peopleOf({ accountId: approverId }: Actor, requesterIds: readonly string[]) {
  return { decision: 'riskPack', ownError: riskErrors.RISK_SECOND_PERSON, approverId, requesterIds } as const;
}

function addPackRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { context, identity, connector } = parts;
  routes.add('GET /api/risk/packs', async ({ session: { account } }) => {
    const settings = await readSettings(context);
    const mayApprove = (ids: readonly string[]) =>
      findRefusal(identity, peopleOf(account, ids)) === undefined;
    return { ...settings, packs: await listPacks(context, settings.source, mayApprove) };
  });
  routes.add('POST /api/risk/packs', ({ body, session }) =>
    receivePack(context, body.file, session.account.accountId),
  );
  routes.add('POST /api/risk/packs/:packId/:step', async ({ params, session: { account } }) => {
    await takeStep(context, account.accountId, params, (requesterIds, detail) => {
      assertSecondPerson(identity, { ...peopleOf(account, requesterIds), subject: params.packId, detail });
    });
    return { done: true };
  });
  routes.add('POST /api/risk/feed', () => checkFeed(context, connector));
  routes.add('PUT /api/risk/source', async ({ body, session: { account } }) => {
    const { feedUrl, publishers } = body;
    if (feedUrl !== '' && !isFeedUrl(feedUrl))
      throw badField('feedUrl', 'is not valid', requestHints.feedUrl.en);
    await checkDestinations(parts, account, { feedUrl });
    await saveSource(context, body);
    context.audit(account.accountId, 'riskSourceSaved', feedUrl && new URL(feedUrl).host, 'done', {
      riskPublishers: publishers.map(({ name, publicKey }) => `${name} ${publicKey}`).join(', '),
    });
    return { done: true };
  });
}

export function addRiskRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { context } = parts;
  addTasks(parts);
  addNumberRoutes(routes, parts);
  addPackRoutes(routes, parts);

  routes.add('GET /api/risk', ({ pageStore }) => readOverview({ ...context, store: pageStore }));
  routes.add('GET /api/risk/events', async ({ query, session, pageStore }) => ({
    events: await listEvents({ ...context, store: pageStore }, session.account, query),
  }));
  routes.add('POST /api/risk/events/:eventId/lift', async ({ params: { eventId }, body, session }) => {
    const { accountId } = session.account;
    const isAllowed = await liftEvent(context, accountId, eventId, body.isAllowed);
    context.audit(accountId, 'riskEventLifted', eventId, 'done', isAllowed ? { riskList: 'allow' } : {});
    return { done: true };
  });
}
