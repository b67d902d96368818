import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';

export const endOfSupport: UiFeature = {
  pages: [
    {
      route: 'end-of-support',
      entry: 'site',
      position: 62,
      title: 'nav.endOfSupport',
      component: lazyPage(() => import('./support-page.tsx')),
      roles: OPERATOR_ROLES,
    },
  ],
};
