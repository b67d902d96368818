import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { ACCOUNT_APPROVALS } from '../model/approvals.ts';
import { AccountStrips } from './account-strips.tsx';

export const accounts: UiFeature = {
  approvals: ACCOUNT_APPROVALS,
  pages: [
    {
      route: 'accounts',
      entry: 'system',
      position: 50,
      title: 'nav.accounts',
      component: lazyPage(() => import('./accounts-page.tsx')),
      roles: ['securityAdministrator', 'auditAdministrator', 'auditor'],
      actions: [{ title: 'account.add', roles: ['securityAdministrator'] }],
    },
  ],
  strips: [AccountStrips],
};
