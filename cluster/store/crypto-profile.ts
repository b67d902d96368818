/** The site's cryptography profile. It decides only what is written: each stored object names its own algorithm. */
import { CRYPTO_PROFILES, type CryptoProfile } from '../contracts/crypto-profiles.js';
import type { Job } from '../jobs/job.js';
import { queryRows } from './result-rows.js';
import type { Statement, StorePort } from './store-port.js';

export const RESTART_REENCRYPTION: Statement = [
  "UPDATE crypto_profile SET fields = 'null', attachments_left = '{}'",
];

const DEADLINE_MS = 5000;

/** Reports the profile from the local replica. Nothing is reported if the site has never switched. */
export function profileJob(
  store: StorePort,
  useProfile: (profile: CryptoProfile) => void | Promise<void>,
): Job {
  return {
    name: 'crypto-profile',
    topics: ['crypto_profile'],
    run: async () => {
      const [row] = await queryRows(store, ['SELECT profile FROM crypto_profile'], 'none', DEADLINE_MS);
      const profile = CRYPTO_PROFILES.find((name) => name === row?.profile);
      if (profile !== undefined) await useProfile(profile);
    },
  };
}
