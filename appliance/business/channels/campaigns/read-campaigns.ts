/** Reads campaigns of every department, with their progress. The results name no patient. */
import { nowOf } from '#cluster/base/clock.js';
import type { DataContext } from '../../base/context.js';
import { Timestamps } from '../../base/hl7/timestamp.js';
import { NumberPlanSource } from '../../base/number-plan-source.js';
import { canHisSupply } from '../../patients/access/his-features.js';
import { previewSms, readSmsObstacles } from '../sms/preview-sms.js';
import { GRACE_MS, readDeliveryFault } from '../sms/read-delivery.js';
import { smsSettings } from '../sms/sms-settings.js';
import {
  callTemplateOf,
  sampleCorrections,
  sampleSms,
  sampleValues,
  writeText,
} from './campaign-messages.js';
import { untilHolidayMs, untilQuietMs } from './campaign-rules.js';
import { CampaignStore } from './campaign-store.js';
import type { Obstacle } from './model/obstacles.js';
import { followsHis } from './model/settings.js';
import { RecipientStore } from './recipient-store.js';
import type { Campaign, CampaignDetail, CampaignProgress } from './schemas.js';

/** Returns a function that says what the connections lack for a campaign. */
export async function readObstacles(context: DataContext): Promise<(campaign: Campaign) => Obstacle | null> {
  const [hasAppointments, findSmsObstacle, sms] = await Promise.all([
    canHisSupply(context, 'reminders'),
    readSmsObstacles(context),
    smsSettings.read(context),
  ]);
  return ({ state, settings }) => {
    // The notice of a clinic cancellation moves on to a call.
    if (state === 'stopped' || state === 'finished' || settings.kind === 'clinic') return null;
    if (followsHis(settings) && !hasAppointments) return 'noAppointments';
    if (!settings.channels.includes('sms')) return null;
    const corrections =
      settings.kind === 'appointment' ? sampleCorrections(settings, sms.settings.templates) : [];
    const lacksCorrection = corrections.some((one) => findSmsObstacle(one) === 'noTemplate');
    return findSmsObstacle(sampleSms(settings)) ?? (lacksCorrection ? 'noCorrection' : null);
  };
}

const REFUSED = `SELECT campaign_id AS id, MAX(m.problem) AS problem /* string */
  FROM sms_messages m INDEXED BY sms_messages_state CROSS JOIN campaign_recipients ON delivery_id = m.id
  WHERE m.state IN ('waiting', 'sending') AND m.problem IS NOT NULL AND m.created_wall_ms <= ? GROUP BY campaign_id`;

/** The provider may refuse one campaign's template, while too many other messages arrive for the site's alarm. */
async function readSmsProblems(context: DataContext): Promise<(campaign: Campaign) => string | null> {
  const [refused, fault] = await Promise.all([
    context.store.readReplica([REFUSED, nowOf(context.clock) - GRACE_MS]),
    smsSettings.readReplica(context).then((active) => readDeliveryFault(context, active)),
  ]);
  return ({ id, state, settings }) =>
    state === 'running' && settings.channels.includes('sms')
      ? ((refused.find((one) => one.id === id) ?? fault)?.problem ?? null)
      : null;
}

/** @returns A function that adds its progress to one of the campaigns. */
async function readProgress(context: DataContext, ids: readonly string[]) {
  const source = new NumberPlanSource(context.store);
  const [countsOf, obstacleOf, smsProblemOf] = await Promise.all([
    new CampaignStore(context).readCounts(ids),
    readObstacles(context),
    readSmsProblems(context),
    source.load(),
  ]);
  const timestamps = new Timestamps(context.timeZone);
  return (campaign: Campaign): CampaignProgress => ({
    ...campaign,
    isQuiet:
      untilQuietMs(campaign.settings, nowOf(context.clock), timestamps) === 0 ||
      untilHolidayMs(campaign.settings, source.routing, nowOf(context.clock), context.timeZone) === 0,
    obstacle: obstacleOf(campaign),
    smsProblem: smsProblemOf(campaign),
    counts: countsOf(campaign.id),
  });
}

/** Lists up to 200 campaigns: first those that have not ended, and then the newest. */
export async function readCampaigns(context: DataContext): Promise<readonly CampaignProgress[]> {
  const recent = await new CampaignStore(context).listRecent();
  const ids = recent.map(({ id }) => id);
  return recent.map(await readProgress(context, ids));
}

/** @throws CAMPAIGN_NOT_FOUND */
export async function readCampaign(context: DataContext, id: string): Promise<CampaignDetail> {
  const campaign = await new CampaignStore(context).get(id);
  const { settings, state } = campaign;
  const { channels } = settings;
  const withProgress = await readProgress(context, [id]);
  const spoken = channels.includes('call') ? callTemplateOf(settings) : settings.callText;
  return {
    ...withProgress(campaign),
    smsPreview: channels.includes('sms')
      ? await previewSms(context, sampleSms(settings)).catch(() => null)
      : null,
    callPreview: channels.some((one) => one !== 'sms') ? writeText(spoken, sampleValues(settings)) : null,
    doNotContact: state === 'draft' ? await new RecipientStore(context).countDoNotContact(id) : 0,
  };
}
