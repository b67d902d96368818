import { badField } from '#cluster/base/request-errors.js';
import { findPhoneField } from '#cluster/base/written-phones.js';
import { ticketHints } from './model/hints.js';
import { PHONE_NOTE } from './model/ticket-forms.js';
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
