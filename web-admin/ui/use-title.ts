/**
 * Sets the tab title to the page name (WCAG 2.4.2), with a marker while an emergency or a request for help is waiting,
 * so that it shows in a background tab.
 */
import { useEffect } from 'react';
import { useLivePart } from './live.ts';

export function useTitle(page: string): void {
  const isUrgent = useLivePart(
    ({ link, snapshot }) =>
      link === 'open' &&
      snapshot !== undefined &&
      (snapshot.emergencies.waiting > 0 ||
        snapshot.helpRequests?.some(({ state }) => state === 'open') === true),
  );
  useEffect(() => {
    document.title = `${isUrgent ? '● ' : ''}${page} · Wardline`;
  }, [page, isUrgent]);
}
