/** Paths of the business process on a node. All of its own files are on tmpfs. Pure. */
import type { NodeConfig } from '../schema/node.js';
import { storeLogin } from './store-files.js';

export interface BusinessFiles {
  /** Serves `SELF_SERVICE_CONTRACT` to call control. */
  readonly callsSocket: string;
  /** Serves `BUSINESS_CONTRACT` to the panel. */
  readonly adminSocket: string;
  /** Serves `PUBLIC_CONTRACT` to the public listener. */
  readonly publicSocket: string;
  /** Holds private copies of call control's store login and data key, which grant exactly what this process needs. */
  readonly secretsFolder: string;
  readonly storeLogin: ReturnType<typeof storeLogin>;
  readonly dataKey: string;
}

export function businessFiles(node: NodeConfig): BusinessFiles {
  const { run } = node.paths;
  const secretsFolder = `${run}/business-secrets`;
  return {
    callsSocket: `${run}/business-calls/admin.sock`,
    adminSocket: `${run}/business/admin.sock`,
    publicSocket: `${run}/business-public/admin.sock`,
    secretsFolder,
    storeLogin: {
      ...storeLogin(node, 'calls'),
      key: `${secretsFolder}/calls-key.pem`,
      password: `${secretsFolder}/calls-store-password`,
    },
    dataKey: `${secretsFolder}/calls-data-key`,
  };
}
