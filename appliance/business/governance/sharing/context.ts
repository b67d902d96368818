import type { AuditPort } from '#cluster/audit/audit-port.js';
import type { AuditEntry } from '#cluster/contracts/audit.js';
import type { Credentials } from '#cluster/pki/credentials.js';
import type { Seals } from '#cluster/store/seals/seals.js';
import type { ServiceContext } from '../../base/context.js';

/** Partners, agreements and consents are sealed rows, so only admin can provide this. */
export interface SharingContext extends ServiceContext {
  readonly siteId: string;
  readonly seals: Seals;
  /** Returns the panel's cluster certificate, with which the hospital signs. */
  readonly credentials: () => Promise<Credentials>;
  readonly auditLog: AuditPort;
  readonly newAuditEntry: (...entry: Parameters<ServiceContext['audit']>) => AuditEntry;
}
