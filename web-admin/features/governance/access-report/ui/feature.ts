import type { UiFeature } from '#web-admin/ui/feature.ts';
import { AUDIT_READERS } from '#appliance/business/base/model/roles.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';

export const accessReport: UiFeature = {
  pages: [
    {
      route: 'access-report',
      entry: 'compliance',
      position: 32,
      title: 'accessReport.title',
      about: 'about.accessReport',
      component: lazyPage(() => import('./access-report-page.tsx')),
      roles: AUDIT_READERS,
    },
  ],
};
