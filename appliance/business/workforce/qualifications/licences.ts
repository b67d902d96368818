/** Uploading, reading and verifying licences. */
import { endOfDay } from '#cluster/base/calendar.js';
import { nowOf } from '#cluster/base/clock.js';
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { Actor } from '../../base/model/actor.js';
import { openAttachment, readAttachments } from '../../patients/tickets/attachments.js';
import { ticketErrors } from '../../patients/tickets/errors.js';
import { ATTACHMENT_BYTES_MAX } from '../../patients/tickets/model/attachment-types.js';
import { getAgent, listVisibleAgents, type QualificationContext, type VisibleAgent } from './access.js';
import { findCertificateType } from './certificate-file.js';
import { qualificationErrors } from './errors.js';
import {
  detailsOf,
  fileOwnerOf,
  prepareLicence,
  readLicences,
  TOUCH,
  type LicenceRow,
} from './qualification-store.js';
import { checkWithRegistry, findRegistry } from './registry.js';
import { LicenceDecision, LicenceInput } from './schemas.js';
import { qualificationHints } from './model/hints.js';

const TRANSITIONS = {
  verify: { from: ['pending', 'verified', 'revoked'], to: 'verified' },
  reject: { from: ['pending'], to: 'rejected' },
  revoke: { from: ['verified'], to: 'revoked' },
} as const;

const DECIDE = `UPDATE licences SET state = ?4, decided_by = ?5, comment = ?6, ${TOUCH},
  verified_wall_ms = iif(?4 = 'verified', ?1, verified_wall_ms) WHERE licence_id = ?2 AND state = ?3`;
const REPLACE_EARLIER = `UPDATE licences SET state = 'replaced', ${TOUCH}
  WHERE licence_id <> ?2 AND state IN ('verified', 'revoked')
    AND (agent_id, scope) = (SELECT agent_id, scope FROM licences WHERE licence_id = ?2 AND state = 'verified')`;

/** @throws PANEL_NOT_FOUND, also for the licence of an agent whom the account may not see. */
async function getLicence(
  context: QualificationContext,
  actor: Actor,
  licenceId: string,
): Promise<{ readonly licence: LicenceRow; readonly agent: VisibleAgent }> {
  const [licence] = await readLicences(context, ["licence_id = ? AND sealed <> ''", licenceId]);
  const agent = listVisibleAgents(context, actor).find(({ agentId }) => agentId === licence?.agent_id);
  if (licence === undefined || agent === undefined)
    throw requestErrors.PANEL_NOT_FOUND({ what: 'licence', id: licenceId });
  return { licence, agent };
}

/**
 * @param checkSecondPerson Throws unless the account may approve what the requester has submitted.
 * @returns The ID of the licence's agent.
 */
export async function decideLicence(
  context: QualificationContext,
  actor: Actor,
  licenceId: string,
  { action, from, comment }: Required<LicenceDecision>,
  checkSecondPerson: (requesterId: string, agentId: string) => void,
): Promise<string> {
  const { accountId } = actor;
  const { licence, agent } = await getLicence(context, actor, licenceId);
  const { to, from: allowed } = TRANSITIONS[action];
  const nowWallMs = nowOf(context.clock);
  if (licence.state !== from || !allowed.some((state) => state === from))
    throw requestErrors.PANEL_CONFLICT({ what: 'the licence' });
  if (action === 'verify') checkSecondPerson(agent.isOwn ? accountId : licence.uploaded_by, agent.agentId);
  if (action === 'verify' && licence.expires_wall_ms <= nowWallMs)
    throw qualificationErrors.LICENCE_EXPIRED();
  if (comment === '' && (action !== 'verify' || from === 'revoked'))
    throw badField('comment', 'a reason is required', requestHints.reason.en);
  const replace: readonly Statement[] = to === 'verified' ? [[REPLACE_EARLIER, nowWallMs, licenceId]] : [];
  await context.store.write([[DECIDE, nowWallMs, licenceId, from, to, accountId, comment], ...replace]);
  const saved = 'SELECT 1 AS found FROM licences WHERE licence_id = ? AND state = ? AND decided_by = ?';
  if ((await context.store.read([saved, licenceId, to, accountId])).length === 0)
    throw requestErrors.PANEL_CONFLICT({ what: 'the licence' });
  return agent.agentId;
}

/** @returns The ID of the new licence, which another user must verify. */
export async function uploadLicence(
  context: QualificationContext,
  actor: Actor,
  agentId: string,
  { base64, ...fields }: LicenceInput,
): Promise<string> {
  getAgent(context, actor, agentId);
  const expiresWallMs = endOfDay(fields.expiresOn, context.timeZone);
  if (expiresWallMs <= nowOf(context.clock))
    throw badField('expiresOn', 'it is in the past', qualificationHints.validLicence.en);
  const file = Buffer.from(base64, 'base64');
  const fileType = file.length > ATTACHMENT_BYTES_MAX ? undefined : findCertificateType(file);
  if (fileType === undefined)
    throw badField(
      'base64',
      'the file is too large, or is not a PDF or image',
      qualificationHints.licenceFile.en,
    );
  const licenceId = context.nextId();
  const uploadedBy = actor.accountId;
  const licence = { ...fields, licenceId, agentId, expiresWallMs, uploadedBy, fileType, file };
  await context.store.write(await prepareLicence(context, context.files, licence));
  return licenceId;
}

export async function openCertificate(context: QualificationContext, actor: Actor, licenceId: string) {
  const { licence, agent } = await getLicence(context, actor, licenceId);
  const [attachment] = await readAttachments(context, fileOwnerOf(licenceId));
  if (attachment === undefined) throw ticketErrors.TICKET_ATTACHMENT_UNAVAILABLE();
  const file = await openAttachment(context.files, attachment);
  return { agentId: agent.agentId, name: attachment.name, type: detailsOf(context, licence).fileType, file };
}

/** Asks the registry about a licence now. */
export async function recheckLicence(context: QualificationContext, actor: Actor, licenceId: string) {
  const { licence, agent } = await getLicence(context, actor, licenceId);
  const registry = await findRegistry(context);
  if (registry === undefined) throw qualificationErrors.LICENCE_NO_REGISTRY();
  return checkWithRegistry(context, registry, licence, agent.name, actor.accountId);
}
