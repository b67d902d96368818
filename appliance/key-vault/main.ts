/**
 * The key vault: the only process that opens the token (docs/administrator/key-vault.md, docs/adr/0051).
 *
 *     node dist/appliance/key-vault/main.js --site <site config> --node <node config> [--auto-init] [--demo-login]
 *
 * `--auto-init` and `--demo-login` are for the lab: they replace the key ceremony and the pinning of approvers.
 * `--test-token` only tests the token with the PIN on standard input, for the console (ops/console/vault-token.ts).
 */
import '#cluster/base/start-progress-first.js';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { RealClock } from '#cluster/base/clock.js';
import { exitOnError } from '#cluster/base/exit-on-error.js';
import { serveRpc } from '#cluster/base/local-rpc.js';
import { openLog } from '#cluster/base/log.js';
import { openServiceNotify } from '#cluster/base/service-notify.js';
import { socketClient } from '#cluster/base/contract.js';
import { every } from '#cluster/base/every.js';
import type { KeyVaultContract } from '#cluster/contracts/key-vault.js';
import type { VaultConsoleContract } from '#cluster/contracts/vault-console.js';
import { followCredentials, type Credentials } from '#cluster/pki/credentials.js';
import { createMtlsServer, mtlsClient } from '#cluster/pki/mtls-rpc.js';
import type { Site } from '#firmware-config/derive/site-nodes.js';
import { findVault, vaultsOf } from '#firmware-config/derive/vaults.js';
import { readHostConfigs } from '#firmware-config/load/read-config.js';
import { pkiFiles, vaultFiles } from '#firmware-config/paths/recording-files.js';
import { vaultErrors } from './errors.js';
import type { PeerVault } from './keys/rewrap.js';
import { SOFT_HSM_MODULE, softHsmConfigFile } from './token/soft-hsm.js';
import { testToken } from './token/test-token.js';
import { Token, type TokenOptions } from './token/token.js';
import { createVault } from './vault.js';

const FLAGS = ['--auto-init', '--demo-login', '--test-token'];
const DEFAULT_TOKEN_LABEL = 'wardline';
const MAINTENANCE_INTERVAL_MS = 10_000;
const PEER_DEADLINE_MS = 5000;
const LIVENESS_TIMEOUT_MS = 5000;

function findPeerVault(site: Site, ownId: string, credentials: Credentials): PeerVault | undefined {
  const other = vaultsOf(site).find(({ id }) => id !== ownId);
  if (other === undefined) return undefined;
  const client = mtlsClient<KeyVaultContract>({
    credentials,
    peer: { service: 'vault', hostId: other.hostId },
    address: other.address,
    port: site.ports.vault,
    deadlineMs: PEER_DEADLINE_MS,
  });
  return {
    id: other.id,
    hostId: other.hostId,
    fetchCertificates: () => client('certificates'),
    fetchSm2Key: async (fingerprint) => (await client('sm2Key', { fingerprint })).publicKey,
  };
}

/** Prefers the systemd credential `vault-pin` to a file in the vault's folder. */
function choosePinFile(folder: string): string {
  const { CREDENTIALS_DIRECTORY } = process.env;
  const credential = `${CREDENTIALS_DIRECTORY ?? ''}/vault-pin`;
  return CREDENTIALS_DIRECTORY !== undefined && existsSync(credential) ? credential : `${folder}/pin`;
}

async function main(): Promise<void> {
  const args = process.argv.slice(2);
  const { site, node } = await readHostConfigs(args.filter((arg) => !FLAGS.includes(arg)));
  const config = findVault(site, node.nodeId);
  if (config === undefined) throw vaultErrors.VAULT_NOT_CONFIGURED({ hostId: node.nodeId });
  const { folder, socket } = vaultFiles(node);
  process.umask(0o077);
  // What root has chosen on this machine overrides the site config (firmware-config/render/vault-token.ts).
  const {
    WARDLINE_TOKEN_MODULE: modulePath = config.module,
    WARDLINE_TOKEN_LABEL: label = config.tokenLabel,
    // Another token's driver may be a build of SoftHSM2 too.
    SOFTHSM2_CONF: driverConfig = '',
  } = process.env;
  const describeToken = (module: string, configFile: string, name = DEFAULT_TOKEN_LABEL): TokenOptions => ({
    module,
    label: name,
    configure: () => {
      process.env['SOFTHSM2_CONF'] = configFile;
    },
  });
  const softLabel = config.module === undefined ? config.tokenLabel : undefined;
  const softToken = describeToken(SOFT_HSM_MODULE, softHsmConfigFile(folder), softLabel);
  const token = modulePath === undefined ? softToken : describeToken(modulePath, driverConfig, label);
  if (args.includes('--test-token')) {
    const tested = new Token(token);
    try {
      process.stdout.write(`\nToken keys: ${JSON.stringify(testToken(tested, readFileSync(0, 'utf8')))}\n`);
    } finally {
      tested.disconnect();
    }
    return;
  }
  const clock = new RealClock();
  const log = openLog({ name: 'vault', node: config.hostId });
  const credentials = await followCredentials(pkiFiles(node, 'vault'), clock);

  const vault = createVault({
    siteId: site.siteId,
    vaultId: config.id,
    nodeIds: site.nodes.map(({ id }) => id),
    peerVault: findPeerVault(site, config.id, credentials),
    folder,
    token,
    softToken,
    isOwnSoftHsm: modulePath === undefined,
    isSeparateHost: config.isSeparateHost,
    pinFile: choosePinFile(folder),
    isAutoInit: args.includes('--auto-init'),
    isDemoLogin: args.includes('--demo-login'),
    credentials,
    clock,
    log,
  });
  await vault.start();
  const server = createMtlsServer({ credentials, methodsFor: vault.methodsFor, log });
  await once(server.listen(site.ports.vault, config.address), 'listening');
  const operatorConsole = await serveRpc(socket, vault.consoleMethods);

  const { NOTIFY_SOCKET, WATCHDOG_USEC } = process.env;
  const notify = openServiceNotify({ socketPath: NOTIFY_SOCKET, watchdogUsec: WATCHDOG_USEC, clock, log });
  notify.ready('key vault is ready');
  const self = socketClient<VaultConsoleContract>({ path: socket, deadlineMs: LIVENESS_TIMEOUT_MS, clock });
  notify.startWatchdog(async () => (await self('ping')).done);

  process.once('SIGTERM', () => {
    notify.stop();
    vault.close();
    void operatorConsole.close().then(() => process.exit(0));
  });
  every(MAINTENANCE_INTERVAL_MS, { clock }, () => vault.maintain());
}

main().catch(exitOnError);
