/** Gives, lists, applies and revokes standing grants. Applying one needs no quorum. */
import Type from 'typebox';
import { findAgent } from '#appliance/business/base/model/directory-lookups.js';
import { CallerIdentity, callPatientsOf } from '#appliance/business/patients/access/index.js';
import type { ServedPatient } from '#appliance/business/patients/access/model/purposes.js';
import {
  coversNote,
  decideCoverage,
  findGrant,
  findGrantTerms,
  replaces,
  type Coverage,
  type StandingGrant,
} from '#appliance/business/patients/access/model/standing-grants.js';
import { nowOf } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import type { Cdr } from '#cluster/store/cdr/cdr-read-port.js';
import { isRestricted, mayBeHeldBySponsor } from '#cluster/store/identity/account-trust.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import { APPROVAL_READERS, DECIDERS } from '#web-admin/auth/model/approval-actions.js';
import { IdParams } from '#web-admin/http/endpoint.js';
import { routeWith } from '#web-admin/http/route.js';
import type { Parts } from './feature.js';

function listGrants({ seals, clock, identity }: Parts) {
  const { cache } = identity.options;
  return seals
    .listKnown('standing_grants')
    .filter((row) => row.revoked_wall_ms === null && clock.wallMs() < row.expires_wall_ms)
    .map((row) => ({
      grantId: row.grant_id,
      role: row.role,
      access: row.access,
      requestedByName: cache.nameOf(row.requested_by),
      approvedByName: cache.nameOf(row.approved_by),
      expiresWallMs: row.expires_wall_ms,
    }));
}

const detailOf = ({ role, access }: Omit<StandingGrant, 'grantId'>) => ({
  roles: role,
  standingAccess: access,
});

async function revoke({ seals, clock, identity }: Parts, grant: StandingGrant, by: string): Promise<void> {
  await seals.setOnce('standing_grants', { grant_id: grant.grantId }, { revoked_wall_ms: nowOf(clock) });
  identity.audit(by, 'standingGrantEnded', grant.grantId, 'done', detailOf(grant));
}

/**
 * Carries out an approved request. After a failure it can be repeated.
 * @throws STORE_...
 */
export async function giveGrant(
  parts: Parts,
  subject: string,
  requesterId: string,
  approverId: string,
): Promise<void> {
  const { seals, clock, identity } = parts;
  const terms = findGrantTerms(subject);
  if (terms === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'grant', id: subject });
  // The other node may have given a grant a moment ago.
  await seals.read('standing_grants', 'latest');
  const earlier = listGrants(parts).filter((grant) => replaces(terms, grant));
  const grantId = identity.options.nextId();
  await seals.add('standing_grants', {
    grant_id: grantId,
    role: terms.role,
    access: terms.access,
    requested_by: requesterId,
    approved_by: approverId,
    expires_wall_ms: nowOf(clock) + terms.days * DAY_MS,
    revoked_wall_ms: null,
  });
  identity.audit(approverId, 'standingGrantGiven', grantId, 'done', detailOf(terms));
  for (const grant of earlier) await revoke(parts, grant, approverId);
}

/** Returns the widest grant for records that one of the account's roles has. */
export function findRecordGrant(parts: Parts, accountId: string): StandingGrant | undefined {
  const account = parts.identity.options.cache.findAccount(accountId);
  if (account === undefined || isRestricted(account)) return undefined;
  const grants = listGrants(parts);
  return findGrant(grants, account, 'recordByCheck') ?? findGrant(grants, account, 'recordByCode');
}

export async function readCoverage(
  parts: Parts,
  account: AccountRecord,
  { call, card }: ServedPatient,
): Promise<{ readonly coverage: Coverage; readonly grantId: string }> {
  const { context } = parts;
  const grant = findRecordGrant(parts, account.accountId);
  if (grant === undefined) return { coverage: 'noGrant', grantId: '' };
  const { grantId } = grant;
  // An agent from set-up mode is not restricted, but may still be in its creator's hands.
  if (mayBeHeldBySponsor(account)) return { coverage: 'unconfirmed', grantId };
  const caller = await new CallerIdentity(context, callPatientsOf(context)).find(call);
  return { coverage: decideCoverage(grant, call, card.ref, caller), grantId };
}

/** Returns the account's grant for notes, and a test for the authors whose notes on this call it opens. */
export function findNoteGrant(parts: Parts, account: AccountRecord, { direction, department, agent }: Cdr) {
  const { live, identity } = parts;
  const grant = findGrant(listGrants(parts), account, 'notes');
  const isDialledByReader = direction !== 'inbound' && agent === findAgent(live.directory, account.name)?.id;
  const covers = (authorId: string): boolean =>
    coversNote(
      account,
      { department, isDialledByReader },
      identity.options.cache.findAccount(authorId)?.departments ?? [],
    );
  return grant && { grantId: grant.grantId, covers };
}

const route = routeWith<Parts>();

export const grantRoutes = {
  'GET /api/standing-grants': route({
    summary: 'List the standing grants in force; the approval `standingGrant` gives one',
    access: APPROVAL_READERS,
    response: Type.Array(
      Type.Object({
        grantId: Type.String(),
        role: Type.String(),
        access: Type.String({ description: 'recordByCode, recordByCheck or notes' }),
        requestedByName: Type.String(),
        approvedByName: Type.String(),
        expiresWallMs: Type.Number(),
      }),
    ),
    handle: ({ parts }) => listGrants(parts),
  }),
  'DELETE /api/standing-grants/:id': route({
    summary: 'Revoke a standing grant, which takes only one person; audited',
    access: DECIDERS,
    params: IdParams,
    async handle({ parts, account, params: { id } }) {
      const grant = listGrants(parts).find(({ grantId }) => grantId === id);
      if (grant === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'grant', id });
      await revoke(parts, grant, account.accountId);
    },
  }),
};
