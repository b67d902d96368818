/**
 * Encrypts versions of a config with the site data key. The methods that read or write a text may also throw
 * DATA_KEY_MISSING or DATA_KEY_WRONG.
 */
import type { DataKeyPort } from '../data-key-port.js';
import type { ConfigVersionsPort, StoredConfig } from './config-versions-port.js';
import { CONFIG_FIELD as FIELD } from './proven-settings.js';

/** A non-empty list of caller rules. A rule contains no brackets. */
const CALLER_RULES = /"callers":\s*\[\s*\{[^\]]*\]/;
const ENCRYPTED_CALLER_RULES = /"callers":"(enc:[^"]+)"/;

/** Encrypts the whole text, for a config of call control that holds passwords. */
export function withEncryptedText(versions: ConfigVersionsPort, dataKey: DataKeyPort): ConfigVersionsPort {
  return withCipher(
    versions,
    // Removing the indentation halves the size.
    (json) => dataKey.encrypt(FIELD, JSON.stringify(JSON.parse(json))),
    (stored) => dataKey.decrypt(FIELD, stored),
  );
}

/**
 * Encrypts only the caller rules of the routing config, which hold patients' numbers. A shadow drill reads the rest
 * without the key.
 */
export function withEncryptedCallerRules(
  versions: ConfigVersionsPort,
  dataKey: DataKeyPort,
): ConfigVersionsPort {
  return withCipher(
    versions,
    (json) => json.replace(CALLER_RULES, (rules) => `"callers":"${dataKey.encrypt(FIELD, rules)}"`),
    (stored) => stored.replace(ENCRYPTED_CALLER_RULES, (_, rules: string) => dataKey.decrypt(FIELD, rules)),
  );
}

function withCipher(
  versions: ConfigVersionsPort,
  encrypt: (json: string) => string,
  decryptOnce: (stored: string) => string,
): ConfigVersionsPort {
  /** The active version is polled every second. */
  let last = { stored: '', json: '' };
  const decrypt = (stored: string): string => {
    if (stored !== last.stored) last = { stored, json: decryptOnce(stored) };
    return last.json;
  };
  const open = (config: StoredConfig): StoredConfig => ({ ...config, json: decrypt(config.json) });
  const openIfAny = (config: StoredConfig | undefined): StoredConfig | undefined => config && open(config);
  return {
    add: async (kind, json, by) => versions.add(kind, encrypt(json), by),
    addFirst: async (kind, json, by) => versions.addFirst(kind, encrypt(json), by),
    reinstate: async (kind, json, order) => versions.reinstate(kind, encrypt(json), order),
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
