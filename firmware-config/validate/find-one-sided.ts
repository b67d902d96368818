/**
 * Finds departments that only one node serves. When the partners are partitioned, each offers calls only to the seats
 * that it dispatches (continuity rule 16), so callers on the other node would never be answered. Pure.
 */
import { dispatchNodeOfSeat } from '../derive/dispatch-settings.js';
import type { TelephonySeat } from '#cluster/schema/telephony.js';

export interface OneSided {
  readonly departmentId: string;
  /** The node that dispatches all of these seats. */
  readonly node: string;
  /** Only the seats that take emergencies are affected; the other node has some of the remaining seats. */
  readonly isOfEmergencies: boolean;
  /** Index of the last of these seats in the telephony config. */
  readonly seatIndex: number;
}

/** The parts of the two configs that determine which seats serve which department. */
export interface ServingConfigs {
  readonly telephony: { readonly seats: readonly TelephonySeat[] };
  readonly routing: {
    readonly departments: readonly { readonly id: string }[];
    readonly numbers: readonly { readonly isEmergency: boolean; readonly departmentId: string }[];
  };
}

interface PlacedSeat {
  readonly seatIndex: number;
  readonly node: string;
  readonly departments: readonly string[];
  readonly takesEmergencies: boolean;
}

/** Finds the node that has all the seats. A single seat is not reported, since it can only be on one node. */
function findSide(seats: readonly PlacedSeat[]): Pick<OneSided, 'node' | 'seatIndex'> | undefined {
  const last = seats.at(-1);
  const isOneSided = seats.length > 1 && seats.every(({ node }) => node === last?.node);
  return isOneSided ? last : undefined;
}

/** @param nodes The node IDs of the pair, sorted. */
export function findOneSided(
  nodes: readonly string[],
  { telephony, routing }: ServingConfigs,
): readonly OneSided[] {
  if (nodes.length < 2) return [];
  const seats = telephony.seats.map((seat, seatIndex) => ({
    seatIndex,
    departments: seat.departments,
    takesEmergencies: seat.takesEmergencies,
    node: dispatchNodeOfSeat(seat, nodes),
  }));
  const urgent = new Set(
    routing.numbers.flatMap(({ isEmergency, departmentId }) => (isEmergency ? [departmentId] : [])),
  );
  return routing.departments.flatMap(({ id: departmentId }) => {
    const own = seats.filter(({ departments }) => departments.includes(departmentId));
    const all = findSide(own);
    const reserved = urgent.has(departmentId)
      ? findSide(own.filter(({ takesEmergencies }) => takesEmergencies))
      : undefined;
    const side = all ?? reserved;
    if (side === undefined) return [];
    const { node, seatIndex } = side;
    return [{ departmentId, node, seatIndex, isOfEmergencies: all === undefined }];
  });
}
