/** Routes for reminders and broadcasts. The business process does the work. */
import Type from 'typebox';
import { seesFullNumbers, type Actor } from '#appliance/business/base/model/actor.js';
import { OUTCOME_READERS } from '#appliance/business/base/model/roles.js';
import {
  editedSettings,
  flag,
  frozen,
  nullable,
  SavedVersion,
  strict,
  text,
} from '#appliance/business/base/schemas.js';
import { readAttendance } from '#appliance/business/channels/attendance/index.js';
import { Attendance } from '#appliance/business/channels/attendance/schemas.js';
import {
  controlCampaign,
  createCampaign,
  editCampaign,
  exportRecipients,
  getCampaign,
  listAuthors,
  listCampaigns,
  listRecipients,
  needsApprovalToStart,
  readCampaign,
  startBroadcast,
  type WithApproval,
} from '#appliance/business/channels/campaigns/index.js';
import { OBSTACLES } from '#appliance/business/channels/campaigns/model/obstacles.js';
import { campaignHints } from '#appliance/business/channels/campaigns/model/hints.js';
import { readContactLimit, saveContactLimit } from '#appliance/business/channels/contact-limit/index.js';
import { ContactLimit } from '#appliance/business/channels/contact-limit/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { revisionOf } from '#cluster/base/sha256.js';
import { fillHint } from '#cluster/base/text-table.js';
import type { CampaignSettings } from '#cluster/contracts/campaigns.js';
import {
  CAMPAIGN_CHANNELS,
  CAMPAIGN_KINDS,
  CAMPAIGN_STATES,
  SESSION_PARTS,
  WITHHOLDING_REASONS,
  RECIPIENT_RESULTS,
  RECIPIENT_STATES,
} from '#cluster/schema/campaign-states.js';
import { configHints } from '#cluster/schema/hints.js';
import { withApproval } from '#web-admin/auth/approvals.js';
import type { Session } from '#web-admin/auth/identity.js';
import { panelErrors } from '#web-admin/errors.js';
import { IdParams } from '#web-admin/http/endpoint.js';
import { routeWith } from '#web-admin/http/route.js';
import { importEndpoint, ImportRequest } from '#web-admin/http/run-import.js';
import type { Parts } from './feature.js';
import { importRecipients, readRecipients } from './import.js';
import { hints } from './messages.js';
import { RECIPIENTS_MAX } from './model/limits.js';
import { CAMPAIGN_VIEWERS, CONTACT_LIMIT_EDITORS, managersOf, REMINDER_MANAGERS } from './model/roles.js';

const PAGE_ROWS = 200;
const AUDITED = {
  start: 'campaignStarted',
  pause: 'campaignPaused',
  resume: 'campaignResumed',
  sendWithheld: 'campaignChangesSent',
  discardWithheld: 'campaignChangesDiscarded',
  stop: 'campaignStopped',
} as const;

/** A file of 2 MiB. */
const CSV_BASE64_MAX = 2_800_000;

const count = (minimum: number, maximum: number) =>
  Type.Integer({
    minimum,
    maximum,
    description: fillHint(requestHints.numberBetween, { min: minimum, max: maximum }),
  });
const time = Type.String({
  pattern: '^([01]\\d|2[0-3]):[0-5]\\d$',
  description: campaignHints.timeFormat.en,
});
const day = Type.String({ pattern: '^\\d{4}-\\d\\d-\\d\\d$', description: campaignHints.dateFormat.en });

/** `CampaignSettings` explains the fields. */
const SETTINGS = {
  name: text(60, hints.name.en),
  kind: Type.Enum(CAMPAIGN_KINDS, { description: hints.kind.en }),
  channels: Type.Array(Type.Enum(CAMPAIGN_CHANNELS, { description: campaignHints.channels.en }), {
    uniqueItems: true,
    maxItems: CAMPAIGN_CHANNELS.length,
    description: campaignHints.channels.en,
  }),
  templateId: Type.Optional(text(32, requestHints.existingTemplate.en)),
  smsText: Type.Optional(text(500, configHints.smsTemplateText.en)),
  callText: Type.Optional(text(200, hints.spokenText.en)),
  asksAnswer: Type.Optional(Type.Boolean({ description: hints.asksForAnswer.en })),
  quietFrom: Type.Optional(time),
  quietUntil: Type.Optional(time),
  pausesOnHolidays: Type.Optional(flag),
  attemptsMax: count(1, 5),
  retryMinutes: count(5, 1440),
  offsetHours: Type.Optional(count(0, 2160)),
  validHours: Type.Optional(count(1, 720)),
  departmentId: Type.Optional(text(64, campaignHints.callingDepartment.en)),
  hisDepartments: Type.Optional(
    Type.Array(text(64, hints.hisDepartments.en), { maxItems: 100, description: hints.hisDepartments.en }),
  ),
  campuses: Type.Optional(
    Type.Array(text(64, requestHints.listedValue.en), { maxItems: 20, description: requestHints.values.en }),
  ),
  regions: Type.Optional(
    Type.Array(Type.String({ pattern: '^\\d{2,12}$', description: hints.regions.en }), {
      maxItems: 200,
      description: hints.regions.en,
    }),
  ),
  sex: Type.Optional(Type.Enum(['female', 'male'], { description: hints.sex.en })),
  ageMin: Type.Optional(count(0, 150)),
  ageMax: Type.Optional(count(0, 150)),
  seenWithinDays: Type.Optional(count(1, 400)),
  isUrgent: Type.Optional(flag),
};

const Channel = Type.Enum(CAMPAIGN_CHANNELS);
const State = Type.Enum(RECIPIENT_STATES, { description: hints.recipientState.en });
const Result = Type.Enum(RECIPIENT_RESULTS, { description: requestHints.result.en });

const Stopped = Type.Object(
  {
    day,
    part: Type.Enum(SESSION_PARTS),
    departmentCode: Type.String(),
    doctor: Type.String(),
    doctorId: Type.String(),
  },
  {
    description:
      'In a draft of the kind "clinic": the session whose bookings the HIS has cancelled together.',
  },
);

const PROGRESS = {
  id: Type.String(),
  state: Type.Enum(CAMPAIGN_STATES),
  settings: Type.Unsafe<CampaignSettings>(Type.Object({ ...SETTINGS, stopped: Type.Optional(Stopped) })),
  selection: nullable(
    Type.Object({ matched: Type.Integer(), withoutNumber: Type.Integer(), withoutRegion: Type.Integer() }),
  ),
  createdBy: Type.String(),
  approvedBy: nullable(Type.String()),
  createdWallMs: Type.Number(),
  changedWallMs: Type.Number(),
  startedWallMs: nullable(Type.Number()),
  isQuiet: Type.Boolean(),
  obstacle: nullable(
    Type.Enum(OBSTACLES, { description: 'What the HIS or the SMS connection lacks for it.' }),
  ),
  smsProblem: nullable(Type.String({ description: 'Why the SMS of a running campaign do not arrive.' })),
  counts: Type.Array(
    Type.Object({ channel: Channel, state: State, result: nullable(Result), count: Type.Integer() }),
  ),
};

const Recipient = Type.Object({
  position: Type.Integer(),
  number: Type.String({ description: 'Masked, like the name, for a supervisor.' }),
  name: Type.String(),
  appointmentWallMs: nullable(Type.Number()),
  cells: Type.Optional(
    Type.String({ description: 'The other values of an imported row; not for a supervisor.' }),
  ),
  notice: nullable(
    Type.Object({
      before: Type.String({ description: 'What the patient was told, as far as it has changed.' }),
      after: nullable(Type.String({ description: 'Null for a cancellation.' })),
      withheldFor: nullable(Type.Enum(WITHHOLDING_REASONS)),
    }),
  ),
  channel: Channel,
  state: State,
  result: nullable(Result),
  problem: nullable(Type.String()),
  attempts: Type.Integer(),
  agent: nullable(Type.String()),
  writeState: nullable(Type.String()),
  dueWallMs: Type.Number(),
  changedWallMs: Type.Number(),
});

/** @throws PANEL_NOT_ALLOWED */
function checkManager(account: Actor, kind: string): void {
  const roles = managersOf(kind);
  if (!roles.some((role) => account.roles.includes(role)))
    throw panelErrors.PANEL_NOT_ALLOWED({ roles: roles.join(', ') });
}

export async function isDraftBroadcast({ context }: Parts, id: string): Promise<boolean> {
  const { state, settings } = await readCampaign(context, id);
  return state === 'draft' && settings.kind === 'broadcast';
}

export async function broadcastNameOf({ context }: Parts, id: string): Promise<string> {
  return (await readCampaign(context, id)).settings.name;
}

export async function listBroadcastAuthors({ context }: Parts, id: string): Promise<readonly string[]> {
  return listAuthors(context, await readCampaign(context, id));
}

export async function startApprovedBroadcast(
  { context }: Parts,
  id: string,
  requesterId: string,
  approverId: string,
): Promise<void> {
  const requester = context.accounts.findAccount(requesterId);
  if (requester === undefined) throw panelErrors.PANEL_REQUESTER_CHANGED();
  await startBroadcast(context, requester, id, context.accounts.nameOf(approverId));
}

function approvalFor({ identity, context }: Parts, account: Session['account']): WithApproval {
  return (subject, work, authorIds) =>
    withApproval(identity, account, { kind: 'campaign', subject, authorIds }, (approverId) =>
      work(approverId && context.accounts.nameOf(approverId)),
    );
}

function detailOf({ roles }: Actor) {
  return seesFullNumbers(roles) ? { fullNumbers: 'true' } : {};
}

const route = routeWith<Parts>();

export const routes = {
  'GET /api/campaigns': route({
    summary: 'List up to 200 reminder campaigns and broadcasts with their progress',
    access: CAMPAIGN_VIEWERS,
    response: frozen(
      Type.Array(
        Type.Object({
          ...PROGRESS,
          needsDepartment: Type.Boolean({
            description:
              'Its department has none of its clinics, or no department may work on its call list.',
          }),
        }),
      ),
    ),
    handle: ({ context, account }) => listCampaigns(context, account),
  }),
  'POST /api/campaigns': route({
    summary: 'Create a draft; a list needs a CSV or XLSX file, and a broadcast a duty manager',
    access: REMINDER_MANAGERS,
    bodyBytesMax: 2 * CSV_BASE64_MAX,
    body: Type.Object(
      { ...SETTINGS, csvBase64: Type.Optional(text(CSV_BASE64_MAX, campaignHints.csvFile.en)) },
      strict,
    ),
    response: Type.Object({
      ...IdParams.properties,
      totalLines: Type.Optional(
        Type.Array(Type.Integer(), {
          description: 'The lines of the file that were left out as totals or signatures, if any.',
        }),
      ),
    }),
    async handle({ context, workers, account, body: { csvBase64, ...settings }, audit }) {
      checkManager(account, settings.kind);
      const { totalLines, ...list } =
        csvBase64 === undefined ? { totalLines: [] } : await readRecipients(workers, csvBase64);
      const id = await createCampaign(context, account, settings, list);
      audit('campaignCreated', id, { name: settings.name });
      return { id, ...(totalLines.length > 0 && { totalLines: [...totalLines] }) };
    },
  }),
  'POST /api/campaigns/import': route({
    summary: 'Preview a sheet of recipients, or accept the preview and create the draft of a list',
    access: REMINDER_MANAGERS,
    ...importEndpoint(IdParams),
    body: Type.Object(
      { ...SETTINGS, ...ImportRequest.properties, kind: Type.Enum(['list'], { description: hints.kind.en }) },
      strict,
    ),
    async handle({ context, account, workers, job, body, audit }) {
      const { fileBase64, language, sheet, headingLine, columns, accept, ...settings } = body;
      const response = await importRecipients(context, account, settings, { workers, job, body });
      if (response.result !== undefined)
        audit('campaignCreated', response.result.id, { name: settings.name });
      return response;
    },
  }),
  'GET /api/campaigns/:id': route({
    summary: 'Get a campaign with its progress and a preview of its messages',
    access: CAMPAIGN_VIEWERS,
    params: IdParams,
    response: frozen(
      Type.Object({
        ...PROGRESS,
        smsPreview: nullable(Type.String()),
        callPreview: nullable(Type.String()),
        doNotContact: Type.Integer(),
        revision: Type.String(),
        needsApproval: Type.Boolean({ description: 'Its reach needs a second person before it starts.' }),
      }),
    ),
    async handle({ context, account, params }) {
      const campaign = await getCampaign(context, account, params.id);
      return {
        ...campaign,
        revision: revisionOf(campaign.settings),
        needsApproval: needsApprovalToStart(campaign),
      };
    },
  }),
  'POST /api/campaigns/:id': route({
    summary:
      "Change a reminder campaign's name, texts, quiet hours, retries and agents; other fields are ignored",
    access: REMINDER_MANAGERS,
    params: IdParams,
    body: Type.Object(SETTINGS, strict),
    revision: async ({ context, account, params }) =>
      revisionOf((await getCampaign(context, account, params.id)).settings),
    async handle({ parts, context, account, params: { id }, body, audit }) {
      await editCampaign(context, account, id, body, approvalFor(parts, account));
      audit('campaignEdited', id, { name: body.name });
    },
  }),
  'POST /api/campaigns/:id/control': route({
    summary:
      'Start, pause, resume or stop a campaign, or send or discard its withheld notices; a broadcast is started by an approval of the kind "broadcast"',
    access: REMINDER_MANAGERS,
    params: IdParams,
    body: Type.Object(
      {
        action: Type.Enum(['start', 'pause', 'resume', 'stop', 'sendWithheld', 'discardWithheld'], {
          description: hints.command.en,
        }),
        position: Type.Optional(Type.Integer({ minimum: 0, description: hints.withheldPosition.en })),
        count: Type.Optional(Type.Integer({ minimum: 0, description: hints.withheldCount.en })),
      },
      strict,
    ),
    async handle({ parts, context, account, params: { id }, body, audit }) {
      const campaign = await getCampaign(context, account, id);
      const { settings } = campaign;
      checkManager(account, settings.kind);
      await controlCampaign(context, account, campaign, body, approvalFor(parts, account));
      const count = body.position === undefined ? body.count : 1;
      audit(AUDITED[body.action], id, {
        name: settings.name,
        ...(count !== undefined && { count: String(count) }),
      });
    },
  }),
  'POST /api/campaigns/:id/recipients': route({
    summary: 'List recipients, latest first and by default up to 200; audited',
    access: CAMPAIGN_VIEWERS,
    params: IdParams,
    body: Type.Object(
      {
        state: Type.Optional(State),
        result: Type.Optional(Result),
        number: Type.Optional(text(40, requestHints.phoneNumber.en)),
        limit: Type.Optional(count(1, RECIPIENTS_MAX)),
        beforePosition: Type.Optional(Type.Integer({ minimum: 0, description: hints.recipientCursor.en })),
      },
      strict,
    ),
    response: frozen(Type.Array(Recipient)),
    async handle({ context, account, params: { id }, body, audit }) {
      const entries = await listRecipients(context, account, { limit: PAGE_ROWS, ...body, id });
      audit('campaignRecipientsRead', id, detailOf(account));
      return entries;
    },
  }),
  'GET /api/campaigns/:id/report': route({
    summary: 'Export the delivery report of up to 100,000 recipients as CSV; audited',
    isJob: true,
    access: CAMPAIGN_VIEWERS,
    params: IdParams,
    response: Type.String(),
    produces: 'text/csv',
    async handle({ context, workers, account, params: { id }, reply, job, audit }) {
      const file = await exportRecipients(context, account, id, workers.sheetWriter('csv', job));
      audit('campaignExported', id, detailOf(account));
      return reply
        .type('text/csv; charset=utf-8')
        .header('content-disposition', 'attachment; filename="delivery-report.csv"')
        .send(file);
    },
  }),
  'GET /api/outcomes/no-shows': route({
    summary: 'Count the appointments and no-shows of past days, with and without a reminder',
    access: OUTCOME_READERS,
    query: Type.Object({ from: day, to: day }, strict),
    response: frozen(Type.Array(Attendance)),
    handle: ({ context, query }) => readAttendance(context, [query.from, query.to]),
  }),
  'GET /api/contact-limit': route({
    summary: 'Get the most contacts that campaigns, surveys and follow-up plans make with one patient',
    access: CAMPAIGN_VIEWERS,
    response: editedSettings(ContactLimit),
    handle: ({ context }) => readContactLimit(context),
  }),
  'POST /api/contact-limit': route({
    summary: 'Set the contact limit; audited',
    access: CONTACT_LIMIT_EDITORS,
    body: editedSettings(ContactLimit),
    response: SavedVersion,
    async handle({ context, account, body: { version, ...settings }, audit }) {
      const saved = await saveContactLimit(context, { settings, version, by: account.name });
      audit('contactLimitChanged', '', {
        perDay: String(settings.perDay),
        perWeek: String(settings.perWeek),
      });
      return { version: saved };
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
