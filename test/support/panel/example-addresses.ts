/** A fake host service for the IP addresses page, which plans like the real one. */
import type { AddressRequest } from '#cluster/contracts/addresses.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { getLocation, listLocations, planAddresses } from '#ops/addresses/plan-addresses.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import type { OpenedPanel } from './open-panel.js';

export function answerAddresses({ answers }: OpenedPanel): void {
  const site = parseSite(exampleSite());
  answers.set('listAddresses', { locations: listLocations(site) });
  answers.set('planAddresses', ({ request }: { request: AddressRequest }) => {
    const after = getLocation(planAddresses(site, request), request.location);
    const panelUrls = after.hosts.map(({ serviceAddress = '' }) => `https://${serviceAddress}:8443/`);
    return { revision: 3, before: getLocation(site, request.location), after, panelUrls };
  });
  answers.set('checkAddresses', ({ hostId }: { hostId: string }) => ({ needsOwnSetup: hostId === 'b' }));
  answers.set('tryAddresses', { isReady: true });
  answers.set('probeAddresses', {});
  answers.set('syncHost', { isCurrent: true });
}
