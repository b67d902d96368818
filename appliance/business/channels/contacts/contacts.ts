/**
 * One history of calls, chats and SMS conversations, read from the local replica. Calls and conversations are searched
 * separately, each under its own access rule, and then merged. Numbers are masked last, because they are compared first.
 */
import { DAY_MS } from '#cluster/base/durations.js';
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import type { CallFilter } from '#cluster/store/cdr/cdr-read-port.js';
import type { Actor } from '../../base/model/actor.js';
import { formsOfNumber, isSameNumber, normalisePhone } from '../../base/model/directory-lookups.js';
import {
  findVisibleCall,
  findVisibleCalls,
  type HistorySources,
} from '../../telephony/call-history/index.js';
import {
  findConversationIds,
  findConversations,
  isSupervisor,
  searchConversations,
  type ContactFilter,
} from './find-conversations.js';
import { findIdsOfSamePatient } from './same-patient.js';
import type { ContactSummary } from './schemas.js';
import { maskFor, newestOf, partyOf, summariseCall } from './summaries.js';
import { contactHints } from './model/hints.js';

/** A search may read every row of its period. This is a leap year, with a day to spare for a clock change. */
const PERIOD_MS_MAX = 367 * DAY_MS;
const RELATED_MAX = 20;
/** One more than is shown, because the contact itself is found too. */
const RELATED_FILTER = { fromWallMs: 0, toWallMs: Number.MAX_SAFE_INTEGER, limit: RELATED_MAX + 1 };

/**
 * Returns one page of contacts, newest first.
 * @throws PANEL_BAD_REQUEST if the period is reversed or longer than a year.
 */
export async function searchContacts(
  sources: HistorySources,
  actor: Actor,
  wanted: ContactFilter,
): Promise<readonly ContactSummary[]> {
  const { fromWallMs, toWallMs, before, channel, limit } = wanted;
  if (toWallMs < fromWallMs || toWallMs - fromWallMs > PERIOD_MS_MAX)
    throw badField('to', 'it is not within a year after the start', contactHints.oneYear.en);
  // The index is then entered at the cursor, so a later page costs no more than the first.
  const filter = { ...wanted, toWallMs: Math.min(toWallMs, before?.openedWallMs ?? toWallMs) };
  const isCallsOnly =
    channel === 'call' ||
    wanted.hasRecording === true ||
    wanted.outcome !== undefined ||
    wanted.isPoorQuality === true;
  const [calls, conversations] = await Promise.all([
    channel === undefined || channel === 'call' ? findCalls(sources, actor, filter) : [],
    isCallsOnly ? [] : searchConversations(sources.context, actor, filter),
  ]);
  return newestOf([...calls, ...conversations], limit).map((contact) => maskFor(actor, contact));
}

/** @throws PANEL_NOT_FOUND, also for a contact that the actor may not see. */
export async function getContact(sources: HistorySources, actor: Actor, id: string): Promise<ContactSummary> {
  return maskFor(actor, await getUnmasked(sources, actor, id));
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
  const contact = await getUnmasked(sources, actor, id);
  if (contact.direction === 'internal') return [];
  const [ofNumber, ofPatient] = await Promise.all([
    findOfSameNumber(sources, actor, partyOf(contact)),
    isSupervisor(actor) ? findOfSamePatient(sources, actor, id) : [],
  ]);
  const others = [...ofNumber, ...ofPatient].filter(({ contactId }) => contactId !== id);
  return newestOf(others, RELATED_MAX).map((other) => maskFor(actor, other));
}

async function getUnmasked(sources: HistorySources, actor: Actor, id: string): Promise<ContactSummary> {
  const [history, [conversation]] = await Promise.all([
    findVisibleCall(sources, actor, id),
    findConversations(sources.context, actor, [id], 1),
  ]);
  if (history !== undefined) return summariseCall(history.call);
  if (conversation === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'contact', id });
  return conversation;
}

async function findCalls(
  sources: HistorySources,
  actor: Actor,
  filter: CallFilter,
): Promise<readonly ContactSummary[]> {
  return (await findVisibleCalls(sources, actor, filter)).map(summariseCall);
}

async function findOfSameNumber(
  sources: HistorySources,
  actor: Actor,
  number: string,
): Promise<readonly ContactSummary[]> {
  const { context } = sources;
  const directory = context.directory();
  const conversationIds = await findConversationIds(context, number);
  const found = await Promise.all([
    findCalls(sources, actor, {
      ...RELATED_FILTER,
      typedNumber: normalisePhone(directory, number),
      party: formsOfNumber(directory, number),
    }),
    findConversations(context, actor, conversationIds, RELATED_FILTER.limit),
  ]);
  // The index has only hashes, which another number can share.
  return found.flat().filter((contact) => isSameNumber(directory, number, partyOf(contact)));
}

async function findOfSamePatient(
  sources: HistorySources,
  actor: Actor,
  id: string,
): Promise<readonly ContactSummary[]> {
  const ids = await findIdsOfSamePatient(sources.context, id);
  if (ids.length === 0) return [];
  const found = await Promise.all([
    findCalls(sources, actor, { ...RELATED_FILTER, callIds: ids }),
    findConversations(sources.context, actor, ids, RELATED_FILTER.limit),
  ]);
  return found.flat();
}
