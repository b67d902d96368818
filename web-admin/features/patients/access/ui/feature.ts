import { CLINIC_MAP_READERS } from '#appliance/business/patients/access/model/roles.ts';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { ClinicsTodo } from './todo.tsx';

export const patientAccess: UiFeature = {
  pages: [
    {
      route: 'clinics',
      entry: 'outreach',
      position: 90,
      title: 'nav.clinics',
      component: lazyPage(() => import('./clinics-page.tsx')),
      roles: CLINIC_MAP_READERS,
      todo: ClinicsTodo,
    },
  ],
};
