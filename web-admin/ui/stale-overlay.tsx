/**
 * Wraps every page that shows the site snapshot. While the data is not live, the page is dimmed and its timers are
 * frozen (`useNow`), and `LinkStrip` shows since when.
 */
import type { ReactNode } from 'react';
import { useLive } from './live.ts';

export function StaleOverlay({ children }: { readonly children: ReactNode }): ReactNode {
  const { picture, link } = useLive();
  const isMissing = picture === undefined && link === 'lost';
  const isOld = picture !== undefined && link !== 'open';
  return <div className={isMissing ? 'is-missing' : isOld ? 'is-stale' : ''}>{children}</div>;
}
