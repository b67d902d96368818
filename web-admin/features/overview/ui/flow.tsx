/** Loads the call chart on demand and isolates its failures from the rest of the page. */
import { Suspense, type ReactNode } from 'react';
import { lazyPage, PageGuard } from '../../../ui/page-guard.tsx';

const FlowChart = lazyPage(() => import('./flow-chart.tsx'));

/** Reload rarely after a chart failure, because the rest of the page matters more and a reload interrupts the user. */
const RELOAD_MS = 600_000;

/** @param zoom The scale factor of the surrounding page. */
export function Flow({ zoom = 1 }: { readonly zoom?: number }): ReactNode {
  return (
    <PageGuard text="flow.failed" reloadMs={RELOAD_MS}>
      <Suspense fallback={<div className="chart" />}>
        <FlowChart zoom={zoom} />
      </Suspense>
    </PageGuard>
  );
}
