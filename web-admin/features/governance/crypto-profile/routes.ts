/** Routes for the site's cryptography profile. */
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import type { Vaults } from '#web-admin/site-state/service-group.js';
import type { ProfileView } from './api.js';
import { profileErrors } from './errors.js';
import { isUpgrading, Reencryption } from './reencryption.js';
import { describeSetting, findSetting, saveProfile } from './setting.js';

type Obstacle = ProfileView['obstacles'][number];

async function checkVault({ id, status, ask }: Vaults['all'][number]): Promise<readonly Obstacle[]> {
  const key = status?.keys.findLast(({ destroyedWallMs }) => destroyedWallMs === null);
  if (status?.state !== 'unsealed' || key === undefined) return [{ code: 'vaultNotReady', id }];
  return ask('sm2Key', { fingerprint: key.fingerprint }).then(
    () => [],
    () => [{ code: 'vaultTooOld', id }],
  );
}

/**
 * An older release cannot read SM objects, and a failed upgrade returns to one. Each recorder answers for the release of
 * its node.
 */
async function findObstacles(parts: RouteParts): Promise<readonly Obstacle[]> {
  const nodes = parts.archives.all.flatMap(({ id, status }): Obstacle[] => {
    if (status === undefined) return [{ code: 'nodeSilent', id }];
    return status.cryptoProfile === undefined ? [{ code: 'nodeTooOld', id }] : [];
  });
  const upgrade: Obstacle[] = (await isUpgrading(parts)) ? [{ code: 'upgrading', id: '' }] : [];
  return [...upgrade, ...nodes, ...(await Promise.all(parts.vaults.all.map(checkVault))).flat()];
}

export function addCryptoProfileRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { identity, archives, vaults, live, schedule } = parts;
  const reencryption = new Reencryption(parts);
  schedule({
    name: 'reencryption',
    topics: ['crypto_profile'],
    run: () => reencryption.run(),
  });
  live.addAlarms(() => reencryption.alarms());

  routes.add('GET /api/crypto-profile', async () => {
    const setting = await findSetting(parts, 'weak').catch(() => findSetting(parts, 'none'));
    const obstacles = setting?.profile === 'sm' ? [] : await findObstacles(parts);
    return { ...describeSetting(parts, setting), obstacles };
  });

  routes.add('PUT /api/crypto-profile', async ({ body: { profile }, session: { account } }) => {
    const before = (await findSetting(parts, 'weak'))?.profile ?? 'international';
    const action = profile === before ? 'reencryptionRepeated' : 'cryptoProfileSwitched';
    if (profile === 'sm' && before !== 'sm') {
      await Promise.all([archives.refresh(), vaults.refresh()]);
      const obstacles = (await findObstacles(parts)).map(({ code, id }) => `${code} ${id}`.trim());
      if (obstacles.length > 0) {
        identity.audit(account.accountId, action, profile, 'refused', {});
        throw profileErrors.PROFILE_SITE_NOT_READY({ obstacles: obstacles.join(', ') });
      }
    }
    await saveProfile(parts, profile).catch((error: unknown) => {
      // The write may have been committed nevertheless.
      identity.audit(account.accountId, action, profile, 'failed', {});
      throw error;
    });
    identity.audit(account.accountId, action, profile, 'done', {});
    return { done: true };
  });
}
