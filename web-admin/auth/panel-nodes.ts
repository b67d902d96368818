/** A panel's token key and TLS certificate count only if the cluster key of that member's panel has signed them. */
import { X509Certificate } from 'node:crypto';
import { withoutRetiredCas } from '#cluster/base/ca-file.js';
import { fingerprintOf, formatServiceName, type Credentials } from '#cluster/pki/credentials.js';
import { findSigner, signValue } from '#cluster/pki/signature.js';
import type { IdentityPort, PanelNodeRecord } from '#cluster/store/identity/identity-port.js';

export interface PanelNodesOptions {
  /** The IDs of the site's full nodes. */
  readonly memberIds: readonly string[];
  /** @throws PKI_UNREADABLE */
  readonly readCredentials: () => Promise<Credentials>;
}

const PURPOSE = 'panel node';

function isSignedByOwner({ ca, members }: Credentials, { signature, ...keys }: PanelNodeRecord): boolean {
  const signer = signature && findSigner(withoutRetiredCas(ca), PURPOSE, keys, signature);
  if (signature === undefined || signer?.service !== 'admin' || signer.hostId !== keys.nodeId) return false;
  const fingerprint = fingerprintOf(new X509Certificate(signature.certificate).publicKey);
  return members === undefined || members.pins[formatServiceName(signer)] === fingerprint;
}

export class PanelNodes {
  readonly #options: PanelNodesOptions;
  #credentials: Credentials | undefined;
  /** The last result and its inputs, because the records are read every two seconds and rarely change. */
  #verified = { inputs: '', records: [] as readonly PanelNodeRecord[] };

  constructor(options: PanelNodesOptions) {
    this.#options = options;
  }

  /** @throws PKI_UNREADABLE */
  async selectTrusted(records: readonly PanelNodeRecord[]): Promise<readonly PanelNodeRecord[]> {
    const { memberIds, readCredentials } = this.#options;
    const members = records.filter(({ nodeId }) => memberIds.includes(nodeId));
    const credentials = (this.#credentials ??= await readCredentials());
    const inputs = JSON.stringify([credentials.ca, credentials.members, members]);
    if (inputs !== this.#verified.inputs)
      this.#verified = { inputs, records: members.filter((record) => isSignedByOwner(credentials, record)) };
    return this.#verified.records;
  }

  /**
   * Rereads the CA and the pins, and publishes this panel's keys unless `published` is current.
   * @throws PKI_UNREADABLE, STORE_...
   */
  async publish(
    store: Pick<IdentityPort, 'putNode'>,
    own: PanelNodeRecord,
    published: PanelNodeRecord | undefined,
  ): Promise<void> {
    const credentials = (this.#credentials = await this.#options.readCredentials());
    const signature = published?.signature;
    const isCurrent =
      published?.tokenKey === own.tokenKey &&
      published.certificate === own.certificate &&
      signature?.certificate === credentials.cert;
    if (!isCurrent) await store.putNode({ ...own, signature: signValue(credentials, PURPOSE, own) });
  }
}
