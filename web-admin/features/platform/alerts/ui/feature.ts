import { type UiFeature, SITE_STAFF } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { ALERT_APPROVALS } from '../model/approvals.ts';
import { AlarmTodos } from './todo.tsx';

export const alerts: UiFeature = {
  approvals: ALERT_APPROVALS,
  pages: [
    {
      route: 'alerts',
      entry: 'site',
      position: 20,
      menuRoles: SITE_STAFF,
      title: 'nav.alerts',
      component: lazyPage(() => import('./alerts-page.tsx')),
      todo: AlarmTodos,
    },
  ],
};
