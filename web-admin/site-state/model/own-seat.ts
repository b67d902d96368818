/** Links panel accounts to agents and seats. Pure. */
import type { CallHandlers } from '#cluster/store/cdr/cdr-read-port.js';
import { isInScope, type CallerScope } from '../../auth/model/roles.js';
import type { Directory } from '../directory.js';
import type { SiteSnapshot, SnapshotCall, SnapshotSeat } from '../site-snapshot.js';

type Agent = Directory['agents'][number];

/**
 * Finds the agent linked to an account.
 * @param account The account name, which is always lower case.
 * @returns Undefined if the account is not linked to an agent.
 */
export function findAgent({ agents }: Directory, account: string): Agent | undefined {
  // The telephony configuration stores the name as it was typed.
  return agents.find((one) => one.account?.toLowerCase() === account);
}

export function findOwnSeat(
  directory: Directory,
  { seats }: Pick<SiteSnapshot, 'seats'>,
  account: string,
): SnapshotSeat | undefined {
  const own = findAgent(directory, account);
  const taken = seats.filter(({ agentId }) => agentId === own?.id);
  // The agent may log in at another phone before the call at a failed phone has ended.
  return taken.find(({ isLeaving }) => !isLeaving) ?? taken[0];
}

/**
 * Returns the agents and seats of the departments in scope. Calls that they dial pass through no queue and so have no
 * department.
 */
export function handlersOf({ agents, seats }: Directory, scope: CallerScope): CallHandlers {
  const areOf = (all: Directory['agents'] | Directory['seats']): readonly string[] =>
    all.filter(({ departments }) => departments.some((id) => isInScope(scope, id))).map(({ id }) => id);
  return { agents: areOf(agents), seats: areOf(seats) };
}

/** Returns true if another agent is taking calls at the seat, or will again after wrap-up. */
export function isOccupiedByOther(
  { seats }: Pick<SiteSnapshot, 'seats'>,
  seatId: string,
  agentId: string,
): boolean {
  const seat = seats.find((one) => one.seatId === seatId);
  const by = seat?.agentId ?? agentId;
  return by !== agentId && seat?.state !== 'notReady';
}

/** Returns true if the call is connected to the seat or ringing there. */
export function isAtSeat(
  { caller, other, ringingSeatIds }: SnapshotCall,
  seatId: string | undefined,
): boolean {
  if (seatId === undefined) return false;
  return caller.seatId === seatId || other?.seatId === seatId || ringingSeatIds.includes(seatId);
}
