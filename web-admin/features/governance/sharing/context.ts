import type { SharingContext } from '#appliance/business/governance/sharing/index.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';

export function sharingContextOf(parts: RouteParts): SharingContext {
  const { context, settings, seals, credentials, audit, identity } = parts;
  const newAuditEntry = identity.newAuditEntry.bind(identity);
  return { ...context, siteId: settings.siteId, seals, credentials, auditLog: audit, newAuditEntry };
}
