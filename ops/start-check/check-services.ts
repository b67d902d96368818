/** Checks what the services hold in memory, and would have to load again: their certificates and the vault's PIN. */
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { basename } from 'node:path';
import type { VaultStatus } from '#cluster/contracts/key-vault.js';
import type { StartOutcome } from '#cluster/schema/start-check.js';
import { panelFiles } from '#firmware-config/paths/panel-files.js';
import { PKI_SERVICES, pkiFiles, vaultFiles } from '#firmware-config/paths/recording-files.js';
import { sipEngineFiles } from '#firmware-config/paths/sip-engine-files.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import { found, listFailing, type Probes } from './probes.js';

const PIN_CREDENTIAL = '/run/credentials/wardline-vault.service/vault-pin';

interface KeyPair {
  readonly cert: string;
  readonly key?: string | undefined;
}

async function listKeyPairs({ exists, findText }: Probes, node: NodeConfig): Promise<readonly KeyPair[]> {
  const panel = panelFiles(node);
  const host = pkiFiles(node, 'host');
  // Which of these a machine has depends on its role.
  const optional: KeyPair[] = [
    ...PKI_SERVICES.filter((service) => service !== 'host').map((service) => pkiFiles(node, service)),
    { cert: panel.siteTlsCertificate, key: panel.siteTlsKey },
  ];
  // A certificate that was removed in the panel leaves an empty file.
  const isInstalled = async (path: string): Promise<boolean> => exists(path) && (await findText(path)) !== '';
  if (await isInstalled(panel.hospitalCertificate))
    optional.push({ cert: panel.hospitalCertificate, key: panel.hospitalKey });
  const sip = sipEngineFiles(node).hospitalKeyPair;
  const { certFile, keyFile } = (await isInstalled(sip))
    ? { certFile: sip, keyFile: sip }
    : (node.sipTls ?? {});
  return [
    { cert: host.ca },
    host,
    ...optional.filter(({ cert }) => exists(cert)),
    ...(certFile === undefined ? [] : [{ cert: certFile, key: keyFile }]),
  ];
}

/** Other alarms announce an expiry weeks ahead. */
export async function checkCertificates(
  probes: Probes,
  node: NodeConfig,
  nowWallMs: number,
): Promise<StartOutcome> {
  const read = async (path: string): Promise<string> => (await probes.findText(path)) ?? '';
  const invalid = await listFailing(await listKeyPairs(probes, node), async ({ cert, key }) => {
    const certificate = new X509Certificate(await read(cert));
    if (nowWallMs < Date.parse(certificate.validFrom) || nowWallMs > Date.parse(certificate.validTo))
      throw new Error('the certificate is not valid now');
    if (key !== undefined && !certificate.checkPrivateKey(createPrivateKey(await read(key))))
      throw new Error('the key does not belong to the certificate');
  });
  const names = invalid.map(({ cert }) => basename(cert));
  return found(names.length > 0 ? 'certificateInvalid' : 'certificatesValid', names);
}

/**
 * It does not try the stored PIN, because a hardware token counts wrong ones.
 * @param state Undefined if the vault does not answer.
 */
export function checkVault(
  { exists }: Probes,
  node: NodeConfig,
  state: VaultStatus['state'] | undefined,
): StartOutcome {
  // A vault that was locked by hand, or has met a wrong PIN, stays locked across a restart.
  if (state !== 'unsealed') return found('vaultNotReady');
  const hasPin = exists(`${vaultFiles(node).folder}/pin`) || exists(PIN_CREDENTIAL);
  return found(hasPin ? 'vaultUnlocks' : 'vaultNeedsPin');
}
