import type { ReactNode } from 'react';
import { durationText, useNow } from './clock.ts';

/** A running duration. It updates itself, so that the table around it need not render every second. */
export function Elapsed({ sinceWallMs }: { readonly sinceWallMs: number }): ReactNode {
  const nowMs = useNow();
  return <span aria-live="off">{durationText(nowMs - sinceWallMs)}</span>;
}
