/** A chart. Its library is larger than any page, so a page requests its data and appears without waiting for it. */
import type { EChartProps } from './echart-canvas.tsx';
import { lazyPage } from './page-guard.tsx';

export const EChart = lazyPage<EChartProps>(
  () => import('./echart-canvas.tsx'),
  ({ height }) => <div className="chart" style={{ height }} aria-busy="true" />,
);
