/** The host service's methods for the settings that root applies on every machine (ops/settings). */
import { method } from '../base/contract.js';
import { anyValue, array, string, text } from '../base/params.js';

export interface SettingsStatus {
  /** False if the site's configs were written by hand. No setting can be changed then. */
  readonly isManaged: boolean;
  /** By name, without secrets. A setting is absent if it was never made, and null if it was removed. */
  readonly shown: Readonly<Record<string, unknown>>;
  /** By name. It changes with each save, also of a secret. */
  readonly revisions: Readonly<Record<string, string>>;
  /** The machines that do not answer, or have not applied these settings yet. */
  readonly waiting: readonly { readonly hostId: string; readonly problem?: string }[];
}

export interface CertificateSummary {
  readonly names: string;
  readonly issuer: string;
  readonly expiresWallMs: number;
  /** SHA-256. */
  readonly fingerprint: string;
}

/** By name, without secrets and defaults. `shown` is null for a setting that was removed. */
export type MadeSettings = Readonly<Record<string, { readonly version: number; readonly shown: unknown }>>;

/** What a backup holds of these settings and of the recorders' S3 tier. */
export interface EncryptedSettings {
  /** Only root can decrypt it. Null if the site's configs were written by hand. */
  readonly encrypted: string | null;
  readonly made: MadeSettings;
}

type MachineSettingName =
  | 'addresses'
  | 'interfaces'
  | 'network'
  | 'ups'
  | 'nodeFile'
  | 'speechServer'
  | 'releaseKeys'
  | 'token'
  | 'unlocking';

/** The settings in a machine's files, as text without secrets. A setting that is not made has the empty text. */
export interface FileSettings {
  readonly machine: Readonly<Record<MachineSettingName, string>>;
  /** By the path of the field. */
  readonly siteFile: Readonly<Record<string, string>>;
  readonly telephonyFile: Readonly<Record<string, string>>;
}

/** For this machine or, in a site made by `wardline init`, any other. */
export const FILE_SETTINGS_CONTRACT = { fileSettings: method({ hostId: text(8) }).returns<FileSettings>() };

/** The value null removes the setting. */
const change = { name: text(32), value: anyValue };

export const SITE_SETTINGS_CONTRACT = {
  readSettings: method({ names: array(text(32)) }).returns<SettingsStatus>(),
  /** Returns the settings that this node has, and the machines that answer but have not applied them. */
  reviewSettings: method({ names: array(text(32)) }).returns<{
    readonly made: MadeSettings;
    readonly failingHostIds: readonly string[];
  }>(),
  /** Returns the revision of a setting, after fetching any change from the other nodes that answer. */
  settingRevision: method({ name: text(32) }).returns<string>(),
  /** Tests a value, and changes nothing. */
  checkSetting: method(change).returns<{ readonly shown: unknown }>(),
  /** Tests and saves a value. `readSettings` shows when the machines have applied it. */
  changeSetting: method(change).returns<{ readonly shown: unknown }>(),
  backUpSettings: method({}).returns<EncryptedSettings>(),
  /**
   * Saves the settings of a backup, each by its rule. Safe to repeat.
   * @returns The names of those that now equal the backup's, and of those that do not. Null if root lacks the key.
   */
  restoreSettings: method({ encrypted: string }).returns<Readonly<
    Record<'restored' | 'kept', readonly string[]>
  > | null>(),
};

export type SiteSettingsContract = typeof SITE_SETTINGS_CONTRACT;

/** By name. The higher version wins, and the higher `hostId` among equal ones. */
export type SavedSettings = Readonly<
  Record<string, { readonly version: number; readonly hostId: string; readonly value: unknown }>
>;

/** By name: what a machine has last tried to apply. */
export type AppliedSettings = Readonly<Record<string, { readonly stamp: string; readonly problem?: string }>>;

/** For the host services of the site. */
export const SETTINGS_PEER_CONTRACT = {
  /** Returns the settings that the caller may have, except those whose stamps it knows. */
  fetchSettings: method({ stamps: array(text(100)) }).returns<SavedSettings>(),
  appliedSettings: method({}).returns<AppliedSettings>(),
};

export type SettingsPeerContract = typeof SETTINGS_PEER_CONTRACT;
