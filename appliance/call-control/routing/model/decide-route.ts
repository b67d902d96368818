/** Routes a call by dialled number, caller number and time of day. Pure. */
import type { LocalTime } from '#cluster/base/calendar.js';
import { findNumberRule, isBarredBy, normaliseNumber } from '#cluster/base/telephone-number.js';
import { isDepartmentOpen } from '#cluster/base/hospital-calendar.js';
import type { TrunkDigits } from '#cluster/schema/devices.js';
import { rewriteDigits } from '#firmware-config/derive/digit-rules.js';
import type { CallerRule, Department, Reason, RoutingConfig, Target } from './routing-types.js';

export interface CallAttributes {
  /** The user part of the Request-URI. */
  readonly dialled: string;
  /** The caller number from the trunk; empty if withheld. */
  readonly caller: string;
  /** The numbers from which the carrier diverted the call, starting with the one that the caller dialled. */
  readonly divertedFrom?: readonly string[];
  readonly at: LocalTime;
}

/** The IVR flow that answers a call, and the target of the callers who leave it for an agent. */
export interface FlowRoute extends Target {
  readonly flowId: string;
}

export type Route =
  | {
      readonly kind: 'queue';
      readonly departmentId: string;
      readonly priority: number;
      readonly skills: readonly string[];
      readonly isEmergency: boolean;
      readonly reason: Reason;
      readonly flow?: FlowRoute;
    }
  /** The caller hears that the department is closed. */
  | {
      readonly kind: 'closed';
      readonly departmentId: string;
      readonly reason: Reason;
      readonly flow?: FlowRoute;
    }
  /** No rule matches the number. */
  | { readonly kind: 'unknown'; readonly reason: Reason };

interface Found extends Target {
  readonly isEmergency: boolean;
  readonly reason: Reason;
  readonly flowId?: string | undefined;
}

type Otherwise = RoutingConfig['otherwise'];

function findTarget(config: RoutingConfig, dialled: string, otherwise: Otherwise): Found | undefined {
  const rule = findNumberRule(config.numbers, dialled);
  if (rule !== undefined) {
    const reason = { key: 'route.number', ruleId: rule.id, values: { number: dialled } };
    return { ...targetOf(rule), isEmergency: rule.isEmergency, reason, flowId: rule.flowId };
  }
  if (otherwise === undefined) return undefined;
  const reason = { key: 'route.otherwise', ruleId: undefined, values: { number: dialled } };
  return { ...targetOf(otherwise), isEmergency: false, reason };
}

function targetOf({ departmentId, priority, skills }: Target): Target {
  return { departmentId, priority, skills };
}

/** Applies a caller rule. It never changes the priority or department of an emergency. A rule that names a department skips the IVR. */
function withCaller(found: Found, rule: CallerRule | undefined): Found {
  if (rule === undefined || found.isEmergency) return found;
  const departmentId = rule.departmentId ?? found.departmentId;
  const reason = {
    key: 'route.caller',
    ruleId: rule.id,
    values: { ...found.reason.values, caller: rule.number },
  };
  const flowId = rule.departmentId === undefined ? found.flowId : undefined;
  return { ...found, departmentId, priority: found.priority + rule.priority, reason, flowId };
}

/** Follows the chain of covering departments to the first open one; returns undefined at a dead end or a cycle. */
export function findOpen(config: RoutingConfig, departmentId: string, at: LocalTime): Department | undefined {
  const byId = new Map(config.departments.map((one) => [one.id, one]));
  const seen = new Set<string>();
  for (let id: string | undefined = departmentId; id !== undefined && !seen.has(id);) {
    seen.add(id);
    const department: Department | undefined = byId.get(id);
    if (department === undefined) return undefined;
    if (isDepartmentOpen(config, id, at)) return department;
    id = department.closedTo;
  }
  return undefined;
}

/**
 * A diverted call follows the rule of the number that the caller dialled, if it has one and its department is open. An
 * emergency number anywhere on the call's path comes first. A forged diversion therefore gains nothing that dialling
 * the number would not.
 */
export function decideRoute(config: RoutingConfig, attributes: CallAttributes): Route {
  const direct = decide(config, attributes, config.otherwise);
  const diverted = (attributes.divertedFrom ?? []).map((dialled) =>
    decideNamedRoute(config, { ...attributes, dialled }),
  );
  const emergency = [direct, ...diverted].find((route) => route.kind === 'queue' && route.isEmergency);
  return emergency ?? diverted.find((route) => route.kind === 'queue' || 'flow' in route) ?? direct;
}

/** Like `decideRoute`, but ignores the catch-all `otherwise` rule. */
export function decideNamedRoute(config: RoutingConfig, attributes: CallAttributes): Route {
  return decide(config, attributes, undefined);
}

function decide(config: RoutingConfig, { dialled, caller, at }: CallAttributes, otherwise: Otherwise): Route {
  const number = normaliseNumber(dialled, config.numberPlan);
  const target = number === undefined ? undefined : findTarget(config, number, otherwise);
  if (target === undefined) {
    const reason = { key: 'route.unknown', ruleId: undefined, values: { number: number ?? dialled } };
    return { kind: 'unknown', reason };
  }
  const from = normaliseNumber(caller, config.numberPlan);
  const found = withCaller(target, from === undefined ? undefined : findNumberRule(config.callers, from));
  const { departmentId, priority, skills, isEmergency, reason, flowId } = found;
  if (isEmergency) return { kind: 'queue', departmentId, priority, skills, isEmergency, reason };
  const flow = flowId === undefined ? {} : { flow: { flowId, ...targetOf(found) } };
  const open = findOpen(config, departmentId, at);
  if (open === undefined) {
    const { ruleId } = reason;
    return {
      kind: 'closed',
      departmentId,
      reason: { key: 'route.closed', ruleId, values: reason.values },
      ...flow,
    };
  }
  const isElsewhere = open.id !== departmentId;
  const values = { ...reason.values, closed: departmentId };
  const why = isElsewhere ? { key: 'route.closedTo', ruleId: reason.ruleId, values } : reason;
  return { kind: 'queue', departmentId: open.id, priority, skills, isEmergency, reason: why, ...flow };
}

/** Applies a trunk's digit rules to the called number of an incoming call. No rule can divert an emergency number. */
export function readCalledIn(
  { numbers, numberPlan }: RoutingConfig,
  trunk: TrunkDigits,
  received: string,
): string {
  const rewritten = rewriteDigits(trunk, 'called', received);
  if (rewritten === received) return received;
  const rule = findNumberRule(numbers, normaliseNumber(received, numberPlan) ?? '');
  return rule?.isEmergency === true ? received : rewritten;
}

export type OutboundRoute =
  | {
      readonly kind: 'trunks';
      /** The normalised number. */
      readonly number: string;
      readonly trunkIds: readonly string[];
      readonly reason: Reason;
    }
  | { readonly kind: 'refused'; readonly reason: Reason };

/** Chooses the trunks for an agent's outbound call. */
export function decideOutbound(config: RoutingConfig, dialled: string): OutboundRoute {
  const number = normaliseNumber(dialled, config.numberPlan);
  const rule = number === undefined ? undefined : findNumberRule(config.outbound, number);
  if (number === undefined || rule === undefined) {
    const reason = { key: 'outbound.unknown', ruleId: undefined, values: { number: number ?? dialled } };
    return { kind: 'refused', reason };
  }
  if (isBarredBy(rule, number)) {
    const reason = { key: 'outbound.forbidden', ruleId: rule.id, values: { number } };
    return { kind: 'refused', reason };
  }
  const reason = { key: 'outbound.rule', ruleId: rule.id, values: { number } };
  return { kind: 'trunks', number, trunkIds: rule.trunkIds, reason };
}
