/** Stands in for an HSM: a second copy of SoftHSM2, with its files outside the vault's folder. */
import { copyFileSync, cpSync } from 'node:fs';
import { prepareSoftHsm, SOFT_HSM_MODULE, softHsmConfigFile } from '#appliance/key-vault/token/soft-hsm.js';
import { Token } from '#appliance/key-vault/token/token.js';
import type { TestContext } from '../spec.js';
import { makeFolder } from '../store/make-folder.js';

export const HARDWARE_PIN = '24681357';

/** @param copyOf The folder of an earlier token. */
export function createHardwareToken(t: TestContext, copyOf?: string) {
  const folder = makeFolder(t);
  if (copyOf !== undefined) cpSync(`${copyOf}/tokens`, `${folder}/tokens`, { recursive: true });
  prepareSoftHsm(folder);
  copyFileSync(SOFT_HSM_MODULE, `${folder}/vendor.so`);
  const configure = () => {
    process.env['SOFTHSM2_CONF'] = softHsmConfigFile(folder);
  };
  const token = { module: `${folder}/vendor.so`, label: 'hsm', configure };
  const vendorTool = new Token(token);
  vendorTool.createIfMissing(HARDWARE_PIN);
  vendorTool.disconnect();
  return { folder, options: { token, isOwnSoftHsm: false, isAutoInit: false } };
}
