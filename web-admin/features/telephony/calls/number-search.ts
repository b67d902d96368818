/** Prepares a search by phone number, for CDRs and recordings. */
import { maskNumber, searchKindOf } from '#cluster/base/masks.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import { commonDigits } from '#cluster/base/telephone-number.js';
import { plainText } from '#cluster/base/written-text.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import { seesFullNumbers } from '#web-admin/auth/model/mask-numbers.js';

/** Normalises a number with the number plan. Until call control has supplied the plan, the number is used as it is. */
export function digitsOfNumber({ live }: RouteParts, typed: string): string {
  const number = plainText(typed);
  const { numberPlan } = live.directory;
  return numberPlan === undefined ? number : commonDigits(number, numberPlan);
}

/**
 * Normalises a searched number. A search that tests masked digits is audited.
 * @throws PANEL_BAD_REQUEST if the search could undo a mask.
 */
export function digitsToFind(parts: RouteParts, account: AccountRecord, typed: string): string {
  const digits = digitsOfNumber(parts, typed);
  if (seesFullNumbers(account.roles)) return digits;
  const kind = searchKindOf(digits);
  if (kind === 'partial') {
    const problem = 'it is an incomplete number';
    const fix = 'Enter the whole phone number, or only its last four digits.';
    throw requestErrors.PANEL_BAD_REQUEST({ problem, problems: [{ path: 'number', problem, fix }] });
  }
  if (kind === 'whole')
    parts.identity.audit(account.accountId, 'numberSearched', maskNumber(digits), 'done', {});
  return digits;
}
