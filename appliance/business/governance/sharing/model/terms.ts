/** The terms of a data-sharing agreement, and the Cedar policies that they stand for. Pure. */
import { periodOf } from '#cluster/base/calendar.js';

export const DATA_KINDS = ['patient', 'appointments', 'reports', 'medication', 'recordings'] as const;
/** Codes of the HL7 v3 value set PurposeOfUse. */
export const PURPOSES = ['TREAT', 'ETREAT', 'PUBHLTH', 'HPAYMT', 'HRESCH', 'HLEGAL'] as const;
export const CONSENT_METHODS = ['electronic', 'paper', 'verbal'] as const;
export const AGREEMENT_STATES = ['unsigned', 'scheduled', 'active', 'expired', 'revoked', 'invalid'] as const;

export type DataKind = (typeof DATA_KINDS)[number];
export type ConsentMethod = (typeof CONSENT_METHODS)[number];
export type AgreementState = (typeof AGREEMENT_STATES)[number];

export interface Terms {
  readonly data: readonly DataKind[];
  readonly purposes: readonly (typeof PURPOSES)[number][];
  /** `YYYY-MM-DD` in the hospital's time zone. Both days are included. */
  readonly firstDay: string;
  readonly lastDay: string;
  readonly consentMethods: readonly ConsentMethod[];
  /** A Cedar expression that must also hold, or empty. */
  readonly condition: string;
}

const ACTIONS = {
  patient: ['readPatient'],
  appointments: ['readAppointments'],
  reports: ['readReports'],
  medication: ['readMedication'],
  recordings: ['listRecordings', 'downloadRecording'],
} as const satisfies Record<DataKind, readonly string[]>;

export type SharingAction = (typeof ACTIONS)[DataKind][number];

/** An agreement's policies, keyed by ID. The ID of a `forbid` is the reason that a denial reports. */
export type Policies = Readonly<Record<string, string>>;

/** An agreement that has ended cannot be signed or used again. */
export function hasEnded(state: AgreementState): boolean {
  return state === 'expired' || state === 'revoked' || state === 'invalid';
}

/** The case number that ties a recording grant to a consent. The approver's signature covers it. */
export function caseNumberOf(consentId: string): string {
  return `sharing ${consentId}`;
}

/** The condition is a `forbid` of its own, so that no text in it can widen the other terms. */
export function buildPolicies(partnerId: string, terms: Terms, zone: string): Policies {
  const { data, purposes, firstDay, lastDay, consentMethods, condition } = terms;
  const { from, to } = periodOf([firstDay, lastDay], zone);
  const quote = (text: string): string => JSON.stringify(text);
  const list = (words: readonly string[]): string => `[${words.map(quote).join(', ')}]`;
  const time = (wallMs: number): string => `datetime(${quote(new Date(wallMs).toISOString())})`;
  const only = (expression: string, action = 'action'): string =>
    `forbid (principal, ${action}, resource)\nunless {\n  ${expression}\n};`;
  const actions = data.flatMap((kind) => ACTIONS[kind].map((name) => `Action::${quote(name)}`));
  return {
    data: `permit (\n  principal == Partner::${quote(partnerId)},\n  action in [${actions.join(', ')}],\n  resource\n);`,
    period: only(`${time(from)} <= context.now &&\n  context.now <= ${time(to)}`),
    purpose: only(`${list(purposes)}.contains(context.purpose)`),
    ...(condition === '' ? {} : { condition: only(condition) }),
    consent: only(`resource has consent &&\n  ${list(consentMethods)}.contains(resource.consent.method)`),
    ...(data.includes('recordings')
      ? { grant: only('context.hasRecordingGrant', 'action == Action::"downloadRecording"') }
      : {}),
  };
}

export function policyTextOf(policies: Policies): string {
  return Object.entries(policies)
    .map(([id, text]) => `// ${id}\n${text}`)
    .join('\n\n');
}
