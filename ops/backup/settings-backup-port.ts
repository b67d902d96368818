/** The settings that are kept outside the store (docs/adr/0165). */
import type { EncryptedSettings } from '#cluster/contracts/site-settings.js';
import type { Findings } from '../runner/plan.js';

export interface SettingsBackup extends EncryptedSettings {
  /** The settings that a person must enter again, as text without secrets. */
  readonly observed: Readonly<Record<string, string>>;
}

export interface SettingsBackupPort {
  /** Leaves out what does not answer. */
  read(): Promise<SettingsBackup>;
  /** Safe to repeat. @param saved Undefined for a backup from before release 1.4. */
  restore(saved: SettingsBackup | undefined, isStoreLost: boolean): Promise<Findings>;
  /** Resolves once this machine has tried to apply the restored settings. That may restart the panel. */
  untilApplied(signal: AbortSignal): Promise<void>;
}
