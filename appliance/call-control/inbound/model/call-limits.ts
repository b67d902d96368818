/**
 * How many calls one party may have at a time: whoever has stolen the password of a phone, or has a machine that dials without
 * end, must not take every line of the house from its patients. Pure.
 */
import { normaliseNumber } from '../../../../cluster/base/telephone-number.js';
import type { CallState, Party } from '../../calls/model/call-types.js';
import { isForHelp, type RoutePlan, type RouteQuestion } from '../../routing/model/plan-route.js';

/** Who puts one through to another needs two. */
const OUTSIDE_CALLS_MAX = 4;

/**
 * A company, or a ward with one telephone, shows one number for many people, and a gateway that is set up wrongly for all: at
 * each node it may have a quarter of all lines, and never less than these.
 */
const SAME_NUMBER_MIN = 10;

type Documents = Pick<RouteQuestion, 'telephony' | 'routing'>;

/** @param calls of this node @returns of what there is too much; undefined: he may call */
export function findExcess(
  party: Party,
  plan: RoutePlan,
  calls: readonly CallState[],
  documents: Documents,
): string | undefined {
  if (party.kind === 'trunk') return findSameNumber(party.number, calls, documents);
  return plan.kind === 'dial' && plan.target.kind === 'trunk' && !isForHelp(plan.target.number)
    ? findOutside(party.seatId, calls)
    : undefined;
}

function findOutside(seatId: string, calls: readonly CallState[]): string | undefined {
  const isOutside = ({ direction, caller, other, ringing }: CallState): boolean => {
    const isHers = caller.party.kind === 'seat' && caller.party.seatId === seatId;
    // Whom she has called in the house may have put her through, or forward his calls.
    const others = [other?.party, ...Object.values(ringing).map(({ target }) => target)];
    return isHers && (direction === 'outbound' || others.some((one) => one?.kind === 'trunk'));
  };
  return calls.filter(isOutside).length < OUTSIDE_CALLS_MAX
    ? undefined
    : `${seatId} has ${String(OUTSIDE_CALLS_MAX)} calls outside`;
}

/**
 * Whom a phone has called outside and put through to somebody else outside costs two lines, and counts for no phone any more: of
 * the whole house there may be as many as one phone has calls.
 */
export function mayTransfer({ direction }: CallState, calls: readonly CallState[]): boolean {
  const isLeft = (call: CallState): boolean =>
    call.direction === 'outbound' && call.caller.party.kind === 'trunk' && call.other?.party.kind === 'trunk';
  return direction !== 'outbound' || calls.filter(isLeft).length < OUTSIDE_CALLS_MAX;
}

function findSameNumber(
  number: string,
  calls: readonly CallState[],
  { telephony, routing }: Documents,
): string | undefined {
  const isSame = ({ caller }: CallState): boolean =>
    caller.party.kind === 'trunk' && caller.party.number === number;
  const lines = telephony.trunks.reduce((sum, { callsMax }) => sum + callsMax, 0);
  const most = Math.max(SAME_NUMBER_MIN, Math.floor(lines / 4));
  if (number === '' || calls.filter(isSame).length < most) return undefined;
  // What the house itself has sent outside and a mobile telephone sends back.
  const own = normaliseNumber(number, routing.numberPlan);
  return telephony.trunks.some(({ callerId }) => callerId === own)
    ? undefined
    : `one number has ${String(most)} calls`;
}
