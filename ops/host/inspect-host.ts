/** Tests this machine for the go-live check. It changes nothing, except that the guard reloads a damaged firewall. */
import { existsSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { describeErrorChain } from '#cluster/base/errors.js';
import { fieldsOf, findJson } from '#cluster/base/json.js';
import type { HostInspection } from '#cluster/contracts/host.js';
import { expiresWallMsOf } from '#cluster/pki/credentials.js';
import type { StartFinding } from '#cluster/schema/start-check.js';
import { getHost } from '#firmware-config/derive/site-nodes.js';
import { pkiFolder } from '#firmware-config/paths/recording-files.js';
import { storeLogin } from '#firmware-config/paths/store-files.js';
import { findStartReport } from '../hardware/start-report.js';
import { isInstalledStoreQualified } from '../release/qualification.js';
import type { Guards } from './guards.js';
import type { HostContext } from './host-context.js';

const STORE_DEADLINE_MS = 3000;

async function readCertificates({ node }: HostContext): Promise<HostInspection['certificates']> {
  const folder = pkiFolder(node);
  const names = (await readdir(folder)).filter((name) => name.endsWith('.pem') && !name.endsWith('-key.pem'));
  return Promise.all(
    names.map(async (name) => ({
      name,
      expiresWallMs: await readFile(`${folder}/${name}`, 'utf8')
        .then((cert) => expiresWallMsOf({ cert }))
        .catch(() => null),
    })),
  );
}

/** Asks the process and not its file, which may have been replaced since the process started. */
async function readStoreVersion({ site, node, clock }: HostContext): Promise<HostInspection['store']> {
  const own = getHost(site, node.nodeId);
  if (own.role === 'vault') return null;
  const { openStoreNode } = await import('#cluster/store/open-store.js');
  const store = openStoreNode(own, { site, login: storeLogin(node, 'operator'), clock });
  try {
    const version = await store.readVersion(STORE_DEADLINE_MS);
    return { version, isQualified: await isInstalledStoreQualified(node.paths, version) };
  } catch (error) {
    return { problem: describeErrorChain(error) };
  }
}

async function readVersions({ node }: HostContext): Promise<NonNullable<HostInspection['versions']>> {
  const read = (path: string): Promise<string> => readFile(path, 'utf8').catch(() => '');
  const { version } = fieldsOf(findJson(await read(`${node.paths.wardline}/package.json`)));
  return {
    debian: /^\d[\d.]*/.exec(await read('/etc/debian_version'))?.[0] ?? null,
    node: process.version,
    wardline: typeof version === 'string' ? version : null,
  };
}

async function readUnlocking({ clock }: HostContext): Promise<StartFinding> {
  if (!existsSync('/etc/wardline-appliance')) return 'notManaged';
  const report = await findStartReport(clock.wallMs());
  return report?.checks.find(({ topic }) => topic === 'unlocking')?.finding ?? 'unchecked';
}

export async function inspectHost(context: HostContext, guards: Guards): Promise<HostInspection> {
  const { manager, clock } = context;
  const startedWallMs = clock.wallMs();
  const [isClockSynchronised, firewall, certificates, store, versions, unlocking] = await Promise.all([
    manager.isClockSynchronised(),
    guards.checkFirewall(),
    readCertificates(context).catch(() => [{ name: pkiFolder(context.node), expiresWallMs: null }]),
    readStoreVersion(context),
    readVersions(context),
    readUnlocking(context),
  ]);
  return {
    startedWallMs,
    endedWallMs: clock.wallMs(),
    isClockSynchronised,
    firewall,
    certificates,
    store,
    versions,
    unlocking,
  };
}
