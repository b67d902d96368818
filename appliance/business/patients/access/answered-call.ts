/** The proof for what an agent reports a patient to have said: a call to the patient's number that was answered. */
import { nowOf } from '#cluster/base/clock.js';
import { HOUR_MS } from '#cluster/base/durations.js';
import { decryptForDisplay } from '#cluster/store/cdr/call-numbers.js';
import type { ServiceContext } from '../../base/context.js';
import type { Actor } from '../../base/model/actor.js';
import { findAgent, isSameNumber } from '../../base/model/directory-lookups.js';
import { supervises } from '../../base/model/supervised.js';

/** A call that the agent has dialled and the other party has answered. */
interface DialledCall {
  readonly callId: string;
  readonly number: string;
}

/** Longer than the reservation of a task. */
const RECENT_MS = HOUR_MS;
/** An inbound call proves nothing, because a caller ID can be forged. A call with a department is a callback. */
const RECENT_CALLS = `SELECT call_id AS callId, dialled AS number FROM calls INDEXED BY calls_opened
  WHERE opened_wall_ms >= ? AND direction = 'outbound' AND department IS NULL AND answered_wall_ms IS NOT NULL AND agent = ?
  ORDER BY opened_wall_ms DESC`;

/**
 * Returns the ID of the agent's answered call to a number within the last hour.
 * @param current The agent's live call, which the store may not have yet.
 */
export async function findAnsweredCall(
  { store, dataKey, clock, directory }: ServiceContext,
  actor: Actor,
  number: string,
  current: DialledCall | undefined,
): Promise<string | undefined> {
  const isWanted = (call: DialledCall): boolean => isSameNumber(directory(), number, call.number);
  if (current !== undefined && isWanted(current)) return current.callId;
  const agentId = findAgent(directory(), actor.name)?.id ?? '';
  const stored = await store.readLatest([RECENT_CALLS, nowOf(clock) - RECENT_MS, agentId]);
  return stored.find((call) =>
    isWanted({ ...call, number: decryptForDisplay(dataKey, 'calls.dialled', call.number) }),
  )?.callId;
}

/**
 * Returns who checks an agent's word: another person who supervises the department of the call list.
 * @param listDepartmentId Without it, any department of the agent will do.
 */
export function findSupervisor(
  { accounts }: ServiceContext,
  actor: Actor,
  listDepartmentId?: string,
): { readonly accountId: string; readonly departmentId: string } | undefined {
  const others = accounts.accounts.filter(
    ({ accountId, isDisabled }) => accountId !== actor.accountId && !isDisabled,
  );
  const candidates = others.flatMap((other) =>
    (listDepartmentId === undefined ? actor.departments : [listDepartmentId])
      .filter((departmentId) => supervises(other, [departmentId]))
      .map((departmentId) => ({
        accountId: other.accountId,
        departmentId,
        isManager: other.roles.includes('dutyManager'),
      })),
  );
  const found = candidates.find(({ isManager }) => !isManager) ?? candidates[0];
  return found && { accountId: found.accountId, departmentId: found.departmentId };
}
