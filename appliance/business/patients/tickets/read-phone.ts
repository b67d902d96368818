import { badField } from '#cluster/base/request-errors.js';
import { findPhoneField, maskPhonesIn, type PhoneField } from '#cluster/base/written-phones.js';
import { ticketHints } from './model/hints.js';
import { PHONE_NOTE, type FieldValues } from './model/ticket-forms.js';
import type { TicketChange } from './schemas.js';

/** Returns what a ticket keeps beside the number that is dialled. */
export function noteOf({ extension, remark }: PhoneField): string {
  return [extension && `转${extension}`, remark].filter(Boolean).join(' ');
}

/**
 * Leaves in `phone` only the number that is dialled, and moves an extension, a second number or a remark to the field beside it.
 * @throws PANEL_BAD_REQUEST
 */
export function withReadPhone<T extends Pick<TicketChange, 'phone' | 'fields'>>(written: T): T {
  if (written.phone === undefined) return written;
  const found = findPhoneField(written.phone);
  if (found === undefined && written.phone !== '')
    throw badField('phone', 'is not a phone number', ticketHints.phoneNumber.en);
  const note = found === undefined ? '' : noteOf(found);
  return { ...written, phone: found?.number ?? '', fields: { ...written.fields, [PHONE_NOTE]: note } };
}

/** Masks the numbers that are kept beside a ticket's first one. */
export function withMaskedNote(fields: FieldValues): FieldValues {
  const note = fields[PHONE_NOTE];
  return note === undefined ? fields : { ...fields, [PHONE_NOTE]: maskPhonesIn(note) };
}
