/** Plans a change of addresses on a full node, and writes it as the next revision of the site config. */
import { existsSync } from 'node:fs';
import type { Handlers } from '#cluster/base/contract.js';
import type {
  AddressContract,
  AddressRequest,
  MachineAddressContract,
} from '#cluster/contracts/addresses.js';
import type { Site } from '#firmware-config/derive/site-nodes.js';
import { readCallConfigs } from '#firmware-config/load/read-config.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import type { MembershipService } from '../membership/membership-service.js';
import { getFullState, stateFile } from '../membership/state-files.js';
import { addressErrors } from './errors.js';
import { findPassed } from './machine-addresses.js';
import { getLocation, listFormerAddresses, listLocations, planAddresses } from './plan-addresses.js';

/** Validates everything that `wardline apply` will, because a revision cannot be taken back. */
async function planValidSite(node: NodeConfig, site: Site, request: AddressRequest): Promise<Site> {
  const planned = planAddresses(site, request);
  if (JSON.stringify(planned) === JSON.stringify(site)) throw addressErrors.ADDRESSES_UNCHANGED();
  // The validator takes half a second to load, and the host service rarely needs it.
  const { parseSite } = await import('#firmware-config/load/parse-site.js');
  const next = parseSite(structuredClone(planned));
  const { config } = node.paths;
  const paths = { telephony: `${config}/telephony.json`, routing: `${config}/routing.json` };
  if (existsSync(paths.telephony)) await readCallConfigs(paths, next);
  return next;
}

export function siteAddressMethods(
  node: NodeConfig,
  membership: Pick<MembershipService, 'revise'>,
): Handlers<Omit<AddressContract, keyof MachineAddressContract>> {
  return {
    async listAddresses() {
      const state = await stateFile(node).find();
      return { locations: state === undefined ? [] : listLocations(state.site) };
    },
    async planAddresses({ request }) {
      const { revision, site } = await getFullState(node);
      const next = await planValidSite(node, site, request);
      const after = getLocation(next, request.location);
      const panelUrls = after.hosts.flatMap(({ serviceAddress }) =>
        serviceAddress === undefined ? [] : `https://${serviceAddress}:${String(site.ports.panel)}/`,
      );
      return { revision, before: getLocation(site, request.location), after, panelUrls };
    },
    async commitAddresses({ changeId, revision, request }) {
      await membership.revise(async (state) => {
        const { moved = [] } = state;
        if (moved.some((one) => one.changeId === changeId)) return undefined;
        if (state.revision !== revision) throw addressErrors.ADDRESSES_OUTDATED();
        const site = await planValidSite(node, state.site, request);
        // The panel's word is not enough for a change that could cut the site off.
        if ((await findPassed(node, planAddresses(state.site, request))) !== 'probe')
          throw addressErrors.ADDRESS_TRIAL_FAILED({
            hostId: node.nodeId,
            problem: 'no trial of them has passed',
          });
        return { site, moved: [...moved, ...listFormerAddresses(state.site, site, changeId)] };
      });
      return null;
    },
  };
}
