/** The lines that test every machine: its services, clock, certificates, firewall, store and recorder. */
import { DAY_MS } from '#cluster/base/durations.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { sum } from '#cluster/base/lists.js';
import { FAULTY_RQLITED } from '#cluster/base/snapshot-fault.js';
import type { HostInspection } from '#cluster/contracts/host.js';
import { CLOCK_OFFSET_MS_MAX } from '#firmware-config/schema/defaults.js';
import { parseRqlitedMajor, SUPPORTED_RQLITED_MAJOR } from '#ops/release/find-rqlited.js';
import { CERTIFICATE_MS_LEFT } from '#web-admin/site-state/decide-alarms.js';
import { REPAIR_SHOWN_MS } from '#web-admin/site-state/host-monitor.js';
import type { SnapshotNode } from '#web-admin/site-state/site-snapshot.js';
import { drillErrors } from '../../../site/drills/errors.js';
import * as health from '../../../site/drills/health-check.js';
import { goLiveErrors } from '../errors.js';
import { listFullNodes, listText, type Check, type GoLiveSite, type Problems } from './check.js';

const CLOCK_SAMPLES_MAX = 4;
/** Warnings that a node would not fail over properly, or does not run the config that the other lines judge. */
const NODE_ALARMS = new Set([
  'nodeStalling',
  'heartbeatLost',
  'linePortUnusable',
  'lineCableDown',
  'routingRefused',
  'calls.devicesNotApplied',
]);
/** Warnings that copies are not being made. A new site has no backlog that would show it. */
const COPY_ALARMS = new Set([
  'recorder.recordingPeerUnreachable',
  'recorder.recordingMirrorDown',
  'recorder.recordingVaultMissing',
]);

export function listHosts(site: GoLiveSite): readonly string[] {
  const nodes = site.snapshot().nodes.map(({ nodeId }) => nodeId);
  return [...new Set([...nodes, ...site.vaults.all.map(({ hostId }) => hostId)])];
}

/** A witness or vault host has no panel, so this node's host service asks it. */
export async function inspect(site: GoLiveSite, hostId: string): Promise<HostInspection> {
  const node = listFullNodes(site).includes(hostId) ? hostId : site.node;
  return site.command(node, 'host', 'inspectHost', { hostId }).catch((error: unknown) => {
    throw isOperatingError(error, 'SITE_NOT_MANAGED')
      ? goLiveErrors.GO_LIVE_HOST_UNMANAGED({ host: hostId })
      : error;
  });
}

/** Returns the results of the machines on which `test` has not thrown. */
async function testHosts<T>(
  hosts: readonly string[],
  problems: Problems,
  test: (host: string) => Promise<T>,
): Promise<readonly T[]> {
  const results = await Promise.all(hosts.map((host) => problems.attempt(host, () => test(host))));
  return results.filter((result) => result !== undefined);
}

export const checkNodes: Check = async (site, problems, context) => {
  const { nodes } = site.snapshot();
  const isPrimary = ({ location }: SnapshotNode): boolean => location === 'site';
  const isOff = (one: SnapshotNode): boolean =>
    isPrimary(one) && one.role === 'full' && one.state === 'silent';
  // This node's own polls are the test, so a silent node fails it.
  const test = ({ nodeId }: SnapshotNode) =>
    problems.attempt(site.node, () => health.checkServices(site, nodeId, context));
  const found = await Promise.all(nodes.filter(isOff).map(test));
  // The partner of a node that stays off has faults too, which end when that node returns.
  const others = nodes.filter((one) => !isOff(one) && !(isPrimary(one) && found.includes(undefined)));
  found.push(...(await Promise.all(others.map(test))));
  const running = site.snapshot().nodes.filter(({ state }) => state !== 'silent');
  for (const { address, homeNodeId: node, holder } of site.snapshot().addresses)
    if (holder !== node && running.some(({ nodeId }) => nodeId === node))
      problems.add(drillErrors.DRILL_ADDRESS_MISPLACED({ address, node }));
  for (const { nodeId: node, isDraining } of running)
    if (isDraining) problems.add(goLiveErrors.GO_LIVE_NODE_DRAINING({ node }));
  problems.addAlarms(
    ({ code, severity }) => NODE_ALARMS.has(code) || (code === 'diskFull' && severity === 'critical'),
  );
  return { servicesUp: sum(found.map((findings) => Number(findings?.['servicesUp'] ?? 0))) };
};

export const checkRecordings: Check = (site, problems) => {
  problems.addAlarms(
    ({ code, severity }) => COPY_ALARMS.has(code) || (severity === 'critical' && /record/i.test(code)),
  );
  return health.checkRecordings(site);
};

/**
 * Bounds a machine's clock offset as NTP does (RFC 5905 section 8), and samples again while slow answers leave it open.
 * @returns The most by which the clocks can differ.
 */
async function compareClock(site: GoLiveSite, problems: Problems, host: string): Promise<number> {
  const { clock, node } = site;
  let [leastMs, mostMs] = [-Infinity, Infinity];
  for (let sample = 0; sample < CLOCK_SAMPLES_MAX; sample += 1) {
    const askedWallMs = clock.wallMs();
    const { startedWallMs, endedWallMs, isClockSynchronised } = await inspect(site, host);
    leastMs = Math.max(leastMs, endedWallMs - clock.wallMs());
    mostMs = Math.min(mostMs, startedWallMs - askedWallMs);
    if (isClockSynchronised === null) problems.add(goLiveErrors.GO_LIVE_CLOCK_UNKNOWN({ host }));
    if (isClockSynchronised === false) problems.add(goLiveErrors.GO_LIVE_CLOCK_ADRIFT({ host }));
    if (host === node) return 0;
    const provenMs = Math.max(leastMs, -mostMs);
    if (provenMs > CLOCK_OFFSET_MS_MAX)
      throw goLiveErrors.GO_LIVE_CLOCK_OFFSET({ host, node, seconds: Math.round(provenMs / 100) / 10 });
    const possibleMs = Math.max(mostMs, -leastMs);
    if (possibleMs <= CLOCK_OFFSET_MS_MAX) return possibleMs;
  }
  throw goLiveErrors.GO_LIVE_CLOCK_NOT_COMPARED({ host });
}

export const checkClocks: Check = async (site, problems) => {
  const offsets = await testHosts(listHosts(site), problems, (host) => compareClock(site, problems, host));
  return { machinesTested: offsets.length, clockOffsetMs: Math.ceil(Math.max(0, ...offsets)) };
};

export const checkCertificates: Check = async (site, problems) => {
  const nowWallMs = site.clock.wallMs();
  const isExpiring = (expiresWallMs: number): boolean => expiresWallMs - nowWallMs < CERTIFICATE_MS_LEFT;
  const daysTo = (wallMs: number): number => Math.max(0, Math.floor((wallMs - nowWallMs) / DAY_MS));
  const files = await testHosts(listHosts(site), problems, async (host) => {
    const { certificates } = await inspect(site, host);
    const names = certificates.flatMap(({ name, expiresWallMs }) =>
      isExpiring(expiresWallMs ?? 0) ? name : [],
    );
    if (names.length > 0) throw goLiveErrors.GO_LIVE_CLUSTER_CERTIFICATE({ host, files: listText(names) });
    return certificates.map(({ expiresWallMs }) => expiresWallMs ?? 0);
  });
  // Each panel makes a TLS handshake with its own ports once a minute.
  const { nodes } = await site.poll();
  for (const { nodeId: node, location, certificates } of nodes.filter(
    ({ role, state }) => role === 'full' && state !== 'silent',
  ))
    for (const port of ['panel', 'phones'] as const) {
      const reasonKey = `goLive.port.${port}`;
      const served = certificates.find(({ of }) => of === port);
      if (served !== undefined && isExpiring(served.expiresWallMs))
        problems.add(
          goLiveErrors.GO_LIVE_SERVED_CERTIFICATE({
            node,
            port,
            reasonKey,
            days: daysTo(served.expiresWallMs),
          }),
        );
      // A DR node's port for phones may be closed until a promotion.
      if (served === undefined && (location === 'site' || port === 'panel'))
        problems.add(goLiveErrors.GO_LIVE_NO_HANDSHAKE({ node, port, reasonKey }));
    }
  // A service may still run with a certificate that has been replaced on the disk.
  if (problems.all.length === 0) await health.checkCertificates(site);
  const all = [
    ...files.flat(),
    ...nodes.flatMap(({ certificates }) => certificates.map((one) => one.expiresWallMs)),
  ];
  return { certificates: all.length, firstExpiryWallMs: Math.min(...all) };
};

export const checkFirewalls: Check = async (site, problems) => {
  const tested = await testHosts(listHosts(site), problems, async (host) => {
    const { firewall, endedWallMs } = await inspect(site, host);
    const { isUnused, problem, repairedWallMs } = firewall;
    if (isUnused === true) throw goLiveErrors.GO_LIVE_FIREWALL_UNUSED({ host });
    if (problem !== null) throw goLiveErrors.GO_LIVE_FIREWALL_FAILED({ host, problem });
    if (repairedWallMs !== null && Math.abs(endedWallMs - repairedWallMs) < REPAIR_SHOWN_MS)
      throw goLiveErrors.GO_LIVE_FIREWALL_CHANGED({ host });
    return host;
  });
  // The rules can be intact and still lack the networks that were entered in the panel.
  problems.addAlarms(({ code }) => code === 'mediaNetworksNotApplied');
  return { machinesTested: tested.length };
};

export const checkStore: Check = async (site, problems, context) => {
  const nodes = site.snapshot().nodes.map(({ nodeId }) => nodeId);
  const versions = await testHosts(nodes, problems, async (host) => {
    const { store } = await inspect(site, host);
    if (store === null || 'problem' in store || !/\d/.test(store.version))
      throw new Error(store !== null && 'problem' in store ? store.problem : 'rqlited reports no version');
    const { version } = store;
    if (FAULTY_RQLITED.test(`rqlited ${version} `))
      throw goLiveErrors.GO_LIVE_STORE_FAULTY({ host, version });
    if (parseRqlitedMajor(`rqlited ${version}`) !== SUPPORTED_RQLITED_MAJOR)
      throw goLiveErrors.GO_LIVE_STORE_UNSUPPORTED({ host, version });
    if (store.isQualified !== true) throw goLiveErrors.GO_LIVE_STORE_UNQUALIFIED({ host, version });
    return version;
  });
  const lagsMs: number[] = [];
  // One at a time, because the tests share one marker row.
  for (const node of listFullNodes(site)) {
    const findings = await problems.attempt(node, () => health.checkStore(site, node, context));
    lagsMs.push(Number(findings?.['storeLagMs'] ?? 0));
  }
  // The test write uses the panel's login, and call control has its own.
  problems.addAlarms(({ code }) => code === 'storeBehind');
  return { storeVersion: listText([...new Set(versions)]), slowestReplicaMs: Math.max(0, ...lagsMs) };
};
