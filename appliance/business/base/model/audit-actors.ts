/** Names the actors of audit entries, which are accounts or data-sharing partners. */
import type { AuditEntry } from '#cluster/contracts/audit.js';
import type { ServiceContext } from '../context.js';

export const PARTNER_ACTOR_PREFIX = 'partner:';
export function isPartnerActor(actor: string): boolean {
  return actor.startsWith(PARTNER_ACTOR_PREFIX);
}

/** Returns the display name of an audit entry's account or partner. */
export function actorNameOf({ accounts }: ServiceContext, { actor, detail }: AuditEntry): string {
  return isPartnerActor(actor) ? (detail['name'] ?? actor) : accounts.nameOf(actor);
}
