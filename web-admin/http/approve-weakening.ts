/** The second person for a change of the settings that weakens a patient's identity check (ADR 139). */
import { isOperatingError } from '#cluster/base/errors.js';
import type { Problem } from '#cluster/schema/problems.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import { withApproval } from '../auth/approvals.js';
import type { RouteParts } from './route-registry.js';

/**
 * Runs `save` at once if it weakens nothing, and otherwise as `withApproval` does. The owner of the settings compares them
 * while it saves, so no other change can come between.
 * @param save Passes `approved` on to `assertApproved`.
 * @param findAuthor For a stored version, returns the name of the account that has saved it.
 */
export async function withWeakeningApproval<T>(
  { identity }: Pick<RouteParts, 'identity'>,
  account: AccountRecord,
  save: (approved: string) => Promise<T>,
  findAuthor?: () => Promise<string | undefined>,
): Promise<T> {
  try {
    return await save('');
  } catch (error) {
    if (!isOperatingError(error, 'CONFIG_WEAKENS_CHECK')) throw error;
    const [{ problem: subject }] = error.details['problems'] as [Problem];
    const author = identity.options.cache.findByName((await findAuthor?.()) ?? '');
    const authorIds = author === undefined ? [] : [author.accountId];
    return withApproval(identity, account, { kind: 'weakerCheck', subject, authorIds }, () => save(subject));
  }
}
