/**
 * The users of the store (docs/adr/0054). Their passwords are derived from the cluster CA's key, so that they are equal
 * on all nodes: the leader checks a forwarded request against its own list. Pure.
 */
import type { StoreUser } from '../paths/store-files.js';
import { deriveFromCa } from './cluster-ca.js';
import type { DerivedCertificate } from './deterministic-certificate.js';

/** The user as which rqlited itself bootstraps or joins the cluster. */
export const JOIN_USER = 'join';

/** rqlite grants permissions per kind of request, not per table. No user may replace the database. */
const PERMISSIONS: Readonly<Record<StoreUser | typeof JOIN_USER, readonly string[]>> = {
  calls: ['query', 'execute'],
  business: ['query', 'execute'],
  admin: ['query', 'execute', 'backup'],
  recorder: ['query', 'execute'],
  // The node service merges an outdated replica after a promotion. In the single layout, it gives up its vote at failback.
  // On a DR node, it has the leader step down.
  node: ['status', 'ready', 'query', 'execute', 'remove', 'leader-ops'],
  operator: ['query', 'backup', 'status', 'ready'],
  [JOIN_USER]: ['join', 'join-read-only'],
};

export function deriveStorePassword(ca: Pick<DerivedCertificate, 'key'>, user: string): string {
  return deriveFromCa(ca, `store password ${user}`).toString('hex');
}

/** Renders the file for rqlited's `-auth` flag. */
export function renderStoreUsers(ca: Pick<DerivedCertificate, 'key'>): string {
  const users = Object.entries(PERMISSIONS).map(([username, perms]) => ({
    username,
    password: deriveStorePassword(ca, username),
    perms,
  }));
  return `${JSON.stringify(users, undefined, 2)}\n`;
}
