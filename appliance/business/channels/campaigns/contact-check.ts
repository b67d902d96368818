/** Decides whether a patient may be contacted now. The SMS outbox, the dialer and the call lists all ask here. */
import { DAY_MS } from '#cluster/base/durations.js';
import type { CampaignSettings } from '#cluster/contracts/campaigns.js';
import { LISTED } from '#cluster/store/store.js';
import type { ContactBar } from '#cluster/schema/campaign-states.js';
import { WITHDRAWN, type SendBar, type SendCheck } from '../../base/send-check.js';
import { admitContacts } from '../contact-limit/contact-limit.js';
import type { CampaignParts } from './campaign-parts.js';
import { findCurrent, isSameMessage } from './current-recipient.js';
import type { Recipient } from './recipient-store.js';

/** Both are keyed by the ID of the recipient or the outbox entry. */
interface Verdicts {
  /** Why a patient must not be contacted. */
  readonly bars: ReadonlyMap<string, ContactBar>;
  /** The recipients whose stored message is out of date, as they are now to be contacted. */
  readonly revised: ReadonlyMap<string, Recipient>;
}

interface Subject {
  readonly id: string;
  readonly number: string;
  /** Undefined for a message that belongs to no campaign. */
  readonly recipient: Recipient | undefined;
}

/** An entry that is out of date is withdrawn. Its recipient then waits again, and is handed over with the current text. */
export async function checkOutbox(
  parts: CampaignParts,
  entries: Parameters<SendCheck>[0],
): ReturnType<SendCheck> {
  if (entries.length === 0) return new Map();
  await parts.his.indexMessages();
  const ids = JSON.stringify(entries.map(({ id }) => id));
  const found = await parts.recipients.list(`delivery_id IN ${LISTED}`, ids);
  const verdicts = await check(
    parts,
    entries.map(({ id, number }) => ({
      id,
      number,
      recipient: found.find(({ deliveryId }) => deliveryId === id),
    })),
  );
  const bars = new Map<string, SendBar>(verdicts.bars);
  for (const id of verdicts.revised.keys()) bars.set(id, WITHDRAWN);
  const counted = entries.flatMap(({ id, number, contact }) =>
    contact === undefined || bars.has(id) ? [] : { ...contact, id, number },
  );
  const held = await admitContacts(parts, counted);
  for (const { id, key } of counted) if (held.has(key)) bars.set(id, 'contactLimit');
  return bars;
}

/** Leaves out the contact limit, because asking it counts as a contact. */
export function checkRecipients(parts: CampaignParts, recipients: readonly Recipient[]): Promise<Verdicts> {
  return check(
    parts,
    recipients.map((recipient) => ({ id: recipient.id, number: recipient.content.number, recipient })),
  );
}

async function check(parts: CampaignParts, subjects: readonly Subject[]): Promise<Verdicts> {
  const { his, campaigns, recipients } = parts;
  await his.catchUp();
  const bars = new Map<string, ContactBar>();
  const revised = new Map<string, Recipient>();
  const known = new Map<string, CampaignSettings>();
  const dates = subjects.flatMap(({ recipient }) => recipient?.content.values.date ?? []);
  // A day earlier covers every time zone.
  const sessions =
    dates.length === 0
      ? []
      : await campaigns.listCancelledSessions(Math.min(...dates.map(Date.parse)) - DAY_MS);
  for (const { id, recipient } of subjects) {
    if (recipient?.content.values.date === undefined) continue;
    const settings = known.get(recipient.campaignId) ?? (await campaigns.get(recipient.campaignId)).settings;
    known.set(recipient.campaignId, settings);
    const current = await findCurrent(parts, recipient, settings, sessions);
    if (current === undefined) bars.set(id, 'appointmentChanged');
    else if (current === 'unconfirmed') bars.set(id, current);
    else if (!isSameMessage(current, recipient)) revised.set(id, current);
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
  for (const [index, { id, number, recipient }] of subjects.entries()) {
    // An opt-out stops the automated notices of a clinic cancellation, but an agent must still tell the patient.
    const isOwed = recipient?.channel === 'agent' && known.get(recipient.campaignId)?.kind === 'clinic';
    if (areDeceased[index] === true) bars.set(id, 'deceased');
    else if (optedOut.has(number) && !isOwed && (revised.get(id)?.content.number ?? number) === number)
      bars.set(id, 'doNotContact');
    if (bars.has(id)) revised.delete(id);
  }
  return { bars, revised };
}
