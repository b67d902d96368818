import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { REPORT_READERS } from '#appliance/business/workforce/reports/model/roles.ts';

export const reports: UiFeature = {
  pages: [
    {
      route: 'reports',
      entry: 'reports',
      position: 10,
      title: 'nav.contactReports',
      component: lazyPage(() => import('./reports-page.tsx')),
      roles: REPORT_READERS,
      actions: [{ title: 'reportMail.title', path: 'reports/schedules' }],
    },
  ],
};
