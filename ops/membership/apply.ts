/**
 * `wardline apply`: renders this machine's configuration, certificates and units from the site state, and restarts the
 * services whose files have changed. It is safe to repeat, also after a power cut.
 */
import { existsSync } from 'node:fs';
import { chmod, chown, mkdir, readdir, rename, rm, stat, writeFile } from 'node:fs/promises';
import { basename, dirname } from 'node:path';
import { isCertificate } from '#cluster/base/ca-file.js';
import { findFileText } from '#cluster/base/durable-file.js';
import type { Clock } from '#cluster/base/clock.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import { runCommand } from '#cluster/base/run-command.js';
import { MEMBERS_FILE } from '#cluster/pki/credentials.js';
import type { Telephony } from '#cluster/schema/telephony.js';
import { getHost, hostsOf } from '#firmware-config/derive/site-nodes.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { readCallConfigs } from '#firmware-config/load/read-config.js';
import { readNetwork } from '#firmware-config/load/read-network.js';
import { PKI_SERVICES, pkiFiles, pkiFolder } from '#firmware-config/paths/recording-files.js';
import { assertUpgradable } from '#firmware-config/load/upgrade-origin.js';
import {
  renderTimeSources,
  TIME_LIMITS,
  TIME_SOURCES_FILE,
} from '#firmware-config/render/machine-network.js';
import { nftablesPath, removedAddressesPath, renderAddressFence } from '#firmware-config/render/nftables.js';
import { renderNode, type RenderedFile } from '#firmware-config/render/render-node.js';
import { renderSystem } from '#firmware-config/render/render-system.js';
import { signallingFirst, unitName } from '#firmware-config/render/systemd-unit.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import { planServices } from '#firmware-config/services/plan-services.js';
import { CALLS_USER } from '#firmware-config/services/plan-telephony.js';
import { applySettings } from './apply-settings.js';
import { hostNameOf } from '../settings/certificates.js';
import { SETTING_KINDS } from '../settings/kinds.js';
import type { Run } from '../settings/setting-kind.js';
import { readSettings } from './settings-files.js';
import { repairSnapshot } from './repair-snapshot.js';
import { repeatDuplicateCheck, takeOwnAddress } from './own-address.js';
import { decideRestarts, findHeld, saveHeld } from './held-restarts.js';
import { eraseMovedVault } from './moved-vault.js';
import { carriesCalls, listReloadable, orderRestarts, planRestarts } from './plan-restarts.js';
import { reloadKeys } from './reload-keys.js';
import {
  isRenewalDue,
  issueFiles,
  keysFile,
  membersOf,
  outcomeFile,
  revokedFile,
  StateFile,
  stateFile,
  type SiteSecrets,
  type SiteState,
} from './state-files.js';

const UNITS = '/etc/systemd/system';
const PACKET_FILTER = 'wardline-packet-filter.service';
const COMMAND_DEADLINE_MS = 240_000;

export async function renderPkiFolder(
  state: SiteState,
  node: NodeConfig,
  nowWallMs: number,
): Promise<RenderedFile[]> {
  const { secrets, site } = state;
  const folder = pkiFolder(node);
  const keys = await keysFile(node).get();
  const { stamp, files } = (secrets && issueFiles({ ...state, secrets }, node.nodeId, nowWallMs)) ??
    state.issued ?? { stamp: '', files: [] };
  const isStale =
    (await findFileText(`${folder}/stamp`)) !== stamp || (await isRenewalDue(site, node, nowWallMs));
  const issued = files.map((file) => ({ ...file, path: `${folder}/${basename(file.path)}` }));
  const damaged = new Set<string>();
  for (const { path, content } of issued)
    if (isCertificate(content) && !isCertificate((await findFileText(path)) ?? '')) damaged.add(path);
  const renewedLast = ({ path }: RenderedFile): number => Number(path === pkiFiles(node, 'host').cert);
  return [
    ...PKI_SERVICES.map((service) => ({
      path: pkiFiles(node, service).key,
      content: keys[service],
      isSecret: true,
    })),
    { path: `${folder}/${MEMBERS_FILE}`, content: `${JSON.stringify(membersOf(state))}\n` },
    // The two files that mark the folder as current are written last.
    ...issued
      .filter(({ path }) => isStale || damaged.has(path) || !existsSync(path))
      .toSorted((one, other) => renewedLast(one) - renewedLast(other)),
    { path: `${folder}/stamp`, content: stamp, isSecret: true },
  ];
}

function withSecrets(given: Telephony, { sharedSecret, localSecret }: SiteSecrets): Telephony {
  const { localSecret: _given, ...telephony } = given;
  return { ...telephony, sharedSecret, ...(localSecret === undefined ? {} : { localSecret }) };
}

async function renderAll(state: SiteState, node: NodeConfig, nowWallMs: number): Promise<RenderedFile[]> {
  const { site, secrets, timeServer } = state;
  const { config } = node.paths;
  const paths = { telephony: `${config}/telephony.json`, routing: `${config}/routing.json` };
  const read = secrets && (await readCallConfigs(paths, site));
  const calls = read && { ...read, telephony: withSecrets(read.telephony, secrets) };
  const hostName = hostNameOf({ site, settings: await readSettings(node) });
  const network = await readNetwork(node.paths);
  return [
    ...(await renderPkiFolder(state, node, nowWallMs)),
    ...renderNode(
      site,
      node,
      calls && { ...calls, panelSecret: secrets.panelSecret, storeKey: secrets.storeKey, hostName },
    ),
    ...renderSystem(site, node, calls?.telephony, network),
    ...renderTimeSources(network, timeServer),
    TIME_LIMITS,
  ];
}

/** Replaces a file atomically. It keeps its group and mode, so that a running service can still read it. */
export async function replaceRendered({ path, content, isSecret = false }: RenderedFile): Promise<void> {
  const old = await stat(path).catch(() => undefined);
  const temporary = `${dirname(path)}/.${basename(path)}.new`;
  await mkdir(dirname(path), { recursive: true });
  await writeFile(temporary, content, { mode: 0o600, flush: true });
  if (old !== undefined) await chown(temporary, old.uid, old.gid);
  await chmod(temporary, old?.mode ?? (isSecret ? 0o600 : 0o644));
  await rename(temporary, path);
}

async function listUnits(): Promise<string[]> {
  return (await readdir(UNITS)).filter((name) => /^wardline-.*\.(service|timer|path|socket)$/.test(name));
}

/** Returns the units that can be stopped without opening the firewall. */
export async function listServiceUnits(): Promise<string[]> {
  return signallingFirst(await listUnits()).filter((name) => name !== PACKET_FILTER && !name.includes('@'));
}

/**
 * Loads the packet filter, and shuts out a revoked machine. The services that carry calls continue meanwhile.
 * @returns The units to restart now, and whether others wait for the node's turn.
 */
async function shutOut(state: SiteState, node: NodeConfig, paths: readonly string[], run: Run, clock: Clock) {
  const { site, revocation } = state;
  const isRevoking = revocation !== undefined && paths.includes(`${pkiFolder(node)}/${MEMBERS_FILE}`);
  const engine = await run('systemctl', 'show', '--property=ActiveState', '--value', unitName('sip-engine'));
  const isServing = engine.trim() !== 'inactive';
  const reloadable = isServing ? listReloadable(node, paths) : [];
  const due = planRestarts(
    planServices(site, node),
    paths.filter((path) => !reloadable.includes(path)),
  );
  const { now, later } = decideRestarts({ state, isRevoking, isServing, held: await findHeld(node), due });
  if (later !== undefined) await saveHeld(node, later);
  else await rm(removedAddressesPath(node), { force: true });
  await run('systemctl', 'reload-or-restart', PACKET_FILTER);
  const restarts = new Set(now);
  for (const [unit, error] of reloadable.length > 0 ? await reloadKeys(site, node, clock) : []) {
    process.stderr.write(
      `${unit} has not loaded the new keys; restarting it: ${describeErrorChain(error)}\n`,
    );
    restarts.add(unit);
  }
  // New keys apply only to new connections. That keeps the links between the remaining nodes up.
  for (const address of isRevoking ? revocation.addresses : [])
    await run('ss', '--kill', '--tcp', 'dst', address);
  return { restarts: [...restarts], isHolding: later !== undefined };
}

async function applyState(state: SiteState, node: NodeConfig, run: Run, clock: Clock): Promise<void> {
  const files = await renderAll(state, node, clock.wallMs());
  const changed: RenderedFile[] = [];
  for (const file of files) if ((await findFileText(file.path)) !== file.content) changed.push(file);
  // Noted first, so that the services still restart if this process is interrupted after writing their files.
  const pending = new StateFile<readonly string[]>(node, 'changed');
  const paths = [...new Set([...((await pending.find()) ?? []), ...changed.map(({ path }) => path)])];
  await pending.write(paths);
  for (const file of changed) await replaceRendered(file);

  const units = files.filter(({ path }) => dirname(path) === UNITS);
  const obsolete = (await listUnits()).filter((name) => !units.some(({ path }) => basename(path) === name));
  // They keep running for now, because keepalived takes the service addresses with it.
  if (obsolete.length > 0) await run('systemctl', 'disable', '--no-reload', ...obsolete);
  await run('systemd-sysusers');
  const password = `${node.paths.config}/trunk-password`;
  if (existsSync(password)) {
    await run('chgrp', CALLS_USER, password);
    await chmod(password, 0o640);
  }
  const enabled = units
    .filter(({ content }) => content.includes('\n[Install]\n'))
    .map(({ path }) => basename(path));
  // This also reloads the unit files.
  await run('systemctl', 'enable', ...enabled);
  if (paths.some((path) => path.startsWith('/etc/sysctl.d/')))
    await run('systemctl', 'restart', 'systemd-sysctl');
  if (paths.includes(TIME_SOURCES_FILE) || paths.includes(TIME_LIMITS.path))
    await run('systemctl', 'try-restart', 'chrony');
  await takeOwnAddress(state, node, run);
  const { restarts, isHolding } = await shutOut(state, node, paths, run, clock);
  const ended = isHolding ? obsolete.filter((name) => !carriesCalls(name)) : obsolete;

  await repeatDuplicateCheck(state, node);
  const { stops, signalling, first, last } = orderRestarts(
    restarts.filter((name) => !obsolete.includes(name)),
  );
  for (const names of [stops, ended]) if (names.length > 0) await run('systemctl', 'stop', ...names);
  await run('systemctl', 'reset-failed', 'wardline-*');
  // Whatever the outcome, they must be started again.
  if (signalling.length > 0) await run('systemctl', 'stop', ...signalling).catch(() => undefined);
  // A service that fails must not have the others restarted again at every retry. The final start reports it.
  if (first.length > 0) await run('systemctl', 'restart', ...first).catch(() => undefined);
  if (last.length > 0) await run('systemctl', 'restart', '--no-block', ...last);
  await pending.write([]);
  if (!isHolding) await saveHeld(node, undefined);
  for (const name of ended) await rm(`${UNITS}/${name}`);
  if (ended.length > 0) await run('systemctl', 'daemon-reload');
  await run('systemctl', 'start', ...enabled);
  if (!isHolding) await dropFormerAddresses(state, node, run);
}

/** A node may still hold a service address that has been changed, or that of a partner that has been removed. */
async function dropFormerAddresses(
  { site, removed = [], moved = [] }: SiteState,
  node: NodeConfig,
  run: Run,
): Promise<void> {
  const used = hostsOf(site).flatMap(({ address, serviceAddress }) => [address, serviceAddress]);
  for (const { serviceAddress } of [...removed, ...moved])
    if (serviceAddress !== undefined && !used.includes(serviceAddress))
      await run('ip', 'address', 'flush', 'dev', node.interface, 'to', `${serviceAddress}/32`);
}

/** Stops a replaced machine for good, without deleting anything. */
async function retire({ site }: SiteState, node: NodeConfig, run: Run): Promise<void> {
  const { address, serviceAddress = address } = getHost(site, node.nodeId);
  // The packet filter stays enabled, so the fence is also there at the next boot.
  const [path, fence] = [nftablesPath(node), renderAddressFence(address)];
  const rules = (await findFileText(path)) ?? '';
  // The services must stop even if the fence fails, and only rules that nft accepts may be saved.
  await run('nft', fence)
    .then(() => replaceRendered({ path, content: rules.replace(fence, '') + fence }))
    .catch((error: unknown) => process.stderr.write(`${describeErrorChain(error)}\n`));
  const units = (await listUnits()).filter((name) => name !== PACKET_FILTER);
  await run('systemctl', 'disable', ...units);
  // The host service goes last, because it repeats this until it has worked.
  await run('systemctl', 'stop', ...units.filter((name) => name !== unitName('host') && !name.includes('@')));
  if (serviceAddress !== address)
    await run('ip', 'address', 'flush', 'dev', node.interface, 'to', `${serviceAddress}/32`);
  await run('systemctl', 'stop', unitName('host'));
}

/**
 * Refuses a site that is too old, renders everything without writing it, and makes the store safe to restart. All three
 * belong here because an upgrade is run by the old release, which calls nothing else of the new one before it switches.
 * @throws SITE_NOT_MANAGED, CONFIG_INVALID, UPGRADE_RELEASE_TOO_OLD, UPGRADE_SNAPSHOT_FAILED
 */
export async function checkSite(node: NodeConfig, clock: Clock): Promise<void> {
  await assertUpgradable(`${node.paths.config}/node.json`);
  const state = await stateFile(node).get();
  const site = parseSite(state.site);
  await renderAll({ ...state, site }, node, clock.wallMs());
  await repairSnapshot(site, node, clock);
}

/** @throws SITE_NOT_MANAGED, UPGRADE_RELEASE_TOO_OLD, or the reason of a failure, which is also saved for the host service. */
export async function applySite(node: NodeConfig, clock: Clock): Promise<void> {
  // The package may have been purged and installed again, which keeps the data and runs no upgrade.
  await assertUpgradable(`${node.paths.config}/node.json`);
  // Root's umask could make the folders unreadable for the services.
  process.umask(0o022);
  const run: Run = (...command) => runCommand(command, { clock, deadlineMs: COMMAND_DEADLINE_MS });
  const state = await stateFile(node).get();
  if ((await revokedFile(node).find()) === true) return retire(state, node, run);
  const { revision } = state;
  const settings = await readSettings(node);
  try {
    // A newer release may add defaults.
    const site = parseSite(state.site);
    await applyState({ ...state, site }, node, run, clock);
    await eraseMovedVault(site, node, clock);
    await outcomeFile(node).write({ revision });
  } catch (error) {
    await outcomeFile(node).write({ revision, problem: describeErrorChain(error) });
    throw error;
  } finally {
    // Also after a failure, whose cause may be a setting that a power cut has left half written.
    await applySettings(settings, SETTING_KINDS, node, run);
  }
}
