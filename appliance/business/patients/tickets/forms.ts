/** Keeps the hospital's ticket types, and checks what a user has entered against them. */
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { SYSTEM_TYPES } from '#cluster/schema/tickets.js';
import type { ServiceContext } from '../../base/context.js';
import type { Actor } from '../../base/model/actor.js';
import { defineSettings } from '../../base/settings.js';
import { planParties, type Parties } from './model/hand-over.js';
import { ticketHints } from './model/hints.js';
import { ticketScopeOf } from './model/ticket-access.js';
import {
  findFormProblems,
  findRepeats,
  INITIAL_FORMS,
  keepRemoved,
  type FieldValues,
} from './model/ticket-forms.js';
import type { TicketChange, TicketForms } from './schemas.js';
import type { TicketRow } from './ticket-store.js';

export const ticketForms = defineSettings<TicketForms>({
  kind: 'ticket-forms',
  initial: INITIAL_FORMS,
  complete: (edited, { settings }) => keepRemoved(edited, settings),
  findProblems: findRepeats,
});

/** Returns a function that fills in the owner and the department concerned of the tickets that the actor opens or moves. */
export async function loadParties(
  context: ServiceContext,
  actor: Actor,
): Promise<(ticket: Partial<Parties> & Pick<TicketRow, 'type' | 'department'>) => Parties> {
  const { types } = (await ticketForms.read(context)).settings;
  const handled = context.accounts.accounts.flatMap((account) =>
    account.isDisabled ? [] : ticketScopeOf(account).handled,
  );
  return ({ type, department, owner = '', concerned = '', isInferred = false }) =>
    planParties(
      { department, owner, concerned, isInferred },
      {
        isComplaint: types.some(({ id, isComplaint }) => id === type && isComplaint === true),
        isForHandler: handled.includes(department) && !actor.departments.includes(department),
        owners: actor.departments,
      },
    );
}

/** @throws PANEL_BAD_REQUEST if a user gives a ticket a type that stands for a record of Wardline's own. */
export function checkNewType(type: string): void {
  if (SYSTEM_TYPES.includes(type)) throw badField('type', 'is not allowed', ticketHints.systemType.en);
}

/** @throws PANEL_BAD_REQUEST */
export async function checkEntered(
  context: ServiceContext,
  entered: TicketChange & { readonly type: string },
  before?: FieldValues,
): Promise<void> {
  for (const name of ['department', 'owner', 'concerned'] as const) {
    const given = entered[name] ?? '';
    if (given !== '' && context.directory().departments.every(({ id }) => id !== given))
      throw badField(name, 'the department does not exist', requestHints.listedValue.en);
  }
  const problems = findFormProblems((await ticketForms.read(context)).settings, entered, before);
  const [first] = problems;
  if (first !== undefined)
    throw requestErrors.PANEL_BAD_REQUEST({ problem: `${first.path} ${first.problem}`, problems });
}
