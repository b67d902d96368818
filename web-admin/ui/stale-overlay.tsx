/**
 * Wraps every page that shows the site snapshot. While the data is not live, the page is dimmed and its timers are
 * frozen (`useNow`), and `LinkStrip` shows since when.
 */
import type { ReactNode } from 'react';
import { useLivePart } from './live.ts';

export function StaleOverlay({ children }: { readonly children: ReactNode }): ReactNode {
  const isMissing = useLivePart(({ snapshot, link }) => snapshot === undefined && link === 'lost');
  const isOld = useLivePart(({ snapshot, link }) => snapshot !== undefined && link !== 'open');
  return <div className={isMissing ? 'is-missing' : isOld ? 'is-stale' : ''}>{children}</div>;
}
