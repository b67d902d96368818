/** Lookups and permission checks that the routes of this feature share. */
import { seesFullNumbers } from '#appliance/business/base/model/actor.js';
import { fitsSearch, handlersOf } from '#appliance/business/base/model/directory-lookups.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import { callerScopeOf } from '#appliance/business/base/model/roles.js';
import { panelErrors } from '#web-admin/errors.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import { digitsToFind } from '../../telephony/calls/number-search.js';
import type { Parts } from './feature.js';
import type { RequestView } from './schemas.js';
import { requestsIn, stateOf, type AccessRequest } from './model/access-request.js';
import { loadPolicy, type Decide, type Question } from './policy.js';
import { findRecordings, type Recording, type RecordingFilter } from './recording-index.js';

/** Searches the recordings that the account may see. */
export async function findVisible(
  parts: Pick<Parts, 'dataKey' | 'identity' | 'live' | 'store'>,
  account: AccountRecord,
  filter: RecordingFilter,
): Promise<readonly Recording[]> {
  const { store, dataKey } = parts;
  const { directory } = parts.live;
  const { number } = filter;
  const scope = callerScopeOf(account);
  const found = await findRecordings(store, dataKey, {
    ...filter,
    number: number === undefined ? undefined : digitsToFind(parts, account, number),
    isWanted: (call) => number === undefined || fitsSearch(directory, number, call),
    masksNumbers: !seesFullNumbers(account.roles),
    scope:
      scope.kind === 'all' ? undefined : { ...handlersOf(directory, scope), departments: [...scope.ids] },
  });
  // A call that passed through no queue belongs to the departments of its agent and seat.
  return found.map((recording) => {
    if (recording.call?.department !== null) return recording;
    const handlers = [
      directory.agents.find(({ id }) => id === recording.call?.agent),
      directory.seats.find(({ id }) => id === recording.seat),
    ];
    const departments = [...recording.departments, ...handlers.flatMap((one) => one?.departments ?? [])];
    return { ...recording, departments: [...new Set(departments)] };
  });
}

/** @throws PANEL_RECORDING_NOT_FOUND */
export async function getVisible(parts: Parts, account: AccountRecord, callId: string): Promise<Recording> {
  const [recording] = await findVisible(parts, account, { callId, limit: 1 });
  if (recording === undefined) throw panelErrors.PANEL_RECORDING_NOT_FOUND({ callId });
  return recording;
}

/** Returns the recent requests. They include every request that has not expired. */
export function recentRequests({ identity }: Pick<RouteParts, 'identity'>): readonly AccessRequest[] {
  return requestsIn(identity.options.cache.approvals);
}

export function findRequest(
  { identity }: Pick<RouteParts, 'identity'>,
  requestId: string,
): AccessRequest | undefined {
  return requestsIn(identity.options.cache.approvals.filter(({ approvalId }) => approvalId === requestId))[0];
}

/**
 * Asks the policies, and audits a denial.
 * @throws PANEL_POLICY_DENIED
 */
export async function enforce(
  { identity }: Parts,
  account: AccountRecord,
  subject: string,
  question: Question,
): Promise<void> {
  const { isAllowed, policies } = (await loadPolicy())(account, question);
  if (isAllowed) return;
  const detail = { action: question.action, policy: policies.join(', ') || 'none permits it' };
  identity.audit(account.accountId, 'recordingDenied', subject, 'refused', detail);
  throw panelErrors.PANEL_POLICY_DENIED(detail);
}

function decisionsOf(
  decide: Decide,
  account: AccountRecord,
  request: AccessRequest,
  nowWallMs: number,
): RequestView['decisions'] {
  const may = (action: 'approve' | 'revoke'): boolean =>
    decide(account, { action, departments: request.departments, request, nowWallMs }).isAllowed;
  const state = stateOf(request, nowWallMs);
  const isOwn = request.grant.requesterId === account.accountId;
  const signing = isOwn && state === 'unsigned' ? (['sign'] as const) : [];
  if (state !== 'unsigned' && state !== 'pending' && state !== 'approved') return [];
  if (request.record.state === 'approved')
    return request.grant.kind === 'grant' && may('revoke') ? [...signing, 'revoke'] : [];
  if (isOwn) return [...signing, 'withdraw'];
  if (!may('approve')) return [];
  return state === 'pending' ? ['approve', 'refuse'] : ['refuse'];
}

/** Returns the function that presents a request to this account. */
export async function requestViewer(
  { identity, clock }: Pick<RouteParts, 'clock' | 'identity'>,
  account: AccountRecord,
): Promise<(request: AccessRequest) => RequestView> {
  const decide = await loadPolicy();
  const { cache } = identity.options;
  return (request) => {
    const { record, grant, departments, recordedWallMs, revokedBy } = request;
    return {
      requestId: record.approvalId,
      state: stateOf(request, clock.wallMs()),
      grant,
      departments,
      recordedWallMs: recordedWallMs ?? null,
      // Display names need not be unique, so the approver also sees the usernames.
      listenerNames: (grant.listenerIds ?? []).map(
        (id) => `${cache.nameOf(id)} (${cache.findAccount(id)?.name ?? '?'})`,
      ),
      requestedByName: cache.nameOf(grant.requesterId),
      requestedWallMs: record.requestedWallMs,
      decidedByName: record.decidedBy === null ? null : cache.nameOf(record.decidedBy),
      decisionNote: record.decisionNote,
      revokedByName: revokedBy === undefined ? null : cache.nameOf(revokedBy),
      decisions: decisionsOf(decide, account, request, clock.wallMs()),
    };
  };
}
