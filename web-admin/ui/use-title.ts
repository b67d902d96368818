/**
 * Sets the tab title to the page name (WCAG 2.4.2), with a marker while an emergency is waiting so that it shows in a
 * background tab.
 */
import { useEffect } from 'react';
import { useLivePart } from './live.ts';

export function useTitle(page: string): void {
  const isUrgent = useLivePart(
    ({ link, snapshot }) => link === 'open' && (snapshot?.emergencies.waiting ?? 0) > 0,
  );
  useEffect(() => {
    document.title = `${isUrgent ? '● ' : ''}${page} · Wardline`;
  }, [page, isUrgent]);
}
