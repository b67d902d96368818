/** Routes for the site's cryptography profile. */
import Type from 'typebox';
import { frozen, strict } from '#appliance/business/base/schemas.js';
import { KEY_READER_ROLES } from '#web-admin/auth/model/key-roles.js';
import { routeWith } from '#web-admin/http/route.js';
import type { Vaults } from '#web-admin/site-state/service-group.js';
import { profileErrors } from './errors.js';
import type { Parts } from './feature.js';
import { isUpgrading, Reencryption } from './reencryption.js';
import { profile, ProfileView } from './schemas.js';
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
async function findObstacles(parts: Parts): Promise<readonly Obstacle[]> {
  const nodes = parts.archives.all.flatMap(({ id, status }): Obstacle[] => {
    if (status === undefined) return [{ code: 'nodeSilent', id }];
    return status.cryptoProfile === undefined ? [{ code: 'nodeTooOld', id }] : [];
  });
  const upgrade: Obstacle[] = (await isUpgrading(parts)) ? [{ code: 'upgrading', id: '' }] : [];
  return [...upgrade, ...nodes, ...(await Promise.all(parts.vaults.all.map(checkVault))).flat()];
}

export function setUp(parts: Parts): void {
  const { schedule, live } = parts;
  const reencryption = new Reencryption(parts);
  schedule({
    name: 'reencryption',
    topics: ['crypto_profile'],
    run: () => reencryption.run(),
  });
  live.addAlarms(() => reencryption.alarms());
}

const route = routeWith<Parts>();

export const routes = {
  'GET /api/crypto-profile': route({
    summary: 'Show the cryptography profile and the progress of the re-encryption',
    access: KEY_READER_ROLES,
    response: frozen(ProfileView),
    async handle({ parts }) {
      const setting = await findSetting(parts, 'weak').catch(() => findSetting(parts, 'none'));
      const obstacles = setting?.profile === 'sm' ? [] : await findObstacles(parts);
      return { ...describeSetting(parts, setting), obstacles };
    },
  }),
  'PUT /api/crypto-profile': route({
    summary: 'Switch the cryptography profile; naming the active one repeats the re-encryption',
    access: ['securityAdministrator'],
    body: Type.Object({ profile }, strict),
    async handle({ parts, archives, vaults, body: { profile }, audit }) {
      const before = (await findSetting(parts, 'weak'))?.profile ?? 'international';
      const action = profile === before ? 'reencryptionRepeated' : 'cryptoProfileSwitched';
      if (profile === 'sm' && before !== 'sm') {
        await Promise.all([archives.refresh(), vaults.refresh()]);
        const obstacles = (await findObstacles(parts)).map(({ code, id }) => `${code} ${id}`.trim());
        if (obstacles.length > 0) {
          audit(action, profile, {}, 'refused');
          throw profileErrors.PROFILE_SITE_NOT_READY({ obstacles: obstacles.join(', ') });
        }
      }
      await saveProfile(parts, profile).catch((error: unknown) => {
        // The write may have been committed nevertheless.
        audit(action, profile, {}, 'failed');
        throw error;
      });
      audit(action, profile);
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
