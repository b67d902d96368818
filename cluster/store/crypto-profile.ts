/** The site's cryptography profile. It decides only what is written: each stored object names its own algorithm. */
import type { Clock } from '../base/clock.js';
import { CRYPTO_PROFILES, type CryptoProfile } from '../contracts/crypto-profiles.js';
import type { Statement, StorePort } from './store-port.js';

export const RESTART_REENCRYPTION: Statement = [
  "UPDATE crypto_profile SET fields = 'null', attachments_left = '{}'",
];

export const PROFILE_POLL_MS = 15_000;
const RETRY_MS = 5000;
const DEADLINE_MS = 5000;

/**
 * Reports the profile from the local replica, now and at each poll, for the life of the process. Nothing is reported
 * while the store is unavailable, or if the site has never switched. The store's failures have their own alarms.
 */
export function followProfile(
  store: StorePort,
  clock: Clock,
  useProfile: (profile: CryptoProfile) => void | Promise<void>,
): void {
  const poll = async (): Promise<void> => {
    const [row] = await store.query(['SELECT profile FROM crypto_profile'], 'none', DEADLINE_MS);
    const profile = CRYPTO_PROFILES.find((name) => name === row?.['profile']);
    if (profile !== undefined) await useProfile(profile);
  };
  const repeat = (): void => {
    void poll().then(
      () => clock.schedule(PROFILE_POLL_MS, repeat),
      () => clock.schedule(RETRY_MS, repeat),
    );
  };
  repeat();
}
