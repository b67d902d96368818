/** The host name, and the hospital's certificates for the panel, SIP and web chat. */
import { lookup } from 'node:dns/promises';
import { networkInterfaces } from 'node:os';
import { findFileText } from '#cluster/base/durable-file.js';
import { fieldsOf } from '#cluster/base/json.js';
import { badField } from '#cluster/base/request-errors.js';
import { fillHint } from '#cluster/base/text-table.js';
import type { SavedSettings } from '#cluster/contracts/site-settings.js';
import { addressesOfNode, type Site } from '#firmware-config/derive/site-nodes.js';
import { panelFiles } from '#firmware-config/paths/panel-files.js';
import { publicFiles } from '#firmware-config/paths/public-files.js';
import { sipEngineFiles } from '#firmware-config/paths/sip-engine-files.js';
import { unitName } from '#firmware-config/render/systemd-unit.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import {
  createCertificateRequest,
  type CertificateRequest,
} from '#firmware-config/secrets/certificate-request.js';
import { ENGINE_USER } from '#firmware-config/services/plan-telephony.js';
import {
  buildKeyPair,
  checkDates,
  covers,
  getCertificates,
  readCertificates,
  summarise,
  toPem,
  type KeyPair,
} from './certificate-chain.js';
import { certificateHints } from './hints.js';
import { restartService, type Run, type SettingContext, type SettingKind } from './setting-kind.js';

/** The last label starts with a letter, which tells a name from an address. */
const DNS_NAME = /^(?=.{1,253}$)([a-z\d]([a-z\d-]*[a-z\d])?\.)*[a-z]([a-z\d-]*[a-z\d])?$/;
const REQUESTS_MAX = 10;
const NAMES_MAX = 10;
const LOOKUP_MS_MAX = 4000;

/** Where each certificate lies, if root has installed one by hand. */
const FILES = {
  panelCertificate: (node: NodeConfig) => panelFiles(node).hospitalCertificate,
  sipCertificate: (node: NodeConfig) => node.sipTls?.certFile,
  chatCertificate: (node: NodeConfig) => publicFiles(node).hospitalCertificate,
};

type Use = keyof typeof FILES;

const isDnsName = (value: unknown): value is string => typeof value === 'string' && DNS_NAME.test(value);
const findPair = (settings: SavedSettings, use: Use) => settings[use]?.value as KeyPair | null | undefined;
const listRequests = (settings: SavedSettings) =>
  (settings['certificateRequests']?.value ?? []) as readonly CertificateRequest[];

export function hostNameOf({
  site,
  settings,
}: Pick<SettingContext, 'site' | 'settings'>): string | undefined {
  return (settings['hostName']?.value as string | null | undefined) ?? site.hostName;
}

function serviceAddressesOf({ nodes }: Site): string[] {
  return nodes.flatMap(({ serviceAddress, publicAddress }) =>
    [serviceAddress ?? [], publicAddress ?? []].flat(),
  );
}

/** Returns the hospital's certificate that is in use, or else an empty text. */
async function readPresent(use: Use, { node, settings }: SettingContext): Promise<string> {
  const [pair, path] = [findPair(settings, use), FILES[use](node)];
  if (pair !== undefined || path === undefined) return pair?.chain ?? '';
  return toPem(readCertificates((await findFileText(path).catch(() => undefined)) ?? ''));
}

/** It has no file of its own: `wardline apply` puts it into the panel's self-signed certificate. */
export const hostName: SettingKind<string> = {
  // It must fit the panel's certificate.
  restore: 'laterStays',
  async accept(name, context) {
    const { site, clock } = context;
    if (!isDnsName(name)) throw badField('hostName', 'not a DNS name', certificateHints.hostName.en);
    const chain = await readPresent('panelCertificate', context);
    if (chain !== '' && !covers(chain, name))
      throw badField('hostName', 'the certificate lacks the name', certificateHints.certificateFirst.en);
    const over = new AbortController();
    const found = await Promise.race([
      lookup(name, { all: true, family: 4 }),
      clock.sleep(LOOKUP_MS_MAX, over.signal).then(() => undefined),
    ]).catch(() => undefined);
    over.abort();
    // The name may also lead to the management interfaces.
    const local = Object.values(networkInterfaces()).flatMap((all = []) =>
      all.filter((one) => !one.internal),
    );
    const own = [...site.nodes.flatMap(addressesOfNode), ...local.map(({ address }) => address)];
    if (found?.some(({ address }) => own.includes(address)) === true) return name;
    const fix = fillHint(certificateHints.unresolved, {
      name,
      addresses: serviceAddressesOf(site).join(', '),
    });
    throw badField('hostName', 'the name does not lead to this site', fix);
  },
  show: (name) => name,
  showDefault: ({ site }) => site.hostName,
};

/** Newest first. An authority takes days, so a new request does not discard the keys of the earlier ones. */
export const certificateRequests: SettingKind<readonly CertificateRequest[]> = {
  restore: 'laterStays',
  async accept(input, { site, settings }) {
    const { names, hasAddresses } = fieldsOf(input);
    if (!Array.isArray(names) || names.length > NAMES_MAX || !names.every(isDnsName))
      throw badField('names', 'not a list of DNS names', certificateHints.hostName.en);
    const addresses = hasAddresses === true ? serviceAddressesOf(site) : [];
    if (names.length + addresses.length === 0) throw badField('names', 'no name', certificateHints.names.en);
    return [await createCertificateRequest(names, addresses), ...listRequests(settings)].slice(
      0,
      REQUESTS_MAX,
    );
  },
  show: ([latest]) => latest?.request,
};

/** Returns the names that clients use and the certificate lacks. The site does not know the public name of its web chat. */
async function findUncovered(use: Use, chain: string, context: SettingContext): Promise<string[]> {
  if (use === 'chatCertificate') return [];
  const [name, addresses] = [hostNameOf(context), serviceAddressesOf(context.site)];
  const lacking = addresses.filter((address) => !covers(chain, address));
  const hasName = name !== undefined && covers(chain, name);
  if (use === 'panelCertificate' && name !== undefined) return hasName ? [] : [name];
  if (!hasName) return lacking;
  // Phones connect by address, so those that check the present certificate would lose their registration.
  const present = await readPresent(use, context);
  return lacking.filter((address) => present !== '' && covers(present, address));
}

function certificateFor(use: Use): SettingKind<KeyPair> {
  const show = (chain: string) => readCertificates(chain).slice(0, 1).map(summarise);
  return {
    restore: 'laterStays',
    async accept(input, context) {
      const { settings, clock } = context;
      const keys = [...listRequests(settings), findPair(settings, use)].flatMap((one) => one?.key ?? []);
      const pair = await buildKeyPair(input, keys, clock.wallMs());
      const apart: Use[] =
        use === 'chatCertificate' ? ['panelCertificate', 'sipCertificate'] : ['chatCertificate'];
      if (apart.some((other) => findPair(settings, other)?.key === pair.key))
        throw badField('pem', 'web chat would share its key', certificateHints.ownKey.en);
      const names = (await findUncovered(use, pair.chain, context)).join(', ');
      if (names !== '')
        throw badField(
          'pem',
          `the certificate lacks ${names}`,
          fillHint(certificateHints.coverage, { names }),
        );
      return pair;
    },
    show: ({ chain }) => show(chain),
    showDefault: async (context) => show(await readPresent(use, context)),
  };
}

/** A service ignores an empty certificate, and uses its self-signed one. */
function renderPair(
  pair: KeyPair | null,
  files: Readonly<Record<'hospitalKey' | 'hospitalCertificate', string>>,
) {
  return [
    { path: files.hospitalCertificate, content: pair?.chain ?? '' },
    { path: files.hospitalKey, content: pair?.key ?? '' },
  ];
}

/** The engine keeps its calls and connections. One that is not running reads the files when it starts. */
async function reloadEngine(run: Run): Promise<void> {
  // The signal would end an engine that is still starting.
  await run('systemctl', 'is-active', unitName('sip-engine'));
  await run('systemctl', 'kill', '--kill-whom=main', '--signal=HUP', unitName('sip-engine'));
}

export const panelCertificate: SettingKind<KeyPair> = {
  ...certificateFor('panelCertificate'),
  render: (pair, node) => renderPair(pair, panelFiles(node)),
  activate: (run) => restartService(run, 'admin'),
};

export const chatCertificate: SettingKind<KeyPair> = {
  ...certificateFor('chatCertificate'),
  render: (pair, node) => renderPair(pair, publicFiles(node)),
  activate: (run) => restartService(run, 'public'),
};

export const sipCertificate: SettingKind<KeyPair> = {
  ...certificateFor('sipCertificate'),
  // One file, so that a power cut cannot leave the engine with the key of another certificate.
  render: (pair, node) => [
    {
      path: sipEngineFiles(node).hospitalKeyPair,
      content: pair === null ? '' : pair.key + pair.chain,
      group: ENGINE_USER,
    },
  ],
  activate: reloadEngine,
};

export const carrierCas: SettingKind<string> = {
  // Like the trunks that rely on it.
  restore: 'returns',
  accept(input, { clock }) {
    const all = getCertificates(input, 'pem');
    for (const one of all) checkDates(one, clock.wallMs());
    return toPem(all);
  },
  show: (pem) => readCertificates(pem).map(summarise),
  render: (pem, node) => [{ path: sipEngineFiles(node).carrierCas, content: pem ?? '', group: ENGINE_USER }],
  activate: reloadEngine,
};
