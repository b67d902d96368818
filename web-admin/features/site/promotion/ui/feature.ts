import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { hasRole } from '#web-admin/ui/site-context.ts';
import { OPERATION_READERS } from '../../../platform/operations/model/roles.ts';
import { PROMOTION_APPROVALS } from '../model/approvals.ts';

export const promotion: UiFeature = {
  approvals: PROMOTION_APPROVALS,
  pages: [
    {
      route: 'promotion',
      entry: 'site',
      position: 34,
      title: 'nav.promotion',
      component: lazyPage(() => import('./promotion-page.tsx')),
      roles: OPERATION_READERS,
      actions: [
        { title: 'promotion.ask.promote', roles: OPERATOR_ROLES },
        { title: 'promotion.ask.failback', roles: OPERATOR_ROLES },
      ],
      // Only a DR node can report this alarm.
      isUrgent: ({ account }, { alarms }) =>
        hasRole(account, ...OPERATOR_ROLES) && alarms.some(({ code }) => code === 'primarySiteDown'),
    },
  ],
};
