/** Accounts, calls and approvals for the unit tests of the access rules. */
import type { AgentCall } from '#appliance/business/patients/access/agent-call.js';
import type { AccountRecord, ApprovalRecord } from '#cluster/store/identity/identity-port.js';

/** By default an agent of the department `heart`. */
export function exampleAccount(accountId: string, changes: Partial<AccountRecord> = {}): AccountRecord {
  return {
    accountId,
    name: `user-${accountId}`,
    roles: ['agent'],
    departments: ['heart'],
    isDisabled: false,
    ...changes,
  } as AccountRecord;
}

/** By default a patient's call that the agent `li` has answered. */
export function exampleAgentCall(changes: Partial<AgentCall> = {}): AgentCall {
  return {
    account: exampleAccount('li'),
    callId: 'call-1',
    number: '13800138000',
    openedWallMs: 1000,
    isAnswered: true,
    chosenBy: 'patient',
    isFromPatient: true,
    isRecorded: false,
    ...changes,
  };
}

/** By default a pending request of `li`. */
export function exampleApproval(kind: string, changes: Partial<ApprovalRecord> = {}): ApprovalRecord {
  return {
    approvalId: 'request-1',
    revision: 1,
    kind,
    summary: '',
    reason: '',
    details: {},
    requestedBy: 'li',
    requestedWallMs: 1000,
    expiresWallMs: 9000,
    state: 'pending',
    decidedBy: null,
    decidedWallMs: null,
    decisionNote: null,
    ...changes,
  };
}
