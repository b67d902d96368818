/** The site's settings, as each machine keeps them. Only root can read them. */
import type { AppliedSettings, SavedSettings } from '#cluster/contracts/site-settings.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import { StateFile } from './state-files.js';

export const settingsFile = (node: NodeConfig): StateFile<SavedSettings> => new StateFile(node, 'settings');
export const appliedFile = (node: NodeConfig): StateFile<AppliedSettings> =>
  new StateFile(node, 'settings-applied');

export async function readSettings(node: NodeConfig): Promise<SavedSettings> {
  return (await settingsFile(node).find()) ?? {};
}

export async function readApplied(node: NodeConfig): Promise<AppliedSettings> {
  return (await appliedFile(node).find()) ?? {};
}

/** Returns a stamp that sorts after the setting's earlier ones. A missing setting has the empty stamp. */
export function stampOf(settings: SavedSettings, name: string): string {
  const saved = settings[name];
  return saved === undefined ? '' : `${name} ${String(saved.version).padStart(16, '0')} ${saved.hostId}`;
}
