/** Looks up agents, departments and numbers in the site directory. Pure. */
import { lookupBy } from '#cluster/base/lookup-by.js';
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { commonDigits, normaliseNumber, type NumberPlan } from '#cluster/base/telephone-number.js';
import { normaliseTypedNumber, plainText } from '#cluster/base/written-text.js';
import type { CallHandlers, Cdr } from '#cluster/store/cdr/cdr-read-port.js';
import type { Directory } from '../directory.js';
import { isInScope, type CallerScope } from './roles.js';

type Agent = Directory['agents'][number];
type Department = Directory['departments'][number];

/** The telephony configuration stores the name as it was typed. */
const agentsOfAccount = lookupBy(({ account }: Agent) => [account?.toLowerCase()]);

/**
 * Finds the agent linked to an account.
 * @param account The account name, which is always lower case.
 * @returns Undefined if the account is not linked to an agent.
 */
export function findAgent({ agents }: Directory, account: string): Agent | undefined {
  return agentsOfAccount(agents, account)[0];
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
    throw badField('department', 'the department does not exist', requestHints.listedValue.en);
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

/** Applies until call control has supplied the site's plan. Elsewhere, two forms of one number differ until then. */
const CHINA: NumberPlan = {
  countryCode: '86',
  areaCode: '',
  nationalPrefix: '0',
  internationalPrefix: '00',
  shortDigitsMax: 6,
};

interface PlanHolder {
  readonly numberPlan?: NumberPlan | undefined;
}

/** Returns a text that is equal for all forms of a number, and for no other number. */
export function identityOfNumber({ numberPlan = CHINA }: PlanHolder, number: string): string {
  return normaliseNumber(number, numberPlan) ?? normaliseTypedNumber(number, numberPlan) ?? number;
}

/**
 * Confirms a match of `partyHashes`, which covers only the last ten digits. The landlines 0531 8234 5678 and
 * +1 318 234 5678 share those with the mobile 131 8234 5678.
 */
export function isSameNumber(site: PlanHolder, one: string, other: string): boolean {
  return one === other || identityOfNumber(site, one) === identityOfNumber(site, other);
}

/** A mobile number, or a landline with its area code. */
const WHOLE_DIGITS_MIN = 11;

/** Confirms that a call was found by the searched number. Anything less than a whole number is searched as an ending. */
export function fitsSearch(
  site: PlanHolder,
  typed: string,
  { caller, dialled }: Pick<Cdr, 'caller' | 'dialled'>,
): boolean {
  const isWhole = plainText(typed).replaceAll(/\D/g, '').length >= WHOLE_DIGITS_MIN;
  return !isWhole || isSameNumber(site, typed, caller) || isSameNumber(site, typed, dialled);
}
