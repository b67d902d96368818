import { badField } from '#cluster/base/request-errors.js';
import { findPhoneField, maskPhonesIn } from '#cluster/base/written-phones.js';
import { ticketHints } from './model/hints.js';
import { PHONE_NOTE, type FieldValues } from './model/ticket-forms.js';
import type { TicketChange } from './schemas.js';

/**
 * Leaves in `phone` only the number that is dialled, and moves an extension, a second number or a remark to the field beside it.
 * @throws PANEL_BAD_REQUEST
 */
export function withReadPhone<T extends Pick<TicketChange, 'phone' | 'fields'>>(written: T): T {
  if (written.phone === undefined) return written;
  const found = findPhoneField(written.phone);
  if (found === undefined && written.phone !== '')
    throw badField('phone', 'is not a phone number', ticketHints.phoneNumber.en);
  const note = [found?.extension && `转${found.extension}`, found?.remark].filter(Boolean).join(' ');
  return { ...written, phone: found?.number ?? '', fields: { ...written.fields, [PHONE_NOTE]: note } };
}

/** Masks the numbers that are kept beside a ticket's first one. */
export function withMaskedNote(fields: FieldValues): FieldValues {
  const note = fields[PHONE_NOTE];
  return note === undefined ? fields : { ...fields, [PHONE_NOTE]: maskPhonesIn(note) };
}
