import { type UiFeature, SITE_OPERATORS } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';

export const drStatus: UiFeature = {
  pages: [
    {
      route: 'dr-status',
      entry: 'site',
      position: 30,
      menuRoles: SITE_OPERATORS,
      title: 'nav.drStatus',
      component: lazyPage(() => import('./dr-status-page.tsx')),
    },
  ],
};
