/** Hands due recipients to the SMS outbox and the dialer, and records what became of them. */
import { isOperatingError } from '#cluster/base/errors.js';
import type { CampaignSettings } from '#cluster/contracts/campaigns.js';
import { writeAnswer } from './appointment-reminders.js';
import { findSpeech, planSms } from './campaign-messages.js';
import type { CampaignParts } from './campaign-parts.js';
import { decideOutcome, untilQuietMs } from './campaign-rules.js';
import type { StoredCampaign } from './campaign-store.js';
import { checkRecipients } from './contact-check.js';
import type { Recipient } from './recipient-store.js';

/** The most entries that a campaign has in an outbox. They last from one run to the next at the highest usual rate. */
const WINDOWS = { sms: 1000, call: 100 };
const BATCH = 250;
const NEWS_AT_ONCE = 1000;

/** Processes the new states of messages and calls. @returns Whether there were any. */
export async function settleNews(parts: CampaignParts): Promise<boolean> {
  const { campaigns, recipients, nowWallMs } = parts;
  const found = await recipients.list('news IS NOT NULL LIMIT ?', NEWS_AT_ONCE);
  const changed: Recipient[] = [];
  for (const id of new Set(found.map(({ campaignId }) => campaignId))) {
    const { settings } = await campaigns.get(id);
    for (const recipient of found.filter(({ campaignId }) => campaignId === id))
      changed.push(await writeAnswer(parts, decideOutcome(recipient, settings, nowWallMs())));
  }
  await recipients.save(changed);
  return found.length > 0;
}

/** Fills the windows of a running campaign. @returns Whether any recipient was due. */
export async function dispatch(parts: CampaignParts, campaign: StoredCampaign): Promise<boolean> {
  const { recipients } = parts;
  let wasDue = false;
  for (const channel of campaign.settings.channels) {
    if (channel === 'agent') continue;
    for (let count = 0; count < WINDOWS[channel] && !isQuiet(parts, campaign.settings); count += BATCH) {
      const due = await recipients.listDue(campaign.id, channel, BATCH, WINDOWS[channel]);
      if (due.length === 0 || !(await handOver(parts, campaign, channel, await screen(parts, campaign, due))))
        break;
      wasDue = true;
      if (due.length < BATCH) break;
    }
  }
  return wasDue;
}

export function isQuiet(parts: CampaignParts, settings: CampaignSettings): boolean {
  return untilQuietMs(settings, parts.nowWallMs(), parts.timestamps) === 0;
}

/** Closes the recipients that must not be contacted, and returns the others. */
export async function screen(
  parts: CampaignParts,
  { endsWallMs }: StoredCampaign,
  due: readonly Recipient[],
): Promise<readonly Recipient[]> {
  const { recipients, nowWallMs } = parts;
  const bars = await checkRecipients(parts, due);
  const [passed, closed]: [Recipient[], Recipient[]] = [[], []];
  for (const recipient of due) {
    const result = bars.get(recipient.id);
    if (result !== undefined) closed.push({ ...recipient, state: 'cancelled', result });
    else if ((recipient.expiresWallMs ?? endsWallMs ?? Infinity) > nowWallMs()) passed.push(recipient);
    else closed.push({ ...recipient, state: 'failed', result: 'expired' });
  }
  await recipients.save(closed);
  return passed;
}

/** @returns False if SMS is disabled. The recipients then keep waiting. */
async function handOver(
  parts: CampaignParts,
  campaign: StoredCampaign,
  channel: 'sms' | 'call',
  due: readonly Recipient[],
): Promise<boolean> {
  const { sms, dialer, recipients, timestamps, nowWallMs } = parts;
  const { settings, endsWallMs } = campaign;
  if (channel === 'sms' && sms.status.health === 'disabled') return false;
  const [valid, invalid]: [Recipient[], Recipient[]] = [[], []];
  for (const recipient of due)
    if (await hasMessage(parts, settings, recipient)) valid.push(recipient);
    else invalid.push({ ...recipient, state: 'failed', result: 'invalidMessage' });
  await recipients.save(invalid);
  if (valid.length === 0) return true;

  const now = nowWallMs();
  const purpose = settings.kind === 'broadcast' ? 'broadcast' : 'reminder';
  // An entry that expires in its outbox was never sent, and its recipient waits again.
  const validMs = Math.min(
    untilQuietMs(settings, now, timestamps),
    ...valid.map(({ expiresWallMs }) => (expiresWallMs ?? endsWallMs ?? Infinity) - now),
  );
  const keyOf = ({ id, revision }: Recipient): string => `campaign ${id} ${String(revision)}`;
  const keyed = valid.map((one) => ({ ...one.content, key: keyOf(one) }));
  const planRest = (ids: readonly string[]) => recipients.planHandOver(channel, valid, ids);
  if (channel === 'sms') {
    const messages = keyed.map(({ key, number, values }) => ({
      key,
      ...planSms(settings, number, values),
    }));
    await sms.queue({ purpose, validMs, messages }, planRest);
  } else {
    const keys = settings.asksAnswer === true ? '12' : '';
    const calls = keyed.map(({ key, number, values }) => ({
      key,
      number,
      keys,
      speech: findSpeech(settings, values) ?? [],
    }));
    await dialer.queue({ purpose, validMs, calls }, planRest);
  }
  return true;
}

async function hasMessage(
  parts: CampaignParts,
  settings: CampaignSettings,
  { channel, content }: Recipient,
): Promise<boolean> {
  if (channel !== 'sms') return findSpeech(settings, content.values) !== undefined;
  try {
    await parts.sms.preview(planSms(settings, content.number, content.values));
    return true;
  } catch (error) {
    if (isOperatingError(error, 'SMS_INVALID')) return false;
    throw error;
  }
}
