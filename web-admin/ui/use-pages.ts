import { useEffect, useRef } from 'react';
import { useLocation } from 'wouter';
import { isWallBoard } from '#appliance/business/base/model/roles.ts';
import { planMenu, type Menu } from '../navigation/model/plan-menu.ts';
import { watchChanges } from './api.ts';
import { useApi } from './queries.tsx';
import type { Page } from './feature.ts';
import { getInstalled } from './installed-features.ts';
import { hasRole, useSite } from './site-context.ts';
import { useLivePart } from './live.ts';

const UNUSED_INTERVAL_MS = 60_000;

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

function useUnused(options: { staleTime?: number; retryOnMount?: boolean; refetchInterval?: number }) {
  return useApi('GET /api/features', { ...options, enabled: !isWallBoard(useSite().account.roles) });
}

/**
 * Returns the user's menu. Optional features join it when the node has said which are in use, and `isKnown` is false until
 * then. If the node cannot tell, all of them do, so that no work is hidden.
 */
export function useMenu(): Menu<Page> & { readonly isKnown: boolean } {
  const { roles } = useSite().account;
  const pages = useListedPages();
  const { data, isFetched } = useUnused({ staleTime: Infinity, retryOnMount: false });
  const assumed = isFetched ? [] : pages.flatMap(({ needs }) => needs ?? []);
  return { ...planMenu(pages, roles, data?.unused ?? assumed), isKnown: isFetched };
}

/** Keeps the menu current. A feature that the user sets up on the open page joins it at once, and any other within a minute. */
export function useMenuRefresh(current: Page | undefined): void {
  const { data, refetch } = useUnused({ refetchInterval: UNUSED_INTERVAL_MS });
  const isSettingUp = current?.about !== undefined && data !== undefined && data.unused.length > 0;
  useEffect(() => (isSettingUp ? watchChanges(() => void refetch()) : undefined), [isSettingUp, refetch]);
}

/**
 * Opens an urgent page in place of the usual first page. Only the first snapshot counts, so that the page never changes
 * under a user who is working.
 */
export function useUrgentPage(isAtHome: boolean): void {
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
    if (urgent !== undefined && isAtHome) navigate(`/${urgent.route}`, { replace: true });
  }, [isKnown, urgent, isAtHome, navigate]);
}
