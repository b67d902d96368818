/** Field encryption with the site data key (docs/adr/0054). */
import type { CryptoProfile } from '../contracts/crypto-profiles.js';

/** Finds ciphertexts in a text. The groups are the key ID, and `sm4:` unless the algorithm is AES-256-GCM. */
export const CIPHERTEXT = /enc:([0-9a-f]{8}):(sm4:)?[\w-]{38,}/g;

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
  'his_reviews.sealed',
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
  /** The IDs of the keys. The first key encrypts, and the others only read. */
  readonly ids: readonly string[];
  /** Undefined, which means `international`, until the site has switched its profile. */
  readonly profile: CryptoProfile | undefined;
  /**
   * Returns `enc:<key ID>:<base64url>` or `enc:<key ID>:sm4:<base64url>`, which differs each time. After a switch of the
   * profile, stored values are replaced in the background, so do not compare, hash or sign them.
   */
  encrypt(field: EncryptedField, text: string, profile?: CryptoProfile): string;
  /**
   * A value that is not encrypted yet is returned as it is, even without the key.
   * @throws DATA_KEY_WRONG, DATA_KEY_DAMAGED_VALUE
   */
  decrypt(field: EncryptedField, stored: string): string;
  /** Returns a keyed hash of 48 bits for each key. Store the first, and search for all. The profile changes none. */
  hashes(text: string): readonly string[];
}
