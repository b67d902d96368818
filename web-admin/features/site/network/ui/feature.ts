import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { NETWORK_APPROVALS } from '../model/approvals.ts';

export const network: UiFeature = {
  approvals: NETWORK_APPROVALS,
  pages: [
    {
      route: 'network',
      entry: 'settings',
      group: 'site',
      position: 10,
      title: 'nav.network',
      about: 'about.network',
      component: lazyPage(() => import('./network-page.tsx')),
      roles: OPERATOR_ROLES,
    },
  ],
};
