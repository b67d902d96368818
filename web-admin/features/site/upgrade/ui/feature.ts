import type { UiFeature } from '#web-admin/ui/feature.ts';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { UPGRADE_APPROVALS } from '../model/approvals.ts';

export const upgrade: UiFeature = {
  approvals: UPGRADE_APPROVALS,
  pages: [
    {
      route: 'upgrade',
      entry: 'site',
      position: 60,
      title: 'nav.upgrade',
      component: lazyPage(() => import('./upgrade-page.tsx')),
      roles: OPERATOR_ROLES,
      actions: [{ title: 'endOfSupport.title' }],
    },
  ],
};
