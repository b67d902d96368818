import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { HIS_APPROVALS } from '../model/approvals.ts';
import { INTERFACE_VIEWERS } from '../model/roles.ts';
import { InterfacesTodo } from './todo.tsx';

export const his: UiFeature = {
  approvals: HIS_APPROVALS,
  pages: [
    {
      route: 'interfaces',
      entry: 'settings',
      group: 'connections',
      position: 30,
      needs: 'his',
      title: 'nav.interfaces',
      about: 'about.interfaces',
      component: lazyPage(() => import('./interfaces-page.tsx')),
      roles: INTERFACE_VIEWERS,
      todo: InterfacesTodo,
    },
  ],
};
