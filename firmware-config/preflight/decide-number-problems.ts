/**
 * Reports public emergency numbers that cannot be dialled from internal phones to the author of the config. A node
 * still accepts such a config, because it worked before. Pure.
 */
import { findNumberRule, matchesNumber } from '#cluster/base/telephone-number.js';
import type { Problem } from '../schema/problems.js';
import type { Routing } from '../schema/routing.js';

/** China: police, fire brigade, ambulance. */
const SERVICES = ['110', '119', '120'];

export function listUndialableServices({ numberPlan, numbers, outbound }: Routing): string[] {
  if (numberPlan.countryCode !== '86') return [];
  // The most specific outbound rule decides, and one without trunks blocks its numbers. The default department does
  // not count: a call to the police that reaches the switchboard has not got through.
  return SERVICES.filter(
    (service) =>
      !numbers.some(({ number }) => matchesNumber(number, service)) &&
      (findNumberRule(outbound, service)?.trunkIds ?? []).length === 0,
  );
}

export function decideNumberProblems(routing: Routing): Problem[] {
  const missed = listUndialableServices(routing);
  if (missed.length === 0) return [];
  const problem = `${missed.join(', ')} cannot be dialled from any internal phone`;
  return [
    { path: 'routing.outbound', problem, fix: 'Add a rule with "number": "1*" and the trunks for it.' },
  ];
}
