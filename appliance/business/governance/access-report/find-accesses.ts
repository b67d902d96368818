/** Collects the audit entries that concern one patient. */
import type { AuditFilter, AuditPort, FoundEntry } from '#cluster/audit/audit-port.js';
import { normaliseTypedNumber } from '#cluster/base/written-text.js';
import type { PatientCard } from '#cluster/contracts/business.js';
import { decryptParty, PARTY, partyHashes } from '#cluster/store/cdr/call-numbers.js';
import type { Statement } from '#cluster/store/store-port.js';
import { LISTED } from '#cluster/store/store.js';
import type { ServiceContext } from '../../base/context.js';
import { formsOfNumber, isSameNumber } from '../../base/model/directory-lookups.js';
import { findIdsOfNumber } from '../../base/number-matches.js';
import { findContactIds, labelOf, refsOf } from '../sharing/patients.js';
import { actorNameOf, isPartnerActor } from '../../base/model/audit-actors.js';
import type { AccessReportView } from './schemas.js';

const ENTRIES_MAX = 2000;
/** The details that say what was seen and why. Others, such as the refs of other patients, are left out. */
const SHOWN_DETAILS = [
  'sharedData',
  'purposeOfUse',
  'sharedCall',
  'sharedWith',
  'monitorMode',
  'changedDetail',
  'fileApprover',
  'accessProof',
  'signInKey',
  'appointmentChange',
  'patientRequest',
];

const UNLINKED_CALLS = `SELECT call_id AS id, direction, ${PARTY} AS party /* string */ FROM calls
  WHERE party_hash IN ${LISTED} AND party_hash IS NOT NULL
  AND NOT EXISTS (SELECT 1 FROM call_patients WHERE call_id = calls.call_id)` as const;
const UNLINKED_CONVERSATIONS = `SELECT id FROM conversations WHERE id IN ${LISTED} AND patient_ref IS NULL
  AND NOT EXISTS (SELECT 1 FROM call_patients WHERE call_id = conversations.id)` as const;

async function findIdsOfNumbers(
  context: ServiceContext,
  table: 'tickets' | 'conversations',
  phones: readonly string[],
): Promise<string> {
  const ids = await Promise.all(phones.map((phone) => findIdsOfNumber(context, table, phone)));
  return JSON.stringify(ids.flat());
}

/** Finds the calls and conversations with the patient's numbers that are linked to no patient. */
async function findUnlinkedIds(
  context: ServiceContext,
  phones: readonly string[],
): Promise<readonly string[]> {
  const { store, dataKey, directory } = context;
  const forms = phones.flatMap((phone) => formsOfNumber(directory(), phone));
  const lookups = forms.flatMap((form) => partyHashes(dataKey, form));
  const calls = await store.history([UNLINKED_CALLS, JSON.stringify(lookups)], {
    series: 'calls',
    lookups,
    idOf: ({ id }) => id,
  });
  // Another number can have the same hash.
  const own = calls.filter(({ direction, party }) =>
    phones.some((phone) => isSameNumber(directory(), phone, decryptParty(dataKey, direction, party))),
  );
  const conversations = await store.scan([
    UNLINKED_CONVERSATIONS,
    await findIdsOfNumbers(context, 'conversations', phones),
  ]);
  return [...own, ...conversations].map(({ id }) => id);
}

/** Finds the entries that name no patient, by the call, conversation, ticket, SMS, call task or campaign that they are about. */
async function planSubjectSearches(
  context: ServiceContext,
  card: PatientCard,
): Promise<readonly Partial<AuditFilter>[]> {
  const { store, dataKey } = context;
  const idsOf = async (statement: Statement): Promise<readonly string[]> =>
    (await store.scan(statement)).map(({ id }) => String(id));
  const { phones = [] } = card.patient;
  const contactIds = [...(await findContactIds(context, card)), ...(await findUnlinkedIds(context, phones))];
  const [refs, contacts] = [refsOf(card), JSON.stringify(contactIds)];
  const { numberPlan } = context.directory();
  const hashes = phones.flatMap((phone) =>
    dataKey.hashes((numberPlan && normaliseTypedNumber(phone, numberPlan)) ?? phone),
  );
  const tickets = `SELECT number AS id FROM tickets WHERE patient_ref IN ${LISTED}
    OR (patient_ref IS NULL AND (contact_id IN ${LISTED} OR ticket_id IN ${LISTED}))`;
  return [
    {
      subjects: contactIds,
      actions: [
        'recordingAccessed',
        'recordingExported',
        'callMonitored',
        'transcriptViewed',
        'numberRevealed',
        'hisPageOpened',
        'sipTraceViewed',
        'sipTraceDownloaded',
        'conversationViewed',
        'callNotesViewed',
        'relatedContactsViewed',
        'surveyResponsesRead',
      ],
    },
    {
      subjects: await idsOf([tickets, refs, contacts, await findIdsOfNumbers(context, 'tickets', phones)]),
      actions: ['ticketViewed', 'ticketNumberRevealed', 'ticketFileDownloaded'],
    },
    {
      subjects: await idsOf([
        `SELECT id FROM sms_messages WHERE number_hash IN ${LISTED}`,
        JSON.stringify(hashes),
      ]),
      actions: ['smsRead'],
    },
    {
      subjects: await idsOf([`SELECT id FROM campaign_recipients WHERE patient_ref IN ${LISTED}`, refs]),
      actions: ['callTaskTaken', 'callTaskFinished'],
    },
    {
      subjects: await idsOf([
        `SELECT DISTINCT campaign_id AS id FROM campaign_recipients WHERE patient_ref IN ${LISTED}`,
        refs,
      ]),
      actions: ['campaignStarted', 'clinicCancelled'],
    },
  ].filter(({ subjects }) => subjects.length > 0);
}

function viewOf(context: ServiceContext, entry: FoundEntry): AccessReportView['entries'][number] {
  const { logId, index, wallMs, actor, action, subject, detail, isSigned } = entry;
  return {
    place: `${logId}/${String(index)}`,
    wallMs,
    actor,
    actorName: actorNameOf(context, entry),
    isPartner: isPartnerActor(actor),
    action,
    subject,
    detail: Object.fromEntries(Object.entries(detail).filter(([name]) => SHOWN_DETAILS.includes(name))),
    isSigned,
  };
}

/** @param period Both ends are included. */
export async function findAccesses(
  context: ServiceContext,
  audit: AuditPort,
  card: PatientCard,
  { from = 0, to }: { readonly from?: number | undefined; readonly to?: number | undefined },
): Promise<AccessReportView> {
  const searches = [
    // A candidate's name was shown because the patient shares the caller's number.
    ...[card.ref, ...card.mergedRefs].flatMap((ref) => [{ patient: ref }, { candidate: ref }]),
    ...(await planSubjectSearches(context, card)),
  ];
  const period = { fromWallMs: from, ...(to === undefined ? {} : { toWallMs: to + 1 }) };
  const found: FoundEntry[] = [];
  for (const search of searches)
    found.push(...(await audit.search({ ...search, ...period, outcome: 'done', limit: ENTRIES_MAX + 1 })));
  const views = found
    .toSorted((a, b) => b.wallMs - a.wallMs || b.index - a.index)
    .map((entry) => viewOf(context, entry));
  const entries = [...new Map(views.map((view) => [view.place, view])).values()];
  const logs = audit.verification.report?.logs ?? [];
  return {
    patient: labelOf(card),
    isTruncated: entries.length > ENTRIES_MAX,
    isLogDamaged: logs.some(({ problem }) => problem !== null && problem.kind !== 'behind'),
    entries: entries.slice(0, ENTRIES_MAX),
  };
}
