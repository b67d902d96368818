import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { SURGE_MANAGERS } from '../model/roles.ts';

export const surge: UiFeature = {
  pages: [
    {
      route: 'surge',
      entry: 'live',
      position: 30,
      title: 'nav.surge',
      component: lazyPage(() => import('./surge-page.tsx')),
      roles: SURGE_MANAGERS,
      actions: [{ title: 'surge.start' }],
    },
  ],
};
