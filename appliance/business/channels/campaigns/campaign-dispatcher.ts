/** Hands due recipients to the SMS outbox and the dialer, and records what became of them. */
import { MINUTE_MS } from '#cluster/base/durations.js';
import { isOperatingError } from '#cluster/base/errors.js';
import type { CampaignSettings } from '#cluster/contracts/campaigns.js';
import { admitContacts } from '../contact-limit/contact-limit.js';
import { writeAnswer } from './appointment-reminders.js';
import { findSpeech, planSms } from './campaign-messages.js';
import type { CampaignParts } from './campaign-parts.js';
import { decideOutcome, findCountedContact, untilQuietMs } from './campaign-rules.js';
import type { StoredCampaign } from './campaign-store.js';
import { escalate } from './clinic/clinic-rules.js';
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
    const settings = settingsFor(channel, campaign.settings);
    for (let count = 0; count < WINDOWS[channel] && !isQuiet(parts, settings); count += BATCH) {
      const due = await recipients.listDue(campaign.id, channel, BATCH, WINDOWS[channel]);
      if (due.length === 0 || !(await handOver(parts, campaign, channel, await screen(parts, campaign, due))))
        break;
      wasDue = true;
      if (due.length < BATCH) break;
    }
  }
  return wasDue;
}

/** The SMS of a clinic cancellation goes out at any hour, because the patient may set off early. */
function settingsFor(channel: 'sms' | 'call', settings: CampaignSettings): CampaignSettings {
  const { quietFrom, quietUntil, ...atAnyHour } = settings;
  return settings.kind === 'clinic' && channel === 'sms' ? atAnyHour : settings;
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
  const { settings, endsWallMs } = campaign;
  const bars = await checkRecipients(parts, due);
  const [passed, closed]: [Recipient[], Recipient[]] = [[], []];
  for (const recipient of due) {
    const result = bars.get(recipient.id);
    if (result === 'doNotContact' && settings.kind === 'clinic')
      closed.push(escalate(recipient, result, nowWallMs()));
    else if (result !== undefined) closed.push({ ...recipient, state: 'cancelled', result });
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

/** @returns False if SMS is disabled. The recipients then keep waiting, except those of a clinic cancellation. */
async function handOver(
  parts: CampaignParts,
  campaign: StoredCampaign,
  channel: 'sms' | 'call',
  due: readonly Recipient[],
): Promise<boolean> {
  const { sms, dialer, recipients, timestamps, nowWallMs } = parts;
  const { endsWallMs } = campaign;
  const settings = settingsFor(channel, campaign.settings);
  const isNotice = settings.kind === 'clinic';
  const isDisabled = channel === 'sms' && sms.status.health === 'disabled';
  if (isDisabled && !isNotice) return false;
  const [valid, invalid]: [Recipient[], Recipient[]] = [[], []];
  for (const recipient of due)
    if (!isDisabled && (await hasMessage(parts, settings, recipient))) valid.push(recipient);
    else if (isNotice) invalid.push(escalate(recipient, 'undelivered', nowWallMs()));
    else invalid.push({ ...recipient, state: 'failed', result: 'invalidMessage' });
  await recipients.save(invalid);
  if (valid.length === 0) return true;

  const now = nowWallMs();
  const purpose = settings.kind === 'broadcast' ? 'broadcast' : 'reminder';
  // An entry that expires in its outbox was never sent, and its recipient waits again. A notice moves on to its next channel.
  const validMs = Math.min(
    untilQuietMs(settings, now, timestamps),
    isNotice ? settings.retryMinutes * MINUTE_MS : Infinity,
    ...valid.map(({ expiresWallMs }) => (expiresWallMs ?? endsWallMs ?? Infinity) - now),
  );
  const keyOf = ({ id, revision }: Recipient): string => `campaign ${id} ${String(revision)}`;
  const keyed = valid.map((one) => ({
    ...one.content,
    id: one.id,
    key: keyOf(one),
    contact: findCountedContact(settings, one),
  }));
  const planRest = (ids: readonly string[]) => recipients.planHandOver(channel, valid, ids);
  if (channel === 'sms') {
    const messages = keyed.map(({ id, key, number, values, contact }) => ({
      key,
      ...planSms(settings, number, values),
      ...(!['broadcast', 'followUp'].includes(settings.kind) && { about: id }),
      ...(contact && { contact }),
    }));
    await sms.queue({ purpose, validMs, messages }, planRest);
  } else {
    const keys = settings.asksAnswer === true || isNotice ? '12' : '';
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
