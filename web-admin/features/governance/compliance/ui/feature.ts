import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { COMPLIANCE_READERS } from '../model/roles.ts';

export const compliance: UiFeature = {
  pages: [
    {
      route: 'compliance',
      entry: 'compliance',
      position: 20,
      title: 'compliance.title',
      about: 'about.compliance',
      component: lazyPage(() => import('./compliance-page.tsx')),
      roles: COMPLIANCE_READERS,
    },
  ],
};
