import type { Page } from './feature.ts';
import { getInstalled } from './installed-features.ts';
import { hasRole, useSite } from './site-context.ts';

/** Returns the pages that the user may open. */
export function useAllowedPages(): readonly Page[] {
  const site = useSite();
  return getInstalled().pages.filter(
    ({ roles, isAvailable }) =>
      (roles === undefined || hasRole(site.account, ...roles)) && isAvailable?.(site) !== false,
  );
}

/** Returns the pages that the user's roles work with. */
export function useListedPages(): readonly Page[] {
  const { account } = useSite();
  return useAllowedPages().filter(
    ({ menuRoles }) => menuRoles === undefined || hasRole(account, ...menuRoles),
  );
}
