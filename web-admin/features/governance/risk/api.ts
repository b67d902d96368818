/** API contract for the fraud and risk rules. Numbers are masked by role, and are sent in bodies to keep them out of URLs. */
import Type from 'typebox';
import { flag, frozen, nullable, strict, text } from '#appliance/business/base/schemas.js';
import { PACK_BYTES_MAX } from '#appliance/business/governance/risk/model/limits.js';
import {
  EntryInput,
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
import { Done, type Endpoint } from '#web-admin/http/endpoint.js';
import { RISK_MANAGERS, RISK_SOURCE_MANAGERS, RISK_VIEWERS } from './model/roles.js';
import { hints } from './messages.js';

const CSV_BYTES_MAX = 8 * 1024 * 1024;

export const RISK_API = {
  'GET /api/risk': {
    summary:
      'Count the risk events of each of the last 30 days, the restrictions in force and the listed numbers',
    access: RISK_VIEWERS,
    response: frozen(RiskOverview),
  },
  'GET /api/risk/events': {
    summary: 'List 200 risk events, newest first',
    access: RISK_VIEWERS,
    query: EventFilter,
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
    body: NumberSearch,
    response: frozen(Type.Object({ entries: Type.Array(ListedNumber) })),
  },
  'POST /api/risk/numbers': {
    summary: 'Put a number or prefix on a list, replacing its earlier entry',
    access: RISK_MANAGERS,
    body: EntryInput,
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
    body: Type.Object({ csv: text(CSV_BYTES_MAX, hints.csvFile.en) }, strict),
    response: Type.Object({ count: Type.Integer() }),
  },
  'GET /api/risk/packs': {
    summary: 'List the rule packs, their publishers and the feed',
    access: RISK_VIEWERS,
    response: frozen(
      Type.Object({ packs: Type.Array(PackView), source: PackSource, feedCheck: nullable(FeedCheck) }),
    ),
  },
  'POST /api/risk/packs': {
    summary: 'Upload a signed rule pack; its regulatory notices become review tasks',
    access: RISK_MANAGERS,
    bodyBytesMax: 2 * PACK_BYTES_MAX,
    body: Type.Object({ file: text(PACK_BYTES_MAX, hints.packFile.en) }, strict),
    response: Received,
  },
  'POST /api/risk/packs/:packId/:step': {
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
    response: Done,
  },
  'PUT /api/risk/source': {
    summary: 'Replace the trusted publishers and the address of the feed',
    access: RISK_SOURCE_MANAGERS,
    body: PackSource,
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
