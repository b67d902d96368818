/** Paths of the files that protect the store. `wardline ca issue` creates them (render/render-pki.ts). Pure. */
import type { NodeConfig } from '../schema/node.js';
import { epochFiles } from './epoch-files.js';
import { pkiFiles, pkiFolder } from './recording-files.js';

/** The clients of the store. `operator` is root on a node. */
export type StoreUser = 'calls' | 'business' | 'admin' | 'recorder' | 'node' | 'operator';

/** The user name, and the files with which that user opens the store (cluster/store/open-store.ts). */
export function storeLogin(
  node: NodeConfig,
  user: StoreUser,
): Readonly<Record<'user' | 'ca' | 'cert' | 'key' | 'password', string>> {
  return { user, ...pkiFiles(node, user), password: `${pkiFolder(node)}/${user}-store-password` };
}

/** Written by rqlited's launcher (cluster/dr/member-files.ts). */
export function storeMemberFile(node: NodeConfig): string {
  return `${epochFiles(node).launched}.member`;
}

/** Each service that needs the site data key has its own copy. */
export function dataKeyFile(node: NodeConfig, user: 'calls' | 'business' | 'admin'): string {
  return `${pkiFolder(node)}/${user}-data-key`;
}

/** Only the panel may read it. */
export function sealKeyFile(node: NodeConfig): string {
  return `${pkiFolder(node)}/admin-seal-key`;
}

type TlsFiles = ReturnType<typeof pkiFiles>;

export function rqlitedFiles(node: NodeConfig): {
  readonly http: TlsFiles;
  readonly raft: TlsFiles;
  readonly users: string;
} {
  const folder = pkiFolder(node);
  return {
    http: pkiFiles(node, 'store'),
    raft: { ...pkiFiles(node, 'raft'), ca: `${folder}/raft-ca.pem` },
    users: `${folder}/store-users.json`,
  };
}
