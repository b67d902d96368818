import type { AuditPort } from '#cluster/audit/audit-port.js';
import type { AuditEntry } from '#cluster/contracts/audit.js';
import type { Credentials } from '#cluster/pki/credentials.js';
import type { Seals } from '#cluster/store/seals/seals.js';
import type { ServiceContext } from '../../base/context.js';

/** Partners, agreements and consents are sealed rows, so this needs the panel's keys. */
export interface SealedContext extends ServiceContext {
  readonly siteId: string;
  readonly seals: Seals;
  /** Returns the panel's cluster certificate, with which the hospital signs. */
  readonly credentials: () => Promise<Credentials>;
}

/** Decisions and co-signatures are entries of the panel's own audit log. */
export interface SharingContext extends SealedContext {
  readonly auditLog: AuditPort;
  readonly newAuditEntry: (...entry: Parameters<ServiceContext['audit']>) => AuditEntry;
}
