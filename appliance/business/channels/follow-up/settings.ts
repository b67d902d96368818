/** The settings that all plans share. A change applies at once, and needs no clinician. */
import { badField } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { listVariables } from '#cluster/rules/sms/model/sms-text.js';
import { findSettings, ProvenSettings } from '#cluster/store/config/proven-settings.js';
import type { DataContext } from '../../base/context.js';
import { readSmsSettings } from '../sms/index.js';
import { PROVIDERS } from '../sms/model/providers.js';
import { followUpHints } from './model/hints.js';
import type { FollowUpSettings } from './schemas.js';

const VARIABLES = ['name', 'link', 'token', 'code', 'text'];
const KIND = 'follow-up';
const DEFAULT_SETTINGS: FollowUpSettings = { fromHour: 9, toHour: 20 };

export async function readFollowUpSettings({ store, dataKey }: DataContext): Promise<FollowUpSettings> {
  const saved = await findSettings(store, dataKey, KIND);
  return saved === undefined ? DEFAULT_SETTINGS : (JSON.parse(saved) as FollowUpSettings);
}

/** @throws PANEL_BAD_REQUEST if the links could not be sent with this template. */
export async function checkLinkTemplate(
  context: DataContext,
  { publicUrl, templateId }: FollowUpSettings,
): Promise<void> {
  if (publicUrl === undefined) return;
  const { isEnabled, gateway, templates } = (await readSmsSettings(context)).settings;
  const { text = '', providerId } = templates.find(({ id }) => id === templateId) ?? {};
  const hasAddress = /\/f\/\{(?:code|token)\}/.test(text);
  if (isEnabled && PROVIDERS[gateway.kind].needsTemplates && (!hasAddress || providerId === undefined))
    throw badField('templateId', 'is missing or invalid', followUpHints.approvedLink.en);
  const isUsable =
    (hasAddress || /\{(?:link|token|text)\}/.test(text)) &&
    listVariables(text).every((name) => VARIABLES.includes(name));
  if (templateId !== undefined && !isUsable)
    throw badField('templateId', 'is missing or invalid', followUpHints.linkTemplate.en);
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
