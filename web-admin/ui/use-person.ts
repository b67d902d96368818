import { NAME_READERS } from '#appliance/business/base/model/roles.ts';
import { codeText, useTexts } from './i18n.tsx';
import { useApi } from './queries.tsx';
import { useHasRole } from './site-context.ts';

/**
 * Returns a function that turns a stored username or account ID into a display name. It returns any other text unchanged,
 * and so it does for a role that may not list accounts.
 */
export function usePerson(): (stored: string) => string {
  const t = useTexts();
  const { data = [] } = useApi('GET /api/audit/actors', { enabled: useHasRole(...NAME_READERS) });
  return (stored) =>
    data.find(({ accountId, name }) => stored === name || stored === accountId)?.displayName ??
    codeText(t, 'builtInAuthor', stored);
}
