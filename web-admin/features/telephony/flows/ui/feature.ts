import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { FLOW_READERS } from '../model/roles.ts';

export const flows: UiFeature = {
  pages: [
    {
      route: 'flows',
      entry: 'settings',
      group: 'calls',
      position: 50,
      title: 'nav.flows',
      about: 'about.flows',
      component: lazyPage(() => import('./flows-page.tsx')),
      roles: FLOW_READERS,
    },
  ],
};
