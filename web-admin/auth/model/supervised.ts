/** Decides which agents an account supervises and may change. Pure. */
import type { Role } from '#firmware-config/schema/roles.js';
import { OPERATOR_ROLES } from './roles.js';
import type { SnapshotCall, SnapshotSeat } from '../../site-state/site-snapshot.js';

export const SUPERVISOR_ROLES = ['supervisor', 'dutyManager'] as const satisfies readonly Role[];

/** Roles that may change agents. `mayManageAgent` decides which ones. */
export const AGENT_MANAGERS = [...OPERATOR_ROLES, 'supervisor'] as const satisfies readonly Role[];

interface Account {
  readonly roles: readonly string[];
  readonly departments: readonly string[];
}

/** A duty manager supervises every department, and a supervisor those of the account. One shared department is enough. */
export function supervises({ roles, departments }: Account, departmentIds: readonly string[]): boolean {
  if (roles.includes('dutyManager')) return true;
  return roles.includes('supervisor') && departmentIds.some((id) => departments.includes(id));
}

export function isOperator({ roles }: Account): boolean {
  return OPERATOR_ROLES.some((role) => roles.includes(role));
}

/** Returns true if the account may see the forecast or roster of an agent or queue with these departments. */
export function maySee(account: Account, departmentIds: readonly string[]): boolean {
  return isOperator(account) || supervises(account, departmentIds);
}

/**
 * A supervisor must have all of the agent's departments, because a new PIN gives access to the calls of each. An agent
 * without departments takes those of any seat, and so is managed by operators only.
 */
export function mayManageAgent(account: Account, departmentIds: readonly string[]): boolean {
  if (isOperator(account)) return true;
  return departmentIds.length > 0 && departmentIds.every((id) => supervises(account, [id]));
}

/** An agent may log in at another phone before the call at a failed phone has ended. The new seat is returned. */
export function findSeatOf(seats: readonly SnapshotSeat[], agentId: string): SnapshotSeat | undefined {
  const taken = seats.filter((seat) => seat.agentId === agentId);
  return taken.find(({ isLeaving }) => !isLeaving) ?? taken[0];
}

/** Returns the call in which the seat is a party, preferring a conversation to a call that it has put on hold. */
export function findSeatCall(calls: readonly SnapshotCall[], seatId: string): SnapshotCall | undefined {
  const own = calls.filter(({ caller, other }) => caller.seatId === seatId || other?.seatId === seatId);
  return own.find(({ state }) => state === 'talking') ?? own[0];
}
