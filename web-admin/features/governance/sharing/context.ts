import type { SharingContext } from '#appliance/business/governance/sharing/index.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';

type ContextParts = Pick<
  RouteParts,
  'auditLog' | 'context' | 'credentials' | 'identity' | 'seals' | 'settings'
>;

export function sharingContextOf(parts: ContextParts): SharingContext {
  const { context, settings, seals, credentials, auditLog, identity } = parts;
  const newAuditEntry = identity.newAuditEntry.bind(identity);
  return { ...context, siteId: settings.siteId, seals, credentials, auditLog, newAuditEntry };
}
