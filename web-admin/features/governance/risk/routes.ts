/**
 * Routes and scheduled tasks of the fraud and risk rules. Numbers are masked by role, and are sent in bodies to keep
 * them out of URLs.
 */
import Type from 'typebox';
import type { FeatureAlarm } from '#appliance/business/base/alarm.js';
import type { Actor } from '#appliance/business/base/model/actor.js';
import { flag, frozen, nullable, strict, text } from '#appliance/business/base/schemas.js';
import {
  addEntry,
  checkFeed,
  liftEvent,
  listEvents,
  listPacks,
  planImport,
  readAlarms,
  readOverview,
  readSettings,
  receivePack,
  removeEntry,
  riskErrors,
  saveEntries,
  saveOwnRules,
  saveSource,
  searchNumbers,
  takeStep,
} from '#appliance/business/governance/risk/index.js';
import { PACK_BYTES_MAX } from '#appliance/business/governance/risk/model/limits.js';
import {
  EntryInput,
  ImportedEntry,
  EventFilter,
  FeedCheck,
  id,
  ListedNumber,
  NumberSearch,
  PACK_STEPS,
  PackSource,
  PackView,
  Received,
  RiskEvent,
  RiskOverview,
} from '#appliance/business/governance/risk/schemas.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { badField } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { revisionOf } from '#cluster/base/sha256.js';
import { findDate } from '#cluster/base/written-text.js';
import { AGAIN } from '#cluster/jobs/job.js';
import { RulesSchema } from '#cluster/rules/risk/rule-schema.js';
import { RISK_LISTS } from '#cluster/schema/risk.js';
import { assertSecondPerson, findRefusal } from '#web-admin/auth/approvals.js';
import { checkDestinations } from '#web-admin/http/check-destinations.js';
import { routeWith } from '#web-admin/http/route.js';
import { importEndpoint, ImportRequest, runImport } from '#web-admin/http/run-import.js';
import type { Parts } from './feature.js';
import { hints, messages } from './messages.js';
import { RISK_MANAGERS, RISK_SOURCE_MANAGERS, RISK_VIEWERS } from './model/roles.js';

const NUMBER_SHEET = {
  schema: ImportedEntry,
  fields: {
    number: {
      title: { en: 'Number', zh: '号码' },
      aliases: ['电话号码', '来电号码', '手机号', '手机号码', '电话', 'phone'],
    },
    list: {
      title: messages['risk.list'],
      aliases: ['名单类型'],
      choices: [
        ...RISK_LISTS.map((id) => ({ id, names: messages[`riskList.${id}`] })),
        { id: 'none', names: { en: 'Remove', zh: '移除' }, aliases: ['删除'] },
      ],
    },
    expiresOn: { title: messages['risk.lastDay'], aliases: ['有效期', '截止日期'], normalise: findDate },
    note: { title: messages['risk.note'], aliases: ['原因', '说明'], isVerbatim: true },
  },
  subjects: ['来电', '主叫', '骚扰', '拦截', 'caller', 'blocked'],
  rowsMax: 100_000,
};

function isFeedUrl(url: string): boolean {
  return URL.canParse(url) && new URL(url).username + new URL(url).password === '';
}

export function setUp(parts: Parts): void {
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

function peopleOf({ accountId: approverId }: Actor, requesterIds: readonly string[]) {
  return { decision: 'riskPack', ownError: riskErrors.RISK_SECOND_PERSON, approverId, requesterIds } as const;
}

const route = routeWith<Parts>();

export const routes = {
  'GET /api/risk': route({
    summary:
      'Count the risk events of each of the last 30 days, the restrictions in force and the listed numbers',
    access: RISK_VIEWERS,
    response: frozen(RiskOverview),
    handle: ({ context, pageStore }) => readOverview({ ...context, store: pageStore }),
  }),
  'GET /api/risk/events': route({
    summary: 'List 200 risk events, newest first',
    access: RISK_VIEWERS,
    query: EventFilter,
    response: frozen(Type.Object({ events: Type.Array(RiskEvent) })),
    handle: async ({ context, account, query, pageStore }) => ({
      events: await listEvents({ ...context, store: pageStore }, account, query),
    }),
  }),
  'POST /api/risk/events/:eventId/lift': route({
    summary: "End an event's action, and optionally put its calling number on the allow list",
    access: RISK_MANAGERS,
    params: Type.Object({ eventId: id }, strict),
    body: Type.Object({ isAllowed: flag }, strict),
    async handle({ context, account, params: { eventId }, body, audit }) {
      const { accountId } = account;
      const isAllowed = await liftEvent(context, accountId, eventId, body.isAllowed);
      audit('riskEventLifted', eventId, isAllowed ? { riskList: 'allow' } : {});
    },
  }),
  'POST /api/risk/numbers/search': route({
    summary: 'List 200 entries of a list, newest first, or the entries of all lists that match a number',
    access: RISK_VIEWERS,
    body: NumberSearch,
    response: frozen(Type.Object({ entries: Type.Array(ListedNumber) })),
    async handle({ context, account, body, audit }) {
      const { entries, searchedKey } = await searchNumbers(context, account, body);
      if (searchedKey !== undefined) audit('riskNumberSearched', searchedKey);
      return { entries };
    },
  }),
  'POST /api/risk/numbers': route({
    summary: 'Put a number or prefix on a list, replacing its earlier entry',
    access: RISK_MANAGERS,
    body: EntryInput,
    async handle({ context, account, body, audit }) {
      const entryId = await addEntry(context, account, body);
      audit('riskNumberListed', entryId, { riskList: body.list });
    },
  }),
  'DELETE /api/risk/numbers/:entryId': route({
    summary: 'Remove an entry from its list',
    access: RISK_MANAGERS,
    params: Type.Object({ entryId: id }, strict),
    async handle({ context, account, params: { entryId }, audit }) {
      await removeEntry(context, account, entryId);
      audit('riskNumberRemoved', entryId);
    },
  }),
  'POST /api/risk/numbers/import': route({
    summary:
      'Preview a sheet of up to 100,000 numbers, or accept the preview; `list` is for rows that name none',
    access: RISK_MANAGERS,
    ...importEndpoint(Type.Object({ count: Type.Integer() })),
    body: Type.Object(
      { ...ImportRequest.properties, list: Type.Optional(EntryInput.properties.list) },
      strict,
    ),
    handle({ context, account, workers, job, body, audit }) {
      let planned: Awaited<ReturnType<typeof planImport>> = [];
      return runImport(
        { workers, job, body },
        {
          ...NUMBER_SHEET,
          async plan(rows, report) {
            planned = await planImport(context, rows, report, body.list);
            return planned.map(({ action }) => action);
          },
          async apply() {
            const entries = planned.filter(({ action }) => action !== 'unchanged');
            let outcome: 'done' | 'failed' = 'failed';
            try {
              await saveEntries(context, account.accountId, entries);
              outcome = 'done';
            } finally {
              audit('riskNumbersImported', '', { riskEntries: String(entries.length) }, outcome);
            }
            return { count: entries.length };
          },
        },
      );
    },
  }),
  'GET /api/risk/packs': route({
    summary: 'List the rule packs, their publishers and the feed',
    access: RISK_VIEWERS,
    response: frozen(
      Type.Object({
        packs: Type.Array(PackView),
        source: PackSource,
        revision: Type.String(),
        feedCheck: nullable(FeedCheck),
      }),
    ),
    async handle({ context, identity, account }) {
      const settings = await readSettings(context);
      const mayApprove = (ids: readonly string[]) =>
        findRefusal(identity, peopleOf(account, ids)) === undefined;
      const packs = await listPacks(context, settings.source, mayApprove);
      return { ...settings, revision: revisionOf(settings.source), packs };
    },
  }),
  'POST /api/risk/packs': route({
    summary: 'Upload a signed rule pack; its regulatory notices become review tasks',
    access: RISK_MANAGERS,
    bodyBytesMax: 2 * PACK_BYTES_MAX,
    body: Type.Object({ file: text(PACK_BYTES_MAX, hints.packFile.en) }, strict),
    response: Received,
    handle: ({ context, account, body }) => receivePack(context, body.file, account.accountId),
  }),
  'POST /api/risk/rules': route({
    summary: "Save a new version of the hospital's own rules, as a pack that awaits its trial; audited",
    access: RISK_MANAGERS,
    bodyBytesMax: PACK_BYTES_MAX,
    body: Type.Object({ rules: RulesSchema }, strict),
    response: Type.Object({ packId: Type.String() }),
    async handle({ context, account, body: { rules }, audit }) {
      const packId = await saveOwnRules(context, rules, account.accountId);
      audit('riskRulesSaved', packId, { riskEntries: String(rules.length) });
      return { packId };
    },
  }),
  'POST /api/risk/packs/:packId/:step': route({
    summary:
      'Try a pack on history, run it in shadow mode, approve it as a second person, reject it, or roll it back',
    access: RISK_MANAGERS,
    params: Type.Object(
      {
        packId: id,
        step: Type.Enum([...PACK_STEPS], { description: hints.packCommand.en }),
      },
      strict,
    ),
    async handle({ context, identity, account, params }) {
      await takeStep(context, account.accountId, params, (requesterIds, detail) => {
        assertSecondPerson(identity, { ...peopleOf(account, requesterIds), subject: params.packId, detail });
      });
    },
  }),
  'PUT /api/risk/source': route({
    summary: 'Replace the trusted publishers and the address of the feed',
    access: RISK_SOURCE_MANAGERS,
    body: PackSource,
    revision: async ({ context }) => revisionOf((await readSettings(context)).source),
    async handle({ parts, context, account, body, audit }) {
      const { feedUrl, publishers } = body;
      if (feedUrl !== '' && !isFeedUrl(feedUrl))
        throw badField('feedUrl', 'is not valid', requestHints.feedUrl.en);
      await checkDestinations(parts, account, { feedUrl });
      await saveSource(context, body);
      audit('riskSourceSaved', feedUrl && new URL(feedUrl).host, {
        riskPublishers: publishers.map(({ name, publicKey }) => `${name} ${publicKey}`).join(', '),
      });
    },
  }),
  'POST /api/risk/feed': route({
    summary: 'Check the feed now instead of within the hour',
    access: [...RISK_MANAGERS, ...RISK_SOURCE_MANAGERS],
    response: Received,
    handle: ({ context, connector }) => checkFeed(context, connector),
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
