import { useQueryClient } from '@tanstack/react-query';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { RISK_MANAGERS } from '../model/roles.ts';

/** Returns whether the user may make changes, and the function that reloads the page's data after one. */
export function useRisk(): { readonly mayEdit: boolean; readonly reload: () => void } {
  const client = useQueryClient();
  return {
    mayEdit: hasRole(useSite().account, ...RISK_MANAGERS),
    reload: () => void client.invalidateQueries({ queryKey: ['risk'] }),
  };
}
