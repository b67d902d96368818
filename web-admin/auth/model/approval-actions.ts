/**
 * The rules of actions that need two-person approval. A feature declares its actions in its manifests. Requests,
 * notifications, decisions, expiry and auditing are shared by all actions. Pure.
 */
import type { TextKey } from '../../ui/messages.js';
import { CONFIRMER_ROLES, OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { RETENTION_APPROVER_ROLES } from './key-roles.js';

export const DECIDERS = [
  'operations',
  'dutyManager',
  'complianceOfficer',
  'systemAdministrator',
  'securityAdministrator',
] as const;

/** Roles that a rule may name as requesters or approvers. */
export const APPROVAL_ROLES = [...DECIDERS, 'auditAdministrator'] as const;
type ApprovalRole = (typeof APPROVAL_ROLES)[number];

/** Roles that may read approvals: requesters, approvers and auditors. */
export const APPROVAL_READERS = [...APPROVAL_ROLES, 'auditor'] as const;

/** What needs two people, and who may be the second. Every action belongs to one of these categories (ADR 139). */
export const CATEGORY_APPROVERS = {
  patientAccess: ['complianceOfficer', 'dutyManager', 'securityAdministrator'],
  dataFlow: DECIDERS,
  massMessage: ['dutyManager', 'complianceOfficer'],
  backups: DECIDERS,
  legalHolds: RETENTION_APPROVER_ROLES,
  keys: [...OPERATOR_ROLES, 'securityAdministrator'],
  machines: DECIDERS,
  continuity: OPERATOR_ROLES,
  console: CONFIRMER_ROLES,
  other: DECIDERS,
} as const satisfies Record<string, readonly ApprovalRole[]>;

export type ApprovalCategory = keyof typeof CATEGORY_APPROVERS;

export function inCategory(category: ApprovalCategory): Pick<ApprovalRule, 'category' | 'approvers'> {
  return { category, approvers: CATEGORY_APPROVERS[category] };
}

type KindOf<Key> = Key extends `approvalAction.${infer Kind}` ? Kind : never;

/** Every action has the text `approvalAction.<kind>`. */
export type ApprovalKind = KindOf<TextKey>;

export interface ApprovalRule {
  readonly category: ApprovalCategory;
  /** A supervisor cannot open the list of approvals, and sees the decision on the page of its subject. */
  readonly requesters: readonly (ApprovalRole | 'supervisor')[];
  /** Those of the category; see `inCategory`. The requester never may approve, regardless of role. */
  readonly approvers: readonly ApprovalRole[];
  /** The kind of object that `subject` identifies, such as `node`. If absent, `subject` is free text. */
  readonly about?: string;
  /** The description stored in the record. The pages show a translated text instead. */
  readonly summary: (subject: string) => string;
  /** The action's route calls `withApproval` (../approvals.ts), and its request is repeated once it is approved. */
  readonly isRepeated?: true;
  /** The approval repeats it (../pending-changes.ts). Otherwise the requester does, who needs the response. */
  readonly isApplied?: boolean;
  /** For a repeated action: the first founder needs no approval while the site is in set-up mode. */
  readonly isAllowedInSetUp?: true;
  /** A link to the page at `#/<route>/<subject>`, on which the approver can inspect the subject. */
  readonly review?: { readonly route: string; readonly text: TextKey };
}

export type ApprovalRules = Readonly<Partial<Record<ApprovalKind, ApprovalRule>>>;

/** An operator's change of a setting, which takes effect when it is approved. */
export function settingRule(category: ApprovalCategory, summary: ApprovalRule['summary']): ApprovalRule {
  return {
    requesters: OPERATOR_ROLES,
    ...inCategory(category),
    summary,
    isRepeated: true,
    isApplied: true,
    isAllowedInSetUp: true,
  };
}

/** Returns the rules of all features by kind. A kind that only another release knows has none. */
export function combineApprovals<Rule extends ApprovalRule>(
  features: readonly { readonly approvals?: Readonly<Record<string, Rule>> }[],
): ReadonlyMap<string, Rule> {
  return new Map(features.flatMap(({ approvals = {} }) => Object.entries(approvals)));
}

export function mayRequest(rule: ApprovalRule | undefined, roles: readonly string[]): boolean {
  return rule?.requesters.some((role) => roles.includes(role)) === true;
}

export function mayDecide(rule: ApprovalRule | undefined, roles: readonly string[]): boolean {
  return rule?.approvers.some((role) => roles.includes(role)) === true;
}
