import { INSIGHT_READERS } from '#appliance/business/patients/insights/model/insights.ts';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';

export const insights: UiFeature = {
  pages: [
    {
      route: 'insights',
      entry: 'reports',
      position: 30,
      needs: 'insights',
      title: 'nav.insights',
      about: 'about.insights',
      component: lazyPage(() => import('./insights-page.tsx')),
      roles: INSIGHT_READERS,
    },
  ],
};
