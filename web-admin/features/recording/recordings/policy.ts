/** The Cedar policies that decide who may request, approve, play and export recordings. */
import type * as Cedar from '@cedar-policy/cedar-wasm/nodejs';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import type { AccessRequest } from './model/access-request.js';

export const SCHEMA = `entity Role;
entity Account in [Role] { departments: Set<String> };
// One recording, or the recordings of a time range.
entity Recordings { departments: Set<String> };

type Grant = {
  requester: Account,
  approver?: Account,
  actions: Set<String>,
  notBefore: Long,
  expires: Long,
  isBreakGlass: Bool,
  isSignedByRequester: Bool,
  isRevoked: Bool,
};

action request, requestExport, breakGlass
  appliesTo { principal: Account, resource: Recordings };
action approve, revoke, play, export
  appliesTo { principal: Account, resource: Recordings, context: { grant: Grant, now: Long } };`;

export const POLICIES = {
  complianceOfficer: `permit (
  principal in Role::"complianceOfficer",
  action in [Action::"request", Action::"requestExport", Action::"breakGlass", Action::"play", Action::"export"],
  resource
);`,
  dutyManager: `permit (
  principal in Role::"dutyManager",
  action in [Action::"request", Action::"breakGlass", Action::"play"],
  resource
);`,
  supervisor: `permit (
  principal in Role::"supervisor",
  action in [Action::"request", Action::"breakGlass", Action::"play"],
  resource
)
when { principal.departments.containsAny(resource.departments) };`,
  approvers: `permit (principal, action in [Action::"approve", Action::"revoke"], resource)
when { principal in [Role::"complianceOfficer", Role::"dutyManager", Role::"securityAdministrator"] };`,
  ownGrant: `permit (principal, action == Action::"revoke", resource)
when { context.grant.requester == principal };`,
  secondPerson: `forbid (principal, action == Action::"approve", resource)
when { context.grant.requester == principal || context.grant.isBreakGlass };`,
  grantRequired: `forbid (principal, action in [Action::"play", Action::"export"], resource)
unless {
  context.grant.requester == principal &&
  context.grant has approver &&
  ((context.grant.approver != principal && context.grant.isSignedByRequester) || context.grant.isBreakGlass) &&
  context.grant.notBefore <= context.now &&
  context.now < context.grant.expires &&
  !context.grant.isRevoked
};`,
  exportGranted: `forbid (principal, action == Action::"export", resource)
unless { context.grant.actions.contains("export") && !context.grant.isBreakGlass };`,
} as const;

export type Question =
  | {
      readonly action: 'request' | 'requestExport' | 'breakGlass';
      readonly departments: readonly string[];
    }
  | {
      readonly action: 'approve' | 'revoke' | 'play' | 'export';
      readonly departments: readonly string[];
      readonly request: AccessRequest;
      readonly nowWallMs: number;
    };

export interface Decision {
  readonly isAllowed: boolean;
  /** The IDs of the policies that decided. Empty if no policy permits the action. */
  readonly policies: readonly string[];
}

export type Decide = (
  account: Pick<AccountRecord, 'accountId' | 'roles' | 'departments'>,
  question: Question,
) => Decision;

const SET_ID = 'recordings';

function contextOf(question: Question): Cedar.Context {
  if (!('request' in question)) return {};
  const { grant, record, requesterSignature, approval, revokedBy } = question.request;
  const account = (id: string): Cedar.CedarValueJson => ({ __entity: { type: 'Account', id } });
  const approverId = approval === undefined ? null : record.decidedBy;
  return {
    now: Math.floor(question.nowWallMs),
    grant: {
      requester: account(grant.requesterId),
      ...(approverId === null ? {} : { approver: account(approverId) }),
      actions: [...grant.actions],
      notBefore: grant.notBeforeWallMs,
      expires: grant.expiresWallMs,
      isBreakGlass: grant.isBreakGlass,
      isSignedByRequester: requesterSignature !== undefined,
      isRevoked: revokedBy !== undefined,
    },
  };
}

/** @throws TypeError if the policies do not match the schema. */
function compile(cedar: typeof Cedar): Decide {
  const policies = { staticPolicies: POLICIES };
  const checked = cedar.validate({ schema: SCHEMA, policies });
  if (checked.type === 'failure' || checked.validationErrors.length > 0)
    throw new TypeError(`invalid Cedar policies: ${JSON.stringify(checked)}`);
  cedar.preparseSchema(SET_ID, SCHEMA);
  cedar.preparsePolicySet(SET_ID, policies);
  return ({ accountId, roles, departments }, question) => {
    const principal = { type: 'Account', id: accountId };
    const resource = { type: 'Recordings', id: 'requested' };
    const answer = cedar.statefulIsAuthorized({
      principal,
      action: { type: 'Action', id: question.action },
      resource,
      context: contextOf(question),
      entities: [
        {
          uid: principal,
          attrs: { departments: [...departments] },
          parents: roles.map((id) => ({ type: 'Role', id })),
        },
        { uid: resource, attrs: { departments: [...question.departments] }, parents: [] },
      ],
      preparsedPolicySetId: SET_ID,
      preparsedSchemaName: SET_ID,
      validateRequest: true,
    });
    // Cedar skips a policy that fails to evaluate, and a skipped `forbid` would allow the action.
    if (answer.type === 'failure' || answer.response.diagnostics.errors.length > 0)
      throw new TypeError(`Cedar could not decide: ${JSON.stringify(answer)}`);
    const { decision, diagnostics } = answer.response;
    return { isAllowed: decision === 'allow', policies: diagnostics.reason.toSorted() };
  };
}

let loading: Promise<Decide> | undefined;

/** Loads Cedar on first use, because compiling its WebAssembly would slow down the panel's start. */
export function loadPolicy(): Promise<Decide> {
  loading ??= import('@cedar-policy/cedar-wasm/nodejs').then(compile);
  return loading;
}
