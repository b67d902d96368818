/** Checks the answers for a first node, and creates the secrets of its site. Nothing is installed here. */
import { createPrivateKey, randomBytes, X509Certificate } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import type { Clock } from '#cluster/base/clock.js';
import { createDataKeyFile } from '#cluster/base/data-key-file.js';
import { findFileText, findJsonFile, replaceFile } from '#cluster/base/durable-file.js';
import { formatCode } from '#cluster/base/base32.js';
import { PasswordStrength } from '#cluster/base/password-strength.js';
import { runCommand } from '#cluster/base/run-command.js';
import { setupHints } from './hints.js';
import { invalidConfig } from '#cluster/schema/problems.js';
import { addressToNumber } from '#firmware-config/derive/ipv4.js';
import { getNode, type Site } from '#firmware-config/derive/site-nodes.js';
import { readNetwork } from '#firmware-config/load/read-network.js';
import { RESOLVER_FILE } from '#firmware-config/render/machine-network.js';
import { createClusterCa } from '#firmware-config/secrets/cluster-ca.js';
import { makeFirstCodeKey } from '#firmware-config/secrets/telephony-secrets.js';
import { opsErrors } from '../errors.js';
import { parseDnsServers } from '../membership/dns-servers.js';
import { readRelease } from '../membership/installed.js';
import { createJoinKey } from '../membership/join-key.js';
import { createPrivatePem, type SiteSecrets } from '../membership/state-files.js';
import { assertUnused, checkMachine, ensureKeys, listAddresses } from '../membership/this-machine.js';
import type { FirstNodeAnswers } from './answers.js';
import { checkDnsAnswers } from './check-dns.js';
import type { SetupDefaults } from './contract.js';
import type { SetupMachine } from './machine-port.js';
import { namesToKeep, planConfigs } from './plan-configs.js';
import { SETUP_FILES } from './setup-files.js';

/** The CA and data key of an earlier site, whose records must stay readable. */
type RecoveredSecrets = Pick<SiteSecrets, 'ca' | 'dataKey'>;
type Recovered = RecoveredSecrets & Pick<SetupDefaults, 'earlier'>;

const strength = new PasswordStrength();

/** @throws CA_UNREADABLE */
async function readRecoveredSecrets(folder: string): Promise<RecoveredSecrets> {
  try {
    const read = (name: string): Promise<string> => readFile(`${folder}/${name}`, 'utf8');
    const ca = { certificate: await read('ca.pem'), key: await read('ca-key.pem') };
    if (!new X509Certificate(ca.certificate).checkPrivateKey(createPrivateKey(ca.key)))
      throw new Error('the key does not belong to the certificate');
    return { ca, dataKey: await read('data-key') };
  } catch (error) {
    throw opsErrors.CA_UNREADABLE({ path: folder }, error);
  }
}

function networkOf(cidr: string): string {
  const [address = '', bits = ''] = cidr.split('/');
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(addressToNumber(address) - (addressToNumber(address) % 2 ** (32 - Number(bits))));
  return `${bytes.join('.')}/${bits}`;
}

/** @throws CA_UNREADABLE */
export async function reuseCa(folder: string): Promise<void> {
  const site = (await findJsonFile(`${folder}/earlier-site.json`)) as Site | undefined;
  const recovered: Recovered = {
    ...(await readRecoveredSecrets(folder)),
    earlier: site && namesToKeep(site),
  };
  await replaceFile(SETUP_FILES.recovered, JSON.stringify(recovered));
}

async function findRecovered(): Promise<Recovered | undefined> {
  return (await findJsonFile(SETUP_FILES.recovered)) as Recovered | undefined;
}

export async function readSetupDefaults(clock: Clock): Promise<SetupDefaults> {
  const routes = await runCommand(['ip', '-4', '-json', 'route', 'show', 'default'], { clock });
  const [route] = JSON.parse(routes) as { gateway?: string; dev?: string; protocol?: string }[];
  const addresses = listAddresses();
  const own = addresses.find(({ name }) => name === route?.dev) ?? addresses[0];
  const { labOnlyReasons } = await readRelease();
  const recovered = await findRecovered();
  return {
    address: own?.address,
    subnet: own && networkOf(own.cidr),
    gateway: route?.gateway,
    isDynamic: route?.protocol === 'dhcp',
    isRebuild: recovered !== undefined,
    earlier: recovered?.earlier,
    labOnlyReasons,
    wallMs: Math.floor(clock.wallMs()),
  };
}

export function firstCodeOf(panelSecret: string): string {
  return formatCode(Buffer.from(makeFirstCodeKey({ sharedSecret: panelSecret }), 'hex'));
}

/**
 * Applies the panel's rule, which would otherwise refuse the password only after the installation.
 * @throws CONFIG_INVALID
 */
export async function assertStrongPassword(
  { administrator }: FirstNodeAnswers,
  siteId: string,
): Promise<void> {
  if (administrator === undefined) return;
  const { name, displayName, password } = administrator;
  if (!(await strength.isGuessable(password, ['wardline', siteId, name, displayName]))) return;
  const fix = setupHints.guessablePassword.en;
  throw invalidConfig('setup', [{ path: 'administrator.password', problem: 'is easy to guess', fix }]);
}

/** @throws CONFIG_INVALID */
export async function checkAnswers(
  answers: FirstNodeAnswers,
  clock: Clock,
): Promise<ReturnType<typeof planConfigs>> {
  const configs = planConfigs(answers, await readSetupDefaults(clock), randomBytes(32).toString('hex'));
  await assertStrongPassword(answers, configs.site.siteId);
  await checkDnsAnswers(answers, {
    isAppliance: existsSync('/etc/wardline-appliance'),
    dnsServers: parseDnsServers(await findFileText(RESOLVER_FILE)),
  });
  return configs;
}

export async function planFirstNode(
  answers: FirstNodeAnswers,
  clock: Clock,
): ReturnType<SetupMachine['planFirstNode']> {
  await assertUnused();
  const { site, nodeId, telephony, routing } = await checkAnswers(answers, clock);
  const node = await checkMachine(site, nodeId, clock);
  const { joinKey, joinVerifier } = createJoinKey();
  const recovered = await findRecovered();
  const secrets = {
    ca: recovered?.ca ?? createClusterCa(site.siteId),
    dataKey: recovered?.dataKey ?? createDataKeyFile(),
    storeKey: createPrivatePem(),
    sharedSecret: telephony.sharedSecret,
    panelSecret: randomBytes(32).toString('hex'),
    joinVerifier,
  };
  const { timeServer, trunk } = answers;
  const dnsServers = answers.dnsServers ?? (await readNetwork(node.paths)).dnsServers;
  const publicKeys = { [nodeId]: await ensureKeys(node) };
  const admission = {
    state: { revision: 1, site, timeServer, dnsServers, publicKeys, revoked: [], secrets },
    seeds: {
      'telephony.json': JSON.stringify(telephony),
      'routing.json': JSON.stringify(routing),
      ...(trunk?.password === undefined ? {} : { 'trunk-password': trunk.password }),
    },
  };
  const { serviceAddress = '', publicAddress = serviceAddress } = getNode(site, nodeId);
  return {
    membership: { node, admission, hasVault: true },
    result: {
      panelUrl: `https://${publicAddress}:${String(site.ports.panel)}/`,
      joinKey,
      firstCode: firstCodeOf(secrets.panelSecret),
    },
  };
}
