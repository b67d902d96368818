/** The settings that all plans share. A change applies at once, and needs no clinician. */
import { badField } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { listVariables } from '#cluster/rules/sms/model/sms-text.js';
import type { DataContext } from '../../base/context.js';
import { defineSettings } from '../../base/settings.js';
import { readSmsSettings } from '../sms/index.js';
import { PROVIDERS } from '../sms/model/providers.js';
import { followUpHints } from './model/hints.js';
import type { FollowUpSettings } from './schemas.js';

const VARIABLES = ['name', 'link', 'token', 'code', 'text'];

export const { readLatest: readFollowUpSettings, save: saveFollowUpSettings } =
  defineSettings<FollowUpSettings>({
    kind: 'follow-up',
    initial: { fromHour: 9, toHour: 20 },
    findProblems: ({ fromHour, toHour }) =>
      fromHour < toHour ? [] : [{ path: 'toHour', problem: 'is too early', fix: requestHints.hourOrder.en }],
  });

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
