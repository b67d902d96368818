/** Encrypts the text of every version with the site data key, for a config that holds passwords. */
import type { DataKeyPort } from '../data-key-port.js';
import type { ConfigVersionsPort, StoredConfig } from './config-versions-port.js';

const FIELD = 'config_versions.json';

/** The methods that read or write a text may also throw DATA_KEY_MISSING or DATA_KEY_WRONG. */
export function encryptedConfigVersions(
  versions: ConfigVersionsPort,
  dataKey: DataKeyPort,
): ConfigVersionsPort {
  /** The active version is polled every second. */
  let last = { stored: '', json: '' };
  const decrypt = (stored: string): string => {
    if (stored !== last.stored) last = { stored, json: dataKey.decrypt(FIELD, stored) };
    return last.json;
  };
  // Removing the indentation halves the size.
  const encrypt = (json: string): string => dataKey.encrypt(FIELD, JSON.stringify(JSON.parse(json)));
  const open = (config: StoredConfig): StoredConfig => ({ ...config, json: decrypt(config.json) });
  const openIfAny = (config: StoredConfig | undefined): StoredConfig | undefined => config && open(config);
  return {
    add: async (kind, json, by) => versions.add(kind, encrypt(json), by),
    addFirst: async (kind, json, by) => versions.addFirst(kind, encrypt(json), by),
    change: (kind, change, by) =>
      versions.change(kind, async (stored) => encrypt(await change(stored && decrypt(stored))), by),
    findActive: (kind) => versions.findActive(kind).then(openIfAny),
    findActiveAtLeader: (kind) => versions.findActiveAtLeader(kind).then(openIfAny),
    getVersion: (kind, version) => versions.getVersion(kind, version).then(open),
    activate: versions.activate.bind(versions),
    activateAll: versions.activateAll.bind(versions),
    rollBack: versions.rollBack.bind(versions),
    list: versions.list.bind(versions),
  };
}
