import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { COMPLIANCE_READERS } from '../model/roles.ts';

export const compliance: UiFeature = {
  pages: [
    {
      route: 'compliance',
      entry: 'compliance',
      position: 100,
      title: 'compliance.title',
      component: lazyPage(() => import('./compliance-page.tsx')),
      roles: COMPLIANCE_READERS,
    },
  ],
};
