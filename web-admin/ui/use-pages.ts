import { useEffect, useRef } from 'react';
import { useLocation } from 'wouter';
import type { Page } from './feature.ts';
import { getInstalled } from './installed-features.ts';
import { hasRole, useSite } from './site-context.ts';
import { useLivePart } from './live.ts';

/** Returns the pages that the user may open. */
export function useAllowedPages(): readonly Page[] {
  const site = useSite();
  const { account } = site;
  const isWithheld = (role: string, { listsPatients }: Page): boolean =>
    role === 'agent' && listsPatients === true && account.awaits === 'patientData';
  return getInstalled().pages.filter(
    (page) =>
      (page.roles?.some((role) => hasRole(account, role) && !isWithheld(role, page)) ?? true) &&
      page.isAvailable?.(site) !== false,
  );
}

/** Returns the pages that the user's roles work with. */
export function useListedPages(): readonly Page[] {
  const { account } = useSite();
  return useAllowedPages().filter(
    ({ menuRoles }) => menuRoles === undefined || hasRole(account, ...menuRoles),
  );
}

/** Returns those of `pages` that share a tab with `page`. */
export function listParts(pages: readonly Page[], page: Page): readonly Page[] {
  return pages.filter(({ partOf, route }) => (partOf ?? route) === (page.partOf ?? page.route));
}

/**
 * Opens an urgent page in place of the usual first page. Only the first snapshot counts, so that the page never changes
 * under a user who is working.
 */
export function useUrgentPage(route: string): void {
  const site = useSite();
  const pages = useAllowedPages();
  const [, navigate] = useLocation();
  const isKnown = useLivePart(({ snapshot }) => snapshot !== undefined);
  const urgent = useLivePart(
    ({ snapshot }) => snapshot && pages.find(({ isUrgent }) => isUrgent?.(site, snapshot) === true),
  );
  const isDecided = useRef(false);
  useEffect(() => {
    if (!isKnown || isDecided.current) return;
    isDecided.current = true;
    if (urgent !== undefined && ['', 'overview', 'seat'].includes(route))
      navigate(`/${urgent.route}`, { replace: true });
  }, [isKnown, urgent, route, navigate]);
}
