/** The settings that all plans share. A change applies at once, and needs no clinician. */
import { nowOf } from '#cluster/base/clock.js';
import { HOUR_MS } from '#cluster/base/durations.js';
import { badField } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { listVariables } from '#cluster/rules/sms/model/sms-text.js';
import type { DataContext } from '../../base/context.js';
import { defineSettings, type SettingsEdit } from '../../base/settings.js';
import { readSmsSettings } from '../sms/index.js';
import { PROVIDERS } from '../sms/model/providers.js';
import { programmeHints } from './model/hints.js';
import { contactHoursAt } from './model/schedule.js';
import type { ProgrammeSettings } from './schemas.js';

const VARIABLES = ['name', 'link', 'token', 'code', 'text'];

/** `?3` is the start of the contact hours for which contacts have been waiting. */
const BRING_FORWARD = `UPDATE follow_up_contacts SET revision = revision + 1, changed_wall_ms = ?1, due_wall_ms = MAX(?1, opens_wall_ms + ?2)
  WHERE due_wall_ms > MAX(?1, opens_wall_ms + ?2) AND (state = 'scheduled' OR due_wall_ms = ?3)`;

const { readLatest, save } = defineSettings<ProgrammeSettings>({
  kind: 'follow-up',
  initial: { fromHour: 9, toHour: 20 },
  findProblems: ({ fromHour, toHour }) =>
    fromHour < toHour ? [] : [{ path: 'toHour', problem: 'is too early', fix: requestHints.hourOrder.en }],
});

export const readProgrammeSettings = readLatest;

/** Wider hours also apply to the invitations that are waiting. @returns The new version. */
export async function saveProgrammeSettings(
  context: DataContext,
  edit: SettingsEdit<ProgrammeSettings>,
): Promise<number> {
  const before = await readLatest(context);
  const version = await save(context, edit);
  const { fromHour, toHour } = edit.settings;
  const nowWallMs = nowOf(context.clock);
  const { fromWallMs } = contactHoursAt(before, nowWallMs, context.timeZone);
  if (fromHour < before.fromHour || toHour > before.toHour)
    await context.store.write([[BRING_FORWARD, nowWallMs, fromHour * HOUR_MS, fromWallMs]]);
  return version;
}

/** @throws PANEL_BAD_REQUEST if the links could not be sent with this template. */
export async function checkLinkTemplate(
  context: DataContext,
  { publicUrl, templateId }: ProgrammeSettings,
): Promise<void> {
  if (publicUrl === undefined) return;
  const { isEnabled, gateway, templates } = (await readSmsSettings(context)).settings;
  const { text = '', providerId } = templates.find(({ id }) => id === templateId) ?? {};
  const hasAddress = /\/f\/\{(?:code|token)\}/.test(text);
  if (isEnabled && PROVIDERS[gateway.kind].needsTemplates && (!hasAddress || providerId === undefined))
    throw badField('templateId', 'is missing or invalid', programmeHints.approvedLink.en);
  const isUsable =
    (hasAddress || /\{(?:link|token|text)\}/.test(text)) &&
    listVariables(text).every((name) => VARIABLES.includes(name));
  if (templateId !== undefined && !isUsable)
    throw badField('templateId', 'is missing or invalid', programmeHints.linkTemplate.en);
}
