import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';

export const desk: UiFeature = {
  outcomeCharts: [{ position: 10, component: lazyPage(() => import('./booking-outcomes.tsx')) }],
};
