/** The settings that all plans share. A change applies at once, and needs no clinician. */
import { badField } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { findSettings, ProvenSettings } from '#cluster/store/config/proven-settings.js';
import type { DataContext } from '../../base/context.js';
import type { FollowUpSettings } from './schemas.js';

const KIND = 'follow-up';
const DEFAULT_SETTINGS: FollowUpSettings = { fromHour: 9, toHour: 20 };

export async function readFollowUpSettings({ store, dataKey }: DataContext): Promise<FollowUpSettings> {
  const saved = await findSettings(store, dataKey, KIND);
  return saved === undefined ? DEFAULT_SETTINGS : (JSON.parse(saved) as FollowUpSettings);
}

/** @throws PANEL_BAD_REQUEST */
export async function saveFollowUpSettings(
  { store, dataKey }: DataContext,
  settings: FollowUpSettings,
  by: string,
): Promise<void> {
  if (settings.fromHour >= settings.toHour)
    throw badField('toHour', 'is too early', requestHints.hourOrder.en);
  await new ProvenSettings(store.configVersions, dataKey).change(KIND, () => JSON.stringify(settings), by);
}
