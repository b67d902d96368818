/** Files by which the processes of a node reach live state, and its copy the partner's. Pure. */
import type { NodeDocument } from '../schema/node.js';

export interface LiveStateFiles {
  /** What both Redis of the pair show each other, and the only one that they believe. */
  readonly certificate: string;
  readonly key: string;
  /** The same password in a file for each user that needs it: no group has all of them. */
  readonly passwordOfEngine: string;
  readonly passwordOfNode: string;
}

export function liveStateFiles({ paths: { config } }: NodeDocument): LiveStateFiles {
  return {
    certificate: `${config}/live-state-certificate.pem`,
    key: `${config}/live-state-key.pem`,
    passwordOfEngine: `${config}/sip-live-state.password`,
    passwordOfNode: `${config}/node-live-state.password`,
  };
}
