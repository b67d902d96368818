/** A real key vault in the test's process, with its own SoftHSM2 token, served over mTLS on loopback. */
import { once } from 'node:events';
import { copyFileSync, cpSync, mkdtempSync, readFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import type { VaultEvent } from '#appliance/key-vault/journal/events.js';
import { prepareSoftHsm, SOFT_HSM_MODULE, softHsmConfigFile } from '#appliance/key-vault/token/soft-hsm.js';
import { createVault, type Vault, type VaultOptions } from '#appliance/key-vault/vault.js';
import { RealClock } from '#cluster/base/clock.js';
import { serveRpc } from '#cluster/base/local-rpc.js';
import { openLog } from '#cluster/base/log.js';
import { createClient, type Client } from '#cluster/base/contract.js';
import type { ApproverCredential, KeyVaultContract } from '#cluster/contracts/key-vault.js';
import type { VaultConsoleContract } from '#cluster/contracts/vault-console.js';
import type { Credentials } from '#cluster/pki/credentials.js';
import { createMtlsServer, mtlsClient } from '#cluster/pki/mtls-rpc.js';
import type { TestContext } from '../spec.js';
import { removeAtEnd } from '../store/make-folder.js';
import type { TestApprover } from './test-approver.js';

export const TEST_SITE_ID = 'test';

export interface TestVaultOptions extends Partial<VaultOptions> {
  /** From `createTestCa`. */
  readonly issue: (name: string) => Credentials;
  /** The folder of an earlier vault, whose token and journal this one starts with. It lacks the config, which names its path. */
  readonly copyOf?: string;
}

export interface TestVault {
  readonly vaultId: string;
  readonly folder: string;
  readonly module: string;
  /** On 127.0.0.1. */
  readonly port: number;
  /** Calls the vault as `admin.a`. */
  readonly panel: Client<KeyVaultContract>;
  readonly clientAs: (name: string) => Client<KeyVaultContract>;
  readonly console: Client<VaultConsoleContract>;
  /** Serves the console on a Unix socket in the vault's folder, and returns its path. */
  readonly serveConsole: () => Promise<string>;
  readonly maintain: () => Promise<void>;
  /** Discards everything that is not on the disk. */
  readonly restart: (changes?: Partial<VaultOptions>) => Promise<void>;
  readonly journalEvents: () => readonly VaultEvent[];
}

/** Pins a key as a site does: the console stands in if there are fewer than two endorsers. */
export async function pinKey(
  vault: TestVault,
  credential: ApproverCredential,
  ...endorsers: readonly TestApprover[]
): Promise<void> {
  const endorsements = endorsers.map(({ sign }) => sign(credential));
  const { fingerprint, state } = await vault.panel('enrolApprover', { credential, endorsements });
  if (state === 'pending') await vault.console('pinApprover', { fingerprint, custodians: ['Li', 'Wang'] });
}

export function peerVaultOf(
  id: string,
  getClient: () => Client<KeyVaultContract>,
): VaultOptions['peerVault'] {
  return {
    id,
    hostId: id,
    fetchCertificates: () => getClient()('certificates'),
    fetchSm2Key: async (fingerprint) => (await getClient()('sm2Key', { fingerprint })).publicKey,
  };
}

/** By default: vault `v` of site `test` with nodes a, b and c, initialised, and pinning every enrolled credential. */
export async function startTestVault(
  t: Pick<TestContext, 'defer'>,
  options: TestVaultOptions,
): Promise<TestVault> {
  const { issue, vaultId = 'v' } = options;
  const folder = mkdtempSync(`${tmpdir()}/wardline-vault-`);
  if (options.copyOf !== undefined) {
    cpSync(options.copyOf, folder, { recursive: true });
    prepareSoftHsm(folder);
  }
  // A PKCS#11 module has one configuration per process, so each vault loads its own copy.
  const module = `${folder}/softhsm.so`;
  copyFileSync(SOFT_HSM_MODULE, module);
  const configure = (): void => {
    process.env['SOFTHSM2_CONF'] = softHsmConfigFile(folder);
  };
  const softToken = { module, label: 'wardline', configure };
  const settings: VaultOptions = {
    siteId: TEST_SITE_ID,
    vaultId,
    nodeIds: ['a', 'b', 'c'],
    peerVault: undefined,
    folder,
    token: softToken,
    softToken,
    isOwnSoftHsm: true,
    pinFile: `${folder}/pin`,
    isAutoInit: true,
    isDemoLogin: true,
    credentials: issue(`vault.${vaultId}`),
    clock: new RealClock(),
    log: openLog({ name: 'vault', level: 'silent' }),
    ...options,
  };
  let vault: Vault = createVault(settings);
  const server = createMtlsServer({ ...settings, methodsFor: (peer) => vault.methodsFor(peer) });
  t.defer(() => {
    server.close().closeAllConnections();
    vault.close();
  });
  removeAtEnd(t, folder);
  await vault.start();
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  const peer = { service: 'vault', hostId: vaultId };
  const clientAs = (name: string): Client<KeyVaultContract> =>
    mtlsClient({ credentials: issue(name), peer, address: '127.0.0.1', port, deadlineMs: 60_000 });
  const started: TestVault = {
    vaultId,
    folder,
    module,
    port,
    panel: clientAs('admin.a'),
    clientAs,
    console: createClient(async (name, params) => await vault.consoleMethods[name]!(params)),
    serveConsole: async () => {
      const socket = await serveRpc(`${folder}/console.sock`, vault.consoleMethods);
      t.defer(() => socket.close());
      return `${folder}/console.sock`;
    },
    maintain: () => vault.maintain(),
    restart: async (changes) => {
      vault.close();
      vault = createVault({ ...settings, ...changes });
      await vault.start();
    },
    journalEvents: () =>
      readFileSync(`${folder}/journal.jsonl`, 'utf8')
        .trimEnd()
        .split('\n')
        .map((line) => (JSON.parse(line) as { event: VaultEvent }).event),
  };
  return started;
}
