/**
 * Paths of the credentials with which a node's processes access live state, and its replica accesses the partner's.
 * Pure.
 */
import type { NodeConfig } from '../schema/node.js';

export interface LiveStateFiles {
  /** The certificate that the Redis instances of the pair present to each other, and the only one that they trust. */
  readonly certificate: string;
  readonly key: string;
  /** The same password is stored in one file per user, because no group contains all of them. */
  readonly passwordOfEngine: string;
  readonly passwordOfNode: string;
  /** The key with which the node services of all nodes exchange their reports. */
  readonly nodeLinkKey: string;
}

export function liveStateFiles({ paths: { config } }: NodeConfig): LiveStateFiles {
  return {
    certificate: `${config}/live-state-certificate.pem`,
    key: `${config}/live-state-key.pem`,
    passwordOfEngine: `${config}/sip-live-state.password`,
    passwordOfNode: `${config}/node-live-state.password`,
    nodeLinkKey: `${config}/node-link.key`,
  };
}
