import { OUTCOME_READERS } from '#appliance/business/base/model/roles.ts';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';

export const outcomes: UiFeature = {
  pages: [
    {
      route: 'outcomes',
      entry: 'reports',
      position: 20,
      needs: 'outcomes',
      title: 'nav.outcomes',
      component: lazyPage(() => import('./outcomes-page.tsx')),
      roles: OUTCOME_READERS,
    },
  ],
};
