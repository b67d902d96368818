/** API contract for reminders, broadcasts and the agents' call lists. The business process does the work. */
import Type from 'typebox';
import { flag, frozen, nullable, strict, text } from '#appliance/business/base/schemas.js';
import { Attendance } from '#appliance/business/channels/attendance/schemas.js';
import { ContactLimit } from '#appliance/business/channels/contact-limit/schemas.js';
import type { CampaignSettings } from '#cluster/contracts/campaigns.js';
import {
  AGENT_RESULTS,
  CAMPAIGN_CHANNELS,
  CAMPAIGN_KINDS,
  CAMPAIGN_STATES,
  CONTACT_BARS,
  RECIPIENT_RESULTS,
  RECIPIENT_STATES,
} from '#cluster/schema/campaign-states.js';
import { AGENT_ROLES, OUTCOME_READERS } from '#appliance/business/base/model/roles.js';
import { campaignHints } from '#appliance/business/channels/campaigns/model/hints.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { fillHint } from '#cluster/base/text-table.js';
import { configHints } from '#cluster/schema/hints.js';
import { Done, IdParams, type Endpoint } from '#web-admin/http/endpoint.js';
import { RECIPIENTS_MAX } from './model/limits.js';
import { CAMPAIGN_VIEWERS, CONTACT_LIMIT_EDITORS, REMINDER_MANAGERS } from './model/roles.js';
import { hints } from './messages.js';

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
  attemptsMax: count(1, 5),
  retryMinutes: count(5, 1440),
  offsetHours: Type.Optional(count(0, 2160)),
  validHours: Type.Optional(count(1, 720)),
  departmentId: Type.Optional(text(64, campaignHints.callingDepartment.en)),
  hisDepartments: Type.Optional(
    Type.Array(text(64, hints.hisDepartments.en), { maxItems: 100, description: hints.hisDepartments.en }),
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

const PROGRESS = {
  id: Type.String(),
  state: Type.Enum(CAMPAIGN_STATES),
  settings: Type.Unsafe<CampaignSettings>(Type.Object(SETTINGS)),
  selection: nullable(
    Type.Object({ matched: Type.Integer(), withoutNumber: Type.Integer(), withoutRegion: Type.Integer() }),
  ),
  createdBy: Type.String(),
  approvedBy: nullable(Type.String()),
  createdWallMs: Type.Number(),
  changedWallMs: Type.Number(),
  startedWallMs: nullable(Type.Number()),
  isQuiet: Type.Boolean(),
  counts: Type.Array(
    Type.Object({ channel: Channel, state: State, result: nullable(Result), count: Type.Integer() }),
  ),
};

const Recipient = Type.Object({
  position: Type.Integer(),
  number: Type.String({ description: 'Masked, like the name, for a supervisor.' }),
  name: Type.String(),
  appointmentWallMs: nullable(Type.Number()),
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

const Task = nullable(
  Type.Object({
    id: Type.String(),
    campaignName: Type.String(),
    number: Type.String({ description: 'Masked.' }),
    name: Type.String(),
    script: Type.String(),
    asksAnswer: Type.Boolean(),
    attempts: Type.Integer(),
    bar: nullable(Type.Enum(CONTACT_BARS, { description: 'Why the patient must no longer be called.' })),
  }),
);

export const CAMPAIGNS_API = {
  'GET /api/campaigns': {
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
  },
  'POST /api/campaigns': {
    summary: 'Create a draft; a list needs a CSV file in UTF-8 or GB18030, and a broadcast a duty manager',
    access: REMINDER_MANAGERS,
    bodyBytesMax: 2 * CSV_BASE64_MAX,
    body: Type.Object(
      { ...SETTINGS, csvBase64: Type.Optional(text(CSV_BASE64_MAX, campaignHints.csvFile.en)) },
      strict,
    ),
    response: IdParams,
  },
  'GET /api/campaigns/:id': {
    summary: 'Get a campaign with its progress and a preview of its messages',
    access: CAMPAIGN_VIEWERS,
    params: IdParams,
    response: frozen(
      Type.Object({
        ...PROGRESS,
        smsPreview: nullable(Type.String()),
        callPreview: nullable(Type.String()),
        doNotContact: Type.Integer(),
        needsApproval: Type.Boolean({ description: 'Its reach needs a second person before it starts.' }),
      }),
    ),
  },
  'POST /api/campaigns/:id': {
    summary:
      "Change a reminder campaign's name, texts, quiet hours, retries and agents; other fields are ignored",
    access: REMINDER_MANAGERS,
    params: IdParams,
    body: Type.Object(SETTINGS, strict),
    response: Done,
  },
  'POST /api/campaigns/:id/control': {
    summary:
      'Start, pause, resume or stop a campaign; a broadcast is started by an approval of the kind "broadcast"',
    access: REMINDER_MANAGERS,
    params: IdParams,
    body: Type.Object(
      {
        action: Type.Enum(['start', 'pause', 'resume', 'stop'], {
          description: hints.command.en,
        }),
      },
      strict,
    ),
    response: Done,
  },
  'POST /api/campaigns/:id/recipients': {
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
  },
  'GET /api/campaigns/:id/report': {
    summary: 'Export the delivery report of up to 100,000 recipients as CSV; audited',
    isJob: true,
    access: CAMPAIGN_VIEWERS,
    params: IdParams,
    response: Type.String(),
    produces: 'text/csv',
  },

  'GET /api/outcomes/no-shows': {
    summary: 'Count the appointments and no-shows of past days, with and without a reminder',
    access: OUTCOME_READERS,
    query: Type.Object({ from: day, to: day }, strict),
    response: frozen(Type.Array(Attendance)),
  },

  'GET /api/contact-limit': {
    summary: 'Get the most contacts that campaigns, surveys and follow-up plans make with one patient',
    access: CAMPAIGN_VIEWERS,
    response: ContactLimit,
  },
  'POST /api/contact-limit': {
    summary: 'Set the contact limit; audited',
    access: CONTACT_LIMIT_EDITORS,
    body: ContactLimit,
    response: Done,
  },

  'GET /api/call-lists': {
    summary: "List the running call lists of the user's departments, and the patient whom the user has taken",
    access: AGENT_ROLES,
    response: frozen(
      Type.Object({
        lists: Type.Array(
          Type.Object({
            id: Type.String(),
            name: Type.String(),
            due: Type.Integer(),
            isQuiet: Type.Boolean(),
          }),
        ),
        task: Task,
      }),
    ),
  },
  'POST /api/call-lists/:id/next': {
    summary: 'Reserve the next patient of a call list for 30 minutes',
    access: AGENT_ROLES,
    params: IdParams,
    response: Type.Object({ task: Task }),
  },
  'POST /api/call-tasks/:id/call': {
    summary: "Call the reserved patient from the user's desk phone",
    access: AGENT_ROLES,
    priority: 'interactive',
    params: IdParams,
    response: Type.Object({ outcome: Type.String() }),
  },
  'POST /api/call-tasks/:id/result': {
    summary: 'Record the result of the call; without one, the patient returns to the list',
    access: AGENT_ROLES,
    priority: 'interactive',
    params: IdParams,
    body: Type.Object(
      { result: Type.Optional(Type.Enum(AGENT_RESULTS, { description: requestHints.result.en })) },
      strict,
    ),
    response: Type.Object({
      ...Done.properties,
      isAgentsWord: Type.Boolean({
        description:
          'No call to the patient was answered, so the result has gone to a supervisor, and not to the HIS.',
      }),
    }),
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof CAMPAIGNS_API> {}
}
