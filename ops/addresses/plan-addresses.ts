/** Computes the site config that results from giving the machines of one location new addresses. Pure. */
import { isIPv4 } from 'node:net';
import { requestHints } from '#cluster/base/request-hints.js';
import { fillHint } from '#cluster/base/text-table.js';
import type { AddressRequest, LocationAddresses } from '#cluster/contracts/addresses.js';
import { configHints } from '#cluster/schema/hints.js';
import { networkHints } from '#cluster/schema/network-hints.js';
import { invalidConfig, type Problem } from '#cluster/schema/problems.js';
import { isHostIn, networkAddressOf, overlap, parseSubnet } from '#firmware-config/derive/ipv4.js';
import { findHostNetwork, withoutPrefix } from '#firmware-config/derive/network.js';
import { findPartner, getHost, hostsOf, type Site } from '#firmware-config/derive/site-nodes.js';
import type { FormerAddresses } from '../membership/state-files.js';

type Field = 'address' | 'serviceAddress';

export function listLocations(site: Site): LocationAddresses[] {
  return site.locations.map(({ id: location, subnet, gateway }) => ({
    location,
    subnet,
    gateway,
    hosts: hostsOf(site)
      .filter((host) => host.location === location)
      .map(({ id: hostId, address, serviceAddress }) => ({
        hostId,
        address,
        ...(serviceAddress !== undefined && { serviceAddress }),
      })),
  }));
}

/** @throws CONFIG_INVALID */
export function getLocation(site: Site, id: string): LocationAddresses {
  const found = listLocations(site).find(({ location }) => location === id);
  if (found !== undefined) return found;
  const fix = fillHint(configHints.useOneOf, { choices: site.locations.map((one) => one.id).join(', ') });
  throw invalidConfig('site', [{ path: 'location', problem: `the site has no location "${id}"`, fix }]);
}

function* checkNetwork(site: Site, { location, subnet, gateway }: LocationAddresses): Generator<Problem> {
  const firstOctet = Number.parseInt(subnet);
  const isUnicast = firstOctet !== 0 && firstOctet !== 127 && firstOctet < 224;
  const isNew = subnet !== getLocation(site, location).subnet;
  const other = site.locations.find(
    (one) => one.id !== location && overlap(parseSubnet(one.subnet), parseSubnet(subnet)),
  );
  if (isNew && !(isIPv4(withoutPrefix(subnet)) && isUnicast && networkAddressOf(subnet) === subnet))
    yield { path: 'subnet', problem: `${subnet} is not a subnet for hosts`, fix: configHints.subnet.en };
  else if (other !== undefined)
    yield { path: 'subnet', problem: `overlaps ${other.subnet}`, fix: configHints.separateSubnet.en };
  else if (!isIPv4(gateway) || !isHostIn(parseSubnet(subnet), gateway))
    yield {
      path: 'gateway',
      problem: `${gateway} is not a host in ${subnet}`,
      fix: fillHint(configHints.addressInSubnetOf, { subnet }),
    };
  else if (hostsOf(site).some((host) => [host.address, host.serviceAddress].includes(gateway)))
    yield { path: 'gateway', problem: `${gateway} belongs to a machine`, fix: configHints.gatewayAddress.en };
}

function* checkHostList({ hosts }: AddressRequest, present: LocationAddresses): Generator<Problem> {
  for (const [index, { hostId, serviceAddress }] of hosts.entries()) {
    const path = `hosts[${String(index)}]`;
    const known = present.hosts.find((one) => one.hostId === hostId);
    if (known === undefined)
      yield {
        path: `${path}.hostId`,
        problem: `this location has no machine "${hostId}"`,
        fix: fillHint(configHints.useOneOf, { choices: present.hosts.map((one) => one.hostId).join(', ') }),
      };
    else if (hosts.findIndex((one) => one.hostId === hostId) < index)
      yield { path, problem: `"${hostId}" is listed twice`, fix: requestHints.remove.en };
    else if (serviceAddress !== undefined && known.serviceAddress === undefined)
      yield {
        path: `${path}.serviceAddress`,
        problem: `${hostId} does not handle calls`,
        fix: requestHints.remove.en,
      };
  }
}

/** Lists every use of an address. Only a node without a partner may serve on its own address, or on its former one. */
function listOtherUses(site: Site, hostId: string, field: Field, isNext: boolean): (string | undefined)[] {
  const mayShare = findPartner(site, hostId) === undefined && (isNext || field === 'serviceAddress');
  const otherField = field === 'address' ? 'serviceAddress' : 'address';
  return [
    ...site.locations.map(({ gateway }) => gateway),
    ...hostsOf(site).flatMap((host) =>
      host.id === hostId
        ? [host.publicAddress, mayShare ? undefined : host[otherField]]
        : [host.publicAddress, host.address, host.serviceAddress],
    ),
  ];
}

function findProblem(
  site: Site,
  next: Site,
  hostId: string,
  field: Field,
): Omit<Problem, 'path'> | undefined {
  const { [field]: value, location } = getHost(next, hostId);
  const isKept = value === getHost(site, hostId)[field];
  // A vault host may be in a subnet of its own.
  if (value === undefined || (isKept && findHostNetwork(site, hostId) === undefined)) return undefined;
  const { subnet } = getLocation(next, location);
  // This refuses leading zeros, which some programs read as octal.
  if (!isIPv4(value)) return { problem: `${value} is not an IPv4 address`, fix: configHints.nodeAddress.en };
  if (!isHostIn(parseSubnet(subnet), value))
    return {
      problem: `${value} of ${hostId} is not a host in ${subnet}`,
      fix: fillHint(configHints.addressInSubnetOf, { subnet }),
    };
  if (isKept) return undefined;
  if (listOtherUses(next, hostId, field, true).includes(value))
    return { problem: `${value} would be used twice`, fix: configHints.unusedAddress.en };
  // The machines do not move at the same instant, and one that loses its power moves much later.
  if (listOtherUses(site, hostId, field, false).includes(value))
    return { problem: `${value} is still in use`, fix: networkHints.addressStillInUse.en };
  return undefined;
}

/** @throws CONFIG_INVALID, whose problems name the fields of the request. */
export function planAddresses(site: Site, request: AddressRequest): Site {
  const present = getLocation(site, request.location);
  const { location, subnet = present.subnet, gateway = present.gateway, hosts } = request;
  const general = [
    ...checkNetwork(site, { ...present, subnet, gateway }),
    ...checkHostList(request, present),
  ];
  if (general.length > 0) throw invalidConfig('site', general);

  const move = <Host extends { readonly id: string }>(host: Host): Host => {
    const { address, serviceAddress } = hosts.find(({ hostId }) => hostId === host.id) ?? {};
    return {
      ...host,
      ...(address !== undefined && { address }),
      ...(serviceAddress !== undefined && { serviceAddress }),
    };
  };
  const next: Site = {
    ...site,
    locations: site.locations.map((one) => (one.id === location ? { ...one, subnet, gateway } : one)),
    nodes: site.nodes.map(move),
    // A vault without an address runs on a node.
    ...(site.vaults && { vaults: site.vaults.map((one) => (one.address === undefined ? one : move(one))) }),
  };
  const problems = present.hosts.flatMap(({ hostId }) =>
    (['address', 'serviceAddress'] as const).flatMap((field) => {
      const found = findProblem(site, next, hostId, field);
      const index = hosts.findIndex((one) => one.hostId === hostId);
      const path = index < 0 ? 'hosts' : `hosts[${String(index)}].${field}`;
      return found === undefined ? [] : { path, ...found };
    }),
  );
  if (problems.length > 0) throw invalidConfig('site', problems);
  return next;
}

/** Whether a machine gets another address, prefix length or gateway. */
export function isMoving(site: Site, next: Site, hostId: string): boolean {
  const [before, after] = [findHostNetwork(site, hostId), findHostNetwork(next, hostId)];
  return before?.address !== after?.address || before?.gateway !== after?.gateway;
}

export function listFormerAddresses(site: Site, next: Site, changeId: string): FormerAddresses[] {
  return hostsOf(site).flatMap(({ id: hostId, location, address, serviceAddress }) => {
    const former = {
      ...(isMoving(site, next, hostId) && { address, gateway: getLocation(site, location).gateway }),
      ...(serviceAddress !== getHost(next, hostId).serviceAddress && { serviceAddress }),
    };
    return Object.keys(former).length === 0 ? [] : { changeId, hostId, ...former };
  });
}
