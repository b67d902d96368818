/** Recorders and vaults that answer only what the cryptography profile and the choice of codecs ask them. */
import { createClient, type Contract } from '#cluster/base/contract.js';
import type { CryptoProfile } from '#cluster/contracts/crypto-profiles.js';
import type { KeyVaultContract } from '#cluster/contracts/key-vault.js';
import type { ArchiveContract } from '#cluster/contracts/recorder.js';
import type { ServiceHost } from '#web-admin/site-state/service-group.js';

export class ProfileServices {
  /** Keyed by node or vault ID. */
  readonly faults = new Map<string, 'down' | 'old' | 'sealed'>();
  recordingProfile: CryptoProfile = 'international';
  readonly archives: readonly ServiceHost<ArchiveContract>[];
  readonly vaults: readonly ServiceHost<KeyVaultContract>[];

  constructor(nodeIds: readonly string[]) {
    this.archives = nodeIds.map((id) =>
      this.#host<ArchiveContract>(id, () => ({
        alarms: [],
        cryptoProfile: this.faults.get(id) === 'old' ? undefined : this.recordingProfile,
        compression: { opusMs: 0, fallbackMs: 0 },
      })),
    );
    this.vaults = [
      this.#host<KeyVaultContract>('v', (method) => {
        if (method === 'sm2Key' && this.faults.get('v') === 'old') throw new Error('unknown method');
        return {
          state: this.faults.get('v') === 'sealed' ? 'sealed' : 'unsealed',
          keys: [{ fingerprint: 'f', destroyedWallMs: null }],
          retentionYears: { emergency: 2, outpatient: 15, inpatient: 30 },
          approvers: [],
          breakGlass: [],
          alarms: [],
        };
      }),
    ];
  }

  #host<C extends Contract>(id: string, answer: (method: string) => object): ServiceHost<C> {
    const ask = createClient<C>(async (method) => {
      if (this.faults.get(id) === 'down') throw new Error('connection refused');
      return answer(method);
    });
    return { id, location: 'site', ask };
  }
}
