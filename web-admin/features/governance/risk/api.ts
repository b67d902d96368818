/** API contract for the fraud and risk rules. Numbers are masked by role, and are sent in bodies to keep them out of URLs. */
import Type, { type Static } from 'typebox';
import { flag, frozen, nullable, strict, text, type Frozen } from '#appliance/business/base/schemas.js';
import { name } from '#firmware-config/schema/fields.js';
import {
  DETECTORS,
  PACK_STATES,
  RISK_ACTIONS,
  RISK_LISTS,
  type Detector,
} from '#firmware-config/schema/risk.js';
import { Done, type Endpoint } from '#web-admin/http/endpoint.js';
import { EXPIRY_FIX, NUMBER_FIX, URL_FIX } from './model/fixes-zh.js';
import { RISK_MANAGERS, RISK_SOURCE_MANAGERS, RISK_VIEWERS } from './model/roles.js';

export const PACK_BYTES_MAX = 1024 * 1024;
const CSV_BYTES_MAX = 8 * 1024 * 1024;

const id = text(64, 'Use an ID from the list.');
const list = Type.Enum([...RISK_LISTS], { description: 'Use block, watch or allow.' });
const ENTRY = {
  number: text(32, NUMBER_FIX),
  list,
  expiresOn: Type.Optional(Type.String({ pattern: '^(2\\d{3}-\\d\\d-\\d\\d)?$', description: EXPIRY_FIX })),
  note: Type.Optional(text(200, 'Enter a note of at most 200 characters.', 0)),
};

export const CsvEntry = Type.Object({
  ...ENTRY,
  list: Type.Enum([...RISK_LISTS, 'none'], {
    description: 'Use block, watch or allow, or none to remove the number.',
  }),
});

const Names = Type.Object({ zh: Type.String(), en: Type.String() });
const Rule = Type.Object({
  id: Type.String(),
  names: Names,
  detector: Type.Enum(Object.keys(DETECTORS) as Detector[]),
  threshold: Type.Integer(),
  windowMinutes: Type.Integer(),
  action: Type.Enum([...RISK_ACTIONS]),
  durationMinutes: Type.Integer(),
  opensCase: Type.Optional(Type.Boolean()),
  destinations: Type.Optional(Type.Array(Type.String())),
});

const RiskEvent = Type.Object({
  eventId: Type.String(),
  wallMs: Type.Number(),
  rule: Rule,
  isShadow: Type.Boolean(),
  subject: Type.String({ description: 'A calling number, a seat ID, an IP address or the name of a user.' }),
  count: Type.Integer(),
  untilWallMs: Type.Number(),
  liftedBy: nullable(Type.String()),
  ticketId: nullable(Type.String()),
});
export type RiskEvent = Frozen<Static<typeof RiskEvent>>;

const ListedNumber = Type.Object({
  entryId: Type.String(),
  number: Type.String(),
  list: Type.Enum([...RISK_LISTS]),
  note: Type.String(),
  expiresWallMs: nullable(Type.Number()),
  changedBy: Type.String(),
  changedWallMs: Type.Number(),
});
export type ListedNumber = Frozen<Static<typeof ListedNumber>>;

const Trial = Type.Array(
  Type.Object({
    ruleId: Type.String(),
    events: Type.Integer(),
    subjects: Type.Integer(),
    isPartial: Type.Boolean({ description: 'There were too many records, so only the newest were used.' }),
  }),
  { description: 'What each rule would have done in the 7 days before the trial.' },
);
export type Trial = Frozen<Static<typeof Trial>>;

const PackView = Type.Object({
  packId: Type.String(),
  name: Type.String(),
  version: Type.Integer(),
  publisher: nullable(
    Type.String({ description: 'Null for the built-in pack, and if the key is no longer trusted.' }),
  ),
  expiresOn: Type.String(),
  state: Type.Enum([...PACK_STATES, 'active']),
  receivedBy: nullable(Type.String({ description: 'Null for a pack from the feed.' })),
  shadowBy: nullable(Type.String()),
  shadowWallMs: nullable(Type.Number()),
  approvedBy: nullable(Type.String()),
  mayApprove: Type.Boolean(),
  rules: Type.Array(Rule),
  trial: nullable(Trial),
  events: Type.Array(Type.Object({ ruleId: Type.String(), shadow: Type.Integer(), live: Type.Integer() })),
  notices: Type.Array(
    Type.Object({ title: Type.String(), reviewBy: Type.String(), ticketId: Type.String() }),
  ),
});
export type PackView = Frozen<Static<typeof PackView>>;

const Source = Type.Object(
  {
    feedUrl: Type.String({ maxLength: 500, pattern: '^(https?://\\S+)?$', description: URL_FIX }),
    publishers: Type.Array(
      Type.Object(
        {
          name,
          publicKey: Type.String({
            pattern: '^[\\w-]{43}$',
            description: 'Paste the 43 characters that "wardline risk new-key" prints.',
          }),
        },
        strict,
      ),
      { maxItems: 20, description: 'List at most 20 publishers.' },
    ),
  },
  strict,
);
export type PackSource = Frozen<Static<typeof Source>>;

const FeedCheck = Type.Object({
  wallMs: Type.Number(),
  error: nullable(Type.String({ description: 'An error code.' })),
});
export type FeedCheck = Static<typeof FeedCheck>;

const Received = Type.Object({ packId: Type.String(), isNew: Type.Boolean() });

export const PACK_STEPS = ['trial', 'shadow', 'approve', 'reject', 'rollback'] as const;
export type PackStep = (typeof PACK_STEPS)[number];

export const RISK_API = {
  'GET /api/risk': {
    summary:
      'Count the risk events of each of the last 30 days, the restrictions in force and the listed numbers',
    access: RISK_VIEWERS,
    response: frozen(
      Type.Object({
        days: Type.Array(
          Type.Object({
            date: Type.String(),
            callers: Type.Integer(),
            phones: Type.Integer(),
            staff: Type.Integer(),
          }),
        ),
        restrictions: Type.Integer(),
        listed: Type.Object({ block: Type.Integer(), watch: Type.Integer(), allow: Type.Integer() }),
      }),
    ),
  },
  'GET /api/risk/events': {
    summary: 'List 200 risk events, newest first',
    access: RISK_VIEWERS,
    query: Type.Object(
      {
        untilWallMs: Type.Optional(
          Type.Integer({ minimum: 0, description: 'Send the time of the last event that you have.' }),
        ),
        only: Type.Optional(
          Type.Enum(['restrictions', 'shadow'], { description: 'Choose one of the listed values.' }),
        ),
      },
      strict,
    ),
    response: frozen(Type.Object({ events: Type.Array(RiskEvent) })),
  },
  'POST /api/risk/events/:eventId/lift': {
    summary: "End an event's action, and optionally put its calling number on the allow list",
    access: RISK_MANAGERS,
    params: Type.Object({ eventId: id }, strict),
    body: Type.Object({ isAllowed: flag }, strict),
    response: Done,
  },
  'POST /api/risk/numbers/search': {
    summary: 'List 200 entries of a list, newest first, or the entries of all lists that match a number',
    access: RISK_VIEWERS,
    body: Type.Object({ list, number: Type.Optional(ENTRY.number), afterEntryId: Type.Optional(id) }, strict),
    response: frozen(Type.Object({ entries: Type.Array(ListedNumber) })),
  },
  'POST /api/risk/numbers': {
    summary: 'Put a number or prefix on a list, replacing its earlier entry',
    access: RISK_MANAGERS,
    body: Type.Object(ENTRY, strict),
    response: Done,
  },
  'DELETE /api/risk/numbers/:entryId': {
    summary: 'Remove an entry from its list',
    access: RISK_MANAGERS,
    params: Type.Object({ entryId: id }, strict),
    response: Done,
  },
  'POST /api/risk/numbers/import': {
    summary: 'Import up to 100,000 entries from CSV, unless a line is wrong; safe to repeat',
    access: RISK_MANAGERS,
    bodyBytesMax: 2 * CSV_BYTES_MAX,
    body: Type.Object({ csv: text(CSV_BYTES_MAX, 'Choose a CSV file of at most 8 MB.') }, strict),
    response: Type.Object({ count: Type.Integer() }),
  },
  'GET /api/risk/packs': {
    summary: 'List the rule packs, their publishers and the feed',
    access: RISK_VIEWERS,
    response: frozen(
      Type.Object({ packs: Type.Array(PackView), source: Source, feedCheck: nullable(FeedCheck) }),
    ),
  },
  'POST /api/risk/packs': {
    summary: 'Upload a signed rule pack; its regulatory notices become review tasks',
    access: RISK_MANAGERS,
    bodyBytesMax: 2 * PACK_BYTES_MAX,
    body: Type.Object({ file: text(PACK_BYTES_MAX, 'Choose a pack file of at most 1 MB.') }, strict),
    response: Received,
  },
  'POST /api/risk/packs/:packId/:step': {
    summary:
      'Try a pack on history, run it in shadow mode, approve it as a second person, reject it, or roll it back',
    access: RISK_MANAGERS,
    params: Type.Object(
      {
        packId: id,
        step: Type.Enum([...PACK_STEPS], { description: 'Use trial, shadow, approve, reject or rollback.' }),
      },
      strict,
    ),
    response: Done,
  },
  'PUT /api/risk/source': {
    summary: 'Replace the trusted publishers and the address of the feed',
    access: RISK_SOURCE_MANAGERS,
    body: Source,
    response: Done,
  },
  'POST /api/risk/feed': {
    summary: 'Check the feed now instead of within the hour',
    access: [...RISK_MANAGERS, ...RISK_SOURCE_MANAGERS],
    response: Received,
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof RISK_API> {}
}
