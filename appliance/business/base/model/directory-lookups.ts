/** Looks up agents, departments and numbers in the site directory. Pure. */
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import { commonDigits } from '#cluster/base/telephone-number.js';
import { normaliseTypedNumber, plainText } from '#cluster/base/written-text.js';
import type { CallHandlers } from '#cluster/store/cdr/cdr-read-port.js';
import type { Directory } from '../directory.js';
import { isInScope, type CallerScope } from './roles.js';

type Agent = Directory['agents'][number];
type Department = Directory['departments'][number];

/**
 * Finds the agent linked to an account.
 * @param account The account name, which is always lower case.
 * @returns Undefined if the account is not linked to an agent.
 */
export function findAgent({ agents }: Directory, account: string): Agent | undefined {
  // The telephony configuration stores the name as it was typed.
  return agents.find((one) => one.account?.toLowerCase() === account);
}

/** @throws PANEL_NOT_FOUND if the account is not linked to an agent. */
export function getOwnAgent(directory: Directory, account: string): Agent {
  const agent = findAgent(directory, account);
  if (agent === undefined)
    throw requestErrors.PANEL_NOT_FOUND({ what: 'agent with the account', id: account });
  return agent;
}

/** @throws PANEL_NOT_FOUND, also for a department that the account may not see. */
export function getDepartment({ departments }: Directory, id: string, isVisible = true): Department {
  const department = departments.find((one) => one.id === id);
  if (department === undefined || !isVisible) throw requestErrors.PANEL_NOT_FOUND({ what: 'department', id });
  return department;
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

/** @throws PANEL_BAD_REQUEST unless the department exists. */
export function checkKnownDepartment({ departments }: Directory, department: string): void {
  if (departments.every(({ id }) => id !== department))
    throw badField('department', 'the department does not exist', 'Choose one of the listed values.');
}

/** Converts a typed number to the form in which callers' numbers are stored. */
export function normalisePhone({ numberPlan }: Directory, typed: string): string {
  return (numberPlan && normaliseTypedNumber(typed, numberPlan)) ?? typed;
}

/** Normalises a number with the number plan. Until call control has supplied the plan, the number is used as it is. */
export function digitsOfNumber({ numberPlan }: Directory, typed: string): string {
  const number = plainText(typed);
  return numberPlan === undefined ? number : commonDigits(number, numberPlan);
}

/** A CDR has the number as the carrier sent it, and a local number may come with or without its area code. */
export function formsOfNumber(directory: Directory, number: string): readonly string[] {
  return [normalisePhone(directory, number), digitsOfNumber(directory, number)];
}

/**
 * Confirms a match of `partyHashes`, which covers only the last ten digits. The landline 0531 8234 5678 shares those with
 * the mobile 131 8234 5678.
 */
export function isSameNumber(directory: Directory, one: string, other: string): boolean {
  const digitsOf = (number: string): string => normalisePhone(directory, number).replace(/^0+|\D/g, '');
  const [left, right] = [digitsOf(one), digitsOf(other)];
  // Without a number plan, one of them may lack the country code.
  return left.endsWith(right) || right.endsWith(left);
}
