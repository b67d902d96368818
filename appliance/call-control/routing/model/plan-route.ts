/** Where a call that has just come in goes. Pure: who calls, what was dialled, what the documents say. */
import { normaliseNumber } from '../../../../cluster/base/telephone-number.js';
import type { Telephony, TelephonySeat } from '../../../../firmware-config/schema/telephony.js';
import type { CallEvent, Place, Target } from '../../calls/model/call-types.js';
import { findFeatureCommand, isCode, type FeatureCommand } from './feature-codes.js';
import type { LocalTime } from './business-hours.js';
import { decideNamedRoute, decideOutbound, decideRoute, findOpen } from './decide-route.js';
import type { Reason, RoutingDocument } from './routing-types.js';
import type { Peer } from './peer.js';

export interface RouteQuestion {
  readonly telephony: Telephony;
  readonly routing: RoutingDocument;
  readonly dialled: string;
  /** What is said of the caller; only a trunk is believed. */
  readonly callerNumber: string;
  /** The phone may. */
  readonly callsOutside: boolean;
  readonly at: LocalTime;
  readonly nowWallMs: number;
  findByExtension(extension: string): TelephonySeat | undefined;
}

export type RoutePlan =
  | { readonly kind: 'queue'; readonly place: Place; readonly reason: Reason }
  | { readonly kind: 'dial'; readonly target: Target; readonly isOutbound: boolean }
  | { readonly kind: 'command'; readonly command: FeatureCommand }
  | { readonly kind: 'closed'; readonly departmentId: string; readonly reason: Reason }
  | { readonly kind: 'refuse'; readonly status: number; readonly reason: Reason };

const HELP_DIGITS_MAX = 3;

export function planRoute(peer: Peer['kind'], question: RouteQuestion): RoutePlan {
  const { dialled, telephony } = question;
  if (peer === 'trunk') return planQueue(question);
  const command = findFeatureCommand(dialled, telephony.featureCodes);
  // What a phone says of itself gives nobody another place (RFC 3325 9.1).
  return command === undefined
    ? planTransfer({ ...question, callerNumber: '' })
    : { kind: 'command', command };
}

/** Where a seat's call or transfer leads: to a seat, to a department, or out. */
export function planTransfer(question: RouteQuestion): RoutePlan {
  const seat = question.findByExtension(question.dialled);
  if (seat !== undefined)
    return { kind: 'dial', target: { kind: 'seat', seatId: seat.id }, isOutbound: false };
  // A rule for all numbers would give the PIN of a mistyped login to a department, or to the carrier.
  if (isCode(question.dialled))
    return { kind: 'refuse', status: 404, reason: { key: 'route.code', ruleId: undefined, values: {} } };
  // What a rule names comes first, so that no outbound rule takes an emergency number out of the house; `otherwise` fits
  // every number and comes last, or no seat could ever dial out.
  const queued = planQueue(question, decideNamedRoute);
  if (queued.kind !== 'refuse') return queued;
  const outbound = planOutbound(question);
  // What a rule forbids is not for the reception either.
  if (outbound.kind !== 'refuse' || outbound.reason.ruleId !== undefined) return outbound;
  const rest = planQueue(question);
  return rest.kind === 'refuse' ? outbound : rest;
}

/**
 * Whether a caller who shows this number may be called back. Numbers are forged to have others call where it costs most, and a PBX
 * may show one of the house. Abroad a rule for calls out has to allow it, within the country none may forbid it; an emergency is
 * called wherever it is.
 */
export function mayCallBack(question: RouteQuestion, isUrgent: boolean): boolean {
  const { telephony, routing } = question;
  const number = normaliseNumber(question.dialled, routing.numberPlan);
  const isOurs =
    telephony.trunks.some(({ callerId }) => callerId === number) ||
    question.findByExtension(question.dialled) !== undefined ||
    planQueue(question, decideNamedRoute).kind !== 'refuse';
  if (isOurs || isUrgent) return !isOurs;
  const plan = planOutbound(question);
  const isUnspoken = plan.kind === 'refuse' && plan.reason.key === 'outbound.unknown';
  return (
    plan.kind === 'dial' || (isUnspoken && number?.startsWith(`+${routing.numberPlan.countryCode}`) === true)
  );
}

/**
 * What becomes of a call that has waited so long that it goes to another department: whoever stands in for that one when it is
 * closed has the call; where nobody does, it has waited long enough. An emergency knows no hours.
 * @param to the other department
 */
export function planOverflow(
  routing: RoutingDocument,
  to: string,
  place: Place | undefined,
  at: LocalTime,
): readonly CallEvent[] {
  const departmentId = place?.trigger === undefined ? findOpen(routing, to, at)?.id : to;
  if (departmentId === undefined) return [{ kind: 'waitedTooLong' }];
  const overflowed: CallEvent = { kind: 'overflowed', departmentId: to };
  return departmentId === to || place === undefined
    ? [overflowed]
    : [overflowed, { kind: 'movedByTrigger', place: { ...place, departmentId, skills: [] } }];
}

/** What becomes of who waits in a department in which nobody is any more: nothing while it is open. */
export function planClosing(routing: RoutingDocument, place: Place, at: LocalTime): readonly CallEvent[] {
  const departmentId = findOpen(routing, place.departmentId, at)?.id;
  if (departmentId === undefined) return [{ kind: 'departmentClosed' }];
  return departmentId === place.departmentId
    ? []
    : [{ kind: 'movedByTrigger', place: { ...place, departmentId } }];
}

/** 110, 119, 999: whatever a phone may not do, it calls for help. @param number normalised */
export function isForHelp(number: string): boolean {
  return number.length <= HELP_DIGITS_MAX;
}

function planQueue(question: RouteQuestion, decide = decideRoute): RoutePlan {
  const { routing, dialled, callerNumber, at, nowWallMs } = question;
  const route = decide(routing, { dialled, caller: callerNumber, at });
  if (route.kind === 'unknown') return { kind: 'refuse', status: 404, reason: route.reason };
  if (route.kind === 'closed')
    return { kind: 'closed', departmentId: route.departmentId, reason: route.reason };
  const { departmentId, priority, skills, isEmergency, reason } = route;
  const trigger = isEmergency ? `number ${dialled}` : undefined;
  return {
    kind: 'queue',
    place: { departmentId, priority, skills, arrivedWallMs: nowWallMs, trigger },
    reason,
  };
}

function planOutbound({ routing, dialled, callsOutside }: RouteQuestion): RoutePlan {
  const outbound = decideOutbound(routing, dialled);
  if (outbound.kind === 'refused') return { kind: 'refuse', status: 404, reason: outbound.reason };
  const { trunkIds, number, reason } = outbound;
  if (!callsOutside && !isForHelp(number))
    return { kind: 'refuse', status: 403, reason: { ...reason, key: 'outbound.seat' } };
  return { kind: 'dial', target: { kind: 'trunk', trunkIds, number }, isOutbound: true };
}
