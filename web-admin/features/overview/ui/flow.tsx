/** The chart of calls, which may be missing: whatever becomes of it, the page around it goes on. */
import { Suspense, type ReactNode } from 'react';
import { fetched, PageGuard } from '../../../ui/page-guard.tsx';

const FlowChart = fetched(() => import('./flow-chart.tsx'));

/** The rest is worth more than the chart: whoever reads it is not disturbed often. */
const RELOAD_MS = 600_000;

/** @param zoom by which all is enlarged that stands around it */
export function Flow({ zoom = 1 }: { readonly zoom?: number }): ReactNode {
  return (
    <PageGuard text="flow.failed" reloadMs={RELOAD_MS}>
      <Suspense fallback={<div className="chart" />}>
        <FlowChart zoom={zoom} />
      </Suspense>
    </PageGuard>
  );
}
