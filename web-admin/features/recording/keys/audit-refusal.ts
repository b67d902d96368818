import { isOperatingError } from '#cluster/base/errors.js';
import type { Identity } from '#web-admin/auth/identity.js';

/** Runs `work`, and audits its refusal with the rule that applied. An outage is not a refusal. */
export async function auditRefusal<T>(
  identity: Identity,
  { actor, action, subject }: Readonly<Record<'actor' | 'action' | 'subject', string>>,
  work: () => T | Promise<T>,
): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (isOperatingError(error) && !error.retryable)
      identity.audit(actor, action, subject, 'refused', { problem: error.message });
    throw error;
  }
}
