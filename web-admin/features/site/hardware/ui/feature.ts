import type { UiFeature } from '#web-admin/ui/feature.ts';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { HARDWARE_APPROVALS } from '../model/approvals.ts';

export const hardware: UiFeature = {
  approvals: HARDWARE_APPROVALS,
  pages: [
    {
      route: 'hardware',
      entry: 'settings',
      group: 'site',
      position: 40,
      title: 'nav.hardware',
      about: 'about.hardware',
      component: lazyPage(() => import('./hardware-page.tsx')),
      roles: OPERATOR_ROLES,
    },
  ],
};
