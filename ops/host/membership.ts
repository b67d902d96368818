/** Connects the membership service (ops/membership) and the upgrade service (ops/upgrade) to this machine and the others. */
import { runCommand } from '#cluster/base/run-command.js';
import { createClient, implement, type Client, type Handlers } from '#cluster/base/contract.js';
import { every } from '#cluster/base/every.js';
import {
  MACHINE_ADDRESS_CONTRACT,
  type AddressContract,
  type MachineAddressContract,
} from '#cluster/contracts/addresses.js';
import { HARDWARE_PEER_CONTRACT, type HardwareContract } from '#cluster/contracts/hardware.js';
import type { HostInspection } from '#cluster/contracts/host.js';
import type { MembershipContract } from '#cluster/contracts/membership.js';
import { NETWORK_CONTRACT, type NetworkContract } from '#cluster/contracts/network.js';
import type { S3BackupContract } from '#cluster/contracts/recorder-replication.js';
import {
  FILE_SETTINGS_CONTRACT,
  SETTINGS_PEER_CONTRACT,
  type SiteSettingsContract,
} from '#cluster/contracts/site-settings.js';
import type { UpgradeContract } from '#cluster/contracts/upgrade.js';
import { followCredentials } from '#cluster/pki/credentials.js';
import { mtlsClient } from '#cluster/pki/mtls-rpc.js';
import type { UpsSettings } from '#cluster/schema/ups.js';
import { getHost } from '#firmware-config/derive/site-nodes.js';
import { pkiFiles } from '#firmware-config/paths/recording-files.js';
import { JOINING_SET } from '#firmware-config/render/nftables.js';
import { planServices } from '#firmware-config/services/plan-services.js';
import { machineAddressMethods } from '../addresses/machine-addresses.js';
import { siteAddressMethods } from '../addresses/site-addresses.js';
import { INSPECTION_PEER_CONTRACT, UPGRADE_PEER_CONTRACT, type Versions } from '../membership/contract.js';
import { applyCommand, readVersions } from '../membership/installed.js';
import { invalidParam, MembershipService } from '../membership/membership-service.js';
import { keepOwnAddress } from '../membership/own-address.js';
import { isApplied, stateFile } from '../membership/state-files.js';
import { isVaultHost } from '../membership/vault-host.js';
import type { MachineNetwork } from '../network/machine-network.js';
import { SettingsService } from '../membership/settings-service.js';
import { UpgradeService } from '../upgrade/upgrade-service.js';
import { readFileSettings } from './file-settings.js';
import { openHardware } from './hardware.js';
import type { HostContext, HostHandlers } from './host-context.js';
import { networkMethods } from './network.js';

const MAINTENANCE_INTERVAL_MS = 10_000;
const RECORDER_DEADLINE_MS = 3000;
const VERSIONS_CACHE_MS = 60_000;

type MachineContract = NetworkContract & MachineAddressContract;

/** Does nothing while `wardline apply` or a network change is in charge of the interface. */
async function keepAddress({ node, clock }: HostContext, network: MachineNetwork): Promise<void> {
  const state = await stateFile(node).get();
  if (state.moved === undefined || !(await isApplied(node, state)) || (await network.isChanging())) return;
  await keepOwnAddress(state, node, (...command) => runCommand(command, { clock }));
}

export async function openMembership(
  context: HostContext,
  inspect: () => Promise<HostInspection>,
  network: MachineNetwork,
): Promise<
  Handlers<AddressContract & HardwareContract & MembershipContract & NetworkContract & UpgradeContract> &
    Handlers<SiteSettingsContract> &
    HostHandlers<'fileSettings' | 'inspectHost'>
> {
  const { site, node, manager, clock, log } = context;
  // The other methods of the host service must work even if these files are damaged.
  const credentials = await stateFile(node)
    .find()
    .then((state) => state && followCredentials(pkiFiles(node, 'host'), clock))
    .catch((error: unknown) => {
      log.error({ err: error }, 'cannot read the membership; this host follows no change of the site');
      return undefined;
    });
  let cached: { readonly versions: Versions; readonly atMs: number } | undefined;
  const openFirewall = async (address: string): Promise<void> => {
    const element = (timeout: string): string =>
      `element inet wardline ${JOINING_SET} { ${address}${timeout} }`;
    // Adding an element that exists would not extend its timeout.
    const input = `add ${element('')}\ndelete ${element('')}\nadd ${element(' timeout 1m')}\n`;
    await runCommand(['/usr/sbin/nft', '-f', '-'], { clock, input });
  };
  const service = new MembershipService({
    node,
    isVaultHost: isVaultHost(site, node.nodeId),
    credentials,
    startApply: () => manager.startApply(applyCommand(node)),
    openFirewall,
    readVersions: async () => {
      if (cached === undefined || clock.monotonicMs() - cached.atMs > VERSIONS_CACHE_MS)
        cached = { versions: await readVersions(clock), atMs: clock.monotonicMs() };
      return cached.versions;
    },
    clock,
    log,
  });
  // An upgrade does not wait for an optional service, which may not be enabled.
  const required = planServices(site, node).flatMap(({ name, enabledBy }) =>
    enabledBy === undefined ? name : [],
  );
  const upgrade = new UpgradeService({
    node,
    isVaultHost: isVaultHost(site, node.nodeId),
    clock,
    clientOf: (hostId) => service.connect(hostId),
    startJob: () => manager.control('upgrade', 'start'),
    listStoppedServices: async () =>
      (await manager.status(required)).filter(({ state }) => state !== 'running').map(({ name }) => name),
    refreshIssuedFiles: () => service.refreshIssuedFiles(),
  });
  const settings = new SettingsService({
    node,
    loadKinds: async () => (await import('../settings/kinds.js')).SETTING_KINDS,
    connect: (hostId) => service.connect(hostId),
    isMember: (hostId) => service.isMember(hostId),
    startApply: () => manager.startApply(applyCommand(node)),
    recorder: mtlsClient<S3BackupContract>({
      credentials: credentials ?? { ca: '', cert: '', key: '' },
      peer: { service: 'recorder', hostId: node.nodeId },
      address: getHost(site, node.nodeId).address,
      port: site.ports.recorder,
      deadlineMs: RECORDER_DEADLINE_MS,
    }),
    clock,
  });
  const ownNetwork = {
    ...implement(NETWORK_CONTRACT, networkMethods(network), invalidParam),
    ...implement(
      MACHINE_ADDRESS_CONTRACT,
      machineAddressMethods({ node, network, openFirewall }),
      invalidParam,
    ),
  };
  const networkOf = async ({ hostId }: { readonly hostId: string }): Promise<Client<MachineContract>> =>
    hostId === node.nodeId
      ? createClient((name, params) => Promise.resolve(ownNetwork[name]?.(params)))
      : service.connect(hostId);
  const anyNetwork: Handlers<MachineContract> = {
    networkStatus: async (params) => (await networkOf(params))('networkStatus', params),
    checkNetwork: async (params) => (await networkOf(params))('checkNetwork', params),
    changeNetwork: async (params) => (await networkOf(params))('changeNetwork', params),
    settleNetwork: async (params) => (await networkOf(params))('settleNetwork', params),
    checkAddresses: async (params) => (await networkOf(params))('checkAddresses', params),
    tryAddresses: async (params) => (await networkOf(params))('tryAddresses', params),
    probeAddresses: async (params) => (await networkOf(params))('probeAddresses', params),
    endAddressTrial: async (params) => (await networkOf(params))('endAddressTrial', params),
  };
  const hardware = await openHardware(context, (hostId) => service.connect(hostId));
  const fileSettings = async () =>
    readFileSettings(
      context,
      (await hardware.forPeers.hardwareStatus({ hostId: node.nodeId })).power.settings as UpsSettings,
    );
  const handlers = {
    fileSettings: async (params: { readonly hostId: string }) =>
      params.hostId === node.nodeId
        ? fileSettings()
        : (await service.connect(params.hostId))('fileSettings', params),
    ...anyNetwork,
    ...siteAddressMethods(node, service),
    ...hardware.forPanel,
    ...service.handlers,
    ...upgrade.handlers,
    ...settings.handlers,
    inspectHost: async ({ hostId }: { readonly hostId: string }) =>
      hostId === node.nodeId ? inspect() : (await service.connect(hostId))('inspect'),
  };
  if (credentials === undefined) return handlers;

  const server = service.createServer(credentials, (hostId) => {
    const isFullNode = site.nodes.some(({ id, role }) => id === hostId && role === 'full');
    return {
      ...implement(UPGRADE_PEER_CONTRACT, upgrade.peerHandlers(isFullNode), invalidParam),
      ...implement(SETTINGS_PEER_CONTRACT, settings.peerHandlers(hostId), invalidParam),
      ...(isFullNode ? ownNetwork : {}),
      ...(isFullNode ? implement(HARDWARE_PEER_CONTRACT, hardware.forPeers, invalidParam) : {}),
      ...(isFullNode ? implement(FILE_SETTINGS_CONTRACT, { fileSettings }, invalidParam) : {}),
      ...(isFullNode ? implement(INSPECTION_PEER_CONTRACT, { inspect }, invalidParam) : {}),
    };
  });
  server.on('error', (error) => {
    log.error({ err: error }, 'cannot serve the other hosts; retrying');
  });
  every(MAINTENANCE_INTERVAL_MS, { clock, startsNow: true }, async () => {
    await keepAddress(context, network).catch((error: unknown) => {
      log.warn({ err: error }, 'cannot give this machine its address; retrying');
    });
    if (!server.listening) server.listen(site.ports.host, getHost(site, node.nodeId).address);
    await service.maintain().catch((error: unknown) => {
      log.warn({ err: error }, "cannot update this host's membership; retrying");
    });
  });
  every(MAINTENANCE_INTERVAL_MS, { clock }, () =>
    settings.maintain().catch((error: unknown) => {
      log.warn({ err: error }, "cannot update the site's settings; retrying");
    }),
  );
  return handlers;
}
