import { AGENT_ROLES } from '#appliance/business/base/model/roles.ts';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { EmergencyBanner } from './emergency-banner.tsx';

export const emergencies: UiFeature = {
  pages: [
    {
      route: 'emergencies',
      listsPatients: true,
      entry: 'workspace',
      position: 30,
      title: 'nav.emergencies',
      component: lazyPage(() => import('./emergencies-page.tsx')),
      roles: AGENT_ROLES,
    },
  ],
  strips: [EmergencyBanner],
};
