import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { RISK_VIEWERS } from '../model/roles.ts';

export const risk: UiFeature = {
  pages: [
    {
      route: 'risk',
      entry: 'compliance',
      position: 40,
      title: 'nav.risk',
      about: 'about.risk',
      component: lazyPage(() => import('./risk-page.tsx')),
      roles: RISK_VIEWERS,
    },
  ],
};
