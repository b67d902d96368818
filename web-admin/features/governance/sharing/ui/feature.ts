import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { SHARING_APPROVALS } from '../model/approvals.ts';
import { SHARING_READERS } from '../model/roles.ts';

export const sharing: UiFeature = {
  approvals: SHARING_APPROVALS,
  pages: [
    {
      route: 'sharing',
      entry: 'settings',
      group: 'compliance',
      position: 70,
      needs: 'sharing',
      title: 'nav.sharing',
      about: 'about.sharing',
      component: lazyPage(() => import('./sharing-page.tsx')),
      roles: SHARING_READERS,
    },
  ],
};
