/**
 * Departments that are served by one node alone. When the two do not reach each other, each offers the seats that it dispatches
 * (continuity rule 16), and callers at the other node wait for nobody. Pure.
 */
import { homeOfSeat } from '../derive/dispatch-settings.js';
import type { TelephonySeat } from '../schema/telephony.js';

export interface OneSided {
  readonly departmentId: string;
  /** That dispatches all of them. */
  readonly node: string;
  /** Those that take emergencies are meant: of the others the other node has some. */
  readonly isOfEmergencies: boolean;
  /** The last of these seats in the telephony document. */
  readonly seatIndex: number;
}

/** What of the two documents says who serves whom. */
export interface ServingDocuments {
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

/** One seat alone can only be at one of the two. */
function findSide(seats: readonly PlacedSeat[]): Pick<OneSided, 'node' | 'seatIndex'> | undefined {
  const last = seats.at(-1);
  const isOneSided = seats.length > 1 && seats.every(({ node }) => node === last?.node);
  return isOneSided ? last : undefined;
}

/** @param nodes of the pair, in order */
export function findOneSided(
  nodes: readonly string[],
  { telephony, routing }: ServingDocuments,
): readonly OneSided[] {
  if (nodes.length < 2) return [];
  const seats = telephony.seats.map((seat, seatIndex) => ({
    seatIndex,
    departments: seat.departments,
    takesEmergencies: seat.takesEmergencies,
    node: homeOfSeat(seat, nodes),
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
