/** Turns the results of the business process into the exits and variables of a flow. */
import type { LocalTime } from '#cluster/base/calendar.js';
import type { IdentityResult, WriteResult } from '#cluster/contracts/business.js';
import type { FlowEvent, Variables } from '#cluster/rules/flows/model/run-types.js';

export type FlowAnswer = Extract<FlowEvent, { readonly kind: 'answered' }>;

export const UNAVAILABLE: FlowAnswer = { kind: 'answered', exit: 'unavailable' };

/** An appointment, slot or report, reduced to what a flow may speak or act on. */
export interface ListedItem {
  readonly wallMs: number;
  /** Only for a period. */
  readonly endWallMs?: number | undefined;
  readonly fields: Variables;
}

export interface ItemList {
  /** The prefix of the variables. */
  readonly name: 'appointment' | 'slot' | 'report';
  /** Reports are listed newest first, the others earliest first. */
  readonly items: readonly ListedItem[];
}

export function answerIdentity({ outcome, ...result }: IdentityResult): FlowAnswer {
  // A flow has one exit for both levels.
  if (outcome === 'matched') return { kind: 'answered', exit: 'verified' };
  if (['verified', 'needsCode', 'notVerified', 'unavailable'].includes(outcome))
    return { kind: 'answered', exit: outcome };
  const mayRetry = 'attemptsLeft' in result && result.attemptsLeft > 0;
  return { kind: 'answered', exit: mayRetry ? 'wrong' : 'failed' };
}

/** A write whose outcome is unknown is never announced as done or as refused. */
export function answerWrite({ outcome }: WriteResult): FlowAnswer {
  return outcome === 'unknown' ? UNAVAILABLE : { kind: 'answered', exit: outcome };
}

export function variablesOf(
  name: ItemList['name'],
  { wallMs, endWallMs, fields }: ListedItem,
  localTimeOf: (wallMs: number) => LocalTime,
): Variables {
  const timeOf = (atWallMs: number): string => {
    const { minutes } = localTimeOf(atWallMs);
    return [Math.floor(minutes / 60), minutes % 60].map((part) => String(part).padStart(2, '0')).join(':');
  };
  const time = endWallMs === undefined ? timeOf(wallMs) : `${timeOf(wallMs)}-${timeOf(endWallMs)}`;
  const all = { ...fields, date: localTimeOf(wallMs).date, time };
  return Object.fromEntries(Object.entries(all).map(([field, value]) => [`${name}.${field}`, value]));
}

/**
 * Selects an item. The position is kept as a time and a rank among the items with that time, because the list changes
 * when the caller cancels or books one.
 * @param previous The variables that name the item after which to continue; undefined for the first item.
 */
export function answerLookup(
  { name, items }: ItemList,
  previous: Variables | undefined,
  localTimeOf: (wallMs: number) => LocalTime,
): FlowAnswer {
  const ranked = items.map((item, index) => ({
    ...item,
    order: name === 'report' ? -item.wallMs : item.wallMs,
    rank: index - items.findIndex(({ wallMs }) => wallMs === item.wallMs),
  }));
  const [order = -Infinity, rank = 0] = previous?.[`${name}.position`]?.split(' ').map(Number) ?? [];
  const item = ranked.find((one) => one.order > order || (one.order === order && one.rank > rank));
  if (item === undefined) return { kind: 'answered', exit: 'none' };
  const fields = { ...item.fields, position: `${String(item.order)} ${String(item.rank)}` };
  return { kind: 'answered', exit: 'found', variables: variablesOf(name, { ...item, fields }, localTimeOf) };
}
