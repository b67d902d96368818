/**
 * What two persons decide together. A later part adds its action here, and its sentence to the texts of the pages
 * (`approvalAction.<kind>`); asking, telling, deciding, expiry and audit are the same for all. Pure.
 */
import type { Role } from '../../../firmware-config/schema/roles.js';
import { RUNS_SITE } from './roles.js';

/** By which an action is carried out. */
export interface ApprovalHands {
  readonly isNode: (nodeId: string) => boolean;
  /** Of the node service. Rejects when it is not done. */
  readonly orderNode: (nodeId: string, method: string) => Promise<unknown>;
}

export interface ApprovalAction {
  readonly asks: readonly Role[];
  /** Whoever has asked cannot, whatever his roles are. */
  readonly approves: readonly Role[];
  /** What `subject` is the id of; absent: it says in words what shall be done. */
  readonly about?: 'node';
  /** As the record keeps it; pages say it in the language of whoever reads. */
  readonly sentence: (subject: string) => string;
  /** Asked before the request is taken. */
  readonly isKnown?: (subject: string, hands: ApprovalHands) => boolean;
  /** Absent: people do it, and the approval is what they show. Rejects when it is not done: then it can be approved again. */
  readonly carryOut?: (subject: string, hands: ApprovalHands) => Promise<unknown>;
}

const DECIDERS = [
  'operations',
  'dutyManager',
  'complianceOfficer',
  'systemAdministrator',
  'securityAdministrator',
] as const;

export const APPROVAL_ACTIONS = {
  general: { asks: DECIDERS, approves: DECIDERS, sentence: (subject) => subject },
  /** Two persons say that the DR site does not serve the hospital (continuity rule 6). */
  endIsland: {
    asks: RUNS_SITE,
    approves: RUNS_SITE,
    about: 'node',
    sentence: (node) => `node ${node} may do everything: the DR site does not serve the hospital`,
    isKnown: (node, { isNode }) => isNode(node),
    carryOut: (node, { orderNode }) => orderNode(node, 'confirm'),
  },
} as const satisfies Readonly<Record<string, ApprovalAction>>;

export type ApprovalKind = keyof typeof APPROVAL_ACTIONS;
export const APPROVAL_KINDS = Object.keys(APPROVAL_ACTIONS) as ApprovalKind[];

/** Who has to do with approvals at all. */
export const SECOND_PERSONS: readonly Role[] = [
  ...new Set(Object.values(APPROVAL_ACTIONS).flatMap(({ asks, approves }) => [...asks, ...approves])),
];

/** Who may be asked, who has asked, and who watches. */
export const APPROVAL_READERS: readonly Role[] = [...SECOND_PERSONS, 'auditor', 'auditAdministrator'];

/** @returns undefined for one of another release */
export function findApprovalAction(kind: string): ApprovalAction | undefined {
  return Object.hasOwn(APPROVAL_ACTIONS, kind) ? APPROVAL_ACTIONS[kind as ApprovalKind] : undefined;
}

export function mayAsk(kind: ApprovalKind, roles: readonly string[]): boolean {
  return APPROVAL_ACTIONS[kind].asks.some((role) => roles.includes(role));
}

/** Nobody decides here on what this release does not know. */
export function mayDecide(kind: string, roles: readonly string[]): boolean {
  return findApprovalAction(kind)?.approves.some((role) => roles.includes(role)) === true;
}
