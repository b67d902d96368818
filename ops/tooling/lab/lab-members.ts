/** Gives the machines of a lab site what `wardline init` and `wardline join` would leave on them. */
import { hostsOf, type Site } from '#firmware-config/derive/site-nodes.js';
import { createJoinKey } from '../../membership/join-key.js';
import {
  createPrivatePem,
  mapKeys,
  stateFor,
  toPublicPem,
  type FullState,
  type SiteSecrets,
} from '../../membership/state-files.js';
import type { LabMember } from './machine/lab-apply.js';

/** The result is keyed by host ID. */
export function createMembers(
  site: Site,
  secrets: Pick<SiteSecrets, 'ca' | 'dataKey' | 'sharedSecret'>,
  nowWallMs: number,
): ReadonlyMap<string, LabMember> {
  const hosts = hostsOf(site).map(({ id }) => ({ id, keys: mapKeys(createPrivatePem) }));
  const state: FullState = {
    revision: 1,
    site,
    publicKeys: Object.fromEntries(
      hosts.map(({ id, keys }) => [id, mapKeys((service) => toPublicPem(keys[service]))]),
    ),
    revoked: [],
    secrets: { ...secrets, storeKey: createPrivatePem(), joinVerifier: createJoinKey().joinVerifier },
  };
  return new Map(hosts.map(({ id, keys }) => [id, { state: stateFor(state, id, nowWallMs), keys }]));
}
