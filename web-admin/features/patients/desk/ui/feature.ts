import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { messages } from '../messages.ts';

export const desk: UiFeature = {
  messages,
  outcomeCharts: [{ position: 10, component: lazyPage(() => import('./booking-outcomes.tsx')) }],
};
