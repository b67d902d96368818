import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { ACCOUNT_APPROVALS } from '../model/approvals.ts';
import { ACCOUNT_READERS } from '../model/roles.ts';
import { AccountStrips } from './account-strips.tsx';

export const accounts: UiFeature = {
  approvals: ACCOUNT_APPROVALS,
  pages: [
    {
      route: 'accounts',
      entry: 'settings',
      group: 'people',
      position: 30,
      title: 'nav.accounts',
      about: 'about.accounts',
      component: lazyPage(() => import('./accounts-page.tsx')),
      roles: ACCOUNT_READERS,
    },
  ],
  strips: [AccountStrips],
};
