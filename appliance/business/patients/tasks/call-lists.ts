/** What the sources with a call list have in common. A list is one row, and shows a patient only to the agent who has taken them. */
import type { Actor } from '../../base/model/actor.js';
import { AGENT_ROLES, callerScopeOf } from '../../base/model/roles.js';
import type { TaskPart } from './task-source.js';

/** A list has no age, so it follows the other routine tasks. */
const NO_TIME = Number.MAX_SAFE_INTEGER;

const named = (name?: string): TaskPart['facts'] =>
  name === undefined ? [] : [{ text: 'tasks.named', values: { name } }];

export function takesCalls({ roles }: Actor): boolean {
  return AGENT_ROLES.some((role) => roles.includes(role));
}

/** Names an agent to the business process. Without `departments`, the agent works for all of them. */
export function agentOf(actor: Actor, agent = actor.accountId): { agent: string; departments?: string[] } {
  const scope = callerScopeOf(actor);
  return { agent, ...(scope.kind === 'departments' && { departments: [...scope.ids] }) };
}

/** Returns the row of a list, or none if no patient is due. @param reserve Takes the next patient. */
export function callListPart(
  id: string,
  { name, due, isQuiet }: { readonly name?: string; readonly due: number; readonly isQuiet: boolean },
  reserve: () => Promise<boolean>,
): TaskPart[] {
  if (due === 0) return [];
  const list = { callList: 'list', nature: 'routine', wallMs: NO_TIME, number: '', results: [] } as const;
  return [
    {
      ...list,
      id,
      cause: `list ${id}`,
      due,
      obstacle: isQuiet ? 'quiet' : undefined,
      facts: named(name),
      reserve,
    },
  ];
}

export function patientPart(
  { id, name, number, attempts }: Record<'id' | 'name' | 'number', string> & { readonly attempts: number },
  listName?: string,
): Omit<TaskPart, 'results'> {
  return {
    id,
    cause: `patient ${id}`,
    callList: 'patient',
    nature: 'routine',
    wallMs: NO_TIME,
    name,
    number,
    facts: [...named(listName), { text: 'tasks.attempt', values: { count: String(attempts + 1) } }],
  };
}
