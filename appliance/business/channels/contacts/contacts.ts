/** One history of calls, chats and SMS conversations, read from the local replica. Each channel keeps its access rule. */
import { DAY_MS } from '#cluster/base/durations.js';
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import type { Conversation } from '#cluster/contracts/conversations.js';
import type { CallFilter, Cdr } from '#cluster/store/cdr/cdr-read-port.js';
import type { SqlValue, Statement } from '#cluster/store/store-port.js';
import { LISTED } from '#cluster/store/store.js';
import { ofCall } from '#cluster/store/archive/history.js';
import type { ServiceContext } from '../../base/context.js';
import { numberFor, type Actor } from '../../base/model/actor.js';
import { formsOfNumber, isSameNumber, normalisePhone } from '../../base/model/directory-lookups.js';
import { SUPERVISOR_ROLES } from '../../base/model/supervised.js';
import { findIdsOfNumber } from '../../base/number-matches.js';
import {
  findVisibleCall,
  findVisibleCalls,
  type HistorySources,
} from '../../telephony/call-history/index.js';
import { listConversations } from '../inbox/conversation-store.js';
import { supervisedBy } from '../inbox/staff-conversations.js';
import type { ContactSummary } from './schemas.js';

interface ContactFilter extends Omit<CallFilter, 'handlers' | 'party' | 'callIds'> {
  readonly channel: ContactSummary['channel'] | undefined;
}

/** A search may read every row of its period. This is a leap year, with a day to spare for a clock change. */
const PERIOD_MS_MAX = 367 * DAY_MS;
const RELATED_MAX = 20;
const LINKED_MAX = 500;
const PATIENT_OF_CALL = 'SELECT patient_ref AS ref FROM call_patients WHERE call_id = ?';
const CALLS_OF_PATIENT = `SELECT call_id AS id, wall_ms AS wallMs FROM call_patients WHERE patient_ref IN ${LISTED}
  ORDER BY 2 DESC LIMIT ?`;
const CONVERSATIONS_OF_PATIENT = `SELECT id FROM conversations WHERE patient_ref IN ${LISTED}
  ORDER BY created_wall_ms DESC LIMIT ?`;

function summariseCall(call: Cdr): ContactSummary {
  const lastPhase = call.answeredWallMs === null ? 'waitedMs' : 'talkedMs';
  return {
    contactId: call.callId,
    channel: 'call',
    direction: call.direction,
    openedWallMs: call.openedWallMs,
    caller: call.caller,
    dialled: call.dialled,
    divertedFrom: call.divertedFrom,
    department: call.department,
    agent: call.agent,
    isEmergency: call.isEmergency,
    isRecorded: call.recording === true,
    waitedMs: call.waitedMs,
    talkedMs: call.talkedMs,
    estimated: call.isEndEstimated ? lastPhase : null,
    endReason: call.endedWallMs === null ? null : (call.endReason ?? ''),
    disposition: call.disposition,
  };
}

function summariseConversation(conversation: Conversation): ContactSummary {
  const { queuedWallMs, answeredWallMs, endedWallMs, disposition } = conversation;
  const between = (from: number | null, to: number | null): number | null =>
    from === null || to === null ? null : to - from;
  return {
    contactId: conversation.id,
    channel: conversation.channel,
    direction: 'inbound',
    openedWallMs: conversation.createdWallMs,
    caller: conversation.phone ?? '',
    dialled: '',
    divertedFrom: null,
    department: conversation.department,
    agent: conversation.state === 'queued' ? null : conversation.agent,
    isEmergency: conversation.emergencyWallMs !== null,
    isRecorded: false,
    waitedMs: between(queuedWallMs, answeredWallMs ?? endedWallMs),
    talkedMs: between(answeredWallMs, endedWallMs),
    estimated: null,
    endReason: conversation.endedBy,
    disposition: disposition === '' ? null : disposition,
  };
}

function maskFor(actor: Actor, contact: ContactSummary): ContactSummary {
  const { direction, caller, dialled, divertedFrom } = contact;
  return {
    ...contact,
    caller: numberFor(actor, caller),
    // The called number of an inbound call is the hospital's own.
    dialled: direction === 'inbound' ? dialled : numberFor(actor, dialled),
    divertedFrom: divertedFrom === null ? null : numberFor(actor, divertedFrom),
  };
}

/** Sorts as the queries do, so that the last contact is the cursor of both. */
function newestOf(contacts: readonly ContactSummary[], limit: number): readonly ContactSummary[] {
  return [...new Map(contacts.map((one) => [one.contactId, one])).values()]
    .sort((a, b) => b.openedWallMs - a.openedWallMs || (a.contactId < b.contactId ? 1 : -1))
    .slice(0, limit);
}

const partyOf = ({ direction, caller, dialled }: ContactSummary): string =>
  direction === 'inbound' ? caller : dialled;

const isSupervisor = ({ roles }: Actor): boolean => SUPERVISOR_ROLES.some((role) => roles.includes(role));

async function findConversations(
  context: ServiceContext,
  actor: Actor,
  wanted: readonly Statement[],
  limit: number,
): Promise<readonly ContactSummary[]> {
  if (!isSupervisor(actor)) return [];
  const conditions = [supervisedBy(actor), ...wanted];
  const sql = `${conditions.map(([own]) => own).join(' AND ')} ORDER BY created_wall_ms DESC, id DESC LIMIT ?`;
  const values = conditions.flatMap(([, ...own]) => own);
  return (await listConversations(context, [sql, ...values, limit], 'scan')).map(summariseConversation);
}

async function findCalls(
  sources: HistorySources,
  actor: Actor,
  filter: CallFilter,
): Promise<readonly ContactSummary[]> {
  return (await findVisibleCalls(sources, actor, filter)).map(summariseCall);
}

/** A conversation is found only by its whole number. */
async function ofNumber(context: ServiceContext, number: string): Promise<Statement> {
  const ids = await findIdsOfNumber(
    { ...context, store: context.store.toleratingLag() },
    'conversations',
    number,
  );
  return [`id IN ${LISTED}`, JSON.stringify(ids)];
}

async function conditionsOf(context: ServiceContext, filter: ContactFilter): Promise<readonly Statement[]> {
  const { fromWallMs, toWallMs, typedNumber, before } = filter;
  const conditions: Statement[] = [['created_wall_ms BETWEEN ? AND ?', fromWallMs, toWallMs]];
  const equals: Record<string, SqlValue | undefined> = {
    channel: filter.channel,
    department: filter.department,
    agent: filter.agent,
    '(emergency_wall_ms IS NOT NULL)': filter.isEmergency,
    '(ended_wall_ms IS NULL)': filter.isOpen,
  };
  for (const [expression, value] of Object.entries(equals))
    if (value !== undefined)
      conditions.push([`${expression} = ?`, typeof value === 'boolean' ? Number(value) : value]);
  if (typedNumber !== undefined) conditions.push(await ofNumber(context, typedNumber));
  if (before !== undefined)
    conditions.push(['(created_wall_ms, id) < (?, ?)', before.openedWallMs, before.callId]);
  return conditions;
}

/**
 * Returns one page of contacts, newest first.
 * @throws PANEL_BAD_REQUEST if the period is reversed or longer than a year.
 */
export async function searchContacts(
  sources: HistorySources,
  actor: Actor,
  wanted: ContactFilter,
): Promise<readonly ContactSummary[]> {
  const { context } = sources;
  const { fromWallMs, toWallMs, before, channel, limit } = wanted;
  if (toWallMs < fromWallMs || toWallMs - fromWallMs > PERIOD_MS_MAX)
    throw badField('to', 'it is not within a year after the start', 'Choose a period of at most one year.');
  // The index is then entered at the cursor, so a later page costs no more than the first.
  const filter = { ...wanted, toWallMs: Math.min(toWallMs, before?.openedWallMs ?? toWallMs) };
  const conditions = channel === 'call' ? undefined : await conditionsOf(context, filter);
  const lists = await Promise.all([
    channel === undefined || channel === 'call' ? findCalls(sources, actor, filter) : [],
    conditions === undefined ? [] : findConversations(context, actor, conditions, limit),
  ]);
  return newestOf(lists.flat(), limit).map((one) => maskFor(actor, one));
}

async function getUnmasked(sources: HistorySources, actor: Actor, id: string): Promise<ContactSummary> {
  const [history, [conversation]] = await Promise.all([
    findVisibleCall(sources, actor, id),
    findConversations(sources.context, actor, [['id = ?', id]], 1),
  ]);
  if (history !== undefined) return summariseCall(history.call);
  if (conversation === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'contact', id });
  return conversation;
}

/** @throws PANEL_NOT_FOUND, also for a contact that the actor may not see. */
export async function getContact(sources: HistorySources, actor: Actor, id: string): Promise<ContactSummary> {
  return maskFor(actor, await getUnmasked(sources, actor, id));
}

async function findIdsOfSamePatient({ store }: ServiceContext, id: string): Promise<readonly string[]> {
  const patients = await Promise.all([
    store.history<{ ref: string | null }>([PATIENT_OF_CALL, id], ofCall(id)),
    store.readReplica<{ ref: string | null }>([
      'SELECT patient_ref AS ref FROM conversations WHERE id = ?',
      id,
    ]),
  ]);
  const refs = patients.flat().flatMap(({ ref }) => ref ?? []);
  const linked = await Promise.all([
    store.history<{ id: string; wallMs: number }>([CALLS_OF_PATIENT, JSON.stringify(refs), LINKED_MAX], {
      series: 'calls',
      lookups: refs,
      idOf: (row) => row.id,
      newest: { limit: LINKED_MAX, timeOf: (row) => row.wallMs },
    }),
    store.readReplica<{ id: string }>([CONVERSATIONS_OF_PATIENT, JSON.stringify(refs), LINKED_MAX]),
  ]);
  return [...new Set(linked.flat().map((row) => row.id))];
}

/**
 * Returns the latest other contacts of the same number, of any age. Supervisors also get those of the same patient.
 * @throws PANEL_NOT_FOUND
 */
export async function listRelatedContacts(
  sources: HistorySources,
  actor: Actor,
  id: string,
): Promise<readonly ContactSummary[]> {
  const { context } = sources;
  const contact = await getUnmasked(sources, actor, id);
  if (contact.direction === 'internal') return [];
  const party = partyOf(contact);
  const callIds = isSupervisor(actor) ? await findIdsOfSamePatient(context, id) : [];
  const limit = RELATED_MAX + 1;
  const ofParty = await ofNumber(context, party);
  const typedNumber = normalisePhone(context.directory(), party);
  const always = { fromWallMs: 0, toWallMs: Number.MAX_SAFE_INTEGER, limit };
  const lists = await Promise.all([
    findCalls(sources, actor, { ...always, typedNumber, party: formsOfNumber(context.directory(), party) }),
    findConversations(context, actor, [ofParty], limit),
    ...(callIds.length === 0
      ? []
      : [
          findCalls(sources, actor, { ...always, callIds }),
          findConversations(context, actor, [[`id IN ${LISTED}`, JSON.stringify(callIds)]], limit),
        ]),
  ]);
  const others = lists
    .flat()
    .filter(({ contactId }) => contactId !== id)
    .filter(
      (one) => callIds.includes(one.contactId) || isSameNumber(context.directory(), party, partyOf(one)),
    );
  return newestOf(others, RELATED_MAX).map((one) => maskFor(actor, one));
}
