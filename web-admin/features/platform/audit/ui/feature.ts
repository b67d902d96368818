import type { UiFeature } from '#web-admin/ui/feature.ts';
import { AUDIT_READERS } from '#appliance/business/base/model/roles.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';

export const audit: UiFeature = {
  pages: [
    {
      route: 'audit',
      entry: 'compliance',
      position: 30,
      title: 'auditPage.title',
      about: 'about.audit',
      component: lazyPage(() => import('./audit-page.tsx')),
      roles: AUDIT_READERS,
      actions: [{ title: 'auditPage.verification', path: 'audit/verification' }],
    },
  ],
};
