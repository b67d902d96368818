/** Decides whether a patient may be contacted now. The SMS outbox, the dialer and the call lists all ask here. */
import type { CampaignSettings } from '#cluster/contracts/campaigns.js';
import type { ContactBar } from '#firmware-config/schema/campaign-states.js';
import type { SendCheck } from '../../base/send-check.js';
import type { AppointmentReminders } from './appointment-reminders.js';
import type { CampaignParts } from './campaign-parts.js';
import type { Recipient } from './recipient-store.js';

interface Subject {
  readonly id: string;
  readonly number: string;
  /** Undefined for a message that belongs to no campaign. */
  readonly recipient: Recipient | undefined;
}

export class ContactCheck {
  readonly #parts: CampaignParts;
  readonly #reminders: AppointmentReminders;

  constructor(parts: CampaignParts, reminders: AppointmentReminders) {
    this.#parts = parts;
    this.#reminders = reminders;
  }

  readonly ofOutbox: SendCheck = async (entries) => {
    if (entries.length === 0) return new Map();
    const ids = JSON.stringify(entries.map(({ id }) => id));
    const found = await this.#parts.recipients.list('delivery_id IN (SELECT value FROM json_each(?))', ids);
    return this.#check(
      entries.map(({ id, number }) => ({
        id,
        number,
        recipient: found.find(({ deliveryId }) => deliveryId === id),
      })),
    );
  };

  /** @returns The reason for each recipient who must not be contacted, keyed by ID. */
  ofRecipients(recipients: readonly Recipient[]): Promise<ReadonlyMap<string, ContactBar>> {
    return this.#check(
      recipients.map((recipient) => ({ id: recipient.id, number: recipient.content.number, recipient })),
    );
  }

  async #check(subjects: readonly Subject[]): Promise<ReadonlyMap<string, ContactBar>> {
    const { his, campaigns, recipients } = this.#parts;
    await his.catchUp();
    const bars = new Map<string, ContactBar>();
    const known = new Map<string, CampaignSettings>();
    for (const { id, recipient } of subjects) {
      if (recipient?.content.link === undefined) continue;
      const settings =
        known.get(recipient.campaignId) ?? (await campaigns.get(recipient.campaignId)).settings;
      known.set(recipient.campaignId, settings);
      if (!(await this.#reminders.isCurrent(recipient, settings))) bars.set(id, 'appointmentChanged');
    }
    const [optedOut, areDeceased] = await Promise.all([
      recipients.filterDoNotContact(subjects.map(({ number }) => number)),
      his.areDeceased(
        subjects.map(({ number, recipient }) => ({
          number,
          ref: recipient?.patientRef ?? undefined,
          name: recipient?.content.values.name,
        })),
      ),
    ]);
    for (const [index, { id, number }] of subjects.entries())
      if (areDeceased[index] === true) bars.set(id, 'deceased');
      else if (optedOut.has(number)) bars.set(id, 'doNotContact');
    return bars;
  }
}
