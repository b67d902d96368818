/**
 * The recovery kit: a set of small files in one text, encrypted with a passphrase. Each file follows a line
 * `==> NAME <==`, so that a person can read the kit and `gpg --import` finds its keys.
 */
import type { KitFiles } from './contract.js';
import { backupErrors } from './errors.js';

/** What a site needs from a kit to read its backups. */
export interface KitKeys {
  readonly siteId: string;
  /** The content of the site data key's file. */
  readonly dataKey: string;
  readonly backupKeys: readonly string[];
}

const TITLE = 'Wardline recovery kit, format 1. See docs/administrator/backup.md.\n';
const HEADING = /^==> ([a-z0-9][\w.-]*(?:\/[a-z0-9][\w.-]*)?) <==\n/m;
const BACKUP_KEY_NAME = /^backup-key-([0-9A-F]{16})\.asc$/;
const PANEL_FILES = ['site-id', 'data-key', 'former-data-keys', 'ca.pem', 'site.json'];
/** A stolen kit can be attacked offline. */
const PASSPHRASE_LENGTH_MIN = 16;
const DIFFERENT_CHARACTERS_MIN = 8;

/** openpgp is large, and most processes never need it. */
export const loadOpenPgp = () => import('#cluster/openpgp/backup.js');

export const backupKeyName = (keyId: string): string => `backup-key-${keyId}.asc`;

export function keyIdsOf(fileNames: readonly string[]): readonly string[] {
  return fileNames.flatMap((name) => BACKUP_KEY_NAME.exec(name)?.[1] ?? []);
}

/** @throws KIT_WEAK_PASSPHRASE */
export function assertStrong(passphrase: string): void {
  if (passphrase.length < PASSPHRASE_LENGTH_MIN || new Set(passphrase).size < DIFFERENT_CHARACTERS_MIN)
    throw backupErrors.KIT_WEAK_PASSPHRASE();
}

/**
 * Root reinstalls the site from the kit, so a compromised panel must not add a CA, under its name or behind a heading
 * within another file.
 * @throws KIT_DAMAGED
 */
export function assertPanelFiles(files: KitFiles): void {
  for (const [name, content] of Object.entries(files))
    if (!(PANEL_FILES.includes(name) || BACKUP_KEY_NAME.test(name)) || HEADING.test(`${content.trimEnd()}\n`))
      throw backupErrors.KIT_DAMAGED();
}

export async function encryptKit(files: KitFiles, passphrase: string): Promise<string> {
  const sections = Object.entries(files).map(([name, content]) => `==> ${name} <==\n${content.trimEnd()}\n`);
  return (await loadOpenPgp()).encryptWithPassphrase([TITLE, ...sections].join(''), passphrase);
}

/** @throws KIT_DAMAGED, KIT_WRONG_PASSPHRASE */
export async function openKit(kit: string, passphrase: string): Promise<KitFiles> {
  const text = await (await loadOpenPgp()).findDecrypted(kit, passphrase).catch((error: unknown) => {
    throw backupErrors.KIT_DAMAGED({}, error);
  });
  if (text === undefined) throw backupErrors.KIT_WRONG_PASSPHRASE();
  const [title, ...parts] = text.split(HEADING);
  if (title !== TITLE) throw backupErrors.KIT_DAMAGED();
  return Object.fromEntries(
    parts.flatMap((name, index): [string, string][] =>
      index % 2 === 0 ? [[name, parts[index + 1] ?? '']] : [],
    ),
  );
}

/** @throws KIT_DAMAGED */
export function kitKeysOf(files: KitFiles): KitKeys {
  const { 'site-id': siteId, 'data-key': dataKey, 'former-data-keys': former = '' } = files;
  const backupKeys = keyIdsOf(Object.keys(files)).flatMap((keyId) => files[backupKeyName(keyId)] ?? []);
  if (siteId === undefined || dataKey === undefined || backupKeys.length === 0)
    throw backupErrors.KIT_DAMAGED();
  return { siteId: siteId.trim(), dataKey: `${dataKey}${former}`, backupKeys };
}
