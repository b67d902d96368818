/**
 * Around every page that shows the live picture. While that is not live, the page is dimmed and its clocks stand still
 * (useNow); since when it is so stands above it (LinkStrip).
 */
import type { ReactNode } from 'react';
import { useLive } from './live.ts';

export function StillPicture({ children }: { readonly children: ReactNode }): ReactNode {
  const { picture, link } = useLive();
  const isMissing = picture === undefined && link === 'lost';
  const isOld = picture !== undefined && link !== 'open';
  return <div className={isMissing ? 'is-missing' : isOld ? 'is-stale' : ''}>{children}</div>;
}
