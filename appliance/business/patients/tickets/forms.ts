/** Keeps the hospital's ticket types, and checks what a user has entered against them. */
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { SYSTEM_TYPES } from '#cluster/schema/tickets.js';
import type { ServiceContext } from '../../base/context.js';
import { defineSettings } from '../../base/settings.js';
import { officeOf } from './model/hand-over.js';
import { ticketHints } from './model/hints.js';
import {
  findFormProblems,
  findRepeats,
  INITIAL_FORMS,
  keepRemoved,
  type FieldValues,
} from './model/ticket-forms.js';
import type { TicketChange, TicketForms } from './schemas.js';
import { readHospital } from './sla.js';

export const ticketForms = defineSettings<TicketForms>({
  kind: 'ticket-forms',
  initial: INITIAL_FORMS,
  complete: (edited, { settings }) => keepRemoved(edited, settings),
  async findProblems(forms, context) {
    const { office = '' } = forms;
    const isKnown =
      office === '' || officeOf(forms, (await readHospital(context, 'readLatest')).departments) !== '';
    const unknown = { path: 'office', problem: 'is not a department', fix: requestHints.listedValue.en };
    return [...findRepeats(forms), ...(isKnown ? [] : [unknown])];
  },
});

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
