/** The name of the tab: which page it is (WCAG 2.4.2), and whether an emergency waits while something else is in front of it. */
import { useEffect } from 'react';
import { useLivePart } from './live.ts';

export function useTitle(page: string): void {
  const isUrgent = useLivePart(
    ({ link, picture }) => link === 'open' && (picture?.emergencies.waiting ?? 0) > 0,
  );
  useEffect(() => {
    document.title = `${isUrgent ? '● ' : ''}${page} · Wardline`;
  }, [page, isUrgent]);
}
