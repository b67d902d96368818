import { ProvenSettings } from '#cluster/store/config/proven-settings.js';
import type { OpenedPanel } from './open-panel.js';

/** Stores a feature's settings as they are, without its checks. The panel must have a real `database`. */
export async function storeSettings({ parts }: OpenedPanel, kind: string, stored: object): Promise<void> {
  const versions = new ProvenSettings(parts.store.configVersions, parts.dataKey);
  await versions.change(kind, () => JSON.stringify(stored), 'test');
}
