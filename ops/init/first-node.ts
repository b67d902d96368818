/** Sets up this machine as the first node of a site. */
import { createPrivateKey, randomBytes, X509Certificate } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { request } from 'node:https';
import { formatCode } from '#cluster/base/base32.js';
import type { Clock } from '#cluster/base/clock.js';
import { createDataKeyFile } from '#cluster/base/data-key-file.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import { runAsOwner } from '#cluster/base/run-as-owner.js';
import { runCommand } from '#cluster/base/run-command.js';
import type { AccountsContract } from '#cluster/contracts/accounts.js';
import type { CallControlContract } from '#cluster/contracts/call-control.js';
import { socketClient } from '#cluster/base/contract.js';
import type { HostContract } from '#cluster/contracts/host.js';
import type { VaultConsoleContract } from '#cluster/contracts/vault-console.js';
import { readBody } from '#cluster/pki/rpc-body.js';
import { addressToNumber } from '#firmware-config/derive/ipv4.js';
import { getNode, type Site } from '#firmware-config/derive/site-nodes.js';
import { hostFiles } from '#firmware-config/paths/host-files.js';
import { panelFiles } from '#firmware-config/paths/panel-files.js';
import { vaultFiles } from '#firmware-config/paths/recording-files.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import { createClusterCa } from '#firmware-config/secrets/cluster-ca.js';
import { makeFirstCodeKey } from '#firmware-config/secrets/telephony-secrets.js';
import { formatCeremony } from './vault-text.js';
import { opsErrors } from '../errors.js';
import { readRelease } from '../membership/installed.js';
import { createJoinKey } from '../membership/join-key.js';
import { createPrivatePem, type SiteSecrets } from '../membership/state-files.js';
import {
  assertUnused,
  checkMachine,
  ensureKeys,
  listAddresses,
  runApply,
  saveAdmission,
} from '../membership/this-machine.js';
import { parseAnswers, type Answers, type SetupDefaults, type SetupResult } from './answers.js';
import { planConfigs } from './plan-configs.js';

/** The CA and data key of an earlier site, whose records must stay readable. */
export type RecoveredSecrets = Pick<SiteSecrets, 'ca' | 'dataKey'>;

const DEADLINE_MS = 60_000;
const RETRY_MS = 1000;

/** @throws CA_UNREADABLE */
export async function readRecoveredSecrets(folder: string): Promise<RecoveredSecrets> {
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

export async function readSetupDefaults(clock: Clock): Promise<SetupDefaults> {
  const routes = await runCommand(['ip', '-4', '-json', 'route', 'show', 'default'], { clock });
  const [route] = JSON.parse(routes) as { gateway?: string; dev?: string }[];
  const addresses = listAddresses();
  const own = addresses.find(({ name }) => name === route?.dev) ?? addresses[0];
  const { labOnlyReasons } = await readRelease();
  return {
    address: own?.address,
    subnet: own && networkOf(own.cidr),
    gateway: route?.gateway,
    labOnlyReasons,
  };
}

/** Repeats a probe that returns a problem, while the services find each other. */
async function untilFine(clock: Clock, probe: () => Promise<string | undefined>): Promise<void> {
  const endMs = clock.monotonicMs() + DEADLINE_MS / 2;
  for (;;) {
    const problem = await probe().catch(describeErrorChain);
    if (problem === undefined) return;
    if (clock.monotonicMs() > endMs) throw new Error(problem);
    await clock.sleep(RETRY_MS);
  }
}

/** Creates the account through the panel, which checks the password and writes the audit entry. */
async function createAdministrator(site: Site, node: NodeConfig, body: object, clock: Clock): Promise<void> {
  const ca = await readFile(panelFiles(node).siteTlsCertificate);
  const headers = { 'content-type': 'application/json', 'x-wardline': '1' };
  const options = {
    host: '127.0.0.1',
    port: site.ports.panel,
    method: 'POST',
    path: '/api/session/first',
    headers,
    ca,
  };
  let refusal: string | undefined;
  await untilFine(clock, async () => {
    const { error } = (await new Promise<unknown>((resolve, reject) => {
      request({ ...options, agent: false, signal: AbortSignal.timeout(DEADLINE_MS) }, (response) => {
        readBody(response).then(resolve, reject);
      })
        .on('error', reject)
        .end(JSON.stringify(body));
    })) as { error?: { message: string; retryable: boolean } };
    refusal = error?.message;
    // The store may not have its tables yet.
    return error?.retryable === true || error?.message.includes('no such table') === true
      ? refusal
      : undefined;
  });
  if (refusal !== undefined) throw new Error(refusal);
}

async function holdCeremony(
  node: NodeConfig,
  keys: NonNullable<Answers['keys']>,
  clock: Clock,
): Promise<string> {
  const { folder, socket } = vaultFiles(node);
  const vault = socketClient<VaultConsoleContract>({ path: socket, deadlineMs: DEADLINE_MS, clock });
  const record = await vault('init', {
    custodians: keys.custodians,
    pin: keys.pin,
    isReplacingLostToken: false,
  });
  if (keys.isPinStored) {
    const script = 'umask 077 && cat > "$0/pin"';
    await runAsOwner(folder, ['sh', '-c', script, folder], { clock, input: keys.pin });
  }
  return formatCeremony(record);
}

/**
 * Checks the answers and the machine, and changes nothing.
 * @returns The function that installs the node.
 * @throws CONFIG_INVALID, SITE_HOST_UNFIT, SITE_ALREADY_MEMBER
 */
export async function prepareFirstNode(
  input: unknown,
  recovered: RecoveredSecrets | undefined,
  clock: Clock,
): Promise<() => Promise<SetupResult>> {
  await assertUnused();
  const answers = parseAnswers(input);
  const sharedSecret = randomBytes(32).toString('hex');
  const { site, nodeId, telephony, routing } = planConfigs(
    answers,
    await readSetupDefaults(clock),
    sharedSecret,
  );
  const node = await checkMachine(site, nodeId, clock);
  return async () => {
    const { joinKey, joinVerifier } = createJoinKey();
    const secrets = {
      ...(recovered ?? { ca: createClusterCa(site.siteId), dataKey: createDataKeyFile() }),
      storeKey: createPrivatePem(),
      sharedSecret,
      panelSecret: randomBytes(32).toString('hex'),
      joinVerifier,
    };
    const { timeServer, trunk } = answers;
    await saveAdmission(node, {
      state: {
        revision: 1,
        site,
        timeServer,
        publicKeys: { [nodeId]: await ensureKeys(node) },
        revoked: [],
        secrets,
      },
      seeds: {
        'telephony.json': JSON.stringify(telephony),
        'routing.json': JSON.stringify(routing),
        ...(trunk?.password === undefined ? {} : { 'trunk-password': trunk.password }),
      },
    });
    const { serviceAddress = '', publicAddress = serviceAddress } = getNode(site, nodeId);
    const firstCode = formatCode(Buffer.from(makeFirstCodeKey({ sharedSecret: secrets.panelSecret }), 'hex'));
    return {
      panelUrl: `https://${publicAddress}:${String(site.ports.panel)}/`,
      joinKey,
      ...(await startFirstNode(site, node, answers, firstCode, clock)),
    };
  };
}

async function startFirstNode(
  site: Site,
  node: NodeConfig,
  { keys, administrator, trunk }: Answers,
  code: string,
  clock: Clock,
): Promise<Pick<SetupResult, 'steps' | 'ceremony' | 'firstCode' | 'founderCodes'>> {
  const steps: SetupResult['steps'][number][] = [];
  const attempt = async (id: (typeof steps)[number]['id'], work: () => Promise<void>): Promise<boolean> => {
    const problem = await work().then(() => undefined, describeErrorChain);
    steps.push(problem === undefined ? { id } : { id, problem });
    return problem === undefined;
  };
  await attempt('services', () => runApply(node, clock));
  const record: { ceremony?: string } = {};
  if (keys !== undefined)
    await attempt('keys', async () => {
      record.ceremony = await holdCeremony(node, keys, clock);
    });
  const hasAccount =
    administrator !== undefined &&
    (await attempt('administrator', () =>
      createAdministrator(site, node, { ...administrator, code }, clock),
    ));
  const panel = socketClient<AccountsContract>({
    path: panelFiles(node).socket,
    deadlineMs: DEADLINE_MS,
    clock,
  });
  // Without the codes, the result says how to issue them.
  const founders = hasAccount ? await panel('issueFounderCodes').catch(() => undefined) : undefined;
  const path = `${node.paths.run}/calls/admin.sock`;
  const calls = socketClient<CallControlContract>({ path, deadlineMs: DEADLINE_MS, clock });
  await attempt('testCall', () => untilFine(clock, async () => (await calls('selfTest')).fault));
  // If the measurement fails, the node's page shows none and offers to repeat it.
  const host = socketClient<HostContract>({ path: hostFiles(node).socket, deadlineMs: DEADLINE_MS, clock });
  await host('measureCapacity').catch(() => undefined);
  // This dials the hospital's ordinary number, never an emergency number.
  if (trunk !== undefined)
    await attempt('trunkCall', async () => {
      const { outcome, number } = await calls('runSiteTestCall');
      if (outcome !== 'ok') throw new Error(`the call to ${number} ended with "${outcome}"`);
    });
  return {
    steps,
    ...record,
    ...(hasAccount ? {} : { firstCode: code }),
    ...(founders && { founderCodes: founders.codes }),
  };
}
