/**
 * The actions that need two-person approval. To add one, define it here and add its text (`approvalAction.<kind>`) to
 * the pages. Requests, notifications, decisions, expiry and auditing are shared by all actions. Pure.
 */
import type { Role } from '#firmware-config/schema/roles.js';
import type { DrAction } from '#ops/dr/contract.js';
import { KIT_ROLES } from '#web-admin/features/site/backups/model/roles.js';
import {
  BROADCAST_APPROVERS,
  BROADCAST_MANAGERS,
} from '#web-admin/features/channels/campaigns/model/roles.js';
import { ROTATION_ROLES } from '#web-admin/features/governance/key-rotation/model/roles.js';
import { APPROVER_ROLES } from '#web-admin/features/recording/recordings/model/access-request.js';
import { RETENTION_APPROVER_ROLES } from '#web-admin/features/recording/retention/model/retention-rules.js';
import { SHARING_APPROVERS, SHARING_MANAGERS } from '#web-admin/features/governance/sharing/model/roles.js';
import { CONFIRMER_ROLES, OPERATOR_ROLES } from './roles.js';

/** The operations available to an approved action. */
export interface ApprovalContext {
  readonly isNode: (nodeId: string) => boolean;
  /** Sends a command to a node's node service. Rejects if the command fails. */
  readonly commandNode: (nodeId: string, method: 'confirm') => Promise<unknown>;
  readonly isDrNode: (nodeId: string) => boolean;
  /** Starts a promotion, a failback or a full-site drill on the DR node. Rejects if its preconditions are not met. */
  readonly startDrOperation: (action: DrAction, requesterId: string, approverId: string) => Promise<unknown>;
  readonly oldNodes: {
    isUnmerged(nodeId: string): Promise<boolean>;
    declareLost(nodeId: string): Promise<void>;
  };
  readonly backups: {
    has(backupId: string): Promise<boolean>;
    restore(backupId: string, requesterId: string, approverId: string): Promise<unknown>;
  };
  /** Starts an upgrade despite the refusals that two people may override. */
  readonly startUpgrade: (version: string, requesterId: string, approverId: string) => Promise<unknown>;
  readonly startRotation: (rotation: string, requesterId: string, approverId: string) => Promise<unknown>;
  readonly broadcasts: {
    isDraft(campaignId: string): Promise<boolean>;
    start(campaignId: string, approverId: string): Promise<unknown>;
  };
  readonly agreements: {
    isUnsigned(agreementId: string): Promise<boolean>;
    sign(agreementId: string, approverId: string, requesterId: string): Promise<void>;
  };
  readonly holds: {
    isActive(holdId: string): Promise<boolean>;
    release(holdId: string, approverId: string): Promise<void>;
  };
}

export interface ApprovalAction {
  readonly requesters: readonly Role[];
  /** Roles that may approve. The requester never may, regardless of role. */
  readonly approvers: readonly Role[];
  /** The kind of object that `subject` identifies. If absent, `subject` is free text. */
  readonly about?: 'node' | 'hold' | 'backup' | 'release' | 'rotation' | 'broadcast' | 'agreement' | 'call';
  /** The description stored in the record. The pages show a translated text instead. */
  readonly summary: (subject: string) => string;
  /** The action's route calls `withApproval` (../approvals.ts), and the requester repeats the request once approved. */
  readonly isRepeated?: true;
  /** For a repeated action: the first founder needs no approval while the site is in set-up mode. */
  readonly isAllowedInSetUp?: true;
  /** Validates the subject before the request is accepted. */
  readonly isKnown?: (subject: string, context: ApprovalContext) => boolean | Promise<boolean>;
  /**
   * Executes the approved action. If it rejects, the request can be approved again. If absent, staff perform the action
   * by hand and the approval is their authorisation.
   */
  readonly execute?: (
    subject: string,
    context: ApprovalContext,
    approverId: string,
    requesterId: string,
  ) => Promise<unknown>;
}

function drAction(action: DrAction, summary: ApprovalAction['summary']): ApprovalAction {
  return {
    requesters: OPERATOR_ROLES,
    approvers: OPERATOR_ROLES,
    about: 'node',
    summary,
    isKnown: (node, { isDrNode }) => isDrNode(node),
    execute: (_node, { startDrOperation }, approverId, requesterId) =>
      startDrOperation(action, requesterId, approverId),
  };
}

const DECIDERS = [
  'operations',
  'dutyManager',
  'complianceOfficer',
  'systemAdministrator',
  'securityAdministrator',
] as const;

/** A destination receives patient data or one-time codes. */
function destinationAction(summary: ApprovalAction['summary']) {
  return {
    requesters: OPERATOR_ROLES,
    approvers: DECIDERS,
    summary,
    isRepeated: true,
    isAllowedInSetUp: true,
  } as const;
}

export const APPROVAL_ACTIONS = {
  general: { requesters: DECIDERS, approvers: DECIDERS, summary: (subject) => subject },
  /**
   * Two users confirm that the DR site is not serving the hospital, which ends a node's isolation (continuity rule 6).
   */
  endIsolation: {
    requesters: OPERATOR_ROLES,
    approvers: OPERATOR_ROLES,
    about: 'node',
    summary: (node) => `end the isolation of node ${node}: the DR site is not active`,
    isKnown: (node, { isNode }) => isNode(node),
    execute: (node, { commandNode }) => commandNode(node, 'confirm'),
  },
  promote: drAction('promote', (node) => `promote the DR node ${node}: the primary site is down`),
  promoteOverride: drAction(
    'promoteOverride',
    (node) => `promote the DR node ${node} although the primary site responds`,
  ),
  failback: drAction('failback', (node) => `fail back from the DR node ${node} to the primary site`),
  fullSite: drAction(
    'fullSite',
    (node) => `run a full-site drill: promote the DR node ${node} and fail back`,
  ),
  /** Recordings then expire again, without the legal holds that only this node knew. */
  declareLost: {
    requesters: OPERATOR_ROLES,
    approvers: RETENTION_APPROVER_ROLES,
    about: 'node',
    summary: (node) => `declare the unmerged records of node ${node} lost`,
    isKnown: (node, { oldNodes }) => oldNodes.isUnmerged(node),
    execute: (node, { oldNodes }) => oldNodes.declareLost(node),
  },
  restore: {
    requesters: OPERATOR_ROLES,
    approvers: OPERATOR_ROLES,
    about: 'backup',
    summary: (backupId) => `restore backup ${backupId}`,
    isKnown: (backupId, { backups }) => backups.has(backupId),
    execute: (backupId, { backups }, approverId, requesterId) =>
      backups.restore(backupId, requesterId, approverId),
  },
  downloadBackup: {
    requesters: OPERATOR_ROLES,
    approvers: DECIDERS,
    about: 'backup',
    summary: (backupId) => `download backup ${backupId}`,
    isKnown: (backupId, { backups }) => backups.has(backupId),
    isRepeated: true,
  },
  saveKit: {
    requesters: KIT_ROLES,
    approvers: DECIDERS,
    summary: (siteId) => `save the recovery kit of site ${siteId}`,
    isRepeated: true,
  },
  /** Filed after root has acted alone. Either decision closes the alarm, and neither undoes the act. */
  consoleOverride: { requesters: [], approvers: CONFIRMER_ROLES, summary: (command) => command },
  upgradeOverride: {
    requesters: OPERATOR_ROLES,
    approvers: OPERATOR_ROLES,
    about: 'release',
    summary: (version) => `upgrade to ${version} although its checks have failed`,
    execute: (version, { startUpgrade }, approverId, requesterId) =>
      startUpgrade(version, requesterId, approverId),
  },
  keyRotation: {
    requesters: ROTATION_ROLES,
    approvers: ROTATION_ROLES,
    about: 'rotation',
    summary: (rotation) => `replace the site data key and the cluster CA (rotation ${rotation})`,
    execute: (rotation, { startRotation }, approverId, requesterId) =>
      startRotation(rotation, requesterId, approverId),
  },
  releaseHold: {
    requesters: ['complianceOfficer'],
    approvers: RETENTION_APPROVER_ROLES,
    about: 'hold',
    summary: (holdId) => `release legal hold ${holdId}`,
    isKnown: (holdId, { holds }) => holds.isActive(holdId),
    execute: (holdId, { holds }, approverId) => holds.release(holdId, approverId),
  },
  /** A broadcast cannot be edited, so its ID stands for its recipients and its message. */
  broadcast: {
    requesters: BROADCAST_MANAGERS,
    approvers: BROADCAST_APPROVERS,
    about: 'broadcast',
    summary: (campaignId) => `send broadcast ${campaignId}`,
    isKnown: (campaignId, { broadcasts }) => broadcasts.isDraft(campaignId),
    execute: (campaignId, { broadcasts }, approverId) => broadcasts.start(campaignId, approverId),
  },
  /** An agreement cannot be edited, so its ID stands for its terms and the partner's keys. */
  sharingAgreement: {
    requesters: SHARING_MANAGERS,
    approvers: SHARING_APPROVERS,
    about: 'agreement',
    summary: (agreementId) => `sign data-sharing agreement ${agreementId}`,
    isKnown: (agreementId, { agreements }) => agreements.isUnsigned(agreementId),
    execute: (agreementId, { agreements }, approverId, requesterId) =>
      agreements.sign(agreementId, approverId, requesterId),
  },
  hisDestination: destinationAction((destination) => `send patient data to the HIS interface ${destination}`),
  smsDestination: destinationAction((destination) => `send SMS through ${destination}`),
  /** Requested only from the screen pop, which checks that the agent is serving the patient. */
  patientRecord: {
    requesters: [],
    approvers: APPROVER_ROLES,
    about: 'call',
    summary: (callId) => `open the reports and medical record of the patient of call ${callId}`,
  },
} as const satisfies Readonly<Record<string, ApprovalAction>>;

export type ApprovalKind = keyof typeof APPROVAL_ACTIONS;
export const APPROVAL_KINDS = Object.keys(APPROVAL_ACTIONS) as ApprovalKind[];

/** Roles that may request or approve at least one action. */
export const APPROVAL_ROLES: readonly Role[] = [
  ...new Set(
    Object.values(APPROVAL_ACTIONS).flatMap(({ requesters, approvers }) => [...requesters, ...approvers]),
  ),
];

/** Roles that may read approvals: requesters, approvers and auditors. */
export const APPROVAL_READERS: readonly Role[] = [...APPROVAL_ROLES, 'auditor'];

/**
 * Looks up an action by kind.
 * @returns Undefined for a kind that only another release knows.
 */
export function findApprovalAction(kind: string): ApprovalAction | undefined {
  return Object.hasOwn(APPROVAL_ACTIONS, kind) ? APPROVAL_ACTIONS[kind as ApprovalKind] : undefined;
}

export function mayRequest(kind: ApprovalKind, roles: readonly string[]): boolean {
  return APPROVAL_ACTIONS[kind].requesters.some((role) => roles.includes(role));
}

/**
 * Returns true if the roles may decide on this kind of action. Always false for a kind that this release does not know.
 */
export function mayDecide(kind: string, roles: readonly string[]): boolean {
  return findApprovalAction(kind)?.approvers.some((role) => roles.includes(role)) === true;
}
