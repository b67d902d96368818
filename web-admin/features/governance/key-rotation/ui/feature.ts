import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { ROTATION_APPROVALS } from '../model/approvals.ts';
import { ROTATION_ROLES } from '../model/roles.ts';

export const keyRotation: UiFeature = {
  approvals: ROTATION_APPROVALS,
  pages: [
    {
      route: 'site-keys',
      entry: 'compliance',
      position: 52,
      title: 'nav.siteKeys',
      about: 'about.siteKeys',
      component: lazyPage(() => import('./site-keys-page.tsx')),
      roles: ROTATION_ROLES,
    },
  ],
};
