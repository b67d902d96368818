import { NODE_OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { type UiFeature, SITE_OPERATORS } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { NODE_APPROVALS } from '../model/approvals.ts';

export const nodes: UiFeature = {
  approvals: NODE_APPROVALS,
  pages: [
    {
      route: 'nodes',
      entry: 'site',
      position: 10,
      menuRoles: SITE_OPERATORS,
      title: 'nav.nodes',
      component: lazyPage(() => import('./nodes-page.tsx')),
      isLive: true,
      hasAttention: true,
      actions: [
        { title: 'drain.start', roles: NODE_OPERATOR_ROLES },
        { title: 'restart.choose', roles: NODE_OPERATOR_ROLES },
      ],
    },
  ],
};
