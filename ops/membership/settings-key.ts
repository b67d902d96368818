/**
 * The key with which root encrypts its settings for a backup. The business process can open a backup, but not these
 * settings: the key is derived from the CA's, which only root and a recovery kit from the console have.
 */
import { dataKeyId } from '#cluster/base/data-key-file.js';
import { DataKey } from '#cluster/store/data-key.js';
import { unlessUnknownKey } from '#cluster/store/data-key-port.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import { deriveFromCa } from '#firmware-config/secrets/cluster-ca.js';
import { getFullState, StateFile, stateFile } from './state-files.js';

const FIELD = 'config_versions.json';

const kitKeyFile = (node: Pick<NodeConfig, 'paths'>) => new StateFile<string>(node, 'kit-settings-key');

function deriveLine(caKey: string): string {
  const secret = deriveFromCa({ key: caKey }, 'settings backup');
  return `${dataKeyId(secret)}:${secret.toString('hex')}`;
}

async function readKey(node: NodeConfig): Promise<DataKey> {
  const { ca, otherCa } = (await getFullState(node)).secrets;
  const lines = [deriveLine(ca.key), otherCa && deriveLine(otherCa.key), await kitKeyFile(node).find()];
  return DataKey.parse(lines.filter(Boolean).join('\n'));
}

export async function encryptSettings(node: NodeConfig, settings: object): Promise<string> {
  return (await readKey(node)).encrypt(FIELD, JSON.stringify(settings));
}

/** Returns undefined unless root of this site, or of the site of an imported kit, has written the text. */
export async function findDecryptedSettings(node: NodeConfig, encrypted: string): Promise<unknown> {
  const key = await readKey(node);
  const json = unlessUnknownKey(() => key.findDecrypted(FIELD, encrypted));
  return json === undefined ? undefined : JSON.parse(json);
}

/** Lets this node open the settings of an earlier CA. The panel has no way to do this, or it could forge settings. */
export async function trustKitCa(node: Pick<NodeConfig, 'paths'>, caKey: string): Promise<void> {
  if ((await stateFile(node).find()) !== undefined) await kitKeyFile(node).write(deriveLine(caKey));
}
