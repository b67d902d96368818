import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { SEAL_READERS } from '../model/roles.ts';

export const seals: UiFeature = {
  pages: [
    {
      route: 'integrity',
      entry: 'compliance',
      partOf: 'compliance',
      position: 110,
      title: 'nav.seals',
      component: lazyPage(() => import('./seals-page.tsx')),
      roles: SEAL_READERS,
    },
  ],
};
