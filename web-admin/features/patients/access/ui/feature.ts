import {
  CLINIC_MAP_READERS,
  REPORT_RELEASE_READERS,
} from '#appliance/business/patients/access/model/roles.ts';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { ACCESS_APPROVALS } from '../model/approvals.ts';
import { ClinicsTodo } from './todo.tsx';

export const patientAccess: UiFeature = {
  approvals: ACCESS_APPROVALS,
  pages: [
    {
      route: 'clinics',
      entry: 'settings',
      group: 'calls',
      position: 25,
      title: 'nav.clinics',
      about: 'about.clinics',
      component: lazyPage(() => import('./clinics-page.tsx')),
      roles: CLINIC_MAP_READERS,
      todo: ClinicsTodo,
    },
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
  ],
};
