/** One user's access to one recording at the key vaults. It is opened at the nearest vault that can serve it. */
import { describeErrorChain, isOperatingError } from '#cluster/base/errors.js';
import type { Grant, GrantApproval } from '#cluster/contracts/key-vault.js';
import type { KeyPacket } from '#cluster/contracts/recorder.js';
import { panelErrors } from '#web-admin/errors.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';

export interface AccessTerms {
  readonly grant: Grant;
  readonly approval: GrantApproval;
  readonly callId: string;
  readonly action: 'play' | 'export';
  /** The account that uses a department's voicemail grant. Default: the grant's requester. */
  readonly listenerId?: string;
  /** The name of the partner that receives an export. */
  readonly sharedWith?: string;
}

export interface ExportSigner {
  readonly signingCertificate: string;
  readonly signDigest: (digest: Buffer) => Promise<Uint8Array>;
}

type Vault = RouteParts['vaults']['all'][number];

const STALE_RETRIES_MAX = 3;

export class VaultAccess {
  readonly #parts: Pick<RouteParts, 'auditLog' | 'identity' | 'vaults'>;
  readonly #terms: AccessTerms;
  /** By vault ID. Concurrent requests share one opening, and so one audit entry. */
  readonly #accessIds = new Map<string, Promise<string>>();

  constructor(parts: Pick<RouteParts, 'auditLog' | 'identity' | 'vaults'>, terms: AccessTerms) {
    this.#parts = parts;
    this.#terms = terms;
  }

  /**
   * Returns the key of each segment of a part.
   * @throws PANEL_VAULT_REFUSED, PANEL_VAULT_UNAVAILABLE
   */
  releaseKeys(keyPackets: readonly KeyPacket[], packets: readonly Buffer[]): Promise<readonly Buffer[]> {
    const segments = packets.map((packet) => packet.toString('base64'));
    return this.#atAnyVault(async (vault) => {
      const keyPacket = keyPackets.find(({ vaultId }) => vaultId === vault.id);
      if (keyPacket === undefined) throw new Error('the recording is not encrypted to this vault');
      const { keys } = await this.#use(vault, (accessId) =>
        vault.ask('releaseKeys', { accessId, keyPacket, segments }),
      );
      return keys.map((key) => Buffer.from(key, 'base64'));
    });
  }

  /** @throws PANEL_VAULT_REFUSED, PANEL_VAULT_UNAVAILABLE */
  getSigner(): Promise<ExportSigner> {
    return this.#atAnyVault(async (vault) => ({
      signingCertificate: (await this.#use(vault, () => vault.ask('certificates'))).signing,
      signDigest: async (digest) => {
        const { signature } = await this.#use(vault, (accessId) =>
          vault.ask('signExport', { accessId, digest: digest.toString('base64') }),
        );
        return Buffer.from(signature, 'base64');
      },
    }));
  }

  async #atAnyVault<T>(act: (vault: Vault) => Promise<T>): Promise<T> {
    const vaults = this.#parts.vaults.preferred.toSorted(
      (a, b) => Number(this.#accessIds.has(b.id)) - Number(this.#accessIds.has(a.id)),
    );
    const problems: string[] = [];
    let isRefused = false;
    for (const vault of vaults) {
      try {
        return await act(vault);
      } catch (error) {
        if (isOperatingError(error) && error.code.startsWith('AUDIT_')) throw error;
        isRefused ||= isOperatingError(error, 'VAULT_REFUSED');
        problems.push(`vault ${vault.id}: ${describeErrorChain(error)}`);
      }
    }
    const detail = { problem: problems.join('; ') };
    if (!isRefused) throw panelErrors.PANEL_VAULT_UNAVAILABLE(detail);
    const { grant, callId, listenerId = grant.requesterId } = this.#terms;
    this.#parts.identity.audit(listenerId, 'recordingDenied', callId, 'refused', detail);
    throw panelErrors.PANEL_VAULT_REFUSED(detail);
  }

  /** Opens the access if necessary, and once more if the vault has restarted or the access has expired. */
  async #use<T>(vault: Vault, act: (accessId: string) => Promise<T>, isRetry = false): Promise<T> {
    const opening = this.#accessIds.get(vault.id) ?? this.#open(vault);
    this.#accessIds.set(vault.id, opening);
    const forget = (): void => {
      if (this.#accessIds.get(vault.id) === opening) this.#accessIds.delete(vault.id);
    };
    const accessId = await opening.catch((error: unknown) => {
      forget();
      throw error;
    });
    try {
      return await act(accessId);
    } catch (error) {
      if (isRetry || !isOperatingError(error, 'VAULT_ACCESS_UNKNOWN')) throw error;
      forget();
      return this.#use(vault, act, true);
    }
  }

  async #open(vault: Vault, retries = 0): Promise<string> {
    const { identity, auditLog } = this.#parts;
    const { grant, approval, callId, action, sharedWith, listenerId = grant.requesterId } = this.#terms;
    // Check first, so that the log does not record an access that cannot succeed.
    const { state } = await vault.ask('status');
    if (state !== 'unsealed') throw new Error(`its state is "${state}"`);
    const { size } = await vault.ask('auditSize', { logId: auditLog.getLogId() });
    const detail = {
      grantId: grant.grantId,
      action,
      vaultId: vault.id,
      ...(sharedWith === undefined ? {} : { sharedWith }),
    };
    const entry = identity.newAuditEntry(listenerId, 'recordingAccessed', callId, 'done', detail);
    const proof = await auditLog.appendProven(entry, size);
    try {
      return (await vault.ask('openAccess', { grant, approval, callId, action, audit: proof })).accessId;
    } catch (error) {
      const failure = { ...detail, problem: describeErrorChain(error) };
      identity.audit(listenerId, 'recordingAccessFailed', callId, 'failed', failure);
      if (!isOperatingError(error, 'VAULT_AUDIT_STALE') || retries >= STALE_RETRIES_MAX) throw error;
      return this.#open(vault, retries + 1);
    }
  }
}
