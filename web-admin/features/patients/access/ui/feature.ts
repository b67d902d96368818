import { LIMIT_READERS, REPORT_RELEASE_READERS } from '#appliance/business/patients/access/model/roles.ts';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { ACCESS_APPROVALS } from '../model/approvals.ts';

export const patientAccess: UiFeature = {
  approvals: ACCESS_APPROVALS,
  pages: [
    {
      route: 'patient-reports',
      entry: 'settings',
      group: 'assistant',
      position: 30,
      title: 'nav.reportRelease',
      about: 'about.patientReports',
      component: lazyPage(() => import('./report-release-page.tsx')),
      roles: REPORT_RELEASE_READERS,
    },
    {
      route: 'self-service-limits',
      entry: 'settings',
      group: 'assistant',
      isSmall: true,
      position: 35,
      title: 'nav.selfServiceLimits',
      about: 'about.selfServiceLimits',
      component: lazyPage(() => import('./self-service-limits.tsx')),
      roles: LIMIT_READERS,
    },
  ],
};
