/** Encrypts a part's session key to another key, without revealing it to the caller. */
import type { ParamsOf } from '#cluster/base/contract.js';
import { RETENTION_CLASSES } from '#cluster/base/recording-policy.js';
import type { KeyVaultContract, VaultCertificates } from '#cluster/contracts/key-vault.js';
import type { KeyPacket } from '#cluster/contracts/recorder.js';
import { findRecipient, readFingerprint } from '#cluster/openpgp/certificate.js';
import { wrapSessionKey } from '#cluster/openpgp/segment.js';
import { isWrappedKeyPacket } from '#cluster/sm/recording-envelope.js';
import { refusal } from '../errors.js';
import { formatFingerprint, isSameFingerprint } from '../fingerprint.js';
import type { Journal } from '../journal/journal.js';
import { findRewrapTarget } from './key-plan.js';
import type { Keyring } from './keyring.js';
import type { Retention } from './retention.js';

export interface PeerVault {
  readonly id: string;
  readonly hostId: string;
  readonly fetchCertificates: () => Promise<VaultCertificates>;
  readonly fetchSm2Key: (fingerprint: string) => Promise<string>;
}

export interface RewrapperOptions {
  readonly vaultId: string;
  readonly ownCertificates: () => VaultCertificates;
  /** The vault of the other location. */
  readonly peerVault: PeerVault | undefined;
  /** For the lab, where no custodian pins the other vault. */
  readonly isPeerTrusted: boolean;
  readonly keyring: Keyring;
  readonly retention: Retention;
  readonly journal: Journal;
}

/** Identifies a vault by the primary keys of its encryption certificates, which rotation does not change. */
export async function readVaultFingerprint({ encryption }: VaultCertificates): Promise<string> {
  const primaries = await Promise.all(RETENTION_CLASSES.map((name) => readFingerprint(encryption[name])));
  return formatFingerprint(primaries.join(' '));
}

export class Rewrapper {
  readonly #options: RewrapperOptions;
  #peerFingerprint: string | null = null;

  constructor(options: RewrapperOptions) {
    this.#options = options;
    options.journal.subscribe((event) => {
      if (event.type === 'peerPinned') this.#peerFingerprint = event.fingerprint;
    });
  }

  get peerFingerprint(): string | null {
    return this.#peerFingerprint;
  }

  /** Pins the other vault, provided that it presents the fingerprint that the custodians have entered. */
  async pinPeer(entered: string, custodians: readonly string[]): Promise<void> {
    const { peerVault, journal } = this.#options;
    if (peerVault === undefined) throw refusal('the site has no other vault');
    const fingerprint = await readVaultFingerprint(await peerVault.fetchCertificates());
    if (!isSameFingerprint(fingerprint, entered))
      throw refusal(`vault ${peerVault.id} has a different fingerprint`);
    journal.append({ type: 'peerPinned', fingerprint, custodians });
  }

  async rewrap(peer: string, request: ParamsOf<KeyVaultContract['rewrap']>): Promise<KeyPacket> {
    const { keyring, retention, journal } = this.#options;
    const { keyPacket, toVaultId, retentionClass, period } = request;
    const source = retention.listKeys().find(({ fingerprint }) => fingerprint === keyPacket.fingerprint);
    if (source === undefined) throw refusal('the key packet cannot be opened');
    const { keys, encryption } = await this.#certificatesOf(toVaultId);
    const to = findRewrapTarget(keys, source, retentionClass, period)?.fingerprint;
    const recipient =
      to === undefined ? undefined : await findRecipient(toVaultId, encryption[retentionClass], to);
    if (to === undefined || recipient === undefined)
      throw refusal(
        `vault ${toVaultId} has no ${retentionClass} key for that period that is kept as long as the present key`,
      );
    const isWrapped = isWrappedKeyPacket(Buffer.from(keyPacket.packet, 'base64'));
    const sm2Key = isWrapped ? await this.#sm2KeyOf(toVaultId, to) : undefined;
    journal.append({ type: 'rewrapped', peer, from: source.fingerprint, toVaultId, to });
    const sessionKey = keyring.findSessionKey(keyPacket);
    if (sessionKey === undefined) throw refusal('the key packet cannot be opened');
    return wrapSessionKey(sessionKey, { ...recipient, sm2Key }).finally(() => sessionKey.fill(0));
  }

  async #sm2KeyOf(vaultId: string, fingerprint: string): Promise<string> {
    const { peerVault, keyring } = this.#options;
    return vaultId === peerVault?.id
      ? await peerVault.fetchSm2Key(fingerprint)
      : keyring.sm2PublicKey(fingerprint);
  }

  /** mTLS alone is not enough: the holder of the cluster CA's key could pose as the other vault and read everything. */
  async #certificatesOf(vaultId: string): Promise<VaultCertificates> {
    const { peerVault, ownCertificates, isPeerTrusted } = this.#options;
    if (vaultId === this.#options.vaultId) return ownCertificates();
    if (vaultId !== peerVault?.id) throw refusal(`the site has no vault ${vaultId}`);
    const certificates = await peerVault.fetchCertificates();
    if (!isPeerTrusted && (await readVaultFingerprint(certificates)) !== this.#peerFingerprint)
      throw refusal(
        `the keys of vault ${vaultId} are not pinned; choose Key vault > Pin the other vault at the console of vault ${this.#options.vaultId}`,
      );
    return certificates;
  }
}
