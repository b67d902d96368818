/** Field encryption with the site data key (docs/adr/0054). */

/** The encrypted fields. A ciphertext is valid only in the field for which it was made. */
export const ENCRYPTED_FIELDS = [
  'accounts.totpKey',
  'alert_channels.sealed',
  'backup_keys.sealed',
  'call_notes.text',
  'call_steps.number',
  'calls.caller',
  'calls.dialled',
  'campaign_recipients.sealed',
  'config_versions.json',
  'consent_documents.sealed',
  'consents.sealed',
  'consents.summary',
  'conversation_messages.sealed',
  'conversations.bot',
  'conversations.phone',
  'his_items.fields',
  'his_messages.sealed',
  'his_outbox.sealed',
  'his_patients.fields',
  'outbound_calls.sealed',
  'licences.sealed',
  'qualification_settings.json',
  'quality_reviews.comment',
  'queue_entries.number',
  'risk_events.number',
  'risk_numbers.sealed',
  'sharing_consents.sealed',
  'sms_messages.sealed',
  'survey_links.sealed',
  'survey_responses.sealed',
  'ticket_attachments.sealed',
  'ticket_events.text',
  'tickets.description',
  'tickets.phone',
  'tickets.subject',
] as const;

export type EncryptedField = (typeof ENCRYPTED_FIELDS)[number];

export interface DataKeyPort {
  /** False if the key could not be loaded. The methods then throw DATA_KEY_MISSING. */
  readonly isLoaded: boolean;
  /** Returns `enc:<key ID>:<base64url>`, which differs each time. */
  encrypt(field: EncryptedField, text: string): string;
  /**
   * A value that is not encrypted yet is returned as it is, even without the key.
   * @throws DATA_KEY_WRONG, DATA_KEY_DAMAGED_VALUE
   */
  decrypt(field: EncryptedField, stored: string): string;
  /** Returns a keyed hash of 48 bits for each key. Store the first, and search for all. */
  hashes(text: string): readonly string[];
}
