import type { UiFeature } from '#web-admin/ui/feature.ts';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { RoutingTodo } from './todo.tsx';

export const routing: UiFeature = {
  pages: [
    {
      route: 'routing',
      entry: 'settings',
      group: 'calls',
      position: 40,
      title: 'nav.routing',
      about: 'about.routing',
      component: lazyPage(() => import('./routing-page.tsx')),
      roles: [...OPERATOR_ROLES, 'supervisor', 'auditor'],
      todo: RoutingTodo,
      actions: [{ title: 'starting.title', roles: OPERATOR_ROLES }],
    },
    {
      route: 'phrases',
      entry: 'settings',
      group: 'assistant',
      position: 10,
      title: 'nav.phrases',
      about: 'about.phrases',
      component: lazyPage(() => import('./phrases-page.tsx')),
      roles: [...OPERATOR_ROLES, 'supervisor', 'auditor'],
    },
  ],
};
