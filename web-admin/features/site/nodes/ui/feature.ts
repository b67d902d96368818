import { type UiFeature, SITE_OPERATORS } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { NODE_APPROVALS } from '../model/approvals.ts';

export const nodes: UiFeature = {
  approvals: NODE_APPROVALS,
  pages: [
    {
      route: 'nodes',
      entry: 'system',
      position: 10,
      menuRoles: SITE_OPERATORS,
      title: 'nav.nodes',
      component: lazyPage(() => import('./nodes-page.tsx')),
      isLive: true,
      actions: [
        { title: 'drain.start', roles: ['operations', 'systemAdministrator'] },
        { title: 'restart.choose', roles: ['operations', 'systemAdministrator'] },
      ],
    },
  ],
};
