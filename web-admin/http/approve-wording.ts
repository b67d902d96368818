/** The second person for words or a link that a feature's settings put into the SMS of many recipients (ADR 71). */
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import { withApproval } from '../auth/approvals.js';
import type { RouteParts } from './route-registry.js';

/**
 * Runs `save` at once if the wording stays or is removed, and otherwise as `withApproval` does.
 * @param next What the approver sees.
 */
export function withWordingApproval<T>(
  { identity }: Pick<RouteParts, 'identity'>,
  account: AccountRecord,
  { saved, next }: Readonly<Record<'saved' | 'next', string | undefined>>,
  save: () => Promise<T>,
): Promise<T> {
  if (next === undefined || next === saved) return save();
  return withApproval(identity, account, { kind: 'smsWording', subject: next }, save);
}
