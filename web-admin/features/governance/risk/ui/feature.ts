import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { RISK_VIEWERS } from '../model/roles.ts';
import { RiskTodo } from './todo.tsx';

export const risk: UiFeature = {
  pages: [
    {
      route: 'risk',
      entry: 'compliance',
      position: 40,
      title: 'nav.risk',
      about: 'about.risk',
      component: lazyPage(() => import('./risk-page.tsx')),
      roles: RISK_VIEWERS,
      todo: RiskTodo,
      actions: [
        { title: 'risk.lists', path: 'risk/lists' },
        { title: 'risk.packs', path: 'risk/packs' },
      ],
    },
  ],
};
