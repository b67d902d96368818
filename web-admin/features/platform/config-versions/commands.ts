/** Sends call control the commands that read and change a versioned configuration. */
import { isOperatingError } from '#cluster/base/errors.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import type { Session } from '#web-admin/auth/identity.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';

/**
 * Waits for a command to call control and audits it.
 * @param action The audit action; its subject is the version number.
 * @throws PANEL_CONFLICT if another user has activated a version, or call control's error.
 */
export async function audited<Result extends { readonly version: number }>(
  { identity }: Pick<RouteParts, 'identity'>,
  { account }: Session,
  action: string,
  command: Promise<Result>,
): Promise<Result> {
  const result = await command.catch((error: unknown) => {
    const isConflict = isOperatingError(error, 'CONFIG_CONFLICT');
    throw isConflict ? requestErrors.PANEL_CONFLICT({ what: 'the active version' }) : error;
  });
  identity.audit(account.accountId, action, String(result.version), 'done', {});
  return result;
}

export async function readConfig<T>(read: () => Promise<T>): Promise<T | { readonly isEditable: false }> {
  try {
    return await read();
  } catch (error) {
    // During a rolling upgrade, call control may be of a different release than the panel.
    if (isOperatingError(error, 'RPC_UNKNOWN_METHOD')) return { isEditable: false };
    throw error;
  }
}
