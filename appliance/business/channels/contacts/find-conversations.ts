/** Finds the chats and SMS conversations that an actor supervises, newest first. */
import type { CallFilter } from '#cluster/store/cdr/cdr-read-port.js';
import { LISTED } from '#cluster/store/store.js';
import type { ServiceContext } from '../../base/context.js';
import type { Actor } from '../../base/model/actor.js';
import { SUPERVISOR_ROLES } from '../../base/model/supervised.js';
import { findIdsOfNumber } from '../../base/number-matches.js';
import type { Condition } from '../conversations/conversation-rows.js';
import { listConversations } from '../inbox/conversation-store.js';
import { supervisedBy } from '../inbox/staff-conversations.js';
import type { ContactSummary } from './schemas.js';
import { summariseConversation } from './summaries.js';

export interface ContactFilter extends Omit<CallFilter, 'handlers' | 'party' | 'callIds'> {
  readonly channel: ContactSummary['channel'] | undefined;
}

/** A NULL parameter matches every row. */
const MATCHES_FILTER = `created_wall_ms BETWEEN ? AND ?
  AND (created_wall_ms, id) < (?, ?)
  AND channel = COALESCE(?, channel)
  AND department = COALESCE(?, department)
  AND agent IS COALESCE(?, agent)
  AND COALESCE(? = (emergency_wall_ms IS NOT NULL), TRUE)
  AND COALESCE(? = (ended_wall_ms IS NULL), TRUE)`;
const NEWEST_FIRST = 'ORDER BY created_wall_ms DESC, id DESC LIMIT ?';

export function isSupervisor({ roles }: Actor): boolean {
  return SUPERVISOR_ROLES.some((role) => roles.includes(role));
}

/** A conversation is found only by its whole number. */
export function findConversationIds(context: ServiceContext, number: string): Promise<readonly string[]> {
  return findIdsOfNumber({ ...context, store: context.store.toleratingLag() }, 'conversations', number);
}

/** Returns one page of a search. */
export async function searchConversations(
  context: ServiceContext,
  actor: Actor,
  filter: ContactFilter,
): Promise<readonly ContactSummary[]> {
  const { fromWallMs, toWallMs, before, channel, department, agent, typedNumber } = filter;
  // A conversation has no department while it is with the bot, and no supervisor sees it then.
  if (department === null) return [];
  const ids = typedNumber === undefined ? undefined : await findConversationIds(context, typedNumber);
  const filterValues = [
    fromWallMs,
    toWallMs,
    before?.openedWallMs ?? toWallMs + 1,
    before?.callId ?? '',
    channel ?? null,
    department ?? null,
    agent ?? null,
    flagOf(filter.isEmergency),
    flagOf(filter.isOpen),
  ];
  // A number has its own condition, because an optional one would keep SQLite from looking up the IDs.
  const condition: Condition =
    ids === undefined
      ? [MATCHES_FILTER, ...filterValues]
      : [`id IN ${LISTED} AND ${MATCHES_FILTER}`, JSON.stringify(ids), ...filterValues];
  return listSupervised(context, actor, condition, filter.limit);
}

/** Returns the newest of the given conversations. An ID of something else is ignored. */
export function findConversations(
  context: ServiceContext,
  actor: Actor,
  ids: readonly string[],
  limit: number,
): Promise<readonly ContactSummary[]> {
  return listSupervised(context, actor, [`id IN ${LISTED}`, JSON.stringify(ids)], limit);
}

function flagOf(wanted: boolean | undefined): number | null {
  return wanted === undefined ? null : Number(wanted);
}

/** Every read goes through here, so that none can miss the access rule. */
async function listSupervised(
  context: ServiceContext,
  actor: Actor,
  [isWanted, ...values]: Condition,
  limit: number,
): Promise<readonly ContactSummary[]> {
  if (!isSupervisor(actor)) return [];
  const [isSupervised, ...scope] = supervisedBy(actor);
  const sql = `${isSupervised} AND ${isWanted} ${NEWEST_FIRST}`;
  return (await listConversations(context, [sql, ...scope, ...values, limit], 'scan')).map(
    summariseConversation,
  );
}
