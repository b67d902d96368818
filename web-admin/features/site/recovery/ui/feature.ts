import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { hasRole } from '#web-admin/ui/site-context.ts';
import { OPERATION_READERS } from '../../../platform/operations/model/roles.ts';
import { DrillTodos } from '../../drills/ui/todo.tsx';

export const recovery: UiFeature = {
  pages: [
    {
      route: 'recovery',
      entry: 'site',
      position: 30,
      title: 'nav.recovery',
      component: lazyPage(() => import('./recovery-page.tsx')),
      menuRoles: OPERATION_READERS,
      todo: DrillTodos,
      actions: [
        { title: 'drills.title' },
        { title: 'drill.healthCheck', roles: OPERATOR_ROLES },
        { title: 'drill.nodeFailover', roles: OPERATOR_ROLES },
        { title: 'drill.shadow', roles: OPERATOR_ROLES },
        { title: 'drill.fullSite', roles: OPERATOR_ROLES },
        { title: 'promotion.title', path: 'recovery/promotion' },
        { title: 'promotion.ask.promote', path: 'recovery/promotion', roles: OPERATOR_ROLES },
        { title: 'promotion.ask.failback', path: 'recovery/promotion', roles: OPERATOR_ROLES },
        { title: 'drStatus.replicas', path: 'recovery/replicas' },
      ],
      // Only a DR node can report this alarm.
      isUrgent: ({ account }, { alarms }) =>
        hasRole(account, ...OPERATOR_ROLES) && alarms.some(({ code }) => code === 'primarySiteDown'),
    },
  ],
};
