import type { UiFeature } from '#web-admin/ui/feature.ts';
import { KEY_READER_ROLES } from '#web-admin/auth/model/key-roles.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';

export const cryptoProfile: UiFeature = {
  pages: [
    {
      route: 'cryptography',
      entry: 'compliance',
      position: 54,
      title: 'nav.cryptoProfile',
      about: 'about.cryptography',
      component: lazyPage(() => import('./profile-page.tsx')),
      roles: KEY_READER_ROLES,
    },
  ],
};
