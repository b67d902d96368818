/** The settings that all plans share. A change applies at once, and needs no clinician. */
import { badField } from '#cluster/base/request-errors.js';
import type { DataContext } from '../../base/context.js';
import type { FollowUpSettings } from './schemas.js';

const KIND = 'follow-up';
const DEFAULT_SETTINGS: FollowUpSettings = { fromHour: 9, toHour: 20 };

export async function readFollowUpSettings({ store }: DataContext): Promise<FollowUpSettings> {
  const sql = 'SELECT json FROM config_versions WHERE kind = ? AND is_active = 1';
  const [saved] = await store.readLatest<{ json: string }>([sql, KIND]);
  return saved === undefined ? DEFAULT_SETTINGS : (JSON.parse(saved.json) as FollowUpSettings);
}

/** @throws PANEL_BAD_REQUEST */
export async function saveFollowUpSettings(
  { store }: DataContext,
  settings: FollowUpSettings,
  by: string,
): Promise<void> {
  if (settings.fromHour >= settings.toHour)
    throw badField('toHour', 'is too early', 'Enter an hour after the start of sending.');
  await store.configVersions.change(KIND, () => JSON.stringify(settings), by);
}
