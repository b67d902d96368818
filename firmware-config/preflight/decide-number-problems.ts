/**
 * Reports to the author of the config the public emergency numbers that internal phones cannot dial, and the premium-rate
 * numbers that they can. A node still accepts such a config, because it worked before. Pure.
 */
import { findNumberRule, matchesNumber } from '#cluster/base/telephone-number.js';
import type { Problem } from '#cluster/schema/problems.js';
import type { Routing } from '#cluster/schema/routing.js';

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

/** China: IP-call prefixes of the three carriers, and premium-rate services. */
const PREMIUM_EXAMPLES = ['17951', '10193', '11808', '12590', '16800', '96168', '95013'];

/** A rule that names the first three digits or more is taken as a decision. */
export function listDialablePremium({
  numberPlan,
  outbound,
}: Pick<Routing, 'numberPlan' | 'outbound'>): string[] {
  if (numberPlan.countryCode !== '86') return [];
  return PREMIUM_EXAMPLES.filter((example) => {
    const rule = findNumberRule(outbound, example);
    return rule !== undefined && rule.trunkIds.length > 0 && rule.number.length < '179*'.length;
  });
}

export function decideNumberProblems(routing: Routing): Problem[] {
  const [missed, premium] = [listUndialableServices(routing), listDialablePremium(routing)];
  const problems = [
    missed.length > 0 && {
      problem: `${missed.join(', ')} cannot be dialled from any internal phone`,
      fix: 'Add rules with "number": "11*" and "12*", and the trunks for them.',
    },
    premium.length > 0 && {
      problem: `a seat can dial IP-call prefixes or premium-rate services, such as ${premium.join(', ')}`,
      fix: 'Replace "1*" and "9*" with the rules in docs/administrator/reference/manual-installation.md.',
    },
  ];
  return problems.flatMap((one) => (one === false ? [] : { path: 'routing.outbound', ...one }));
}
