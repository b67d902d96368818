import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { OPERATION_READERS } from '../../../platform/operations/model/roles.ts';
import { DrillTodos } from './todo.tsx';

export const drills: UiFeature = {
  pages: [
    {
      route: 'drills',
      entry: 'site',
      position: 32,
      title: 'nav.drills',
      component: lazyPage(() => import('./drills-page.tsx')),
      roles: OPERATION_READERS,
      todo: DrillTodos,
      actions: [
        { title: 'drill.healthCheck', roles: OPERATOR_ROLES },
        { title: 'drill.nodeFailover', roles: OPERATOR_ROLES },
        { title: 'drill.shadow', roles: OPERATOR_ROLES },
        { title: 'drill.fullSite', roles: OPERATOR_ROLES },
      ],
    },
  ],
};
