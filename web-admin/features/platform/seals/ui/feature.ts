import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { SEAL_READERS } from '../model/roles.ts';

export const seals: UiFeature = {
  pages: [
    {
      route: 'integrity',
      entry: 'compliance',
      position: 22,
      title: 'nav.seals',
      about: 'about.integrity',
      component: lazyPage(() => import('./seals-page.tsx')),
      roles: SEAL_READERS,
    },
  ],
};
