/** Hands due recipients to the SMS outbox and the dialer, and records what became of them. */
import { isOperatingError } from '#cluster/base/errors.js';
import type { CampaignSettings } from '#cluster/contracts/campaigns.js';
import { admitContacts } from '../contact-limit/contact-limit.js';
import { writeAnswer } from './appointment-reminders.js';
import { findSpeech, planSms } from './campaign-messages.js';
import type { CampaignParts } from './campaign-parts.js';
import { decideOutcome, findCountedContact, untilQuietMs } from './campaign-rules.js';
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

/** Closes or defers the recipients that must not be contacted now, and returns the others. */
export async function screen(
  parts: CampaignParts,
  campaign: StoredCampaign,
  due: readonly Recipient[],
): Promise<readonly Recipient[]> {
  const { recipients, nowWallMs } = parts;
  const { endsWallMs } = campaign;
  const bars = await checkRecipients(parts, due);
  const [passed, closed]: [Recipient[], Recipient[]] = [[], []];
  for (const recipient of due) {
    const result = bars.get(recipient.id);
    if (result !== undefined) closed.push({ ...recipient, state: 'cancelled', result });
    else if ((recipient.expiresWallMs ?? endsWallMs ?? Infinity) > nowWallMs()) passed.push(recipient);
    else closed.push({ ...recipient, state: 'failed', result: 'expired' });
  }
  await recipients.save(closed);
  return applyLimit(parts, campaign, passed);
}

/** Defers a recipient until the contact limit has room, or skips it if that is too late. Returns the others. */
async function applyLimit(
  parts: CampaignParts,
  { settings, endsWallMs }: StoredCampaign,
  due: readonly Recipient[],
): Promise<readonly Recipient[]> {
  const contacts = due.flatMap((recipient) => {
    const contact = findCountedContact(settings, recipient);
    return contact === undefined ? [] : { ...contact, number: recipient.content.number, recipient };
  });
  const freeWallMs = await admitContacts(parts, contacts);
  const held = contacts.flatMap(({ key, recipient }): Recipient[] => {
    const dueWallMs = freeWallMs.get(key);
    if (dueWallMs === undefined) return [];
    const isInTime = dueWallMs < (recipient.expiresWallMs ?? endsWallMs ?? Infinity);
    return [{ ...recipient, state: isInTime ? 'waiting' : 'cancelled', result: 'contactLimit', dueWallMs }];
  });
  await parts.recipients.save(held);
  return due.filter(({ id }) => !held.some((one) => one.id === id));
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
  const keyed = valid.map((one) => ({
    ...one.content,
    key: keyOf(one),
    contact: findCountedContact(settings, one),
  }));
  const planRest = (ids: readonly string[]) => recipients.planHandOver(channel, valid, ids);
  if (channel === 'sms') {
    const messages = keyed.map(({ key, number, values, contact }) => ({
      key,
      ...planSms(settings, number, values),
      ...(contact && { contact }),
    }));
    await sms.queue({ purpose, validMs, messages }, planRest);
  } else {
    const keys = settings.asksAnswer === true ? '12' : '';
    const calls = keyed.map(({ key, number, values, contact }) => ({
      key,
      number,
      contact,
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
