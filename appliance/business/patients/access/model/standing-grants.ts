/** What two people can allow a role for a limited time, so that it needs no approval each time (ADR 139). Pure. */
import type { Actor } from '../../../base/model/actor.js';
import { AGENT_ROLES } from '../../../base/model/roles.js';
import type { AgentCall } from '../agent-call.js';
import type { ConfirmedPatient } from './purposes.js';

/**
 * - recordByCode: the reports and record of a caller who has entered an SMS code.
 * - recordByCheck: also of one who calls from a number that only this patient has, and passes the agent's identity check.
 * - notes: the call notes of the user's own departments.
 */
export const STANDING_ACCESSES = ['recordByCode', 'recordByCheck', 'notes'] as const;
type StandingAccess = (typeof STANDING_ACCESSES)[number];

export const GRANT_DAYS_MAX = 366;

export interface GrantTerms {
  readonly role: string;
  readonly access: StandingAccess;
  readonly days: number;
}

export interface StandingGrant {
  readonly grantId: string;
  readonly role: string;
  readonly access: string;
}

export const grantSubjectOf = ({ role, access, days }: GrantTerms): string =>
  `${role}/${access}/${String(days)}`;

/** Returns undefined unless the subject of a request is exactly the terms of a possible grant. */
export function findGrantTerms(subject: string): GrantTerms | undefined {
  const [role = '', name, count] = subject.split('/');
  const access = STANDING_ACCESSES.find((one) => one === name);
  const roles: readonly string[] = access === 'notes' ? ['supervisor'] : AGENT_ROLES;
  const days = Number(count);
  const isLimited = Number.isInteger(days) && days >= 1 && days <= GRANT_DAYS_MAX;
  if (access === undefined || !roles.includes(role) || !isLimited) return undefined;
  const terms = { role, access, days };
  return grantSubjectOf(terms) === subject ? terms : undefined;
}

/** A role has one grant for records and one for notes, so that a stricter grant ends a wider one. */
export function replaces(next: GrantTerms, earlier: StandingGrant): boolean {
  return next.role === earlier.role && (next.access === 'notes') === (earlier.access === 'notes');
}

export function findGrant(
  grants: readonly StandingGrant[],
  { roles }: Actor,
  access: StandingAccess,
): StandingGrant | undefined {
  return grants.find((grant) => grant.access === access && roles.includes(grant.role));
}

export const COVERAGES = [
  'covered',
  'noGrant',
  'unconfirmed',
  'notIncoming',
  'needsCheck',
  'needsCode',
  'otherNumber',
  'relative',
] as const;
export type Coverage = (typeof COVERAGES)[number];

/**
 * Decides whether a grant for records opens this patient's record now.
 * @param caller The patient whom the caller has identified, if any.
 */
export function decideCoverage(
  { access }: StandingGrant,
  call: AgentCall,
  patientRef: string,
  caller: ConfirmedPatient | undefined,
): Coverage {
  if (call.isCallerOnLine !== true) return 'notIncoming';
  const own = caller?.card.ref === patientRef ? caller : undefined;
  if (own?.isRelative === true) return 'relative';
  if (own?.method === 'smsCode') return 'covered';
  // In a registration the agent has typed both the ID number and the phone number.
  if (access !== 'recordByCheck' || own?.method === 'registration') return 'needsCode';
  if (own === undefined) return 'needsCheck';
  return own.showsDetails ? 'covered' : 'otherNumber';
}

interface NotedCall {
  readonly department: string | null;
  readonly isDialledByReader: boolean;
}

/** A call may have passed through other departments, whose notes stay closed. */
export function coversNote(
  { departments }: Actor,
  call: NotedCall,
  authorDepartments: readonly string[],
): boolean {
  const isOwn = (id: string | null): boolean => id !== null && departments.includes(id);
  return !call.isDialledByReader && isOwn(call.department) && authorDepartments.some(isOwn);
}
