/** The outbound routes that a trunk is offered once it has been saved. Pure. */
import type { Routing } from '#cluster/schema/routing.js';
import { planDefaultOutbound } from '#firmware-config/schema/default-outbound.js';

interface Trunk {
  readonly id: string;
  readonly backupFor?: string | undefined;
  readonly isPbx?: boolean | undefined;
}

export type Place = 'only' | 'first' | 'last';

/** A backup trunk takes the routes of the trunk that it replaces. */
export function lacksOutbound({ outbound }: Routing, { id, backupFor }: Trunk): boolean {
  return backupFor === undefined && outbound.every(({ trunkIds }) => !trunkIds.includes(id));
}

/**
 * Returns the outbound rules for each place that the trunk can take. A blocked number stays blocked. The rules of a PBX and
 * of a carrier's short numbers stay too, because on another carrier they would reach a stranger.
 */
export function offerOutbound(
  { outbound, numberPlan }: Routing,
  { id, isPbx }: Trunk,
  trunks: readonly Trunk[],
): readonly (readonly [Place, Routing['outbound']])[] {
  const standard = planDefaultOutbound(numberPlan.countryCode, [id]);
  if (isPbx === true) return [];
  if (outbound.length === 0) return [['only', standard]];
  const isPublic = ({ number, trunkIds }: Routing['outbound'][number]): boolean =>
    (number.startsWith('+') || standard.some((rule) => rule.number === number)) &&
    trunks.some((trunk) => trunk.isPbx !== true && trunkIds.includes(trunk.id));
  if (!outbound.some(isPublic)) return [];
  return (['first', 'last'] as const).map((place) => [
    place,
    outbound.map((rule) =>
      isPublic(rule)
        ? { ...rule, trunkIds: place === 'first' ? [id, ...rule.trunkIds] : [...rule.trunkIds, id] }
        : rule,
    ),
  ]);
}
