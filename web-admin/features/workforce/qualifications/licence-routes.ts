/** Routes for licences. Audit entries name the agent and the licence's ID, never its number. */
import { openAttachment, readAttachments, ticketErrors } from '#appliance/business/patients/tickets/index.js';
import { endOfDay } from '#cluster/base/calendar.js';
import { nowOf } from '#cluster/base/clock.js';
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { LicenceState } from '#firmware-config/schema/qualifications.js';
import { assertSecondPerson } from '#web-admin/auth/approvals.js';
import type { Body } from '#web-admin/http/contract.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { ATTACHMENT_BYTES_MAX } from '#appliance/business/patients/tickets/model/attachment-types.js';
import { AttachmentFiles } from '../../patients/tickets/attachment-files.js';
import { getAgent, listVisibleAgents, type VisibleAgent } from './access.js';
import { findCertificateType } from './certificate-file.js';
import { qualificationErrors } from './errors.js';
import { FILE_FIX } from './model/fixes-zh.js';
import {
  detailsOf,
  fileOwnerOf,
  prepareLicence,
  readLicences,
  TOUCH,
  type LicenceRow,
} from './qualification-store.js';
import { checkWithRegistry, findRegistry } from './registry.js';

type Decision = Body<'POST /api/licences/:licenceId/decision'>;

const TRANSITIONS: Readonly<
  Record<
    Decision['action'],
    { readonly from: readonly LicenceState[]; readonly to: LicenceState; readonly audit: string }
  >
> = {
  verify: { from: ['pending', 'verified', 'revoked'], to: 'verified', audit: 'licenceVerified' },
  reject: { from: ['pending'], to: 'rejected', audit: 'licenceRejected' },
  revoke: { from: ['verified'], to: 'revoked', audit: 'licenceRevoked' },
};

const DECIDE = `UPDATE licences SET state = ?4, decided_by = ?5, comment = ?6, ${TOUCH},
  verified_wall_ms = iif(?4 = 'verified', ?1, verified_wall_ms) WHERE licence_id = ?2 AND state = ?3`;
const REPLACE_EARLIER = `UPDATE licences SET state = 'replaced', ${TOUCH}
  WHERE licence_id <> ?2 AND state IN ('verified', 'revoked')
    AND (agent_id, scope) = (SELECT agent_id, scope FROM licences WHERE licence_id = ?2 AND state = 'verified')`;

/** @throws PANEL_NOT_FOUND, also for the licence of an agent whom the account may not see. */
async function getLicence(
  parts: RouteParts,
  account: AccountRecord,
  licenceId: string,
): Promise<{ readonly licence: LicenceRow; readonly agent: VisibleAgent }> {
  const [licence] = await readLicences(parts, ["licence_id = ? AND sealed <> ''", licenceId]);
  const agent = listVisibleAgents(parts, account).find(({ agentId }) => agentId === licence?.agent_id);
  if (licence === undefined || agent === undefined)
    throw requestErrors.PANEL_NOT_FOUND({ what: 'licence', id: licenceId });
  return { licence, agent };
}

async function decide(
  parts: RouteParts,
  account: AccountRecord,
  licenceId: string,
  decision: Decision,
): Promise<void> {
  const { accountId } = account;
  const { licence, agent } = await getLicence(parts, account, licenceId);
  const { action, from } = decision;
  const { to, audit, from: allowed } = TRANSITIONS[action];
  const comment = decision.comment?.trim() ?? '';
  if (licence.state !== from || !allowed.includes(from))
    throw requestErrors.PANEL_CONFLICT({ what: 'the licence' });
  if (action === 'verify')
    assertSecondPerson(parts.identity, {
      decision: 'licence',
      ownError: qualificationErrors.QUALIFICATION_SECOND_PERSON,
      approverId: accountId,
      requesterIds: [agent.isOwn ? accountId : licence.uploaded_by],
      subject: agent.agentId,
    });
  if (action === 'verify' && licence.expires_wall_ms <= nowOf(parts.clock))
    throw qualificationErrors.LICENCE_EXPIRED();
  if (comment === '' && (action !== 'verify' || from === 'revoked'))
    throw badField('comment', 'a reason is required', 'Give a reason of at most 500 characters.');
  const replace: readonly Statement[] =
    to === 'verified' ? [[REPLACE_EARLIER, nowOf(parts.clock), licenceId]] : [];
  await parts.store.write([
    [DECIDE, nowOf(parts.clock), licenceId, from, to, accountId, comment],
    ...replace,
  ]);
  const saved = 'SELECT 1 AS found FROM licences WHERE licence_id = ? AND state = ? AND decided_by = ?';
  if ((await parts.store.read([saved, licenceId, to, accountId])).length === 0)
    throw requestErrors.PANEL_CONFLICT({ what: 'the licence' });
  const detail = { licence: licenceId, ...(comment !== '' && { qualificationReason: comment }) };
  parts.identity.audit(accountId, audit, agent.agentId, 'done', detail);
}

export function addLicenceRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { identity, settings } = parts;
  routes.add(
    'POST /api/qualifications/agents/:agentId/licences',
    async ({ params, body, session: { account } }) => {
      const { agentId } = getAgent(parts, account, params.agentId);
      const { base64, ...fields } = body;
      const expiresWallMs = endOfDay(fields.expiresOn, settings.zone);
      if (expiresWallMs <= nowOf(parts.clock))
        throw badField(
          'expiresOn',
          'it is in the past',
          'Upload a licence that is still valid, and enter its last day.',
        );
      const file = Buffer.from(base64, 'base64');
      const fileType = file.length > ATTACHMENT_BYTES_MAX ? undefined : findCertificateType(file);
      if (fileType === undefined)
        throw badField('base64', 'the file is too large, or is not a PDF or image', FILE_FIX);
      const licenceId = identity.options.nextId();
      const uploadedBy = account.accountId;
      await parts.store.write(
        await prepareLicence(parts, {
          ...fields,
          licenceId,
          agentId,
          expiresWallMs,
          uploadedBy,
          fileType,
          file,
        }),
      );
      identity.audit(uploadedBy, 'licenceUploaded', agentId, 'done', { licence: licenceId });
      return { licenceId };
    },
  );
  routes.add(
    'GET /api/licences/:licenceId/file',
    async ({ params: { licenceId }, session: { account }, reply }) => {
      const { licence } = await getLicence(parts, account, licenceId);
      const [attachment] = await readAttachments(parts.context, fileOwnerOf(licenceId));
      if (attachment === undefined) throw ticketErrors.TICKET_ATTACHMENT_UNAVAILABLE();
      const file = await openAttachment(new AttachmentFiles(parts), attachment);
      identity.audit(account.accountId, 'licenceViewed', licence.agent_id, 'done', { licence: licenceId });
      return reply
        .type(detailsOf(parts, licence).fileType)
        .header('content-disposition', `attachment; filename="${attachment.name}"`)
        .send(file);
    },
  );
  routes.add('POST /api/licences/:licenceId/decision', async ({ params, body, session }) => {
    await decide(parts, session.account, params.licenceId, body);
    return { done: true };
  });
  routes.add('POST /api/licences/:licenceId/registry-check', async ({ params, session: { account } }) => {
    const { licence, agent } = await getLicence(parts, account, params.licenceId);
    const registry = await findRegistry(parts);
    if (registry === undefined) throw qualificationErrors.LICENCE_NO_REGISTRY();
    return checkWithRegistry(parts, registry, licence, agent.name, account.accountId);
  });
}
