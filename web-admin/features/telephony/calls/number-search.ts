/** Prepares a search by phone number, for CDRs and recordings. */
import { seesFullNumbers } from '#appliance/business/base/model/actor.js';
import { digitsOfNumber } from '#appliance/business/base/model/directory-lookups.js';
import { maskNumber, searchKindOf } from '#cluster/base/masks.js';
import { badField } from '#cluster/base/request-errors.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import { hints } from './messages.js';

/**
 * Normalises a searched number. A search that tests masked digits is audited.
 * @throws PANEL_BAD_REQUEST if the search could undo a mask.
 */
export function digitsToFind(
  parts: Pick<RouteParts, 'identity' | 'live'>,
  account: AccountRecord,
  typed: string,
): string {
  const digits = digitsOfNumber(parts.live.directory, typed);
  if (seesFullNumbers(account.roles)) return digits;
  const kind = searchKindOf(digits);
  if (kind === 'partial') {
    const problem = 'it is an incomplete number';
    const fix = hints.wholeOrLastFour.en;
    throw badField('number', problem, fix);
  }
  if (kind === 'whole') auditNumberSearch(parts, account, digits);
  return digits;
}

/** Audits a search for a whole number by a user who sees masked numbers, because a hit reveals the masked digits. */
export function auditNumberSearch(
  parts: Pick<RouteParts, 'identity'>,
  account: AccountRecord,
  number: string | undefined,
): void {
  if (number === undefined || seesFullNumbers(account.roles)) return;
  parts.identity.audit(account.accountId, 'numberSearched', maskNumber(number), 'done', {});
}
